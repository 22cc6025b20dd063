"""Find the server that an action names, and describe messages in flight."""

from collections.abc import Mapping

from raftviz.core.sim.actions.action import (
    ActionContext,
    MessageSelector,
    NoEffect,
    Target,
    check_target,
)
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight, HeldFlight
from raftviz.raft.messages import AppendEntriesRequest, Message, message_name
from raftviz.raft.server import Candidate, Follower, Leader

KIND_WORDS: dict[str, str] = {
    "message": "message",
    "Heartbeat": "heartbeat",
    "RequestVote": "vote request",
    "RequestVoteResponse": "vote response",
    "PreVote": "pre-vote request",
    "PreVoteResponse": "pre-vote response",
    "TimeoutNow": "request to start an election",
    "AppendEntries": "AppendEntries request",
    "AppendEntriesResponse": "AppendEntries response",
    "InstallSnapshot": "snapshot message",
    "InstallSnapshotResponse": "InstallSnapshot response",
    "ReadIndex": "read index request",
    "ReadIndexResponse": "read index response",
    "ClientRequest": "client request",
    "ClientResponse": "client response",
    "NotLeader": "“not the leader” response",
}
"""The words that describe each type of message to the user, by the name of the type in scenario files.

``message`` means any type.
"""


def leader_of(hosts: Mapping[int, Host]) -> Host | None:
    """Return the running leader with the highest term, or None."""
    leaders = [h for h in hosts.values() if h.is_up and isinstance(h.server.role, Leader)]
    return max(leaders, key=lambda host: host.server.current_term, default=None)


def resolve(context: ActionContext, target: Target) -> int:
    """Return the number of the server that an action names by its number or a role, such as “leader”.

    Raises NoEffect if no server has this role now.
    """
    check_target(target, len(context.hosts))
    if isinstance(target, int):
        return target
    if target == "leader":
        leader = leader_of(context.hosts)
        if leader is None:
            raise NoEffect("the cluster has no leader right now")
        return leader.id
    role = {"follower": Follower, "candidate": Candidate}[target]
    for host in context.hosts.values():
        if host.is_up and isinstance(host.server.role, role):
            return host.id
    raise NoEffect(f"there's no {target} right now")


def held_flights(context: ActionContext) -> list[HeldFlight]:
    """Return the messages that a user or a scenario has stopped in the network, oldest first."""
    return [
        flight for _, flight in sorted(context.flights.items()) if isinstance(flight, HeldFlight)
    ]


def selector_of(flight: Flight) -> MessageSelector:
    """Return a description that matches only this message in flight, because it contains the id."""
    return MessageSelector(message_name(flight.message), flight.source, flight.target, id=flight.id)


def is_of_kind(message: Message, kind: str) -> bool:
    """Return whether a message is of the type ``kind``, such as ``RequestVote`` or ``Heartbeat``."""
    if kind == "message":
        return True
    if kind == "Heartbeat":
        return isinstance(message, AppendEntriesRequest) and not message.entries
    return message_name(message) == kind
