"""Converts the shapes of the ring to symbols of a shared page. ``ui/stage/ring/shapes.py`` draws them."""

from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitive_painter import QtTypeface
from raftviz.ui.base.theme.shape import Placed, Shape
from raftviz.ui.teaching.export.drawings import Drawings


class ShapeSymbols:
    """Gives each shape the number of its symbol."""

    def __init__(self, drawings: Drawings, family: str) -> None:
        self._drawings, self.typeface = drawings, QtTypeface(family)

    def number(self, shape: Shape) -> int:
        """Return the number of the symbol for a shape."""
        return self._drawings.known(shape.key) or self._drawings.symbol(
            shape.key,
            Box.around(*shape.center, shape.wide / 2, shape.high / 2),
            lambda theme: shape.draw(theme, self.typeface),
            shape.about,
        )

    def spot(self, placed: Placed) -> tuple[int, float, float]:
        """Return the number of a shape's symbol, and the position of its point (0, 0)."""
        shape, x, y = placed
        return self.number(shape), round(x - shape.center[0], 1), round(y - shape.center[1], 1)
