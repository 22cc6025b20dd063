"""A typeface whose sizes are the same on each computer."""

from math import inf

from raftviz.ui.base.theme.primitives import Label
from raftviz.ui.base.theme.text_wrap import line_parts

_NARROW = " .,:;·()'’fijlrt"


class FixedTypeface:
    """A ``Typeface`` whose letters are about as wide as those of the usual sans-serif fonts."""

    def width(self, text, size, *, bold=False) -> float:
        ems = sum(0.3 if letter in _NARROW else 0.57 for letter in text)
        return ems * size * (1.07 if bold else 1)

    def line_parts(self, text) -> tuple[str, ...]:
        return line_parts(text)

    def without_middle(self, text, size, most, *, bold=False) -> str:
        return text if self.width(text, size, bold=bold) <= most else f"{text[:1]}…{text[-1:]}"

    def in_box(self, text, box, size, color, *, bold=False, align=0) -> Label:
        wide = min(box.w, self.width(text, size, bold=bold))
        x, y = box.at((align + 1) / 2, 0.5)
        return self.around(text, (x - align * wide / 2, y), size, color, bold=bold, most=box.w)

    def around(self, text, at, size, color, *, bold=False, most=inf) -> Label:
        text = self.without_middle(text, size, most, bold=bold)
        wide = self.width(text, size, bold=bold)
        return Label(text, at[0] - wide / 2, at[1] + size / 3, wide, color, "", round(size), bold)
