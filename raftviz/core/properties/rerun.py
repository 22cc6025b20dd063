"""Simulate a branch again without some possible causes of a violation, and see whether it happens again.

This is not possible for a recording, a run with a student's rules, or a check of liveness.
"""

from collections.abc import Callable, Collection, Sequence
from typing import Protocol

from raftviz.core.properties.properties import Violation
from raftviz.core.properties.suspects import Suspect
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.messages import without_message_id
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Branch, History, Record
from raftviz.core.sim.world import VARIANT_ERRORS, World, new_history

MOST_EVENTS = 100_000
"""A longer branch is not simulated again, because the window would wait for many seconds."""

_EVENTS_AFTER = 2_000
"""The most events that are simulated after the time of a violation."""


class RerunChecker(Protocol):
    """The part of a ``Checker`` that a rerun needs."""

    history: History
    violations: list[Violation]

    def __call__(self, branch: Branch, first: int, records: Sequence[Record]) -> None:
        """Check the newest events."""

    def on_detached_branch(self, branch: Branch, *, names_causes: bool) -> "RerunChecker":
        """Return a checker for a temporary branch."""


NewChecker = Callable[[History], RerunChecker]


class Rerun:
    """The actions of a branch at the same times, in a history of its own that lacks the ``omitted`` suspects.

    It grows with the branch, so that many violations need only one simulation.
    """

    def __init__(
        self,
        history: History,
        branch: Branch,
        omitted: Collection[Suspect],
        new_checker: NewChecker,
    ) -> None:
        settings = history.settings
        for suspect in omitted:
            settings = suspect.start(settings)
        self._branch, self._read = branch, 0
        self._omitted = {number for suspect in omitted for number in suspect.events}
        self._checker = new_checker(new_history(settings))
        self._world = World.at(self._checker.history, watcher=self._checker)
        self._has_failed = False

    def repeats(self, violation: Violation) -> bool:
        """Return whether the same servers violate the same property at about the same time."""
        margin_us = self._world.settings.election_timeout_us[1]

        def is_same(other_violation: Violation) -> bool:
            is_near = abs(other_violation.time_us - violation.time_us) <= margin_us
            return is_near and (other_violation.property, other_violation.servers) == (
                violation.property,
                violation.servers,
            )

        if self._has_failed:
            return False
        try:
            self._follow(violation.event + 1)
            found = self._checker.violations
            return any(map(is_same, found)) or any(map(is_same, self._later_violations(margin_us)))
        except VARIANT_ERRORS:  # A bug can leave a state that the correct rules reject.
            self._has_failed = True
            return False

    def _follow(self, count: int) -> None:
        """Repeat the actions among the first ``count`` events, and simulate up to the time of the last event."""
        for number in sorted(self._branch.act_numbers(self._read, count)):
            event = self._branch[number].event
            if (
                isinstance(event, ActionPerformed)
                and not event.note
                and number not in self._omitted
            ):
                self._run_before(number)
                perform(self._world, without_message_id(event.act))
        self._run_before(count - 1)
        self._read = max(self._read, count)

    def _run_before(self, number: int) -> None:
        """Simulate up to the place of an event of the branch. Several events can have the same time."""
        world, branch = self._world, self._branch
        time_us = branch[number].time_us
        world.run_events(time_us - 1, MOST_EVENTS)
        if world.next_us() < time_us:
            raise ValueError("the simulation has too many events")
        world.time_us = max(world.time_us, time_us)
        simultaneous = branch.records(branch.count_at(time_us - 1), number)
        done = world.branch.records(world.branch.count_at(time_us - 1))
        wanted, had = (
            sum(type(r.event) is not ActionPerformed for r in rs) for rs in (simultaneous, done)
        )
        world.run_events(time_us, max(0, wanted - had))

    def _later_violations(self, duration_us: int) -> list[Violation]:
        """Return the violations that follow soon. They have their own branch, because more actions can come."""
        world = World.aside(self._world.moment)
        world.watcher = checker = self._checker.on_detached_branch(world.branch, names_causes=False)
        world.run_events(world.time_us + duration_us, _EVENTS_AFTER)
        return checker.violations
