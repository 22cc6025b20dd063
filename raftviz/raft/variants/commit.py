"""Bugs in how leaders and followers decide which entries are committed (§5.3, §5.4.2)."""

from raftviz.raft.log import Log
from raftviz.raft.messages import AppendEntriesRequest
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import Leader
from raftviz.raft.variants.variant import Extension, Liveness, replaces


@replaces(
    "commit_index_from",
    "§5.3",
    "A follower commits entries that may not match the leader's",
    "state_machine_safety",
    lesson="repairing-a-follower",
)
def commit_min_log_len(request: AppendEntriesRequest, log: Log, commit_index: int) -> int:
    """Correct: a follower only commits as far as the request shows that its log matches the leader's.

    Mistake: Figure 2 says “index of last new entry”, meaning the last entry in the request. The code
    uses the last entry in the follower's log instead. That can be a later entry, for example after a
    heartbeat, which carries no entries.

    Effect: State Machine Safety is violated. The follower may have entries from an old leader at the
    end of its log. It applies them before the new leader can overwrite them.
    """
    return max(commit_index, min(request.leader_commit, log.last_index))


@replaces(
    "replicated_index",
    "§5.2, §5.3",
    "Half the servers are enough to commit an entry",
    "commit_quorum",
    safety=False,
    unsafe_if=Extension.MEMBERS,
    counts_like="commits: 2 * copies >= servers and entryTerm == currentTerm",
    lesson="replicating-a-command",
)
def even_majority(leader: Leader, configuration: Configuration) -> int:
    """Correct: to commit an entry, a leader needs copies on more than half the servers, such as 3 of 4.

    Mistake: the leader commits an entry when only half the servers have stored it. Most tests miss
    this because they use 3 or 5 fixed members, where half rounds up to a majority.

    Effect: Commit Quorum is violated. Two out of four servers are enough to commit an entry, so it's
    lost if those two disks are destroyed. With fixed members, crashes alone can't destroy it. A
    candidate still needs three of the four votes, and at least one of those voters has the entry.
    During a membership change, this code also counts only the new members, which is wrong even with 3
    or 5 servers.
    """
    match = sorted(leader.match_index.get(voter, 0) for voter in configuration.voters)
    return match[len(match) // 2]


@replaces(
    "leader_commit_index",
    "§5.4.2",
    "A leader commits entries from earlier terms by counting copies",
    "state_machine_safety",
    lesson="what-is-committed",
)
def commit_any_term(log: Log, replicated: int, current_term: int, commit_index: int) -> int:  # noqa: ARG001 - same signature as the rule
    """Correct: a leader only commits entries from earlier terms along with one from its own term.

    Mistake: the code commits any entry that's stored on a majority, even one from an earlier term.
    It takes several crashes to see the difference, so most tests miss this.

    Effect: State Machine Safety is violated, as in Figure 8 of the paper. The leader commits an old
    entry. But a server without that entry can still win an election if its last entry has a higher
    term.
    """
    return max(replicated, commit_index)


@replaces(
    "replicated_index",
    "§5.3",
    "A leader only commits an entry once every server has it",
    "liveness",
    safety=False,
    slowdown="how long entries stay uncommitted (as long as any server isn't responding)",
    progress=Liveness.STUCK,
    counts_like="commits: copies == servers and entryTerm == currentTerm",
)
def commit_needs_all(leader: Leader, configuration: Configuration) -> int:
    """Correct: a leader commits an entry from its own term as soon as a majority has stored it.

    Mistake: the leader waits for every server. This seems safer, and it works as long as they all
    respond.

    Effect: the cluster can't make progress if even one server is down or unreachable. No committed
    entry is lost, because all the servers together are also a majority.

    Safe: all the servers together are also a majority, so the leader only commits entries Raft
    would commit too. But it can't commit anything while even one server isn't responding.
    """
    voters = configuration.voters + configuration.outgoing
    return min(leader.match_index.get(voter, 0) for voter in voters)


@replaces(
    "commit_index_from",
    "§5.3",
    "A late request decreases a follower's commit index",
    "monotonic_commit_index",
)
def commit_index_decreases(request: AppendEntriesRequest, log: Log, commit_index: int) -> int:  # noqa: ARG001 - same signature as the rule
    """Correct: a follower's commit index never decreases, no matter what request it gets.

    Mistake: the code takes the commit index from each request without comparing it to the
    follower's own. But a late request, or one from a new leader, can have a lower commit index.

    Effect: Monotonic Commit Index is violated. The follower treats committed entries as uncommitted
    again. It will then even install a stale snapshot, which can delete those entries.
    """
    return min(request.leader_commit, request.last_new_index)
