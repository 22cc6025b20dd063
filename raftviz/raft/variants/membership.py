"""Bugs in membership changes: servers join or leave a cluster (§6; dissertation §4)."""

from raftviz.raft.log import Log
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import Server
from raftviz.raft.variants.variant import PROGRESS, Liveness, replaces


@replaces(
    "next_configuration",
    "§6, Figure 10",
    "The members change in one step, even if several servers join or leave",
    "overlapping_majorities",
    lesson="changing-members",
)
def direct_switch(current: Configuration, voters: tuple[int, ...]) -> Configuration:  # noqa: ARG001 - same signature as the rule
    """Correct: if several servers join or leave, majorities of the old and the new members must agree.

    Mistake: the code switches directly from the old members to the new members.

    Effect: Overlapping Majorities is violated. Some servers still use the old members. They can elect a
    leader while the new members elect another leader in the same term.
    """
    return Configuration(voters)


@replaces(
    "may_change_members",
    "§6, dissertation §4.1",
    "A leader changes the members before the last change is committed",
    "one_change_at_a_time",
    lesson="changing-members",
)
def several_changes_at_once(log: Log, commit_index: int, current_term: int) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: a leader waits until the last change of the members is committed.

    Mistake: the code starts the next change at once. If each change is safe, several changes seem to be
    safe, too.

    Effect: One Change at a Time is violated. Some servers still use the old members, and others already
    use the members after the second change. A majority of the old members and a majority of the new
    members may have no server in common. So two leaders can be elected in the same term.
    """
    return True


@replaces(
    "may_change_members",
    "dissertation §4.1, dissertation errata",
    "A new leader changes the members before it commits an entry of its own term",
    "one_change_at_a_time",
    lesson="changing-members-and-leaders",
)
def change_without_own_entry(log: Log, commit_index: int, current_term: int) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: a leader first commits an entry of its own term, and then changes the members.

    Mistake: the code checks only that the last change in the leader's log is committed. The
    dissertation has this mistake, too. It was found in 2015, and the errata of the dissertation correct it.

    Effect: One Change at a Time is violated. An earlier leader may have appended a different change that
    the new leader does not know. A majority after one change and a majority after the other change
    may have no server in common. So a committed entry can be lost.
    """
    changes = log.configurations
    return not changes or changes[-1][0] <= commit_index


@replaces(
    "may_start_election",
    "dissertation §4.2.2",
    "A server starts no elections although its removal is not committed yet",
    "liveness",
    safety=False,
    slowdown="how long the cluster has no leader (forever, if only this server has the latest entries)",
    progress=Liveness.STUCK,
    lesson="changing-members-and-leaders",
)
def removed_too_early(server: Server, configuration: Configuration) -> bool:
    """Correct: a removed server can start elections until its removal is committed.

    Mistake: the code checks only whether the server can vote according to the last configuration in its
    own log.

    Effect: the cluster makes no progress. In a cluster of two servers, the leader removes itself and
    crashes before the other server has the new configuration. After a restart, the old leader starts no
    elections, because its log says that it is removed. The other server needs the vote of the old
    leader, but does not get it, because its own log is shorter.

    Safe: a server that starts no election changes no vote and no log. But if only this server has the
    latest entries, the cluster elects no leader.
    """
    return configuration.has_vote(server.id)


@replaces(
    "has_caught_up",
    "dissertation §4.2.1",
    "A new server votes before it has the log",
    PROGRESS,
    safety=False,
    slowdown="how long no entry can be committed while a new server receives the log",
    progress=Liveness.SLOWER,
    lesson="changing-members",
)
def learner_votes_at_once(match_index: int, until: int, duration: int, timeout: int) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: a new server first copies the log. Only then can it vote.

    Mistake: the code lets the new server vote at once, because the leader will send the log anyway.

    Effect: the cluster commits nothing for some time. The majority is larger now, but the new server
    cannot confirm new entries until it has received the whole log. If another server has crashed, the
    leader must wait for the new server.

    Safe: the majorities before and after the change still overlap, however short the log of the new server
    is. But commits can wait until this server has received the log.
    """
    return True
