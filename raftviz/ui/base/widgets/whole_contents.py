"""Lets lists and pages grow with their contents, so that a panel needs only one scroll bar."""

from math import ceil

from PySide6.QtCore import QEvent, QObject, Qt
from PySide6.QtWidgets import QListView, QTextBrowser

from raftviz.ui.base.qt.qt_guard import guarded


class WholeContents(QObject):
    """Keeps a list or a page as high as its contents. The panel around it scrolls instead."""

    def __init__(self, view: QListView | QTextBrowser) -> None:
        super().__init__(view)
        view.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        if isinstance(view, QTextBrowser):
            view.document().documentLayout().documentSizeChanged.connect(self._fit)
        else:
            view.viewport().installEventFilter(self)

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:  # noqa: ARG002
        """Fit a list when it is painted, because Qt does not report new heights of rows."""
        if event.type() in (QEvent.Type.Paint, QEvent.Type.Resize):
            self._fit()
        return False

    def _fit(self) -> None:
        view = self.parent()
        if isinstance(view, QTextBrowser):
            view.setFixedHeight(page_height(view))
        elif isinstance(view, QListView):
            view.setFixedHeight(list_height(view))


def page_height(view: QTextBrowser) -> int:
    """Return the height in pixels at which a page needs no scroll bar."""
    return ceil(view.document().size().height()) + 2 * view.frameWidth()


def list_height(view: QListView) -> int:
    """Return the height in pixels at which a list needs no scroll bar."""
    rows = (view.model().index(row, 0) for row in range(view.model().rowCount()))
    high = sum(view.visualRect(row).height() + 2 * view.spacing() for row in rows)
    return high + 2 * view.frameWidth() + 2
