"""Prepare two runs for two diagrams: where they part, and what this event needs of their shared past."""

from collections.abc import Collection

import attrs
from msgspec.structs import replace

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.detection import changes_of, kinds_of, shown_state
from raftviz.core.explain.event_words.message_words import decision_of
from raftviz.core.explain.rule_checks.decision_steps import decision_at
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.quorum_counts import DECIDING_RULES
from raftviz.raft.messages import RequestVoteResponse
from raftviz.ui.stage.diagram.events.clients import ClientNotes
from raftviz.ui.stage.diagram.events.contrast import is_refused_action, outgoing
from raftviz.ui.stage.diagram.events.counts import missing_copies
from raftviz.ui.stage.diagram.events.messages import RESPONSES, ended_flight
from raftviz.ui.stage.diagram.events.scope import DiagramScope, OtherRun

PARTING = "first difference"

_LONGEST_VALUES = 44
_COMPARED_ENTRIES = 20


def compared(
    yours: DiagramScope, rafts: DiagramScope, rules: Collection[str] = ()
) -> tuple[DiagramScope, DiagramScope]:
    """Return both scopes with their first difference as the ``focus``, unless ``yours`` has one.

    If a student has decided there, ``rules`` has the names of the functions that decide in Raft.
    """
    focus = first_difference(yours, rafts) if yours.focus is None else yours.focus
    if focus is None or focus >= min(yours.end.count, rafts.end.count):
        return yours, rafts
    own, correct = (scope.end.branch[focus] for scope in (yours, rafts))
    shows_disks = _state(own) == _state(correct) and _saving(own) != _saving(correct)
    past, values = broadcast_of(rafts.end, focus), _values(yours.end, rafts.end, focus, rules)
    if not values and Kind.COMMIT in kinds_of(own) - kinds_of(correct):
        values = missing_copies(rafts, focus)
    own_values = values and _own_count(yours.end, focus, values)
    tickets = tuple(flight for flight in ClientNotes(yours).torn.values() if flight.cause < focus)

    def prepared(scope: DiagramScope, other_end: Moment) -> DiagramScope:
        record, other = scope.end.branch[focus], other_end.branch[focus]
        is_same_event = other.part == record.part or is_refused_action(record)
        contrast = OtherRun(
            other_end,
            _unsent(record, other),
            instead=tuple(changes_of(other)) if is_same_event else None,
            tickets=tickets,
            tells_harm=bool(yours.violations),
            values=own_values if scope is yours else values,
        )
        words, disks = scope.focus_words or PARTING, scope.shows_disks or shows_disks
        return attrs.evolve(
            scope, focus=focus, focus_words=words, past=past, shows_disks=disks, other=contrast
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
    server = host.server
    # With a bug, logs that end alike can differ before their ends.
    terms = [
        server.log.term_at(index) for index in range(server.log.last_index)[-_COMPARED_ENTRIES:]
    ]
    return host.id, host.status, shown_state(server), server.replica.values, terms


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


def broadcast_of(end: Moment, number: int) -> int:
    """Return the event that began the exchange between servers to which an event belongs."""
    flight = ended_flight(end.branch[number])
    if flight is None or flight.source < 0 or (decision := decision_of(end, flight)) < 0:
        return number
    return broadcast_of(end, decision) if isinstance(flight.message, RESPONSES) else decision


def _own_count(end: Moment, focus: int, values: str) -> str:
    """Return the count of a changed rule instead of Raft's ``values``, because it needs another number."""
    decision = decision_at(moment_after(end, focus + 1))
    changed = next((step for step in decision.steps if step.correct), None) if decision else None
    if changed is None or not any(changed.rule in rules for rules in DECIDING_RULES.values()):
        return values
    return changed.phrase.text if len(changed.phrase.text) <= _LONGEST_VALUES else ""


def _values(yours: Moment, rafts: Moment, focus: int, rules: Collection[str]) -> str:
    """Return the values of the one check that the runs decide differently, or an empty text."""
    own, correct = (decision_at(moment_after(end, focus + 1)) for end in (yours, rafts))
    flight = ended_flight(yours.branch[focus])
    counts_votes = flight is not None and isinstance(flight.message, RequestVoteResponse)
    if correct is None or not (
        yours.secrecy.shows_terms and (counts_votes or yours.secrecy.shows_commits)
    ):
        return ""
    if rules and Kind.COMMIT in kinds_of(yours.branch[focus]) & kinds_of(rafts.branch[focus]):
        return ""  # Both commit, but Raft's check is about another entry than the answer.
    changed = [step.rule for step in own.steps if step.correct][:1] if own else []
    checks = [
        step.phrase
        for step in correct.steps
        if step.rule in (rules or changed) and step.phrase.holds is not None
    ]
    return checks[0].text if len(checks) == 1 and len(checks[0].text) <= _LONGEST_VALUES else ""
