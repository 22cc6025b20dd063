"""Places lists and pages below each other so that a panel has at most one scroll bar."""

from collections.abc import Callable

from PySide6.QtCore import QEvent, QPoint, Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QAbstractScrollArea, QWidget

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.widgets.layouts import StretchingPageArea, column_layout

ScrollingPart = tuple[QAbstractScrollArea, Callable[[], int]]
"""A widget that can scroll, and a function that returns the height of its contents in pixels."""

_FEWEST_LINES = 7
"""A part scrolls by itself only if it has room for this number of lines of text."""


class OneScrollBar(StretchingPageArea):
    """The highest part takes the room that the others leave, and scrolls. The others show everything.

    If this room is too small, all parts show everything, and the whole area scrolls.
    """

    def __init__(self, *parts: QWidget | ScrollingPart) -> None:
        super().__init__()
        self._scrolling = dict(part for part in parts if isinstance(part, tuple))
        self._plain = [part for part in parts if isinstance(part, QWidget)]
        self._page = QWidget()
        widgets = (part[0] if isinstance(part, tuple) else part for part in parts)
        column_layout(self._page, *widgets, None, margins=0, spacing=0)
        self.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.setWidget(self._page)

    def fit(self) -> None:
        """Divide the height among the parts. Call this method when their contents have changed."""
        heights = {part: high() for part, high in self._scrolling.items() if not part.isHidden()}
        if not heights:
            return
        highest, width = max(heights, key=heights.__getitem__), self.viewport().width()
        plain = sum(_height(part, width) for part in self._plain if not part.isHidden())
        room = self.viewport().height() - plain - sum(heights.values()) + heights[highest]
        scrolls = _FEWEST_LINES * self.fontMetrics().lineSpacing() <= room < heights[highest]
        policy = Qt.ScrollBarPolicy
        for part, height in heights.items():
            has_bar = scrolls and part is highest
            part.setFixedHeight(room if has_bar else height)
            part.setVerticalScrollBarPolicy(
                policy.ScrollBarAsNeeded if has_bar else policy.ScrollBarAlwaysOff
            )
        self.setVerticalScrollBarPolicy(
            policy.ScrollBarAlwaysOff if scrolls else policy.ScrollBarAsNeeded
        )

    def reveal(self, part: QAbstractScrollArea, y: int) -> None:
        """If the whole area scrolls, scroll to a vertical position in a part."""
        self.ensureVisible(0, part.viewport().mapTo(self._page, QPoint(0, y)).y())

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Divide the new height."""
        super().resizeEvent(event)
        self.fit()

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """Divide the height again if a part appears or disappears."""
        if event.type() == QEvent.Type.LayoutRequest:
            self.fit()
        return super().event(event)


def _height(widget: QWidget, width: int) -> int:
    if widget.hasHeightForWidth():
        return widget.heightForWidth(width)
    return widget.sizeHint().height()
