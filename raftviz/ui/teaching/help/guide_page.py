"""Shows the text of a guide with its pictures, which follow the theme and the width of the page."""

import re
from collections.abc import Callable

from PySide6.QtCore import Qt, QUrl
from PySide6.QtGui import QImage, QResizeEvent, QTextDocument

from raftviz.resources import asset_path
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.markdown import rich_text
from raftviz.ui.base.widgets.safe_html import PageBrowser

PICTURE_LINK = re.compile(r"\]\((\.\./pictures/([\w-]+)\.png)\)")
"""Finds the address and the name of a picture in a guide."""


def picture_file(name: str, theme: Theme) -> str:
    """Return the name of a picture's file in ``assets/pictures``."""
    return f"{name}-dark.png" if theme.dark else f"{name}.png"


class GuidePage(PageBrowser):
    """Loads only the pictures that come with raftviz. If one is missing, it shows its description."""

    def __init__(self) -> None:
        super().__init__("Guide")
        self._pictures: dict[str, QImage] = {}
        # Otherwise, a scroll bar could shrink the pictures until it disappears, and so on forever.
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOn)

    def show_guide(self, text: str, theme: Theme, is_link: Callable[[str], bool]) -> None:
        """Show Markdown. Links for which ``is_link`` returns False become plain text."""
        self._pictures = {}
        for address, name in PICTURE_LINK.findall(text):
            picture = QImage(str(asset_path("pictures") / picture_file(name, theme)))
            if not picture.isNull():
                self._pictures[address] = picture
        addresses = {address: address for address in self._pictures}
        self.setHtml(rich_text(text, theme, addresses, is_link=is_link))
        self._fit_pictures()

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._fit_pictures()

    def _fit_pictures(self) -> None:
        if not self._pictures:
            return
        document, ratio = self.document(), self.devicePixelRatioF()
        room = self.viewport().width() - 2 * document.documentMargin()
        for address, picture in self._pictures.items():
            width = int(min(room, picture.width()) * ratio)
            fitted = picture.scaledToWidth(width, Qt.TransformationMode.SmoothTransformation)
            fitted.setDevicePixelRatio(ratio)
            document.addResource(QTextDocument.ResourceType.ImageResource, QUrl(address), fitted)
        document.markContentsDirty(0, document.characterCount())
