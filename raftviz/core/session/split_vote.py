"""Recognize a split vote: an election that none of its candidates can win any more (§5.2)."""

from raftviz.core.sim.history import Branch, History
from raftviz.raft.messages import RequestVoteResponse
from raftviz.raft.quorum import is_quorum
from raftviz.raft.server import Candidate, Leader

_NEEDED = frozenset({"status", "role", "current_term", "voted_for", "votes"})
"""The fields without which a recording does not show a split vote."""


def split_votes(history: History, branch: Branch, count: int) -> dict[int, int]:
    """If the vote is split after ``count`` events, return how many votes each candidate has.

    The vote is split when several candidates have counted their votes, and the servers that can still
    vote are too few for any of them. Otherwise, the result is empty.
    """
    hosts = [history.host_at(branch, server, count) for server in history.start.hosts]
    term = max(host.server.current_term for host in hosts)
    current = [host.server for host in hosts if host.server.current_term == term and host.is_up]
    votes = {one.id: one.role.granted for one in current if isinstance(one.role, Candidate)}
    if (
        len(votes) <= 1
        or any(isinstance(server.role, Leader) for server in current)
        or any(not _NEEDED.isdisjoint(host.unknown) for host in hosts)
    ):
        return {}
    network = history.network_at(branch, count)
    arriving = {
        (flight.source, flight.target)
        for flight in branch.flights(count).values()
        if isinstance(flight.message, RequestVoteResponse) and flight.message.term == term
    }
    for candidate in (server for server in current if server.id in votes):
        possible = set(votes[candidate.id])
        for host in hosts:
            vote = host.server.voted_for if host.server.current_term == term else 0
            if vote == candidate.id and host.id not in possible:
                if (host.id, vote) in arriving or host.disk.writes:
                    return {}
            elif not vote and host.is_up and not network.is_cut(candidate.id, host.id):
                possible.add(host.id)
        if is_quorum(possible, history.settings.cluster.configuration_of(candidate)):
            return {}
    return {candidate: len(granted) for candidate, granted in votes.items()}
