"""Prepares a question for the page of an assignment: its answers, and what each wrong answer causes."""

from collections.abc import Mapping

from raftviz.core.explain.rule_checks import decision_text
from raftviz.core.session.selection import Picked
from raftviz.core.session.session import Session
from raftviz.core.sim.decisions.decision import BY_INDEX, OpenDecision
from raftviz.core.sim.secrecy.sources import of_story
from raftviz.system.generators import result_of
from raftviz.teaching.lessons.model.cases import CaseQuestion
from raftviz.teaching.lessons.model.pointing import EntryTarget, targets_of
from raftviz.teaching.lessons.model.questions import DecisionQuestion
from raftviz.teaching.lessons.running.answers import PAGE_ORDERS, belief_text, correct_words
from raftviz.teaching.lessons.running.hidden_variants import hidden_variants
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.solution_walk import StepPart
from raftviz.teaching.lessons.running.step_progress import Answer
from raftviz.teaching.lessons.running.wrong_ideas import idea_error
from raftviz.teaching.rounds.other_answer import other_answer
from raftviz.ui.teaching.export.case_pictures import prepared_case
from raftviz.ui.teaching.export.page_html import text_tree
from raftviz.ui.teaching.export.page_panels import PagePanels
from raftviz.ui.teaching.export.stage_pictures import StagePictures
from raftviz.ui.teaching.export.story_pictures import (
    Preparing,
    story_pictures,
    wrong_decision,
    wrong_idea,
)
from raftviz.ui.teaching.lessons.questions.point_answers import (
    are_all_drawn,
    point_answers,
    point_instruction,
)
from raftviz.ui.teaching.student_decisions.cards import INSTRUCTIONS, entry_answers
from raftviz.ui.teaching.student_decisions.played_consequence import of_belief
from raftviz.ui.teaching.student_decisions.played_idea import of_idea


def tapped_answers(run: LessonRun, part: StepPart, answer: Answer) -> Mapping[Picked, float]:
    """Return the objects on the stage with which students answer a question, and their values."""
    if decision := answer.decision:
        return entry_answers(decision).values if decision.name in BY_INDEX else {}
    values = point_answers(answer.question, run, answer.asked_at).values
    return values if are_all_drawn(values, answer.question, part.start.moment) else {}


class HomeworkQuestions:
    """Returns questions as the script of the page reads them. The methods yield while they search."""

    def __init__(self, pictures: StagePictures) -> None:
        self._pictures = pictures

    def preparing(
        self, run: LessonRun, part: StepPart, answer: Answer, panels: PagePanels
    ) -> Preparing:
        """Return the question with which a part ends. ``answer`` is its correct answer."""
        question = answer.question
        because = (
            question.own_because if isinstance(question, DecisionQuestion) else question.because
        )
        if decision := answer.decision:
            details = yield from self._decision(run.session, answer, decision)
            details["playsAtOnce"] = not run.lesson.is_test
        elif isinstance(question, CaseQuestion):
            end = part.start.moment
            details = yield from prepared_case(self._pictures, run.session, question, end, panels)
            details["hasOneTry"] = run.lesson.is_test
        else:
            details = {**self._prediction(run, answer), "hasStop": part.is_decided_by_event}
        return {
            "text": question.question,
            "kind": question.kind,
            "because": text_tree(because, run.lesson.pictures),
            **details,
        }

    def _prediction(self, run: LessonRun, answer: Answer) -> dict[str, object]:
        """Return the answers to a question about the run, with the explanations and stories of wrong ones."""
        question, correct = answer.question, answer.correct.value
        servers, choices = run.lesson.servers, []
        targets = targets_of(question, servers)
        offered = point_answers(question, run, answer.asked_at).values.values()
        for value, text in question.choices(servers).items():
            if targets and value not in offered:
                continue
            choice: dict[str, object] = {"value": value, "text": text}
            if isinstance(target := targets.get(value), EntryTarget):
                choice |= {
                    "log": run.session.history.naming.name(target.server),
                    "index": target.index,
                }
            if question.kind == "choose" and value != correct:
                choice["why"] = text_tree(question.why_wrong(value), run.lesson.pictures)
                variant = question.belief(value)
                if variant and variant not in hidden_variants(run.lesson, run.steps):
                    choice["belief"] = self._belief(run.session, variant)
                if story := self._idea(run, answer, value, text):
                    choice["consequence"] = story
            choices.append(choice)
        return {
            "choices": choices,
            "playsAtOnce": any("consequence" in choice for choice in choices),
            "right": [] if correct is None else [correct],
            "rightWords": correct_words(answer),
            "orders": not targets and [question.order(str(at)) for at in range(PAGE_ORDERS)],
            "instruction": point_instruction(question, servers) if targets else "",
            "none": 0 if question.kind == "several" else None,
            "isCode": question.about_bug == "code",
        }

    def _idea(self, run: LessonRun, answer: Answer, value: float, text: str) -> dict[str, object]:
        """Return the author's run in which the answer with this value and text fails, if it has one."""
        home, idea = run.session, answer.question.idea(value)
        if idea is None or run.lesson.is_test or idea_error(idea, home, answer.asked_at):
            return {}
        secrecy = of_story(home.spoilers.secrecy)
        story = of_idea(home, answer.asked_at, idea, secrecy, answer.question.own_server)
        return result_of(wrong_idea(self._pictures, story, text))

    def _belief(self, session: Session, variant: str) -> dict[str, object]:
        """Return the run in which Raft works as a wrong answer assumes."""
        played = result_of(story_pictures(self._pictures, of_belief(session, variant)))
        return {"text": f"Suppose that {belief_text(variant)}.", **played}

    def _decision(self, session: Session, answer: Answer, decision: OpenDecision) -> Preparing:
        """Return the answers to a server's decision, each with its verdict, and each wrong one with its story."""
        question, choices = answer.question, []
        assert isinstance(question, DecisionQuestion)
        entries = entry_answers(decision) if decision.name in BY_INDEX else None
        for value in decision.answers:
            choice: dict[str, object] = {
                "value": value,
                "text": str(decision_text.answer_text(decision, value)),
                "verdict": decision_text.verdict_line(decision, value),
                "reason": str(decision_text.verdict_text(decision, value)),
                "words": entries and entries.words(value),
            }
            if not decision.is_right(value):
                choice["consequence"] = yield from wrong_decision(
                    self._pictures, session, answer.asked_at, decision, value
                )
            choices.append(choice)
        return {
            "choices": choices,
            "right": [decision.right, *decision.equal],
            "tempting": other_answer(decision),
            "you": f"You are {session.history.naming.name(decision.server.id)}",
            "premises": " ".join(map(str, decision_text.unseen_facts(decision, question.servers))),
            "facts": " ".join(question.facts[1:]),
            "instruction": INSTRUCTIONS.get(decision.name),
            "none": entries and entries.none,
            "reach": entries and entries.reach,
        }
