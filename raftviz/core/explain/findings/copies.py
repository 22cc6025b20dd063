"""Find out which servers have an entry, and what a deleted or a repeated entry means."""

from collections.abc import Iterator

from raftviz.core.changes.change import Change, ChangeKind
from raftviz.core.changes.detection import kinds_of
from raftviz.core.explain.findings.guarantees import guarantees_hold
from raftviz.core.properties.commit_terms import covering_term, must_keep
from raftviz.core.session.milestones import MilestoneKind
from raftviz.core.sim.clients.confirmations import entries_with
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Branch, Moment, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight
from raftviz.raft.log import Entry
from raftviz.raft.messages import AppendEntriesRequest
from raftviz.raft.server import Leader

COPIES = (MilestoneKind.FIRST_COPY, MilestoneKind.COPY, MilestoneKind.MAJORITY)
"""The kinds of milestones whose sentences count the copies of an entry."""


def holders(entry: Entry, moment: Moment, count: int) -> set[int]:
    """Return the servers that have an entry in their logs or snapshots after ``count`` events."""
    history = moment.history
    hosts = history.hosts_at(moment.branch, count).values()
    is_committed = moment.branch.committed(count).event_of(entry.index, entry.term) is not None
    return {
        host.id
        for host in hosts
        if host.server.log.term_at(entry.index) == entry.term
        or (is_committed and entry.index < host.server.log.snapshot_index)
    }


def is_uncounted_copy(entry: Entry, deletion: Change, moment: Moment) -> bool:
    """Return whether a deleted entry was committed only in terms that the deleting server has not reached."""
    branch = moment.branch
    commit = branch.committed(deletion.number).event_of(entry.index, entry.term)
    if commit is None:
        return False
    if commit < 0:  # The term is unknown, but correct Raft deletes no other committed entries.
        return guarantees_hold(moment)
    record = branch[deletion.number]
    match record.before, record.after:
        case Host(server=old), Host(server=new):
            term = max(old.current_term, new.current_term)
            commit_terms = _covering_terms(entry, branch, deletion.number)
            return not any(must_keep(old.log, term, commit_term) for commit_term in commit_terms)
    return False


def _covering_terms(entry: Entry, branch: Branch, count: int) -> Iterator[int]:
    """Yield the terms in which a commit index has covered an entry in the first ``count`` events."""
    for number in reversed(range(count)):
        record = branch[number]
        match record.before, record.after:
            case Host(server=old), Host(server=new) as host:
                if entry not in new.log.slice_with_compacted(entry.index, entry.index):
                    continue
                if new.commit_index >= entry.index:
                    yield covering_term(host, entry)
                if isinstance(new.role, Leader) and old.log.last_index < entry.index:
                    return  # This event has created the entry.


def is_repeat(change: Change) -> bool:
    """Return whether the only entry of a change repeats a request that is earlier in the same log."""
    host = change.record.after
    match change.entries:
        case [entry] if entry.command and entry.command.client and isinstance(host, Host):
            return any(other.index < entry.index for other in entries_with(entry.command, host))
    return False


def is_duplicated(branch: Branch, number: int) -> bool:
    """Return whether the message of an event was sent once, but had arrived before: the network duplicated it."""
    event = branch[number].event
    if not isinstance(event, Delivered) or (flight := event.flight).cause < 0:
        return False
    earlier = (record.event for record in branch.records(flight.cause, number))
    return any(
        isinstance(it, Delivered) and not it.waits and is_same_sending(it.flight, flight)
        for it in earlier
    )


def is_retry(branch: Branch, sent: int) -> bool:
    """Return whether the records show that a client sent its request again in an event, which may be -1."""
    return sent >= 0 and ChangeKind.RETRY in kinds_of(branch[sent])


def is_same_sending(flight: Flight, other: Flight) -> bool:
    """Return whether two messages are the same one, or one is the network's duplicate of the other."""
    is_alike = flight.cause == other.cause and flight.target == other.target
    return is_alike and flight.message == other.message


def known_entries(record: Record) -> tuple[Entry, ...]:
    """Return the entries of a request, if its receiver already had all of them."""
    match record.before, record.event:
        case Host() as host, Delivered(
            flight=Flight(message=AppendEntriesRequest(entries=sent))
        ) if sent:
            had = host.server.log.slice_with_compacted(sent[0].index, sent[-1].index)
            return sent if had == sent and not host.unknown else ()
    return ()
