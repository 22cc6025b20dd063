"""The actions that change the timers, disks and clocks of all servers or of one server."""

from typing import ClassVar

import attrs
from msgspec.structs import replace

from raftviz.core.sim import fault_reasons as faults
from raftviz.core.sim.actions import action
from raftviz.core.sim.actions.action import Action, ActionContext, NoEffect, Target
from raftviz.core.sim.actions.targets import resolve
from raftviz.core.sim.events import ActionPerformed, UnexplainedChange
from raftviz.core.sim.history import NETWORK
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import TIMING, Network, SettingValue
from raftviz.core.sim.server_settings import (
    broadcast_warning,
    setting_words,
    settings_of,
    timing_warning,
)
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.world import World
from raftviz.raft.addresses import name
from raftviz.raft.extensions.reads import without_lease
from raftviz.raft.reasons import EXCEPTION, Explanation
from raftviz.raft.server import Leader

FOR = {"after": "for"}
"""The metadata of the field ``server``, which people write as ``for S2``."""


def chosen_server(act: Action, context: ActionContext) -> int:
    """Return the server after ``for`` in an action, or 0 if the action applies to all servers."""
    return next((resolve(context, target) for target in act.targets), 0)


def for_server(server: int) -> dict[str, object]:
    """Return the values with which a reason names one server instead of all servers (0)."""
    return {"me": server, **EXCEPTION} if server else {}


def network_with(
    settings: Settings, network: Network, server: int, setting: str, new: SettingValue
) -> Network | None:
    """Return the network in which a server, or all servers (0), have a new value of a setting or option.

    Return None if nothing would change.
    """
    usual = settings_of(settings, network)
    is_usual = new == getattr(usual if setting in TIMING else usual.options, setting)
    before, overrides = network, {server: dict(own) for server, own in network.overrides.items()}
    for changed_server in (server,) if server else overrides:
        overrides.get(changed_server, {}).pop(setting, None)
    if not is_usual:
        if server:
            overrides.setdefault(server, {})[setting] = new
        elif setting in TIMING:
            network = attrs.evolve(network, timing={**network.timing, setting: new})
        else:
            assert isinstance(new, int | str)
            network = attrs.evolve(network, options={**network.options, setting: new})
    network = attrs.evolve(
        network, overrides={server: own for server, own in overrides.items() if own}
    )
    return None if network == before else network


@attrs.frozen
class TimingAction(Action):
    """An action that changes a duration or the speed of a clock. Running timers and writes keep their end."""

    setting: ClassVar[str]
    """The field of ``ServerSettings`` that the action changes."""

    @property
    def new_value(self) -> SettingValue:
        """The new value of the setting, which is the first field of the action."""
        found: SettingValue = getattr(self, attrs.fields(type(self))[0].name)
        return found

    def check(self, context: ActionContext) -> None:
        """Raise NoEffect if no server has the role that the action names."""
        chosen_server(self, context)

    def perform(self, world: World) -> None:
        """Change the setting, and warn if the cluster can hardly keep a leader with the new value."""
        server, words = chosen_server(self, world), setting_words(self.setting, self.new_value)
        after = network_with(world.settings, world.network, server, self.setting, self.new_value)
        if after is None:
            who = f"{name(server)} already has" if server else "all servers already have"
            raise NoEffect(f"{who} the setting “{words}”")
        because = [Explanation(faults.SET_TIMING, {"why": words, **for_server(server)})]
        warn = broadcast_warning if self.setting == "disk_us" else timing_warning
        if self.setting != "apply_us" and (warning := warn(world.current_settings, after, server)):
            because.append(Explanation(faults.BAD_TIMING, {"why": warning.removesuffix(".")}))
        number = len(world.branch)
        leases = [(host, _lease_timers(world, host)) for host in world.hosts.values()]
        world.record(ActionPerformed(self), -1, NETWORK, after, tuple(because))
        for host, timers in leases:
            if timers != _lease_timers(world, host):
                _end_lease(world, host, number)


def _lease_timers(world: World, host: Host) -> tuple[int, int] | None:
    """Return the timers from which a leader derives its lease, or None if the server uses no lease."""
    if not isinstance(host.server.role, Leader):
        return None
    own = settings_of(world.settings, world.network, host.id)
    return (own.election_timeout_us[0], own.heartbeat_us) if own.options.reads == "lease" else None


def _end_lease(world: World, host: Host, cause: int) -> None:
    """End the lease of a leader whose timers have changed.

    The leader measures its lease in heartbeats. So the running heartbeat timer must not take longer than
    the new interval either.
    """
    timer_us = min(host.timer_us, world.time_us + world.timeouts.heartbeat_us[host.id])
    after = replace(host, server=without_lease(host.server), timer_us=timer_us)
    because = (Explanation(faults.END_LEASE, {"me": host.id}),)
    world.record(
        UnexplainedChange(host.id, "its timers have changed."), cause, host.id, after, because
    )


@attrs.frozen
class SetElectionTimeout(TimingAction):
    """Set the range of election timeouts."""

    range_us: action.TimeoutRange
    server: Target | None = attrs.field(default=None, metadata=FOR)

    word = "election-timeout"
    phrase = "set the election timeout to {range_us}{server}"
    activity = "change election timeouts"
    setting = "election_timeout_us"


@attrs.frozen
class SetHeartbeat(TimingAction):
    """Set the time between a leader's heartbeats."""

    interval_us: action.HeartbeatInterval
    server: Target | None = attrs.field(default=None, metadata=FOR)

    word = "heartbeat"
    phrase = "set the heartbeat interval to {interval_us}{server}"
    activity = "change heartbeat intervals"
    setting = "heartbeat_us"


@attrs.frozen
class SetDisk(TimingAction):
    """Set how long a disk write takes."""

    range_us: action.DiskRange
    server: Target | None = attrs.field(default=None, metadata=FOR)

    word = "disk"
    phrase = "set the disk write time to {range_us}{server}"
    activity = "change disk speeds"
    setting = "disk_us"


@attrs.frozen
class SetApply(TimingAction):
    """Set the delay between committing an entry and applying it.

    Reads and responses to clients have to wait too. “apply 0ms” removes the delay.
    """

    delay_us: action.ApplyDelay
    server: Target | None = attrs.field(default=None, metadata=FOR)

    word = "apply"
    phrase = "set the delay between commit and apply to {delay_us}{server}"
    activity = "slow down state machines"
    setting = "apply_us"


@attrs.frozen
class SetClock(TimingAction):
    """Set the clock speed. At 120%, a clock runs 20% too fast, so its timers expire early."""

    speed: action.ClockSpeed
    server: Target | None = attrs.field(default=None, metadata=FOR)

    word = "clock"
    phrase = "set the clock speed to {speed}{server}"
    activity = "change clock speeds"
    setting = "clock"
