"""The base class of the panels that show a guide and follow its links."""

import re
from collections.abc import Callable
from itertools import count
from pathlib import Path

from PySide6.QtCore import QUrl, Signal
from PySide6.QtGui import QTextBlock, QTextCursor

from raftviz.core.reference.panel_titles import panel_title
from raftviz.core.reference.questions import (
    PANEL_NOTE,
    QUESTIONS_GUIDE,
    SUMMARY_GUIDE,
    WATCH_LINK,
    raft_questions,
)
from raftviz.core.session.session import Session
from raftviz.resources import docs_path
from raftviz.ui.base.qt.announcements import announce
from raftviz.ui.base.qt.default_program import open_in_default_program
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.panel import View
from raftviz.ui.base.widgets.plain_text import with_full_stop
from raftviz.ui.help.guide_page import GuidePage

ANSWERS_WAIT = "Answer the current question first. This guide could give away the answer."

_ABOUT_RAFT = QUESTIONS_GUIDE, SUMMARY_GUIDE
"""These guides have runs to watch, and can reveal the answer to an open question."""

_WATCH, _PANEL = "watch:", "panel:"

_LINK = re.compile(r"((?P<guide>[\w-]+)\.md)?(#(?P<heading>[\w-]+))?")


def guide_file(guide: str) -> Path:
    """Return the path of a guide, given its file name without the ending."""
    return docs_path(f"{guide}.md")


class GuideReader(View):
    """Shows a guide on its ``page``, unless the guide could answer an open question."""

    watch_wanted = Signal(object)
    """Emitted with the ``RaftQuestion`` whose run the user wants to watch."""
    panel_wanted = Signal(str)
    """Emitted with the id of the panel to which an answer leads."""
    guide_wanted = Signal(str, str)
    """Emitted with the guide and the heading to which a clicked link leads."""

    def __init__(self, page: GuidePage, is_question_open: Callable[[], bool]) -> None:
        super().__init__()
        self._is_question_open, self._hides_answers = is_question_open, False
        self.page, self._theme = page, LIGHT
        page.anchorClicked.connect(self._follow)

    @property
    def guide(self) -> str:
        """The file name of the shown guide, without the ending."""
        raise NotImplementedError

    def show_section(self, guide: str, heading: str) -> None:
        """Scroll to a heading of the shown guide, or to its start if the heading is empty."""
        assert guide == self.guide
        self.page.moveCursor(QTextCursor.MoveOperation.Start)
        if heading:
            self._scroll_to(anchor(heading))

    def _show(self, guide: str) -> None:
        text, numbers = guide_file(guide).read_text("utf-8"), count()
        self._hides_answers = self._is_question_open()
        if guide in _ABOUT_RAFT and self._hides_answers:
            text = ANSWERS_WAIT
        elif guide in _ABOUT_RAFT:
            text = WATCH_LINK.sub(
                lambda link: f"[Watch it]({_WATCH}{next(numbers)}): {link[3]}", text
            )
            text = PANEL_NOTE.sub(
                lambda note: f"[Open {panel_title(note[1])}]({_PANEL}{note[1]})", text
            )
        self.page.show_guide(text, self._theme, self._is_link)

    def _is_link(self, href: str) -> bool:
        """Return whether a link leads to a guide, run, panel or website. Links to other files become text."""
        if link := _LINK.fullmatch(href):
            return guide_file(link["guide"] or self.guide).is_file()
        return href.startswith(("https://", _WATCH, _PANEL))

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
        if href.startswith(_PANEL):
            self.panel_wanted.emit(url.path())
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
        self.guide_wanted.emit(link["guide"] or self.guide, link["heading"] or "")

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
