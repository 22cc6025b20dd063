"""Simulate new events at the end of a branch."""

import time
from collections.abc import Callable, Mapping
from typing import Any

from raftviz.core.properties.checker import Checker
from raftviz.core.sim.history import Branch, History, Record
from raftviz.core.sim.units import NEVER
from raftviz.core.sim.whiteboard import REST_US
from raftviz.core.sim.world import World

MAX_EVENTS_A_TICK = 3_000
"""The maximum number of events simulated in one frame, so that the window stays responsive.

If a frame needs more events, playback is slower than the speed that the user has chosen.
"""

_EVENT_S = 30e-6
"""The time in seconds in which an event is usually simulated."""


class BranchSimulator:
    """Adds events to ``branch``. It keeps a simulated cluster for each branch that it has extended."""

    def __init__(self, history: History, checker: Checker) -> None:
        self.history = history
        self.checker = checker
        self.branch = history.root
        self.waits_before: Callable[[World], bool] | None = None
        """A function that returns whether the simulation must stop just before its next event."""
        self._worlds: dict[int, World] = {}
        """The simulated cluster at the end of each branch, by the number of the branch."""

    @property
    def is_recording(self) -> bool:
        """Whether the history was read from a recording, and so cannot be changed."""
        return self.history.is_recording

    @property
    def _involves_user(self) -> bool:
        """Whether the next events depend on the user's decisions or rules, so that they cannot be tried aside."""
        return self.waits_before is not None or bool(self.history.own_rules)

    @property
    def last_rest_us(self) -> int:
        """If the branch ends on the whiteboard and waits for a move, the time of this move. Otherwise ``NEVER``."""
        if self.is_recording or not self._world().is_resting:
            return NEVER
        return self.branch.time_at(len(self.branch)) + REST_US

    def simulate_until(self, time_us: float, most: int = MAX_EVENTS_A_TICK) -> float:
        """Simulate the branch up to a time. The window still shows the same position.

        Simulate at most ``most`` events. Return the time that was reached. If the cluster uses the user's
        own rules, each event takes longer, so simulate fewer events.
        """
        if time_us < self.end_of(self.branch):
            return time_us
        if self.is_recording:
            return float(self.end_of(self.branch))
        world, until_s = self._world(), self._deadline(most * _EVENT_S)
        for _ in range(most):
            if world.next_us() > time_us:
                # No more events happen up to this time. So only set the clock of the cluster to
                # this time.
                world.run_until(int(time_us))
                return time_us
            if self.waits_before is not None and self._waits(world):
                break
            world.step()
            if until_s < NEVER and time.monotonic() > until_s:
                break
        return float(world.time_us)

    def _deadline(self, limit_s: float) -> float:
        """Return the real time until which the cursor can simulate events, in seconds.

        Only clusters with the user's own rules have a time limit, so that the window can react.
        """
        return time.monotonic() + limit_s if self.history.own_rules else NEVER

    def simulate_next(self) -> Record | None:
        """Simulate one event at the end of the branch, and return this event. The cursor does not move.

        If no event can happen, for example in a recording, return None.
        """
        if self.is_recording:
            return None
        world = self._world()
        return None if self._waits(world) else world.step()

    def _waits(self, world: World) -> bool:
        """If the next event must not happen yet, move the clock of the cluster to it and return True."""
        if self.waits_before is None or not self.waits_before(world):
            return False
        world.run_until_before(world.next_us())
        return True

    def set_own_rules(self, rules: Mapping[str, Callable[..., Any]]) -> None:
        """Use the functions in ``rules`` for all new events, instead of the rules with the same names."""
        self.history.own_rules = rules
        for world in self._worlds.values():
            world.update_rules()

    def end_of(self, branch: Branch) -> int:
        """Return the time up to which a branch is simulated."""
        world = self._worlds.get(branch.number)
        recorded = branch.time_at(len(branch))
        return max(recorded, world.time_us if world else 0, branch.forked_us)

    @property
    def next_new_us(self) -> int:
        """The time of the next event that the simulation will add, or ``NEVER`` if there is none."""
        return NEVER if self.is_recording else self._world().next_us()

    @property
    def settled_us(self) -> int:
        """The time up to which the branch is complete. New events can only happen later."""
        end = self.end_of(self.branch)
        return end - 1 if self.next_new_us <= end else end

    def _world(self) -> World:
        """Return the simulated cluster at the end of the branch."""
        world = self._worlds.get(self.branch.number)
        return world or self.use_world(World.at(self.history, self.branch))

    def use_world(self, world: World) -> World:
        """Show the branch of a world, and let only this world add its events from now on."""
        world.watcher = self.checker
        self.branch = world.branch
        self._worlds[self.branch.number] = world
        return world
