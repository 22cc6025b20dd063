"""Check liveness: after all faults end, the cluster elects a leader and commits (§5.4, §5.6).

A single event can violate a safety property. But liveness is violated if an expected event never
happens. So ``heal_all`` ends all faults, and ``check_liveness`` continues the simulation and checks
whether the cluster makes progress.

Settings can prevent progress in many ways. For example, a candidate with a slow disk times out before its
vote requests leave, and its growing term then removes one leader after another. The check does not predict
this. It reports a cluster with unusual settings only if usual settings do not help either.
"""

import attrs

from raftviz.core.properties.assumptions import Blame
from raftviz.core.properties.check_context import same_state
from raftviz.core.properties.healing import (
    heal_faults,
    latency_repairs,
    restore_settings,
    setting_repairs,
)
from raftviz.core.properties.properties import LIVENESS, Violation
from raftviz.core.properties.time_limits import busy_until_us, max_election_us
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.history import Branch
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.partition import can_lead
from raftviz.core.sim.links.sites import NO_SITES
from raftviz.core.sim.proven_rules import checked_quorums
from raftviz.core.sim.server_settings import settings_of
from raftviz.core.sim.units import NEVER
from raftviz.core.sim.world import World
from raftviz.raft.addresses import Naming
from raftviz.raft.rules import RULES, log_is_up_to_date
from raftviz.raft.sentences import Text, say
from raftviz.raft.server import Leader, Server
from raftviz.system.plurals import counted

MACHINES_DIFFER = "the state machines on {servers} were different"

LOGS_DIFFER = "{servers} had different logs"

NO_LEADER = "there was no leader"

ELECTION_TIMEOUTS = 30
"""The default time limit for progress, in multiples of the longest election timeout.

Two or three elections are usual, and each split vote causes another election.
"""

_UNUSUAL_EVENTS = 20_000
"""The most events that the check simulates with unusual settings, which can cause endless elections."""

_WRITES = {"map": "healed=yes", "counter": "+1", "lock": "lock healed", "seats": "book healed"}


def heal_all(world: World) -> None:
    """End all faults (``heal_faults``), and give all servers usual settings (``restore_settings``)."""
    heal_faults(world)
    restore_settings(world)


def check_liveness(world: World, election_timeouts: int = ELECTION_TIMEOUTS) -> Violation | None:
    """Continue the simulation, and return a violation if the cluster makes no progress.

    Call ``heal_all`` or ``heal_faults`` first. Within ``election_timeouts`` times the longest election timeout, the
    cluster must reach this state:

    - exactly one server is the leader, and all other running members follow it;
    - a new client has received a response to its command, and no client still repeats a request;
    - all running members have equal logs, have applied all entries and have equal state machines.

    If less than a majority of the members is running, the cluster is not checked, because Raft does
    not guarantee progress in this case. Without no-op entries, a new leader cannot commit entries
    from earlier terms until it receives a command (§5.4.2, §8). In this case, the check sends one
    more command. With other quorums that are proven safe, the larger one replaces the majority.

    The time limit follows from the current settings of the servers (``max_election_us``). If no server
    that could win may start an election, the cluster is not checked.
    """
    running = [host.id for host in world.hosts.values() if host.is_up]
    # No repair brings sites closer, and their round trips can be too long for any leader to stay.
    began, is_unusual = len(world.branch) - 1, bool(setting_repairs(world) or world.network.sites)
    events = _UNUSUAL_EVENTS if is_unusual else NEVER
    missing = _wait_for_progress(world, running, election_timeouts, events)
    if missing is None or (
        is_unusual
        and _wait_for_progress(_with_usual_settings(world), running, election_timeouts) is None
    ):
        return None
    explanation, servers = missing
    waited = counted(election_timeouts, "election timeout")
    return liveness_violation(
        world,
        say("Even after {time} without faults, {fact}.", time=waited, fact=explanation),
        servers,
        began,
    )


def liveness_violation(
    world: World, explanation: Text, servers: list[int], began: int
) -> Violation:
    """Return a violation of liveness at the end of the branch. The check began after event ``began``."""
    last, now_us = len(world.branch) - 1, world.time_us
    violation = Violation(
        LIVENESS, world.branch.number, last, now_us, explanation, frozenset(servers), began
    )
    return Blame(world.history).explained(violation, world.branch)


def _wait_for_progress(
    world: World, running: list[int], election_timeouts: int, events: int = NEVER
) -> tuple[Text, list[int]] | None:
    """Send a command, and simulate until the time limit or for ``events`` events. Return what is missing."""
    if not _can_have_leader(world, running):
        return None
    client, last_event = unused_client(world), len(world.branch) + events
    send_write(world, client)
    election_us = max_election_us(world)
    # Timers and writes that began with earlier settings can take much longer than the current ones.
    start_us = max(world.time_us, busy_until_us(world.hosts.values()) - 2 * election_us)
    limit = start_us + election_timeouts * election_us
    missing = _missing_progress(world)
    while missing is not None and world.time_us < limit and len(world.branch) < last_event:
        if waits_for_new_command(world):
            send_write(world, client)
        world.run_until(min(limit, world.time_us + world.settings.heartbeat_us))
        missing = _missing_progress(world)
    # In the meantime, the members may have changed, so that the cluster needs a server with a damaged disk.
    # A server that a bug has crashed since then is no excuse, so it still counts as running.
    return missing if _can_have_leader(world, running) else None


def _with_usual_settings(world: World) -> World:
    """Return a copy of the cluster with usual settings and no sites, on a branch that is not part of the history."""
    history, count = world.history, len(world.branch)
    aside = Branch(len(history.branches), "usual settings", world.branch, count, world.time_us)
    state = history.state_at(world.branch, count, world.time_us)
    state = attrs.evolve(state, network=attrs.evolve(state.network, sites=NO_SITES))
    cluster = attrs.evolve(world.settings.cluster, rules=world.cluster.rules)
    copy = World(history, aside, state, cluster, None)
    for act in (*setting_repairs(copy), *latency_repairs(copy)):
        perform(copy, act)
    return copy


def _can_have_leader(world: World, running: list[int]) -> bool:
    """Return whether one of the ``running`` servers leads a quorum, or can win an election."""
    servers = [world.hosts[server].server for server in running]
    leader = leader_of(world.hosts)
    quorums = checked_quorums(world.history, world.branch, len(world.branch))
    needed = max(quorums.votes, quorums.copies) if quorums else None
    return (
        leader is not None and can_lead(leader.server, servers, world.cluster.configuration, needed)
    ) or any(_can_win(world, server, servers, needed) for server in servers)


def _can_win(world: World, candidate: Server, servers: list[Server], needed: int | None) -> bool:
    """Return whether ``candidate`` may start an election, and a quorum would vote for it (§5.4.1)."""
    last = candidate.log.last_index, candidate.log.last_term
    voters = [server for server in servers if log_is_up_to_date(server.log, *last)]
    return (
        settings_of(world.settings, world.network, candidate.id).options.campaign
        and RULES.may_start_election(candidate, world.cluster.configuration_of(candidate))
        and can_lead(candidate, voters, world.cluster.configuration, needed)
    )


def unused_client(world: World) -> int:
    """Return the number of a client that does not exist yet."""
    return 1 - min((it.id for it in world.clients.values() if not it.load), default=0)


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
            client.operation is None
            or client.operation.waits
            or blank.is_read(client.operation.command.text)
            for client in world.clients.values()
        )
    )


def _missing_progress(world: World) -> tuple[Text, list[int]] | None:
    """Return what is still wrong, such as “no server was the leader”, and the servers concerned.

    Return None if the cluster has made progress.
    """
    naming = world.history.naming
    running = [host for host in world.hosts.values() if host.is_up]
    leaders = [host for host in running if isinstance(host.server.role, Leader)]
    if len(leaders) != 1:
        ids = [host.id for host in leaders]
        if not ids:
            return NO_LEADER, ids
        return say("{servers} were <leaders> at the same time", servers=naming.mentions(ids)), ids
    leader = leaders[0]
    members = world.cluster.configuration_of(leader.server).members
    running = [host for host in running if host.id in members]
    strays = [
        h.id
        for h in running
        if h.server.leader_id != leader.id or h.server.current_term != leader.server.current_term
    ]
    if strays:
        fact = say(
            "{servers} still didn't follow the <leader>, {leader}",
            servers=naming.mentions(strays),
            leader=naming.mention(leader.id),
        )
        return fact, [leader.id, *strays]
    waiting = [client.id for client in world.clients.values() if client.retries]
    if waiting:
        fact = say(
            "{clients} hadn't received a response from the <leader>, {leader}",
            clients=naming.mentions(waiting),
            leader=naming.mention(leader.id),
        )
        return fact, [leader.id]
    return _differing(running, leader, naming)


def _differing(running: list[Host], leader: Host, naming: Naming) -> tuple[Text, list[int]] | None:
    log = leader.server.log
    for host in running:
        other = host.server
        both = [leader.id] if host is leader else [leader.id, host.id]
        if (
            other.log.last_index != log.last_index
            or other.log.last_common_index(log) != log.last_index
        ):
            return say(LOGS_DIFFER, servers=naming.mentions(both)), both
        if other.last_applied != log.last_index:
            share = f"{other.last_applied} of {counted(log.last_index, 'entry')}"
            fact = say(
                "{server} had applied only {share}", server=naming.mention(host.id), share=share
            )
            return fact, [host.id]
        if not same_state(other.replica, leader.server.replica):
            return say(MACHINES_DIFFER, servers=naming.mentions(both)), both
    return None
