"""Enlarges the page of a lesson's step for a projector."""

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QLabel, QLayout, QWidget

from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.widgets.buttons import WrappingButton
from raftviz.ui.base.widgets.line_breaks import unbroken
from raftviz.ui.base.widgets.number_input import DigitsInput
from raftviz.ui.teaching.lessons.cards import MARK

_SMALLEST, _STEP = 0.7, 0.94
"""The smallest text size as a factor of the normal one, and the ratio of two sizes that are tried."""

_FIELD_PADDING = 30
_FOR_TEACHER = "forTeacher"


def keep_small(*widgets: QWidget) -> None:
    """Never enlarge these widgets, because only the teacher reads them."""
    for widget in widgets:
        widget.setProperty(_FOR_TEACHER, "true")


def keep_numbers_with_words(page: QWidget) -> None:
    """Let no plain text of a page wrap between a word and its number."""
    for label in page.findChildren(QLabel):
        if label.wordWrap() and not label.property("html"):
            label.setText(unbroken(label.text()))
    for button in page.findChildren(WrappingButton):
        button.setText(unbroken(button.text()))


class PageZoom:
    """Sets the text size of a page, as a factor of the size with which its widgets were created."""

    def __init__(self, page: QWidget) -> None:
        self._page = page
        self._fitted: tuple[QSize, float] | None = None
        self._fonts = [(widget, widget.font()) for widget in page.findChildren(QWidget)]
        self._marks = [(mark, mark.size()) for mark in page.findChildren(QLabel, MARK)]

    def set_scale(self, scale: float) -> None:
        """Use this text size."""
        for widget, font in self._fonts:
            own_scale = min(scale, 1.0) if widget.property(_FOR_TEACHER) else scale
            widget.setFont(changed_font(font, own_scale))
        for field in self._page.findChildren(DigitsInput):
            field.setFixedWidth(field.fontMetrics().horizontalAdvance("000") + _FIELD_PADDING)
        for mark, size in self._marks:
            mark.setFixedSize(size * scale)

    def fit(self, room: QSize, largest: float) -> None:
        """Use the largest text size in which the page needs no scrolling."""
        if self._fitted == (room, largest):
            return
        self._fitted, scale = (room, largest), largest
        self.set_scale(scale)
        while scale * _STEP >= _SMALLEST and not self._fits(room):
            scale *= _STEP
            self.set_scale(scale)

    def _fits(self, room: QSize) -> bool:
        page = self._page
        # The buttons of a hidden page would wrap their texts only when it appears.
        page.resize(room)
        for layout in page.findChildren(QLayout):
            layout.activate()
        for button in page.findChildren(WrappingButton):
            button.setText(button.text())
        # Qt would forget the earlier sizes only after the next events.
        for layout in page.findChildren(QLayout):
            layout.invalidate()
        for widget, _ in self._fonts:
            widget.updateGeometry()
        is_narrow = page.minimumSizeHint().width() <= room.width()
        return is_narrow and page.heightForWidth(room.width()) <= room.height()
