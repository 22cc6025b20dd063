"""Remove the labels that say nothing new from the diagrams of a dense story. All signs and arrows stay."""

from collections.abc import Sequence

import attrs

from raftviz.core.changes.change import SAVES
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.detection import kinds_of
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.units import NEVER
from raftviz.ui.stage.diagram.events.model import DOT, NETWORK, LaneNote
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.layout.folding import Column, Station

_MOST_LABELS = 12
"""Diagrams that are seen together are dense if they have more labels than this."""

_WITH_OWN_SYMBOL = {*SAVES, Kind.STEP_DOWN, Kind.KNOWN_COMMIT}
"""For these kinds of symbols, the first label explains the later ones."""


def drop_repeats(scopes: Sequence[DiagramScope], columns: Sequence[Sequence[Column]]) -> None:
    """Remove repeated labels from the columns of diagrams that are seen together.

    A label is repeated if the previous symbol of its kind has the same words, or if the diagram above
    has it on the same lane in the same sentence. The decision, the harm and the tickets keep theirs.
    """
    runs = [[station for column in run for station in column] for run in columns]
    count = sum(
        len(it.tokens) + len(it.mark.notes if it.mark else ())
        for stations in runs
        for it in stations
    )
    if count <= _MOST_LABELS or not (scopes[0].story.stops or scopes[0].story.is_staged):
        return
    above: list[object] = []
    for scope, stations in zip(scopes, runs, strict=True):
        own, previous = list[object](), dict[Kind, tuple[LaneNote, ...]]()
        for station in stations:
            (number, lane), mark, notes = station.spot, station.mark, _notes(station)
            labels = notes, [*station.tokens.values()], [it.lanes for it in station.outgoing]
            own.append(key := (scope.story.section_of(number), lane, mark and mark.kind, labels))
            is_above = key in above
            if is_above:
                above.remove(key)
            is_explained = mark and notes and previous.get(mark.kind) == notes
            has_symbol = mark and any(sign.kind in _WITH_OWN_SYMBOL for sign in mark.signs)
            # In a crowded diagram, a hint can be all that remains of a commit tick.
            is_hint = notes and notes[0].form == "hint"
            names_sign = is_hint and Kind.KNOWN_COMMIT not in kinds_of(scope.end.branch[number])
            if mark and notes and (has_symbol or names_sign):
                previous[mark.kind] = notes
            if _keeps_labels(station, scope):
                continue
            if is_above:
                station.tokens = {it: token for it, token in station.tokens.items() if it.note}
            if mark and (is_above or is_explained) and {*mark.signs} - {DOT}:
                kept = (it for it in mark.notes if it not in notes)
                station.mark = attrs.evolve(mark, notes=tuple(kept))
        above = own


def _notes(station: Station) -> tuple[LaneNote, ...]:
    """Return the notes of a station that can be removed."""
    notes = station.mark.notes if station.mark else ()
    return tuple(it for it in notes if it.form in ("words", "hint", "token"))


def _keeps_labels(station: Station, scope: DiagramScope) -> bool:
    """Return whether a station has the decision, an action or a harm."""
    number, lane = station.spot
    return (
        lane == NETWORK
        or number in (scope.focus, scope.story.awaited, *(it.event for it in scope.harms))
        or (isinstance(scope.end.branch[number].event, ActionPerformed) and not station.outgoing)
        or any(it.harmed_at < NEVER for it in _notes(station))
    )
