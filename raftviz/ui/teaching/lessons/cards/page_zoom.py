"""Enlarges the page of a lesson's step for a projector."""

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QLabel, QLayout, QWidget

from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.widgets.buttons import WrappingButton
from raftviz.ui.base.widgets.line_breaks import unbroken
from raftviz.ui.teaching.lessons.cards.boxes import MARK

_SMALLEST, _STEP = 0.7, 0.94
"""The smallest text size as a factor of the normal one, and the ratio of two sizes that are tried."""

_SHARE = "shareOfZoom"


def keep_small(*widgets: QWidget, share: float = 0.0) -> None:
    """Limit these widgets to a ``share`` of the page's zoom. With 0, they are never enlarged."""
    for widget in widgets:
        widget.setProperty(_SHARE, share)


def keep_numbers_with_words(page: QWidget) -> None:
    """Let no plain text of a page wrap between a word and its number."""
    for label in page.findChildren(QLabel):
        if label.wordWrap() and not label.property("html"):
            label.setText(unbroken(label.text()))
    for button in page.findChildren(WrappingButton):
        button.setText(unbroken(button.text()))


def scales_from(largest: float) -> list[float]:
    """Return the text sizes to try, in descending order."""
    scales = [largest]
    while scales[-1] * _STEP >= _SMALLEST:
        scales.append(scales[-1] * _STEP)
    return scales


class PageZoom:
    """Sets the text size of a page, as a factor of the size with which its widgets were created."""

    def __init__(self, page: QWidget) -> None:
        self._page = page
        self._fonts = [(widget, widget.font()) for widget in page.findChildren(QWidget)]
        self._marks = [(mark, mark.size()) for mark in page.findChildren(QLabel, MARK)]

    def set_scale(self, scale: float) -> None:
        """Use this text size."""
        for widget, font in reversed(self._fonts):  # A widget can adapt the fonts of its children.
            share = widget.property(_SHARE)
            own_scale = scale if share is None else max(min(scale, 1.0), share * scale)
            widget.setFont(changed_font(font, own_scale))
        for mark, size in self._marks:
            mark.setFixedSize(size * scale)

    def fit(self, room: QSize, largest: float) -> int:
        """Use the largest text size in which the page needs no scrolling. Return its height."""
        height = 0
        for scale in scales_from(largest):
            height = self.height_at(scale, room.width())
            if height <= room.height() and self._page.minimumSizeHint().width() <= room.width():
                break
        return height

    def height_at(self, scale: float, width: int) -> int:
        """Use this text size, and return the height that the page then needs."""
        page = self._page
        self.set_scale(scale)
        # The buttons of a hidden page would wrap their texts only when it appears.
        page.resize(width, page.height())
        for layout in page.findChildren(QLayout):
            layout.activate()
        for button in page.findChildren(WrappingButton):
            button.setText(button.text())
        # Qt would forget the earlier sizes only after the next events.
        for layout in page.findChildren(QLayout):
            layout.invalidate()
        for widget, _ in self._fonts:
            widget.updateGeometry()
        return page.heightForWidth(width) if page.hasHeightForWidth() else page.sizeHint().height()
