"""Recognize a split vote: an election that none of its candidates can win any more (§5.2)."""

from raftviz.core.sim.history import Branch, History, Moment, hosts_at
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Network
from raftviz.core.sim.moment_counts import counts_at, known_cluster
from raftviz.core.sim.quorum_counts import Counted, would_suffice
from raftviz.raft.messages import RequestVoteRequest, RequestVoteResponse
from raftviz.raft.rules import log_is_up_to_date
from raftviz.raft.server import Candidate, Leader, Server

_NEEDED = frozenset({"status", "role", "current_term", "voted_for", "votes"})
"""The fields without which a recording does not show a split vote."""


def split_votes(history: History, branch: Branch, count: int) -> dict[int, int]:
    """If the vote is split after ``count`` events, return how many votes each candidate has.

    The vote is split when several candidates have counted their votes, and the servers that can still
    vote are too few for any of them. Without its rivals, one of them must have had a majority of voters,
    and must have asked a running server. Otherwise, the result is empty.
    """
    hosts = [*history.hosts_at(branch, count).values()]
    term = max(host.server.current_term for host in hosts)
    current = [host.server for host in hosts if host.server.current_term == term and host.is_up]
    votes = {
        server.id: server.role.tally for server in current if isinstance(server.role, Candidate)
    }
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
    candidates = [server for server in current if server.id in votes]
    moment = Moment(history, branch, count, branch.time_at(count))
    could_win = any(
        _elect(moment, candidate, _willing_voters(candidate, hosts, network))
        for candidate in candidates
    )
    if not could_win or _has_winner(moment, hosts, term):
        return {}
    for candidate in candidates:
        possible = set(votes[candidate.id])
        for host in hosts:
            vote = host.server.voted_for if host.server.current_term == term else 0
            if vote == candidate.id and host.id not in possible:
                if (host.id, vote) in arriving or host.disk.writes:
                    return {}
            elif not vote and host.is_up and not network.is_cut(candidate.id, host.id):
                possible.add(host.id)
        if _elect(moment, candidate, possible):
            return {}
    asked = _asked_servers(branch, count, term, [host for host in hosts if host.id in votes])
    if asked and not any(host.is_up for host in hosts if host.id in asked):
        return {}
    return {
        host.id: len(counts_at(moment, host)[Counted.VOTES].counted)
        for host in hosts
        if host.id in votes
    }


def awaits_votes(moment: Moment) -> bool:
    """Return whether a vote request is still on its way to a server that would grant it."""
    hosts = hosts_at(moment)
    term = max(host.server.current_term for host in hosts.values())
    messages = [
        (flight.source, flight.target, flight.message)
        for flight in moment.branch.flights(moment.count).values()
    ]
    for host in hosts.values():
        messages += ((host.id, *pair) for write in host.disk.writes for pair in write.messages)
    return any(
        hosts[target].server.current_term < term or not hosts[target].server.voted_for
        for source, target, message in messages
        if isinstance(message, RequestVoteRequest) and message.term == term
        if target in _willing_voters(hosts[source].server, [*hosts.values()], moment.network)
    )


def _elect(moment: Moment, candidate: Server, voters: set[int]) -> bool:
    return would_suffice(known_cluster(moment, candidate.id), candidate, Counted.VOTES, voters)


def _asked_servers(branch: Branch, count: int, term: int, candidates: list[Host]) -> set[int]:
    """Return the receivers of the vote requests of a term, also of those that still wait for a disk."""
    sent = [pair for host in candidates for write in host.disk.writes for pair in write.messages]
    in_term = {host.id for host in candidates}
    while count and in_term:
        count -= 1
        record = branch[count]
        sent += ((flight.target, flight.message) for flight in record.flights)
        if isinstance(record.before, Host) and record.before.server.current_term < term:
            in_term.discard(record.before.id)
    return {
        target
        for target, message in sent
        if isinstance(message, RequestVoteRequest) and message.term == term
    }


def _willing_voters(candidate: Server, hosts: list[Host], network: Network) -> set[int]:
    """Return the servers that run, are in contact with a candidate, and accept its log."""
    last = candidate.log.last_index, candidate.log.last_term
    return {
        host.id
        for host in hosts
        if host.is_up and log_is_up_to_date(host.server.log, *last)
        if not (network.is_cut(candidate.id, host.id) or network.is_cut(host.id, candidate.id))
    }


def _has_winner(moment: Moment, hosts: list[Host], term: int) -> bool:
    """Return whether a quorum has voted for one server, which may have crashed or missed the votes."""
    servers = [host.server for host in hosts if host.server.current_term == term]
    for candidate in servers:
        voters = {voter.id for voter in servers if voter.voted_for == candidate.id}
        if _elect(moment, candidate, voters):
            return True
    return False
