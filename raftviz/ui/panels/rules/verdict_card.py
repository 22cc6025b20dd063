"""The right card of the page: the answers with their reasons above a story or a text, and the buttons."""

from collections.abc import Callable
from itertools import zip_longest

from PySide6.QtCore import Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QFrame, QWidget

from raftviz.tools.search.verdict.model import Liveness, Safety, Verdict
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.widgets.background_job import ThinProgressBar
from raftviz.ui.base.widgets.buttons import OptionButton, tool_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.labels import READING_SCALE, text_label
from raftviz.ui.base.widgets.layouts import StretchingPageArea, add_items, column_layout, row_layout
from raftviz.ui.base.widgets.safe_html import PageBrowser
from raftviz.ui.panels.rules.evidence import EvidenceView, evidence_for

_SAFETY = {Safety.UNSAFE: "violated", Safety.SAFE: "proven", Safety.UNKNOWN: "unknown"}
_PROGRESS = {
    Liveness.STUCK: "can get stuck",
    Liveness.SLOWER: "slower",
    Liveness.UNCHANGED: "same as Raft",
    Liveness.UNKNOWN: "unknown",
}

_ROUNDED = "This verdict assumes whole-number division, where 5 / 2 is 2."

_BESIDE_ARTICLE_PX = 95
"""The width of the margins and the scroll bar around the text."""


class AnswerText(QWidget):
    """A headline with its reason, and a line of facts."""

    def __init__(self) -> None:
        super().__init__()
        self.headline = text_label(scale=1.35, bold=True)
        self.reason, self.facts = text_label(scale=READING_SCALE), text_label(tone="muted")
        column_layout(self, self.headline, self.reason, self.facts, margins=0, spacing=2)

    def show_text(
        self, headline: str = "", reason: str = "", facts: str = "", tone: str = ""
    ) -> None:
        """Show the texts that are not empty."""
        for label, text in ((self.headline, headline), (self.reason, reason), (self.facts, facts)):
            label.setText(text)
            label.setVisible(bool(text))
        set_style_property(self.headline, "tone", tone)
        self.setVisible(bool(headline))


class RuleVerdictCard(QFrame):
    """Shows what the page tells it to show. ``footer`` are the rows at the bottom, which never scroll."""

    def __init__(self, parent: QWidget, *footer: QWidget) -> None:
        super().__init__(parent)
        self.setProperty("card", "true")
        self.setProperty("ruled", "true")
        self.division, self.division_button = text_label(), OptionButton()
        self.division_button.setProperty("small", "true")
        self._division_box = QFrame()
        self._division_box.setProperty("block", "question")
        column_layout(self._division_box, self.division, FlowRow(self.division_button), margins=8)
        self.answers = [AnswerText()]
        """More are created for a verdict that has several answers."""
        self.close_button = tool_button("×", tip="Close", name="Close Figure 2")
        self.close_button.setObjectName("close-card")
        self.bar = ThinProgressBar("Checking if it's still safe")
        self.bar.setRange(0, 0)
        self.evidence, self.article = EvidenceView(), PageBrowser("Description and code", margin=0)
        self._write: Callable[[int], str] | None = None
        self._html = ""
        self._empty, page, self._area = QWidget(), QWidget(), StretchingPageArea()
        body = (self.evidence, 1), (self.article, 1), (self._empty, 1)
        self._column = column = column_layout(page, margins=0, spacing=8)
        self._area.setAccessibleName("Verdict")
        self._area.show_page(page)
        self._area.setParent(self)  # A later change of the parent would style all contents again.
        add_items(column, self._division_box, *self.answers, self.bar, *body)
        close = self.close_button, 0, Qt.AlignmentFlag.AlignTop
        top = row_layout(None, (self._area, 1), close, spacing=0)
        column_layout(self, (top, 1), 4, *footer, margins=(24, 14, 14, 6), spacing=4)

    def show_text(self, headline: str, reason: str, facts: str = "") -> None:
        """Show a headline with sentences below it."""
        self._show_answers([(headline, reason, facts, "")])

    def show_verdict(self, verdict: Verdict, note: str) -> None:
        """Show the words of each answer. Only a safe change that keeps the cluster running is green."""
        basic, tones = verdict.basic, {Safety.UNSAFE: "broken"}
        if verdict.progress is not Liveness.STUCK:
            tones[Safety.SAFE] = "good"
        facts = f"Safety: {_SAFETY[basic.safety]} · Progress: {_PROGRESS[verdict.progress]}"
        tone = tones.get(basic.safety, "")
        if verdict.extensions or verdict.rounded:
            # A green “proven” would seem to be about the other answers, too.
            facts, tone = "", tone if basic.safety is Safety.UNSAFE else ""
        first = basic.headline, f"{basic.reason} {note}".strip(), facts, tone
        others = (
            (it.headline, it.reason, "", tones.get(it.safety, "")) for it in verdict.extensions
        )
        self._show_answers([first, *others])

    def _show_answers(self, answers: list[tuple[str, str, str, str]]) -> None:
        while len(self.answers) < len(answers):
            self.answers.append(AnswerText())
            self._column.insertWidget(self._column.indexOf(self.bar), self.answers[-1])
        for view, answer in zip_longest(self.answers, answers):
            view.show_text(*answer or ())
        texts = self.division.text(), *(text for *words, _ in answers for text in words)
        if (name := " ".join(filter(None, texts))) != self.accessibleName():
            self.setAccessibleName(name)
            self._area.verticalScrollBar().setValue(0)

    def show_division(self, verdict: Verdict | None, *, is_rounded: bool) -> None:
        """If the kind of division matters, say which one the verdict uses, and offer the other one."""
        note = verdict.division_note if verdict else ""
        self.division.setText(_ROUNDED if is_rounded else note)
        other = "exact" if is_rounded else "whole-number"
        self.division_button.setText(f"Show the verdict for {other} division")
        self._division_box.setVisible(bool(self.division.text()))

    def show_body(self, verdict: Verdict | None, write: Callable[[int], str] | None) -> None:
        """Show the HTML that ``write`` returns for a width. Without it, show the evidence for a verdict."""
        evidence, self._write = evidence_for(verdict) if verdict else [], write
        self.evidence.show_evidence(evidence)
        self.evidence.setVisible(bool(evidence) and write is None)
        self.article.setVisible(write is not None)
        self._empty.setVisible(not evidence and write is None)
        self._fill_article()

    def _fill_article(self) -> None:
        html = self._write(self.width() - _BESIDE_ARTICLE_PX) if self._write else ""
        if html != self._html:
            self._html = html
            self.article.setHtml(html)

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._fill_article()
