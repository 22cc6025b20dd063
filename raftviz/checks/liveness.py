"""Check liveness: after all faults end, the cluster elects a leader and commits (§5.4, §5.6).

A single event can violate a safety property. But liveness is violated if an expected event never
happens. So ``heal_all`` ends all faults, and ``check_liveness`` continues the simulation and checks
whether the cluster makes progress.
"""

from raftviz.checks.check_context import same_state
from raftviz.checks.properties import LIVENESS, Violation
from raftviz.raft.addresses import Naming
from raftviz.raft.plurals import counted
from raftviz.raft.server import Leader
from raftviz.sim.actions import types as acts
from raftviz.sim.actions.apply import perform
from raftviz.sim.actions.targets import held_flights, leader_of, selector_of
from raftviz.sim.actions.types import Action
from raftviz.sim.host import Host, Status
from raftviz.sim.partition import can_lead
from raftviz.sim.world import World

MACHINES_DIFFER = "the state machines of {} were different"

LOGS_DIFFER = "the logs of {} were different"

NO_LEADER = "no server was the leader"

ELECTION_TIMEOUTS = 30
"""The default time limit for progress, in multiples of the longest election timeout.

Two or three elections are usual, and each split vote causes another election.
"""

_TIMELY = 10
"""The shortest election timeout must be at least this many times as long as the message latency
(§5.6).
"""

_WRITES = {"map": "healed=yes", "counter": "+1", "lock": "lock healed"}


def heal_all(world: World) -> None:
    """End all faults, so that the cluster can make progress.

    This function repairs links, frees full disks, resumes paused servers, restarts crashed servers
    and releases held messages. It reduces latencies that are higher than §5.6 allows. It also stops
    the regular requests of clients, so that the cluster can become idle. Servers with damaged disks
    do not start again.
    """
    cures = _server_repairs(world) + _network_repairs(world)
    if any(client.every_us for client in world.clients.values()):
        cures.append(acts.SetRequests(0))
    for act in cures:
        perform(world, act)


def _server_repairs(world: World) -> list[Action]:
    cures: list[Action] = []
    for host in world.hosts.values():
        if host.disk.full:
            cures.append(acts.FreeDisk(host.id))
        if host.status is Status.PAUSED:
            cures.append(acts.Resume(host.id))
        elif host.status is Status.CRASHED:
            cures.append(acts.Restart(host.id))
    return cures


def _network_repairs(world: World) -> list[Action]:
    network, quality = world.network, world.network.quality
    cures: list[Action] = [acts.Release(selector_of(flight)) for flight in held_flights(world)]
    if network.groups or network.cuts:
        cures.append(acts.Heal())
    qualities = (quality, *network.links.values())
    cures += [
        cure(0.0)
        for cure in (acts.SetLoss, acts.SetDuplication, acts.SetReorder)
        if any(getattr(one, cure.field) for one in qualities)
    ]
    fast = world.settings.election_timeout_us[0] // _TIMELY
    if any(one.latency_us[1] > fast for one in qualities):
        cures.append(acts.SetLatency((min(quality.latency_us[0], fast), fast)))
    return cures


def check_liveness(world: World, election_timeouts: int = ELECTION_TIMEOUTS) -> Violation | None:
    """Continue the simulation, and return a violation if the cluster makes no progress.

    Call ``heal_all`` first. Within ``election_timeouts`` times the longest election timeout, the
    cluster must reach this state:

    - exactly one server is the leader, and all other running members follow it;
    - a new client has received a response to its command, and no client waits for a response;
    - all running members have equal logs, have applied all entries and have equal state machines.

    If less than a majority of the members is running, the cluster is not checked, because Raft does
    not guarantee progress in this case. Without no-op entries, a new leader cannot commit entries
    from earlier terms until it receives a command (§5.4.2, §8). In this case, the check sends one
    more command.

    If the disks and the network are slow compared with the election timeouts, split votes are
    frequent (dissertation §9.2). The time limit is then longer.
    """
    running = [host.id for host in world.hosts.values() if host.is_up]
    if not _has_majority(world, running):
        return None
    began = len(world.branch) - 1
    client = unused_client(world)
    send_write(world, client)
    limit = world.time_us + election_timeouts * max_election_us(world)
    missing = _missing_progress(world)
    while missing is not None and world.time_us < limit:
        if waits_for_new_command(world):
            send_write(world, client)
        world.run_until(min(limit, world.time_us + world.settings.heartbeat_us))
        missing = _missing_progress(world)
    # In the meantime, the members may have changed, so that the cluster needs a server with a damaged disk.
    # A server that a bug has crashed since then is no excuse, so it still counts as running.
    if missing is None or not _has_majority(world, running):
        return None
    explanation, servers = missing
    return Violation(
        LIVENESS,
        world.branch.number,
        len(world.branch) - 1,
        world.time_us,
        f"Even after {counted(election_timeouts, 'election timeout')} without faults, {explanation}.",
        frozenset(servers),
        began,
    )


def _has_majority(world: World, running: list[int]) -> bool:
    """Return whether the ``running`` servers are enough to elect a leader, with the current members."""
    servers = [world.hosts[server].server for server in running]
    return any(can_lead(server, servers, world.cluster.configuration) for server in servers)


def unused_client(world: World) -> int:
    """Return the number of a client that does not exist yet."""
    return 1 - min(world.clients, default=0)


def send_write(world: World, client: int, server: int | None = None) -> None:
    """Let a client send a command that needs a log entry. Without ``server``, the client chooses one."""
    command = _WRITES.get(world.settings.options.machine, "healed")
    perform(world, acts.Request(command, server, client))


def waits_for_new_command(world: World) -> bool:
    """Return whether earlier entries stay uncommitted because no client sends a new command.

    Without no-op entries, a new leader can commit earlier entries only together with a new command.
    Reads do not count as commands, because the leader may answer them without a new entry.
    """
    leader, blank = leader_of(world.hosts), world.settings.options.blank
    return (
        leader is not None
        and leader.server.commit_index < leader.server.log.last_index
        and leader.server.log.last_term < leader.server.current_term
        and all(
            client.operation is None or blank.is_read(client.operation.command.text)
            for client in world.clients.values()
        )
    )


def max_election_us(world: World) -> int:
    """Return how many µs the cluster may need to elect a leader.

    This is the longest election timeout, multiplied by the expected number of elections. If
    messages and disk writes are slow, split votes are frequent, so more elections are expected.
    """
    shortest, longest = world.settings.election_timeout_us
    latencies = (world.network.quality, *world.network.links.values())
    latency = max(quality.latency_us[1] for quality in latencies)
    round_us = 2 * (world.settings.disk_us[1] + latency)
    return longest * (1 + round_us // max(1, min(shortest, longest - shortest)))


def _missing_progress(world: World) -> tuple[str, list[int]] | None:
    """Return what is still wrong, such as “no server was the leader”, and the servers concerned.

    Return None if the cluster has made progress.
    """
    running = [host for host in world.hosts.values() if host.is_up]
    leaders = [host for host in running if isinstance(host.server.role, Leader)]
    if len(leaders) != 1:
        ids = [host.id for host in leaders]
        if not ids:
            return NO_LEADER, ids
        return f"{world.history.naming.names(ids)} were leaders at the same time", ids
    leader = leaders[0]
    members = world.cluster.configuration_of(leader.server).members
    running = [host for host in running if host.id in members]
    strays = [
        h.id
        for h in running
        if h.server.leader_id != leader.id or h.server.current_term != leader.server.current_term
    ]
    if strays:
        return (
            f"{world.history.naming.names(strays)} did not follow the leader {world.history.naming.name(leader.id)}",
            [leader.id, *strays],
        )
    waiting = [one.id for one in world.clients.values() if one.operation is not None]
    if waiting:
        return (
            f"{world.history.naming.names(waiting)} received no response from the leader {world.history.naming.name(leader.id)}",
            [leader.id],
        )
    return _differing(running, leader, world.history.naming)


def _differing(running: list[Host], leader: Host, naming: Naming) -> tuple[str, list[int]] | None:
    log = leader.server.log
    for host in running:
        other = host.server
        both = [leader.id] if host is leader else [leader.id, host.id]
        if (
            other.log.last_index != log.last_index
            or other.log.last_common_index(log) != log.last_index
        ):
            return LOGS_DIFFER.format(naming.names(both)), both
        if other.last_applied != log.last_index:
            entries = counted(log.last_index, "entry")
            return f"{naming.name(host.id)} had applied only {other.last_applied} of {entries}", [
                host.id
            ]
        if not same_state(other.replica, leader.server.replica):
            return MACHINES_DIFFER.format(naming.names(both)), both
    return None
