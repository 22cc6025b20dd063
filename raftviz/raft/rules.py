"""The decisions in Raft that are easy to get wrong, with one function for each.

The algorithm calls these functions through a ``Rules`` object. To show what a typical bug does,
raftviz replaces one of them.
"""

from collections.abc import Callable, Collection, Mapping
from typing import Any

import attrs

from raftviz.raft.extensions import rules as extensions
from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    RequestVoteRequest,
    ServerMessage,
)
from raftviz.raft.quorum import Configuration, is_quorum, quorum_index
from raftviz.raft.server import Candidate, Leader, Persistent, Server
from raftviz.raft.state_machine import Replica
from raftviz.raft.transition import ELECTION, FOLLOW, KEEP, Timer


def accepts_term(current_term: int, message_term: int) -> bool:
    """Return whether a server accepts a vote request or response, which must not have a stale term (§5.1).

    Without this check, a candidate could count votes from an earlier election.
    """
    return message_term >= current_term


def accepts_leader(current_term: int, leader_term: int) -> bool:
    """Return whether a server accepts a leader's message, which must not have a stale term (§5.1).

    Without this check, a leader that was cut off could overwrite the current leader's entries.
    """
    return leader_term >= current_term


def adopts_term(leader: Server, message: ServerMessage) -> bool:
    """Return whether a leader adopts a message's term, which it does if that term is higher (§5.1)."""
    return message.term > leader.current_term


def steps_down(leader: Server, message: ServerMessage) -> bool:
    """Return whether a leader steps down, which it does if the message has a higher term (§5.1).

    The leader didn't win that term's election, so the term may have a different leader.
    """
    return message.term > leader.current_term


def term_after_stale_response(current_term: int, response: ServerMessage) -> int:  # noqa: ARG001 - used by a variant
    """Return a server's term after it gets a response with a lower term. The term never decreases (§5.1)."""
    return current_term


def vote_in_term(voted_for: int, current_term: int, new_term: int) -> int:
    """Return the ID of the candidate this server voted for in ``new_term``, or 0 if there's none.

    A server that moves to a new term hasn't voted in that term yet (Figure 2).
    """
    return voted_for if new_term == current_term else 0


def binding_vote(server: Server, request: RequestVoteRequest) -> int:  # noqa: ARG001 - used by a variant
    """Return the vote a server has already cast in this term, no matter which candidate is asking (§5.2)."""
    return server.voted_for


def may_vote(voted_for: int, candidate_id: int) -> bool:
    """Return whether the server can vote for this candidate (§5.2).

    A server only votes for one candidate per term. If that candidate retries, the server votes yes
    again.
    """
    return voted_for in (0, candidate_id)


def election_term(server: Server) -> int:
    """Return the term for a server's next election. Every election starts a new term (§5.2)."""
    return server.current_term + 1


def timer_for_election() -> Timer:
    """Return what happens to a server's timer when it starts an election (§5.2).

    The server picks a new random timeout, so the vote is unlikely to split again and again.
    """
    return ELECTION


def vote_request_recipients(others: tuple[int, ...], answered: frozenset[int]) -> tuple[int, ...]:
    """Return the servers a candidate should send vote requests to right now (§5.2).

    The candidate asks all the other servers at once, so one that isn't responding can't delay the
    election.
    """
    return () if answered else others


def timer_after_vote_request(granted: bool) -> Timer:  # noqa: FBT001 - same signature in each variant
    """Return what happens to a server's election timer after it answers a vote request (Figure 2).

    If the server votes yes, it resets the timer. Otherwise, the timer keeps running.
    """
    return ELECTION if granted else KEEP


def last_log(log: Log) -> tuple[int, int]:
    """Return the index and term of a candidate's last entry, which go in its vote requests (§5.4.1)."""
    return log.last_index, log.last_term


def log_is_up_to_date(log: Log, last_log_index: int, last_log_term: int) -> bool:
    """Return whether the candidate's log is at least as up-to-date as the voter's (§5.4.1).

    The log whose last entry has the higher term is more up-to-date. If the terms are the same, the
    longer log is more up-to-date.
    """
    return (last_log_term, last_log_index) >= (log.last_term, log.last_index)


def quorum(voters: Collection[int], configuration: Configuration) -> bool:
    """Return whether ``voters`` make up a majority of the cluster (§5.2)."""
    return is_quorum(voters, configuration)


def has_won(role: Candidate, has_quorum: bool, configuration: Configuration) -> bool:  # noqa: ARG001, FBT001 - used by a variant
    """Return whether a candidate has won after a response. Only yes votes count (§5.2)."""
    return has_quorum


def log_with_new_leader(server: Server, leader: int) -> Log:  # noqa: ARG001 - used by a variant
    """Return the log a server keeps when a new leader is elected. Every server keeps all of it (§5.3).

    Entries after its commit index may already be committed, even though it doesn't know that yet.
    """
    return server.log


def follows_despite_mismatch() -> bool:
    """Return whether a candidate follows its term's leader even when their logs don't match (§5.2).

    It does, because the leader has won the election, no matter what's in the candidate's log.
    """
    return True


def timer_after_rejection() -> Timer:
    """Return what happens to a follower's election timer when its log doesn't match a request (Figure 2).

    The request still shows that the leader is working, so the follower resets its timer.
    """
    return FOLLOW


def next_index_at_start(log: Log) -> int:
    """Return the index of the first entry a new leader sends its followers (§5.3).

    That's the index just after the leader's last entry.
    """
    return log.last_index + 1


def begins_with_no_op(wanted: bool) -> bool:  # noqa: FBT001 - same signature in each variant
    """Return whether a new leader appends a no-op, an entry with no command (§5.4.2, §8).

    ``wanted`` is the cluster's ``no_op`` option. Committing the no-op also commits the entries that
    earlier leaders left in the log.
    """
    return wanted


def heartbeat_to(leader: Leader, others: tuple[int, ...]) -> tuple[int, ...]:  # noqa: ARG001 - used by a variant
    """Return the followers a leader sends heartbeats to, which is all of them (§5.2, §5.5)."""
    return others


def last_to_send(first: int, last: int) -> int:  # noqa: ARG001 - used by a variant
    """Return the last index to send when a request has room for entries ``first`` to ``last`` (§5.3)."""
    return last


def entry_term(current_term: int, command: Command) -> int:  # noqa: ARG001 - used by a variant
    """Return the term for a new entry, which is always the leader's current term (§5.3)."""
    return current_term


def entries_match(log: Log, prev_log_index: int, prev_log_term: int) -> bool:
    """Return whether the follower's log matches the leader's up to where the new entries start (§5.3).

    The follower must have an entry at ``prev_log_index`` whose term is ``prev_log_term``. Entries
    in a snapshot are committed, so they match every later leader's log (§7).
    """
    return prev_log_index < log.snapshot_index or log.term_at(prev_log_index) == prev_log_term


def conflict_at(log: Log, index: int, leader_term: int) -> tuple[int, int]:  # noqa: ARG001 - used by a variant
    """Return the index where the conflicting term starts in the follower's log, along with that term.

    A follower sends these two values when it rejects entries. The leader can then skip the whole
    term at once (end of §5.3).
    """
    return log.first_index_of_term_at(index), log.term_at(index) or 0


def first_conflict(log: Log, entries: tuple[Entry, ...]) -> int | None:
    """Return the index of the first new entry that conflicts with the follower's log (§5.3).

    Two entries conflict if they have the same index but different terms. Return None if there's no
    conflict.
    """
    if not entries or entries[0].index > log.last_index:
        return None
    return next(
        (
            entry.index
            for entry in entries
            if log.snapshot_index < entry.index <= log.last_index
            and log.term_at(entry.index) != entry.term
        ),
        None,
    )


def merge_entries(log: Log, entries: tuple[Entry, ...]) -> Log:
    """Return the follower's log after it stores the new entries (§5.3).

    If one of its entries conflicts with a new one, the follower deletes that entry and everything
    after it. Then it appends the entries it's missing. If it already has them all, nothing changes.
    """
    conflict = first_conflict(log, entries)
    if conflict is not None:
        log = log.truncate_from(conflict)
    return log.append([entry for entry in entries if entry.index > log.last_index])


def kept_at_conflict(prev_log_index: int, commit_index: int) -> int:  # noqa: ARG001 - used by a variant
    """Return the last index a follower keeps from before a request's entries when there's a conflict (§5.3).

    It keeps all those earlier entries because they match the leader's log. They may already be
    committed, even though the follower doesn't know that yet.
    """
    return prev_log_index


def keeps_committed(conflict: int | None, commit_index: int) -> bool:
    """Return whether a follower can delete conflicting entries without losing any it has committed (§5.4).

    In correct Raft, a conflict always comes after the commit index, so this is just an extra safety
    check. It's turned off while a bug is enabled, because it would hide the bug's effects.
    """
    return conflict is None or conflict > commit_index


def commit_index_from(
    request: AppendEntriesRequest,
    log: Log,  # noqa: ARG001 - used by a variant
    commit_index: int,
) -> int:
    """Return a follower's new commit index after an AppendEntries request (§5.3).

    The follower only commits up to the last entry in this request. Anything later in its log may
    still conflict with the leader's.
    """
    return max(commit_index, min(request.leader_commit, request.last_new_index))


def acknowledged_index(request: AppendEntriesRequest, log: Log) -> int:  # noqa: ARG001 - used by a variant
    """Return the index a follower reports after it accepts a request: the last one the request covered.

    Anything later in its log hasn't been compared with the leader's.
    """
    return request.last_new_index


def match_index_after_success(
    server: Server,  # noqa: ARG001 - used by a variant
    match_index: int,
    response: AppendEntriesResponse,
) -> int:
    """Return the last index the leader knows a follower has, once that follower accepts entries (§5.3).

    If a response arrives late, a newer one may already have acknowledged more entries. In that
    case, the match index stays the same.
    """
    return max(match_index, response.match_index)


def next_index_after_success(next_index: int, match_index: int) -> int:
    """Return the index of the next entry to send a follower that has accepted entries (§5.3).

    The leader doesn't resend entries the follower has already acknowledged.
    """
    return max(next_index, match_index + 1)


def skips_terms(wanted: bool) -> bool:  # noqa: FBT001 - same signature in each variant
    """Return whether a leader goes back a whole term after a rejection, not just one entry (end of §5.3).

    ``wanted`` is the cluster's ``skip_terms`` option.
    """
    return wanted


def back_off(log: Log, match_index: int, response: AppendEntriesResponse) -> int:
    """Return the index the leader retries from after a follower rejects entries (end of §5.3).

    The leader skips the whole conflicting term at once. If it has entries from that term too, it
    retries just after the last one. Otherwise, it retries from the follower's first entry in that
    term. The result is always higher than the match index, so a late rejection does no harm.
    """
    own = log.last_index_of_term(response.conflict_term) if response.conflict_term else None
    hint = response.conflict_index if own is None else own + 1
    return max(match_index + 1, min(hint, log.last_index + 1))


def next_index_after_rejection(next_index: int, match_index: int, retry_index: int) -> int:  # noqa: ARG001 - used by a variant
    """Return a follower's next index after a rejection that says to retry from ``retry_index`` (§5.3).

    If the leader has already gone back that far, the rejection changes nothing.
    """
    return min(next_index, retry_index)


def replicated_index(leader: Leader, configuration: Configuration) -> int:
    """Return the index of the last entry the leader knows is stored on a majority (§5.3)."""
    return quorum_index(leader.match_index, configuration) or 0


def leader_commit_index(log: Log, replicated: int, current_term: int, commit_index: int) -> int:
    """Return the leader's new commit index (§5.4.2).

    A leader only commits an entry from the current term, and only once a majority has stored it.
    That commits all earlier entries too. An entry from an earlier term may not be safe even on a
    majority, because a later leader could still overwrite it (Figure 8).
    """
    if replicated > commit_index and log.term_at(replicated) == current_term:
        return replicated
    return commit_index


def prev_log_term(log: Log, first: int) -> int:
    """Return the term of the entry just before ``first``.

    That may be the last entry in the snapshot (§5.3, §7).
    """
    term = log.term_at(first - 1)
    if term is None:
        raise ValueError(f"the leader's log does not contain entry {first - 1}")
    return term


def may_answer(index: int, commit_index: int) -> bool:
    """Return whether the leader can respond to a client, whose entry must be committed first (§8)."""
    return index <= commit_index


def answers_by_index() -> bool:
    """Return whether a waiting client gets the result of whichever entry is applied at its index (§8).

    It doesn't, because a later leader may have put another client's command at that index.
    """
    return False


def execute(replica: Replica, command: Command) -> tuple[Replica, str]:
    """Execute a client's command on the state machine, unless it's a duplicate (§8).

    A duplicate has the same serial number as the client's original request (dissertation §6.3).
    """
    return replica.apply(command)


def applied_after_failure(last_applied: int, index: int) -> int:  # noqa: ARG001 - used by a variant
    """Return the index of the last applied entry after a command fails (§5.3).

    The index stays the same, so the server retries the command later.
    """
    return last_applied


def compaction_index(server: Server, through: int | None) -> int:
    """Return the index of the last entry in a new snapshot, which only covers applied entries (§7)."""
    return server.last_applied if through is None else min(through, server.last_applied)


def needs_snapshot(last_included_index: int, commit_index: int) -> bool:
    """Return whether a follower needs a snapshot, which it does if the snapshot ends after its commit index (§7)."""
    return last_included_index > commit_index


def installed_state(old: Replica, received: Replica) -> Replica:  # noqa: ARG001 - used by a variant
    """Return a follower's state machine after it installs a snapshot, which replaces every old value (Figure 13)."""
    return received


def retains_suffix(log: Log, last_included_index: int, last_included_term: int) -> bool:
    """Return whether a follower that installs a snapshot keeps the entries that come after it.

    Its log must have an entry with the snapshot's last index and term. Otherwise, the follower
    deletes its whole log (Figure 13).
    """
    return log.term_at(last_included_index) == last_included_term


def recovered(found: Persistent | None) -> Persistent | None:
    """Return the state a server restarts with, or None if it must not restart (Figure 2).

    ``found`` is the state on its disk, or None if the disk is corrupted. If the server restarted
    with an empty state instead, it could vote twice in a term, and committed entries could be lost.
    """
    return found


def add_vote(granted: frozenset[int], voter: int, configuration: Configuration) -> frozenset[int]:  # noqa: ARG001 - used by a variant
    """Return the servers that have voted for a candidate, now including ``voter`` (§5.2).

    The result is a set, so a duplicate response doesn't count twice.
    """
    return granted | {voter}


def wins_at_once(granted: frozenset[int], configuration: Configuration) -> bool:
    """Return whether a candidate wins with just its own vote, because it's the only voter (§5.2)."""
    return is_quorum(granted, configuration)


def must_persist(before: Server, after: Server) -> bool:
    """Return whether a server must write its state to disk before acknowledging the changes (Figure 2)."""
    return (
        after.log is not before.log
        or after.current_term != before.current_term
        or after.voted_for != before.voted_for
        or after.snapshot is not before.snapshot
    )


def first_write(stored: Persistent, changed: Persistent) -> Persistent:  # noqa: ARG001 - used by a variant
    """Return what's on a server's disk after its first write in a new term: the whole change (Figure 2).

    ``stored`` is what was on disk before. A vote belongs to its term, so a crash must never
    separate the two. If the result is missing part of ``changed``, a second write follows.
    """
    return changed


@attrs.frozen
class ChangedRule:
    """A rule that decides by a written condition, or that needs more than its usual arguments.

    If it ``needs_state``, call it through ``Cluster.bind``. Then ``decide`` receives the server and its
    configuration before the arguments of the rule.
    """

    decide: Callable[..., Any]
    needs_state: bool

    def __call__(self, *arguments: object) -> Any:
        """Decide with these arguments."""
        return self.decide(*arguments)


@attrs.frozen
class Rules:
    """The rules the Raft algorithm follows. Each enabled bug replaces one with a faulty version."""

    accepts_term: Callable[[int, int], bool] = accepts_term
    accepts_leader: Callable[[int, int], bool] = accepts_leader
    vote_in_term: Callable[[int, int, int], int] = vote_in_term
    may_vote: Callable[[int, int], bool] = may_vote
    timer_for_election: Callable[[], Timer] = timer_for_election
    vote_request_recipients: Callable[[tuple[int, ...], frozenset[int]], tuple[int, ...]] = (
        vote_request_recipients
    )
    timer_after_vote_request: Callable[[bool], Timer] = timer_after_vote_request
    last_log: Callable[[Log], tuple[int, int]] = last_log
    log_is_up_to_date: Callable[[Log, int, int], bool] = log_is_up_to_date
    quorum: Callable[[Collection[int], Configuration], bool] = quorum
    add_vote: Callable[[frozenset[int], int, Configuration], frozenset[int]] = add_vote
    wins_at_once: Callable[[frozenset[int], Configuration], bool] = wins_at_once
    next_index_at_start: Callable[[Log], int] = next_index_at_start
    begins_with_no_op: Callable[[bool], bool] = begins_with_no_op
    heartbeat_to: Callable[[Leader, tuple[int, ...]], tuple[int, ...]] = heartbeat_to
    entry_term: Callable[[int, Command], int] = entry_term
    prev_log_term: Callable[[Log, int], int] = prev_log_term
    entries_match: Callable[[Log, int, int], bool] = entries_match
    conflict_at: Callable[[Log, int, int], tuple[int, int]] = conflict_at
    merge_entries: Callable[[Log, tuple[Entry, ...]], Log] = merge_entries
    keeps_committed: Callable[[int | None, int], bool] = keeps_committed
    commit_index_from: Callable[[AppendEntriesRequest, Log, int], int] = commit_index_from
    match_index_after_success: Callable[[Server, int, AppendEntriesResponse], int] = (
        match_index_after_success
    )
    next_index_after_success: Callable[[int, int], int] = next_index_after_success
    back_off: Callable[[Log, int, AppendEntriesResponse], int] = back_off
    replicated_index: Callable[[Leader, Configuration], int] = replicated_index
    leader_commit_index: Callable[[Log, int, int, int], int] = leader_commit_index
    may_answer: Callable[[int, int], bool] = may_answer
    execute: Callable[[Replica, Command], tuple[Replica, str]] = execute
    applied_after_failure: Callable[[int, int], int] = applied_after_failure
    compaction_index: Callable[[Server, int | None], int] = compaction_index
    retains_suffix: Callable[[Log, int, int], bool] = retains_suffix
    must_persist: Callable[[Server, Server], bool] = must_persist
    recovered: Callable[[Persistent | None], Persistent | None] = recovered
    hears_from_leader: Callable[[Server, bool], bool] = extensions.hears_from_leader
    keeps_leading: Callable[[Collection[int], Configuration], bool] = extensions.keeps_leading
    may_take_over: Callable[[int, int], bool] = extensions.may_take_over
    may_start_election: Callable[[Server, Configuration], bool] = extensions.may_start_election
    may_change_members: Callable[[Log, int, int], bool] = extensions.may_change_members
    next_configuration: Callable[[Configuration, tuple[int, ...]], Configuration] = (
        extensions.next_configuration
    )
    has_caught_up: Callable[[int, int, int, int], bool] = extensions.has_caught_up
    read_index: Callable[[Log, int, int], int] = extensions.read_index
    read_is_ready: Callable[[int, int, int], bool] = extensions.read_is_ready
    confirmed_round: Callable[[Mapping[int, int], Configuration], int] = extensions.confirmed_round
    lease_is_valid: Callable[[int, int], bool] = extensions.lease_is_valid
    session_id: Callable[[int, int], int] = extensions.session_id
    first_write: Callable[[Persistent, Persistent], Persistent] = first_write
    adopts_term: Callable[[Server, ServerMessage], bool] = adopts_term
    steps_down: Callable[[Server, ServerMessage], bool] = steps_down
    binding_vote: Callable[[Server, RequestVoteRequest], int] = binding_vote
    election_term: Callable[[Server], int] = election_term
    has_won: Callable[[Candidate, bool, Configuration], bool] = has_won
    log_with_new_leader: Callable[[Server, int], Log] = log_with_new_leader
    last_to_send: Callable[[int, int], int] = last_to_send
    skips_terms: Callable[[bool], bool] = skips_terms
    needs_snapshot: Callable[[int, int], bool] = needs_snapshot
    installed_state: Callable[[Replica, Replica], Replica] = installed_state
    kept_at_conflict: Callable[[int, int], int] = kept_at_conflict
    follows_despite_mismatch: Callable[[], bool] = follows_despite_mismatch
    next_index_after_rejection: Callable[[int, int, int], int] = next_index_after_rejection
    vote_after_lost_quorum: Callable[[int], int] = extensions.vote_after_lost_quorum
    timer_after_rejection: Callable[[], Timer] = timer_after_rejection
    term_after_stale_response: Callable[[int, ServerMessage], int] = term_after_stale_response
    answers_by_index: Callable[[], bool] = answers_by_index
    answers_pre_vote: Callable[[int, int], bool] = extensions.answers_pre_vote
    acknowledged_index: Callable[[AppendEntriesRequest, Log], int] = acknowledged_index


RULES = Rules()
"""The correct rules. They follow the paper."""
