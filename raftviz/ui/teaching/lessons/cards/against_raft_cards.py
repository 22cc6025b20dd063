"""The button that plays a win against Raft's rules, and the card that leads through this story."""

from collections.abc import Iterator
from functools import partial

from PySide6.QtWidgets import QWidget

from raftviz.teaching.lessons.running.against_raft_offer import win_to_repeat
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.ui.base.widgets.buttons import WrappingButton
from raftviz.ui.base.widgets.labels import READING_SCALE, TASK_SCALE, text_label
from raftviz.ui.stories.player import StoryPlayer
from raftviz.ui.teaching.decisions.consequence_view import ConsequenceView
from raftviz.ui.teaching.lessons.cards.boxes import StepCard
from raftviz.ui.teaching.lessons.control.controller import LessonController

AGAINST_RAFT = "against-raft"
"""The name of the button."""


def raft_offers(run: LessonRun, lessons: LessonController) -> Iterator[QWidget]:
    """Yield the button for the current step, unless the lesson gives points.

    The closing screen also has a button for each earlier win of the student, which a question may have delayed.
    """
    if lessons.is_homework or lessons.is_open_homework(run.lesson):
        return
    for number, step in sorted(run.steps.items()):
        is_own = not step.is_solved_by_lesson
        is_due = number == run.number or (lessons.is_closing and is_own)
        if not is_due or (win := win_to_repeat(run, number)) is None:
            continue
        button = WrappingButton(f"Play {'my' if is_own else 'these'} moves against Raft")
        button.setObjectName(AGAINST_RAFT)
        button.clicked.connect(partial(lessons.side_trips.play_against_raft, win))
        if lessons.is_closing and run.lesson.steps[1:]:
            button.setAccessibleDescription(step.step.title)
            yield StepCard("", text_label(step.step.title), button)
        else:
            button.setProperty("primary", "true")
            yield button


class AgainstRaftCard(StepCard):
    """Replaces the step while the story is on the stage. From the first difference on, it names Raft's rule."""

    def __init__(self, player: StoryPlayer, lessons: LessonController) -> None:
        story = player.story
        assert story is not None
        self._player, self._opening = player, text_label(story.opening, scale=READING_SCALE)
        self._remarks = [
            text_label("The first difference", tone="accent"),
            *(text_label(text, scale=TASK_SCALE, bold=True) for text in story.turning_texts[:1]),
            *(text_label(text, scale=READING_SCALE) for text in story.turning_texts[1:]),
        ]
        self.view = ConsequenceView(
            player, lessons.side_trips.close, go_on_text="Return", tells_moves=False
        )
        super().__init__("The same moves against Raft", self._opening, *self._remarks, self.view)
        self.remove_box()
        player.changed.connect(self._refresh)
        self._refresh()

    def _refresh(self) -> None:
        self._opening.setHidden(self._player.has_turned)
        for remark in self._remarks:
            remark.setVisible(self._player.has_turned)
