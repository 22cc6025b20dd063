"""The card of a ``{decide}`` for a single student: the decision, its verdict, and what a wrong answer causes."""

from functools import partial

from PySide6.QtCore import Qt

from raftviz.core.explain.rule_checks.decision_text import answer_line
from raftviz.core.sim.decisions.decision import OpenDecision
from raftviz.teaching.lessons.model.questions import DecisionQuestion
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.step_progress import Answer
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.buttons import link_button
from raftviz.ui.base.widgets.labels import EXPLANATION_SCALE, TASK_SCALE
from raftviz.ui.teaching.lessons.cards.boxes import QuestionCard, explanation_label, sentence_label
from raftviz.ui.teaching.lessons.cards.mistake_cards import replay_link, rule_widgets
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.questions.mistake_card import CONTINUE_WITH_RAFT
from raftviz.ui.teaching.lessons.questions.question_card import answered_question, question_title
from raftviz.ui.teaching.student_decisions.cards import (
    DecisionCard,
    VerdictCard,
    verdict_label,
    what_if_links,
)
from raftviz.ui.teaching.student_decisions.consequence_view import ConsequenceView
from raftviz.ui.teaching.student_decisions.missing_rule import change_of

FOLLOWS_RAFT = "The picture shows Raft's answer, not yours."
GOES_ON = "The lesson continues with Raft's answer."
WITHOUT_BAD_LUCK = "The lesson continues with Raft's answer, this time without the bad luck."


def decide_card(
    at: int, run: LessonRun, lessons: LessonController, controller: SessionController, theme: Theme
) -> QuestionCard | None:
    """Return the card of the block with the index ``at``.

    Return None if the usual card of a question must show it: for a class, after a departure, and for *Show me*.
    """
    step = run.current
    question, answer = step.posed.get(at), step.answers.get(at)
    if not isinstance(question, DecisionQuestion) or (decision := question.decision) is None:
        return None
    if answer is not None:
        is_usual = not answer.is_own or answer.departure is not None
        return None if is_usual else DecidedCard(decision, answer, run, lessons, theme)
    if step.question_departure is not None:
        return None
    if lessons.audience.polling or run.solution.is_demonstrating:
        return None
    card = DecideCard(question, lessons, controller, theme)
    if tries := step.tries(question):
        card.add_tries(tries, lessons)
    return card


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
            lessons.steps.selected_answer,
            label=sentence_label(sentence, lessons, theme, scale=TASK_SCALE),
        )
        super().__init__(question_title(question, lessons) if question.is_guess else "", self.form)
        self.remove_box()
        self.add_note(lessons, question, None)
        lessons.active.closed.connect(self.form.withdraw)

    def add_tries(self, tries: list[Answer], lessons: LessonController) -> None:
        """Rule out the answers that the student has tried, and offer the last story again."""
        for tried in tries:
            self.form.form.rule_out(tried.value)
        link = link_button("Watch again", partial(lessons.side_trips.play_mistake, tries[-1]))
        link.setProperty("inline", "true")
        self.add((link, 0, Qt.AlignmentFlag.AlignLeft))


def _picture_note(answer: Answer, run: LessonRun, lessons: LessonController) -> str:
    """Say how the picture differs from the student's answer, or from its story."""
    if lessons.side_trips.had_bad_luck(answer):
        return WITHOUT_BAD_LUCK
    if answer.is_right:
        return ""
    return FOLLOWS_RAFT if run.lesson.is_test or run.is_slide else GOES_ON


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
        note = _picture_note(answer, run, lessons) if explains else ""
        because = question.own_because
        has_reason = not (because and answer.is_right)
        verdict = VerdictCard(
            decision, int(answer.value), explains=explains, note=note, has_reason=has_reason
        )
        self.verdict = verdict.title
        self.add(verdict)
        if explains and because:
            self.add(explanation_label(because, lessons, theme, scale=EXPLANATION_SCALE))
        self.add_note(lessons, question, answer)
        if player := lessons.side_trips.player_of(answer):
            rule = rule_widgets(change_of(decision, int(answer.value)), run, lessons)
            go_on = lessons.side_trips.go_on
            self.add(4, ConsequenceView(player, go_on, *rule, go_on_text=CONTINUE_WITH_RAFT))
            return
        show = partial(lessons.side_trips.show, answer)
        if not answer.is_right or run.current.first_try(question):
            self.add(replay_link(answer, run, lessons))
        elif run.current.question is None:  # Raft's ending could answer an open question.
            self.add(*what_if_links(decision, show))
