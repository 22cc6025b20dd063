"""The card of a ``{decide}`` for a single student: the decision, its verdict, and what a wrong answer causes."""

from functools import partial

from PySide6.QtCore import Qt

from raftviz.core.explain.decision_text import answer_line
from raftviz.core.sim.decisions.decision import OpenDecision
from raftviz.teaching.lessons.model.questions import DecisionQuestion
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.step_progress import Answer
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.buttons import link_button
from raftviz.ui.base.widgets.labels import EXPLANATION_SCALE, TASK_SCALE
from raftviz.ui.teaching.decisions.cards import (
    DecisionCard,
    VerdictCard,
    verdict_label,
    what_if_links,
)
from raftviz.ui.teaching.decisions.consequence_view import WATCH, ConsequenceView
from raftviz.ui.teaching.decisions.missing_rule import change_of
from raftviz.ui.teaching.lessons.cards.boxes import QuestionCard, explanation_label, sentence_label
from raftviz.ui.teaching.lessons.cards.mistake_cards import rule_widgets
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.questions.question_card import answered_question

FOLLOWS_RAFT = "The picture follows Raft's answer, not yours."


def decide_card(
    at: int, run: LessonRun, lessons: LessonController, controller: SessionController, theme: Theme
) -> QuestionCard | None:
    """Return the card of the block with the index ``at``.

    Return None if the usual card of a question must show it: for a class, after a departure, and for *Show me*.
    """
    step = run.current
    question, answer = step.posed.get(at), step.answers.get(at)
    if question is None or (decision := question.decision) is None:
        return None
    if answer is not None:
        is_usual = not answer.is_own or answer.departure is not None
        return None if is_usual else DecidedCard(decision, answer, run, lessons, theme)
    if step.question_departure is not None:
        return None
    if lessons.audience.polling or run.is_demonstrating:
        return None
    return DecideCard(question, lessons, controller, theme)


class DecideCard(QuestionCard):
    """Asks for the decision."""

    def __init__(
        self,
        question: DecisionQuestion,
        lessons: LessonController,
        controller: SessionController,
        theme: Theme,
    ) -> None:
        assert question.decision is not None
        sentence = question.linked_text or question.question
        self.form = DecisionCard(
            controller,
            question.decision,
            lambda value: lessons.steps.answer(float(value)),
            question.question,
            lessons.steps.mark,
            label=sentence_label(sentence, lessons, theme, scale=TASK_SCALE),
        )
        super().__init__("", self.form)
        self.remove_box()
        self.add_note(lessons, question, None)
        lessons.active.closed.connect(self.form.withdraw)


class DecidedCard(QuestionCard):
    """Judges the student's decision when its message has arrived. It tells the side trip, or offers it."""

    def __init__(
        self,
        decision: OpenDecision,
        answer: Answer,
        run: LessonRun,
        lessons: LessonController,
        theme: Theme,
    ) -> None:
        question = answer.question
        assert isinstance(question, DecisionQuestion)
        super().__init__("", answered_question(question, lessons, theme))
        self.remove_box()
        if answer is run.reveals.approached:
            self.add(verdict_label(answer_line(question.words(answer.value))))
            return
        self.is_finished, explains = True, not lessons.side_trips.is_away
        note = FOLLOWS_RAFT if explains and not answer.is_right else ""
        verdict = VerdictCard(decision, int(answer.value), explains=explains, note=note)
        self.verdict = verdict.title
        self.add(verdict)
        if explains and (because := question.own_because):
            self.add(explanation_label(because, lessons, theme, scale=EXPLANATION_SCALE))
        self.add_note(lessons, question, answer)
        if review := lessons.side_trips.review_of(answer):
            rule = rule_widgets(change_of(decision, int(answer.value)), run, lessons)
            text = "Continue with Raft's answer"
            self.add(4, ConsequenceView(review, lessons.side_trips.go_on, *rule, go_on_text=text))
            return
        show = partial(lessons.side_trips.show, answer)
        if not answer.is_right:
            link = link_button(WATCH, show)
            self.add((link, 0, Qt.AlignmentFlag.AlignLeft))
        elif run.current.question is None:  # Raft's ending could answer an open question.
            self.add(*what_if_links(decision, show))
