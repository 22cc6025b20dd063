"""Find the members of a simulated cluster (§6; dissertation §4).

Each server uses the latest configuration in its own log, so two servers can use different
configurations. The members of the cluster are those that the leader uses, but the role of a server
follows from its own log.
"""

from collections.abc import Collection
from typing import Literal, cast

import attrs

from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.history import Moment, hosts_at
from raftviz.core.sim.host import Host, Status, servers_with_lost_data, shown_log
from raftviz.core.sim.server_cluster import with_settings
from raftviz.raft.cluster import Cluster, Options
from raftviz.raft.extensions.rules import lease_is_valid
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import Follower, Leader, Server, role_name

ClusterRole = Literal["follower", "pre-candidate", "candidate", "leader", "learner", "not a member"]
"""The role of a server in the cluster. Learners and servers that are not members do not vote."""


@attrs.frozen
class Members:
    """The members of the cluster.

    During a membership change, ``old_voters`` are the previous voters. The change ends when the
    entry with the new configuration is committed. Until then, some servers can still use the old
    configuration.
    """

    configuration: Configuration
    old_voters: tuple[int, ...] = ()


def members_of(hosts: Collection[Host], initial: Configuration) -> Members:
    """Return the members of the cluster, according to the leader among these servers.

    If there is no leader, use the most up-to-date log, because its server can be elected.
    ``initial`` is the configuration at the start.
    """
    if not any(host.server.log.configurations for host in hosts):
        return Members(initial)
    server = max(hosts, key=_rank).server
    changes = server.log.configurations
    if not changes:
        return Members(initial)
    index, latest = changes[-1]
    if latest.outgoing:
        return Members(latest, latest.outgoing)
    before = changes[-2][1] if len(changes) > 1 else initial
    old = before.outgoing or before.voters
    is_pending = index > server.commit_index and old != latest.voters
    return Members(latest, old if is_pending else ())


def cluster_at(moment: Moment, server: int = 0) -> Cluster:
    """Return the initial members, and the options and timers of a server or of all servers (0) at a moment."""
    history = moment.history
    cluster = with_settings(history.cluster, history.settings, moment.network, server)
    lost_data = servers_with_lost_data(hosts_at(moment).values())
    return attrs.evolve(cluster, lost_data=lost_data) if lost_data else cluster


def members_at(moment: Moment) -> Members:
    """Return the members of the cluster at this moment of the history."""
    return members_of(hosts_at(moment).values(), moment.history.cluster.configuration)


def wanted_voters_at(moment: Moment) -> tuple[int, ...]:
    """Return the voters after the membership change that the leader is performing now.

    If there is no change, return the current voters.
    """
    leader = leader_of(hosts_at(moment))
    role = leader.server.role if leader is not None else None
    change = role.tasks.change if isinstance(role, Leader) else None
    return change.voters if change is not None else members_at(moment).configuration.voters


def _rank(host: Host) -> tuple[int, bool, int, int]:
    """Return a sort key. The leader has the highest key.

    Without a leader, the running server with the most up-to-date log has the highest key.
    """
    server = host.server
    term = server.current_term if host.is_up and isinstance(server.role, Leader) else 0
    is_running = host.status is not Status.CRASHED
    return term, is_running, server.log.last_term, server.log.last_index


def members_known_to(host: Host, initial: Configuration) -> Configuration | None:
    """Return the members according to the log of a server, or None if a new server has not learned any.

    A snapshot tells the members (§7). If it covers no change, they are the ``initial`` ones.
    """
    log = shown_log(host)
    knows_initial = log.snapshot_index or host.id in initial.members
    return log.configuration or (initial if knows_initial else None)


def role_in_cluster(server: Server, initial: Configuration) -> ClusterRole:
    """Return the role of a server by its own log. A follower without a vote is a learner, or not a member.

    ``initial`` is the configuration at the start.
    """
    configuration = server.log.configuration or initial
    if not isinstance(server.role, Follower) or configuration.has_vote(server.id):
        return cast("ClusterRole", role_name(server))
    return "learner" if server.id in configuration.members else "not a member"


def has_lease(host: Host, options: Options) -> bool:
    """Return whether a server is a leader with a valid lease (dissertation §6.4.1).

    With a lease, the leader can answer read requests without asking other servers.
    """
    role = host.server.role
    if options.reads != "lease" or not host.is_up or not isinstance(role, Leader):
        return False
    return lease_is_valid(role.tasks.beats, role.tasks.lease_until)
