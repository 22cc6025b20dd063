"""The comparisons and counts that a student can make in a decision."""

from collections.abc import Callable

from raftviz.core.sim.decisions.decision import DueCommand, OpenDecision, WaitingRead
from raftviz.raft.log import Entry
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    InstallSnapshotRequest,
    RequestVoteRequest,
    RequestVoteResponse,
)
from raftviz.raft.quorum import majority
from raftviz.raft.server import Candidate


class SeenFacts:
    """What the deciding server ``me`` sees. A gap is the message's value minus the server's value.

    The gaps of the logs compare the entry that a request names with the server's last entry.
    ``votes`` and ``refusals`` include the message. ``right`` is Raft's answer. In joint consensus,
    ``old`` and ``new`` are the two sets of voters.
    """

    def __init__(self, decision: OpenDecision, servers: int) -> None:
        self.me = me = decision.server
        self._decision = decision
        self.old, self.new = {*decision.members.outgoing}, {*decision.members.voters}
        self._message = message = decision.flight.message
        self.sender, self.right = decision.flight.source, decision.right
        if members := me.log.configuration:
            servers = len(members.voters)
        self.servers, self.majority = servers, servers // 2 + 1
        self.term_gap: int = message.term - me.current_term  # type: ignore[union-attr]
        self.is_from_leader = isinstance(message, AppendEntriesRequest)
        self.is_from_candidate = isinstance(message, RequestVoteRequest)
        self.is_response = not (self.is_from_leader or self.is_from_candidate)
        index, term = me.log.last_index, me.log.last_term
        if isinstance(message, RequestVoteRequest):
            index, term = message.last_log_index, message.last_log_term
        elif isinstance(message, AppendEntriesRequest):
            index, term = message.prev_log_index, message.prev_log_term
        elif isinstance(message, InstallSnapshotRequest):
            index, term = message.last_included_index, message.last_included_term
        self.length_gap, self.log_term_gap = index - me.log.last_index, term - me.log.last_term
        self.named_entry_term = me.log.term_at(index)
        role = me.role if isinstance(me.role, Candidate) else Candidate(frozenset())
        self.votes, self.refusals = {*role.granted}, {*role.refused}
        self.is_repeated_vote = self.sender in role.granted
        if isinstance(message, RequestVoteResponse):
            (self.votes if message.vote_granted else self.refusals).add(self.sender)

    @property
    def append(self) -> AppendEntriesRequest:
        """The message, which must be a request of a leader."""
        assert isinstance(self._message, AppendEntriesRequest)
        return self._message

    @property
    def previous(self) -> int:
        """The index before the entries of a leader's request."""
        return self.append.prev_log_index

    @property
    def gives_new_vote(self) -> bool:
        """Whether the server grants a vote that it has not granted before."""
        is_free = self.term_gap > 0 or (self.term_gap == 0 and not self.me.voted_for)
        return self.is_from_candidate and is_free and (self.log_term_gap, self.length_gap) >= (0, 0)

    @property
    def gains_entries(self) -> bool:
        """Whether the message has an entry that the server lacks."""
        entries = self.append.entries if self.is_from_leader else ()
        return any(self.me.log.term_at(entry.index) != entry.term for entry in entries)

    def is_of_own_term(self, index: int) -> bool:
        """Return whether an entry has the server's current term."""
        return self.me.log.term_at(index) == self.me.current_term

    def stored_on(self, copies: int) -> int:
        """Return the highest index with this many copies, as the leader knows after a follower's response."""
        return sorted(self._matches.values())[-copies]

    @property
    def _matches(self) -> dict[int, int]:
        assert isinstance(self._message, AppendEntriesResponse)
        return {**self.me.as_leader.match_index, self.sender: self._message.match_index}

    def with_quorum(self, is_enough: Callable[[set[int]], bool]) -> int:
        """Return whether a candidate wins, or how far a leader commits, if such sets of servers are enough."""
        if isinstance(self.me.role, Candidate):
            return is_enough(self.votes)
        matches = self._matches
        enough = (
            index
            for index in matches.values()
            if is_enough({server for server in matches if matches[server] >= index})
        )
        return max(filter(self.is_of_own_term, enough), default=0)

    def with_majority_of(self, voters: set[int]) -> int:
        """Return the answer of a server that needs only a majority of these voters."""
        return self.with_quorum(lambda servers: len(servers & voters) >= majority(len(voters)))

    @property
    def due(self) -> DueCommand:
        """The command that the server executes or skips."""
        assert self._decision.execution
        return self._decision.execution

    @property
    def earlier_entries(self) -> tuple[Entry, ...]:
        """The entries in the log before the ``due`` command."""
        return self.me.log.slice(1, self.due.index - 1)

    @property
    def first_copy(self) -> Entry | None:
        """The earlier entry with the same request as the ``due`` command, if the log has one."""
        copies = (entry for entry in self.earlier_entries if entry.command == self.due.command)
        return next(copies, None)

    @property
    def read(self) -> WaitingRead:
        """The read that the leader answers or postpones."""
        assert self._decision.read
        return self._decision.read

    @property
    def has_applied_read_index(self) -> bool:
        """Whether the state machine is recent enough for the ``read``."""
        return self.read.applied >= self.read.pending.index

    @property
    def responders(self) -> int:
        """The number of servers that the leader has heard since the ``read``, with itself and the sender."""
        return len({self.me.id, self.sender, *self.read.confirmed})
