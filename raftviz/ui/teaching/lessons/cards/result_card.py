"""The cards that show a won or a lost task in all kinds of lessons, and a stored solution."""

from functools import partial

from raftviz.teaching.lessons.progress.work_recorder import has_seen_solution
from raftviz.teaching.lessons.running.challenge import best_known
from raftviz.teaching.lessons.running.move_list import score_words
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.ui.base.widgets.buttons import link_button
from raftviz.ui.base.widgets.labels import READING_SCALE, TASK_SCALE, text_label
from raftviz.ui.base.widgets.layouts import row_layout
from raftviz.ui.stories.player import StoryPlayer
from raftviz.ui.teaching.lessons.cards.boxes import StepCard
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.student_decisions.consequence_view import ConsequenceView


class ResultCard(StepCard):
    """A colored headline, above the reason for a loss or the counts to compare a win with."""

    def __init__(self, headline: str, details: str = "", *, tone: str) -> None:
        super().__init__("")
        self.setAccessibleName("Result")
        self.remove_box()
        self.column.setContentsMargins(0, 0, 0, 0)
        self.column.setSpacing(6)
        self.headline = text_label(headline, scale=TASK_SCALE, bold=True, tone=tone)
        self.headline.setProperty("verdict", "true")
        self.add(self.headline)
        if details:
            self.add(text_label(details, scale=READING_SCALE))


def result_card(run: LessonRun, lessons: LessonController) -> ResultCard | None:
    """Return the card for the student's result, or None while the task is open."""
    result, lesson, account = lessons.tasks.result, run.lesson, run.observer.challenge_result
    if result.state == "lost":
        return ResultCard("✗ Not solved", result.sentence, tone="broken")
    if not (lesson.rules and account and run.is_finished):
        # Sliders keep their place, so their task only gets its check mark.
        is_shown = result.state == "won" and not run.current.study
        return ResultCard(result.sentence, tone="good") if is_shown else None
    store = lessons.progress.store
    best, known = store.progress_in(lesson.ids).best, best_known(lesson)
    has_seen = has_seen_solution(store, lesson)
    words = score_words(account, known, best, has_seen_solution=has_seen, unit=lesson.rules.unit)
    card = ResultCard(*words, tone="" if account.by_lesson else "good")
    if best and (best < account.acts or account.by_lesson):
        replay = link_button("Replay my best solution", partial(lessons.replay_best, lesson))
        card.add(row_layout(None, replay, None, margins=0))
    return card


def solution_card(player: StoryPlayer, lessons: LessonController) -> StepCard:
    """Return the card that replaces the step while the student's stored solution plays."""
    view = ConsequenceView(player, lessons.side_trips.close, go_on_text="Back to the challenge")
    card = StepCard("Your best solution", view)
    card.remove_box()
    return card
