"""Place the columns of one diagram from left to right. A column moves right until its notes have room."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from itertools import islice, pairwise, starmap
from math import copysign
from operator import attrgetter

import attrs

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import Point
from raftviz.ui.stage.diagram.events.counts import earlier_note, earlier_senders
from raftviz.ui.stage.diagram.events.model import (
    DOT,
    NETWORK,
    Diagram,
    EventMark,
    MessageArrow,
    Spot,
)
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.layout.client_track import ClientTrack
from raftviz.ui.stage.diagram.layout.counted_lines import Route, covers, routes_into, stub_into
from raftviz.ui.stage.diagram.layout.folding import Column, Station, content_of
from raftviz.ui.stage.diagram.layout.sizes import (
    LEAST_PITCH,
    NOTE_DISTANCE,
    NOTE_HEIGHT,
    ROOMY_PITCH,
    SIGN_HEIGHT,
    DiagramSizes,
    client_rows,
)

# These lengths are multiples of the text size.
_GAP, _STAGGER, _BRANCH, _BAND = 0.3, 0.15, 0.9, 2.3

_SLANT = 0.17
"""An arrow's least width per pixel of height. It is reduced if the lanes are far apart."""

_TWO_ROWS = SIGN_HEIGHT + 3.5 * NOTE_HEIGHT
"""From this distance between lanes on, a note in the second row is still nearer to its own lane."""

STUB_WIDTH, CROSS_WIDTH = 1.6, 0.7

EARLIER = -1
"""The key of the stub for responses that arrived earlier, in a station's notes and routes."""


@attrs.define(eq=False)
class PlacedStation:
    """A station with the places of its signs, and of the notes of its mark and the tokens of its arrows."""

    station: Station
    signs: list[Box]
    notes: dict[int | MessageArrow, Box] = attrs.Factory(dict)
    """The keys are the indexes of the mark's notes, the arrows, and ``EARLIER``."""
    trunk: float | None = None
    """For a branch of a comb, the position of the trunk."""
    routes: dict[int, Route] = attrs.Factory(dict)
    """The lines of the counted responses that end here, by their senders."""
    box: Box = attrs.field(init=False)
    """The rectangle around all signs."""
    out: float = attrs.field(init=False)
    """Where its requests begin: in the middle of the last sign before the number of a term."""

    def __attrs_post_init__(self) -> None:
        first, last, mark = self.signs[0], self.signs[-1], self.station.mark
        _, y, _, height = first if first is last else max(self.signs, key=attrgetter("h"))
        self.box = Box(first.x, y, last.x + last.w - first.x, height)
        has_term = mark is not None and len(mark.signs) > 1 and mark.signs[-1].form == "term"
        self.out = self.signs[-2 if has_term else -1].at(0.5, 0)[0]


def note_places(
    placed: PlacedStation, room: Box, ys: Mapping[int, float], font: float
) -> Iterator[Box]:
    """Yield the places above and below a station at which a note of this size still touches it."""
    box, lane, out, mark = placed.box, placed.station.spot[1], placed.out, placed.station.mark
    away, half = NOTE_DISTANCE * font, room.w / 2
    if lane == NETWORK:
        named = mark.named_lanes if mark else ()
        own = [ys[it] for it in named if it in ys] or [*ys.values()]
        outer = (min(ys.values()), -away), (max(ys.values()), away)
        inner = [min(own) + away, max(own) - away] if named else []
        for y in [y + side for y, side in outer if y in own] + inner:
            yield room.moved(box.x + box.w + half, y)
        return
    beside = half + _GAP * font
    xs = box.x + box.w / 2, box.x + half, box.x + box.w - half, out - beside, out + beside
    for x in dict.fromkeys(xs[:1] if mark and mark.is_in_flight else xs):
        yield from (room.moved(x, ys[lane] - away), room.moved(x, ys[lane] + away))


def _gap_place(band: Box, room: Box, index: int, clients_height: float) -> Box:
    """Return the place of a gap's note. Its length stands in the ruler, and its content below all lanes."""
    ruler = band.y - clients_height - 1.65 * room.h
    y = band.y + band.h + (index - 0.5) * (room.h + 0.1) if index else ruler
    return room.moved(band.at(0.5, 0)[0], y)


def is_bold(mark: EventMark, scope: DiagramScope) -> bool:
    """Return whether the words of a mark stand out."""
    is_fault = mark.lane == NETWORK and not mark.covered
    return mark.kind is Kind.WIN or is_fault or scope.is_focus(*mark.spot)


class Track:
    """The placed part of a diagram. If it ``is_tight``, words can stand in front of trunks and arrows.

    A token avoids the arrows of other messages even then, because it would seem to name them.
    """

    def __init__(
        self,
        diagram: Diagram,
        ys: Mapping[int, float],
        client_ys: Mapping[int, float],
        left: float,
        sizes: DiagramSizes,
        *,
        is_tight: bool,
    ) -> None:
        """Begin a track at ``left`` with the starting state of each lane. ``ys`` has the heights of the lanes."""
        self.clients = ClientTrack(diagram, client_ys, left, sizes, is_tight=is_tight)
        self._client_rows = client_rows(len(client_ys)) * sizes.font
        self.diagram, self._ys, self._left, self._sizes = diagram, ys, left, sizes
        self._font, self._is_tight = sizes.font, is_tight
        # Lanes that spread over a spare height must not make the diagram wider.
        self._pitch = pitch = min(
            (below - above for above, below in pairwise(ys.values())), default=1
        )
        self._slant = _SLANT * min(
            1, (LEAST_PITCH if is_tight else ROOMY_PITCH) * sizes.font / pitch
        )
        self.placed: dict[Spot, PlacedStation] = {}
        self._lane_ends = defaultdict[int, float](lambda: left)
        self._notes: list[Box] = []
        self._tokens: list[Box] = []
        self._trunks: list[Box] = []
        self._arrows: list[tuple[Point, Point]] = []
        self._routes: list[Route] = []
        self._taken: list[Box] = []
        """The signs and notes that the line of a counted response must avoid."""
        self._last: list[PlacedStation] = []
        self.overhang = left
        """Where the last sign, note or stub ends."""
        for mark in diagram.starts.values():
            start = self._with_signs(Station(mark.spot, mark), left)
            self._add_notes([start], start, must_stay=True)
            self.put([start])
            if mark.lane != NETWORK:
                ends = (box.x + box.w for box in start.notes.values())
                self.clients.tickets_end = max([self.clients.tickets_end, *ends])
        self.edge = self.border = self.right
        """Where the starting states end, and the position that the next column must not precede."""

    @property
    def right(self) -> float:
        """Where the last sign ends."""
        return max(self._lane_ends.values(), default=self._left)

    def pass_time(self, count: int) -> None:
        """Place what clients do before the event ``count``, after the last column."""
        middles = (placed.signs[0].at(0.5, 0)[0] for placed in self._last)
        self.clients.advance(count, max([self.border, *middles]) + _GAP * self._font)
        self.overhang = max(self.overhang, self.clients.right)

    def earliest(self, column: Column, spacing: float) -> float:
        """Return the first position at which a column keeps the order, and covers no sign."""
        head, font, ys = column[0], self._font, self._ys
        lane, arrow = head.spot[1], head.incoming
        self.pass_time(head.spot[0] + 1)
        if lane == NETWORK:
            return max(self.right, self.border, self.clients.last) + spacing
        # The line at the focus must not run through an earlier result.
        is_apart = self.diagram.scope.is_focus(*head.spot) and not all(
            it.station.is_plain for it in self._last
        )
        x = max(self.border, self.right if is_apart else self._lane_ends[lane])
        if self._last and head.is_plain and self._last[-1].station.is_plain:
            x = max(x, self._last[-1].box.x + _STAGGER * font)
        elif self.diagram.is_crowded:
            x = max([x, *(placed.out for placed in self._last)]) + spacing
        else:
            # A result stands clearly after the signs that it counts.
            across = 1 if head.mark and head.mark.is_result and not self._is_tight else 0.5
            x = max([x, *(placed.signs[-1].at(across, 0)[0] for placed in self._last)]) + spacing
        x = max(x, self.clients.bounds.get(head.spot[0], 0))
        if arrow is not None:
            x = max(x, self._after_slant(arrow) + spacing)
        if column[1:]:
            top, *_, bottom = sorted(ys[station.spot[1]] for station in column)
            crossed = (self._lane_ends[other] for other, y in ys.items() if top <= y <= bottom)
            x = max(x, max(crossed) - self._with_signs(head, 0).out)
        return x

    def _after_slant(self, arrow: MessageArrow) -> float:
        """Return where an arrow can end. The requests of a broadcast end side by side, so no sign covers one."""
        origin = self.placed.get(arrow.start) if arrow.origin >= self.diagram.since else None
        siblings = origin.station.outgoing if origin else [arrow]
        height = max(abs(self._ys[it.lanes[0]] - self._ys[it.lanes[1]]) for it in siblings)
        start = (
            self.edge
            if origin is None
            else origin.box.at(1, 0)[0]
            if arrow.is_response
            else origin.out
        )
        token = origin.notes.get(arrow) if origin and arrow.note else None
        return (
            max(start + self._slant * height, token.x + token.w if token else 0) + _GAP * self._font
        )

    def attempt(self, column: Column, x: float) -> list[PlacedStation] | None:
        """Return a column at a position, or None if an earlier note is in the way."""
        head = self._with_signs(column[0], x)
        notes = self._notes if column[1:] and not self._is_tight else self._tokens
        if self.diagram.is_crowded and not self.diagram.scope.is_page:
            notes = []  # With more room for its tokens, this picture would have to begin later.
        if notes and any(any(map(trunk.touches, notes)) for trunk in self._departures(head)):
            return None
        placed = [head]
        for station in column[1:]:
            placed.append(self._with_signs(station, head.out + _BRANCH * self._font))
            placed[-1].trunk = head.out
        routes = [route for route in self._routes if route[-1][0] > head.box.x]
        if (routes and any(covers(it.box, routes) for it in placed)) or not self._add_routes(head):
            return None
        return placed if all(self._add_notes(placed, station) for station in placed) else None

    def _add_routes(self, head: PlacedStation) -> bool:
        """Route the counted responses to ``head``. Return False if it must move to the right."""
        if not self._add_stub(head):
            return False
        if not head.station.counted:
            return True
        origins = {}
        for lane, arrow in head.station.counted.items():
            is_drawn = arrow.origin >= self.diagram.since
            origin = self.placed.get(arrow.start if is_drawn else (self.diagram.since - 1, lane))
            origins[lane] = box = origin.box if origin else Box(self.edge, self._ys[lane], 0, 0)
            if origin and is_drawn and self.diagram.is_crowded:
                origins[lane] = box._replace(w=origin.out - box.x + _GAP * self._font)
        # A stub's label moves with its result, so more room wouldn't straighten an arrow that passes it.
        taken, is_tight = [*self._taken, *head.notes.values()], self._is_tight or bool(head.notes)
        routes = routes_into(
            head.signs[0], origins, taken, self._font, self._pitch, is_tight=is_tight
        )
        head.routes |= routes or {}
        return routes is not None

    def _add_stub(self, head: PlacedStation) -> bool:
        """Add a stub if ``head`` counts earlier responses. Return False if it must move to the right."""
        mark, ys = head.station.mark, self._ys
        if not (mark and (senders := earlier_senders(mark, self.diagram))):
            return True

        def side_of(lane: int) -> int:
            return 1 if ys[lane] > ys[mark.lane] else -1

        own, arrow_sides = side_of(senders[0]), {*map(side_of, head.station.counted)}
        side = -own if arrow_sides == {own} else own
        room = self._sizes.note(earlier_note(senders, self.diagram.scope))
        label, route = stub_into(head.signs[0], room, side, self._font)
        head.notes[EARLIER], head.routes[EARLIER] = label, route
        whole = label._replace(w=route[-1][0] - label.x)
        return (
            label.x >= self._left
            and not any(map(whole.touches, self._notes))
            and not covers(whole.grown(2, 0), self._routes)
            and not any(covers(box, [route]) for box in self._taken)
        )

    def put(self, column: list[PlacedStation]) -> None:
        """Add a column that ``attempt`` has returned."""
        font, self._last = self._font, column
        self._trunks += self._trunk(column)
        if (arrow := column[0].station.incoming) and (origin := self.placed.get(arrow.start)):
            self._arrows.append((origin.box.at(0.5, 0.5), column[0].signs[0].at(0, 0.5)))
        for placed in column:
            station, right = placed.station, placed.box.at(1, 0)[0]
            self.placed[station.spot] = placed
            self._routes += placed.routes.values()
            self._taken += placed.notes.values()
            self._tokens += (box for key, box in placed.notes.items() if _is_token(station, key))
            if station.mark and station.mark.signs and station.spot[1] != NETWORK:
                self._taken.append(placed.box)
            for lane in self._ys if station.spot[1] == NETWORK else [station.spot[1]]:
                self._lane_ends[lane] = max(self._lane_ends[lane], right + _GAP * font)
            self._notes += (box.grown(2 * _GAP * font, 0) for box in placed.notes.values())
            has_stub = any(arrow.end is None for arrow in station.outgoing)
            stub = STUB_WIDTH * font if has_stub else 0.0
            self.overhang = max(
                self.overhang, right + stub, *(box.x + box.w for box in placed.notes.values())
            )

    def _with_signs(self, station: Station, x: float) -> PlacedStation:
        signs = station.mark.signs if station.mark else ()
        y = self._ys[lane] if (lane := station.spot[1]) in self._ys else min(self._ys.values())
        if station.mark and station.mark.covered:
            top = y - SIGN_HEIGHT * self._font / 2
            height = max(self._ys.values()) - y + SIGN_HEIGHT * self._font
            return PlacedStation(station, [Box(x, top, _BAND * self._font, height)])
        if station.mark and station.mark.is_in_flight:
            # Beside the sign of another event, a request on its way would seem to get this answer.
            room = self._sizes.note(station.mark.notes[0])
            return PlacedStation(station, [Box(x, y - 1, room.w, 2)])
        if signs and station.incoming and station.incoming.fate == "lost":
            x += CROSS_WIDTH * self._font
        return PlacedStation(station, self._sizes.row(signs or (DOT,), x, y))

    def _departures(self, head: PlacedStation) -> Iterator[Box]:
        """Yield the strips in which the requests of a station leave, as branches or as arrows."""
        for arrow in (it for it in head.station.outgoing if not it.is_response):
            top, bottom = sorted(self._ys[lane] for lane in arrow.lanes)
            yield Box(head.out - 1, top, 2, bottom - top)

    def _trunk(self, column: list[PlacedStation]) -> list[Box]:
        """Return the trunk of a comb, or nothing for a single station."""
        if not column[1:]:
            return []
        top, *_, bottom = sorted(self._ys[placed.station.spot[1]] for placed in column)
        return [Box(column[0].out - 1, top, 2, bottom - top)]

    def _add_notes(
        self, column: list[PlacedStation], placed: PlacedStation, *, must_stay: bool = False
    ) -> bool:
        """Give each note of a station its leftmost free place. Return False if the column must move on."""
        for key, nearest in self._wishes(placed):
            places = [*nearest, *self._second_row(placed, nearest)]
            own = [
                box.grown(_GAP * self._font / 2, 0) for it in column for box in it.notes.values()
            ]
            own += self._trunk(column) if isinstance(key, int) and not self._is_tight else []
            own += self._notes if must_stay else []
            routes = column[0].routes.values()
            avoids_lines = _is_token(placed.station, key) or not self._is_tight
            clear = self._clear(places, avoids_lines=avoids_lines)
            found = next(_free(clear, own, routes), None)
            inside = (box for box in places if box.x >= self._left or not must_stay)
            if found is None and not any(_free(inside, own, routes)):
                last = places[-1]
                if routes:
                    last = last._replace(x=max(last.x, placed.box.x + placed.box.h))
                found = next(self._clear([_after(own, last)], avoids_lines=avoids_lines), None)
            if found is None:
                return False
            placed.notes[key] = found
        return True

    def _wishes(self, placed: PlacedStation) -> Iterator[tuple[int | MessageArrow, list[Box]]]:
        """Yield the key of each note of a station, and its places, the best first."""
        sizes, mark, scope = self._sizes, placed.station.mark, self.diagram.scope
        for arrow, token in placed.station.tokens.items():
            yield arrow, self._token_places(placed, arrow, sizes.note(token))
        if not (mark and mark.notes):
            return
        tickets = [
            it for it in mark.notes if it.form == "ticket" and not self.clients.tells(mark, it)
        ]
        makes_way = tickets and self.diagram.is_crowded and not scope.is_focus(*mark.spot)
        for index, note in enumerate(mark.notes):
            if mark.covered:
                row = (
                    index + 1 if scope.heading.title else index
                )  # A title bar can replace the ruler.
                yield index, [_gap_place(placed.box, sizes.note(note), row, self._client_rows)]
            elif note.form != "hint" and not self.clients.tells(mark, note):
                room = sizes.note(note, bold=is_bold(mark, scope))
                places = [*note_places(placed, room, self._ys, self._font)]
                if mark.lane != NETWORK:  # A fault's label prefers the rows outside the lanes.
                    places.sort()
                if makes_way and note.form == "words":
                    # The words make way, so that the first ticket can stand at the mark.
                    way = sizes.note(tickets[0]).w / 2
                    places[:0] = (box.moved(-way, 0) for box in places[:2])
                # Further to the left, a single ticket would seem to come before its commit.
                first = placed.box.x if tickets == [note] else 0
                yield index, [box for box in places if box.at(0.5, 0)[0] >= first]

    def _clear(self, places: list[Box], *, avoids_lines: bool) -> Iterator[Box]:
        """Yield the places at which a note covers nothing of the earlier columns."""
        leftmost = min(places).x
        obstacles = *self._notes, *(self._trunks if avoids_lines else ())
        earlier = [box for box in obstacles if box.x + box.w > leftmost]
        arrows = [line for line in self._arrows if avoids_lines and line[1][0] > leftmost]
        routes = [route for route in self._routes if route[-1][0] > leftmost - 2]
        inside = (box for box in places if box.x >= self._left)
        return (it for it in _free(inside, earlier, routes) if not any(starmap(it.meets, arrows)))

    def _second_row(self, placed: PlacedStation, places: list[Box]) -> Iterator[Box]:
        """In a crowded diagram, yield ``places`` one row further from the lane, if they fit."""
        y, row = self._ys.get(placed.station.spot[1]), NOTE_HEIGHT * self._font + 1
        # A past that is drawn only if there is room does not justify the clutter.
        is_needed = self.diagram.is_crowded and self.diagram.since >= self.diagram.scope.first
        if y is None or not is_needed or self._pitch < _TWO_ROWS * self._font:
            return
        top, bottom = min(self._ys.values()), max(self._ys.values())
        for box in places:
            if abs(box.y - y) < self._pitch / 2 and top < box.y < bottom:
                yield box.moved(0, row if box.y > y else -row)

    def _token_places(self, placed: PlacedStation, arrow: MessageArrow, room: Box) -> list[Box]:
        """Return the places on the side of a station at which its arrows leave or arrive."""
        lane, y = placed.station.spot[1], self._ys[placed.station.spot[1]]
        shared = [
            other
            for other in placed.station.outgoing
            if other.note == arrow.note and content_of(other) == content_of(arrow)
        ]
        sides = {
            self._ys[other] > y for it in (arrow, *shared) for other in it.lanes if other != lane
        }
        beside = islice(note_places(placed, room, self._ys, self._font), 2)
        rows = {box.y for box in beside if (box.y > y) in sides}
        reach = room.w / 2 - 0.6 * self._font
        shifts = (
            (room.w / 2 + self._font,)
            if arrow.note and arrow.start == placed.station.spot
            else (-reach, 0, reach)
            if self.diagram.is_crowded
            else (0, -reach, reach)
        )
        return [*self._at_sender(placed, arrow, room)] + [
            Box(room.x + (placed.out + shift), row, room.w, room.h)
            for shift in shifts
            for row in sorted(rows)
        ]

    def _at_sender(self, placed: PlacedStation, arrow: MessageArrow, room: Box) -> Iterator[Box]:
        """Yield boxes for a counted response's label near its sender, where there is room."""
        if arrow in placed.station.counted.values():
            (x, y), *_, (_, goal_y) = placed.routes[arrow.flight.source]
            row = y + copysign(NOTE_DISTANCE * self._font, goal_y - y)
            for shift in (-_GAP, _BRANCH, _BAND):
                box = room.moved(x + shift * self._font + copysign(room.w / 2, shift), row)
                if not any(map(box.touches, self._taken)):
                    yield box


def _free(places: Iterable[Box], taken: list[Box], routes: Collection[Route]) -> Iterator[Box]:
    """Yield the places that touch none of these boxes and routes."""
    for box in places:
        if not (any(map(box.touches, taken)) or (routes and covers(box.grown(2, 0), routes))):
            yield box


def _is_token(station: Station, key: int | MessageArrow) -> bool:
    """Return whether the note with this key names a message."""
    if isinstance(key, MessageArrow):
        return True
    if key == EARLIER or station.mark is None:
        return False
    return station.mark.notes[key].form in ("token", "request")


def _after(taken: list[Box], box: Box) -> Box:
    """Move a note to the right, past the other notes of its column."""
    while blocking := next(filter(box.touches, taken), None):
        box = box._replace(x=blocking.x + blocking.w + 1)
    return box
