"""Find the changes of a record, from its reasons and from the state before and after its event.

Neither the simulation nor the checker uses them. If a recording lacks a field, this field has no change.
"""

from collections.abc import Iterable

from raftviz.core.changes.change import SAVES, Change
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.sim.actions.types import RestoreBackup, Wipe
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.events import ActionPerformed, Delivered, Lost, Wrote
from raftviz.core.sim.fault_reasons import DECIDED
from raftviz.core.sim.history import Part, Record
from raftviz.core.sim.host import CRASHED, Host
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.log import Entry
from raftviz.raft.server import Candidate, Leader, Persistent, PreCandidate, Server

_ONLY_BY_REASON = {
    Kind.REFUSAL: (
        why.REFUSE_VOTE_STALE_TERM, why.REFUSE_VOTE_ALREADY_VOTED, why.REFUSE_VOTE_LOG_BEHIND,
        why.REFUSE_VOTE_GOOD_LOG,
    ),
    Kind.PRE_REFUSAL: (
        extensions.REFUSE_PRE_VOTE_LEADER, extensions.REFUSE_PRE_VOTE_TERM, extensions.REFUSE_PRE_VOTE_LOG,
        extensions.REFUSE_PRE_VOTE_GOOD_LOG,
    ),
    Kind.REJECTION: (why.REJECT_STALE_LEADER, why.REJECT_SECOND_LEADER, why.REJECT_MISSING, why.REJECT_MISMATCH),
    Kind.REPEATED_VOTE: (why.GRANT_VOTE,),
    Kind.PRE_VOTE: (extensions.GRANT_PRE_VOTE,),
    Kind.CONFIRMATION: (why.COUNT_COPY,),
    Kind.BACK_OFF: (why.BACK_OFF,),
    Kind.REDIRECT: (why.SEND_TO_LEADER,),
}  # fmt: skip
"""The kinds that only a recorded reason shows."""

_KIND_OF_REASON = {
    reason.id: kind for kind, reasons in _ONLY_BY_REASON.items() for reason in reasons
}

UNSEEN = frozenset({*_ONLY_BY_REASON, *SAVES, Kind.DECISION, Kind.LOST_MESSAGE})
"""The kinds that leave the ``shown_state`` of a server as it was."""

_FOLLOWING = why.STEP_DOWN, why.FOLLOW_LEADER, why.STEP_DOWN_IN_TERM, why.RETURN_TO_TERM

_REASONS = {
    Kind.WIN: (why.WIN_ELECTION, why.STAY_LEADER),
    Kind.ELECTION: (why.START_ELECTION, extensions.START_AFTER_PRE_VOTES, extensions.TAKE_OVER),
    Kind.PRE_ELECTION: (extensions.ASK_PRE_VOTES,),
    Kind.STEP_DOWN: (*_FOLLOWING, extensions.LOSE_QUORUM, extensions.LEAVE_CLUSTER),
    Kind.GIVE_UP: _FOLLOWING,
    Kind.STOP_ASKING: _FOLLOWING,
    Kind.TERM: (why.STEP_DOWN,),
    Kind.VOTE: (why.GRANT_VOTE,),
    Kind.DELETION: (
        why.REPLACE_ENTRIES,
        why.DELETE_ENTRIES,
        why.DELETE_BEFORE_CONFLICT,
        why.INSTALL,
    ),
    Kind.APPEND: (why.LEADER_APPENDS, why.GATHER, extensions.APPEND_CONFIGURATION),
    Kind.COPY: (why.STORE_ENTRIES,),
    Kind.COMMIT: (why.LEADER_COMMITS,),
    Kind.KNOWN_COMMIT: (why.FOLLOWER_COMMITS,),
    Kind.COMMIT_INDEX: (why.FOLLOWER_COMMITS,),
    Kind.INSTALL: (why.INSTALL, why.INSTALL_AND_DELETE),
    Kind.SNAPSHOT: (why.COMPACT,),
    **dict.fromkeys(SAVES, (why.ALREADY_DURABLE,)),
}
"""The reasons that can explain each change of the state."""

HEARTBEAT_IDS = frozenset({why.SEND_HEARTBEAT.id, why.HEAR_HEARTBEAT.id, why.NOTHING_NEW.id})
"""The reasons of a routine heartbeat, which are no change."""

_ROLES = {Leader: Kind.WIN, Candidate: Kind.ELECTION, PreCandidate: Kind.PRE_ELECTION}
_STATUSES = {"crashed": Kind.CRASH, "stopped": Kind.SHUTDOWN, "paused": Kind.PAUSE}

_Found = Iterable[tuple[Kind, tuple[Entry, ...], int]]
"""The kinds of changes, each with its entries and its value."""


def changes_of(record: Record, number: int = -1) -> list[Change]:
    """Return all that an event has changed. The changes remember its ``number``, if the caller needs it."""
    who, changes = (record.part,), []
    for kind, entries, value in _of_state(record):
        because = record.find(*_REASONS.get(kind, ()))
        changes.append(Change(kind, number, record, who, because, entries, value))
    for because in record.because:
        reason = because.reason.id
        if reason not in HEARTBEAT_IDS and all(known.because is not because for known in changes):
            kind = _KIND_OF_REASON.get(reason, Kind.DECISION)
            changes.append(Change(kind, number, record, who, because))
    return changes


def kinds_of(record: Record) -> set[Kind]:
    """Return the kinds of an event's changes, without those that only a recorded reason shows."""
    return {kind for kind, _, _ in _of_state(record)}


def shown_state(server: Server) -> tuple[object, ...]:
    """Return the state of a server, without what a leader notes about its followers."""
    role, log = server.role, server.log
    return (
        Leader if type(role) is Leader else role,
        (server.current_term, server.voted_for),
        (log.snapshot_index, log.last_index, log.last_term),
        (server.commit_index, server.last_applied),
    )


def _of_state(record: Record) -> _Found:
    event, before, after = record.event, record.before, record.after
    if type(event) is Lost:
        return [(Kind.LOST_MESSAGE, (), 0)]
    if not (isinstance(before, Host) and isinstance(after, Host)):
        return _of_client_or_network(before, after)
    if type(event) is Delivered and before.server is after.server and before.status is after.status:
        return ()  # Most events are heartbeats, so they skip the comparisons.
    return _of_host(record, before, after)


def _of_client_or_network(before: Part | None, after: Part | None) -> _Found:
    if isinstance(after, Client):
        old, new = before.operation if isinstance(before, Client) else None, after.operation
        if old and new and old != new:
            yield Kind.RETRY if new.attempts > old.attempts else Kind.DETAIL, (), 0
        elif old != new:
            yield Kind.REQUEST if new else Kind.RESPONSE, (), 0
    elif before != after:
        yield Kind.DETAIL, (), 0


def _of_host(record: Record, before: Host, after: Host) -> _Found:
    event, old, new = record.event, before.server, after.server
    if interruption := _interruption(record, before, after):
        yield interruption, (), 0
    if (
        type(event) is Wrote
        and not event.failed
        and "durable" not in before.unknown | after.unknown
    ):
        yield from _of_disk(before.disk.durable, after.disk.durable)
    if old is new or (old.log is new.log and shown_state(old) == shown_state(new)):
        return
    unknown = before.unknown | after.unknown
    has_new_log = old.log is not new.log and unknown.isdisjoint(("log", "entries"))
    knows_vote = unknown.isdisjoint(("current_term", "voted_for"))
    found = [*_forgotten(old, new)] if knows_vote else []
    if not interruption:
        found += () if "role" in after.unknown else _of_role(old, new)
        found += _of_vote(record, old, new) if knows_vote else ()
        log = [*_of_log(old, new)] if has_new_log else []
        commit = [] if "commit_index" in unknown else [*_of_commit(record, old, new)]
        # A commit can let a leader append the next change of the members.
        commits_first = record.has(why.LEADER_COMMITS) and new.commit_index <= old.log.last_index
        found += commit + log if commits_first else log + commit
        if has_new_log and old.log.snapshot_index != new.log.snapshot_index:
            kind = Kind.INSTALL if record.has(*_REASONS[Kind.INSTALL]) else Kind.SNAPSHOT
            found.append((kind, (), new.log.snapshot_index))
    elif has_new_log and (lost := deleted_entries(old, new)):
        found.insert(0, (Kind.LOST_ENTRIES, lost, 0))
    if record.has(extensions.LEAVE_CLUSTER):  # The leader first commits its own removal.
        found.sort(key=lambda change: change[0] is Kind.STEP_DOWN)
    yield from found
    if not found and shown_state(old) != shown_state(new):
        yield Kind.DETAIL, (), 0


def _interruption(record: Record, before: Host, after: Host) -> Kind | None:
    if before.status is not after.status and "status" not in before.unknown:
        if "status" in after.unknown:
            return Kind.UNKNOWN_STATUS
        start = Kind.RESTART if before.status is CRASHED else Kind.RESUME
        return _STATUSES.get(after.status_word, start)
    is_replaced = type(record.event) is ActionPerformed and type(record.event.act) in (
        Wipe,
        RestoreBackup,
    )
    return Kind.DISK_REPLACED if is_replaced else None


def _of_disk(old: Persistent, new: Persistent) -> _Found:
    """Yield the most important part of what a write has saved."""
    if entries := new.log.slice(old.log.last_common_index(new.log) + 1, new.log.last_index):
        yield Kind.SAVED_ENTRIES, entries, 0
    elif new.log.snapshot_index > old.log.snapshot_index:
        yield Kind.SAVED_SNAPSHOT, (), new.log.snapshot_index
    elif new.voted_for and (old.current_term, old.voted_for) != (new.current_term, new.voted_for):
        yield Kind.SAVED_VOTE, (), new.voted_for
    else:
        yield Kind.SAVED_TERM if new.current_term > old.current_term else Kind.FINISHED_WRITE, (), 0


def _forgotten(old: Server, new: Server) -> _Found:
    if new.current_term < old.current_term:
        yield Kind.LOST_TERM, (), 0
    if old.voted_for and not new.voted_for and new.current_term <= old.current_term:
        yield Kind.LOST_VOTE, (), old.voted_for


def _of_role(old: Server, new: Server) -> _Found:
    was, role = type(old.role), type(new.role)
    if role is was and (new.current_term == old.current_term or role is PreCandidate):
        return
    if was is Leader and role is not Leader:
        yield Kind.STEP_DOWN, (), 0
    if role in _ROLES:
        yield _ROLES[role], (), 0
    elif was in (Candidate, PreCandidate):
        yield Kind.GIVE_UP if was is Candidate else Kind.STOP_ASKING, (), 0


def _of_vote(record: Record, old: Server, new: Server) -> _Found:
    if new.current_term > old.current_term:
        yield Kind.TERM, (), 0
    if new.voted_for and (old.current_term, old.voted_for) != (new.current_term, new.voted_for):
        kind = Kind.OWN_VOTE if new.voted_for == new.id else Kind.VOTE
        is_old = old.voted_for == new.voted_for and record.has(why.STEP_DOWN, why.STAY_LEADER)
        if is_old and not record.has(why.GRANT_VOTE, DECIDED, *_REASONS[Kind.ELECTION]):
            kind = Kind.KEPT_VOTE
        yield kind, (), new.voted_for


def _of_log(old: Server, new: Server) -> _Found:
    if deleted := deleted_entries(old, new):
        yield Kind.DELETION, deleted, 0
    first = deleted[0].index if deleted else old.log.last_index + 1
    if added := new.log.slice_with_compacted(first, new.log.last_index):
        yield Kind.APPEND if isinstance(new.role, Leader) else Kind.COPY, added, 0


def _of_commit(record: Record, old: Server, new: Server) -> _Found:
    if entries := new.log.slice_with_compacted(old.commit_index + 1, new.commit_index):
        # A leader that commits its own removal is a follower after the event.
        has_led = isinstance(new.role, Leader) or record.has(why.LEADER_COMMITS)
        yield Kind.COMMIT if has_led else Kind.KNOWN_COMMIT, entries, new.commit_index
    elif old.commit_index != new.commit_index:
        yield Kind.COMMIT_INDEX, (), new.commit_index


def deleted_entries(old: Server, new: Server) -> tuple[Entry, ...]:
    """Return the entries that a server has deleted. Inside a snapshot, only its last index can show a conflict."""
    last = old.log.last_index
    if last < new.log.snapshot_index or new.log.term_at(last) == old.log.last_term:
        return ()
    end = new.log.snapshot_index
    if end > old.log.snapshot_index and old.log.term_at(end) != new.log.term_at(end):
        return old.log.slice(end, last)
    return old.log.slice(old.log.last_common_index(new.log) + 1, last)
