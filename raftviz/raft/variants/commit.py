"""Bugs in how leaders and followers decide which entries are committed (§5.3, §5.4.2)."""

from raftviz.raft.log import Log
from raftviz.raft.messages import AppendEntriesRequest
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import Leader
from raftviz.raft.variants.variant import Extension, Liveness, replaces


@replaces(
    "commit_index_from",
    "§5.3",
    "A follower commits entries that may differ from the leader's entries",
    "state_machine_safety",
    lesson="repairing-a-follower",
)
def commit_min_log_len(request: AppendEntriesRequest, log: Log, commit_index: int) -> int:
    """Correct: a follower commits only entries that the request shows to match the leader's log.

    Mistake: Figure 2 says "index of last new entry", which is the last entry of the request. The
    code uses the last entry of the follower's log instead. After a heartbeat, which contains no
    entries, this can be a later entry.

    Effect: State Machine Safety is violated. The end of the follower's log can contain entries from
    an old leader. The follower applies these entries before the new leader can replace them.
    """
    return max(commit_index, min(request.leader_commit, log.last_index))


@replaces(
    "replicated_index",
    "§5.2, §5.3",
    "Half of the servers are enough to commit an entry",
    "commit_quorum",
    safety=False,
    unsafe_if=Extension.MEMBERS,
    counts_like="commits: 2 * copies >= servers and entryTerm == currentTerm",
    lesson="replicating-a-command",
)
def even_majority(leader: Leader, configuration: Configuration) -> int:
    """Correct: to commit an entry, a leader must count more than half of the servers, such as 3 of 4.

    Mistake: the leader commits an entry when only half of the servers store it. Most tests miss
    this, because they use 3 or 5 fixed members, and then half rounds up to a majority.

    Effect: Commit Quorum is violated. Two of four servers are enough to commit an entry. If the
    disks of these two servers are destroyed, the entry is lost. While the members stay the same,
    crashes alone do not delete the entry: a candidate still needs three of four votes, and at least
    one of these servers has the entry. While the members change, this code also counts only the new
    members. That is wrong even for 3 and 5 servers.
    """
    match = sorted(leader.match_index.get(voter, 0) for voter in configuration.voters)
    return match[len(match) // 2]


@replaces(
    "leader_commit_index",
    "§5.4.2",
    "A leader commits entries of earlier terms by counting copies",
    "state_machine_safety",
    lesson="what-is-committed",
)
def commit_any_term(log: Log, replicated: int, current_term: int, commit_index: int) -> int:  # noqa: ARG001 - same signature as the rule
    """Correct: a leader commits entries from earlier terms only together with an entry from its own term.

    Mistake: the code commits every entry that a majority stores, even an entry from an earlier
    term. The difference appears only after several crashes, so most tests do not find this mistake.

    Effect: State Machine Safety is violated, as in Figure 8 of the paper. The leader commits an old
    entry. Then a server without this entry can still win an election, because its last entry has a
    higher term.
    """
    return max(replicated, commit_index)


@replaces(
    "replicated_index",
    "§5.3",
    "A leader commits an entry only if all servers store it",
    "liveness",
    safety=False,
    slowdown="how long entries remain uncommitted (as long as one server does not respond)",
    progress=Liveness.STUCK,
    counts_like="commits: copies == servers and entryTerm == currentTerm",
)
def commit_needs_all(leader: Leader, configuration: Configuration) -> int:
    """Correct: a leader commits an entry of its term as soon as a majority of the servers stores it.

    Mistake: the leader waits for all servers. This seems safer, and it works as long as all servers
    respond.

    Effect: the cluster makes no progress while a single server has crashed or cannot be reached. No
    committed entry is lost, because all servers together are also a majority.

    Safe: all servers are also a majority, so the leader commits only entries that Raft would commit, too.
    But it commits nothing while a single server does not respond.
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
    """Correct: a follower's commit index never decreases, whichever request the follower receives.

    Mistake: the code takes the commit index from each request, without comparing it with the follower's
    own. But a late request, or the request of a new leader, can contain a lower commit index.

    Effect: Monotonic Commit Index is violated. The follower treats committed entries as uncommitted
    again. It then installs even an outdated snapshot, which can delete these entries.
    """
    return min(request.leader_commit, request.last_new_index)
