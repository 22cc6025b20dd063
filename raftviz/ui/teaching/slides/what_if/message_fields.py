"""The fields of the selected message, large enough for a hall."""

from html import escape

from PySide6.QtCore import QRect, Qt
from PySide6.QtWidgets import QLabel, QWidget

from raftviz.core.explain.event_words.event_text import message_title
from raftviz.core.reference.rulebook.differences import EXTRA_FIELDS
from raftviz.core.session.selection import PickedMessage
from raftviz.core.sim.history import Moment
from raftviz.core.sim.links.network import Flight
from raftviz.raft.log import Entry
from raftviz.raft.messages import AppendEntriesRequest
from raftviz.ui.base.widgets.plain_text import set_html
from raftviz.ui.panels.selection.inspection import EXTRA_FOOTNOTE, NO_VALUE, shown_inspection
from raftviz.ui.panels.selection.model import inspect

_MOST_LETTERS = 28

_SKIPPING_HINTS = ("conflict_index", "conflict_term")
"""A leader that steps back one entry at a time doesn't go where these fields say, so they'd mislead a class."""


def field_cells(moment: Moment, flight: Flight) -> list[tuple[str, str]]:
    """Return a message's name and route, and then the name and value of each field that the class may see."""
    message, secrecy, name = flight.message, moment.secrecy, moment.naming.name
    title = message_title(message, is_plain=secrecy.precedes_terms)
    cells = [(title, f"{name(flight.source)} → {name(flight.target)}")]
    if secrecy.hides_responses and flight.target < 0:
        return cells
    has_extra = False
    for row in shown_inspection(inspect(moment, PickedMessage(flight.id)), moment).rows:
        text = str(row.text)
        is_hidden_term = row.name.endswith("term") and not secrecy.shows_terms
        if not row.comes_first or text == NO_VALUE or is_hidden_term:
            continue
        if row.name in _SKIPPING_HINTS and not moment.history.settings.options.skip_terms:
            continue
        has_extra |= row.name in EXTRA_FIELDS
        if row.title == EXTRA_FOOTNOTE and not has_extra:
            continue
        if row.name == "entries" and isinstance(message, AppendEntriesRequest):
            is_known = message.entries and row.name not in flight.unknown
            text = _entries_text(moment, message.entries) if is_known else text
        is_long = len(text) > _MOST_LETTERS
        cells.append((row.title, f"{text[:_MOST_LETTERS]}…" if is_long else text))
    return cells


def _entries_text(moment: Moment, entries: tuple[Entry, ...]) -> str:
    """Return entries in one line. *Selection* has a line for each."""
    first, last = entries[0], entries[-1]
    if first is not last:
        return f"#{first.index} to #{last.index}"
    term = f" t{first.term}" if moment.secrecy.shows_terms else ""
    return f"#{first.index}{term} {first.text_in(moment.naming)}"


class MessageFields(QLabel):
    """A table in which each value stands below its name, or in a narrow place beside it."""

    def __init__(self, parent: QWidget) -> None:
        super().__init__(parent)
        self.setProperty("card", "true")
        self.setAlignment(Qt.AlignmentFlag.AlignCenter)
        self._shown: object = None
        self.cells: list[tuple[str, str]] = []
        self.hide()

    def show_cells(self, cells: list[tuple[str, str]], room: QRect, points: float) -> None:
        """Fill a room in the largest type, up to ``points``, that fits. Without cells, vanish."""
        self.cells = cells
        self.setVisible(bool(cells))
        if not cells or self._shown == (cells, room, points):
            return
        self._shown = cells, room, points
        self.setAccessibleName(", ".join(map(" ".join, cells)))
        texts = [(escape(name), f"<b>{escape(value)}</b>") for name, value in cells]
        texts[0] = f"<b>{texts[0][0]}</b>", texts[0][1]
        is_column = 2 * room.height() > room.width()
        start = f"<td align={'left' if is_column else 'center'}>"
        rows = texts if is_column else zip(*texts, strict=True)
        lines = ("".join(f"{start}&nbsp;{text}&ensp;</td>" for text in row) for row in rows)
        set_html(
            self, f"<table align=center cellspacing=0><tr>{'</tr><tr>'.join(lines)}</tr></table>"
        )
        for percent in range(100, 30, -5):
            self.setStyleSheet(f"font-size: {percent * points / 100}pt;")
            if room.size().expandedTo(self.sizeHint()) == room.size():
                break
        self.setGeometry(room)
        self.raise_()
