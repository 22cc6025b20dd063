"""Say which requests a leader or a candidate has sent, and which of them are repeats."""

from collections.abc import Iterator
from itertools import islice

from msgspec.structs import replace

from raftviz.core.changes.change import Change
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.explain.event_words.clauses import EventClause
from raftviz.core.explain.event_words.entry_words import distinct_entries_words
from raftviz.core.session.retries import is_repeated
from raftviz.core.session.significance import matters
from raftviz.core.sim.history import Moment
from raftviz.core.sim.links.network import Flight
from raftviz.raft import reasons as why
from raftviz.raft.messages import AppendEntriesRequest, InstallSnapshotRequest, carries_data

_SEARCHED_EVENTS = 300
"""The first copy of a repeated request is searched among this number of events."""


def sent_clauses(moment: Moment) -> Iterator[EventClause]:
    """Yield what a leader has sent in the last event, without heartbeats if they all change only timers."""
    record = moment.branch[moment.count - 1]
    heartbeats: list[Flight] = []
    tells_heartbeats = False
    for flight in sorted(record.flights, key=lambda flight: not carries_data(flight.message)):
        request = flight.message
        if not isinstance(request, AppendEntriesRequest | InstallSnapshotRequest):
            continue
        if not (matters(flight, moment) or is_repeated(flight, moment.branch)):
            heartbeats += [] if carries_data(request) else [flight]
        elif record.has(why.SEND_HEARTBEAT) and _was_sent_before(flight, moment):
            resend = Change(Kind.RESEND, moment.count - 1, record, (record.part,))
            yield replace(retry_clause(flight, moment), changes=(resend,))
        elif isinstance(request, InstallSnapshotRequest):
            template = "{sender} no longer had the entries {me} needed, so it sent its snapshot"
            yield _sent(template, flight, moment)
        elif request.entries:
            yield _sent("{sender} sent {entries} to {me}", flight, moment)
        elif announcement := announced_commit(flight, moment):
            yield announcement
        else:
            heartbeats.append(flight)
            tells_heartbeats = True
    for flight in heartbeats if tells_heartbeats else ():
        yield _sent("{sender} sent a <heartbeat> to {me}", flight, moment)


def retry_clause(flight: Flight, moment: Moment) -> EventClause:
    """Return the clause for a request that repeats an earlier one."""
    match flight.message:
        case AppendEntriesRequest(entries=()):
            template = "{sender} sent its next regular <heartbeat> to {me}"
        case AppendEntriesRequest():
            template = (
                "{sender} hadn't received an acknowledgment from {me}, so it sent {entries} again"
            )
        case InstallSnapshotRequest():
            template = "{sender} hadn't received an acknowledgment from {me}, so it sent its snapshot again"
        case _:
            template = "{sender} hadn't heard back from {me}, so it sent its <vote> request again"
    return _sent(template, flight, moment)


def announced_commit(flight: Flight, moment: Moment) -> EventClause | None:
    """Return the clause for a heartbeat, if its receiver will learn of a commit."""
    request = flight.message
    assert isinstance(request, AppendEntriesRequest)
    follower = moment.history.host_at(moment.branch, flight.target, moment.count).server
    index = min(request.leader_commit, request.prev_log_index)
    matches = follower.log.term_at(request.prev_log_index) == request.prev_log_term
    is_new = matches and request.term >= follower.current_term and index > follower.commit_index
    if not (is_new and moment.secrecy.shows("commits")):
        return None
    template = "{sender} sent <heartbeats> telling {me} that {index:entry} was <committed>"
    return _sent(template, flight, moment, index=index)


def _sent(template: str, flight: Flight, moment: Moment, **values: object) -> EventClause:
    request = flight.message
    values["sender"] = moment.naming.mention(flight.source)
    if isinstance(request, AppendEntriesRequest) and request.entries:
        values["entries"] = distinct_entries_words(request.entries, request.term)
    return EventClause((flight.target,), template, values)


def _was_sent_before(flight: Flight, moment: Moment) -> bool:
    if not (content := _content(flight)):
        return False
    records = islice(moment.branch.records_before(moment.count - 1), _SEARCHED_EVENTS)
    return any(_content(sent) == content for record in records for sent in record.flights)


def _content(flight: Flight) -> tuple[object, ...]:
    """Return a value that a request shares with its repeats, or nothing if it carries no data."""
    match flight.message:
        case AppendEntriesRequest(term=term, entries=entries) if entries:
            return flight.target, term, entries
        case InstallSnapshotRequest(term=term, last_included_index=index, offset=offset):
            return flight.target, term, index, offset
    return ()
