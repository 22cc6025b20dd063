"""Bugs in how leaders send log entries and how followers store them (§5.1, §5.3)."""

from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse
from raftviz.raft.quorum import Configuration, quorum_index
from raftviz.raft.reasons import RAFTVIZ_RULE
from raftviz.raft.server import Leader, Server
from raftviz.raft.variants.variant import PROGRESS, Liveness, replaces


@replaces(
    "next_index_at_start",
    "§5.3",
    "A new leader's next index is one too low",
    "no_panic",
    safety=False,
    slowdown="how long the cluster has no leader (each new leader stops immediately)",
    progress=Liveness.STUCK,
    lesson="off-by-one",
)
def next_index_is_len(log: Log) -> int:
    """Correct: a new leader sets next_index to the index just after its last entry.

    Mistake: the code sets next_index to the length of the log. That would be right if the first entry
    had index 0. But Raft's log starts at index 1, so the length is the index of the last entry.

    Effect: if the log is empty, next_index is 0. There's no entry 0 to send, so the leader stops
    with an error. With a longer log, the bug is harder to find, because the leader just sends one
    extra entry.

    Safe: nextIndex is only a guess, and followers keep the entries that match. But a leader with an
    empty log tries to send entry 0, which doesn't exist. It stops with an error, so a new cluster
    never commits anything.
    """
    return log.last_index


@replaces(
    "replicated_index",
    "§5.3",
    "The leader counts entries that no follower has acknowledged",
    "state_machine_safety",
    lesson="replicating-a-command",
)
def count_next_index(leader: Leader, configuration: Configuration) -> int:
    """Correct: when the leader counts an entry's copies, it only counts the acknowledged ones.

    Mistake: the code uses the entry before next_index instead of match_index, the last entry a follower
    has acknowledged. Usually they're the same. But if the leader sends several requests without waiting
    for responses, the entry before next_index is just the last one it sent.

    Effect: State Machine Safety is violated. The leader commits an entry even though the message
    carrying it was lost. The next leader may not have that entry.
    """
    own = {s: match for s, match in leader.match_index.items() if s not in leader.next_index}
    hoped = {follower: following - 1 for follower, following in leader.next_index.items()}
    return quorum_index(hoped | own, configuration) or 0


@replaces(
    "match_index_after_success",
    "§5.3",
    "An acknowledgment also counts for entries that were added later",
    "state_machine_safety",
    lesson="replicating-a-command",
)
def match_is_current_len(server: Server, match_index: int, response: AppendEntriesResponse) -> int:  # noqa: ARG001 - same signature as the rule
    """Correct: a leader only counts the copies of an entry that followers have acknowledged.

    Mistake: when a follower acknowledges a request, the code sets match_index to the last entry in
    the leader's log. But the leader may have appended that entry after sending the request.

    Effect: State Machine Safety is violated. The leader commits an entry that no one else has. If
    it crashes, the next leader commits a different entry at the same index.
    """
    return server.log.last_index


@replaces(
    "accepts_leader",
    "§5.1",
    "Followers accept messages from a stale leader",
    "state_machine_safety",
    lesson="terms-and-heartbeats",
)
def stale_term_accepted(current_term: int, leader_term: int) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: a follower rejects messages from the leader of an earlier term.

    Mistake: the code doesn't compare terms. That matters whenever a message from a stale leader
    arrives.

    Effect: State Machine Safety is violated. If a message from the old leader arrives after an
    election, it can replace entries the new leader has committed.
    """
    return True


@replaces(
    "merge_entries",
    "§5.3",
    "A follower deletes everything after the entries in the request",
    "leader_completeness",
    lesson="repairing-a-follower",
)
def unconditional_truncate(log: Log, entries: tuple[Entry, ...]) -> Log:
    """Correct: a follower only deletes entries if they conflict with the leader's.

    Mistake: the code deletes everything from the request's first index onward, then appends the
    request's entries. That gives the right result for the newest request, but not for an older one.

    Effect: Leader Completeness is violated. A delayed or duplicate request deletes newer entries
    that the follower has already acknowledged.
    """
    news = tuple(entry for entry in entries if entry.index > log.snapshot_index)
    if not news:
        return log
    return log.truncate_from(news[0].index).append(news)


@replaces(
    "kept_at_conflict",
    "§5.3",
    "After a conflict, a follower deletes everything after its commit index",
    "leader_completeness",
)
def conflict_deletes_uncommitted(prev_log_index: int, commit_index: int) -> int:
    """Correct: when a new entry conflicts with its log, a follower keeps everything before the conflict.

    Mistake: the code deletes everything after the follower's commit index and lets the leader
    resend it. But a follower finds out about a commit later than the leader does.

    Effect: Leader Completeness is violated. The follower deletes a committed entry, so it's no
    longer on a majority. If the leader crashes before resending it, a server without that entry can
    win an election.
    """
    return min(prev_log_index, commit_index)


@replaces(
    "entry_term",
    "§5.3",
    "The leader stores the wrong term in new entries",
    "log_matching",
    lesson="replicating-a-command",
)
def caller_supplies_term(current_term: int, command: Command) -> int:  # noqa: ARG001 - same signature as the rule
    """Correct: a leader stores its current term in each new entry so that servers can compare logs.

    Mistake: the code that appends an entry ignores the leader's current term. It always stores term
    1, which is only right for the first leader.

    Effect: Log Matching is violated. Two leaders create different entries with the same index and
    term. Servers only compare the index and term, so they never notice the difference.
    """
    return 1


@replaces(
    "entries_match",
    "§5.3",
    "A follower doesn't check the previous entry's term",
    "log_matching",
    lesson="batching-and-pipelining",
)
def pipeline_unchecked(log: Log, prev_log_index: int, prev_log_term: int) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: a follower only appends entries if its log matches the leader's up to where they start.

    Mistake: the code only checks that the log has an entry just before the new ones. It doesn't
    compare that entry's term.

    Effect: Log Matching is violated. An entry from an old leader stays in the follower's log, just
    before the new entries, and the follower commits it along with them.
    """
    return prev_log_index <= log.last_index


@replaces(
    "conflict_at",
    "§5.3, end",
    "A rejection reports the term of the leader's entry instead of the follower's",
    "liveness",
    safety=False,
    slowdown="how long a follower is missing entries (forever, if its log conflicts with the leader's)",
    progress=Liveness.STUCK,
    lesson="repairing-a-follower",
)
def conflict_term_of_leader(log: Log, index: int, leader_term: int) -> tuple[int, int]:  # noqa: ARG001 - same signature as the rule
    """Correct: a rejection reports the term of the conflicting entry in the follower's log.

    Mistake: the rejection reports the term from the leader's request instead.

    Effect: the cluster can't make progress. The leader looks for that term in its own log and finds
    it at the same index. So it sends the same request again, and the follower rejects it again.

    Safe: a rejection only affects which entries the leader sends next, and the follower checks
    every request. But the leader never learns how far to go back, so it keeps sending the same
    request. A follower with a conflicting entry never gets repaired.
    """
    return index, leader_term


@replaces(
    "heartbeat_to",
    "§5.2, §5.5",
    "Heartbeats stop at the first follower with unacknowledged entries",
    PROGRESS,
    safety=False,
    slowdown="how often the leader changes while one follower isn't responding",
    progress=Liveness.STUCK,
    lesson="terms-and-heartbeats",
)
def heartbeats_one_by_one(leader: Leader, others: tuple[int, ...]) -> tuple[int, ...]:
    """Correct: the leader sends heartbeats to all followers at the same time.

    Mistake: the code sends heartbeats to the followers in a fixed order. If one of them hasn't
    acknowledged its entries yet, the code doesn't go on to the next.

    Effect: the cluster can't make progress. If one follower doesn't acknowledge its entries, the
    followers after it get no heartbeats. They elect a new leader, which then has the same problem.

    Safe: this only delays heartbeats, and Raft tolerates delays. But while the leader is waiting on a
    crashed follower, it doesn't resend lost entries to the others. Usually they then elect a new
    leader. PreVote can prevent that election, in which case the entry is never committed.
    """
    for place, follower in enumerate(others, 1):
        if leader.flow[follower].in_flight:
            return others[:place]
    return others


@replaces(
    "begins_with_no_op",
    "§5.4.2, §8",
    "A new leader doesn't append an entry of its own",
    PROGRESS,
    safety=False,
    slowdown="how long an earlier leader's entries stay uncommitted (until the next command)",
    progress=Liveness.UNCHANGED,
    is_figure_2=True,
    lesson="what-is-committed",
)
def no_no_op(wanted: bool) -> bool:  # noqa: ARG001, FBT001 - same signature as the rule
    """Correct: a new leader appends an empty entry in its own term and sends it to all followers.

    Mistake: the code doesn't append the empty entry. That's Raft as Figure 2 has it. The paper only
    adds the no-op in its section on clients.

    Effect: the previous leader's entries stay uncommitted, even if every server has stored them.
    The new leader can only commit them along with an entry from its own term. So the clients that
    sent them don't get a response until the leader gets another request.

    Safe: Figure 2 has no no-op. By default, raftviz adds one as an optimization (§8). Without it,
    entries from earlier terms have to wait for the next command, and so do reads that skip the log.
    """
    return False


@replaces(
    "next_index_after_rejection",
    RAFTVIZ_RULE,
    "A duplicate rejection decreases the next index again",
    "no_panic",
    safety=False,
    slowdown="how long the cluster has no leader (a leader stops if its next index reaches 0)",
    progress=Liveness.STUCK,
)
def rejection_counted_twice(next_index: int, match_index: int, retry_index: int) -> int:
    """Correct: once a leader has gone back far enough, another rejection changes nothing.

    Mistake: until the follower acknowledges an entry, every rejection decreases next_index by at
    least 1. But a follower rejects the same request twice if the leader resends it or the network
    duplicates it.

    Effect: if the leader has already gone back to entry 1, next_index becomes 0. There's no entry 0 to
    send, so the leader stops with an error. If it hasn't gone back that far, it just sends one extra
    entry.

    Safe: nextIndex is only a guess, and followers keep the entries that match. But a leader that
    goes back to entry 0 stops with an error. If the remaining servers aren't a majority, they can't
    commit anything.
    """
    if match_index == 0:
        next_index -= 1
    return min(next_index, retry_index)


@replaces(
    "acknowledged_index",
    "dissertation Appendix B.2",
    "A follower acknowledges its whole log, not just the request",
    "state_machine_safety",
)
def follower_reports_own_end(request: AppendEntriesRequest, log: Log) -> int:  # noqa: ARG001 - same signature as the rule
    """Correct: a follower that accepts a request only acknowledges the entries up to the end of that request.

    Mistake: the response reports the last index in the follower's log. But the log can go on past the
    request, with entries from an old leader. Apache Ratis had this bug in its responses to heartbeats.

    Effect: State Machine Safety is violated. The leader counts an old entry as a copy of its own, and
    commits an entry that isn't on a majority. If the reported index is past the end of the leader's log,
    the leader stops with an error instead.
    """
    return log.last_index
