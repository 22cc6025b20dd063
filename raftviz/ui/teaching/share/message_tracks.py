"""Lists the messages of a shared page with their paths and captions, including lost messages."""

from collections.abc import Hashable

import attrs

from raftviz.core.sim.events import Acted, Lost
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.units import NEVER
from raftviz.ui.stage.ring import captions, message_layout, shapes
from raftviz.ui.stage.ring.layout_types import Layout
from raftviz.ui.stage.ring.message_data import Route, Way, marker_opacity
from raftviz.ui.stage.ring.message_layout import FALL_US, MOST_WITH_TAGS, TAIL, Trajectories
from raftviz.ui.teaching.share.diagram_symbols import DiagramSymbols
from raftviz.ui.teaching.share.drawings import Table

_FALL_STEPS = 4
"""A lost message falls along a curve. The page replaces the curve by this number of lines."""

_Fading = tuple[tuple[Way, int, float], ...]

_Fall = dict[int, list[tuple[float, ...]]]
"""For each symbol that fades, its times since the beginning, each with a position and an opacity."""


class MessageTracks:
    """Collects the messages in flight. Call ``note`` for each moment, in order."""

    def __init__(self, symbols: DiagramSymbols, start_us: int, kinds: set[str]) -> None:
        self._symbols, self._start_us, self._kinds = symbols, start_us, kinds
        self._laid: Trajectories | None = None
        self._count = 0
        self._routes, self._places = Table(), Table()
        self._links: dict[Hashable, tuple[int, int]] = {}
        """The numbers of the symbol and of the route of the messages that look and move alike."""
        self._captions: dict[Hashable, int] = {}
        self._known_places: dict[int, tuple[object, int]] = {}
        self._messages: list[list[int]] = []
        self._flying: dict[int, tuple[Way, list[int]]] = {}
        self._fading: dict[Hashable, list[list[float]]] = {}
        self._falls: dict[Hashable, _Fall] = {}
        self._losses: list[tuple[float, ...]] = []

    @property
    def data(self) -> dict[str, object]:
        """The messages, as the script of the page reads them."""
        for _, message in self._flying.values():
            message[1] = self._count + 1
        return {
            "routes": self._routes.rows,
            "messages": self._messages,
            "fading": [one for several in self._fading.values() for one in several],
            "losses": self._losses,
            "places": self._places.rows,
            "captions": (captions.MOST_CAPTIONS, captions.MOST_TRIED, captions.GAP),
            "dots": (captions.MOST_UNCOVERED, captions.DOT_ROOM, captions.DOT_STEPS),
        }

    def note(self, count: int, moment: Moment, last: Record | None, plan: Layout) -> None:
        """Add the messages after the first ``count`` events of the page. The last of them is ``last``."""
        laid, self._count = self._laid, count
        if (
            last is None
            or laid is None
            or laid.plan is not plan
            or type(last.event) is Acted
            or not laid.tags
            or len(self._flying) + len(last.flights) > MOST_WITH_TAGS
        ):
            self._note_all(moment, plan)
            return
        for flight in last.flights:
            self._begin(message_layout.way_of(plan, moment, flight, tags=True), plan, tags=True)
        if type(event := last.event) is Lost and event.why != "untold":
            way = message_layout.way_of(plan, moment, event.flight, tags=True)
            loss = message_layout.loss_of(plan, moment.naming, way, last.time_us)
            self._note_fading(laid, (loss,), ())
        if (ended := last.ended) is not None:
            self._end(ended)

    def _note_all(self, moment: Moment, plan: Layout) -> None:
        laid = self._laid = message_layout.ways(plan, moment, self._laid)
        for flight_id in self._flying.keys() - {way.flight_id for way in laid.flying}:
            self._end(flight_id)
        for way in laid.flying:
            known = self._flying.get(way.flight_id)
            if known is None or (known[0] is not way and known[0] != way):
                self._begin(way, plan, tags=laid.tags)
        self._note_fading(laid, laid.losses, laid.jumps)

    def _end(self, flight_id: int) -> None:
        if known := self._flying.pop(flight_id, None):
            known[1][1] = self._count

    def _begin(self, way: Way, plan: Layout, *, tags: bool) -> None:
        """Store a message with its first and its last event, its symbol, its route, its times and its caption."""
        self._end(way.flight_id)
        link = way.face, way.line, way.progress, tags
        found = self._links.get(link)
        if found is None:
            found = self._links[link] = self._link(way, TAIL * plan.message * tags)
        duration = min(NEVER, round((1 - way.progress) / way.rate)) if way.rate else 0
        message = [self._count, 0, *found, way.since_us - self._start_us, duration]
        if way.caption:
            message += self._caption(way)
        self._messages.append(message)
        self._flying[way.flight_id] = way, message

    def _link(self, way: Way, length: float) -> tuple[int, int]:
        face, symbols = way.face, self._symbols
        tail = symbols.tail(way, length) if length and not face.held else 0
        arrow = (
            symbols.route(Route(way.line, face.term, face.size)) if face.says or face.held else 0
        )
        ends = (*way.line.at(way.progress), way.line.x2, way.line.y2)
        self._kinds |= {f"shape:{face.shape}", "tail" if tail else "held", *["route"] * bool(arrow)}
        return symbols.message(way), self._routes.number(
            (tail, arrow, *(round(at, 2) for at in ends))
        )

    def _caption(self, way: Way) -> tuple[int, int, int, int]:
        """Return the symbol of a message's caption, the number of its places, and what decides its order."""
        caption = way.caption
        assert caption is not None
        # All captions of one size on one link share their spots.
        known = self._known_places.get(id(caption.spots))
        if known is None:
            points = (caption.lane, *caption.spots)
            places = self._places.number(tuple(tuple(round(at, 2) for at in one) for one in points))
            known = self._known_places[id(caption.spots)] = caption.spots, places
        if caption.face not in self._captions:
            self._captions[caption.face] = self._symbols.caption(caption.face)
        return self._captions[caption.face], known[1], caption.rank, way.flight_id

    def _note_fading(self, laid: Trajectories, losses: _Fading, jumps: _Fading) -> None:
        """Store each symbol that fades with its first event, its number, and its times, places and opacities."""
        for one in (*reversed(losses), *jumps):
            way, begin_us, part = one
            if (way.flight_id, begin_us) in self._fading:
                continue
            is_lost = one in losses
            lasts_us = message_layout.fall_us(way) if is_lost else FALL_US
            if is_lost and way.caption:
                period = begin_us - self._start_us, lasts_us
                cross = (round(at, 2) for at in way.line.at(min(1.0, part)))
                self._losses.append((self._count, *period, *cross, *self._caption(way)[:2]))
            self._kinds.add("lost" if is_lost else "jump")
            # Messages to a crashed server are all lost at the same place.
            key = (way.face, way.line, part, laid.plan) if is_lost else (way.flight_id, begin_us)
            if key not in self._falls:
                alone = attrs.evolve(laid, losses=(one,) * is_lost, jumps=(one,) * (not is_lost))
                self._falls[key] = self._fall(alone, begin_us, lasts_us)
            paths = self._fading[way.flight_id, begin_us] = []
            for symbol, steps in self._falls[key].items():
                path: list[float] = [self._count, symbol]
                for after_us, *place in steps:
                    path += begin_us + after_us - self._start_us, *place
                paths.append(path)

    def _fall(self, laid: Trajectories, begin_us: int, lasts_us: int) -> _Fall:
        fall: _Fall = {}
        for step in range(_FALL_STEPS + 1):
            after_us = (lasts_us - 1) * step // _FALL_STEPS
            for symbol, place in self._fading_at(laid, begin_us + after_us).items():
                fall.setdefault(symbol, []).append((after_us, *(round(at, 2) for at in place)))
        return fall

    def _fading_at(self, laid: Trajectories, time_us: int) -> dict[int, tuple[float, ...]]:
        """Return the position and the opacity of each symbol that fades."""
        symbols, places = self._symbols, dict[int, tuple[float, ...]]()
        for lost in message_layout.lost_signs(laid, time_us, reduced_motion=False):
            cross = symbols.number(shapes.lost_cross(lost.way.face.size))
            places[symbols.message(lost.way)] = lost.x, lost.y, lost.opacity
            places[cross] = lost.cross_x, lost.cross_y, marker_opacity(lost.left)
        for jump in message_layout.jump_signs(laid, time_us):
            places[symbols.jump(jump._replace(left=1.0))] = 0.0, 0.0, marker_opacity(jump.left)
        return places
