"""The lines of Figure 2 that ran after an answer in a lesson."""

from collections.abc import Callable, Sequence

import attrs

from raftviz.core.explain.trace.line import TraceLine
from raftviz.core.reference.rulebook import CHAPTER_OF, RULES, FigureBox, Rule
from raftviz.core.sim.history import Moment
from raftviz.core.sim.secrecy.rules import NO_SECRETS
from raftviz.teaching.lessons.running.taught_lines import AnswerLines
from raftviz.ui.base.qt.announcements import UNSPOKEN
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.labels import LinkLabel
from raftviz.ui.panels.rules.trace_html import lines_html, place_width, style_sheet
from raftviz.ui.teaching.lessons.cards.boxes import StepCard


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
