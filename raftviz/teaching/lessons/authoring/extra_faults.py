"""Try one extra crash or partition before each question, and report the explanations that no longer fit."""

from collections.abc import Iterator
from itertools import chain

from raftviz.core.scenario.syntax_tree import ActionStatement, NumberedStatement
from raftviz.core.sim.actions.types import Action, Crash, Partition
from raftviz.raft.addresses import name
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.authoring.lesson_fault import LessonFault
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.running.answers import answer_words
from raftviz.teaching.lessons.running.explanations import fits_explanation
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.solution_walk import begin_steps, walk_step


def find_fragile_answers(lesson: Lesson) -> list[LessonFault]:
    """Return a note for each question whose explanation does not fit after an extra action.

    The lesson must have no errors. The notes are no errors, because a running lesson detects these cases.
    """
    run, notes = LessonRun(lesson), []
    for _ in begin_steps(run, range(len(lesson.steps))):
        # Each part ends where the lesson waits for the next one.
        for _ in chain([None], walk_step(run)):
            question = run.current.question
            if (
                question is None
                or question.about_bug
                or run.current.posed.get(run.current.block_index)
            ):
                continue
            if sentence := next(_misfits(run, question), ""):
                notes.append(LessonFault(question.line, sentence))
    return notes


def _misfits(run: LessonRun, question: Question) -> Iterator[str]:
    """Yield a sentence for each extra action after which the explanation does not fit the answer."""
    expected = run.questions.correct_answer(question).value
    for words, action in _extra_actions(run):
        extra = NumberedStatement(ActionStatement(action), question.line)
        try:
            value = run.questions.correct_answer(question, extra).value
        except ScriptError:
            value = None
        if not fits_explanation(question, value, expected):
            answer = "no answer" if value is None else f"“{answer_words(question, value)}”"
            yield (
                f"if a student also {words}, {answer} is correct and the explanation no longer fits. The "
                "lesson will then offer to go back to the cluster the question is about"
            )


def _extra_actions(run: LessonRun) -> Iterator[tuple[str, Action]]:
    """Yield the crash and the isolation of each running server, each with a description."""
    running = [host.id for host in run.session.moment.state.hosts.values() if host.is_up]
    # The first servers often lead. A fault of a follower is the less obvious case, so try it first.
    for server in reversed(running):
        yield f"crashes {name(server)}", Crash(server)
    for server in reversed(running):
        yield f"isolates {name(server)}", Partition(((server,),))
