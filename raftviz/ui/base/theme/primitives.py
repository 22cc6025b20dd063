"""The drawing primitives of which all symbols of the stage consist, independent of Qt.

A symbol is a function that yields figures and labels, from the bottom to the top. ``paint_primitives``
paints them with Qt, and a shared page stores them. Lengths are in logical pixels.
"""

from collections.abc import Iterable
from math import inf
from typing import Literal, Protocol

import msgspec
from msgspec.structs import replace

from raftviz.ui.base.theme.geometry import Box

Point = tuple[float, float]
Cap = Literal["butt", "round", "square"]
Hatch = Literal["solid", "diagonal", "dotted"]

Contour = tuple[tuple[str, *tuple[float, ...]], ...]
"""The steps that trace a figure, each with its name and its numbers. Join contours with ``+``."""


class Stroke(msgspec.Struct, frozen=True, gc=False):
    """How a line looks. Its dashes, their gaps and their offset are multiples of ``width``."""

    color: str
    width: float = 1.0
    dashes: tuple[float, ...] = ()
    cap: Cap = "butt"
    dash_offset: float = 0.0


class Figure(msgspec.Struct, frozen=True, gc=False):
    """A line or an area. Of an area that ``has_stripes``, only these stripes are painted."""

    contour: Contour
    stroke: Stroke | None = None
    fill: str | None = None
    opacity: float = 1.0
    has_stripes: bool = False
    hatch: Hatch = "solid"


class Label(msgspec.Struct, frozen=True, gc=False):
    """A text whose baseline begins at (x, y). A ``Typeface`` creates it."""

    text: str
    x: float
    y: float
    width: float
    color: str
    family: str
    size: int
    bold: bool


Primitive = Figure | Label
Drawing = Iterable[Primitive]


class Typeface(Protocol):
    """Measures and places the texts of a symbol in one font family."""

    def width(self, text: str, size: float, *, bold: bool = False) -> float:
        """Return the width of a text."""

    def line_parts(self, text: str) -> tuple[str, ...]:
        """Split a text wherever a line can end."""

    def without_middle(self, text: str, size: float, most: float, *, bold: bool = False) -> str:
        """Return a text that is at most ``most`` wide. If necessary, “…” replaces its middle."""

    def in_box(
        self, text: str, box: Box, size: float, color: str, *, bold: bool = False, align: int = 0
    ) -> Label:
        """Return a line, shortened to fit a box. ``align`` is -1 for left, 0 for centered, and 1 for right."""

    def around(
        self,
        text: str,
        at: Point,
        size: float,
        color: str,
        *,
        bold: bool = False,
        most: float = inf,
    ) -> Label:
        """Return a text whose capitals are centered on a point. If it is wider than ``most``, shorten it."""


def round_stroke(color: str, width: float, *dashes: float) -> Stroke:
    """Return a stroke with round ends and corners."""
    return Stroke(color, width, dashes, "round")


def rounded(box: Box, corner: float) -> Contour:
    """Return a rectangle whose corners have this radius. Its dashes begin on its left edge."""
    return (("rounded", *box, corner, corner),)


def rounded_from_top(box: Box, corner: float) -> Contour:
    """Return the same figure as ``rounded``, but its dashes begin on its upper edge."""
    centers = box.grown(-corner, -corner)
    corners = (
        ("arc", *Box.around(*centers.at(*place), corner, corner), 90 - 90 * at, -90)
        for at, place in enumerate(((1, 0), (1, 1), (0, 1), (0, 0)))
    )
    return ("move", centers.x, box.y), *corners, ("close",)


def oval(box: Box) -> Contour:
    """Return the ellipse that fills a box."""
    return (("oval", *box),)


def circle(x: float, y: float, radius: float) -> Contour:
    """Return the circle around a point."""
    return oval(Box.around(x, y, radius, radius))


def arc(box: Box, start: float, span: float) -> Contour:
    """Return a part of an oval. The angles are in degrees, counterclockwise from the right."""
    return ("arc_start", *box, start), ("arc", *box, start, span)


def segment(start: Point, end: Point) -> Contour:
    """Return a straight line."""
    return ("move", *start), ("line", *end)


def polylines(*lines: Iterable[Point], size: float = 1.0, at: Point = (0, 0)) -> Contour:
    """Connect the points of each line. They are relative to ``at``, in multiples of ``size``."""
    return tuple(
        ("line" if number else "move", at[0] + size * x, at[1] + size * y)
        for points in lines
        for number, (x, y) in enumerate(points)
    )


def polygon(points: Iterable[Point], size: float = 1.0, at: Point = (0, 0)) -> Contour:
    """Return a closed line, with the arguments of ``polylines``."""
    return *polylines(points, size=size, at=at), ("close",)


def shifted(drawing: Drawing, dx: float, dy: float) -> Drawing:
    """Return a drawing that is moved to the right by ``dx``, and down by ``dy``."""
    for primitive in drawing:
        if isinstance(primitive, Label):
            yield replace(primitive, x=primitive.x + dx, y=primitive.y + dy)
            continue
        steps = []
        for name, *numbers in primitive.contour:
            # Each step begins with a point. Only a curve has a second one.
            for at in range(len(numbers) if name in ("quad", "close") else 2):
                numbers[at] += dy if at % 2 else dx
            steps.append((name, *numbers))
        yield replace(primitive, contour=tuple(steps))
