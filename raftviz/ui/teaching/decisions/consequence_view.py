"""The one button that leads through a review: watch, skip to the endings, and continue."""

from collections.abc import Callable

from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QScrollArea, QWidget

from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.widgets.buttons import WrappingButton
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.stories.player import StoryPlayer

WATCH = "Watch what this causes"


class ConsequenceView(QWidget):
    """Shows the state of a review, which can outlive this widget.

    The widgets of the ``conclusion`` appear with the endings. Then the button calls ``go_on``.
    """

    def __init__(
        self,
        review: StoryPlayer,
        go_on: Callable[[], object],
        *conclusion: QWidget,
        go_on_text: str = "Continue",
    ) -> None:
        super().__init__()
        self._review, self._go_on, self._conclusion = review, go_on, conclusion
        self._go_on_text = go_on_text
        self.main = WrappingButton("")
        self.main.clicked.connect(self._press)
        column_layout(self, *conclusion, self.main, margins=0, spacing=8)
        self.setFocusProxy(self.main)
        self._shown = ""
        self._scroller = QTimer(self, singleShot=True, interval=30)
        self._scroller.timeout.connect(self._scroll)
        review.changed.connect(self._refresh)
        self._refresh()

    def _press(self) -> None:
        review = self._review
        if review.endings is not None:
            self._go_on()
        elif review.has_begun:
            review.go_on()
        else:
            review.play()

    def _refresh(self) -> None:
        review, found = self._review, self._review.story
        text, description = WATCH, ""
        if found is None:
            text = "Searching for the consequence …"
        elif review.endings is not None:
            text, description = self._go_on_text, review.endings.accessibleDescription()
        elif review.is_at_turn:
            is_last = found.run.turning_stop == found.moves
            text = "Show both endings" if is_last else "Play the rest"
            description = " ".join(found.turning_texts)
        elif review.has_begun and found.run.turning_stop and not review.has_turned:
            text = "Skip to the first difference"
        elif review.has_begun:
            text = "Skip to both endings"
        self.main.setText(text)
        self.main.setAccessibleName(text)
        self.main.setAccessibleDescription(description)
        self.main.setEnabled(found is not None)
        is_playing = review.has_begun and review.endings is None and not review.is_at_turn
        set_style_property(self.main, "primary", not is_playing)
        for widget in self._conclusion:
            widget.setHidden(review.endings is None)
        if text != self._shown:
            self._scroller.start()
        self._shown = text

    def _scroll(self) -> None:
        """Keep the button visible. The keys must press it, and not go to the next question."""
        self.main.setFocus()
        area = self.parentWidget()
        while area is not None and not isinstance(area, QScrollArea):
            area = area.parentWidget()
        if area is not None:
            area.ensureWidgetVisible(self.main, 0, 4)
