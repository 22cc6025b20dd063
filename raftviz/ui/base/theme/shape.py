"""A symbol with its size, which the window paints once into an image, and which a page stores once."""

from collections.abc import Callable, Hashable
from typing import NamedTuple

from raftviz.ui.base.theme.primitives import Drawing, Point, Typeface
from raftviz.ui.base.theme.theme import Theme

Draw = Callable[[Theme, Typeface], Drawing]


class Shape(NamedTuple):
    """A symbol and its size. Shapes with the same ``key`` look the same.

    ``about`` describes it in words. ``center`` is the point of the drawing that is the center of the symbol.
    """

    key: Hashable
    wide: float
    high: float
    draw: Draw
    about: str = ""
    center: Point = (0, 0)


Placed = tuple[Shape, float, float]
"""A shape and the position of its center."""
