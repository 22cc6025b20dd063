"""End the faults of a cluster and undo unusual settings, so that the cluster can make progress."""

import attrs

from raftviz.core.properties.time_limits import TIMELY, is_timely, settings_in_force
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.targets import held_flights, selector_of
from raftviz.core.sim.actions.types import Action
from raftviz.core.sim.host import Status
from raftviz.core.sim.server_settings import settings_of
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.world import World


def heal_faults(world: World) -> None:
    """End all faults, but keep the settings of the servers.

    This function repairs links, frees full disks, resumes paused servers, restarts crashed servers
    and releases held messages. It leaves the whiteboard, and reduces latencies that are higher than §5.6 allows. It also stops
    the regular requests of clients and the load, so that the cluster can become idle. Servers with damaged disks
    do not start again.
    """
    cures = _server_repairs(world) + _network_repairs(world)
    if world.network.is_whiteboard:
        cures.append(acts.Whiteboard(is_on=False))
    if any(client.every_us for client in world.clients.values()):
        cures.append(acts.SetRequests(0))
    if world.network.load:
        cures.append(acts.SetLoad(0))
    for act in cures:
        perform(world, act)


def restore_settings(world: World) -> None:
    """Give all servers correct clocks, the same options, and the timers and disks of the start.

    If these timers and disks break §5.6, use the defaults instead. All servers can start elections
    again. Bugs stay enabled.
    """
    for act in setting_repairs(world):
        perform(world, act)


def setting_repairs(world: World) -> list[Action]:
    """Return the actions of ``restore_settings``. If all settings are usual, there are none."""
    usual, servers = _usual_settings(world.settings), settings_in_force(world)
    wanted = (
        ("election_timeout_us", acts.SetElectionTimeout, usual.election_timeout_us),
        ("heartbeat_us", acts.SetHeartbeat, usual.heartbeat_us),
        ("disk_us", acts.SetDisk, usual.disk_us),
        ("apply_us", acts.SetApply, 0),
        ("clock", acts.SetClock, 1.0),
    )
    cures: list[Action] = [
        cure(value)  # type: ignore[arg-type]
        for setting, cure, value in wanted
        if any(getattr(own, setting) != value for own in servers)
    ]
    options = attrs.evolve(settings_of(world.settings, world.network).options, campaign=True)
    return cures + [
        acts.SetOption(name, getattr(options, name))
        for name in acts.CHANGEABLE
        if any(getattr(own.options, name) != getattr(options, name) for own in servers)
    ]


def _usual_settings(start: Settings) -> Settings:
    return start if is_timely(start) else Settings()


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
    qualities = (quality, *network.own_qualities)
    cures += [
        cure(0.0)
        for cure in (acts.SetLoss, acts.SetDuplication, acts.SetReorder)
        if any(getattr(quality, cure.field) for quality in qualities)
    ]
    return cures + latency_repairs(world)


def latency_repairs(world: World) -> list[Action]:
    """Return the action that makes all links as fast as §5.6 demands, if a link is slower."""
    quality = world.network.quality
    fast = _usual_settings(world.settings).election_timeout_us[0] // TIMELY
    if any(quality.latency_us[1] > fast for quality in (quality, *world.network.own_qualities)):
        return [acts.SetLatency((min(quality.latency_us[0], fast), fast))]
    return []
