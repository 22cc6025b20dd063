"""Paints the cluster diagram in the window, from stored images of its shapes.

The layers are in the order of ``shapes.whole``.
"""

from array import array
from collections.abc import Iterable

import attrs
from PySide6.QtGui import QPainter

from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.ring import shapes
from raftviz.ui.stage.ring.ground import GroundLayer
from raftviz.ui.stage.ring.message_data import MessageSign
from raftviz.ui.stage.ring.picture import ClusterPicture
from raftviz.ui.stage.ring.sprites import Arcs, Atlas, DotLayer, draw_fragments, fragment
from raftviz.ui.stage.ring.symbol_data import ServerSign

_VEIL = 0.75
"""How much of an object is hidden at its place while the user drags it."""


class Painter:
    """Paints cluster diagrams for one theme, one font and one device pixel ratio.

    If one of these changes, create a new painter.
    """

    def __init__(self, theme: Theme, family: str, ratio: float) -> None:
        self.family = family
        self.ratio = ratio
        self.atlas = Atlas(theme, family, ratio)
        self._ground = GroundLayer(theme, family, ratio)
        self._dots = DotLayer(self.atlas)
        self._arcs = Arcs(self.atlas)
        self._kept: dict[str, tuple[object, list[float]]] = {}
        """For each layer that seldom changes: what it shows, and its sprites."""

    def paint(self, p: QPainter, picture: ClusterPicture) -> None:
        """Paint the complete diagram."""
        p.setRenderHint(QPainter.RenderHint.Antialiasing)
        self._ground.paint(p, picture)
        self.atlas.make_room()
        below = self._sprites(shapes.outlines(picture)) + self._resting(picture)
        dragged = picture.marks.dragged
        for sign in picture.servers:
            if sign.timer is not None and not (dragged and sign.picked == dragged):
                below += self._arcs.lay_out(sign, sign.timer)
        dots = self._dots.lay_out(picture.dots)
        above = self._sprites(shapes.tokens(picture.tokens))
        if picture.opacity == 1:  # Otherwise the discs are still on their way.
            above += self._layer("tallies", picture.tallies, shapes.tallies(picture.tallies))
        above += self._dragged(picture)
        for values in (array("d", below), dots, array("d", above)):
            draw_fragments(p, values, self.atlas.pixmap)

    def _sprites(self, placed: Iterable[shapes.Placed], opacity: float = 1.0) -> list[float]:
        """Return the sprites of shapes, in whole device pixels, so that their texts are sharp."""
        ratio, values = self.ratio, list[float]()
        for shape, x, y in placed:
            cell = self.atlas.sprite(shape)
            values += fragment(
                round(x * ratio) / ratio, round(y * ratio) / ratio, cell, ratio, opacity
            )
        return values

    def _layer(self, name: str, shown: object, placed: Iterable[shapes.Placed]) -> list[float]:
        """Return the sprites of a layer. ``placed`` is read only if the layer has changed."""
        of, kept = (shown, self.atlas.generation), self._kept.get(name)
        if kept is None or kept[0] != of:
            kept = self._kept[name] = of, self._sprites(placed)
        return kept[1]

    def _resting(self, picture: ClusterPicture) -> list[float]:
        dragged = picture.marks.dragged
        servers = [sign for sign in picture.servers if not dragged or sign.picked != dragged]
        shown = [(sign.face, sign.x, sign.y, sign.crown) for sign in servers]
        placed = (part for sign in servers for part in _server_parts(sign))
        clients = self._layer("clients", picture.clients, map(shapes.client, picture.clients))
        return clients + self._layer("servers", shown, placed)

    def _dragged(self, picture: ClusterPicture) -> list[float]:
        """Return the sprites of the object that the user drags: at the pointer, and faintly at its place."""
        sign = picture.sign(picture.marks.dragged) if picture.marks.dragged else None
        x, y = picture.marks.pointer
        if isinstance(sign, MessageSign):
            return self._sprites([(shapes.message(sign.face), x, y)])
        if not isinstance(sign, ServerSign):
            return []
        moved = attrs.evolve(sign, x=x, y=y)
        return self._sprites(_server_parts(sign), 1 - _VEIL) + self._sprites(_server_parts(moved))


def _server_parts(sign: ServerSign) -> list[shapes.Placed]:
    return [shapes.server(sign), *([shapes.crown(sign)] if sign.face.has_crown else [])]
