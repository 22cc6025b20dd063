"""Paints the cluster diagram in the window, from stored images of its shapes.

The layers are in the order of ``shapes.whole``.
"""

from array import array
from collections.abc import Iterable, Set

import attrs
from PySide6.QtGui import QPainter

from raftviz.ui.base.theme.shape import Placed
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.motion.painter import ActorPainter
from raftviz.ui.stage.motion.piece_id import TOP, PieceId
from raftviz.ui.stage.motion.player import NO_CAST, Cast
from raftviz.ui.stage.ring import shapes
from raftviz.ui.stage.ring.ground import GroundLayer
from raftviz.ui.stage.ring.message_data import MessageSign
from raftviz.ui.stage.ring.motions import GROUND, TRIMMINGS, anchor_in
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
        self._actors = ActorPainter(theme, family, self.atlas.size_of)
        self._kept: dict[str, tuple[object, list[float]]] = {}
        """For each layer that seldom changes: what it shows, and its sprites."""

    def paint(self, p: QPainter, picture: ClusterPicture, cast: Cast = NO_CAST) -> None:
        """Paint the complete diagram. The actors of the ``cast`` stand in for the pieces that are moving."""
        p.setRenderHint(QPainter.RenderHint.Antialiasing)
        fading = cast.actors.get(GROUND)
        self._ground.paint(p, picture, fading[0][1].opacity if fading else 1.0)
        self.atlas.make_room()
        has_trimmings, dragged = TRIMMINGS not in cast.hidden, picture.marks.dragged
        below = self._sprites(shapes.outlines(picture)) if has_trimmings else []
        below += self._resting(picture, cast.hidden)
        for sign in picture.servers if has_trimmings else ():
            if sign.timer is not None and not (dragged and sign.picked == dragged):
                below += self._arcs.lay_out(sign, sign.timer)
        dots = self._dots.lay_out(picture.dots)
        above = self._sprites(shapes.tokens(picture.tokens))
        if has_trimmings:
            above += self._layer("tallies", picture.tallies, shapes.tallies(picture.tallies))
        above += self._dragged(picture)
        self._paint_actors(p, picture, cast, "halo")
        draw_fragments(p, array("d", below), self.atlas.pixmap)
        self._paint_actors(p, picture, cast, "client", "server", "crown")
        draw_fragments(p, dots, self.atlas.pixmap)
        draw_fragments(p, array("d", above), self.atlas.pixmap)
        self._paint_actors(p, picture, cast, "tally", TOP.kind)

    def _paint_actors(self, p: QPainter, picture: ClusterPicture, cast: Cast, *kinds: str) -> None:
        for kind in kinds if cast.actors else ():
            for name, actors in cast.actors.items():
                if name.kind.startswith(kind) and (anchor := anchor_in(picture, name)):
                    self._actors.paint(p, _on_pixels(anchor, self.ratio), actors)

    def _sprites(self, placed: Iterable[Placed], opacity: float = 1.0) -> list[float]:
        """Return the sprites of shapes, in whole device pixels, so that their texts are sharp."""
        ratio, values = self.ratio, list[float]()
        for shape, x, y in placed:
            cell = self.atlas.sprite(shape)
            values += fragment(
                round(x * ratio) / ratio, round(y * ratio) / ratio, cell, ratio, opacity
            )
        return values

    def _layer(self, name: str, shown: object, placed: Iterable[Placed]) -> list[float]:
        """Return the sprites of a layer. ``placed`` is read only if the layer has changed."""
        of, kept = (shown, self.atlas.generation), self._kept.get(name)
        if kept is None or kept[0] != of:
            kept = self._kept[name] = of, self._sprites(placed)
        return kept[1]

    def _resting(self, picture: ClusterPicture, hidden: Set[PieceId]) -> list[float]:
        servers, clients, dragged = picture.servers, picture.clients, picture.marks.dragged
        if hidden or dragged:
            moving = {name.owner for name in hidden if name.kind in ("server", "client")}
            servers = tuple(it for it in servers if it.id not in moving and it.picked != dragged)
            clients = tuple(it for it in clients if it.client.id not in moving)
        shown = [(sign.face, sign.x, sign.y) for sign in servers]
        placed = (part for sign in servers for part in _server_parts(sign))
        below = self._layer("clients", clients, map(shapes.client, clients))
        return below + self._layer("servers", shown, placed)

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


def _server_parts(sign: ServerSign) -> list[Placed]:
    return [shapes.server(sign), *([shapes.crown(sign)] if sign.face.has_crown else [])]


def _on_pixels(placed: Placed, ratio: float) -> Placed:
    """Return a shape where the atlas draws it, so that it doesn't twitch when it begins or ends to move."""
    shape, x, y = placed
    return shape, round(x * ratio) / ratio, round(y * ratio) / ratio
