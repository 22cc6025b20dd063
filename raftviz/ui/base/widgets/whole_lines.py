"""Keeps the edges of a scrolling area from cutting a line of text in half."""

from collections.abc import Iterable, Iterator

from PySide6.QtCore import QEvent, QObject, QPoint, QRect
from PySide6.QtGui import QRegion, QResizeEvent
from PySide6.QtWidgets import QAbstractButton, QLabel, QWidget

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.widgets.layouts import PageArea

_CHANGES = (QEvent.Type.Move, QEvent.Type.Resize, QEvent.Type.LayoutRequest)


def lines_of(text: QRect, line_height: int) -> Iterator[range]:
    """Yield the rows of pixels of each line of a text that fills a rectangle."""
    count = max(1, round(text.height() / line_height))
    for line in range(count):
        top, end = (text.top() + text.height() * at // count for at in (line, line + 1))
        yield range(top, end)


def without_cut_lines(area: QRect, lines: Iterable[range]) -> QRect:
    """Return an area without the lines that its upper or lower edge cuts. A line that fills most of it stays."""
    top, end = area.top(), area.top() + area.height()
    low_lines = [line for line in lines if len(line) <= area.height() / 2]
    for line in sorted(low_lines, key=lambda line: line.start):
        if line.start < top < line.stop:
            top = line.stop
    for line in sorted(low_lines, key=lambda line: -line.stop):
        if line.start < end < line.stop:
            end = line.start
    return QRect(area.left(), top, area.width(), end - top)


class WholeLinesArea(PageArea):
    """An area that shows each button, and each line of a label, whole or not at all."""

    def _lines(self, page: QWidget) -> Iterator[range]:
        for child in page.findChildren(QWidget):
            if isinstance(child, QLabel | QAbstractButton) and child.isVisibleTo(page):
                box = QRect(child.mapTo(self.viewport(), QPoint()), child.size())
                is_text = isinstance(child, QLabel)
                height = child.fontMetrics().lineSpacing() if is_text else box.height()
                yield from lines_of(box, max(1, height))

    def clip_lines(self) -> None:
        """Hide the lines that are cut. A mask does so without changing the layout or the scroll range."""
        viewport, page = self.viewport(), self.widget()
        if page is None or viewport.rect().contains(page.geometry()):
            viewport.clearMask()
        else:
            viewport.setMask(QRegion(without_cut_lines(viewport.rect(), self._lines(page))))

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Clip again after the page has scrolled or changed."""
        is_handled = super().eventFilter(watched, event)
        if event.type() in _CHANGES and watched is self.widget():
            self.clip_lines()
        return is_handled

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self.clip_lines()
