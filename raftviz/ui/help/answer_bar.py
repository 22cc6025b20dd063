"""The bar above the stage while it shows the run of an answer."""

from collections.abc import Callable

from PySide6.QtWidgets import QWidget

from raftviz.core.reference.panel_titles import PanelId
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.modes import Mode
from raftviz.ui.base.widgets.buttons import small_button
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.place_frame import PlaceFrame
from raftviz.ui.stage.widget import Stage
from raftviz.ui.stories.player import StoryPlayer
from raftviz.ui.stories.story import SideStory

BACK_TO_ANSWER = "Back to the answer"


class AnswerBar(QWidget):
    """Names the question, and steps through its story. It deletes itself when the story leaves the stage."""

    def __init__(
        self, context: AppContext, title: str, claim: str, back: Callable[[], object]
    ) -> None:
        super().__init__()
        self._context, self._title, self._back = context, title, back
        self.player = player = StoryPlayer(context, self)
        self._previous = small_button("previous", "Previous", player.back, "Go back one move")
        self._next = small_button("next", "Next", player.forward, "Play the next move")
        leave = small_button("answer", BACK_TO_ANSWER, self._return, "Leave this run (Esc)")
        heading = text_label(title, bold=True, scale=1.15)
        row = row_layout(
            None, (heading, 1), self._previous, self._next, leave, margins=0, spacing=6
        )
        column = column_layout(self, row, margins=(8, 2, 4, 8), spacing=2)
        if claim:
            column.addWidget(text_label(claim))
        frame = context.get(Stage).parentWidget()
        assert isinstance(frame, PlaceFrame)
        frame.column.insertWidget(0, self)

    def play(self, story: SideStory, stop: int) -> None:
        """Play the move that leads to a stop, and all later moves."""
        player, story.run.title = self.player, self._title
        player.load(story)
        player.play_from(stop)
        self._context.arrangement.answer_shown.emit(story.run)
        self._context.arrangement.changed.connect(self._leave_for_lesson)
        player.changed.connect(self._follow)
        mode = Mode(BACK_TO_ANSWER, lambda: player.is_on_stage, self._return)
        self._context.modes.enter(mode, has_hint=True)

    def _follow(self) -> None:
        self._previous.setEnabled(self.player.has_begun)
        self._next.setEnabled(bool(self.player.forward_text))
        if not self.player.is_on_stage:
            self.hide()
            self.deleteLater()

    def _leave_for_lesson(self) -> None:
        if self._context.is_panel_shown(PanelId.LESSON):
            self.player.leave()

    def _return(self) -> None:
        self.player.leave()
        self._back()
