"""A simulation beside the user's run, whose events are checked."""

import copy
from typing import Self

from raftviz.core.properties.checker import Checker
from raftviz.core.sim.history import Moment, State
from raftviz.core.sim.world import World


class BackgroundRun:
    """Continues a ``world`` without changing the user's run. The ``checker`` sees each new event."""

    def __init__(self, world: World, checker: Checker) -> None:
        self.world, self.checker = world, checker

    def fork(self) -> Self:
        """Return a shallow copy that can continue in another way. Its checker lists only later violations."""
        world, other = self.world, copy.copy(self)
        state = State(world.time_us, world.hosts, world.clients, world.network, world.flights)
        other.world, other.checker = branch_off(world.moment, self.checker, state)
        other.world.since = world.since
        return other


def branch_off(
    start: Moment, checker: Checker, state: State | None = None
) -> tuple[World, Checker]:
    """Return ``World.aside``, and its checker. The ``checker`` of the earlier events does not change."""
    world = World.aside(start, state)
    world.watcher = own = checker.on_detached_branch(world.branch, names_causes=False)
    return world, own
