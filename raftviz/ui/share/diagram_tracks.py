"""Lists which symbols the cluster diagram of a shared page shows after each event, and where.

The positions come from ``cluster_picture``, and the symbols from ``ui/cluster/shapes.py``.
"""

from collections.abc import Callable, Hashable, Iterator
from operator import attrgetter

import attrs
from PySide6.QtGui import QPainter

from raftviz.sim.events import Acted, Lost
from raftviz.sim.history import Moment
from raftviz.sim.host import Host
from raftviz.sim.units import NEVER
from raftviz.ui.cluster import message_layout, shapes, symbol_data
from raftviz.ui.cluster.scene import cluster_picture, trajectories
from raftviz.ui.cluster.shapes import Shape
from raftviz.ui.cluster.symbol_data import ClusterPicture, Way, marker_opacity
from raftviz.ui.common.geometry import Box, Line
from raftviz.ui.common.theme import Theme
from raftviz.ui.help.legend_model import TITLES, kinds_in
from raftviz.ui.share.drawings import Drawings, Table, Track
from raftviz.ui.share.ring_changes import RingChanges

TEXT_SCALE = 1.2
"""The text size of the labels. With it, they are still readable on a phone."""

_FALL_STEPS = 4
"""A lost message falls along a curve. The page replaces the curve by this number of lines."""

_LAYERS: dict[str, Callable[[ClusterPicture], object]] = {
    "links": attrgetter("links", "walls"),
    "resting": attrgetter("clients", "pips", "labels", "rules", "voters"),
}
"""The methods of ``DiagramSymbols`` that return a layer, and the parts of a picture that they read."""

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

    def resting(self, picture: ClusterPicture) -> Iterator[Spot]:
        """Yield the clients, votes, labels and badges."""
        return (self._spot(*placed) for placed in shapes.resting(picture, self._family))

    def servers(self, picture: ClusterPicture) -> Iterator[Spot]:
        """Yield the servers without their timers."""
        for sign in picture.servers:
            face = sign.face
            yield self._spot(shapes.server(face), sign.x, sign.y, f"{face.name}: {face.words}")

    def timer(self, sign: symbol_data.ServerSign) -> Spot:
        """Return the timer of a server, without its fraction."""
        radius, ring, knob = shapes.timer(sign.face)
        return *self._spot(ring, sign.x, sign.y), self.number(knob), round(radius, 1)

    def message(self, way: Way) -> int:
        """Return the number of the symbol for a message."""
        face = way.face
        shape = shapes.message(face)
        term = f", term {face.term}" if face.term else ""
        return self._drawings.known(shape.key) or self.number(
            shape, TITLES[f"shape:{face.shape}"] + term
        )

    def tail(self, way: Way, length: float) -> int:
        """Return the number of the symbol for the line behind a message. The message is at its point (0, 0)."""
        shape, (ux, uy) = shapes.tail(way, length), way.line.direction
        x, y = -ux * length / 2, -uy * length / 2

        def paint(p: QPainter, theme: Theme) -> None:
            p.translate(x, y)
            shape.paint(p, theme, self._family)

        return self._drawings.symbol(
            shape.key, Box.around(x, y, shape.wide / 2, shape.high / 2), paint
        )

    def jump(self, jump: symbol_data.JumpSign) -> int:
        """Return the number of the symbol for the arrow of a message that was delivered early."""
        box = jump.way.line.box.grown(2 * jump.way.face.size, 2 * jump.way.face.size)
        return self._drawings.symbol(jump, box, lambda p, theme: shapes.paint_jump(p, jump, theme))

    def still(self, picture: ClusterPicture) -> Iterator[Spot]:
        """Yield all symbols of a picture that does not move."""
        yield from self.links(picture)
        yield from ((self.jump(jump), 0, 0) for jump in picture.jumps)
        for sign in picture.messages:
            if sign.tail:
                yield self.tail(sign.way, sign.tail), sign.x, sign.y
            yield self.message(sign.way), sign.x, sign.y
        for lost in picture.lost:
            yield self.message(lost.way), lost.x, lost.y
            yield self._spot(shapes.lost_cross(lost.way.face.size), lost.cross_x, lost.cross_y)
        yield from ((*self.timer(sign), sign.timer) for sign in picture.servers if sign.timer)
        yield from self.resting(picture)
        yield from self.servers(picture)


class DiagramTracks:
    """Collects what the diagram shows. Call ``note`` for each moment, in order."""

    def __init__(self, symbols: DiagramSymbols, start_us: int, size: tuple[float, float]) -> None:
        self._symbols, self._start_us, self._size = symbols, start_us, size
        self.kinds: set[str] = set()
        """The ids of the rows of the legend that explain the symbols so far."""
        self._lists = Table()
        self._layers = {layer: Track() for layer in _LAYERS}
        self._picture: ClusterPicture | None = None
        self._changes = RingChanges()
        self._servers = Track()
        self._faces: dict[Hashable, int] = {}
        """The list of the servers' symbols, by the ``writers`` of ``RingChanges``."""
        self._rings: dict[int, int] = {}
        """The list with the symbols of each server's timer."""
        self._timers: dict[int, Track] = {}
        self._routes = Table()
        self._messages: list[list[int]] = []
        self._flying: dict[int, tuple[Way, list[int]]] = {}
        self._fading: dict[Hashable, list[list[float]]] = {}

    @property
    def data(self) -> dict[str, object]:
        """The tracks, as the script of the page reads them."""
        return {
            **self._layers,
            "servers": self._servers,
            "size": self._size,
            "lists": self._lists.rows,
            "timers": [*self._timers.values()],
            "routes": self._routes.rows,
            "messages": self._messages,
            "fading": [one for several in self._fading.values() for one in several],
        }

    @property
    def lacks_leader(self) -> bool:
        """Whether no running server is a leader."""
        return self._changes.lacks_leader

    def note(self, count: int, moment: Moment, broken: dict[int, str]) -> None:
        """Add the diagram after the first ``count`` events of the page."""
        changes, last = self._changes, moment.last
        is_new = changes.follow(moment, broken)
        if is_new:
            self._faces.clear()
        if changes.writers not in self._faces or (last and last.part < 0):
            self._note_picture(count, moment, broken)
        self._servers.note(count, self._faces[changes.writers])
        if is_new:
            for host in moment.state.hosts.values():
                self._note_timer(count, host)
            self._laid = trajectories(moment, self._size, TEXT_SCALE)
        elif last:
            if isinstance(last.after, Host):
                self._note_timer(count, last.after)
            self._laid = message_layout.ways(self._laid.plan, moment, self._laid)
        laid = self._laid
        self._note_messages(
            count, message_layout.message_signs(laid, moment.time_us, reduced_motion=False)
        )
        if not count or (last and isinstance(last.event, Lost | Acted)):
            self._note_fading(count, laid)

    def _note_picture(self, count: int, moment: Moment, broken: dict[int, str]) -> None:
        picture = cluster_picture(
            moment, moment.time_us, self._size, broken=broken, text_scale=TEXT_SCALE
        )
        known, number = len(self._lists), self._lists.number
        for layer, source in _LAYERS.items():
            if self._picture is None or source(picture) != source(self._picture):
                self._layers[layer].note(
                    count, number(tuple(getattr(self._symbols, layer)(picture)))
                )
        if self._changes.writers not in self._faces:
            self._faces[self._changes.writers] = number(tuple(self._symbols.servers(picture)))
            self._rings = {sign.id: number(self._symbols.timer(sign)) for sign in picture.servers}
        if len(self._lists) > known:
            self.kinds.update(kinds_in(picture))
        self._picture = picture

    def _note_timer(self, count: int, host: Host) -> None:
        timer = None
        if host.is_up and host.timer_us < NEVER:
            since_us = host.timer_from_us
            timer = self._rings[host.id], since_us - self._start_us, host.timer_us - since_us
        self._timers.setdefault(host.id, Track()).note(count, timer)

    def _note_messages(self, count: int, messages: symbol_data.Messages) -> None:
        """Store each message with its first event, its number of events, its symbol, its route and its times."""
        flying = {}
        for way in messages.ways:
            known = self._flying.get(way.flight_id)
            if known is None or (known[0] is not way and known[0] != way):
                length = 0.0 if way.face.held else messages.tail
                tail = self._symbols.tail(way, length) if length else 0
                ends = (*way.line.at(way.progress), way.line.x2, way.line.y2)
                route = self._routes.number((tail, *(round(value, 1) for value in ends)))
                duration = min(NEVER, round((1 - way.progress) / way.rate)) if way.rate else 0
                symbol = self._symbols.message(way)
                known = way, [count, 0, symbol, route, way.since_us - self._start_us, duration]
                self._messages.append(known[1])
                self.kinds |= {f"shape:{way.face.shape}", "tail" if tail else "held"}
            known[1][1] += 1
            flying[way.flight_id] = known
        self._flying = flying

    def _note_fading(self, count: int, laid: message_layout.Trajectories) -> None:
        """Store each symbol that fades with its first event, its number, and its times, places and opacities."""
        for way, begin_us, part in (*laid.losses, *laid.jumps):
            if (way.flight_id, begin_us) in self._fading:
                continue
            one = ((way, begin_us, part),)
            times = [
                begin_us + (message_layout.FALL_US - 1) * at // _FALL_STEPS
                for at in range(_FALL_STEPS + 1)
            ]
            paths: dict[int, list[float]] = {}
            for time_us in times:
                if one[0] in laid.losses:
                    alone = attrs.evolve(laid, losses=one)
                    (lost,) = message_layout.lost_signs(alone, time_us, reduced_motion=False)
                    cross = self._symbols.number(shapes.lost_cross(way.face.size))
                    self.kinds.add("lost")
                    places = {
                        self._symbols.message(way): (lost.x, lost.y, lost.opacity),
                        cross: (lost.cross_x, lost.cross_y, marker_opacity(lost.left)),
                    }
                else:
                    (jump,) = message_layout.jump_signs(attrs.evolve(laid, jumps=one), time_us)
                    arrow = self._symbols.jump(jump._replace(left=1.0))
                    self.kinds.add("jump")
                    places = {arrow: (0.0, 0.0, marker_opacity(jump.left))}
                for symbol, place in places.items():
                    path = paths.setdefault(symbol, [count, symbol])
                    path += (time_us - self._start_us, *(round(value, 2) for value in place))
            self._fading[way.flight_id, begin_us] = [*paths.values()]
