"""Shows and prints HTML pages without loading files or other web pages.

By default, Qt loads every file to which an HTML page refers. Pages can come from untrusted files,
so this would be unsafe.
"""

from PySide6.QtCore import QUrl
from PySide6.QtGui import QImage, QTextDocument
from PySide6.QtWidgets import QTextBrowser

from raftviz.ui.base.qt.qt_guard import guarded


def _blank() -> object:
    image = QImage(1, 1, QImage.Format.Format_ARGB32_Premultiplied)
    image.fill(0)
    return image


_BLANK = _blank()
"""An empty image that replaces every file to which a page refers."""


class PageBrowser(QTextBrowser):
    """Shows an HTML page without a frame. ``name`` is its name for screen readers.

    If the user clicks a link, the page does not change. The signal ``anchorClicked`` is emitted
    instead. ``margin`` is in pixels.
    """

    def __init__(self, name: str, margin: int = 4) -> None:
        super().__init__(openLinks=False)
        self.setAccessibleName(name)
        self.setFrameShape(QTextBrowser.Shape.NoFrame)
        self.document().setDocumentMargin(margin)

    @guarded(default=_BLANK)
    def loadResource(self, kind: int, name: QUrl | str) -> object:  # noqa: ARG002
        """Return an empty image instead of loading a file."""
        return _BLANK


class PageDocument(QTextDocument):
    """An HTML page for printing. It contains its images as data URLs."""

    @guarded(default=_BLANK)
    def loadResource(self, kind: int, name: QUrl | str) -> object:
        """Load an image that the page itself contains.

        For all other addresses, return an empty image.
        """
        return super().loadResource(kind, name) if QUrl(name).scheme() == "data" else _BLANK
