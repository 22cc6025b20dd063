"""Decide whether raftviz is sure that a side of a partition can commit new entries, or cannot.

``partition_sides`` looks for a server that can lead a quorum. Such a server also needs suitable timing and
rules (§5.6). And a side without one can be lucky: a follower can time out before the next heartbeat arrives.
So “can” needs a side without any known obstacle, and “cannot” must hold for each order of events.
"""

from collections.abc import Collection, Iterator, Sequence
from itertools import permutations, product

from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight, HeldFlight, Network
from raftviz.core.sim.links.partition import is_connected
from raftviz.core.sim.moment_counts import hides_rules, known_cluster, known_variants
from raftviz.core.sim.quorum_counts import DECIDING_RULES, Counted, count_quorum, would_suffice
from raftviz.core.sim.server_settings import settings_of
from raftviz.core.sim.settings import Settings
from raftviz.raft.cluster import Cluster
from raftviz.raft.messages import AppendEntriesRequest, InstallSnapshotRequest, entries_of
from raftviz.raft.quorum import Configuration, is_quorum
from raftviz.raft.rules import RULES, log_is_up_to_date
from raftviz.raft.server import Candidate, Leader

_HIGHEST_LOSS = 0.3
"""If links lose more messages, an election or a commit can need very many attempts."""

_COUNTING_RULES = frozenset(DECIDING_RULES[Counted.VOTES] + DECIDING_RULES[Counted.COPIES])
"""The rules for which ``count_quorum`` finds out how many servers they need."""

_RULES_BESIDE_PROGRESS = frozenset({
    "may_answer", "execute", "applied_after_failure", "session_id", "confirmed_round", "read_index",
    "read_is_ready", "lease_is_valid", "begins_with_no_op", "must_persist", "first_write", "recovered",
    "next_configuration", "may_change_members", "has_caught_up", "may_take_over", "answers_by_index",
})  # fmt: skip
"""The rules in which a bug does not keep a connected quorum from committing."""


def is_certain(
    moment: Moment, network: Network, running: Sequence[Host], *, can_commit: bool
) -> bool:
    """Return whether the conclusion about the ``running`` servers of a side holds if the run goes on."""
    if hides_rules(moment) and _rules_of_progress(moment.variants):
        return False  # The conclusion ignores a secret bug.
    if not can_commit:
        return not _may_commit(moment, network, running)
    has_timers = not (network.is_whiteboard or moment.history.is_recording)
    return (
        _has_predictable_rules(moment, running)
        and not _has_one_way_link(network, running)
        and not any(_arriving_members(moment, running))
        and (moment.history.is_recording or _agrees_on_commits(running))
        and (not has_timers or _has_suitable_timing(moment.history.settings, network, running))
    )


def arriving_flights(moment: Moment, servers: Collection[int]) -> Iterator[Flight]:
    """Yield the messages that these servers still get from others, because they have passed the barrier."""
    for flight in moment.state.flights.values():
        is_incoming = (
            flight.target in servers and flight.source not in servers and flight.source > 0
        )
        if is_incoming and flight.lost_why != "cut" and type(flight) is not HeldFlight:
            yield flight


def _arriving_members(moment: Moment, running: Sequence[Host]) -> Iterator[Configuration]:
    """Yield the configurations in the messages that have passed the barrier."""
    for flight in arriving_flights(moment, [host.id for host in running]):
        message = flight.message
        yield from (entry.configuration for entry in entries_of(message) if entry.configuration)
        if isinstance(message, InstallSnapshotRequest) and message.configuration:
            yield message.configuration


# Obstacles to a commit


def _has_predictable_rules(moment: Moment, running: Sequence[Host]) -> bool:
    """Return whether changed rules affect progress only by the sizes of quorums, equally on all servers."""
    if moment.history.own_rules:
        return False
    if not moment.network.all_variants:
        return True
    variants = {known_variants(moment)(host.id) for host in running}
    changed = _rules_of_progress([name for own in variants for name in own])
    if not changed:
        return True
    cluster, server = known_cluster(moment, running[0].id), running[0].server
    counts = (count_quorum(cluster, server, what) for what in (Counted.VOTES, Counted.COPIES))
    return len(variants) == 1 and changed <= _COUNTING_RULES and all(it.is_plain for it in counts)


def _rules_of_progress(variants: Collection[str]) -> set[str]:
    """Return the rules that these variants change, and that can affect whether a side commits."""
    from raftviz.raft.variants import variant_named  # noqa: PLC0415 - slow to import

    changed = {rule for name in variants for rule in variant_named(name).changed_rules}
    return changed - _RULES_BESIDE_PROGRESS


def _has_one_way_link(network: Network, running: Sequence[Host]) -> bool:
    """Return whether a server can depose one leader after another without receiving their messages."""
    servers = {host.id for host in running}
    return any(servers.issuperset(cut) and cut[::-1] not in network.cuts for cut in network.cuts)


def _agrees_on_commits(running: Sequence[Host]) -> bool:
    """Return whether the newest log has all committed entries. Otherwise, a follower can refuse this log."""
    servers = [host.server for host in running]
    newest = max((server.log for server in servers), key=lambda it: (it.last_term, it.last_index))
    return all(
        server.commit_index < newest.snapshot_index
        or newest.term_at(server.commit_index) == server.log.term_at(server.commit_index)
        for server in servers
    )


def _has_suitable_timing(settings: Settings, network: Network, running: Sequence[Host]) -> bool:
    """Return whether heartbeats and votes arrive within an election timeout, and split votes end (§5.6)."""
    servers = [host.id for host in running]
    links = [network.quality]
    if (network.own_qualities or network.sites) and len(servers) > 1:
        links = [network.quality_of(*link) for link in permutations(servers, 2)]
    distinct = {server if server in network.overrides else 0 for server in servers}
    timers = [settings_of(settings, network, server) for server in distinct]
    latency_us = max(link.slowest_us for link in links)
    election_us = 2 * (latency_us + max(own.disk_us[1] for own in timers))
    heartbeat_us = max(own.real_us(own.heartbeat_us) for own in timers) * (1 + settings.drift)
    shortest_us = min(own.real_us(own.election_timeout_us[0]) for own in timers)
    spread_us = min(own.election_timeout_us[1] - own.election_timeout_us[0] for own in timers)
    return (
        max(link.loss for link in links) <= _HIGHEST_LOSS
        and max(election_us, heartbeat_us) < shortest_us * (1 - settings.drift)
        and (spread_us >= latency_us or _follows_one_leader(running))
    )


def _follows_one_leader(running: Sequence[Host]) -> bool:
    leaders = {host.server.leader_id for host in running}
    return any(leaders == {host.id} for host in running)


# Chances of a commit


def _may_commit(moment: Moment, network: Network, running: Sequence[Host]) -> bool:
    """Return whether a server may lead and reach a quorum, if events happen in the best order."""
    configurations = {moment.history.cluster.configuration_of(host.server) for host in running}
    configurations.update(_arriving_members(moment, running))
    # With a bug, a server may confirm entries that it has not saved.
    writers = [host for host in running if host.can_write or network.all_variants]
    examples = {network.variants_of(host.id): host for host in running}
    for members, example in product(configurations, examples.values()):
        cluster = known_cluster(moment, example.id)
        if not _may_suffice(cluster, example, Counted.COPIES, writers, members):
            continue
        for host in running:
            near = [other for other in writers if is_connected(network, host.id, other.id)]
            has_copies = _may_suffice(cluster, host, Counted.COPIES, near, members)
            if has_copies and _may_lead(moment, host, running, members):
                return True
    return False


def may_finish_commit(
    moment: Moment, network: Network, host: Host, running: Sequence[Host]
) -> bool:
    """Return whether a leader may commit with the help of acknowledgements from before the partition."""
    server = host.server
    if not isinstance(server.role, Leader):
        return False
    waiting = range(server.commit_index + 1, server.log.last_index + 1)
    index = next((at for at in waiting if server.log.term_at(at) == server.current_term), None)
    if index is None:
        return False
    reached = (other for other in running if is_connected(network, host.id, other.id))
    holders = {other.id for other in reached if other.can_write}
    holders |= {other for other, match in server.role.match_index.items() if match >= index}
    return would_suffice(known_cluster(moment, host.id), server, Counted.COPIES, holders)


def _may_lead(moment: Moment, host: Host, running: Sequence[Host], members: Configuration) -> bool:
    """Return whether a server leads, can still get votes from outside, or may win a later election."""
    role, log, cluster = host.server.role, host.server.log, known_cluster(moment, host.id)
    has_news = any(arriving_flights(moment, [other.id for other in running]))
    if isinstance(role, Leader) or (isinstance(role, Candidate) and has_news):
        return True
    options = moment.network.current_options(cluster.options, host.id)
    if not (options.campaign or isinstance(role, Candidate)):
        return False
    may_catch_up = any(isinstance(other.server.role, Leader) for other in running) or any(
        isinstance(flight.message, AppendEntriesRequest | InstallSnapshotRequest)
        for flight in arriving_flights(moment, [host.id])
    )
    voters = [
        voter
        for voter in running
        if has_news
        or may_catch_up
        or moment.network.all_variants
        or log_is_up_to_date(voter.server.log, log.last_index, log.last_term)
    ]
    if isinstance(role, Candidate):
        voters += [other for other in moment.state.hosts.values() if other.id in role.granted]
    return _may_suffice(cluster, host, Counted.VOTES, voters, members)


def _may_suffice(
    cluster: Cluster, host: Host, what: Counted, hosts: Sequence[Host], members: Configuration
) -> bool:
    """Return whether these hosts are a quorum, or a changed rule depends on more than their number."""
    servers = [other.id for other in hosts]
    if cluster.rules is RULES:
        return is_quorum(servers, members)
    count = count_quorum(cluster, host.server, what, agreed=servers, members=members)
    return count.is_reached or not count.is_plain
