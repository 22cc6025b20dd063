"""Lists which symbols the cluster diagram of a shared page shows after each event, and where.

The positions come from ``cluster_picture``, and the symbols from ``ui/cluster/shapes.py``.
"""

from collections.abc import Callable, Hashable, Iterator
from operator import attrgetter

import attrs
from PySide6.QtGui import QPainter

from raftviz.sim.events import Acted, Lost
from raftviz.sim.history import Moment
from raftviz.sim.secrecy import NO_SECRETS
from raftviz.sim.units import NEVER
from raftviz.ui.cluster import message_layout, shapes, symbol_data
from raftviz.ui.cluster.scene import cluster_picture, trajectories
from raftviz.ui.cluster.shapes import Shape
from raftviz.ui.cluster.symbol_data import ClusterPicture, Way, marker_opacity
from raftviz.ui.common.geometry import Box, Line
from raftviz.ui.common.theme import Theme
from raftviz.ui.help.legend_model import TITLES, kinds_in
from raftviz.ui.share.drawings import Drawings, Table

SIZE = (520.0, 330.0)
"""The size of the diagram. A page scales it to the screen."""

TEXT_SCALE = 1.2
"""The text size of the labels. With it, they are still readable on a phone."""

_FALL_STEPS = 4
"""A lost message falls along a curve. The page replaces the curve by this number of lines."""

_LAYERS: dict[str, Callable[[ClusterPicture], object]] = {
    "links": attrgetter("links", "walls"),
    "resting": attrgetter("clients", "pips", "labels", "rules", "voters"),
    "servers": lambda picture: [sign.face for sign in picture.servers],
}
"""The methods of ``DiagramSymbols`` that return a layer, and the parts of a picture that they read."""

Spot = tuple[float, ...]
"""The number of a symbol and its position. For a timer, its knob, its radius and its fraction follow."""


class Track(list[object]):
    """The changes of a value: pairs of a number of events and the value after these events."""

    def note(self, count: int, value: object) -> None:
        """Add a value if it differs from the previous one."""
        if not self or self[-1] != value:
            self.extend((count, value))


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

    def message(self, way: Way, *, tags: bool = True) -> int:
        """Return the number of the symbol for a message."""
        face = way.face
        shape = shapes.message(face, tag=tags)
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

    def __init__(self, symbols: DiagramSymbols, start_us: int) -> None:
        self._symbols, self._start_us = symbols, start_us
        self.kinds: set[str] = set()
        """The ids of the rows of the legend that explain the symbols so far."""
        self._lists = Table()
        self._layers = {layer: Track() for layer in _LAYERS}
        self._picture: ClusterPicture | None = None
        self._secrecy = NO_SECRETS
        self._timers: dict[int, Track] = {}
        self._hosts: dict[int, object] = {}
        self._routes = Table()
        self._messages: list[list[int]] = []
        self._flying: dict[int, tuple[Way, list[int]]] = {}
        self._fading: dict[Hashable, list[list[float]]] = {}

    @property
    def data(self) -> dict[str, object]:
        """The tracks, as the script of the page reads them."""
        return {
            **self._layers,
            "size": SIZE,
            "lists": self._lists.rows,
            "timers": [*self._timers.values()],
            "routes": self._routes.rows,
            "messages": self._messages,
            "fading": [one for several in self._fading.values() for one in several],
        }

    def note(self, count: int, moment: Moment, broken: dict[int, str], *, is_quiet: bool) -> None:
        """Add the diagram after the first ``count`` events of the page.

        ``is_quiet`` says whether the last event changed only messages and timers.
        """
        picture, time_us = self._picture, moment.time_us
        # The symbols of votes depend on messages.
        if picture is None or picture.pips or not is_quiet or moment.secrecy != self._secrecy:
            self._secrecy = moment.secrecy
            picture = cluster_picture(moment, time_us, SIZE, broken=broken, text_scale=TEXT_SCALE)
            for layer, source in _LAYERS.items():
                if self._picture is None or source(picture) != source(self._picture):
                    spots, known = tuple(getattr(self._symbols, layer)(picture)), len(self._lists)
                    self._layers[layer].note(count, self._lists.number(spots))
                    if len(self._lists) > known:
                        self.kinds.update(kinds_in(picture))
            self._picture, messages = picture, picture.messages
        else:
            laid = trajectories(moment, SIZE, TEXT_SCALE)
            messages = message_layout.message_signs(laid, time_us, reduced_motion=False)
        self._note_timers(count, moment, picture)
        self._note_messages(count, messages)
        if not count or (moment.last and isinstance(moment.last.event, Lost | Acted)):
            self._note_fading(count, trajectories(moment, SIZE, TEXT_SCALE))

    def _note_timers(self, count: int, moment: Moment, picture: ClusterPicture) -> None:
        hosts = moment.state.hosts
        for sign in picture.servers:
            host, timer = hosts[sign.id], None
            if host is self._hosts.get(sign.id):
                continue
            if host.is_up and host.timer_us < NEVER:
                spot = self._lists.number(self._symbols.timer(sign))
                timer = (
                    spot,
                    host.timer_from_us - self._start_us,
                    host.timer_us - host.timer_from_us,
                )
            self._timers.setdefault(sign.id, Track()).note(count, timer)
        self._hosts = dict(hosts)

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
                symbol = self._symbols.message(way, tags=bool(messages.tail))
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
