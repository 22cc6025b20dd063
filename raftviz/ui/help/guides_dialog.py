"""The dialog that shows the guides that come with raftviz."""

import re
from collections.abc import Callable
from functools import partial

from PySide6.QtCore import QEvent, QUrl
from PySide6.QtGui import QDesktopServices, QTextCursor
from PySide6.QtWidgets import QListWidget, QWidget

from raftviz.resources import asset_path
from raftviz.ui.common.qt_guard import guarded
from raftviz.ui.common.theme import Theme
from raftviz.ui.widgets.dialog import Dialog
from raftviz.ui.widgets.layouts import row_layout
from raftviz.ui.widgets.markdown import rich_text
from raftviz.ui.widgets.safe_html import PageBrowser

GUIDES = (
    "teaching", "sharing", "writing-lessons", "write-raft", "real-clusters", "debug-your-raft", "sessions-and-recordings",
    "scenario-language", "python", "counterexample-search", "election-timeouts", "commands",
)  # fmt: skip
"""The file names of the guides, in the order in which the dialog lists them."""

_LINK = re.compile(r"(?P<guide>[\w-]+)\.md(#(?P<heading>[\w-]+))?|https://\S+")


class GuidesDialog(Dialog):
    """Lists the guides and shows the selected one."""

    def __init__(self, theme: Callable[[], Theme], parent: QWidget | None = None) -> None:
        """Create the dialog. The function ``theme`` returns the current theme of the window."""
        super().__init__("Guides", parent, width=1000, height=680)
        self._theme = theme
        self._shown: tuple[str, Theme] | None = None
        texts = [asset_path("guides", f"{guide}.md").read_text("utf-8") for guide in GUIDES]
        self._texts = dict(zip(GUIDES, texts, strict=True))
        self.list = QListWidget()
        self.list.setAccessibleName("Guides")
        self.list.addItems([text.splitlines()[0].removeprefix("# ") for text in texts])
        self.list.setSpacing(3)
        self.list.setFixedWidth(self.list.sizeHintForColumn(0) + 40)
        self.page = PageBrowser("Guide")
        row_layout(self, self.list, (self.page, 1))
        self.list.currentRowChanged.connect(lambda at: self._show(GUIDES[at]))
        self.page.anchorClicked.connect(self._follow)
        self.list.setCurrentRow(0)

    def _show(self, guide: str) -> None:
        is_link, theme = partial(re.fullmatch, _LINK), self._theme()
        self._shown = guide, theme
        self.page.setHtml(
            rich_text(self._texts[guide], theme, {}, is_link=lambda href: bool(is_link(href)))
        )

    @guarded
    def changeEvent(self, event: QEvent) -> None:
        super().changeEvent(event)
        if event.type() == QEvent.Type.StyleChange and self.isVisible() and self._shown:
            guide, theme = self._shown
            if theme is not self._theme():
                at = self.page.verticalScrollBar().value()
                self._show(guide)
                self.page.verticalScrollBar().setValue(at)

    def _follow(self, url: QUrl) -> None:
        link = _LINK.fullmatch(url.toString())
        if link is None or link["guide"] not in GUIDES:
            QDesktopServices.openUrl(url)
            return
        self.list.setCurrentRow(GUIDES.index(link["guide"]))
        if link["heading"]:
            self._scroll_to(link["heading"])

    def _scroll_to(self, heading: str) -> None:
        """Scroll to a heading. ``heading`` is its name in links, such as ``exit-codes``."""
        block = self.page.document().begin()
        while block.isValid():
            if block.blockFormat().headingLevel() and _anchor(block.text()) == heading:
                # Qt scrolls no further than necessary. So scroll to the end of the page first. When
                # Qt then scrolls back to the heading, the heading is at the top.
                self.page.moveCursor(QTextCursor.MoveOperation.End)
                self.page.setTextCursor(QTextCursor(block))
                return
            block = block.next()


def _anchor(heading: str) -> str:
    return re.sub(r"[^\w-]", "", heading.lower().replace(" ", "-"))
