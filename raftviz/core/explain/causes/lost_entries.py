"""Recognize a follower that has lost entries which it had confirmed (dissertation §3.8).

The leader ignores its rejections, because it cannot distinguish them from old messages. So the follower is
never repaired.
"""

from collections.abc import Iterator

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.properties.durability import has_confirmed_entries, lost_entries_advice
from raftviz.core.sim import fault_reasons as faults
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.raft import reasons as why
from raftviz.raft.sentences import Text, say
from raftviz.raft.server import Leader

_OF_FOLLOWER = frozenset(
    (why.REJECT_MISSING.id, why.REJECT_MISMATCH.id, faults.RESTART.id, faults.START_EMPTY.id)
)
"""The reasons of a follower's events that show that it lacks entries."""


def lost_entries_words(causality: CausalityIndex, number: int, record: Record) -> Iterator[Text]:
    """If an event shows that a follower has lost confirmed entries, say this and how to repair it.

    The event is a rejection by the follower, the leader's reaction, or the restart of the follower.
    """
    after, event = record.after, record.event
    # In a lesson in which students search for a bug, this text could reveal the bug.
    if not isinstance(after, Host) or causality.history.is_bug_hunt:
        return
    reasons = {because.reason.id for because in record.because}
    if why.IGNORE_REJECTION.id in reasons and isinstance(event, Delivered):
        pairs = [(after.id, event.flight.source)]
    elif reasons & _OF_FOLLOWER:
        servers = causality.history.servers_at(causality.branch, number)
        pairs = [(leader, after.id) for leader in servers]
    else:
        return
    for leader, follower in pairs:
        if _has_lost_entries(causality, leader, follower, number + 1):
            lost = say(
                "{follower} lost entries it had already acknowledged to {leader}.",
                follower=causality.history.naming.mention(follower),
                leader=causality.history.naming.mention(leader),
            )
            advice = lost_entries_advice(leader, follower, causality.history.naming)
            yield say("{lost} {advice}", lost=lost, advice=advice)


def _has_lost_entries(
    causality: CausalityIndex, leader_id: int, follower_id: int, count: int
) -> bool:
    """Return whether a follower has lost entries that, after ``count`` events, the leader counts as stored."""
    history, branch = causality.history, causality.branch
    leader = history.host_at(branch, leader_id, count).server
    follower = history.host_at(branch, follower_id, count)
    match = leader.role.match_index.get(follower_id, 0) if isinstance(leader.role, Leader) else 0
    # The leader does repair a follower whose disk a user has wiped or restored.
    if not match or "log" in follower.unknown or follower.disk.lost_by:
        return False
    if has_confirmed_entries(leader, match, follower.server):
        return False
    # Because of a bug, the match index can be too high, although the follower has lost nothing.
    deleted = causality.facts.last(("stored", "cut", follower_id), count)
    before = branch[deleted[0]].before if deleted is not None else None
    return isinstance(before, Host) and before.server.log.last_index >= match
