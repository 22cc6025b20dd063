"""Lets a page grow with its contents, so that a panel needs only one scroll bar."""

from math import ceil

from PySide6.QtCore import QObject, Qt
from PySide6.QtWidgets import QTextBrowser


class WholeContents(QObject):
    """Keeps a page as high as its contents. The panel around it scrolls instead."""

    def __init__(self, view: QTextBrowser) -> None:
        super().__init__(view)
        view.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        view.document().documentLayout().documentSizeChanged.connect(self._fit)

    def _fit(self) -> None:
        view = self.parent()
        if isinstance(view, QTextBrowser):
            view.setFixedHeight(page_height(view))


def page_height(view: QTextBrowser) -> int:
    """Return the height in pixels at which a page needs no scroll bar."""
    return ceil(view.document().size().height()) + 2 * view.frameWidth()
