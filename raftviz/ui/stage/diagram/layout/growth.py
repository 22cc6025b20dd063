"""What a diagram shows before its end.

The places are those of the whole diagram, so that nothing moves. The words tell only what has happened
at the present moment, and obey its secrecy.
"""

from collections.abc import Iterable, Iterator

import attrs

from raftviz.core.sim.history import Moment
from raftviz.core.sim.links.network import Flight
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.stage.diagram.events.messages import DUPLICATE, NOT_SENT
from raftviz.ui.stage.diagram.events.model import (
    Diagram,
    EventMark,
    LaneNote,
    LaneSign,
    MessageArrow,
)
from raftviz.ui.stage.diagram.events.visibility import shown_servers
from raftviz.ui.stage.diagram.layout.client_track import PlacedBar
from raftviz.ui.stage.diagram.layout.placement import PlacedArrow, PlacedItem, PlacedMark, Placement


def lanes_at(places: Placement, present: Moment) -> dict[int, float]:
    """Return the positions of the lanes that are visible at a moment."""
    scope = places.diagram.scope
    lanes = *scope.cited.clients, *shown_servers(scope.until(present))
    return {lane: y for lane, y in places.ys.items() if lane in lanes}


def shown_items(places: Placement, present: Moment) -> list[PlacedItem]:
    """Return the marks and arrows that are visible at a moment, in the order in which they begin."""
    seen = _as_seen(places, present)
    items: list[tuple[int, PlacedItem]] = [
        *((placed.mark.number, placed) for placed in _marks(places.marks, seen.marks, present)),
        *((placed.arrow.origin, placed) for placed in _arrows(places, seen, present)),
    ]
    return [item for _, item in sorted(items, key=lambda pair: pair[0])]


def signs_without_arrows(places: Placement, present: Moment) -> Iterator[tuple[Flight, Box]]:
    """Yield each message among rivals that has no arrow at a moment, with the signs of its sender."""
    items = shown_items(places, present)
    drawn = {it.arrow.flight.id for it in items if isinstance(it, PlacedArrow)}
    marks = [it for it in items if isinstance(it, PlacedMark)]
    for arrow in _as_seen(places, present).arrows:
        if (
            arrow.has_rivals
            and arrow.flight.id not in drawn
            and arrow.origin >= places.diagram.since
        ):
            own = [
                it
                for it in marks
                if it.mark.lane == arrow.flight.source and it.mark.number >= arrow.origin
            ]
            yield from ((arrow.flight, it.box) for it in own[:1])


def shown_starts(places: Placement, present: Moment) -> list[PlacedMark]:
    """Return the starting states of the lanes, as far as they are visible at a moment."""
    return [*_marks(places.starts, _as_seen(places, present).starts.values(), present)]


def shown_bars(places: Placement, present: Moment) -> list[PlacedBar]:
    """Return the bars of clients, with the events that have happened at a moment."""
    allowed = {(it.client, it.attempts[0].number): it for it in _as_seen(places, present).bars}
    bars = []
    for placed in places.bars:
        if seen := allowed.get((placed.bar.client, placed.bar.attempts[0].number)):
            past = {it.number: it for it in seen.events if it.number < present.count}
            xs = {past[it.number]: x for it, x in placed.xs.items() if it.number in past}
            words = {past[it.number]: box for it, box in placed.words.items() if it.number in past}
            bars.append(PlacedBar(seen, placed.y, xs, words))
    return bars


def _as_seen(places: Placement, present: Moment) -> Diagram:
    diagram = places.diagram
    if present.secrecy == diagram.scope.end.secrecy:
        return diagram
    seen = places.draft.seen_with(present.secrecy).diagram(
        diagram.since, joins_elections=diagram.joins_elections
    )
    return seen.crowded if diagram.is_crowded else seen


def _marks(
    whole: Iterable[PlacedMark], seen: Iterable[EventMark], present: Moment
) -> Iterator[PlacedMark]:
    allowed = {mark.spot: mark for mark in seen if mark.number < present.count}
    for placed in whole:
        if mark := allowed.get(placed.mark.spot):
            yield PlacedMark(mark, (*_signs(placed, mark),), (*_notes(placed, mark),), placed.box)


def _signs(placed: PlacedMark, seen: EventMark) -> Iterator[tuple[LaneSign, Box]]:
    """Yield the signs that may be seen, each at the place of the sign for the same thing."""
    allowed = {
        (sign.text, sign.kind, sign.indexes, sign.form == "struck"): sign for sign in seen.signs
    }
    for sign, box in placed.signs:
        if shown := allowed.get((sign.text, sign.kind, sign.indexes, sign.form == "struck")):
            yield shown, box


def _notes(placed: PlacedMark, seen: EventMark) -> Iterator[tuple[LaneNote, Box]]:
    allowed = [*seen.notes]
    for note, box in placed.notes:
        allowed.sort(key=lambda other: other.text != note.text)  # A bar can have another ticket.
        if shown := next((other for other in allowed if other.form == note.form), None):
            allowed.remove(shown)
            yield shown.shortened if note.text == note.short else shown, box


def _arrows(places: Placement, seen: Diagram, present: Moment) -> Iterator[PlacedArrow]:
    allowed = {arrow.flight.id: arrow for arrow in seen.arrows}
    for placed in places.arrows:
        arrow, shown = placed.arrow, allowed.get(placed.arrow.flight.id)
        if (
            shown is None
            or (arrow.noted_at if arrow.note == DUPLICATE else arrow.origin) >= present.count
        ):
            continue
        if _reveals_vote(arrow, seen, places.diagram, present):
            continue
        note = arrow.note
        if arrow.noted_at >= present.count:
            note = NOT_SENT if arrow.fate == "unsent" else ""
        if (shown.label, shown.term, note) == (arrow.label, arrow.term, arrow.note):
            yield placed
            continue
        arrow = attrs.evolve(arrow, label=shown.label, term=shown.term, note=note)
        yield attrs.evolve(
            placed,
            arrow=arrow,
            notes=tuple((arrow.token(seen.since), box) for _, box in placed.notes),
        )


def _reveals_vote(arrow: MessageArrow, seen: Diagram, whole: Diagram, present: Moment) -> bool:
    """Return whether the arrow of a rival's request would tell too early that it is granted."""
    if not arrow.has_rivals or arrow.is_response or arrow.note:
        return False
    hides_votes = seen is not whole and present.secrecy.question_hides_votes
    return hides_votes or (arrow.end or 0) >= present.count
