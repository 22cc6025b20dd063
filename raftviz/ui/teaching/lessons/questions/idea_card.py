"""The column of a lesson while the stage refutes a wrong answer."""

from raftviz.core.explain.decisions.decision_text import answer_line
from raftviz.teaching.lessons.running.answers import answer_words
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.step_progress import Answer
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.teaching.decisions.cards import verdict_label
from raftviz.ui.teaching.decisions.consequence_view import ConsequenceView
from raftviz.ui.teaching.lessons.cards.boxes import StepCard
from raftviz.ui.teaching.lessons.cards.mistake_cards import rule_widgets
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.questions.question_card import answered_question

BACK_TO_LESSON = "Back to the lesson's cluster"


class IdeaCard(StepCard):
    """Repeats the question and the answer, and tells their story. The verdict follows in the lesson."""

    def __init__(
        self, answer: Answer, run: LessonRun, lessons: LessonController, theme: Theme
    ) -> None:
        question, trips = answer.question, lessons.side_trips
        assert trips.player is not None
        given = verdict_label(answer_line(answer_words(question, answer.value)), is_right=None)
        super().__init__("", answered_question(question, lessons, theme), given)
        self.remove_box()
        variant = question.belief(answer.value)
        rule = rule_widgets(variant, run, lessons) if variant else []
        self.view = ConsequenceView(
            trips.player, trips.continue_story, *rule, go_on_text=BACK_TO_LESSON
        )
        self.add(self.view)
