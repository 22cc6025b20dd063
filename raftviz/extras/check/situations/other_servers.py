"""The servers that raftviz plays. They run raftviz's own algorithm, and their timers fire only on demand."""

from collections.abc import Callable

from raftviz.extras.check.situations.outcome import NotReachedError
from raftviz.extras.check.transcript import (
    Event,
    EventKind,
    RaftRequest,
    RaftResponse,
    SentMessage,
)
from raftviz.raft.algorithm import step
from raftviz.raft.cluster import Cluster, Options
from raftviz.raft.inputs import Input, Persisted, Received, TimerFired
from raftviz.raft.log import Command, Log
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    ClientRequest,
    RequestVoteRequest,
    RequestVoteResponse,
)
from raftviz.raft.server import Candidate, Leader, Server
from raftviz.raft.transition import Transition

FIRST_TERM = 3
"""The term after some elections without a winner. So an election at the program's start disturbs nothing."""

_MOST_TIMEOUTS = 100


class OtherServers:
    """All servers except the tested one. Messages that no method passes on count as lost."""

    def __init__(
        self, size: int, tested: int, events: list[Event], clock: Callable[[], float]
    ) -> None:
        self._cluster = Cluster.of_size(size, Options(no_op=False))
        self._events, self._clock = events, clock
        self.servers = {
            id_: Server(id_, current_term=FIRST_TERM) for id_ in range(1, size + 1) if id_ != tested
        }
        self.committed: list[Command | None] = []
        """The commands that these servers have committed as leaders."""
        self.leader_logs: dict[int, Log] = {}
        """The last log that each leader had, by its term."""

    def __getitem__(self, server: int) -> Server:
        return self.servers[server]

    @property
    def highest_term(self) -> int:
        """The highest term of these servers."""
        return max(server.current_term for server in self.servers.values())

    def is_leader(self, server: int) -> bool:
        """Return whether a server believes that it is the leader."""
        return isinstance(self[server].role, Leader)

    def campaign(self, server: int, term: int) -> None:
        """Let a server time out until it is a candidate in this term."""
        if self.is_leader(server) or term > self[server].current_term + _MOST_TIMEOUTS:
            raise NotReachedError("was in a term the other servers couldn't reach")
        while self[server].current_term < term:
            self._step(server, TimerFired())
            self._record(EventKind.TIMEOUT, server)

    def write(self, leader: int, command: Command) -> None:
        """Give a command to a leader."""
        self._in_role(leader, Leader)
        self._step(leader, Received(0, ClientRequest(command)))
        self._record(EventKind.WRITE, leader, command=command)

    def ask(self, candidate: int, voter: int) -> SentMessage:
        """Send a candidate's vote request."""
        server = self._in_role(candidate, Candidate)
        log = server.log
        request = RequestVoteRequest(server.current_term, candidate, log.last_index, log.last_term)
        return self._send(SentMessage(candidate, voter, request))

    def send(self, leader: int, follower: int, after: int, last: int) -> SentMessage:
        """Send the leader's entries from the index ``after`` + 1 to ``last``."""
        server = self._in_role(leader, Leader)
        log = server.log
        entries, term = log.slice(after + 1, last), log.term_at(after) or 0
        request = AppendEntriesRequest(
            server.current_term, leader, after, term, entries, server.commit_index
        )
        return self._send(SentMessage(leader, follower, request))

    def would_accept(self, request: SentMessage) -> bool:
        """Return whether the receiver would accept these entries."""
        received = _received(request)
        response = _response_in(step(self._cluster, self[request.receiver], received))
        return isinstance(response, AppendEntriesResponse) and response.success

    def answer(self, request: SentMessage) -> SentMessage:
        """Deliver a request, and return the response."""
        response = _response_in(self._step(request.receiver, _received(request)))
        sent = SentMessage(request.receiver, request.sender, response)
        self._record(EventKind.DELIVER, request.receiver, request, (sent,))
        return sent

    def deliver(self, response: SentMessage) -> None:
        """Deliver a response."""
        self._step(response.receiver, _received(response))
        self._record(EventKind.DELIVER, response.receiver, response)

    def _in_role(self, server: int, role: type) -> Server:
        if not isinstance(self[server].role, role):
            raise NotReachedError("made another server step down")
        return self[server]

    def _send(self, message: SentMessage) -> SentMessage:
        self._record(EventKind.TIMEOUT, message.sender, sends=(message,))
        return message

    def _step(self, server: int, happened: Input) -> Transition:
        transition = step(self._cluster, self[server], happened)
        after = transition.server
        if transition.persist is not None:
            written = Persisted(after.current_term, after.log.last_index)
            after = step(self._cluster, after, written).server
        self.servers[server] = after
        if isinstance(after.role, Leader):
            self.leader_logs[after.current_term] = after.log
            if after.commit_index > len(self.committed):
                self.committed = [entry.command for entry in after.log.slice(1, after.commit_index)]
        return transition

    def _record(
        self,
        kind: EventKind,
        server: int,
        message: SentMessage | None = None,
        sends: tuple[SentMessage, ...] = (),
        command: Command | None = None,
    ) -> None:
        event = Event(kind, server, self._clock(), message, sends, self[server], command)
        self._events.append(event)


def common_index(log: Log, other: Log) -> int:
    """Return the index up to which two logs match."""
    return sum(entry.term == other.term_at(entry.index) for entry in log)


def _received(sent: SentMessage) -> Received:
    assert isinstance(sent.message, RaftRequest | RaftResponse)
    return Received(sent.sender, sent.message)


def _response_in(transition: Transition) -> RaftResponse:
    [(_, response)] = transition.messages
    assert isinstance(response, RequestVoteResponse | AppendEntriesResponse)
    return response
