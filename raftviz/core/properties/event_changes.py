"""Find out what an event changed on a server. A check runs only for changes that can violate its property.

Each kind of change is one bit of an integer, because ``enum.Flag`` is slow. The checks for lower bits run first.
"""

from raftviz.core.properties.check_context import CheckContext, note_replay
from raftviz.core.properties.commit_terms import note_commits
from raftviz.core.sim.events import TimedOut
from raftviz.core.sim.host import CRASHED
from raftviz.core.sim.links.network import Flight
from raftviz.raft.extensions.leader_tasks import NO_TASKS
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse, ClientResponse
from raftviz.raft.server import Leader, Persistent

LOG = 1 << 0
"""The log changed: it became longer, shorter or was compacted."""
MEMBERS = 1 << 1
"""The cluster configurations (lists of members) in the log changed."""
UNCOMMITTED = 1 << 2
"""The commit index decreased."""
COMMIT_TERM = 1 << 3
"""An entry was committed for the first time, or in a lower term than before."""
COMMITTED = 1 << 4
"""The commit index of a leader increased."""
ELECTED = 1 << 5
"""The server became the leader."""
PROGRESS = 1 << 6
"""What a leader knows about its followers changed."""
TASKS = 1 << 7
"""A task of a leader, such as a leadership transfer, started, changed or ended."""
APPLIED = 1 << 8
"""The state machine or last_applied changed."""
SNAPSHOT = 1 << 9
"""The server's snapshot changed."""
MARKS = 1 << 10
"""One of these values changed: current term, log, commit index or last_applied."""
LOST = 1 << 11
"""Entries were deleted from the log, in memory or on disk."""
VOTE = 1 << 12
"""The term or the vote changed, in memory or on disk."""
STOPPED = 1 << 13
"""The server crashed, or stopped because of an error in the algorithm."""
HEARTBEAT = 1 << 14
"""The heartbeat timer of a leader fired."""
SENT = 1 << 15
"""The server sent a message that may confirm a term, a vote or entries before they are on its disk."""
ANSWERED = 1 << 16
"""The server sent a result to a client."""


def note_changes(context: CheckContext) -> int:
    """Store which entries an event committed or applied. Return the bits for everything that it changed."""
    before, after, record = context.before, context.after, context.record
    if after.disk.lost_by and before.status is after.status is CRASHED:
        return 0  # the loss of data is no violation, only its effects are
    changes = 0
    if context.new is not context.old:
        changes = _changes_in_memory(context)
    if after.disk is not before.disk:
        changes |= _changes_on_disk(before.disk.durable, after.disk.durable)
    if after.status is CRASHED and before.status is not CRASHED:
        changes |= STOPPED
    if record.flights:
        changes |= _changes_by_messages(record.flights, after.disk.durable)
    if type(record.event) is TimedOut and type(context.new.role) is Leader:
        changes |= HEARTBEAT
    return changes


def _changes_in_memory(context: CheckContext) -> int:
    old, new = context.old, context.new
    changes = 0
    if new.current_term != old.current_term or new.voted_for != old.voted_for:
        changes = VOTE | MARKS
        if new.current_term != old.current_term and type(new.role) is Leader:
            changes |= ELECTED  # A user can let a leader keep its role in a higher term.
    if new.log is not old.log:
        changes |= _changes_of_log(context)
        if context.last_common_index < old.commit_index:
            # After a bug, the commit index can cover entries that have only just arrived.
            changes |= _changes_of_commits(context, context.last_common_index)
    if new.commit_index != old.commit_index:
        changes |= _changes_of_commits(context, old.commit_index)
    if new.role is not old.role and type(new.role) is Leader:
        changes |= PROGRESS if type(old.role) is Leader else ELECTED | PROGRESS
        if new.role.tasks is not NO_TASKS:
            changes |= TASKS
    if new.replica is not old.replica or new.last_applied != old.last_applied:
        note_replay(context)
        changes |= APPLIED if new.last_applied == old.last_applied else APPLIED | MARKS
    if new.snapshot is not old.snapshot:
        changes |= SNAPSHOT
    return changes


def _changes_of_log(context: CheckContext) -> int:
    old, new = context.old.log, context.new.log
    changes = LOG | MARKS
    context.last_common_index = old.last_common_index(new)
    if context.last_common_index < old.last_index:
        changes |= LOST
    if new.configurations is not old.configurations:
        changes |= MEMBERS
    return changes


def _changes_of_commits(context: CheckContext, known: int) -> int:
    old, new = context.old, context.new
    changes = MARKS
    if new.commit_index < old.commit_index:
        changes |= UNCOMMITTED
    elif new.commit_index > old.commit_index and type(new.role) is Leader:
        changes |= COMMITTED
    if commits := note_commits(context.facts, context.after, known, context.number):
        context.commits = commits
        changes |= COMMIT_TERM
    return changes


def _changes_on_disk(old: Persistent, new: Persistent) -> int:
    changes = LOST if old.log.last_common_index(new.log) < old.log.last_index else 0
    if new.current_term != old.current_term or new.voted_for != old.voted_for:
        changes |= VOTE
    return changes


def _changes_by_messages(flights: tuple[Flight, ...], durable: Persistent) -> int:
    """Return the kinds of sent messages. AppendEntries needs no check if the disk has its term and entries."""
    changes = 0
    for flight in flights:
        message = flight.message
        if type(message) is AppendEntriesResponse:
            if message.term > durable.current_term or message.match_index > durable.log.last_index:
                changes |= SENT
        elif type(message) is AppendEntriesRequest:
            if message.term > durable.current_term:
                changes |= SENT
        else:
            changes |= ANSWERED if type(message) is ClientResponse else SENT
    return changes
