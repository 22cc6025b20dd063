"""The panel that shows the guides that come with raftviz."""

import re
from collections.abc import Callable
from itertools import count

from PySide6.QtCore import Qt, QUrl, Signal
from PySide6.QtGui import QTextBlock, QTextCursor
from PySide6.QtWidgets import QListWidget, QListWidgetItem

from raftviz.core.reference.questions import (
    QUESTIONS_GUIDE,
    SUMMARY_GUIDE,
    WATCH_LINK,
    raft_questions,
)
from raftviz.core.session.session import Session
from raftviz.resources import asset_path
from raftviz.ui.base.qt.announcements import announce
from raftviz.ui.base.qt.default_program import open_in_default_program
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.layouts import row_layout
from raftviz.ui.base.widgets.panel import View
from raftviz.ui.base.widgets.plain_text import with_full_stop
from raftviz.ui.teaching.help.guide_page import GuidePage

_READERS = {
    "Student": (
        "getting-started",
        "questions",
        "ten-pictures",
        "whiteboard",
        "what-if",
        "write-raft",
        "scenario-language",
    ),
    "Teacher": ("teaching", "homework", "writing-lessons", "sharing"),
    "Implementer": ("check-your-raft", "sessions-and-recordings", "python"),
    "Operator": ("debug-your-raft", "real-clusters", "commands"),
    "Contributor": ("architecture", "checks-and-releases", "file-formats", "performance"),
}
"""The guides for each reader, in the order of the list. The README has the same groups."""

ANSWERS_WAIT = "Answer the open question first. This guide could reveal its answer."

_ABOUT_RAFT = QUESTIONS_GUIDE, SUMMARY_GUIDE
"""These guides have runs to watch, and can reveal the answer to an open question."""

_WATCH = "watch:"

_LINK = re.compile(r"((?P<guide>[\w-]+)\.md)?(#(?P<heading>[\w-]+))?")


def guides_by_reader() -> dict[str, list[str]]:
    """Return the file names of the guides without the ending. Files without a reader are under “Other”."""
    names = {path.stem for path in asset_path("guides").glob("*.md")}
    groups = {
        reader: [name for name in known if name in names] for reader, known in _READERS.items()
    }
    groups["Other"] = sorted(names.difference(*groups.values()))
    return {reader: guides for reader, guides in groups.items() if guides}


class GuidesView(View):
    """Lists the guides by reader, and shows the selected one."""

    watch_wanted = Signal(object)
    """Emitted with the ``RaftQuestion`` whose run the user wants to watch."""

    def __init__(self, is_question_open: Callable[[], bool] = lambda: False) -> None:
        super().__init__()
        self._is_question_open, self._hides_answers = is_question_open, False
        self._theme = LIGHT
        self._texts: dict[str, str] = {}
        self._items: dict[str, QListWidgetItem] = {}
        self.list = QListWidget()
        self.list.setAccessibleName("Guides")
        for reader, guides in guides_by_reader().items():
            self._add_group(reader, guides)
        self.list.setSpacing(3)
        self.list.setFrameShape(QListWidget.Shape.NoFrame)
        self.list.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.page = GuidePage()
        row_layout(self, (self.list, 2), (self.page, 5), margins=(10, 6, 10, 10), spacing=16)
        self.setFocusProxy(self.list)
        self.list.setCurrentItem(next(iter(self._items.values())))  # ``set_theme`` shows it.
        self.list.currentRowChanged.connect(lambda _: self._show(self.guide))
        self.page.anchorClicked.connect(self._follow)

    def _add_group(self, reader: str, guides: list[str]) -> None:
        heading = QListWidgetItem(reader, self.list)
        heading.setFlags(Qt.ItemFlag.NoItemFlags)
        font = self.list.font()
        font.setBold(True)
        heading.setFont(font)
        for guide in guides:
            text = self._texts[guide] = asset_path("guides", f"{guide}.md").read_text("utf-8")
            item = QListWidgetItem(text.splitlines()[0].removeprefix("# "), self.list)
            item.setData(Qt.ItemDataRole.UserRole, guide)
            self._items[guide] = item

    @property
    def guide(self) -> str:
        """The file name of the shown guide, without the ending."""
        return str(self.list.currentItem().data(Qt.ItemDataRole.UserRole))

    def show_section(self, guide: str, heading: str) -> None:
        """Show a guide, and scroll to the heading with this text."""
        self.list.setCurrentItem(self._items[guide])
        self._scroll_to(anchor(heading))

    def _show(self, guide: str) -> None:
        text, numbers = self._texts[guide], count()
        self._hides_answers = self._is_question_open()
        if guide in _ABOUT_RAFT and self._hides_answers:
            text = ANSWERS_WAIT
        elif guide in _ABOUT_RAFT:
            text = WATCH_LINK.sub(
                lambda link: f"[Watch it]({_WATCH}{next(numbers)}): {link[3]}", text
            )
        self.page.show_guide(text, self._theme, self._is_link)

    def _is_link(self, href: str) -> bool:
        """Return whether a link leads to a guide, a run or a website. Links to other files become text."""
        link = _LINK.fullmatch(href)
        return (
            link["guide"] in (None, *self._items) if link else href.startswith(("https://", _WATCH))
        )

    def show_session(self, session: Session) -> None:  # noqa: ARG002 - an override
        """Hide the answers about Raft while a question is open."""
        if self.guide in _ABOUT_RAFT and self._hides_answers != self._is_question_open():
            self._show(self.guide)

    def set_theme(self, theme: Theme) -> None:
        """Use the colors and the pictures of ``theme``."""
        self._theme, at = theme, self.page.verticalScrollBar().value()
        self._show(self.guide)
        self.page.verticalScrollBar().setValue(at)

    def _follow(self, url: QUrl) -> None:
        href = url.toString()
        if not self._is_link(href):
            return
        if href.startswith(_WATCH):
            watchable = [
                question for question in raft_questions(self.guide).values() if question.link
            ]
            self.watch_wanted.emit(watchable[int(url.path())])
            return
        link = _LINK.fullmatch(href)
        if link is None:
            open_in_default_program(url)
            return
        self.list.setCurrentItem(self._items[link["guide"] or self.guide])
        self.page.moveCursor(QTextCursor.MoveOperation.Start)
        if link["heading"]:
            self._scroll_to(link["heading"])

    def _scroll_to(self, heading: str) -> None:
        """Scroll to a heading. ``heading`` is its name in links, such as ``exit-codes``."""
        block = self.page.document().begin()
        while block.isValid():
            if block.blockFormat().headingLevel() and anchor(block.text()) == heading:
                # Qt scrolls no further than necessary. So scroll to the end of the page first. When
                # Qt then scrolls back to the heading, the heading is at the top.
                self.page.moveCursor(QTextCursor.MoveOperation.End)
                self.page.setTextCursor(QTextCursor(block))
                self.page.setFocus()
                announce(self, _section_text(block))
                return
            block = block.next()


def _section_text(heading: QTextBlock) -> str:
    """Return a heading and its paragraphs, up to the next heading."""
    texts, block = [heading.text()], heading.next()
    while block.isValid() and not block.blockFormat().headingLevel():
        texts.append(block.text())
        block = block.next()
    return " ".join(map(with_full_stop, texts))


def anchor(heading: str) -> str:
    """Return the name of a heading in links, such as ``exit-codes``."""
    return re.sub(r"[^\w-]", "", heading.strip().lower().replace(" ", "-"))
