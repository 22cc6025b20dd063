"""Route the arrows between the placed stations, and move each note to the best of its free places."""

from collections.abc import Iterator, Mapping
from itertools import pairwise
from math import copysign, dist

import attrs

from raftviz.ui.base.theme.geometry import Box, LineSegment
from raftviz.ui.base.theme.primitives import Point
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.diagram.events.model import (
    NETWORK,
    EventMark,
    LaneNote,
    LaneSign,
    MessageArrow,
    Spot,
)
from raftviz.ui.stage.diagram.layout.counted_lines import Route, arches, continuation, covers
from raftviz.ui.stage.diagram.layout.folding import content_of
from raftviz.ui.stage.diagram.layout.sizes import ROOMY_PITCH, SIGN_HEIGHT, DiagramSizes
from raftviz.ui.stage.diagram.layout.track import (
    CROSS_WIDTH,
    EARLIER,
    STUB_WIDTH,
    PlacedStation,
    Track,
    is_bold,
    note_places,
)

_LONG_ARROW = 5
"""A delayed arrow that is longer than this number of text sizes runs along its sender's lane first."""

_CROSS_DISTANCE = 0.48
"""A lost message ends this number of text sizes before the lane of its receiver."""

_CROSS_SHIFTS = 0, -0.8, 0.8, -1.6, 1.6
"""A cross can move sideways by these numbers of text sizes."""

_AT_MARK_COST, _COVER_COST = 1.6, 4
"""The costs of a token that stays at its mark instead of its arrow, and of a note on another message's arrow."""


@attrs.frozen
class PlacedMark:
    """A mark with the places of its signs and notes."""

    mark: EventMark
    signs: tuple[tuple[LaneSign, Box], ...]
    notes: tuple[tuple[LaneNote, Box], ...]
    box: Box


@attrs.frozen
class PlacedArrow:
    """An arrow or a branch with its corners. It ``is_pale`` if it has no effect."""

    arrow: MessageArrow
    path: tuple[Point, ...]
    notes: tuple[tuple[LaneNote, Box], ...]
    is_branch: bool
    is_pale: bool

    @property
    def box(self) -> Box:
        """The rectangle of its token, or else of its line."""
        return self.notes[0][1] if self.notes else LineSegment(*self.path[0], *self.path[-1]).box


@attrs.frozen
class CountLink:
    """A line from the arrival of a counted response to the later ``result`` that counts it."""

    result: Spot
    arrival: Spot
    path: Route


@attrs.frozen
class CountStub:
    """A short arrow into a result, for the counted responses that arrived before the diagram begins."""

    label: Box
    path: Route


PlacedItem = PlacedMark | PlacedArrow


class Placement:
    """The places of a diagram's parts in an ``area``. ``xs`` has those of its events, and ``ys`` of its lanes."""

    def __init__(
        self,
        draft: DiagramDraft,
        track: Track,
        ys: Mapping[int, float],
        area: Box,
        sizes: DiagramSizes,
    ) -> None:
        """Route the arrows between the stations of a finished track, and then improve the places of the notes."""
        self.draft, self.diagram, self.ys, self.area, self.sizes = (
            draft,
            track.diagram,
            ys,
            area,
            sizes,
        )
        self.edge, self._stations, self._clients = track.edge, track.placed, track.clients
        self.bars = track.clients.bars
        self._pitch = min((below - above for above, below in pairwise(ys.values())), default=area.h)
        events = [
            placed
            for placed in track.placed.values()
            if placed.station.spot[0] >= self.diagram.since
        ]
        self.xs = {
            placed.station.spot[0]: placed.signs[0].at(0.5, 0)[0] for placed in reversed(events)
        }
        drawn = {
            arrow
            for placed in events
            for arrow in (placed.station.incoming, *placed.station.outgoing)
        }
        self._counted = {
            arrow: placed.routes[lane]
            for placed in events
            for lane, arrow in placed.station.counted.items()
        }
        self._paths: dict[MessageArrow, tuple[Point, ...]] = {}
        for arrow in (
            it for it in self.diagram.arrows if it in drawn or it.is_passing(self.diagram.since)
        ):
            self._paths[arrow] = self._counted.get(arrow) or self._path(arrow)
        self.links = [*self._links(events)]
        self.stubs = {
            placed.station.spot: CountStub(placed.notes[EARLIER], placed.routes[EARLIER])
            for placed in events
            if EARLIER in placed.routes
        }
        self._uncover_crosses()
        self._routes = [route for placed in events for route in placed.routes.values()]
        self._routes += (link.path for link in self.links)
        self._open_ends = [path[-1] for it, path in self._paths.items() if it.fate != "arrived"]
        self._lines = [
            (arrow, line)
            for arrow, path in self._paths.items()
            for line in pairwise(path[:2] if self._is_branch(arrow) else path)
        ]
        for placed in events:
            self._improve_tokens(placed)
        for placed in reversed(events):
            self._improve_notes(placed)
        marks = [
            _placed_mark(it, mark) for it in track.placed.values() if (mark := it.station.mark)
        ]
        self.starts = [placed for placed in marks if placed.mark.number < self.diagram.since]
        self.marks = marks[len(self.starts) :]
        tokens = {
            arrow: ((token, it.notes[arrow]),)
            for it in events
            for arrow, token in it.station.tokens.items()
        }
        self.arrows = [
            PlacedArrow(
                arrow, path, tokens.get(arrow, ()), self._is_branch(arrow), self._is_pale(arrow)
            )
            for arrow, path in self._paths.items()
        ]

    def _links(self, events: list[PlacedStation]) -> Iterator[CountLink]:
        routes = {arrow.arrival: route for arrow, route in self._counted.items()}
        for placed in events:
            spot, mark = placed.station.spot, placed.station.mark
            for number, lane in mark.counted if mark else ():
                route = routes.get((number, lane))
                if route and route is not placed.routes.get(lane):
                    yield CountLink(spot, (number, lane), self._continued(route, placed, events))

    def _continued(self, route: Route, result: PlacedStation, events: list[PlacedStation]) -> Route:
        """Return the way from a response's arrival to its result. It must not seem to come from a sign."""
        along = continuation(route, result.signs[0], self.sizes.font)
        lane, left, right = result.station.spot[1], along[1][0], result.box.x
        own = (it for it in events if it.station.spot[1] == lane and it.station.mark)
        if not any(left < it.box.x < right and it.box.w > 2 * it.box.h for it in own):
            return along
        choices = arches(along, self.sizes.font, self._pitch)
        return next((it for it in choices if not _is_covered(it[1:], result, events)), along)

    def _is_branch(self, arrow: MessageArrow) -> bool:
        goal = self._stations.get(arrow.goal) if arrow.goal else None
        return goal is not None and goal.trunk is not None

    def _is_pale(self, arrow: MessageArrow) -> bool:
        """Return whether a message is lost, or is a response that comes after the result of its broadcast."""
        if arrow.goal is None or not arrow.is_response or arrow.fate == "lost":
            return arrow.fate == "lost"
        if arrow in self._counted:
            return False
        earlier = (
            it.goal
            for it in self._paths
            if it.broadcast == arrow.broadcast and it.goal and it.goal < arrow.goal
        )
        marks = (self._stations[spot].station.mark for spot in earlier if spot in self._stations)
        return self._stations[arrow.goal].station.mark is None and any(
            mark and mark.is_result for mark in marks
        )

    def _is_among_responses(self, lost: MessageArrow) -> bool:
        """Return whether a cross at the receiver could lie on the arrow of a response that has arrived."""
        others = (arrow for it in self._stations.values() for arrow in it.station.outgoing)
        return any(
            it.is_response and it.fate == "arrived" and it.broadcast == lost.broadcast
            for it in others
        )

    def _is_free(self, point: Point) -> bool:
        """Return whether a cross at a point between two lanes covers no note."""
        radius = CROSS_WIDTH * self.sizes.font / 2
        notes = (box for it in self._stations.values() for box in it.notes.values())
        return not any(map(Box.around(*point, radius, radius).touches, notes))

    def _has_room(self, lost: MessageArrow, point: Point) -> bool:
        """Return whether the cross of a message at a point keeps clear of notes and of other crosses."""
        crosses = (path[-1] for it, path in self._paths.items() if it.fate == "lost" and it != lost)
        least = 1.5 * CROSS_WIDTH * self.sizes.font
        return self._is_free(point) and all(dist(it, point) > least for it in crosses)

    def _lies_on_arrow(self, point: Point) -> bool:
        """Return whether a cross at a point would seem to stop a message that is not lost."""
        radius = CROSS_WIDTH * self.sizes.font / 2
        others = (path for arrow, path in self._paths.items() if arrow.fate != "lost")
        paths = (*others, *(it.path for it in self.links), *(it.path for it in self.stubs.values()))
        return covers(Box.around(*point, radius, radius), paths)

    def _uncover_crosses(self) -> None:
        """If a lost message's cross lies on a note or on another arrow, move it to the nearest free place."""
        radius = CROSS_WIDTH * self.sizes.font / 2
        signs = [it.box for it in self._stations.values() if it.station.mark]
        for arrow in [it for it in self._paths if it.fate == "lost"]:
            tip = self._paths[arrow][-1]
            if self._is_free(tip) and not self._lies_on_arrow(tip):
                continue
            paths = [
                path
                for path in self._other_paths(arrow)
                if self._has_room(arrow, path[-1])
                and not any(map(Box.around(*path[-1], radius, radius).touches, signs))
            ]
            clear = [path for path in paths if not self._lies_on_arrow(path[-1])]
            if clear or (paths and not self._is_free(tip)):
                self._paths[arrow] = (clear or paths)[0]

    def _other_paths(self, lost: MessageArrow) -> Iterator[tuple[Point, ...]]:
        """Yield the paths of a lost message that end earlier or to the side, but pass no fault."""
        borders = [it.box.at(0.5, 0)[0] for at, it in self._stations.items() if at[1] == NETWORK]
        for *corners, (x, y) in self._paths[lost], self._path(lost, ends_early=True):
            left = max([corners[-1][0], *(it for it in borders if it <= x)])
            right = min([self.area.x + self.area.w, *(it for it in borders if it > x)])
            xs = (x + shift * self.sizes.font for shift in _CROSS_SHIFTS)
            yield from ((*corners, (it, y)) for it in xs if it == x or left < it < right)

    def _path(self, arrow: MessageArrow, *, ends_early: bool = False) -> tuple[Point, ...]:
        """Return the corners of an arrow. The arrow of a message that has not arrived ends before the receiver."""
        font, (y, goal_y) = self.sizes.font, (self.ys[lane] for lane in arrow.lanes)
        toward, half = copysign(font, goal_y - y), copysign(self._pitch / 2, goal_y - y)
        # An earlier message begins where the starting states end. A delayed one is older than they are.
        x = self.area.x - 0.6 * font if arrow.note else self.edge
        if arrow.origin >= self.diagram.since:
            origin = self._stations[arrow.start]
            x = origin.box.at(1, 0)[0] - 0.3 * font if arrow.is_response else origin.out
        if arrow.goal is None:
            # In an answer, later results can have their words at the receiver.
            scope = self.diagram.scope
            present = max(self.xs.values(), default=x) + STUB_WIDTH * font / 2
            is_delayed = arrow.note and present - x > _LONG_ARROW * font
            if arrow.fate == "flying" and (is_delayed or scope.continues):
                # Near its receiver, a delayed message would seem to have arrived.
                edge = self.area.x + self.area.w - 0.3 * font
                right = edge if scope.continues else min(present, edge)
                level = y + half if arrow.note else goal_y - half
                return (x, y), (x + 0.6 * font, level), (right, level)
            short = min(abs(half) / font, 2.4) if scope.cited else 0.9
            # With the clock, a message travels until the present, so it is as slanted as the others.
            travels = arrow.fate == "flying" and not (
                arrow.note or scope.cited or scope.end.network.is_whiteboard
            )
            right = max([x + STUB_WIDTH * font, *(self.xs.values() if travels else ())])
            # Just before a sign, the message would seem to have caused it.
            if any(
                it.station.mark and it.box.grown(font, 0).contains(right, goal_y)
                for it in self._stations.values()
            ):
                short = max(short, abs(half) / font)
            return (x, y), (
                right,
                y + half if arrow.fate == "unsent" else goal_y - short * toward,
            )
        goal = self._stations[arrow.goal]
        first = goal.signs[0]
        if arrow.fate == "lost":
            shift = (
                -CROSS_WIDTH * font if goal.station.mark and goal.station.mark.signs else first.w
            )
            tip = first.x + shift / 2, goal_y - (half if ends_early else _CROSS_DISTANCE * toward)
            early = tip[0], y + half
            is_movable = (
                arrow.is_response and not self.diagram.scope.cited.steps
            )  # A step has its number there.
            if is_movable and self._is_among_responses(arrow) and self._has_room(arrow, early):
                return (x, y), early
        elif goal.trunk is not None:
            tip = first.x, goal_y - 0.25 * toward
        else:
            tip = first.x + min(first.w / 2, 0.35 * font), goal_y - copysign(0.45 * first.h, toward)
        if goal.trunk is not None:
            bend = (x, tip[1] - 0.7 * toward), (x + 0.1 * font, tip[1] - 0.42 * toward)
            return (x, y), *bend, (x + 0.35 * font, tip[1] - 0.22 * toward), tip
        if (arrow.note or x == self.edge) and tip[0] - x > _LONG_ARROW * font:
            return (x, y), (x + 0.6 * font, y + half), (tip[0] - 0.8 * font, y + half), tip
        return (x, y), tip

    def _improve_tokens(self, placed: PlacedStation) -> None:
        """Move the labels of single arrows onto the arrows, or beside those still in flight."""
        is_mixed, y = placed.station.is_mixed, placed.box.y
        # The longest arrow chooses first, because it leaves the others their only places.
        for arrow in sorted(placed.station.tokens, key=lambda it: -abs(self.ys[it.lanes[1]] - y)):
            path, token = self._paths.get(arrow, ()), placed.notes[arrow]
            is_long, is_branch = len(path) > 2, self._is_branch(arrow)
            has_rows = self._pitch >= ROOMY_PITCH * self.sizes.font
            if arrow.fate == "flying" and not is_long and has_rows:
                choices = [*self._beside(path, token)]
            elif (arrow.goal or is_long) and arrow not in self._counted:
                boxes = self._along(path[:2] if is_branch else path, token)
                choices = [
                    (min(0.2 * order, _AT_MARK_COST), box) for order, box in enumerate(boxes)
                ]
            else:
                continue
            stays = -1 if is_branch and not is_mixed else _AT_MARK_COST + 0.1
            self._choose(placed, arrow, [*choices, (stays, token)])

    def _beside(self, stub: tuple[Point, ...], token: Box) -> Iterator[tuple[float, Box]]:
        """Yield a cost and a box for each position of a label beside the arrow ``stub``."""
        line = LineSegment(*stub[0], *stub[1])
        nearest = (SIGN_HEIGHT * self.sizes.font + token.h) / 2 + 1
        last = self.area.x + self.area.w - token.w - 1
        for cost, distance in (0, self._pitch / 2), (1, nearest), (1.5, 0.62 * self._pitch):
            x, y = line.at(distance / abs(line.y2 - line.y1))
            x += (line.x2 - line.x1) * token.h / 2 / abs(line.y2 - line.y1)
            yield cost, Box(min(x + self.sizes.font / 2, last), y - token.h / 2, token.w, token.h)

    def _along(self, path: tuple[Point, ...], token: Box) -> Iterator[Box]:
        if path[2:]:
            right, y = path[2]
            last, first = right - token.w / 2, path[1][0] + token.w / 2
            centers = [(last + part * (first - last), y) for part in (0, 0.25, 0.5, 0.75, 1)]
        else:
            line = LineSegment(*path[0], *path[1])
            gaps = abs(line.y2 - line.y1) / self._pitch
            centers = [line.at((gap + 0.5) / gaps) for gap in range(max(1, round(gaps)))]
        for x, y in centers:
            yield from (
                Box.around(x + shift * token.w, y, token.w / 2, token.h / 2)
                for shift in ((0,) if path[2:] else (0, -0.35, 0.35, -0.48, 0.48))
            )

    def _improve_notes(self, placed: PlacedStation) -> None:
        """Move the notes of a mark near its middle, and above it, unless they would cover an arrow there."""
        mark, (x, y) = placed.station.mark, placed.box.at(0.5, 0.5)
        if mark is None or mark.lane == NETWORK:
            return
        for index, note in enumerate(mark.notes):
            if self._clients.tells(mark, note):
                continue
            room = self.sizes.note(note, bold=is_bold(mark, self.diagram.scope))
            places = note_places(placed, room, self.ys, self.sizes.font)
            if note.form == "ticket":
                places = (box for box in places if box.at(0.5, 0)[0] >= placed.box.x)
            best = x + room.w / 4 if note.form == "ticket" else x
            costs = (
                (2 * abs(box.at(0.5, 0)[0] - best) / box.w + (0.5 if box.y > y else 0.0), box)
                for box in places
            )
            self._choose(
                placed,
                index,
                [(cost + 1 if self._strays(box, placed) else cost, box) for cost, box in costs],
            )

    def _strays(self, note: Box, placed: PlacedStation) -> bool:
        """Return whether a result's note is nearer to another mark than to the result."""
        x, station = note.at(0.5, 0)[0], placed.station
        distance = placed.box.distances(x, 0)[0]
        return bool(distance and station.mark and station.mark.is_result) and any(
            it.box.x - x < distance and x - it.box.x - it.box.w < distance
            for (_, lane), it in self._stations.items()
            if lane == station.spot[1] and it.station.mark
        )

    def _choose(
        self, placed: PlacedStation, key: int | MessageArrow, choices: list[tuple[float, Box]]
    ) -> None:
        """Move a note to the cheapest free place. If none is free, it stays where the track has put it."""
        left, right = min(box.x for _, box in choices), max(box.x + box.w for _, box in choices)
        own, margin = placed.notes.get(key), 0.55 * self.sizes.font
        notes = (
            box
            for other in self._stations.values()
            for box in other.notes.values()
            if box is not own
        )
        taken = [
            box.grown(margin, 0)
            for box in notes
            if box.x - margin < right and box.x + box.w + margin > left
        ]
        radius = CROSS_WIDTH * self.sizes.font / 2
        taken += (Box.around(*tip, radius, radius) for tip in self._open_ends)
        kind = (key.broadcast, content_of(key)) if isinstance(key, MessageArrow) else None
        lines = [
            line
            for arrow, line in self._lines
            if line[0][0] < right and line[1][0] > left
            if (arrow.broadcast, content_of(arrow)) != kind
        ]
        routes = [route for route in self._routes if route[0][0] < right and route[-1][0] > left]
        rated = [
            (cost + _COVER_COST * min(3, sum(box.meets(*line) for line in lines)), box)
            for cost, box in choices
            if self.area.x <= box.x <= self.area.x + self.area.w - box.w
            and not any(map(box.touches, taken))
            and not covers(box.grown(2, 0), routes)
        ]
        if rated and (own or min(rated)[0] < 2):
            placed.notes[key] = min(rated)[1]


def _is_covered(route: Route, result: PlacedStation, events: list[PlacedStation]) -> bool:
    """Return whether any note, or any sign except that of ``result``, covers a route."""
    notes = (box for placed in events for box in placed.notes.values())
    others = (it for it in events if it is not result and it.station.mark)
    signs = (box for placed in others if placed.station.spot[1] != NETWORK for box in placed.signs)
    return any(covers(box, [route]) for box in (*notes, *signs))


def _placed_mark(placed: PlacedStation, mark: EventMark) -> PlacedMark:
    notes = (
        (note, placed.notes[index])
        for index, note in enumerate(mark.notes)
        if index in placed.notes
    )
    return PlacedMark(
        mark, tuple(zip(mark.signs, placed.signs, strict=False)), tuple(notes), placed.box
    )
