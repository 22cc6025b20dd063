"""The column of a lesson while the stage shows what a wrong answer causes."""

from PySide6.QtWidgets import QWidget

from raftviz.core.explain.rule_checks.decision_text import answer_line, verdict_title
from raftviz.teaching.lessons.running.answers import answer_prose
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.step_progress import Answer
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.labels import PROSE_SCALE, text_label
from raftviz.ui.stories.story import SideStory
from raftviz.ui.teaching.lessons.cards.boxes import QuestionCard
from raftviz.ui.teaching.lessons.cards.mistake_cards import rule_widgets
from raftviz.ui.teaching.lessons.cards.outcome_card import OutcomeCard
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.questions.question_card import answered_question
from raftviz.ui.teaching.student_decisions.cards import verdict_label
from raftviz.ui.teaching.student_decisions.missing_rule import change_of

TRY_AGAIN = "Try again"
CONTINUE_WITH_RAFT = "Continue with Raft's answer"
BACK_TO_LESSON = "Back to the lesson's cluster"


class _MistakeOutcome(OutcomeCard):
    """Offers no other try if the search has found neither a harm nor a delay."""

    def _button_text(self, story: SideStory) -> str:
        text = super()._button_text(story)
        return CONTINUE_WITH_RAFT if text == TRY_AGAIN and not story.cause else text


class MistakeCard(QuestionCard):
    """Replaces the step while the story of a wrong answer plays.

    It names the missing rule only once the student has seen Raft's answer.
    """

    def __init__(
        self, mistake: Answer, run: LessonRun, lessons: LessonController, theme: Theme
    ) -> None:
        question, decision, trips = mistake.question, mistake.decision, lessons.side_trips
        assert trips.player is not None
        given = verdict_label(answer_line(answer_prose(question, mistake.value)))
        super().__init__("", answered_question(question, lessons, theme), given)
        self.remove_box()
        self.is_finished = True
        self.add_note(lessons, question, mistake)
        conclusion, change = list[QWidget](), question.belief(mistake.value)
        if decision is not None:
            change = change_of(decision, int(mistake.value))
            if not decision.is_unsafe(int(mistake.value)):
                verdict = f"{verdict_title(decision, int(mistake.value))}."
                conclusion.append(text_label(verdict, tone="strong", scale=PROSE_SCALE))
        if trips.is_replay and change:
            conclusion += rule_widgets(change, run, lessons)
        text = TRY_AGAIN if run.current.question is question else CONTINUE_WITH_RAFT
        self.view = _MistakeOutcome(
            trips.player,
            lessons.outline,
            trips.continue_story,
            *conclusion,
            go_on_text=BACK_TO_LESSON if trips.is_replay else text,
        )
        self.add(self.view)
