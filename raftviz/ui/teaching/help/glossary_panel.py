"""The glossary panel, which explains words such as “candidate”."""

import re
from html import escape
from urllib.parse import unquote

from PySide6.QtCore import QUrl
from PySide6.QtWidgets import QLineEdit

from raftviz.core.reference.glossary import GlossaryEntry, entry_of, search
from raftviz.core.reference.panel_titles import panel_title
from raftviz.core.session.session import Session
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.glossary_label import SCHEME
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.base.widgets.panel import View
from raftviz.ui.base.widgets.safe_html import PageBrowser

NOTHING_FOUND = "No entry contains this text. Try a shorter text."


class GlossaryView(View):
    """Shows all entries of the glossary, or only the entries that contain the search text."""

    def __init__(self) -> None:
        super().__init__()
        self._theme = LIGHT
        self._marked: GlossaryEntry | None = None
        hint = "Search the glossary"
        self.line = QLineEdit(placeholderText=hint, maxLength=60, clearButtonEnabled=True)
        self.line.setAccessibleName(hint)
        self.page = PageBrowser(panel_title("glossary"))
        self.page.viewport().setAutoFillBackground(False)
        column_layout(self, self.line, (self.page, 1), margins=(16, 14, 10, 10))
        self.line.textChanged.connect(self._fill)
        self.page.anchorClicked.connect(self._follow)
        self.setFocusProxy(self.line)
        self._fill()

    def show_session(self, session: Session) -> None:
        """Do nothing, because the glossary is the same in every session."""

    def set_theme(self, theme: Theme) -> None:
        """Use the colors of ``theme``."""
        self._theme = theme
        self._fill()

    def look_at(self, thing: object) -> None:
        """If ``thing`` is a word, scroll to the glossary entry for this word."""
        if isinstance(thing, str):
            self.show_word(thing)

    def show_word(self, word: str) -> None:
        """Scroll to the glossary entry that explains this word, and mark it."""
        entry = entry_of(word)
        if entry is not None:
            self._marked = entry
            self.line.clear()
            self._fill()
            self.page.scrollToAnchor(_anchor(entry))

    def _fill(self) -> None:
        found = search(self.line.text())
        table = f'<table width="100%" cellspacing="0" cellpadding="6">{"".join(map(self._entry, found))}</table>'
        self.page.setHtml(table if found else f"<p>{NOTHING_FOUND}</p>")

    def _entry(self, entry: GlossaryEntry) -> str:
        theme = self._theme

        def link(found: re.Match[str]) -> str:
            target = entry_of(found[1])
            style = f"color: {theme.accent}; text-decoration: none"
            href = escape(target.word if target else "")
            return f'<a href="{SCHEME}{href}" style="{style}">{found[1]}</a>'

        meaning = re.sub(r"\[([^\]]+)\]", link, escape(entry.meaning))
        mark = f"background-color: {theme.accent_soft}" if entry is self._marked else ""
        return (
            f'<tr style="{mark}"><td><a name="{_anchor(entry)}"></a>'
            f'<b style="color: {theme.text}">{escape(entry.word)}</b> &nbsp;'
            f'<span style="color: {theme.muted}">{escape(entry.section)}</span><br>'
            f'<span style="color: {theme.text}">{meaning}</span></td></tr>'
        )

    def _follow(self, url: QUrl) -> None:
        words = unquote(url.toString())
        if words.startswith(SCHEME):
            self.show_word(words.removeprefix(SCHEME))


def _anchor(entry: GlossaryEntry) -> str:
    return entry.word.replace(" ", "-")
