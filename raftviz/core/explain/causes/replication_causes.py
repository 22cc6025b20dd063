"""Find the causes of stored, rejected, committed, applied or compacted entries (§5.3, §7, §8)."""

from collections.abc import Iterator

from raftviz.core.explain.causes.cause_lookup import Cause, CauseLookup, ExplanationValues
from raftviz.core.sim.clients.client import IGNORE_HINT, RETRY, WAIT_FOR_LEADER, Client
from raftviz.core.sim.events import Delivered, Lost, Woke
from raftviz.core.sim.host import Host
from raftviz.core.sim.quorum_counts import Counted, QuorumCount
from raftviz.raft import messages
from raftviz.raft import reasons as why
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse
from raftviz.raft.phrases import entries_up_to
from raftviz.raft.server import Follower, Leader, Server
from raftviz.system.plurals import counted


def leader_commits(lookup: CauseLookup, values: ExplanationValues) -> Iterator[Cause]:
    """Find the event that appended the entry, and the responses that the leader counted."""
    me, index = values.me, values.index
    event = lookup.past.entry_event(me, index, lookup.position_after)
    yield Cause(lookup.this_or_cause(event), lookup.origin_of_entry(me, event, index))
    if count := lookup.count(Counted.COPIES):
        yield from _acknowledgements(lookup, me, count, unconfirmed=values.is_reworded)


def _acknowledgements(
    lookup: CauseLookup, me: int, quorum: QuorumCount, *, unconfirmed: bool
) -> Iterator[Cause]:
    """For each voter that stores an entry, yield the event in which the leader learned this.

    The events are in the order of their times. If the copies are ``unconfirmed``, they are only called counted.
    """
    index, holders = quorum.number, quorum.agreed
    heard = sorted((lookup.entry_acknowledged_at(me, holder, index), holder) for holder in holders)
    needs = "; ".join(
        f"{commit} needs {needed} {'server' if needed == '1' else 'servers'}"
        for commit, needed in zip(
            ("a commit", "in Raft, a commit"), lookup.needed_texts(quorum), strict=True
        )
        if needed
    )
    noun = "server" if quorum.voters == quorum.members.members and me in quorum.voters else "voter"
    for count, (event, holder) in enumerate(heard, 1):
        if holder == me:
            words = lookup.say("{me} wrote {index:entry} to its disk", me=me, index=index)
        elif _confirms(lookup, event, index):
            words = lookup.say("{holder} confirmed {index:entry}", holder=holder, index=index)
        else:
            unconfirmed = True
            words = lookup.say(
                "{me} set the matchIndex of {holder} to at least {index}",
                me=me,
                holder=holder,
                index=index,
            )
        stored = "counted" if unconfirmed else "now stored"
        copies = f"{stored} on {counted(count, noun)}; {needs}"
        yield lookup.cause(
            lookup.this_or_cause(event), "{words} ({copies})", words=words, copies=copies
        )


def _confirms(lookup: CauseLookup, event: int, index: int) -> bool:
    """Return whether the response that arrived in an event confirms the entry.

    Because of a bug, a leader can count an entry that the follower has not confirmed.
    """
    arrived = lookup.event_at(event)
    message = arrived.flight.message if isinstance(arrived, Delivered) else None
    return not isinstance(message, AppendEntriesResponse) or message.match_index >= index


def follower_commits(lookup: CauseLookup, values: ExplanationValues) -> Iterator[Cause]:
    """Find the events in which the leader committed the entry and the follower stored it."""
    me, leader, index = values.me, values.leader, values.index
    event, committed = lookup.record.event, index
    request = event.flight.message if isinstance(event, Delivered) else None
    if values.is_reworded and isinstance(request, AppendEntriesRequest):
        committed = min(index, request.leader_commit)
    if committed:
        yield lookup.cause(
            lookup.index_reached_at("commit", leader, committed, lookup.position_after_cause),
            "{leader} had committed {entries}",
            leader=leader,
            entries=entries_up_to(committed),
        )
    stored = lookup.past.entry_event(me, index, lookup.position_after)
    # ``stored`` may be the event that the user wants to explain. In this case, ``causes_of``
    # removes this event from its own causes.
    if stored >= 0:
        yield Cause(stored, lookup.origin_of_entry(me, stored, index))


def store(lookup: CauseLookup, values: ExplanationValues) -> Iterator[Cause]:
    """Find the event that added the entries to the leader's log."""
    yield lookup.appended(values.leader, values.index, lookup.position_after_cause)


def replace(lookup: CauseLookup, values: ExplanationValues) -> Iterator[Cause]:
    """Find the events that stored the old entry and the leader's entry."""
    me, conflict = values.me, values.conflict
    old = lookup.past.entry_event(me, conflict, lookup.number)
    yield lookup.cause(
        old, "{me} had the conflicting {entry}", me=me, entry=lookup.entry_words(old, conflict)
    )
    yield lookup.appended(values.leader, conflict, lookup.position_after_cause)


def reject_missing(lookup: CauseLookup, values: ExplanationValues) -> Iterator[Cause]:
    """Find out why the follower does not have the entry that the leader expects."""
    if lookup.record.has(why.DELETE_BEFORE_CONFLICT):  # The entry was there until this event.
        return
    me, leader = values.me, values.leader
    index, last = values.index, values.last_index
    event = lookup.past.entry_event(leader, index, lookup.position_after_cause)
    yield lookup.cause(
        event,
        "{origin}, but {index:entry} was missing from the log of {me}",
        origin=lookup.origin_of_entry(leader, event, index),
        index=index,
        me=me,
    )
    first = lookup.past.entry_event(leader, last + 1, lookup.position_after_cause)
    lost = _append_lost(lookup, leader, me, first, last + 1)
    if lost >= 0:
        yield Cause(lost, f"the message with entry {last + 1} was lost")
    cut = lookup.past.facts.last(("stored", "cut", me), lookup.number)
    if cut is not None and cut[1] == last:
        yield lookup.cause(
            cut[0], "{me} no longer has the entries after {last:entry}", me=me, last=last
        )
    elif last:
        own = lookup.past.entry_event(me, last, lookup.number)
        yield lookup.cause(
            own, "{me}'s log ended with {entry}", me=me, entry=lookup.entry_words(own, last)
        )


def _append_lost(lookup: CauseLookup, leader: int, me: int, since: int, index: int) -> int:
    """Return the last event after ``since`` in which a message with this entry was lost, or -1."""
    for event in lookup.lost_between(leader, me, max(since, 0)):
        lost = lookup.past.branch[event].event
        entries = messages.entries_of(lost.flight.message) if isinstance(lost, Lost) else ()
        if any(entry.index == index for entry in entries):
            return event
    return -1


def ignore_rejection(lookup: CauseLookup, values: ExplanationValues) -> Iterator[Cause]:
    """Find the event in which the leader learned that the follower stores the entry."""
    me, other, index = values.me, values.other, values.index
    known = lookup.entry_acknowledged_at(me, other, index)
    yield lookup.cause(
        known, "{me} set the matchIndex of {other} to {index}", me=me, other=other, index=index
    )


def reject_mismatch(lookup: CauseLookup, values: ExplanationValues) -> Iterator[Cause]:
    """Find the events that stored the two conflicting entries."""
    if values.exception:  # a changed rule has rejected entries that match
        return
    yield lookup.appended(values.me, values.index, lookup.number)
    yield lookup.appended(values.leader, values.index, lookup.position_after_cause)


def reject_committed(lookup: CauseLookup, values: ExplanationValues) -> Iterator[Cause]:
    """Find the event in which the server learned that the entry is committed."""
    me, index = values.me, values.index
    known = lookup.index_reached_at("commit", me, index, lookup.number)
    yield lookup.cause(known, "{me} had committed {index:entry}", me=me, index=index)


def compact(lookup: CauseLookup, values: ExplanationValues) -> Iterator[Cause]:
    """Find the event that applied the last entry of the snapshot."""
    me, index = values.me, values.index
    applied = lookup.index_reached_at("applied", me, index, lookup.position_after)
    yield lookup.cause(applied, "{me} applied {entries}", me=me, entries=entries_up_to(index))


def from_snapshot(lookup: CauseLookup, values: ExplanationValues) -> Iterator[Cause]:
    """Find the event that created the snapshot, and the events that delivered its earlier parts."""
    me, leader = values.me, values.leader
    facts, message = lookup.past.facts, lookup.flight.message if lookup.flight else None
    kinds = messages.InstallSnapshotRequest, messages.InstallSnapshotResponse
    index = message.last_included_index if isinstance(message, kinds) else 0
    taken = facts.first_reaching(("snapshot", leader), index, 0, lookup.position_after_cause)
    yield lookup.cause(
        -1 if taken is None else taken,
        "{leader} replaced {entries} with a snapshot",
        leader=leader,
        entries=entries_up_to(index),
    )
    for event, of in facts.backwards(("chunk", me), lookup.number):
        if of != index:
            break
        yield lookup.cause(
            event,
            "{me} had received the first {count} of the snapshot",
            me=me,
            count=counted(_received(lookup, event), "byte"),
        )


def _received(lookup: CauseLookup, event: int) -> int:
    """Return how many bytes of a snapshot a follower had received after an event."""
    after = lookup.past.branch[event].after
    role = after.server.role if isinstance(after, Host) else None
    incoming = role.incoming if isinstance(role, Follower) else None
    return len(incoming.text) if incoming is not None else 0


def send_batch(lookup: CauseLookup, values: ExplanationValues) -> Iterator[Cause]:
    """Find the events that added the commands which a leader now sends together in one request."""
    before = lookup.record.before
    role = before.server.role if isinstance(before, Host) else None
    if isinstance(before, Host) and isinstance(role, Leader):
        log = before.server.log
        told = log.snapshot_index if "entries" in before.unknown else 0
        for index in range(max(role.batched, told) + 1, log.last_index + 1):
            yield lookup.appended(values.me, index, lookup.number)


def is_batch(lookup: CauseLookup) -> bool:
    """Return whether a leader has collected several commands and sends them in this event."""
    return isinstance(lookup.record.event, Woke) and lookup.record.has(why.SEND_BATCH)


def late_application(lookup: CauseLookup, old: Server, new: Server) -> Iterator[Cause]:
    """If a server applied an entry late, find the event in which it learned of the commit.

    When a command fails, the server tries it again later. Until then, it applies no more entries.
    """
    if new.last_applied > old.last_applied and new.commit_index == old.commit_index:
        known = lookup.index_reached_at("commit", new.id, new.last_applied, lookup.number)
        yield lookup.cause(
            known, "{server} had committed {index:entry}", server=new.id, index=new.last_applied
        )


def ask_again(lookup: CauseLookup, values: ExplanationValues) -> Iterator[Cause]:
    """Find the event in which the client last sent its request."""
    me = values.me
    asked = lookup.past.facts.last(("asked", me), lookup.number)
    if asked is not None:
        after = lookup.past.branch[asked[0]].after
        operation = after.operation if isinstance(after, Client) else None
        to = lookup.say(" to {server}", server=operation.asked) if operation is not None else ""
        yield lookup.cause(asked[0], "{me} had sent its request{to}", me=me, to=to)


MAKERS = {
    why.LEADER_COMMITS: leader_commits,
    why.HOLD_COMMIT: leader_commits,
    why.FOLLOWER_COMMITS: follower_commits,
    why.STORE_ENTRIES: store,
    why.REPLACE_ENTRIES: replace,
    why.DELETE_BEFORE_CONFLICT: replace,
    why.REJECT_MISSING: reject_missing,
    why.REJECT_MISMATCH: reject_mismatch,
    why.IGNORE_REJECTION: ignore_rejection,
    why.REJECT_COMMITTED: reject_committed,
    why.COMPACT: compact,
    why.INSTALL: from_snapshot,
    why.INSTALL_AND_DELETE: from_snapshot,
    why.STORE_CHUNK: from_snapshot,
    why.SEND_BATCH: send_batch,
    RETRY: ask_again,
    WAIT_FOR_LEADER: ask_again,
    IGNORE_HINT: ask_again,
}
"""For each reason why a server did something, the function that finds the earlier events that caused
it.
"""
