"""Lay out the column of text to the right of the lanes in the diagram of *Why?*.

It has either the answer's numbered steps or a *roll call*: a tally of the counted responses, and a
line for each server that says what the server did.
"""

from collections.abc import Iterator, Mapping
from typing import NamedTuple

import attrs

from raftviz.core.explain.causes.fates import Fate
from raftviz.core.explain.pages.answer import RollLine
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.stage.diagram.events.cited_marks import time_words
from raftviz.ui.stage.diagram.events.lanes import lane_state
from raftviz.ui.stage.diagram.events.model import NETWORK, EventMark, LaneNote
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.layout.placement import PlacedMark
from raftviz.ui.stage.diagram.layout.sizes import NOTE_HEIGHT, DiagramSizes
from raftviz.ui.stage.model.tallies import Tally, TallyRow
from raftviz.ui.stage.ring.symbol_data import TallySign
from raftviz.ui.stage.ring.tally_forms import TallyForm

# These lengths are multiples of the text size.
INDENT, _SPACING, _ROW_LABEL = 2.5, 0.3, 2.6

NO_EVENT = -1
"""The event number of a line of the column that refers to no event."""


class TextRow(NamedTuple):
    """A row of a wrapped text."""

    text: str
    box: Box
    is_bold: bool = False
    is_muted: bool = False


@attrs.frozen
class PlacedLine(PlacedMark):
    """A selectable text beside the lanes, with a response's fate, a step number or a tally."""

    rows: tuple[TextRow, ...] = ()
    sign: Fate | int | TallySign | None = None


@attrs.frozen
class RollColumn:
    """Lays out the roll call or the steps of a scope in a column that begins at ``left``."""

    scope: DiagramScope
    sizes: DiagramSizes
    left: float
    width: float

    @classmethod
    def at_right(
        cls, scope: DiagramScope, sizes: DiagramSizes, right: float, most: float
    ) -> "RollColumn":
        """Return the narrowest column in which no text wraps, unless it would be wider than ``most``."""
        widest = cls(scope, sizes, 0, most)
        lines = widest.lines(dict.fromkeys(scope.end.servers, 0), 0, 0)
        ends = (
            it.box.x + sizes.words(it.text, bold=it.is_bold).w for line in lines for it in line.rows
        )
        width = max((min(end + sizes.font / 2, most) for end in ends), default=0)
        return cls(scope, sizes, right - width, width)

    def lines(self, ys: Mapping[int, float], top: float, height: float) -> list[PlacedLine]:
        """Return the steps, spread over ``height``, or else the tally and a line per lane."""
        if self.scope.cited.steps:
            steps = [*self._steps(top, _SPACING * self.sizes.font)]
            spare = (top + height - steps[-1].box.at(0, 1)[1]) / len(steps)
            return [
                *self._steps(top, _SPACING * self.sizes.font + min(max(0, spare), self.sizes.font))
            ]
        lines = {line.server: line for line in self.scope.cited.lines}
        return [*self.tally(top), *(self.line(lines[at], y) for at, y in ys.items() if at in lines)]

    def line(self, line: RollLine, y: float) -> PlacedLine:
        """Return a server's line, centered at ``y``. It links to a loss or the server's event."""
        end, text, cause = self.scope.end, str(line.text), str(line.cause)
        events = [at for at in line.events or line.blamed if at in self.scope.cited]
        own = [at for at in events if end.branch[at].part == line.server]
        number = max(events if line.fate is Fate.LOST else own or events, default=NO_EVENT)
        rows = self._rows(text, cause, INDENT * self.sizes.font, 0, is_bold=line.decides)
        half = sum(row.box.h for row in rows) / 2
        rows = [row._replace(box=row.box.moved(0, y - half)) for row in rows]
        box = Box(self.left, y - half, self.width, 2 * half)
        return _placed(number, line.server, (text, cause), box, rows, line.fate)

    def tally(self, top: float) -> Iterator[PlacedLine]:
        """Yield the count's label. A plain majority also gets a slot per needed response."""
        end, answer, font = self.scope.end, self.scope.cited.answer, self.sizes.font
        if not (answer and (call := answer.roll_call) and call.label):
            return
        sign, box = None, Box(self.left + 0.4 * font, top, 0, 0)
        if (count := call.count) and count.is_plain and not end.secrecy.hides_conclusions:
            titles = ("old", "new") if count.members.outgoing else (str(call.label),)
            slots = tuple(
                TallyRow(
                    title, tuple(map(end.naming.name, it.agreed[: it.needed])), it.missing or 0
                )
                for title, it in zip(titles, count.groups, strict=True)
            )
            most = max(len(row.names) + row.empty for row in slots)
            form = TallyForm(
                font, len(slots), most, _ROW_LABEL * font * len(slots[1:]), has_names=True
            )
            widths = (self.sizes.words(name).w for row in slots for name in row.names)
            form = form._replace(has_names=max(widths, default=0) < form.pitch)
            box = Box(box.x, top, *form.size)
            sign = TallySign(Tally(0, str(call.label), slots), form, box, self._counted_term())
        indent = box.x + box.w + font / 2 - self.left
        rows = self._rows(str(call.label), "", indent, top + 0.6 * font, is_bold=False)
        box = Box(self.left, top, self.width, max(box.h, rows[-1].box.at(0, 1)[1] - top))
        words = sign.tally.words if sign else str(call.label)
        yield _placed(NO_EVENT, NETWORK, (words,), box, rows, sign)

    def _counted_term(self) -> int:
        """Return the term of the counted requests, or else the highest current term."""
        end, cited = self.scope.end, self.scope.cited
        sent = [at for line in cited.lines for at in line.events[:1] if at in cited]
        spots = [(end.branch[at].part, at + 1) for at in sent]
        states = (lane_state(end, *it) for it in spots or [(at, end.count) for at in end.servers])
        return max((state.term for state in states if state), default=0)

    def _steps(self, y: float, spacing: float) -> Iterator[PlacedLine]:
        steps, cited, font = self.scope.cited.steps, self.scope.cited, self.sizes.font
        numbers = [next((at for at in it.events[:1] if at in cited), NO_EVENT) for it in steps]
        times = [time_words(self.scope.end, at) if at >= 0 else "" for at in numbers]
        wide = max(self.sizes.words(time, bold=False).w + font / 2 if time else 0 for time in times)
        for place, (step, number, time) in enumerate(zip(steps, numbers, times, strict=True), 1):
            y += spacing
            rows = self._rows(str(step.text), "", INDENT * font + wide, y, is_bold=step.decides)
            box = Box(self.left, y, self.width, len(rows) * NOTE_HEIGHT * font)
            rows.append(
                TextRow(
                    time, Box(self.left + INDENT * font, y, wide, NOTE_HEIGHT * font), is_muted=True
                )
            )
            yield _placed(
                number, NETWORK, (f"Step {place}", time, str(step.text)), box, rows, place
            )
            y += box.h

    def _rows(
        self, text: str, cause: str, indent: float, y: float, *, is_bold: bool
    ) -> list[TextRow]:
        row = Box(self.left + indent, y, self.width - indent, NOTE_HEIGHT * self.sizes.font)
        texts = (
            *((it, is_bold, False) for it in self.sizes.wrapped(text, row.w, bold=is_bold)),
            *((it, False, True) for it in self.sizes.wrapped(cause, row.w)),
        )
        return [
            TextRow(it, row.moved(0, at * row.h), *look) for at, (it, *look) in enumerate(texts)
        ]


def _placed(
    number: int,
    lane: int,
    texts: tuple[str, ...],
    box: Box,
    rows: list[TextRow],
    sign: Fate | int | TallySign | None,
) -> PlacedLine:
    mark = EventMark(
        number, lane, signs=(), notes=tuple(LaneNote("words", it) for it in texts if it)
    )
    return PlacedLine(mark, (), (), box, tuple(rows), sign)
