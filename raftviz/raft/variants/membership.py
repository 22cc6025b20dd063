"""Bugs in membership changes: servers join or leave a cluster (§6; dissertation §4)."""

from raftviz.raft.log import Log
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import Server
from raftviz.raft.variants.variant import PROGRESS, Liveness, replaces


@replaces(
    "next_configuration",
    "§6, Figure 10",
    "Membership changes in one step, even when several servers join or leave",
    "overlapping_majorities",
    lesson="changing-members",
)
def direct_switch(current: Configuration, voters: tuple[int, ...]) -> Configuration:  # noqa: ARG001 - same signature as the rule
    """Correct: when several servers join or leave, majorities of both the old and new members must agree.

    Mistake: the code switches straight from the old members to the new ones.

    Effect: Overlapping Majorities is violated. Some servers are still using the old list of
    members. They can elect one leader while the new members elect another in the same term.
    """
    return Configuration(voters)


@replaces(
    "may_change_members",
    "§6, dissertation §4.1",
    "A leader starts a membership change before the previous one is committed",
    "one_change_at_a_time",
    lesson="changing-members",
)
def several_changes_at_once(log: Log, commit_index: int, current_term: int) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: a leader waits until the previous membership change is committed.

    Mistake: the code starts the next change right away. If each change is safe, it seems like
    several should be safe too.

    Effect: One Change at a Time is violated. Some servers are still using the original list of
    members, while others already use the list after the second change. Majorities of those two
    lists may have no server in common, so two leaders can be elected in the same term.
    """
    return True


@replaces(
    "may_change_members",
    "dissertation §4.1, dissertation errata",
    "A new leader changes membership before committing an entry from its own term",
    "one_change_at_a_time",
    lesson="changing-members-and-leaders",
)
def change_without_own_entry(log: Log, commit_index: int, current_term: int) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: a leader commits an entry from its own term before it changes the membership.

    Mistake: the code only checks that the last change in the leader's log is committed. The
    dissertation made this mistake too. It was found in 2015 and is corrected in the errata.

    Effect: One Change at a Time is violated. An earlier leader may have appended a different change
    that the new leader doesn't know about. A majority after one change may have no server in common
    with a majority after the other, so a committed entry can be lost.
    """
    changes = log.configurations
    return not changes or changes[-1][0] <= commit_index


@replaces(
    "may_start_election",
    "dissertation §4.2.2",
    "A server stops starting elections before its removal is committed",
    "liveness",
    safety=False,
    slowdown="how long the cluster has no leader (forever, if only this server has the latest entries)",
    progress=Liveness.STUCK,
    lesson="changing-members-and-leaders",
)
def removed_too_early(server: Server, configuration: Configuration) -> bool:
    """Correct: a removed server can still start elections until its removal is committed.

    Mistake: the code only checks whether the server is a voter in the latest configuration in its
    own log.

    Effect: the cluster can't make progress. In a two-server cluster, the leader removes itself and
    crashes before the other server gets the new configuration. After restarting, the old leader
    won't start an election because its log says it was removed. The other server needs the old
    leader's vote, but its log is too short to get it.

    Safe: a server that doesn't start an election doesn't change any vote or log. But if it's the
    only one with the latest entries, the cluster can't elect a leader.
    """
    return configuration.has_vote(server.id)


@replaces(
    "has_caught_up",
    "dissertation §4.2.1",
    "A new server votes before it has the log",
    PROGRESS,
    safety=False,
    slowdown="how long commits are blocked while a new server catches up",
    progress=Liveness.SLOWER,
    lesson="changing-members",
)
def learner_votes_at_once(match_index: int, until: int, duration: int, timeout: int) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: a new server has to catch up on the log before it can vote.

    Mistake: the code lets the new server vote right away, since the leader will send it the log
    anyway.

    Effect: the cluster can't commit anything for a while. The majority is bigger now, but the new
    server can't acknowledge new entries until it has the whole log. If another server has crashed,
    the leader has to wait for the new one.

    Safe: the majorities before and after the change still overlap, no matter how short the new
    server's log is. But commits may have to wait until that server catches up.
    """
    return True
