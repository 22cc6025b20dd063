"""The sizes of a diagram's signs and notes."""

from itertools import pairwise

import attrs

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import Typeface
from raftviz.ui.stage.diagram.events.marks import WITH_SYMBOL
from raftviz.ui.stage.diagram.events.model import LaneNote, LaneSign

FONT_PX, SLIDE_FONT_PX = 13, 18

# These lengths are multiples of the text size.
SIGN_HEIGHT, NOTE_HEIGHT, NUMBER_WIDTH = 1.5, 1.25, 1.45
_DOT, _TICK, _PADDING, _PADLOCK = 0.6, 1.1, 0.7, 0.85

NOTE_DISTANCE = (SIGN_HEIGHT + NOTE_HEIGHT) / 2 + 0.04
"""The distance between a lane and the middle of its notes."""

LEAST_PITCH, ROOMY_PITCH = (SIGN_HEIGHT + rows * NOTE_HEIGHT + 0.1 for rows in (1, 2))
"""The distances between two lanes at which one row of notes fits, and at which two rows fit."""

CLIENT_PITCH = SIGN_HEIGHT + 0.45
"""The lanes of clients have their words inside the bars, so they need no rows of notes."""

MOST_PITCH = 5 * SIGN_HEIGHT
"""Lanes that are further apart do not look like one diagram."""


@attrs.frozen
class DiagramSizes:
    """Measures in a typeface whose size is ``font`` pixels. Each box is centered on (0, 0)."""

    typeface: Typeface
    font: int = FONT_PX
    most_growth: float = 1.6
    """Spare room enlarges symbols and text by at most this factor."""
    _signs: dict[LaneSign, Box] = attrs.field(factory=dict, init=False, eq=False, repr=False)

    def words(self, text: str, *, bold: bool = True) -> Box:
        """Return the room for a line of text."""
        width = self.typeface.width(text, self.font, bold=bold)
        return Box.around(0, 0, width / 2 + 1, NOTE_HEIGHT * self.font / 2)

    def wrapped(self, text: str, room: float, *, bold: bool = False) -> list[str]:
        """Break a text into lines of at most this width. An empty text has none."""
        lines: list[str] = []
        for part in self.typeface.line_parts(_with_whole_values(text)):
            if lines and self.words((lines[-1] + part).rstrip(), bold=bold).w <= room:
                lines[-1] += part
            else:
                lines.append(part)
        return [line.rstrip().replace("\xa0", " ") for line in lines]

    def pill(self, text: str, *, bold: bool = True) -> Box:
        """Return the room for words with a border."""
        return self.words(text, bold=bold).grown(_PADDING * self.font / 2, 0)

    def note(self, note: LaneNote, *, bold: bool = False) -> Box:
        """Return the room for a note."""
        if note.form in ("words", "hint"):
            numbers = len(note.numbers) * NUMBER_WIDTH * self.font
            return self.words(note.text, bold=bold).grown(numbers / 2, 0)
        return self.pill(note.text, bold=note.form not in ("request", "values"))

    def sign(self, sign: LaneSign) -> Box:
        """Return the room for a sign."""
        return self._signs.get(sign) or self._signs.setdefault(sign, self._measured(sign))

    def _measured(self, sign: LaneSign) -> Box:
        half = SIGN_HEIGHT * self.font / 2
        if sign.form == "symbol":
            small = _TICK if sign.kind is Kind.KNOWN_COMMIT else _DOT
            radius = half if sign.kind in WITH_SYMBOL else small * self.font / 2
            return Box.around(0, 0, radius, radius)
        if sign.form in ("term", "gap", "fact"):
            return self.words(sign.text, bold=False).grown(1, 0)
        width = self.pill(sign.shown_text).w + (_PADLOCK * self.font if sign.is_committed else 0.0)
        return Box.around(0, 0, width / 2 - 1, half)

    def row(self, signs: tuple[LaneSign, ...], left: float, y: float) -> list[Box]:
        """Return the places of signs that stand side by side on a lane."""
        boxes = []
        for box in map(self.sign, signs):
            boxes.append(box.moved(left + box.w / 2, y))
            left += box.w + 1
        return boxes


def client_rows(count: int) -> float:
    """Return the height of this number of client lanes in text sizes, with room for their arrows."""
    return count * CLIENT_PITCH + (0.6 if count else 0.0)


def _with_whole_values(text: str) -> str:
    """Use no-break spaces inside values such as “404 ms”, “term 3” and “S1 → S2”."""
    words = text.split(" ")
    joined = words[0]
    for left, right in pairwise(words):
        is_time = left[-1:].isdecimal() and right.rstrip(".,:;)") == "ms"
        is_term = left.lstrip("(") == "term" and right[:1].isdecimal()
        joined += ("\xa0" if is_time or is_term or {left, right} & {"→", "↔"} else " ") + right
    return joined
