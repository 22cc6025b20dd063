"""Bugs in how leaders send log entries and how followers store them (§5.1, §5.3)."""

from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.messages import AppendEntriesResponse
from raftviz.raft.quorum import Configuration, quorum_index
from raftviz.raft.server import Leader, Server
from raftviz.raft.variants.variant import PROGRESS, Liveness, replaces


@replaces(
    "next_index_at_start",
    "§5.3",
    "The next index of a new leader is one too low",
    "no_panic",
    safety=False,
    slowdown="how long the cluster has no leader (each new leader stops immediately)",
    progress=Liveness.STUCK,
    lesson="off-by-one",
)
def next_index_is_len(log: Log) -> int:
    """Correct: a new leader sets next_index to the index after its last entry.

    Mistake: the code sets next_index to the length of the log. This would be correct if the first
    entry had index 0. But in Raft it has index 1, so the length is the index of the last entry.

    Effect: if the log is empty, next_index is 0. The leader cannot send entry 0, because it does
    not exist. So the leader stops with an error. If the log is longer, the bug is harder to find:
    the leader just sends one entry too many.

    Safe: nextIndex is only a guess, and followers keep the entries that match. But a leader with an empty
    log tries to send entry 0, which does not exist. It stops with an error, so a new cluster commits
    nothing.
    """
    return log.last_index


@replaces(
    "replicated_index",
    "§5.3",
    "The leader counts entries that no follower has confirmed",
    "state_machine_safety",
    lesson="replicating-a-command",
)
def count_next_index(leader: Leader, configuration: Configuration) -> int:
    """Correct: when the leader counts the copies of an entry, it counts only confirmed copies.

    Mistake: the code uses the entry before next_index instead of match_index, the last entry that a
    follower has confirmed. Usually both are the same entry. But if the leader sends several requests
    without waiting for responses, the entry before next_index is only the last entry that was sent.

    Effect: State Machine Safety is violated. The leader commits an entry although the message with this
    entry was lost. The next leader may not have the entry.
    """
    own = {s: match for s, match in leader.match_index.items() if s not in leader.next_index}
    hoped = {follower: following - 1 for follower, following in leader.next_index.items()}
    return quorum_index(hoped | own, configuration) or 0


@replaces(
    "match_index_after_success",
    "§5.3",
    "A response also confirms entries that were added later",
    "state_machine_safety",
    lesson="replicating-a-command",
)
def match_is_current_len(server: Server, match_index: int, response: AppendEntriesResponse) -> int:  # noqa: ARG001 - same signature as the rule
    """Correct: a leader counts only those copies of an entry that followers have confirmed.

    Mistake: when a follower confirms a request, the code sets match_index to the last entry of the
    leader's log. But the leader may have appended this entry after it had sent the request.

    Effect: State Machine Safety is violated. The leader commits an entry that only the leader has. If
    the leader crashes, the next leader commits a different entry at the same index.
    """
    return server.log.last_index


@replaces(
    "accepts_leader",
    "§5.1",
    "Followers accept messages from an old leader",
    "state_machine_safety",
    lesson="terms-and-heartbeats",
)
def stale_term_accepted(current_term: int, leader_term: int) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: a follower rejects messages from the leader of an older term.

    Mistake: the code does not compare the terms. This matters whenever a message of an old leader
    arrives.

    Effect: State Machine Safety is violated. If a message from the old leader arrives after an
    election, it can replace entries that the new leader has committed.
    """
    return True


@replaces(
    "merge_entries",
    "§5.3",
    "A follower deletes all entries after those in the request",
    "leader_completeness",
    lesson="repairing-a-follower",
)
def unconditional_truncate(log: Log, entries: tuple[Entry, ...]) -> Log:
    """Correct: a follower deletes entries only if they conflict with the leader's entries.

    Mistake: the code first deletes all entries at and after the first index in the request. Then it
    appends the entries of the request. For the newest request, the result is correct, but not for an
    older one.

    Effect: Leader Completeness is violated. A delayed or duplicated request deletes newer entries that
    the follower has already confirmed.
    """
    news = tuple(entry for entry in entries if entry.index > log.snapshot_index)
    if not news:
        return log
    return log.truncate_from(news[0].index).append(news)


@replaces(
    "kept_at_conflict",
    "§5.3",
    "After a conflict, a follower deletes all entries after its commit index",
    "leader_completeness",
)
def conflict_deletes_uncommitted(prev_log_index: int, commit_index: int) -> int:
    """Correct: if a new entry conflicts with its log, a follower keeps all entries before the conflict.

    Mistake: the code deletes all entries after the follower's commit index, and lets the leader send
    them again. But a follower learns of a commit later than the leader does.

    Effect: Leader Completeness is violated. The follower deletes a committed entry, so this entry is no
    longer on a majority. If the leader crashes before it has sent the entry again, a server without
    the entry can win an election.
    """
    return min(prev_log_index, commit_index)


@replaces(
    "entry_term",
    "§5.3",
    "The leader stores a wrong term in new entries",
    "log_matching",
    lesson="replicating-a-command",
)
def caller_supplies_term(current_term: int, command: Command) -> int:  # noqa: ARG001 - same signature as the rule
    """Correct: a leader stores its current term in each new entry, so that servers can compare logs.

    Mistake: the code that appends an entry does not use the leader's current term. It always stores
    term 1, which is correct only for the first leader.

    Effect: Log Matching is violated. Two leaders create different entries with the same index and
    the same term. Servers compare only index and term, so they do not find the difference.
    """
    return 1


@replaces(
    "entries_match",
    "§5.3",
    "A follower does not check the term of the previous entry",
    "log_matching",
    lesson="batching-and-pipelining",
)
def pipeline_unchecked(log: Log, prev_log_index: int, prev_log_term: int) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: a follower appends entries only if its log matches the leader's log before these entries.

    Mistake: the code checks only that the log contains an entry before the new entries. It does not
    compare the term of this entry.

    Effect: Log Matching is violated. An entry from an old leader remains in the follower's log before
    the new entries. The follower commits it together with the new entries.
    """
    return prev_log_index <= log.last_index


@replaces(
    "conflict_at",
    "§5.3, end",
    "A rejection contains the term of the leader's entry instead of the follower's",
    "liveness",
    safety=False,
    slowdown="how long a follower lacks entries (forever, if its log conflicts with the leader's log)",
    progress=Liveness.STUCK,
    lesson="repairing-a-follower",
)
def conflict_term_of_leader(log: Log, index: int, leader_term: int) -> tuple[int, int]:  # noqa: ARG001 - same signature as the rule
    """Correct: a rejection contains the term of the conflicting entry in the follower's log.

    Mistake: the rejection contains the term from the leader's request instead.

    Effect: the cluster makes no progress. The leader searches its own log for this term and finds
    it at the same index. So the leader sends the same request again, and the follower rejects it
    again.

    Safe: a rejection only decides which entries the leader sends next, and the follower checks each
    request. But the leader does not learn how far to go back, and repeats the same request. So a follower
    with a conflicting entry is never repaired.
    """
    return index, leader_term


@replaces(
    "heartbeat_to",
    "§5.2, §5.5",
    "Heartbeats stop at the first follower with unconfirmed entries",
    PROGRESS,
    safety=False,
    slowdown="how often the leader changes while one follower does not respond",
    progress=Liveness.STUCK,
    lesson="terms-and-heartbeats",
)
def heartbeats_one_by_one(leader: Leader, others: tuple[int, ...]) -> tuple[int, ...]:
    """Correct: the leader sends heartbeats to all followers at the same time.

    Mistake: the code sends heartbeats to the followers in a fixed order. If a follower has not confirmed
    its entries yet, the code does not continue with the next follower.

    Effect: the cluster makes no progress. If one follower does not confirm entries, the next followers
    receive no heartbeats. They elect a new leader, but the same happens to the new leader.

    Safe: the change only delays heartbeats, and Raft tolerates delays. But while the leader waits for a
    crashed follower, it sends no lost entry to the other followers again. Usually, they then replace the
    leader. PreVote can prevent this election, so the entry is never committed.
    """
    for place, follower in enumerate(others, 1):
        if leader.flow[follower].in_flight:
            return others[:place]
    return others


@replaces(
    "begins_with_no_op",
    "§5.4.2, §8",
    "A new leader appends no entry of its own",
    PROGRESS,
    safety=False,
    slowdown="how long entries of an earlier leader remain uncommitted (until the next command)",
    progress=Liveness.SLOWER,
    lesson="what-is-committed",
)
def no_no_op(wanted: bool) -> bool:  # noqa: ARG001, FBT001 - same signature as the rule
    """Correct: a new leader appends an empty entry of its own term and sends it to all followers.

    Mistake: the code does not append this empty entry. It is easy to forget, because the paper
    mentions it only in the section about clients.

    Effect: entries from the previous leader remain uncommitted, even if all servers store them. The
    new leader can commit them only together with an entry of its own term. So the clients that sent
    these commands receive no response until the leader receives another request.

    Safe: Figure 2 has no no-op, and its rules are safe without one. Entries of earlier terms wait for
    the next command, and so do reads without the log.
    """
    return False


@replaces(
    "next_index_after_rejection",
    "§5.3",
    "A repeated rejection decreases the next index again",
    "no_panic",
    safety=False,
    slowdown="how long the cluster has no leader (a leader stops if its next index reaches 0)",
    progress=Liveness.STUCK,
)
def rejection_counted_twice(next_index: int, match_index: int, retry_index: int) -> int:
    """Correct: if a leader has already gone back far enough, another rejection changes nothing.

    Mistake: until the follower has confirmed an entry, each rejection decreases next_index by at least 1.
    But a follower rejects a request twice if the leader repeats it, or if the network duplicates it.

    Effect: if the leader has already gone back to entry 1, next_index becomes 0. The leader cannot send
    entry 0, because it does not exist. So the leader stops with an error. At a later entry, the leader
    just sends one entry too many.

    Safe: nextIndex is only a guess, and followers keep the entries that match. But a leader that goes
    back to entry 0 stops with an error. If the remaining servers are no majority, they commit nothing.
    """
    if match_index == 0:
        next_index -= 1
    return min(next_index, retry_index)
