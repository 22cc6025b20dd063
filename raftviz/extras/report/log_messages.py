"""Find the messages in logs: which line sent a message, and which line shows that it arrived.

Only messages that arrived are shown. A line can say this directly. Also, a server that answers a vote request
has received it.
"""

from collections import defaultdict, deque
from collections.abc import Iterator
from typing import NamedTuple

from raftviz.extras.report.account import ClusterAccount
from raftviz.extras.report.observations import Sight
from raftviz.raft.messages import MESSAGE_TYPES

_TYPES = {name.lower(): name for name in MESSAGE_TYPES} | {
    "msgvote": "RequestVote",
    "msgvoteresp": "RequestVoteResponse",
    "msgprevote": "PreVote",
    "msgprevoteresp": "PreVoteResponse",
    "msgapp": "AppendEntries",
    "msgappresp": "AppendEntriesResponse",
    "msgheartbeat": "AppendEntries",
    "msgheartbeatresp": "AppendEntriesResponse",
    "msgsnap": "InstallSnapshot",
    "msgtimeoutnow": "TimeoutNow",
}
"""The types of messages in recordings, for their names in logs in lower case."""

_ONCE = ("RequestVote", "RequestVoteResponse")
"""Several lines can mention the same message of these types. A repetition contains nothing new."""


class MessageIdentity(NamedTuple):
    """A message as far as logs distinguish it from others."""

    type: str
    sender: int
    receiver: int
    term: int


class LogMessage(NamedTuple):
    """A message that arrives. If the logs do not say when it was sent, its id is 0."""

    id: int
    route: MessageIdentity


class LogMessages:
    """The messages of a cluster. Ask for them in the order of the lines."""

    def __init__(self, account: ClusterAccount) -> None:
        self._arrivals: dict[MessageIdentity, deque[int]] = defaultdict(deque)
        """For each message, the times at which it arrives."""
        self._in_flight: dict[MessageIdentity, deque[int]] = defaultdict(deque)
        self._asked: dict[tuple[int, int], list[int]] = defaultdict(list)
        """For each candidate and term, the servers that received a vote request."""
        self._sent: set[MessageIdentity] = set()
        """The messages for which a line says that they were sent."""
        self._ids = 0
        for sight in account.log.sights():
            received, sent = _routes(sight)
            if sent:
                self._sent.add(sent)
            if received and (received.type not in _ONCE or received not in self._arrivals):
                self._arrivals[received].append(sight.time_us)
                if received.type == "RequestVote":
                    self._asked[received.sender, received.term].append(received.receiver)

    def sent(self, sight: Sight) -> Iterator[LogMessage]:
        """Yield the messages that a server sends, if the logs show that they arrive."""
        routes = [_routes(sight)[1]]
        if sight.facts.get("role") == "candidate":
            term = sight.facts.get("term", 0)
            concluded = (
                MessageIdentity("RequestVote", sight.server, voter, term)
                for voter in self._asked[sight.server, term]
            )
            routes += [route for route in concluded if route not in self._sent]
        for route in filter(None, routes):
            times = self._arrivals[route]
            if len(times) > len(self._in_flight[route]) and times[-1] >= sight.time_us:
                self._ids += 1
                self._in_flight[route].append(self._ids)
                yield LogMessage(self._ids, route)

    def received(self, sight: Sight) -> LogMessage | None:
        """Return the message that a server receives."""
        route, _ = _routes(sight)
        if route is None or not self._arrivals.get(route):
            return None
        self._arrivals[route].popleft()
        sent = self._in_flight[route]
        return LogMessage(sent.popleft() if sent else 0, route)


def _routes(sight: Sight) -> tuple[MessageIdentity | None, MessageIdentity | None]:
    """Return the message that a server received, and the one that it sent, according to a line."""
    facts, server = sight.facts, sight.server
    term = facts.get("term", 0)
    if (kind := _TYPES.get(facts.get("message", ""))) and ("from" in facts or "to" in facts):
        term = facts.get("message_term", term)
        route = MessageIdentity(kind, facts.get("from", server), facts.get("to", server), term)
        if not (route.sender and route.receiver) or route.sender == route.receiver:
            return None, None
        return (None, route) if route.sender == server else (route, None)
    if voter := facts.get("voter") or facts.get("refuser"):
        response = MessageIdentity("RequestVoteResponse", voter, server, term)
        return (response if voter != server else None), None
    # A line with a role describes the whole state, so the server can have voted earlier.
    candidate = facts.get("refused") or (facts.get("voted_for") if "role" not in facts else 0)
    if candidate and candidate != server:
        return (
            MessageIdentity("RequestVote", candidate, server, term),
            MessageIdentity("RequestVoteResponse", server, candidate, term),
        )
    return None, None
