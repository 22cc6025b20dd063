"""Decides whether elections and lists of members still matter at a moment. Otherwise the stage omits them."""

from collections.abc import Mapping

from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host, shown_log
from raftviz.core.sim.members import members_known_to
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import Follower, Leader


def has_had_leader(moment: Moment, hosts: Mapping[int, Host], term: int) -> bool:
    """Return whether a server has won a term. Of the time before the first event, only the servers tell."""
    return moment.branch.has_had_leader(term, moment.count) or any(
        server.log.last_term == term
        or (server.current_term == term and (server.leader_id or type(server.role) is Leader))
        for server in (host.server for host in hosts.values())
    )


def are_members_settled(moment: Moment, hosts: Mapping[int, Host], first: Configuration) -> bool:
    """Return whether the last change of members is finished, and all servers that take part agree about it.

    ``first`` are the members at the start. No leader updates the log of a server outside the cluster, so its
    list counts only while it leads or asks for votes.
    """
    index, members = _newest_members(hosts, first)
    if members.outgoing or members.next_voters != members.voters:
        return False
    return index <= moment.committed.last_index and all(
        (shown_log(host).configuration or first) == members
        for host in _participants(hosts, members)
    )


def agreeing_servers(hosts: Mapping[int, Host], first: Configuration) -> list[Host]:
    """Return the servers that take part and know of members, or nothing if their lists differ."""
    _, members = _newest_members(hosts, first)
    informed = [host for host in _participants(hosts, members) if members_known_to(host, first)]
    return informed if all(members_known_to(host, first) == members for host in informed) else []


def _newest_members(hosts: Mapping[int, Host], first: Configuration) -> tuple[int, Configuration]:
    newest = max(map(shown_log, hosts.values()), key=lambda log: (log.last_term, log.last_index))
    return newest.configurations[-1] if newest.configurations else (0, first)


def _participants(hosts: Mapping[int, Host], members: Configuration) -> list[Host]:
    return [
        host
        for host in hosts.values()
        if host.id in members.members or (host.is_up and type(host.server.role) is not Follower)
    ]
