"""Give each broadcast its form, and divide a diagram into columns. A comb is one column."""

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Collection, Iterator
from itertools import pairwise

import attrs

from raftviz.core.sim.units import NEVER
from raftviz.raft.messages import carries_data
from raftviz.ui.stage.diagram.events.model import (
    NETWORK,
    TILE_FORMS,
    Diagram,
    EventMark,
    LaneNote,
    MessageArrow,
    Spot,
)

_MOST_OPEN = 6
"""The arrows of a broadcast with more requests would not be legible."""


@attrs.define(eq=False)
class Station:
    """What stands at one spot: a mark, the arrow that ends there, and the arrows that begin there."""

    spot: Spot
    mark: EventMark | None
    incoming: MessageArrow | None = None
    outgoing: list[MessageArrow] = attrs.Factory(list)
    tokens: dict[MessageArrow, LaneNote] = attrs.Factory(dict)
    counted: dict[int, MessageArrow] = attrs.Factory(dict)
    """The counted responses that end here, by sender."""
    is_refusal: bool = False
    """Whether it refuses a rival, whose request has no arrow."""

    @property
    def is_mixed(self) -> bool:
        """Whether requests with different contents begin here, such as a copy and a heartbeat."""
        return len({content_of(it) for it in self.outgoing if not it.is_response}) > 1

    @property
    def is_plain(self) -> bool:
        """Whether only a message ends here, so that its order among those on other lanes means nothing."""
        asks = any(not arrow.is_response for arrow in self.outgoing)
        is_reached = bool(self.incoming) or self.is_refusal
        return is_reached and not asks and not (self.mark and self.mark.is_result)


Column = list[Station]
"""A station, and the branches of its comb."""


def key_broadcasts(diagram: Diagram) -> tuple[set[int], set[int]]:
    """Return the broadcasts that fold last: the decisive one, and the first one."""
    focus = diagram.scope.focus
    decisive = {it.broadcast for it in diagram.arrows if focus is not None and it.end == focus}
    if diagram.scope.cited:
        decisive = {*sorted(arrow.broadcast for arrow in diagram.arrows)[-1:]}
    begun = (arrow.broadcast for arrow in diagram.arrows if arrow.broadcast >= diagram.since)
    return decisive, {*sorted(begun)[:1]}


def _legible(diagram: Diagram) -> dict[int, int]:
    """Return the broadcasts that can be open, because no other one crosses them before their result.

    Each has the event in which the next broadcast begins. Later responses come too late to count.
    """
    arrows = defaultdict[int, list[MessageArrow]](list)
    for arrow in diagram.arrows:
        if arrow.end is not None and not (arrow.note or arrow.is_implied) and min(arrow.lanes) > 0:
            arrows[arrow.broadcast].append(arrow)
    results = {mark.spot for mark in diagram.marks if mark.is_result}
    legible, busy_until = {}, -1
    for origin, following in pairwise([*sorted(arrows), NEVER]):
        own = arrows[origin]
        requests = [arrow.end or 0 for arrow in own if not arrow.is_response]
        counted = [arrow.end or 0 for arrow in own if arrow.goal in results]
        last = max([*requests, min(counted, default=max(arrow.end or 0 for arrow in own))])
        is_clear = len(requests) <= _MOST_OPEN and not own[0].has_rivals
        if busy_until <= origin and last <= following and is_clear:
            # Beside a branch in which a response is lost, one without an arrow would seem lost, too.
            legible[origin] = following if diagram.scope.fork is None else NEVER
        busy_until = max([busy_until, *requests])
    return legible


def columns_of(diagram: Diagram, wanted_open: Collection[int], *, is_tight: bool) -> list[Column]:
    """Return the columns of a diagram in which these broadcasts are open, and all others are folded."""
    legible = _legible(diagram) if wanted_open else {}
    opened = {at: end for at, end in legible.items() if at in wanted_open}
    scope, columns, section = diagram.scope, list[Column](), 0
    combs: dict[Spot, Column] = {}  # those that can still grow, by their heads
    last_events: dict[int, Spot] = {}  # for each lane
    for station in _stations(diagram, opened, is_tight=is_tight):
        _name_receivers(station, diagram)
        (number, lane), arrow = station.spot, station.incoming
        is_named = number in (scope.focus, scope.story.awaited)
        passes_fork = any(first < (scope.fork or 0) <= number for first, _ in combs)
        is_border = is_named or passes_fork or section != scope.story.section_of(number)
        comb = combs.get(arrow.start) if arrow and _can_fold(arrow, opened) else None
        if is_border or not station.is_plain:
            combs, section = {station.spot: [station]}, scope.story.section_of(number)
            columns.append(combs[station.spot])
        elif comb and last_events.get(lane, comb[0].spot) <= comb[0].spot:
            comb.append(station)
        else:
            columns.append([station])
        if station.mark or not (arrow and arrow.has_rivals):
            last_events[lane] = station.spot
    return columns


def _can_fold(arrow: MessageArrow, opened: Collection[int]) -> bool:
    is_usual = not (arrow.is_response or arrow.note) and min(arrow.lanes) > 0
    return is_usual and arrow.broadcast not in opened


def _stations(diagram: Diagram, opened: dict[int, int], *, is_tight: bool) -> Iterator[Station]:
    """Return the stations of a diagram in order, each with those of its arrows that are drawn."""
    marks = {mark.spot: _shortened(mark) if is_tight else mark for mark in diagram.marks}
    tiled = {
        mark.spot for mark in diagram.marks if any(sign.form in TILE_FORMS for sign in mark.signs)
    }
    # Tiles show what a broadcast carries: at its origin, or in a tight diagram also at a receiver.
    evident = tiled | {arrow.start for arrow in diagram.arrows if is_tight and arrow.goal in tiled}
    refusals = {it.goal for it in diagram.arrows if it.is_implied and not it.is_response}
    stations = {it: Station(it, marks.get(it), is_refusal=it in refusals) for it in diagram.spots}
    answers = {arrow.goal for arrow in diagram.arrows if not arrow.is_response}
    heads = _counted_heads(diagram)
    for arrow in (it for it in diagram.arrows if it in heads or not it.is_implied):
        if arrow.is_passing(diagram.since):
            continue
        start, goal = stations.get(arrow.start), stations.get(arrow.goal) if arrow.goal else None
        is_open = (arrow.end or 0) <= opened.get(arrow.broadcast, -1)
        if head := heads.get(arrow):
            stations[head].counted[arrow.flight.source] = arrow
        elif not (is_open or arrow.falls_short) and _is_implied(arrow, diagram, answers, goal):
            continue
        if goal and head in (None, goal.spot):
            goal.incoming = arrow
        if start:
            start.outgoing.append(arrow)
        has_sign = head and arrow.start in answers and start and start.mark
        if start is None or arrow.note or (not has_sign and _needs_token(arrow, evident, diagram)):
            _add_token(arrow, start or goal, diagram.since)
    return (it for it in stations.values() if it.mark or it.incoming or it.outgoing)


def _counted_heads(diagram: Diagram) -> dict[MessageArrow, Spot]:
    """Return the spot at which the arrow of each counted response ends.

    The arrow ends at the result, unless it would then pass a fault or another event of its
    receiver.
    """
    scope, heads = diagram.scope, {}
    results = {arrival: mark for mark in reversed(diagram.marks) for arrival in mark.counted}
    busy = sorted({*(it.spot for it in diagram.marks), *(it.start for it in diagram.arrows)})
    for arrow in diagram.arrows:
        if arrow.arrival and arrow.goal and (result := results.get(arrow.arrival)):
            first, last = arrow.goal[0], result.number
            passed = busy[bisect_left(busy, (first, 0)) : bisect_left(busy, (last, 0))]
            stays = (
                arrow.origin < diagram.since
                or any(lane == arrow.flight.source and at > first for at, lane in result.counted)
                or any(lane in (NETWORK, result.lane) for _, lane in passed)
                or scope.story.section_of(first) != scope.story.section_of(last)
                or first < (scope.fork or 0) <= last
            )
            heads[arrow] = arrow.goal if stays else result.spot
    return heads


def _is_implied(
    arrow: MessageArrow, diagram: Diagram, answers: set[Spot | None], goal: Station | None
) -> bool:
    """Return whether an uncounted response needs no arrow, because its sender's sign is enough."""
    if not arrow.is_response or arrow.fate != "arrived" or arrow.note or goal is None:
        return False
    if (
        arrow.origin < diagram.since
        or arrow.end == diagram.scope.focus
        or arrow.end in diagram.scope.cited
    ):
        return False
    end = diagram.scope.end
    if end.history.is_recording and not end.branch[goal.spot[0]].because:
        return False  # Without a reason, it is unknown whether the response was counted.
    has_sign = arrow.start in answers or arrow.broadcast >= diagram.since
    return has_sign and (goal.mark is None or goal.mark.is_result)


def _shortened(mark: EventMark) -> EventMark:
    notes = tuple(note.shortened for note in mark.notes)
    return mark if notes == mark.notes else attrs.evolve(mark, notes=notes)


def _needs_token(arrow: MessageArrow, evident: set[Spot], diagram: Diagram) -> bool:
    """Return False if a sign says what a message contains, or if the next page does.

    A run's pages are cut without the labels of messages in flight, so a crowded last page omits them too.
    """
    scope = diagram.scope
    if arrow.fate == "flying" and (scope.continues or (scope.changes and diagram.is_crowded)):
        return False
    if arrow.is_response:
        return arrow.broadcast < diagram.since or arrow.broadcast == arrow.origin
    if arrow.has_rivals:
        return False  # The mark of the candidate has the token.
    is_evident = arrow.start in evident and carries_data(arrow.flight.message)
    return not is_evident or arrow.end in (None, scope.focus)


def _add_token(arrow: MessageArrow, station: Station | None, since: int) -> None:
    """Label an arrow. Alike requests of a broadcast share the token that says most."""
    assert station is not None

    def is_usual(other: MessageArrow) -> bool:
        return (
            content_of(other) == content_of(arrow)
            and other.start == station.spot
            and not (other.note or other.is_response or other.end is None)
        )

    for other in [*filter(is_usual, station.tokens)] if is_usual(arrow) else ():
        if len(other.label) >= len(arrow.label):
            return
        del station.tokens[other]
    if (token := arrow.token(since)).text and token not in station.tokens.values():
        station.tokens[arrow] = token


def _name_receivers(station: Station, diagram: Diagram) -> None:
    """If the requests of a broadcast differ, add the names of the receivers to their labels."""
    for arrow, token in station.tokens.items() if station.is_mixed else ():
        if arrow in station.outgoing and not arrow.is_response:
            sharing = (
                it.flight.target
                for it in station.outgoing
                if (content_of(it), it.token(diagram.since).text.removeprefix(it.label))
                == (content_of(arrow), token.text.removeprefix(arrow.label))
            )
            names = ", ".join(map(diagram.scope.end.naming.name, sorted({*sharing})))
            station.tokens[arrow] = token._replace(text=f"{token.text} → {names}")


def content_of(request: MessageArrow) -> tuple[type, bool]:
    """Return what requests with one token have in common. A heartbeat must not be labelled as a copy."""
    return type(request.flight.message), carries_data(request.flight.message)
