"""Boxes, lines and estimated text widths, independent of Qt.

Lengths are in logical pixels, and y grows downwards.
"""

from functools import lru_cache
from math import hypot
from typing import NamedTuple

from raftviz.system.wide_text import is_wide


class Box(NamedTuple):
    """A rectangle: its upper left corner, its width and its height."""

    x: float
    y: float
    w: float
    h: float

    @classmethod
    def around(cls, x: float, y: float, half_w: float, half_h: float) -> "Box":
        """Return the box with this center."""
        return cls(x - half_w, y - half_h, 2 * half_w, 2 * half_h)

    def at(self, across: float, down: float) -> tuple[float, float]:
        """Return a point of the box, from (0, 0) at the upper left to (1, 1)."""
        return self.x + across * self.w, self.y + down * self.h

    @property
    def corners(self) -> list[tuple[float, float]]:
        """The four corners, clockwise from the lower right."""
        return [self.at(1, 1), self.at(0, 1), self.at(0, 0), self.at(1, 0)]

    def contains(self, x: float, y: float) -> bool:
        """Return whether a point is inside the box or on its edge."""
        return self.x <= x <= self.x + self.w and self.y <= y <= self.y + self.h

    def touches(self, other: "Box") -> bool:
        """Return whether two boxes overlap. Boxes that share only an edge do not overlap."""
        return (
            self.x < other.x + other.w
            and other.x < self.x + self.w
            and self.y < other.y + other.h
            and other.y < self.y + self.h
        )

    def meets(self, start: tuple[float, float], end: tuple[float, float]) -> bool:
        """Return whether the straight line between two points passes through the box."""
        (x, y, w, h), (x1, y1), (x2, y2) = self, start, end
        # These are twice the distances between the two centers.
        across, down = x1 + x2 - 2 * x - w, y1 + y2 - 2 * y - h
        dx, dy = x2 - x1, y2 - y1
        if abs(across) >= w + abs(dx) or abs(down) >= h + abs(dy):
            return False
        return abs(across * dy - down * dx) <= w * abs(dy) + h * abs(dx)

    def distances(self, x: float, y: float) -> tuple[float, float]:
        """Return the horizontal and the vertical distance to a point. Inside the box, they are 0."""
        return max(self.x - x, 0.0, x - self.x - self.w), max(self.y - y, 0.0, y - self.y - self.h)

    def grown(self, by_x: float, by_y: float) -> "Box":
        """Return a larger box with the same center.

        The left and the right edge move by ``by_x``, and the top and the bottom edge by ``by_y``.
        """
        return Box(self.x - by_x, self.y - by_y, self.w + 2 * by_x, self.h + 2 * by_y)

    def moved(self, dx: float, dy: float) -> "Box":
        """Return a box of the same size, moved to the right by ``dx`` and down by ``dy``."""
        return Box(self.x + dx, self.y + dy, self.w, self.h)


class LineSegment(NamedTuple):
    """A line segment between two points."""

    x1: float
    y1: float
    x2: float
    y2: float

    def at(self, part: float) -> tuple[float, float]:
        """Return a point on the line. ``part`` is its position, from 0 (start) to 1 (end)."""
        return self.x1 + (self.x2 - self.x1) * part, self.y1 + (self.y2 - self.y1) * part

    @property
    def direction(self) -> tuple[float, float]:
        """The direction from the start to the end, as a unit vector."""
        dx, dy = self.x2 - self.x1, self.y2 - self.y1
        length = hypot(dx, dy) or 1.0
        return dx / length, dy / length

    @property
    def box(self) -> Box:
        """The smallest rectangle that contains the line."""
        x, y = self.at(0.5)
        return Box.around(x, y, abs(self.x2 - x), abs(self.y2 - y))

    def nearest(self, x: float, y: float) -> tuple[float, float]:
        """Return the point of the line that is nearest to a point."""
        x1, y1, x2, y2 = self
        dx, dy = x2 - x1, y2 - y1
        length = dx * dx + dy * dy
        part = ((x - x1) * dx + (y - y1) * dy) / length if length else 0.0
        if part <= 0:
            return x1, y1
        return (x2, y2) if part >= 1 else (x1 + dx * part, y1 + dy * part)

    def distance(self, x: float, y: float) -> float:
        """Return the distance between a point and the nearest point of the line."""
        near_x, near_y = self.nearest(x, y)
        return hypot(x - near_x, y - near_y)

    def crossing(self, other: "LineSegment") -> float | None:
        """Return the point of this line at which another line crosses it.

        The result is a position from 0 (start of this line) to 1 (end). If the lines do not cross,
        return None.
        """
        dx, dy = self.x2 - self.x1, self.y2 - self.y1
        ex, ey = other.x2 - other.x1, other.y2 - other.y1
        across = dx * ey - dy * ex
        if across == 0:
            return None
        fx, fy = other.x1 - self.x1, other.y1 - self.y1
        mine, theirs = (fx * ey - fy * ex) / across, (fx * dy - fy * dx) / across
        return mine if 0 <= mine <= 1 and 0 <= theirs <= 1 else None

    def side(self, x: float, y: float) -> float:
        """Return a number whose sign says on which side of the line a point is."""
        return (self.x2 - self.x1) * (y - self.y1) - (self.y2 - self.y1) * (x - self.x1)


_WIDTHS = {
    **dict.fromkeys("ijlI.,:;'|·!()[] ", 0.34),
    **dict.fromkeys("frt", 0.41),
    **dict.fromkeys("cszxvy", 0.6),
    **dict.fromkeys("mwMW@%✓→…", 1.0),
}
_USUAL, _CAPITAL = 0.645, 0.78


@lru_cache(maxsize=4096)
def text_width(text: str, size: float, *, bold: bool = False) -> float:
    """Return the approximate width of a text in a sans-serif font of ``size`` pixels.

    The result can be too large, but hardly ever too small. Only Qt knows the exact width, and this
    module must not depend on Qt.
    """
    return sum(map(_width_in_ems, text)) * size * (1.11 if bold else 1.0) + 2.0


def _width_in_ems(character: str) -> float:
    if is_wide(character):
        return 1.0
    return _WIDTHS.get(character, _CAPITAL if character.isupper() else _USUAL)
