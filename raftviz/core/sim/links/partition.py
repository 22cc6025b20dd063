"""Find the sides of a partition, the members that each side uses, and the sides that can commit.

Each server uses the latest configuration in its own log. If the members change during a partition, the
sides can therefore use different configurations.
"""

from collections.abc import Callable, Collection, Mapping
from functools import lru_cache

import attrs

from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Link, LinkQuality, Network
from raftviz.core.sim.members import Members, members_of
from raftviz.core.sim.quorum_counts import Counted, would_suffice
from raftviz.core.sim.server_cluster import with_rules
from raftviz.raft.cluster import Cluster
from raftviz.raft.quorum import Configuration, has_voters, is_quorum
from raftviz.raft.rules import log_is_up_to_date
from raftviz.raft.server import Leader, Server

Groups = tuple[tuple[int, ...], ...]
"""The servers of each side, in the order of their numbers. Without a partition, there are no groups."""


@attrs.frozen
class PartitionSide:
    """One side of a partition: servers that can exchange messages only with each other.

    ``members`` is the configuration that these servers use. If their logs differ, it is one that can commit.
    ``can_commit`` says whether a server can lead a quorum. Before you tell users, ask ``is_certain``.
    """

    servers: tuple[int, ...]
    members: Configuration
    can_commit: bool
    stopped: frozenset[int] = frozenset()
    """The servers of this side that are crashed or paused."""
    has_leader: bool = True
    """Whether a running server leads the highest term among the running servers of this side."""


def partition_sides(
    hosts: Mapping[int, Host],
    network: Network,
    cluster: Cluster,
    variants_of: Callable[[int], tuple[str, ...]] = lambda _: (),
    *,
    limits_protection: bool = True,
) -> tuple[PartitionSide, ...]:
    """Return the sides of a partition. The result is empty if the network is not partitioned.

    ``cluster`` contains the members of the cluster at the start, and its current options. ``variants_of``
    returns the changed rules by which a server counts. ``limits_protection`` is the setting of the run.
    """
    members = side_members(hosts, network, cluster.configuration)
    own = {server: _with_own_options(cluster, network, server) for server in hosts}
    heard = _heard_leaders(hosts, network, own)
    sides = []
    for group in separate_groups(tuple(hosts), network):
        latest = members[min(group)].configuration
        working = _working_configurations(
            {server: hosts[server] for server in group},
            network,
            own,
            heard,
            variants_of,
            limits_protection=limits_protection,
        )
        side = PartitionSide(
            tuple(sorted(group)),
            working[0] if working and latest not in working else latest,
            bool(working),
            frozenset(server for server in group if not hosts[server].is_up),
            _has_leader([hosts[server].server for server in group if hosts[server].is_up]),
        )
        sides.append(side)
    return tuple(sides)


def _has_leader(servers: Collection[Server]) -> bool:
    term = max((server.current_term for server in servers), default=0)
    return any(
        isinstance(server.role, Leader) and server.current_term == term for server in servers
    )


def side_members(
    hosts: Mapping[int, Host], network: Network, initial: Configuration
) -> dict[int, Members]:
    """For each server, return the configuration that its side of the partition uses.

    Without a partition, all servers are on the same side. ``initial`` contains the members of the
    cluster at the start.
    """
    if not (groups := separate_groups(tuple(hosts), network)):
        return dict.fromkeys(hosts, members_of(hosts.values(), initial))
    found: dict[int, Members] = {}
    for group in groups:
        members = members_of([hosts[server] for server in group], initial)
        found |= dict.fromkeys(group, members)
    return found


def separate_groups(servers: tuple[int, ...], network: Network) -> tuple[frozenset[int], ...]:
    """Return the groups of servers that cannot exchange messages with each other.

    A link that works only in one direction does not connect two servers: one of them could send a
    request, but would receive no response. If all servers are in one group, return an empty tuple.
    """
    if not network.cuts and not network.groups:
        return ()
    return _separate_groups(servers, network.cuts, network.groups)


@lru_cache(maxsize=64)
def _separate_groups(
    servers: tuple[int, ...], cuts: frozenset[Link], groups: tuple[frozenset[int], ...]
) -> tuple[frozenset[int], ...]:
    network = Network(LinkQuality((0, 0)), cuts=cuts, groups=groups)
    found, rest = [], set(servers)
    while rest:
        group: set[int] = set()
        border = {min(rest)}
        while border:
            rest -= border
            group |= border
            border = {b for b in rest if any(is_connected(network, a, b) for a in border)}
        found.append(frozenset(group))
    return tuple(found) if len(found) > 1 else ()


def is_connected(network: Network, server: int, other: int) -> bool:
    """Return whether the link between two servers works in both directions."""
    return not (network.is_cut(server, other) or network.is_cut(other, server))


def _working_configurations(
    hosts: Mapping[int, Host],
    network: Network,
    own: Mapping[int, Cluster],
    heard: Mapping[int, set[int]],
    variants_of: Callable[[int], tuple[str, ...]],
    *,
    limits_protection: bool,
) -> list[Configuration]:
    """Return the configurations with which these servers can elect a leader and commit without others.

    If a server receives heartbeats from a leader outside this group, it does not start an election.
    Often, it does not vote for other servers either (``may_vote``).
    """
    running = [host.server for host in hosts.values() if host.is_up]
    term = max((server.current_term for server in running), default=0)

    def may_vote(voter: Server, candidate: Server) -> bool:
        if heard[voter.id] <= {candidate.id}:
            return True
        if limits_protection and candidate.log.last_term > voter.current_term:
            return True
        protects = own[voter.id].options.pre_vote or own[voter.id].protects_leader(voter)
        return not protects

    working: list[Configuration] = []
    for candidate in running:
        members = own[candidate.id].configuration_of(candidate)
        if members in working or heard[candidate.id]:
            continue
        cluster = with_rules(own[candidate.id], variants_of(candidate.id), {})
        # A leader that removes itself still commits this change (§6).
        leads = isinstance(candidate.role, Leader) and candidate.current_term == term
        if not (hosts[candidate.id].can_write or (leads and cluster.options.parallel_write)):
            continue
        connected = [
            other
            for other in running
            if (not network.cuts or is_connected(network, candidate.id, other.id))
            and hosts[other.id].can_write
            and may_vote(other, candidate)
        ]
        has_quorums = _has_quorums(cluster, candidate, connected, leads=leads)
        if has_quorums and (leads or _campaigns(cluster, network, candidate, running)):
            working.append(members)
    return working


def _has_quorums(cluster: Cluster, server: Server, followers: list[Server], *, leads: bool) -> bool:
    """Return whether these followers are enough for a server to become or stay the leader, and to commit."""
    servers, options = [other.id for other in followers], cluster.options
    if not would_suffice(cluster, server, Counted.COPIES, servers):
        return False
    if leads:
        return not options.check_quorum or would_suffice(cluster, server, Counted.CONTACTS, servers)
    last = server.log.last_index, server.log.last_term
    voters = [other.id for other in followers if log_is_up_to_date(other.log, *last)]
    needs = [Counted.PRE_VOTES, Counted.VOTES] if options.pre_vote else [Counted.VOTES]
    return all(would_suffice(cluster, server, what, voters) for what in needs)


def _campaigns(cluster: Cluster, network: Network, server: Server, running: list[Server]) -> bool:
    """Return whether a server starts elections with the members that its log has now."""
    members = cluster.configuration_of(server)
    gets_other_members = any(
        isinstance(leader.role, Leader)
        and leader.current_term >= server.current_term
        and is_connected(network, leader.id, server.id)
        and cluster.configuration_of(leader) != members
        and server.id in cluster.configuration_of(leader).members
        for leader in running
    )
    may_start = cluster.options.campaign and cluster.rules.may_start_election(server, members)
    return may_start and not gets_other_members


def _with_own_options(cluster: Cluster, network: Network, server: int) -> Cluster:
    if server not in network.overrides:
        return cluster
    return attrs.evolve(cluster, options=network.current_options(cluster.options, server))


def _heard_leaders(
    hosts: Mapping[int, Host],
    network: Network,
    own: Mapping[int, Cluster],
) -> dict[int, set[int]]:
    """For each server, return the leaders whose heartbeats it receives and accepts.

    A leader does not receive its own heartbeats. Ignore leaders that soon step down, because they reach a
    higher term. With CheckQuorum, this also holds for a leader without a majority (dissertation §6.2).
    """
    heard: dict[int, set[int]] = {server: set() for server in hosts}
    for leader, host in hosts.items():
        if not (isinstance(host.server.role, Leader) and host.is_up):
            continue
        term, members = host.server.current_term, own[leader].configuration_of(host.server)
        reached = [it for it in members.members if it in hosts and not network.is_cut(leader, it)]
        near = [it for it in reached if hosts[it].is_up and (it, leader) not in network.cuts]
        if any(hosts[it].server.current_term > term and hosts[it].can_write for it in near):
            continue
        if own[leader].options.check_quorum and not is_quorum(near, members):
            continue
        for server in reached:
            if server != leader and hosts[server].server.current_term <= term:
                heard[server].add(leader)
    return heard


def can_lead(
    leader: Server, connected: Collection[Server], initial: Configuration, needed: int | None = None
) -> bool:
    """Return whether ``leader`` can get a majority, or the ``needed`` votes, from the ``connected`` servers."""
    followers = _possible_followers(leader, connected, initial)
    return has_voters(followers, leader.log.configuration or initial, needed)


def _possible_followers(
    leader: Server, connected: Collection[Server], initial: Configuration
) -> set[int]:
    """Return those of the ``connected`` servers that can follow ``leader``.

    If the members changed, some servers can still have an old configuration. A server whose log is
    more up-to-date than the log of ``leader`` does not vote for ``leader`` (§5.4.1).
    """
    members = leader.log.configuration or initial
    return {
        other.id
        for other in connected
        if (other.log.configuration or initial) == members
        or log_is_up_to_date(other.log, leader.log.last_index, leader.log.last_term)
    }


def groups_of(servers: tuple[int, ...], network: Network) -> Groups:
    """Return the servers of each side."""
    if not network.cuts and not network.groups:
        return ()
    return _groups(servers, network.cuts, network.groups)


@lru_cache(maxsize=64)
def _groups(
    servers: tuple[int, ...], cuts: frozenset[Link], groups: tuple[frozenset[int], ...]
) -> Groups:
    both_ways = frozenset(link for link in cuts if link[::-1] in cuts)
    found = separate_groups(servers, Network(LinkQuality((0, 0)), cuts=both_ways, groups=groups))
    return tuple(sorted(tuple(sorted(group)) for group in found))
