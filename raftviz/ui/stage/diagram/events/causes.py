"""Find where the diagram of *Why?* begins: at the origin of what the event has changed."""

from collections.abc import Iterable, Iterator, Sequence

from raftviz.core.changes.change import Change
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.detection import changes_of
from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.causes.cause_lookup import CauseLookup
from raftviz.core.properties.properties import Violation
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.raft.log import Entry
from raftviz.raft.messages import carries_data
from raftviz.raft.server import Leader
from raftviz.ui.stage.diagram.events.comparison import broadcast_of
from raftviz.ui.stage.diagram.events.messages import ended_flight
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.events.visibility import shown_kinds

_RESULTS = frozenset({Kind.WIN, Kind.COMMIT, Kind.DELETION, Kind.STEP_DOWN})

_MOST_EVENTS = 1_000
"""An older origin is a part of the lanes' starting states, so that the work does not grow with the run."""


def why_scope(
    now: Moment,
    told: Sequence[Sequence[int]],
    compared: Iterable[tuple[int, int]] = (),
    violations: Iterable[Violation] = (),
) -> DiagramScope:
    """Return the scope for the events of each sentence, and the ``compared`` servers and indexes."""
    cited = tuple(tuple(at for at in events if 0 <= at < now.count) for events in told)
    first = min((at for events in cited for at in events), default=now.count)
    return DiagramScope(now, first, tuple(violations), cited=cited, outlined=frozenset(compared))


def event_scope(
    facts: CausalityIndex, end: Moment, violations: Sequence[Violation] = ()
) -> DiagramScope | None:
    """Return the scope for the last event before ``end``, which has caused these ``violations``.

    Only a win, a commit, a deletion or a step down has one.
    """
    number = end.count - 1
    if shown_kinds(end).isdisjoint(change.kind for change in _results(facts, number)):
        return None
    return _scope(end, violations, {number, *_origins(facts, number)})


def violation_scope(
    facts: CausalityIndex, end: Moment, violation: Violation
) -> DiagramScope | None:
    """Return the scope for a violation in the last event, with both contradicting events."""
    if end.secrecy.hides_harm or end.secrecy.hides_cluster:
        return None
    both = {violation.earlier, violation.event} - {-1}
    origins = {origin for number in both for origin in _origins(facts, number)}
    for number in both if violation.index else ():
        if entry := facts.entry_at(number, violation.index):
            origins.update(_way_of(facts, entry, end.branch[number].part, number + 1))
    return _scope(end, [violation], both | origins)


def _scope(end: Moment, violations: Sequence[Violation], events: set[int]) -> DiagramScope:
    first = min(broadcast_of(end, number) for number in events)
    return DiagramScope(
        end, max(first, end.count - _MOST_EVENTS), tuple(violations), focus=end.count - 1
    )


def _results(facts: CausalityIndex, number: int) -> list[Change]:
    changes = changes_of(facts.branch[number], number)
    return [change for change in changes if change.kind in _RESULTS]


def _origins(facts: CausalityIndex, number: int) -> Iterator[int]:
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


def _way_of(facts: CausalityIndex, entry: Entry, server: int, before: int) -> Iterator[int]:
    """Yield the events that brought an entry to a server, back to the leader that created it."""
    while (stored := facts.entry_event(server, entry.index, before, entry.term)) >= 0:
        yield stored
        flight = ended_flight(facts.branch[stored])
        if flight is None or not carries_data(flight.message):
            return
        server, before = flight.source, flight.cause + 1
