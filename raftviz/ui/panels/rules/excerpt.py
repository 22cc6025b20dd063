"""Some lines of Figure 2 in their boxes, for the end of a lesson or an exercise."""

from collections.abc import Callable, Sequence
from functools import partial

from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QBoxLayout, QWidget

from raftviz.core.reference.rulebook import CHAPTER_OF, RULES, FigureBox, Rule
from raftviz.teaching.lessons.model.paper_text import rules_heading
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import word_scale
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.labels import READING_SCALE, text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.panels.rules.boxes import BoxView
from raftviz.ui.panels.rules.rich_buttons import LineButton, with_identifiers

_FOR_TWO_COLUMNS = 560
"""The width in pixels from which boxes stand side by side, at the normal text size."""


class _BriefLine(LineButton):
    """A line for a narrow box. It has no section, no table, and no room for a mark."""

    def _html(self) -> str:
        rule = self._rule
        mark = f' <span class="muted">({rule.mark})</span>' if rule.mark else ""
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

    def _line(self, rule: Rule, column: QBoxLayout) -> LineButton:
        button = _BriefLine(rule.for_beginners, self._theme, column.parentWidget())
        button.setCheckable(False)
        button.setToolTip("Show this line in Figure 2.")
        button.clicked.connect(partial(self._show, rule))
        return button

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Use two columns if they fit."""
        super().resizeEvent(event)
        ways, is_wide = QBoxLayout.Direction, self.width() >= _FOR_TWO_COLUMNS * word_scale()
        self._row.setDirection(ways.LeftToRight if is_wide else ways.TopToBottom)
