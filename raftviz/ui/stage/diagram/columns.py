"""Give each event its horizontal position: by order, and with the room that its symbol and its token need.

Two diagrams share the borders of their sentences, their focus, and the events that happen in both.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher
from itertools import groupby

import attrs

from raftviz.ui.stage.diagram.model import Diagram, MessageArrow, lane_of
from raftviz.ui.stage.diagram.sizes import DiagramSizes

_MOST_STRETCH = 2.5
"""A diagram with few events is stretched at most by this factor, so that its arrows stay steep."""

LOOSER, TIGHTEST = (1.0, 0.75), 0.55
"""The shares of their width that labels get on their own lane, in the order of the attempts."""

_PAST_SHARE = 1 / 3
"""The past gets more of the width only if its labels are tight, and if the story does not need the room."""


@attrs.frozen
class Columns:
    """For each diagram, the positions of its events. ``borders`` are the ends of the past and of each sentence."""

    positions: tuple[dict[int, float], ...]
    borders: tuple[float, ...]


class _Track:
    """Places the events of one diagram from left to right. Labels get ``looseness`` times their width."""

    def __init__(self, diagram: Diagram, sizes: DiagramSizes, looseness: float) -> None:
        self.scope = diagram.scope
        self.sections = {
            section: [*events] for section, events in groupby(diagram.events, self.scope.section_of)
        }
        self._sizes, self._looseness = sizes, looseness
        self._marks = {mark.number: mark for mark in diagram.marks}
        self._arrivals = {arrow.end: arrow for arrow in diagram.arrows}
        self._open = {arrow.origin: arrow for arrow in diagram.arrows if arrow.end is None}
        self._halves = {number: self._half_widths(number) for number in diagram.events}
        self.positions: dict[int, float] = {}
        self._reached: dict[tuple[int, int], float] = {}
        self.last = self.right = self.overhang = 0.0
        self._symbol_ends = defaultdict[int, float](lambda: 1.2 * sizes.font)
        self._word_ends = defaultdict[int, float](float)

    def lane(self, number: int) -> int:
        return lane_of(self.scope.end.branch[number].part)

    def signature(self, number: int) -> tuple[object, ...]:
        """Return a value that is equal if the other run has the same event."""
        mark, arrow = self._marks.get(number), self._arrivals.get(number)
        return self.lane(number), (
            arrow.lanes,
            type(arrow.flight.message),
        ) if arrow else mark and mark.kind

    def _half_widths(self, number: int) -> tuple[float, float]:
        mark = self._marks.get(number)
        words = self._sizes.words(mark.words).w * self._looseness if mark and mark.words else 0
        return self._sizes.symbol(mark).w / 2, words / 2

    def _length(self, arrow: MessageArrow) -> float:
        face = self._sizes.token(arrow, self.scope)
        return (2 * face.half_w * self._looseness if face else 0) + 0.6 * self._sizes.font

    def earliest(self, number: int, border: float) -> float:
        (symbol, words), lane, font = self._halves[number], self.lane(number), self._sizes.font
        x = max(self.last + 0.15 * font, border + 0.9 * font, self._symbol_ends[lane] + symbol)
        if words:
            x = max(x, self._word_ends[lane] + words)
        if arrow := self._arrivals.get(number):
            # The tokens of a message and its duplicate must fit side by side.
            start = self._reached.get((arrow.origin, lane), self.positions[arrow.origin])
            x = max(
                x,
                start + self._length(arrow) * (1.5 if start > self.positions[arrow.origin] else 1),
            )
        return x

    def put(self, number: int, x: float) -> None:
        (symbol, words), lane, font = self._halves[number], self.lane(number), self._sizes.font
        self.positions[number] = self.last = x
        if (arrow := self._arrivals.get(number)) and lane:
            self._reached[arrow.origin, lane] = x
        self._symbol_ends[lane] = x + symbol + 0.3 * font
        if words:
            self._word_ends[lane] = x + words + 0.4 * font
        self.right = max(self.right, x + (2.4 if number == self.scope.focus else 0.9) * font)
        stub = self._length(self._open[number]) / self._looseness if number in self._open else 0
        self.overhang = max(self.overhang, x + max(symbol, words / 2, stub))


def columns_of(
    diagrams: Sequence[Diagram], left: float, right: float, sizes: DiagramSizes, looseness: float
) -> Columns | None:
    """Return the positions between two edges, or None if the events need more room."""
    tracks = [_Track(diagram, sizes, looseness) for diagram in diagrams]
    borders: list[float] = []
    border, is_cut = 0.0, any(diagram.is_cut for diagram in diagrams)
    for section in range(max(1, *(len(track.scope.stops) for track in tracks))):
        columns = [*_aligned(tracks, section)]
        for column in columns:
            x = max(track.earliest(number, border) for track, number in column)
            for track, number in column:
                track.put(number, max(x, _after_delay(track, number, tracks, sizes)))
        has_number = section > 0 and (bool(columns) or not is_cut)
        border = max(border + 1.8 * sizes.font * has_number, *(track.right for track in tracks))
        borders.append(border)
        if border > right - left:
            return None
    borders[-1] = needed = max(1.0, border, *(track.overhang for track in tracks))
    room, past = right - left, borders[0] if borders[1:] else 0.0
    has_spare_room = looseness < 1 and past + 1.5 * (needed - past) <= room
    # Without causes, the past has only the decided message and its majority, which must stay.
    if past > room * _PAST_SHARE and diagrams[0].has_causes and not has_spare_room:
        return None
    if (told := tracks[0].sections.get(1)) and told[0] == tracks[0].scope.focus:
        past = tracks[0].positions[told[0]]
    past_room = max(past, min(past * min(room / needed, _MOST_STRETCH), room * _PAST_SHARE))
    stretch = min((room - past_room) / max(1.0, needed - past), _MOST_STRETCH)
    if stretch < 1:
        return None

    def scaled(x: float) -> float:
        return left + (x * past_room / past if x < past else past_room + (x - past) * stretch)

    positions = ({at: scaled(x) for at, x in track.positions.items()} for track in tracks)
    return Columns(tuple(positions), (*map(scaled, borders[:-1]), right))


def _after_delay(track: _Track, number: int, tracks: list[_Track], sizes: DiagramSizes) -> float:
    """Return where the delayed event of the first run can stand: clearly right of that of the second run."""
    if track is not tracks[0] or number != track.scope.awaited or tracks[-1].scope.awaited is None:
        return 0.0
    return tracks[-1].positions.get(tracks[-1].scope.awaited, 0.0) + 6 * sizes.font


def _aligned(tracks: list[_Track], section: int) -> Iterator[list[tuple[_Track, int]]]:
    """Yield the events of a section in order. Events that are yielded together share their position."""
    lists = [track.sections.get(section, []) for track in tracks]
    focus = tracks[0].scope.focus
    shared = -1 if focus is None else focus
    for number in sorted({at for events in lists for at in events if at <= shared}):
        yield [
            (track, number) for track, events in zip(tracks, lists, strict=True) if number in events
        ]
    upper, lower = ([(tracks[side], at) for at in lists[side] if at > shared] for side in (0, -1))
    if len(tracks) == 1 or tracks[0].scope.awaited is not None:
        yield from ([event] for event in dict.fromkeys((*lower, *upper)))
        return
    one, other = ([track.signature(at) for track, at in events] for events in (upper, lower))
    for tag, start, stop, other_start, other_stop in SequenceMatcher(
        None, one, other
    ).get_opcodes():
        above, below = upper[start:stop], lower[other_start:other_stop]
        if tag == "equal":
            yield from map(list, zip(above, below, strict=True))
        else:
            yield from ([event] for event in (*above, *below))
