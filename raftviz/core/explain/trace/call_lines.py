"""Turn the calls of a replayed decision into lines of Figure 2.

Whether a check passes is always the result of the call. A text only compares the arguments, so it stays true
if a changed rule has another result.
"""

from collections.abc import Collection, Iterator

import attrs

from raftviz.core.explain.event_words.entry_words import quoted_command
from raftviz.core.explain.event_words.message_words import index_span
from raftviz.core.explain.rule_checks.decision_replay import RuleCall
from raftviz.core.explain.rule_checks.rule_phrases import RulePhrases
from raftviz.core.explain.trace.line import Mark, TraceLine
from raftviz.core.explain.trace.values import (
    COMMIT,
    LOG,
    MATCH,
    NEXT,
    ROLE,
    TERM,
    VOTE,
    VOTES,
    last_entry,
)
from raftviz.core.sim.quorum_counts import Counted
from raftviz.raft.inputs import Received, TimerFired
from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    Message,
    RequestVoteRequest,
    RequestVoteResponse,
)
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import Candidate, Follower, Leader, Server
from raftviz.raft.transition import Timer
from raftviz.system.plurals import counted

Lines = Iterator[TraceLine]

RESTARTS_TIMER = "restarts its election timer"


def _compared(left: str, one: int, right: str, other: int) -> str:
    """Return a text such as “term 3 > currentTerm 2”."""
    sign = "=" if one == other else "<" if one < other else ">"
    return f"{left} {one} {sign} {right} {other}"


def _step(rule: str, check: str, *, passes: bool) -> TraceLine:
    """Return a receiver's step. Its title says when to reject, so a mark alone could be read either way."""
    return TraceLine(
        rule, f"{check}, so it {'continues' if passes else 'says no'}", Mark.of(passes)
    )


# ruff: noqa: ARG002, D102, FBT001 - each method has the name and the parameters of a rule
@attrs.define
class CallLines:
    """The lines for the calls of one event. ``has_new_timer`` is None if the record doesn't say.

    Each public method has the name of a function in ``Rules``. It receives the function's result, and then its
    arguments. The other functions belong to no line of their own.
    """

    phrases: RulePhrases
    has_new_timer: bool | None
    _log: Log = attrs.field(
        init=False, default=attrs.Factory(lambda self: self.phrases.server.log, takes_self=True)
    )
    """The log after the calls so far."""
    _has_stepped_down: bool = attrs.field(init=False, default=False)
    _counted: tuple[Leader, Configuration] | None = attrs.field(init=False, default=None)
    """What the leader has last counted copies in. The next call decides about the commit."""
    _hint: str = attrs.field(init=False, default="")
    """What a rejection says about the follower's log, if the leader has used it."""

    def of(self, call: RuleCall) -> list[TraceLine]:
        """Return the lines of a call. Pass the calls in their order."""
        method = getattr(self, call.name, None)
        return [*method(call.result, *call.arguments)] if method else []

    @property
    def _server(self) -> Server:
        return self.phrases.server

    @property
    def _message(self) -> Message | None:
        happened = self.phrases.happened
        return happened.message if isinstance(happened, Received) else None

    @property
    def _sender(self) -> int:
        happened = self.phrases.happened
        return happened.sender if isinstance(happened, Received) else 0

    def _name(self, server: int) -> str:
        return self.phrases.naming.name(server)

    # All servers

    def vote_in_term(self, result: int, voted_for: int, old: int, new: int) -> Lines:
        if new > old:
            self._has_stepped_down = True
            sets = {TERM: str(new), VOTE: self._name(result)}
            deed = "stays a follower" if isinstance(self._server.role, Follower) else ""
            yield TraceLine(
                "step-down", _compared("term", new, "currentTerm", old), deed=deed, sets=sets
            )

    # RequestVote

    def accepts_term(self, result: bool, current: int, theirs: int) -> Lines:
        check = _compared("term", theirs, "currentTerm", current)
        if isinstance(self._message, RequestVoteRequest):
            yield _step("refuse-old-candidate", check, passes=result)
        elif theirs < current and isinstance(
            self._message, RequestVoteResponse | AppendEntriesResponse
        ):
            deed = "" if result else "drops the response"
            yield TraceLine("ignore-stale", check, Mark.of(result), deed)

    def may_vote(self, result: bool, voted_for: int, candidate: int) -> Lines:
        if isinstance(self._message, RequestVoteRequest):
            sign = "=" if voted_for == candidate else "≠"
            check = f"votedFor {self._name(voted_for)} {sign} candidateId {self._name(candidate)}"
            yield _step("vote-once", check if voted_for else "votedFor is empty", passes=result)

    def log_is_up_to_date(self, result: bool, log: Log, index: int, term: int) -> Lines:
        if isinstance(self._message, RequestVoteRequest):
            check = _compared("lastLogTerm", term, "own last term", log.last_term)
            if term == log.last_term:
                check += f", {_compared('lastLogIndex', index, 'own last index', log.last_index)}"
            yield _step("up-to-date", check, passes=result)

    def timer_after_vote_request(self, result: Timer, granted: bool) -> Lines:
        if granted:
            deed = RESTARTS_TIMER if self.has_new_timer else ""
            yield TraceLine("grant-vote", deed=deed, sets={VOTE: self._name(self._sender)})

    # AppendEntries

    def accepts_leader(self, result: bool, current: int, theirs: int) -> Lines:
        if not isinstance(self._message, AppendEntriesRequest):
            return
        check = _compared("term", theirs, "currentTerm", current)
        yield _step("refuse-old-leader", check, passes=result)
        if result and self.has_new_timer:
            if isinstance(self._server.role, Candidate) and not self._has_stepped_down:
                yield TraceLine("follow-leader", f"{self._name(self._sender)} leads term {theirs}")
            yield TraceLine("hear-leader", deed=RESTARTS_TIMER)

    def log_with_new_leader(self, result: Log, server: Server, leader: int) -> Lines:
        self._log = result
        if result.last_index < server.log.last_index:
            deed = f"deletes {index_span(result.last_index + 1, server.log.last_index)}"
            yield TraceLine("log", deed=deed, sets={LOG: last_entry(result)})

    def entries_match(self, result: bool, log: Log, index: int, term: int) -> Lines:
        own = log.term_at(index)
        if not index:
            check = "prevLogIndex is 0, which always matches"
        elif index < log.snapshot_index:
            check = f"prevLogIndex {index} is in the snapshot"
        elif own is None:
            check = f"no entry at prevLogIndex {index}: the log ends at {log.last_index}"
        else:
            check = f"entry {index}'s term {own} {'=' if own == term else '≠'} prevLogTerm {term}"
        yield _step("entries-match", check, passes=result)
        request = self._message
        if result and isinstance(request, AppendEntriesRequest) and not request.entries:
            yield TraceLine("replace-entries", "no entries, so no conflict", Mark.IDLE)
            yield TraceLine("store-entries", "no entries to append", Mark.IDLE)

    def merge_entries(self, result: Log, log: Log, entries: tuple[Entry, ...]) -> Lines:
        self._log, first = result, log.last_common_index(result) + 1
        if first <= log.last_index:
            old, new = log.term_at(first), result.term_at(first)
            is_conflict = new not in (None, old)
            check = (
                f"entry {first}'s term {old} ≠ the new entry's term {new}" if is_conflict else ""
            )
            deed = f"deletes {index_span(first, log.last_index)}"
            yield TraceLine("replace-entries", check, deed=deed)
        else:
            yield TraceLine("replace-entries", "nothing to delete", Mark.IDLE)
        sets = {} if result is log else {LOG: last_entry(result)}
        if first <= result.last_index:
            deed = f"appends {index_span(first, result.last_index)}"
            yield TraceLine("store-entries", deed=deed, sets=sets)
        else:
            check = f"already has {index_span(entries[0].index, entries[-1].index)}"
            yield TraceLine("store-entries", check, Mark.IDLE, sets=sets)

    def commit_index_from(
        self, result: int, request: AppendEntriesRequest, log: Log, commit_index: int
    ) -> Lines:
        check = _compared("leaderCommit", request.leader_commit, "commitIndex", commit_index)
        if request.leader_commit > commit_index:
            last = (
                f"prevLogIndex {request.prev_log_index} + {counted(len(request.entries), 'entry')}"
            )
            check += f", and min({request.leader_commit}, {last}) is {min(request.leader_commit, request.last_new_index)}"
        if result == commit_index:
            is_idle = request.leader_commit <= commit_index
            yield TraceLine("follower-commits", check, Mark.IDLE if is_idle else Mark.DONE)
        else:
            yield TraceLine("follower-commits", check, sets={COMMIT: str(result)})

    def acknowledged_index(self, result: int, request: AppendEntriesRequest, log: Log) -> Lines:
        if phrase := self.phrases.acknowledged_index(result, request, log):
            yield TraceLine("response-index", phrase.text, deed=phrase.effect)

    # Candidates

    def election_term(self, result: int, server: Server) -> Lines:
        if isinstance(self.phrases.happened, TimerFired):
            rule = "time-out-again" if isinstance(server.role, Candidate) else "time-out"
            yield TraceLine(rule, "the election timer ran out")
        sets = {TERM: str(result), VOTE: self._name(server.id)}
        yield TraceLine(
            "start-election", deed=RESTARTS_TIMER if self.has_new_timer else "", sets=sets
        )

    def add_vote(
        self, result: frozenset[int], granted: frozenset[int], voter: int, members: Configuration
    ) -> Lines:
        role = self._server.role
        assert isinstance(role, Candidate)
        voters = self.phrases.naming.names(role.with_tally(result, voter).granted)
        if result == granted:
            yield TraceLine("count-votes", f"{self._name(voter)} is already counted", Mark.IDLE)
        else:
            yield TraceLine("count-votes", sets={VOTES: voters})

    def has_won(
        self, result: bool, role: Candidate, has_quorum: bool, members: Configuration
    ) -> Lines:
        response = self._message
        is_granted = isinstance(response, RequestVoteResponse) and response.vote_granted
        if not is_granted:
            yield TraceLine("count-votes", "voteGranted is false", Mark.IDLE)
        if is_granted or result:
            yield self._win(result, role.granted, members)

    def wins_at_once(self, result: bool, voters: Collection[int], members: Configuration) -> Lines:
        if result:
            yield self._win(result, voters, members)

    def _win(self, result: bool, voters: Collection[int], members: Configuration) -> TraceLine:
        check = self.phrases.share(Counted.VOTES, voters, members)
        return TraceLine("win", check, Mark.of(result), sets={ROLE: "leader"} if result else {})

    # Leaders

    def next_index_at_start(self, result: int, log: Log) -> Lines:
        yield TraceLine("next-index", f"the last log index is {log.last_index}")
        yield TraceLine("match-index")

    def begins_with_no_op(self, result: bool, wanted: bool) -> Lines:
        if result:
            yield TraceLine("no-op", deed="appends a no-op")

    def entry_term(self, result: int, current: int, command: Command) -> Lines:
        sets = {LOG: f"#{self._log.last_index + 1} (term {result})"}
        yield TraceLine("take-command", deed=f"appends {quoted_command(command.text)}", sets=sets)

    def match_index_after_success(
        self, result: int, server: Server, old: int, response: AppendEntriesResponse
    ) -> Lines:
        if result == old:
            check = f"success is true, but matchIndex[{self._name(self._sender)}] is already {old}"
            yield TraceLine("count-copies", check, Mark.IDLE)
        else:
            sets = {(MATCH, self._sender): str(result)}
            yield TraceLine("count-copies", sets=sets)

    def next_index_after_success(self, result: int, old: int, match_index: int) -> Lines:
        if result != old:
            yield TraceLine("count-copies", sets={(NEXT, self._sender): str(result)})

    def back_off(
        self, result: int, log: Log, match_index: int, response: AppendEntriesResponse
    ) -> Lines:
        index, term = response.conflict_index, response.conflict_term
        has = f"term {term} from #{index} on" if term else f"no entry at {index}"
        self._hint = f"{self._name(self._sender)} has {has}"
        yield from ()

    def next_index_after_rejection(
        self, result: int, old: int, match_index: int, retry: int
    ) -> Lines:
        if result >= old:
            return
        check = f"success is false, and nextIndex[{self._name(self._sender)}] was {old}"
        sets = {(NEXT, self._sender): str(result)}
        if result == old - 1:
            yield TraceLine("back-off", check, sets=sets)
        elif self._hint:
            yield TraceLine("back-off", check, deed=f"would go back to {old - 1}")
            yield TraceLine("skip-term", self._hint, deed="goes back further", sets=sets)
        else:
            yield TraceLine(
                "back-off", check, deed="goes back to its oldest request in flight", sets=sets
            )

    def replicated_index(self, result: int, leader: Leader, members: Configuration) -> Lines:
        self._counted = leader, members
        yield from ()

    def leader_commit_index(
        self, result: int, log: Log, replicated: int, current: int, commit_index: int
    ) -> Lines:
        sets = {} if result == commit_index else {COMMIT: str(result)}
        has_risen, term = result > commit_index, log.term_at(replicated)
        if self._counted is None:  # A written condition has counted.
            yield TraceLine("commit", sets=sets)
        elif max(replicated, *self._counted[0].match_index.values()) <= commit_index:
            check = f"no matchIndex > commitIndex {commit_index}"
            yield TraceLine("commit", check, Mark.IDLE, sets=sets)
        elif replicated <= commit_index or term is None:
            # Only an entry from this term can qualify, so its copies are the ones that matter.
            own = log.first_index_of_term_at(log.last_index) if log.last_term == current else 0
            check = self._copies(max(own, commit_index + 1), *self._counted)
            yield TraceLine("commit", check, Mark.of(has_risen), sets=sets)
        else:
            age = "the current term" if term == current else f"not the current term ({current})"
            terms = f"and entry {replicated} is from term {term}, {age}"
            check = f"{self._copies(replicated, *self._counted)}, {terms}"
            yield TraceLine("commit", check, Mark.of(has_risen), sets=sets)
            if term != current and not has_risen:
                deed = f"waits until a majority has an entry from term {current}"
                yield TraceLine("own-term-only", deed=deed)

    def _copies(self, index: int, leader: Leader, members: Configuration) -> str:
        holders = [server for server, match in leader.match_index.items() if match >= index]
        share = self.phrases.share(Counted.COPIES, holders, members)
        return (
            f"N = {index}: matchIndex ≥ {index} on {self.phrases.naming.names(holders)} ({share})"
        )

    # State machines and disks

    def applied_after_failure(self, result: int, last_applied: int, index: int) -> Lines:
        yield TraceLine("retry-apply", f"applying #{index} failed", Mark.FAILED)

    def must_persist(self, result: bool, before: Server, after: Server) -> Lines:
        if result:
            yield TraceLine("persist-first")
