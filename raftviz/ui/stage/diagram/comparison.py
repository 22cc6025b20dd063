"""Prepare two runs for two diagrams: where they part, and what this event needs of their shared past."""

from functools import partial

import attrs
from msgspec.structs import replace

from raftviz.core.changes.detection import changes_of, shown_state
from raftviz.core.explain.causes.event_causes import causes_of
from raftviz.core.explain.causes.fact_index import EventFacts
from raftviz.core.properties.properties import ELECTION_SAFETY
from raftviz.core.session.branch_index import Indexes
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.units import NEVER
from raftviz.ui.stage.diagram.contrast import outgoing
from raftviz.ui.stage.diagram.exchanges import RESPONSES
from raftviz.ui.stage.diagram.marks import MarkMaker, is_refused_action
from raftviz.ui.stage.diagram.model import DiagramScope

PARTING = "first difference"

_MOST_INDEXED = 3_000
"""In a longer run, indexing the causes would delay the picture, so only the decided message is shown."""


def compared(yours: DiagramScope, rafts: DiagramScope) -> tuple[DiagramScope, DiagramScope]:
    """Return both scopes with their first difference as the ``focus``, unless ``yours`` has one."""
    focus = first_difference(yours, rafts) if yours.focus is None else yours.focus
    if focus is None or focus >= min(yours.end.count, rafts.end.count):
        return yours, rafts
    own, correct = (scope.end.branch[focus] for scope in (yours, rafts))
    shows_disks = _state(own) == _state(correct) and _saving(own) != _saving(correct)
    witnesses = (
        found.earlier for found in yours.violations if 0 <= found.earlier < min(focus, yours.first)
    )
    causes = frozenset({*_causes(rafts, focus), *witnesses})
    tickets = frozenset(number for number in MarkMaker(yours).torn if number < focus)
    rivals = [found for found in yours.violations if found.property is ELECTION_SAFETY]
    last = yours.section_of(rivals[0].event) if rivals else NEVER

    def prepared(scope: DiagramScope, other_end: Moment) -> DiagramScope:
        record, other = scope.end.branch[focus], other_end.branch[focus]
        is_same_event = other.part == record.part or is_refused_action(record)
        return attrs.evolve(
            scope,
            focus=focus,
            focus_words=scope.focus_words or PARTING,
            causes=scope.causes | causes | tickets,
            rivals=causes & {found.earlier for found in rivals},
            shows_disks=scope.shows_disks or shows_disks,
            instead=tuple(changes_of(other)) if is_same_event else None,
            other_end=other_end,
            unsent=_unsent(record, other),
            quiet_from=scope.stops[last] if last < len(scope.stops) else NEVER,
        )

    return prepared(yours, rafts.end), prepared(rafts, yours.end)


def first_difference(yours: DiagramScope, rafts: DiagramScope) -> int | None:
    """Return the first event in which a server changes, saves or sends something else than in the other run."""
    one, other = yours.end.branch, rafts.end.branch
    for number in range(min(one.fork, other.fork), min(yours.end.count, rafts.end.count)):
        if any(view(one[number]) != view(other[number]) for view in (_state, _saving, outgoing)):
            return number
    return None


def _state(record: Record) -> object:
    host = record.after
    if not isinstance(host, Host):
        return record.part
    return host.id, host.status, shown_state(host.server), host.server.replica.values


def _saving(record: Record) -> object:
    """Return what a server has on its disk and is writing, and whether messages wait for this."""
    if not isinstance(host := record.after, Host):
        return None
    writes = host.disk.writes
    versions = host.disk.durable, *(write.persistent for write in writes)
    saved = [(data.current_term, data.voted_for, data.log.last_index) for data in versions]
    return saved, any(write.messages for write in writes)


def _unsent(record: Record, other: Record) -> tuple[Flight, ...]:
    """Return the responses of the ``other`` run whose receivers get nothing in this run."""
    answered = {target for target, _ in outgoing(record)}
    responses = (
        flight
        for flight in other.flights
        if flight.target < 0 or isinstance(flight.message, RESPONSES)
    )
    return tuple(
        replace(flight, id=-1 - flight.id)
        for flight in responses
        if flight.source == record.part and flight.target not in answered
    )[-1:]


def _causes(scope: DiagramScope, number: int) -> set[int]:
    if number > _MOST_INDEXED:
        return set()
    branch = scope.end.branch
    facts = Indexes[EventFacts](partial(EventFacts, scope.end.history)).of(branch, number + 1)
    causes = {cause.event for cause in causes_of(facts, number, branch[number])}
    return {cause for cause in causes - {branch[number].cause} if cause >= 0}
