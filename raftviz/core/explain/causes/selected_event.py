"""Find the event that explains a selected field, log entry, message or vote."""

from raftviz.core.explain.causes.causality_index import CausalityIndex, Key
from raftviz.core.explain.event_words.message_words import decision_of
from raftviz.core.session.selection import (
    PickedEntry,
    PickedField,
    PickedMessage,
    PickedValue,
    PickedVote,
    Subject,
)
from raftviz.core.sim.events import Delivered, Lost
from raftviz.core.sim.history import FLIGHTS_PER_EVENT, Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.server_fields import CLIENT_FIELDS, SERVER_FIELDS
from raftviz.raft.messages import PreVoteRequest, RequestVoteRequest, term_of
from raftviz.raft.server import PreCandidate


def event_of(causality: CausalityIndex, moment: Moment, picked: Subject) -> int | None:
    """Return the number of the event that explains a selection, or None if there is no such event."""
    match picked:
        case PickedField():
            return _of_field(causality, moment, picked)
        case PickedEntry():
            return _of_entry(causality, moment, picked)
        case PickedMessage(flight_id=flight_id):
            return _of_message(moment, flight_id)
        case PickedValue():
            return _of_value(causality, moment, picked)
        case PickedVote():
            return _of_vote(causality, moment, picked)
    return None


def _of_value(causality: CausalityIndex, moment: Moment, picked: PickedValue) -> int | None:
    """Return the event in which an entry or a snapshot gave a value to a state machine."""

    def value_at(count: int) -> str | None:
        host = moment.history.host_at(moment.branch, picked.server, count)
        return host.server.replica.values.get(picked.key)

    value = value_at(moment.count)
    for key in (("value", picked.server, picked.key), ("snapshot", picked.server)):
        fact = causality.facts.last(key, moment.count)
        if fact and value is not None and value_at(fact[0]) != value == value_at(fact[0] + 1):
            return fact[0]
    return None


def _of_entry(causality: CausalityIndex, moment: Moment, picked: PickedEntry) -> int | None:
    """Return the event that put an entry into its log, or the later one that deleted it."""
    stored = causality.entry_event(picked.server, picked.index, moment.count, picked.term)
    for event, kept in causality.facts.backwards(("stored", "cut", picked.server), moment.count):
        log = moment.history.host_at(moment.branch, picked.server, event).server.log
        if event > stored and kept < picked.index and log.term_at(picked.index) == picked.term:
            return event
    return stored if stored >= 0 else None


def _of_message(moment: Moment, flight_id: int) -> int | None:
    """Return the event that sends a message. If the message has arrived or was lost, return that event."""
    sent = flight_id // FLIGHTS_PER_EVENT
    if not 0 <= sent < len(moment.branch):
        return None
    if flight := moment.state.flights.get(flight_id):
        decision = decision_of(moment, flight)
        return decision if decision >= 0 else sent
    ending = moment.branch.ending_of(flight_id) if sent < moment.count else None
    return sent if ending is None else ending


def _of_vote(causality: CausalityIndex, moment: Moment, vote: PickedVote) -> int | None:
    """Return the voter's decision or the loss of the request. Before both, return the start of the election."""
    key, kind = ("pre_asked", PreVoteRequest) if vote.is_pre_vote else ("term", RequestVoteRequest)
    starts = causality.facts.backwards((key, vote.candidate), moment.count)
    began = next((event for event, term in starts if term == vote.term), None)
    if began is None:
        return None
    for number, record in enumerate(moment.branch.records(began, moment.count), began):
        event = record.event
        if isinstance(event, Lost) or (isinstance(event, Delivered) and not event.waits):
            flight = event.flight
            is_request = type(flight.message) is kind and term_of(flight.message) == vote.term
            if is_request and (flight.source, flight.target) == (vote.candidate, vote.voter):
                return number
    return began


def _of_field(causality: CausalityIndex, moment: Moment, picked: PickedField) -> int | None:
    """Return the event that last changed a field, or None if no event has changed it."""
    owner, count = picked.owner, moment.count
    if picked.field == "timer":
        host = moment.history.part_at(moment.branch, owner, count)
        return host.timer_cause if isinstance(host, Host) and host.timer_cause >= 0 else None
    events = [
        fact[0]
        for key in _keys(moment, picked)
        if (fact := causality.facts.last(key, count)) is not None
    ]
    return max(events, default=None)


def _keys(moment: Moment, picked: PickedField) -> list[Key]:
    owner = picked.owner
    if owner < 0:
        return [(CLIENT_FIELDS[picked.field].fact, owner)]
    kind = SERVER_FIELDS[picked.field].fact
    if kind == "match":
        return [(kind, owner, picked.of)]
    if kind in ("granted", "refused"):
        servers = moment.servers
        role = moment.history.host_at(moment.branch, owner, moment.count).server.role
        kind = f"pre_{kind}" if isinstance(role, PreCandidate) else kind
        return [(kind, owner, voter) for voter in servers]
    # Also find events that decreased the value, such as a crash.
    return [(kind, owner), (kind, "fell", owner), (kind, "cut", owner)]
