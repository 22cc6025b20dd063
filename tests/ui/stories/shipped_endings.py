"""Lists the stories with two endings that raftviz ships: those of verdicts, and those of lessons."""

from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.system.generators import result_of
from raftviz.teaching.lessons.model.questions import DecisionQuestion
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.solution_walk import walk
from raftviz.tools.consequences.consequence import find_consequence
from raftviz.tools.search.verdict.stored import stored_verdicts
from raftviz.ui.teaching.student_decisions.played_consequence import of_changed_rule, of_decision
from tests.tools.consequences.campaign import wrong_answers


def stories_of_verdicts():
    """Yield the name and the story of each stored verdict that has one."""
    for (change,), verdict in stored_verdicts().items():
        if verdict.story:
            yield change, of_changed_rule(change, Secrecy())


def stories_of_lessons(lessons):
    """Yield a name and the story for each unsafe answer to a decision."""
    for found in lessons:
        run, steps = LessonRun(found.lesson), found.lesson.steps
        asking = [
            at
            for at, step in enumerate(steps)
            if any(isinstance(it, DecisionQuestion) for it in step.blocks)
        ]
        for part in walk(run, range(max(asking, default=-1) + 1)):
            if part.answer and (decision := part.answer.decision):
                home, start = run.session, part.answer.asked_at
                for answer in filter(decision.is_unsafe, wrong_answers(decision)):
                    caused = result_of(find_consequence(home.checker, start, decision, answer))
                    name = f"{found.name}, step {run.number + 1}, answer {answer}"
                    yield name, of_decision(home, start, decision, caused)
