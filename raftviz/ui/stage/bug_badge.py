"""The badge that names the enabled bugs. It stands below the ring or the diagram, or else below the cards."""

from functools import lru_cache
from textwrap import wrap

import attrs

from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.base.theme.primitives import (
    Drawing,
    Figure,
    Stroke,
    Typeface,
    polygon,
    polylines,
    round_stroke,
    rounded,
)
from raftviz.ui.base.theme.theme import Theme

BADGE_LINE = 1.3
"""The height of a line in the badge of bugs, as a multiple of the text size."""


@lru_cache(maxsize=64)
def even_lines(text: str, most: int) -> tuple[str, ...]:
    """Break a text between its words into at most this number of lines of similar length."""
    widths = range(max(1, len(text) // most), len(text))
    tries = (wrap(text, wide, break_long_words=False, break_on_hyphens=False) for wide in widths)
    return next((tuple(lines) for lines in tries if len(lines) <= most), (text,))


@attrs.frozen
class RulesMark:
    """The badge that says which deliberate bugs are enabled: its text, box and text size."""

    words: str
    box: Box
    size: float

    @property
    def lines(self) -> tuple[str, ...]:
        """The text, in as many lines as the box has room for."""
        return even_lines(self.words, max(1, int(self.box.h / (BADGE_LINE * self.size))))


def rules_mark(room: Box, size: float, texts: tuple[str, ...]) -> RulesMark | None:
    """Return the badge for the enabled bugs, with the first text that fits. Without a text, return None."""
    for words in texts:
        lines = RulesMark(words, room, size).lines
        wide = max(text_width(line, size) for line in lines) + 2.9 * size
        if wide <= room.w:
            return RulesMark(words, room._replace(w=wide), size)
        if words is texts[-1]:
            scale = room.w / wide
            return RulesMark(words, room._replace(h=scale * room.h), scale * size)
    return None


def draw_rules_mark(
    mark: RulesMark,
    theme: Theme,
    typeface: Typeface,
    center: tuple[float, float] = (0, 0),
) -> Drawing:
    """Draw the badge that appears while deliberate bugs are enabled: a warning sign and a text."""
    (x, y), w, h, size = center, mark.box.w, mark.box.h, mark.size
    outline = Stroke(theme.text, theme.stroke)
    yield Figure(
        rounded(Box.around(x, y, w / 2, h / 2), min(0.5 * h, size)), outline, theme.surface
    )
    sign = x - w / 2 + 1.25 * size, y
    triangle = polygon(((0, -0.48), (0.52, 0.42), (-0.52, 0.42)), size, sign)
    yield Figure(triangle, round_stroke(theme.text, 0.14 * size), theme.text)
    mark_lines = polylines(((0, -0.2), (0, 0.06)), ((0, 0.29), (0, 0.3)), size=size, at=sign)
    yield Figure(mark_lines, round_stroke(theme.surface, 0.13 * size))
    for at, words in enumerate(mark.lines):
        down = (at + 0.5 - len(mark.lines) / 2) * round(BADGE_LINE * size)
        yield typeface.around(words, (x + 0.75 * size, y + down), size, theme.text)
