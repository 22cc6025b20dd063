"""Give simulated servers the position of a recording, so that moves on the whiteboard can continue it.

Only the servers and the partition continue. Raft allows the loss of all messages in flight. Options that
measure time, such as PreVote, are turned off.
"""

from collections.abc import Iterable

import attrs
from msgspec.structs import replace

from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.history import History, Moment, State
from raftviz.core.sim.host import CRASHED, Disk, Host
from raftviz.core.sim.settings import Settings
from raftviz.raft.addresses import Address
from raftviz.raft.apply import apply_committed
from raftviz.raft.cluster import Cluster, Options
from raftviz.raft.leader import become_leader
from raftviz.raft.server import (
    Candidate,
    Follower,
    Leader,
    Persistent,
    Server,
    server_after_restart,
)

_NEEDED = {
    "log": "log",
    "entries": "first log entries",
    "current_term": "term",
    "voted_for": "vote",
    "role": "role",
}
"""The fields without which a server cannot continue, with their words."""


def why_not_continued(moment: Moment) -> str:
    """Return why a moment of a recording cannot go to the whiteboard, or an empty text."""
    for host in moment.state.hosts.values():
        if missing := _missing_part(host):
            return f"it doesn't include {moment.naming.name(host.id)}'s {missing}"
    return ""


def _missing_part(host: Host) -> str:
    unknown = host.unknown - {"role"} if host.status is CRASHED else host.unknown
    for field, words in _NEEDED.items():
        if field in unknown:
            return words
    stored = _stored(host)
    return "snapshot" if stored.log.snapshot_index and stored.snapshot is None else ""


def continuing_history(moment: Moment) -> History:
    """Return a history without timers that begins at a moment. Check ``why_not_continued`` first."""
    recorded, network = moment.history.settings.grown_to(len(moment.servers)), moment.network
    settings = Settings(
        recorded.servers,
        recorded.members,
        options=_without_clock(network.current_options(recorded.options)),
        variants=network.variants,
        sites=network.sites.with_size(recorded.servers),
        start={server: _stored(host) for server, host in moment.state.hosts.items()},
    )
    hosts = {
        server: Host(
            _server_of(host, settings.cluster),
            Disk(settings.start[server], lost_by=host.disk.lost_by),
            host.status,
        )
        for server, host in moment.state.hosts.items()
    }
    continued = attrs.evolve(
        settings.network,
        cuts=network.cuts,
        groups=network.groups,
        isolated=network.isolated,
        server_variants=network.server_variants,
        is_overruled=network.is_overruled,
    )
    start = State(0, hosts, _clients_of(hosts.values()), continued, {})
    history = History(settings, start, commits=moment.committed.before_start())
    history.continues_recording = True
    history.hidden_variants = moment.history.hidden_variants
    history.is_bug_hunt = moment.history.is_bug_hunt
    return history


def _without_clock(options: Options) -> Options:
    reads = "index" if options.reads == "lease" else options.reads
    return attrs.evolve(options, pre_vote=False, check_quorum=False, reads=reads)


def _stored(host: Host) -> Persistent:
    is_on_disk = host.status is CRASHED and "durable" not in host.unknown
    return host.disk.durable if is_on_disk else host.server.persistent


def _server_of(host: Host, cluster: Cluster) -> Server:
    """Return the server with what the recording knows. It learns the rest again, as after a restart."""
    recorded, role = host.server, host.server.role
    server = server_after_restart(host.id, _stored(host), cluster.options.blank)
    if host.status is CRASHED:
        return server
    if "commit_index" not in host.unknown:
        committed = max(server.commit_index, min(recorded.commit_index, server.log.last_index))
        server, _ = apply_committed(cluster, server, committed, committed)
    if isinstance(role, Candidate):
        role = attrs.evolve(role, granted=role.granted | {host.id})
    elif isinstance(role, Leader):
        role = _leader_role(host, server, cluster)
    else:
        role = Follower(recorded.leader_id)
    return server.with_role(role)


def _leader_role(host: Host, server: Server, cluster: Cluster) -> Leader:
    without_no_op = attrs.evolve(cluster, options=attrs.evolve(cluster.options, no_op=False))
    role = become_leader(without_no_op, server, ()).server.as_leader
    known = {} if "match_index" in host.unknown else host.server.as_leader.match_index
    matches = {
        member: min(max(index, known.get(member, 0)), server.log.last_index)
        for member, index in role.match_index.items()
    }
    return replace(role, match_index=matches)


def _clients_of(hosts: Iterable[Host]) -> dict[Address, Client]:
    """Return the clients with their last serial numbers. Servers would ignore a command that repeats one."""
    used: set[tuple[Address, int]] = set()
    for host in hosts:
        commands = (entry.command for entry in host.server.log if entry.command)
        used.update((command.client, command.serial) for command in commands)
        used.update((key, serial) for key, (serial, _) in host.server.replica.sessions.items())
    return {client: Client(client, serial) for client, serial in sorted(used) if client < 0}
