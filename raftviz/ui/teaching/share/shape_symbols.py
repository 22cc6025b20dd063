"""Converts the shapes of the ring to symbols of a shared page. ``ui/stage/ring/shapes.py`` paints them."""

from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.stage.ring.shapes import Placed, Shape
from raftviz.ui.teaching.share.drawings import Drawings


class ShapeSymbols:
    """Gives each shape the number of its symbol."""

    def __init__(self, drawings: Drawings, family: str) -> None:
        self._drawings, self._family = drawings, family

    def number(self, shape: Shape) -> int:
        """Return the number of the symbol for a shape."""
        return self._drawings.known(shape.key) or self._drawings.symbol(
            shape.key,
            Box.around(0, 0, shape.wide / 2, shape.high / 2),
            lambda p, theme: shape.paint(p, theme, self._family),
            shape.about,
        )

    def spot(self, placed: Placed) -> tuple[int, float, float]:
        """Return the number of a shape's symbol, and its position."""
        shape, x, y = placed
        return self.number(shape), round(x, 1), round(y, 1)
