"""Choose the events for the diagram of *Why?*. They come from the index of causes, so their age costs nothing."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import islice

import attrs

from raftviz.core.changes.change import Change
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.detection import changes_of, kinds_of
from raftviz.core.explain.causes.cause_lookup import CauseLookup
from raftviz.core.explain.causes.event_causes import causes_of
from raftviz.core.explain.causes.fact_index import EventFacts
from raftviz.core.properties.properties import Violation
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.raft.log import Entry
from raftviz.raft.messages import carries_data
from raftviz.raft.server import Leader
from raftviz.ui.stage.diagram.exchanges import ended_flight
from raftviz.ui.stage.diagram.layout import DiagramSheet, lay_out
from raftviz.ui.stage.diagram.model import DiagramScope
from raftviz.ui.stage.diagram.selection import DiagramDraft
from raftviz.ui.stage.diagram.sizes import DiagramSizes
from raftviz.ui.stage.diagram.visibility import shown_kinds

_RESULTS = frozenset({Kind.WIN, Kind.COMMIT, Kind.DELETION, Kind.STEP_DOWN})

_MOST_INTERRUPTIONS = 4
"""Of each server, a diagram shows at most this number of the latest crashes, restarts and pauses."""


def event_scopes(
    facts: EventFacts, end: Moment, violations: Sequence[Violation] = ()
) -> list[DiagramScope]:
    """Return ever shorter scopes for the last event before ``end``, which has caused these ``violations``.

    Only a win, a commit, a deletion or a step down has any.
    """
    number = end.count - 1
    if shown_kinds(end).isdisjoint(change.kind for change in _results(facts, number)):
        return []
    main = {*_origins(facts, number)}
    return _scopes(end, violations, main | _recorded(facts, number), main, set())


def violation_scopes(facts: EventFacts, end: Moment, violation: Violation) -> list[DiagramScope]:
    """Return ever shorter scopes for a violation in the last event. Each has both contradicting events."""
    if end.secrecy.hides_harm or end.secrecy.hides_cluster:
        return []
    both = {violation.earlier, violation.event} - {-1}
    origins = {origin for number in both for origin in _origins(facts, number)}
    for number in both if violation.index else ():
        if entry := facts.entry_at(number, violation.index):
            origins.update(_way_of(facts, entry, end.branch[number].part, number + 1))
    causes = both.union(origins, *(_recorded(facts, number) for number in both))
    flights = filter(None, (ended_flight(end.branch[number]) for number in causes))
    involved = {*violation.servers, *(flight.source for flight in flights)}
    between = range(min(causes), violation.event)
    interruptions = _interruptions(facts, involved, between)
    crashes = {number for number in interruptions if Kind.CRASH in kinds_of(end.branch[number])}
    return _scopes(
        end,
        [violation],
        causes | _interruptions(facts, end.servers, between),
        both | origins | interruptions,
        both | origins | crashes,
        both | origins,
        both,
    )


def fitting_sheet(
    scopes: Sequence[DiagramScope], width: float, sizes: DiagramSizes
) -> DiagramSheet | None:
    """Return the lowest sheet of the first scope that fits into a width, or None.

    Rather than lose all arrows, the text shrinks, and then the first scope gives way to a shorter one.
    The last scope has no causes, so it is only the last resort.
    """
    for scope in scopes:
        draft, without_arrows = DiagramDraft(scope), None
        for tried in (sizes, sizes.smaller):
            sheet = lay_out([draft], width, 0, tried)
            if sheet.panels and not sheet.is_cut:
                if sheet.panels[0].places.arrows:
                    return sheet
                without_arrows = without_arrows or sheet
        if without_arrows and (scope is not scopes[0] or len(scopes) <= 2):
            return without_arrows
    return None


def _scopes(end: Moment, violations: Sequence[Violation], *choices: set[int]) -> list[DiagramScope]:
    number = end.count - 1
    scope = DiagramScope(end, number, tuple(violations), focus=number, is_explanation=True)
    distinct = dict.fromkeys(frozenset(causes - {number}) for causes in choices)
    return [attrs.evolve(scope, causes=causes) for causes in distinct]


def _results(facts: EventFacts, number: int) -> list[Change]:
    changes = changes_of(facts.branch[number], number)
    return [change for change in changes if change.kind in _RESULTS]


def _recorded(facts: EventFacts, number: int) -> set[int]:
    return {cause.event for cause in causes_of(facts, number, facts.branch[number])} - {-1}


def _origins(facts: EventFacts, number: int) -> Iterator[int]:
    """Yield where the entry of a commit or a deletion came from, and the win of a leader that has prevailed."""
    record = facts.branch[number]
    for change in _results(facts, number):
        if change.entries:
            entry = change.entries[-1 if change.kind is Kind.COMMIT else 0]
            yield from _way_of(facts, entry, record.part, number)
        if change.kind in (Kind.DELETION, Kind.STEP_DOWN) and (flight := ended_flight(record)):
            sender = facts.branch[flight.cause].after
            if isinstance(sender, Host) and isinstance(sender.server.role, Leader):
                win = CauseLookup(facts, number, record).leader_since(sender.id, flight.cause + 1)
                if win >= 0:
                    yield win


def _way_of(facts: EventFacts, entry: Entry, server: int, before: int) -> Iterator[int]:
    """Yield the events that brought an entry to a server, back to the leader that created it."""
    while (stored := facts.entry_event(server, entry.index, before, entry.term)) >= 0:
        yield stored
        flight = ended_flight(facts.branch[stored])
        if flight is None or not carries_data(flight.message):
            return
        server, before = flight.source, flight.cause + 1


def _interruptions(facts: EventFacts, servers: Iterable[int], between: range) -> set[int]:
    statuses = (facts.facts.backwards(("status", server), between.stop) for server in servers)
    latest = (number for own in statuses for number, _ in islice(own, _MOST_INTERRUPTIONS))
    return {number for number in latest if number in between}
