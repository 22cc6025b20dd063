"""Shows the text of a guide with its pictures, which follow the theme and the width of the page."""

import re
from collections.abc import Callable, Mapping
from functools import cached_property

from PySide6.QtCore import QSize, Qt, QUrl
from PySide6.QtGui import (
    QImage,
    QImageReader,
    QPaintEvent,
    QResizeEvent,
    QTextCursor,
    QTextDocument,
)

from raftviz.resources import docs_path
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.markdown import rich_text
from raftviz.ui.base.widgets.safe_html import PageBrowser

PICTURE_LINK = re.compile(r"\]\((pictures/([\w-]+)\.png)\)")
"""Finds the address and the name of a picture in a guide."""

_PICTURE_CHARACTER = "\N{OBJECT REPLACEMENT CHARACTER}"


def picture_file(name: str, theme: Theme) -> str:
    """Return the name of a picture's file in ``docs/pictures``."""
    return f"{name}-dark.png" if theme.dark else f"{name}.png"


class _GuidePicture:
    """A picture in the text. It reads its pixels only when they are first painted."""

    def __init__(self, selection: QTextCursor, files: Mapping[str, str]) -> None:
        """``selection`` contains the picture. ``files`` has the path for each address."""
        self.selection, self._format = selection, selection.charFormat().toImageFormat()
        self._file = files[self._format.name()]
        self._full_size = self._size = QImageReader(self._file).size()
        self._scaled_size = QSize()

    @cached_property
    def _original(self) -> QImage:
        return QImage(self._file)

    def fit(self, width: int) -> None:
        """Reserve room in the text, with at most this width."""
        full = self._full_size
        self._size = full.scaled(max(1, width), full.height(), Qt.AspectRatioMode.KeepAspectRatio)
        self._format.setWidth(self._size.width())
        self._format.setHeight(self._size.height())
        self.selection.setCharFormat(self._format)

    def scale_for(self, document: QTextDocument, pixel_ratio: float) -> None:
        """Give a document the pixels for the reserved room, unless it has them."""
        if (size := self._size * pixel_ratio) == self._scaled_size:
            return
        self._scaled_size = size
        scaled = self._original.scaled(size, mode=Qt.TransformationMode.SmoothTransformation)
        scaled.setDevicePixelRatio(pixel_ratio)
        address = QUrl(self._format.name())
        document.addResource(QTextDocument.ResourceType.ImageResource, address, scaled)


class GuidePage(PageBrowser):
    """Loads only the pictures that come with raftviz. If one is missing, it shows its description."""

    def __init__(self) -> None:
        super().__init__("Guide")
        self._pictures: list[_GuidePicture] = []
        # Otherwise, a scroll bar could shrink the pictures until it disappears, and so on forever.
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOn)

    def show_guide(self, text: str, theme: Theme, is_link: Callable[[str], bool]) -> None:
        """Show Markdown. Links for which ``is_link`` returns False become plain text."""
        self._pictures, files = [], {}
        for address, name in PICTURE_LINK.findall(text):
            file = str(docs_path("pictures") / picture_file(name, theme))
            if QImageReader(file).canRead():
                files[address] = file
        addresses = {address: address for address in files}
        self.setHtml(
            self._html(text, lambda part: rich_text(part, theme, addresses, is_link=is_link))
        )
        found = QTextCursor()
        while not (found := self.document().find(_PICTURE_CHARACTER, found)).isNull():
            self._pictures.append(_GuidePicture(found, files))
        self._fit_pictures()

    def _html(self, text: str, render: Callable[[str], str]) -> str:
        """Return the page for a text. ``render`` converts Markdown to HTML."""
        return render(text)

    def _picture_room(self) -> int:
        """Return the largest width that a picture may have."""
        return int(self.viewport().width() - 2 * self.document().documentMargin())

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        if event.size().width() != event.oldSize().width():
            self._fit_pictures()

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:
        """Scale the pictures that have come into view, and paint the page."""
        document = self.document()
        area = event.rect().translated(0, self.verticalScrollBar().value())
        for picture in self._pictures:
            place = document.documentLayout().blockBoundingRect(picture.selection.block())
            if place.top() <= area.bottom() + 1 and area.top() <= place.bottom():
                picture.scale_for(document, self.devicePixelRatioF())
        super().paintEvent(event)

    def _fit_pictures(self) -> None:
        room = self._picture_room()
        edit = QTextCursor(self.document())
        edit.beginEditBlock()  # Qt then arranges the text only once.
        for picture in self._pictures:
            picture.fit(room)
        # Qt arranges a long text in parts. After a change of only some lines, it would omit the rest.
        if self._pictures:
            self.document().markContentsDirty(0, self.document().characterCount())
        edit.endEditBlock()
