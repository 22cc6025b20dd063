"""The glossary panel, which explains words such as “candidate”, and the rules to which a lesson links."""

import re
from html import escape
from urllib.parse import unquote

from PySide6.QtCore import QUrl, Signal
from PySide6.QtWidgets import QLineEdit

from raftviz.core.reference.glossary import GlossaryEntry, entry_of, plain_meaning, search
from raftviz.core.reference.panel_titles import panel_title
from raftviz.core.reference.rule_links import linked_rule, rule_at
from raftviz.core.session.session import Session
from raftviz.ui.base.qt.announcements import announce
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.glossary_label import SCHEME
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.base.widgets.panel import View
from raftviz.ui.base.widgets.safe_html import PageBrowser

NOTHING_FOUND = "No matches. Try a shorter search."


class GlossaryView(View):
    """Shows all entries of the glossary, or only the entries that contain the search text."""

    bug_wanted = Signal(str)
    """Emitted with the name of a bug whose description the user wants to read."""

    def __init__(self) -> None:
        super().__init__()
        self._theme = LIGHT
        self._marked: GlossaryEntry | None = None
        self._rule_link = ""
        """The link whose rule replaces the entries, until the user looks for a word."""
        hint = "Search the glossary"
        self.line = QLineEdit(placeholderText=hint, clearButtonEnabled=True)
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
        """Scroll to the entry for a word, or show Raft's rule for a link to a rule or to a bug."""
        if linked_rule(str(thing)):
            self._rule_link = str(thing)
            self.line.clear()
            self._fill()
            announce(self, linked_rule(self._rule_link))
        elif isinstance(thing, str):
            self.show_word(thing)

    def show_seen(self, *, seen: bool) -> None:
        """Forget the rule when the panel closes."""
        if self._rule_link and not seen:
            self._rule_link = ""
            self._fill()

    def show_word(self, word: str) -> None:
        """Scroll to the glossary entry that explains this word, and mark it."""
        entry = entry_of(word)
        if entry is not None:
            self._marked, self._rule_link = entry, ""
            self.line.clear()
            self._fill()
            self.page.scrollToAnchor(_anchor(entry))
            announce(self, f"{entry.word}: {plain_meaning(entry)}")

    def _fill(self) -> None:
        if self._rule_link and not self.line.text():
            self.page.setHtml(self._rule(self._rule_link))
            return
        found = search(self.line.text())
        table = f'<table width="100%" cellspacing="0" cellpadding="6">{"".join(map(self._entry, found))}</table>'
        self.page.setHtml(table if found else f"<p>{NOTHING_FOUND}</p>")

    def _rule(self, link: str) -> str:
        """Return Raft's rule as HTML, whichever bugs are enabled."""
        is_rule = link.startswith("rule:")
        more = (
            "See what it's for and read its code"
            if is_rule
            else "See the bug that breaks this rule"
        )
        theme, rule = self._theme, rule_at(link)
        assert rule is not None
        return (
            f'<p style="color: {theme.muted}"><b>{escape(rule.label)}</b></p>'
            f'<p style="color: {theme.text}; font-size: large">{escape(rule.plain)}</p>'
            f'<p><a href="{escape(link)}" style="color: {theme.accent}; text-decoration: none">{more}</a></p>'
        )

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
        kind, _, name = unquote(url.toString()).partition(":")
        if kind == "rule":
            self.rule_wanted.emit(name)
        elif kind == "variant":
            self.bug_wanted.emit(name)
        else:
            self.show_word(name)


def _anchor(entry: GlossaryEntry) -> str:
    return entry.word.replace(" ", "-")
