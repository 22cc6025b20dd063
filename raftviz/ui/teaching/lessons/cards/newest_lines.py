"""Keep the end of a growing list in view."""

from PySide6.QtCore import Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QLabel

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.widgets.layouts import PageArea

_LEAST_LINES = 3


class NewestLines(PageArea):
    """Is as high as its label. With less room, it shows the last lines, and the user can scroll back."""

    def __init__(self, label: QLabel, name: str) -> None:
        super().__init__()
        self._label, self._limit = label, self.maximumHeight()
        self.setAccessibleName(name)
        self.setWidget(label)
        self.verticalScrollBar().rangeChanged.connect(self.show_end)

    @property
    def least_height(self) -> int:
        """The height in pixels that a long list keeps, however little room it has."""
        return _LEAST_LINES * self._label.fontMetrics().lineSpacing()

    def limit_height(self, height: int) -> None:
        """Set the available height."""
        self._limit = height
        self._fit()

    def show_end(self) -> None:
        """Scroll to the last line. Tab stops here only if earlier lines are out of view."""
        self._fit()
        bar = self.verticalScrollBar()
        bar.setValue(bar.maximum())
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus if bar.maximum() else Qt.FocusPolicy.NoFocus)

    def _fit(self) -> None:
        whole = self._label.heightForWidth(self.viewport().width())
        self.setFixedHeight(min(whole, max(self._limit, self.least_height)))

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Follow the new line breaks."""
        super().resizeEvent(event)
        self._fit()
