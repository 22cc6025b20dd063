"""Lines of Figure 2 in a lesson: those of a ``{rules}``, and those that ran after an answer."""

from collections.abc import Callable, Sequence
from functools import partial

import attrs
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QBoxLayout, QWidget

from raftviz.core.explain.trace.line import TraceLine
from raftviz.core.reference.rulebook import CHAPTER_OF, RULES, FigureBox, Rule
from raftviz.core.reference.rulebook.rule import ADDED_MARK
from raftviz.core.sim.history import Moment
from raftviz.core.sim.secrecy.rules import NO_SECRETS
from raftviz.teaching.lessons.model.paper_text import rules_heading
from raftviz.teaching.lessons.running.taught_lines import AnswerLines
from raftviz.ui.base.qt.announcements import UNSPOKEN
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import word_scale
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.labels import READING_SCALE, LinkLabel, text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.panels.rules.boxes import BoxView
from raftviz.ui.panels.rules.rich_buttons import LineButton, with_identifiers
from raftviz.ui.panels.rules.trace_html import lines_html, place_width, style_sheet
from raftviz.ui.teaching.lessons.cards.boxes import StepCard

_FOR_TWO_COLUMNS = 560
"""The width in pixels from which boxes stand side by side, at the normal text size."""


class _BriefLine(LineButton):
    """A line for a narrow box. It has no section, no table, and no room for a mark."""

    def _html(self) -> str:
        rule = self._rule
        mark = f' <span class="muted">({ADDED_MARK})</span>' if rule.is_added else ""
        title = f'<p class="first" style="margin-right: 16px"><b>{with_identifiers(rule.title)}</b>{mark}</p>'
        return title + "".join(f"<p>{with_identifiers(text)}</p>" for text in rule.paragraphs())


class FigureExcerpt(QWidget):
    """Some lines in the figure's boxes. A click on a line calls ``show`` with its rule."""

    def __init__(
        self, rule_ids: Sequence[str], theme: Theme, show: Callable[[Rule], object]
    ) -> None:
        super().__init__()
        self._theme, self._show = theme, show
        columns = column_layout(None, spacing=10), column_layout(None, spacing=10)
        lengths = [0, 0]
        for box in FigureBox:
            if rules := [RULES[id_] for id_ in rule_ids if CHAPTER_OF[id_].box is box]:
                view = BoxView(box, self._line, self)
                view.add_lines(lambda rule: rule.id in rule_ids)
                shorter = lengths.index(min(lengths))
                columns[shorter].addWidget(view)
                lengths[shorter] += sum(len(rule.for_beginners.text) for rule in rules)
        self._row = row_layout(None, spacing=10)
        for column in columns:
            if column.count():
                column.addStretch()
                self._row.addLayout(column, 1)
        heading = text_label(rules_heading(rule_ids), tone="muted", scale=READING_SCALE)
        column_layout(self, heading, self._row, margins=0, spacing=6)

    def _line(self, rule: Rule) -> LineButton:
        button = _BriefLine(rule.for_beginners, self._theme)
        button.setCheckable(False)
        button.setToolTip("Show this line in Figure 2.")
        button.clicked.connect(partial(self._show, rule))
        button.stepped.connect(lambda step: self.focusNextPrevChild(step > 0))
        return button

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Use two columns if they fit."""
        super().resizeEvent(event)
        ways, is_wide = QBoxLayout.Direction, self.width() >= _FOR_TWO_COLUMNS * word_scale()
        self._row.setDirection(ways.LeftToRight if is_wide else ways.TopToBottom)


class RanLinesCard(StepCard):
    """The lines behind an answer, as the trace shows them. A click on a title calls ``show`` with its rule."""

    def __init__(
        self, ran: AnswerLines, moment: Moment, theme: Theme, show: Callable[[Rule], object]
    ) -> None:
        self.lines = LinkLabel(wordWrap=True)
        source = "" if CHAPTER_OF[ran.deciding.rule].box is FigureBox.BEYOND else " in Figure 2"
        super().__init__(f"What {moment.naming.name(ran.server)} just ran{source}", self.lines)
        self.remove_box()
        self.column.setSpacing(2)
        self.setProperty(UNSPOKEN, "true")  # The verdict is what a screen reader announces.
        self._deciding, self._theme = ran.deciding, theme
        self._moment = attrs.evolve(
            moment, secrecy=NO_SECRETS
        )  # A taught line has its exact words.
        self._show_lines(ran.lines)
        self.lines.linkActivated.connect(lambda rule_id: show(RULES[rule_id]))

    def shorten(self) -> None:
        """Keep only the deciding line."""
        self._show_lines([self._deciding])

    def _show_lines(self, lines: Sequence[TraceLine]) -> None:
        table = lines_html(lines, self._deciding, self._moment, place_width(self.lines))
        self.lines.show_html(f"<style>{style_sheet(self._theme)}</style>{table}")
