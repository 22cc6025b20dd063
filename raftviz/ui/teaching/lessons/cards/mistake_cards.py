"""What a lesson shows when a student believes in a bug, or has broken Raft with one."""

from collections.abc import Iterator
from functools import partial

from PySide6.QtWidgets import QWidget

from raftviz.core.sim.needs import Need
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.running.answers import answer_prose, implied_beliefs
from raftviz.teaching.lessons.running.hidden_variants import hidden_variants
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.step_progress import Answer
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.buttons import WrappingButton, link_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.labels import READING_SCALE, text_label
from raftviz.ui.teaching.lessons.cards.boxes import StepCard, explanation_label
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.student_decisions.consequence_view import WATCH, ConsequenceView
from raftviz.ui.teaching.student_decisions.missing_rule import missing_rule

PLAY_AGAIN, PLAY_FIRST_TRY = "Play my answer again", "Play my first answer again"


def replay_link(answer: Answer, run: LessonRun, lessons: LessonController) -> QWidget:
    """Return the link to the story of a wrong answer, or of the mistake before a right one."""
    text = PLAY_FIRST_TRY if answer.is_right else PLAY_AGAIN
    has_played = not (run.lesson.is_test or run.is_slide)
    link = link_button(text if has_played else WATCH, partial(lessons.side_trips.show, answer))
    link.setObjectName("replay-mistake")
    link.setProperty("inline", "true")
    return FlowRow(link)


def rule_widgets(change: str, run: LessonRun, lessons: LessonController) -> list[QWidget]:
    """Return the rule that a change lacks, unless the lesson can still give points."""
    if lessons.is_homework or lessons.active.stakes.is_open_homework(run.lesson):
        return []
    return missing_rule(change, run.session.moment, lessons.side_trips.show_rule)


def rule_after_tasks(run: LessonRun, lessons: LessonController) -> list[QWidget]:
    """Return the rule whose bug has violated a property in a finished step, unless the lesson names one."""
    step, session = run.current, run.session
    if run.lesson.wrong_rule or not (step.is_done and step.done_tasks):
        return []
    violations = session.checker.violations_at(session.branch, len(session.branch))
    bugs = [bug for found in violations if found.event >= step.start.count for bug in found.bugs]
    if not bugs or Need("bug_link") in step.step.needs:
        return []
    return rule_widgets(bugs[0], run, lessons)


class BeliefCard(StepCard):
    """Names a bug that Raft would have if a wrong answer were true, and leads through its story."""

    def __init__(
        self, answer: Answer, variant: str, sentence: str, run: LessonRun, lessons: LessonController
    ) -> None:
        self.sentence, trips = text_label(sentence, scale=READING_SCALE), lessons.side_trips
        super().__init__("", self.sentence)
        self.remove_box()
        if player := trips.player_of(answer, variant):
            self.add(ConsequenceView(player, trips.close, *rule_widgets(variant, run, lessons)))
        else:
            self.watch = WrappingButton(WATCH)
            self.watch.clicked.connect(partial(trips.play_belief, answer, variant))
            self.add(self.watch)


def _notes_on_tries(question: Question, run: LessonRun) -> Iterator[str]:
    """Yield what the author says about each earlier try, unless the student has read it before the next one."""
    for value in () if question.allows_retry else dict.fromkeys(run.current.tried(question)):
        if why := question.why_wrong(value):
            words = question.source_of(answer_prose(question, value))
            yield f"You also tried “{words}”. {why}"


def belief_cards(
    answer: Answer, run: LessonRun, lessons: LessonController, theme: Theme
) -> list[StepCard]:
    """Return a card for each bug that an answer implies, except for bugs that the student must still find.

    If the story of the answer has already played, only offer to repeat it.
    """
    mistake = run.current.first_try(answer.question) if answer.is_right else answer
    if mistake and (mistake.question.id, mistake.value) in lessons.side_trips.refuted:
        card = StepCard("")
        for note in _notes_on_tries(answer.question, run):
            card.add(explanation_label(note, lessons, theme, scale=READING_SCALE, tone="muted"))
        card.add(replay_link(answer, run, lessons))
        card.remove_box()
        return [card]
    return [
        BeliefCard(answer, variant, sentence, run, lessons)
        for variant, sentence in implied_beliefs(answer).items()
        if variant not in hidden_variants(run.lesson, run.steps)
    ]
