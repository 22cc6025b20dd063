"""A possible future after a decision, simulated on a temporary branch and divided into scenes."""

from collections.abc import Callable

import attrs

from raftviz.core.properties import properties
from raftviz.core.properties.checker import Checker
from raftviz.core.properties.properties import (
    ELECTION_SAFETY,
    STATE_MACHINE_SAFETY,
    Property,
    Violation,
)
from raftviz.core.session.background_run import BackgroundRun, branch_off
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.actions.action import Action
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.decisions.decision import EXECUTE, KEEP, READ, OpenDecision
from raftviz.core.sim.history import Moment
from raftviz.core.sim.server_settings import settings_of
from raftviz.core.sim.units import NEVER
from raftviz.core.sim.world import World
from raftviz.tools.consequences.caution import Caution

HARMS = (ELECTION_SAFETY, STATE_MACHINE_SAFETY)
"""The properties whose violation needs no theory to be bad: two leaders, or different commands."""

_FURTHER_HARMS = {
    EXECUTE: (properties.EXACTLY_ONCE_EXECUTION, properties.APPLIED_IN_ORDER),
    READ: (properties.CURRENT_READS, properties.LINEARIZABILITY),
    KEEP: (properties.LOG_MATCHING,),
}

MOST_EVENTS = 2_000
"""The most events in one scene."""

_ROUND_TRIPS = 8
"""If the cluster is not quiet after this number of round trips, a scene ends anyway."""


def harms_of(decision: OpenDecision) -> tuple[Property, ...]:
    """Return ``HARMS``, and the properties that only this kind of decision protects."""
    return HARMS + _FURTHER_HARMS.get(decision.name, ())


@attrs.frozen
class Scene:
    """An action, and the time until ``end_us`` in which it has its effects. Without an action, time passes."""

    act: Action | None
    end_us: int
    ends_move: bool = False
    """Whether the scene lasts until the whiteboard rests. With another answer, this takes another time."""
    caution: Caution | None = None
    """The answer that the deciding server repeats during the scene."""


class Future(BackgroundRun):
    """Continues a run without changing its history. ``harm`` is the first violation among ``harms``."""

    scenes: tuple[Scene, ...] = ()
    harms: tuple[Property, ...] = HARMS
    harm: Violation | None = None
    caution: Caution | None = None
    """The answer that the deciding server repeats in ``run``."""

    @classmethod
    def at(cls, checker: Checker, start: Cursor) -> "Future":
        """Return the future that begins at a position in the history of a checker."""
        moment = Moment(checker.history, start.branch, start.count, int(start.time_us))
        return cls(*branch_off(moment, checker))

    def begin(self, act: Action | None) -> None:
        """Begin a scene with this action. After a harm, nothing happens."""
        if self.harm is None:
            self.scenes += (Scene(act, self.world.time_us),)
            if act is not None:
                perform(self.world, act)
                self.note_harm()

    def run(self, end_us: int, until: Callable[[World], bool] = lambda _: False) -> None:
        """Continue the scene until a time, or until a condition is true or a harm has happened.

        A scene always ends after all events of its last instant, so that its time is enough to repeat it.
        """
        world, last = self.world, len(self.world.branch) + MOST_EVENTS
        while self.harm is None and not until(world) and len(world.branch) < last:
            next_us = min(end_us, world.next_us())
            if self.caution:
                self.caution.run_events(world, next_us)
            world.run_until(next_us)
            self.note_harm()
            if world.time_us >= end_us:
                break
        scene = Scene(self.scenes[-1].act, world.time_us, caution=self.caution)
        self.scenes = (*self.scenes[:-1], scene)

    def settle(self) -> None:
        """Continue the scene until no message is on its way and no disk writes."""
        world = self.world
        if world.network.is_whiteboard:
            world.finish_move()
            self.note_harm()
            last = Scene(self.scenes[-1].act, world.time_us, ends_move=True, caution=self.caution)
            self.scenes = (*self.scenes[:-1], last)
            return
        disk_us = settings_of(world.settings, world.network).disk_us
        trip_us = 2 * (world.network.longest_usual_latency_us + disk_us[1])
        self.run(world.time_us + _ROUND_TRIPS * trip_us, is_quiet)

    def play(self, act: Action) -> None:
        """Add a whole scene: an action and its effects."""
        self.begin(act)
        self.settle()

    def repeat(self, scene: Scene) -> None:
        """Add a scene of another future."""
        play_scene(self.world, scene)
        self.scenes += (attrs.evolve(scene, end_us=self.world.time_us),)

    def note_harm(self) -> None:
        """Set ``harm`` if the events so far contain one."""
        harms = (
            violation for violation in self.checker.violations if violation.property in self.harms
        )
        self.harm = self.harm or next(harms, None)


def play_scene(world: World, scene: Scene) -> None:
    """Perform the action of a scene, and simulate until its end."""
    if scene.act is not None:
        perform(world, scene.act)
    if scene.caution:
        scene.caution.run_events(world, scene.end_us)
    if scene.ends_move:
        world.finish_move()
    elif scene.end_us > world.time_us:
        world.run_until(scene.end_us)


def is_quiet(world: World) -> bool:
    """Return whether no message is on its way and no disk writes."""
    moves = any(flight.due_us < NEVER for flight in world.flights.values())
    return not moves and not any(host.disk.writes for host in world.hosts.values())
