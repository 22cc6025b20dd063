"""The actions that change the random numbers of a simulation."""

import attrs
from msgspec.structs import replace

from raftviz.core.sim.actions.action import Action, SeedNumber
from raftviz.core.sim.actions.servers import ServerAction
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import NETWORK
from raftviz.core.sim.host import Host
from raftviz.core.sim.world import World
from raftviz.raft.addresses import name
from raftviz.raft.server import Leader


@attrs.frozen
class Reseed(Action):
    """Switch to different random numbers from now on. Each number gives a different future.

    Messages in flight, disk writes, and running timers aren't affected. With “fresh-timers”, every running
    election timer is also redrawn, as in “redraw-timer”.
    """

    number: SeedNumber
    fresh_timers: bool = False

    word = "reseed"
    phrase = "continue with {number}"
    activity = "change the random numbers"

    def perform(self, world: World) -> None:
        """Change the random numbers, and then the timers.

        An event changes only one part of the cluster. So each timer gets its own action in the history.
        """
        after = attrs.evolve(world.network, reseed=self.number)
        world.record(ActionPerformed(Reseed(self.number)), -1, NETWORK, after, ())
        if self.fresh_timers:
            for host in tuple(world.hosts.values()):
                if host.is_up and type(host.server.role) is not Leader:
                    RedrawTimer(host.id).perform(world)


@attrs.frozen
class RedrawTimer(ServerAction):
    """Pick a new random timeout for a server's running election timer.

    The timer keeps its start time and never expires in the past. Use “reseed” first to choose the random
    numbers.
    """

    word = "redraw-timer"
    phrase = "pick a new election timeout for {target}"
    activity = "pick new election timeouts"

    def _obstacle(self, host: Host) -> str:
        is_leader = type(host.server.role) is Leader
        return f"{name(host.id)} is the leader, so it has no election timer" if is_leader else ""

    def _change(self, world: World, host: Host) -> None:
        after = replace(host, timer_us=world.timeouts.redraw(host, world.time_us))
        world.record(ActionPerformed(self), -1, host.id, after, ())
