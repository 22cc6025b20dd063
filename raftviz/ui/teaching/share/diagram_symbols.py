"""Converts the parts of the ring to symbols of a shared page. ``ui/stage/ring/shapes.py`` paints them."""

from collections.abc import Iterator
from itertools import islice

import attrs

from raftviz.ui.base.theme.geometry import Box, Line
from raftviz.ui.base.theme.theme import first_with_color
from raftviz.ui.stage.ring import message_data, shapes, symbol_data
from raftviz.ui.stage.ring.message_data import Way
from raftviz.ui.stage.ring.picture import ClusterPicture
from raftviz.ui.stage.ring.shapes import Shape
from raftviz.ui.teaching.help.legend_model import TITLES
from raftviz.ui.teaching.share.drawings import Drawings

Spot = tuple[float, ...]
"""The number of a symbol and its position. For a timer, its knob, its radius and its fraction follow."""


class DiagramSymbols:
    """Converts the parts of a ``ClusterPicture`` to symbols of a page."""

    def __init__(self, drawings: Drawings, family: str) -> None:
        self._drawings, self._family = drawings, family

    def number(self, shape: Shape, about: str = "") -> int:
        """Return the number of the symbol for a shape."""
        return self._drawings.known(shape.key) or self._drawings.symbol(
            shape.key,
            Box.around(0, 0, shape.wide / 2, shape.high / 2),
            lambda p, theme: shape.paint(p, theme, self._family),
            about,
        )

    def _spot(self, shape: Shape, x: float, y: float, about: str = "") -> Spot:
        return self.number(shape, about), round(x, 1), round(y, 1)

    def links(self, picture: ClusterPicture) -> Iterator[Spot]:
        """Yield the links and the partition lines."""
        between = tuple(link for link in picture.links if link.source > 0)
        whole, symbol = Box(0, 0, picture.width, picture.height), self._drawings.symbol
        key = between, picture.walls
        yield symbol(key, whole, lambda p, theme: shapes.paint_links(p, picture, theme)), 0, 0
        if waiting := [link.line for link in picture.links if link.source < 0]:
            ends = [end for line in waiting for end in (line[:2], line[2:])]
            xs, ys = zip(*ends, strict=True)
            box = Line(min(xs), min(ys), max(xs), max(ys)).box.grown(2, 2)
            yield (
                symbol(
                    tuple(waiting),
                    box,
                    lambda p, theme: shapes.paint_client_links(p, waiting, theme),
                ),
                0,
                0,
            )

    def clients(self, picture: ClusterPicture) -> Iterator[Spot]:
        """Yield the clients."""
        resting = shapes.resting(picture, self._family)
        return (self._spot(*placed) for placed in islice(resting, len(picture.clients)))

    def resting(self, picture: ClusterPicture) -> Iterator[Spot]:
        """Yield the votes, labels and badges."""
        resting = shapes.resting(picture, self._family)
        return (self._spot(*placed) for placed in islice(resting, len(picture.clients), None))

    def servers(self, picture: ClusterPicture) -> Iterator[Spot]:
        """Yield the servers without their timers."""
        return (self.server(sign.face, sign.x, sign.y) for sign in picture.servers)

    def server(self, face: symbol_data.ServerFace, x: float, y: float) -> Spot:
        """Return a server without its timer."""
        key = attrs.evolve(face, id=0, term=first_with_color(face.term))
        return self._spot(shapes.server(face)._replace(key=key), x, y, f"{face.name}: {face.words}")

    def timer(self, sign: symbol_data.ServerSign) -> Spot:
        """Return the timer of a server, without its fraction."""
        radius, ring, knob = shapes.timer(sign.face)
        return *self._spot(ring, sign.x, sign.y), self.number(knob), round(radius, 1)

    def message(self, way: Way) -> int:
        """Return the number of the symbol for a message."""
        face = way.face
        term = f", term {face.term}" if face.term else ""
        key = attrs.evolve(face, term=first_with_color(face.term)), term
        return self._drawings.known(key) or self.number(
            shapes.message(face)._replace(key=key), TITLES[f"shape:{face.shape}"] + term
        )

    def caption(self, face: message_data.CaptionFace) -> int:
        """Return the number of the symbol for the caption of a message."""
        # A tile does not show the index of its entry, so entries at different indexes can share a drawing.
        tiles = [(one.text, one.term, one.configuration, is_done) for one, is_done in face.tiles]
        term = first_with_color(face.term), str(face.term or "")
        key = "caption", face.shape, face.words, face.ends, *term, face.font, face.half_w, *tiles
        return self._drawings.known(key) or self.number(
            shapes.caption(face)._replace(key=key),
            " ".join([face.words, *(one[0] for one in tiles)]),
        )

    def route(self, route: message_data.Route) -> int:
        """Return the number of the symbol for the arrow from a sender to a receiver."""
        route = route._replace(term=first_with_color(route.term))
        box = route.line.box.grown(route.size, route.size)
        return self._drawings.symbol(
            route, box, lambda p, theme: shapes.paint_route(p, route, theme)
        )

    def tail(self, way: Way, length: float) -> int:
        """Return the number of the symbol for the line behind a message. The message is at its point (0, 0)."""
        term, (ux, uy) = first_with_color(way.face.term), way.line.direction
        face = attrs.evolve(way.face, term=term)
        shape = shapes.tail(attrs.evolve(way, face=face), length)
        level = shapes.tail(attrs.evolve(way, face=face, line=Line(0, 0, 1, 0)), length)
        x, y = -ux * length / 2, -uy * length / 2
        box = Box.around(x, y, shape.wide / 2, shape.high / 2)
        return self._drawings.moved(
            ("moved", shape.key), box, self.number(level), (ux, uy, -uy, ux, x, y)
        )

    def jump(self, jump: message_data.JumpSign) -> int:
        """Return the number of the symbol for the arrow of a message that was delivered early."""
        box = jump.way.line.box.grown(2 * jump.way.face.size, 2 * jump.way.face.size)
        return self._drawings.symbol(jump, box, lambda p, theme: shapes.paint_jump(p, jump, theme))

    def still(self, picture: ClusterPicture) -> Iterator[Spot]:
        """Yield all symbols of a picture that does not move."""
        yield from self.links(picture)
        yield from ((self.route(route), 0, 0) for route in picture.routes)
        yield from ((self.jump(jump), 0, 0) for jump in picture.jumps)
        for sign in picture.messages:
            if sign.tail:
                yield self.tail(sign.way, sign.tail), sign.x, sign.y
            yield self.message(sign.way), sign.x, sign.y
        for lost in picture.lost:
            yield self.message(lost.way), lost.x, lost.y
            yield self._spot(shapes.lost_cross(lost.way.face.size), lost.cross_x, lost.cross_y)
        yield from ((*self.timer(sign), sign.timer) for sign in picture.servers if sign.timer)
        yield from self.clients(picture)
        yield from self.resting(picture)
        yield from self.servers(picture)
        yield from ((self.caption(sign.face), sign.x, sign.y) for sign in picture.captions)
