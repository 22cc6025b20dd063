"""The cards of a challenge that counts moves: its wrong rule and the student's moves."""

import re
from collections.abc import Callable, Iterator
from html import escape

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from raftviz.core.session.session import Session
from raftviz.teaching.lessons.model.blocks import Prose
from raftviz.teaching.lessons.running.challenge import ActionCount
from raftviz.teaching.lessons.running.move_list import move_lines
from raftviz.ui.base.qt.announcements import UNSPOKEN
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.labels import READING_SCALE, text_label
from raftviz.ui.base.widgets.plain_text import set_html
from raftviz.ui.teaching.lessons.cards.boxes import StepCard, explanation_label
from raftviz.ui.teaching.lessons.cards.newest_lines import NewestLines
from raftviz.ui.teaching.lessons.control.controller import LessonController

_EMPTY_LINE = re.compile(r"\n\s*\n")
_QUOTE_MARK = re.compile(r"^ *> ?", re.MULTILINE)
_TITLED = re.compile(r"\*\*([^*]+):\*\*\s*(.*)", re.DOTALL)


def wrong_rule_widgets(prose: Prose, lessons: LessonController, theme: Theme) -> Iterator[QWidget]:
    """Yield the box with the quotation that begins a text, and then the rest of this text."""
    quotation, *rest = _EMPTY_LINE.split(prose.text.strip(), maxsplit=1)
    yield WrongRuleCard(quotation, lessons, theme)
    yield from (explanation_label(text, lessons, theme, scale=READING_SCALE) for text in rest)


class WrongRuleCard(StepCard):
    """Shows a quotation in a box. Bold first words with a colon become its title."""

    def __init__(self, quotation: str, lessons: LessonController, theme: Theme) -> None:
        title, text = "", _QUOTE_MARK.sub("", quotation)
        if titled := _TITLED.fullmatch(text):
            title, text = titled.groups()
        super().__init__(title, explanation_label(text, lessons, theme, scale=READING_SCALE))
        self.column.setSpacing(2)


class MovesCard(StepCard):
    """Lists the moves up to the displayed time."""

    changed = Signal()

    def __init__(
        self, session: Session, count: Callable[[], ActionCount], controller: SessionController
    ) -> None:
        super().__init__("")
        self.setAccessibleName("Your moves")
        self.remove_box()
        self._session, self._count, self.lines = session, count, text_label(tone="muted")
        self.lines.setProperty(UNSPOKEN, "true")  # The stage announces each move.
        self.area = NewestLines(self.lines, self.accessibleName())
        self.add(self.area)
        controller.state_changed.connect(self.refresh)
        self.refresh()

    def refresh(self) -> None:
        """Follow the session."""
        lines = move_lines(self._count(), self._session.moment)
        rows = "".join(
            f'<tr><td align="right">{number}&nbsp;&nbsp;</td><td>{escape(text)}</td></tr>'
            for number, text in lines
        )
        before = self.lines.text()
        set_html(self.lines, f'<table cellspacing="2">{rows}</table>')
        if self.lines.text() != before:
            self.area.setVisible(bool(rows))
            self.area.show_end()
            self.changed.emit()

    def fit(self, height: int) -> None:
        """Scroll the earlier moves away if the whole list needs more than this height."""
        margins = self.column.contentsMargins()
        self.area.limit_height(height - margins.top() - margins.bottom())
