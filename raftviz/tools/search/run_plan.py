"""The plan of a run, and a class that performs the plan and checks for violations.

A plan contains the settings of a cluster, and actions with their times. The same plan always leads to
the same events. The goal of a search is to violate a property while a bug is enabled.
"""

from collections.abc import Mapping
from copy import copy

import attrs

from raftviz.core.properties.checker import Checker
from raftviz.core.properties.liveness import check_liveness, heal_all
from raftviz.core.properties.properties import (
    LIVENESS,
    PROPERTIES,
    TIMELY_REPLICATION,
    Violation,
)
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.messages import without_message_id
from raftviz.core.sim.actions.types import Action
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Branch
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.world import World, new_history
from raftviz.raft.variants import (
    VARIANTS,
    begins_variant,
    known_variant,
    variant_named,
    variant_rules,
)
from raftviz.raft.variants.variant import Replacement
from raftviz.system.input_errors import check_name

NO_VARIANT = "none"
"""The name that means “no bug”, so that a search tests the correct algorithm."""

VARIANT_SEPARATOR = "+"
"""The separator between the names of several bugs, as in ``no_log_check+no_sessions``."""


ANY_PROPERTY = "any"
"""The name that means “any property” in the goal of a search."""

PROPERTY_NAMES = (ANY_PROPERTY, *(raft_property.name for raft_property in PROPERTIES))
"""The names of all properties that a search can have as its goal."""

SNAPSHOT_RULES = frozenset(
    {"compaction_index", "retains_suffix", "needs_snapshot", "installed_state", "prev_log_term"}
)
"""The rules that matter only if servers take snapshots."""


@attrs.frozen
class SearchGoal:
    """The goal of a search: a run in which the bug ``variant`` violates a property.

    If several bugs are enabled, their names are separated by ``+``. ``own_rules`` are functions
    that the user wrote to replace rules of the algorithm. The keys are the names of the rules.
    """

    variant: str
    property_name: str = ANY_PROPERTY
    own_rules: Mapping[str, Replacement] = attrs.field(factory=dict)

    @classmethod
    def of(cls, variant: str, falls: str = "") -> "SearchGoal":
        """Create the goal of a search. ``variant`` is the name of a bug, or several names separated by ``+``.

        ``falls`` is the name of the property that must be violated. By default, this is the
        property that the bug usually violates. If several bugs are enabled, or if the bug only
        slows the cluster down, the default is any property. Raises ValueError for unknown names,
        and for two bugs in the same rule.
        """
        if ":" not in variant and VARIANT_SEPARATOR not in variant and not known_variant(variant):
            check_name("variant", variant, (NO_VARIANT, *VARIANTS))
        several = [variant_named(name).name for name in cls(variant).variants]
        variant = VARIANT_SEPARATOR.join(several) or NO_VARIANT
        check_name("property", falls or ANY_PROPERTY, PROPERTY_NAMES)
        if len(several) > 1:
            variant_rules(*several)
        if falls or variant == NO_VARIANT or len(several) > 1:
            return cls(variant, falls or ANY_PROPERTY)
        told = variant_named(variant).violates
        return cls(variant, told if told in PROPERTY_NAMES else ANY_PROPERTY)

    @property
    def variants(self) -> tuple[str, ...]:
        """The names of the bugs that are enabled during the search."""
        if self.variant == NO_VARIANT:
            return ()
        names: list[str] = []
        for part in self.variant.split(VARIANT_SEPARATOR):
            # In a written condition, the separator can also be a plus sign.
            if names and ":" in names[-1] and not begins_variant(part):
                names[-1] += VARIANT_SEPARATOR + part
            else:
                names.append(part)
        return tuple(names)

    @property
    def has_snapshots(self) -> bool:
        """Whether servers can take snapshots in this search.

        If the user wrote a rule, servers take no snapshots, so that the rule can assume a complete
        log. Rules about snapshots are an exception.
        """
        return not self.own_rules or not SNAPSHOT_RULES.isdisjoint(self.own_rules)

    @property
    def needs_liveness_check(self) -> bool:
        """Whether the run must end with a check that the cluster still makes progress."""
        return self.property_name in (LIVENESS.name, TIMELY_REPLICATION.name, ANY_PROPERTY)


@attrs.frozen
class PlannedAction:
    """An action and the time at which it is performed, in µs."""

    at_us: int
    act: Action


@attrs.frozen
class Plan:
    """The settings of a cluster, the actions of a run with their times, and the end of the run.

    If ``checks_liveness`` is True, all faults are repaired at the end of the run. The cluster must then
    elect a leader and commit an entry.
    """

    settings: Settings
    steps: tuple[PlannedAction, ...]
    end_us: int
    checks_liveness: bool = False


class PlanRunner:
    """Performs the actions of a run and checks all properties.

    ``goal`` names the property that the search wants to violate. As soon as this happens,
    ``violation`` describes the violation. A violation that names a broken assumption of Raft does not
    count, because it needs no bug.
    """

    def __init__(self, settings: Settings, goal: SearchGoal) -> None:
        self.goal = goal
        self.history = new_history(settings)
        self.history.own_rules = goal.own_rules
        self.checker = Checker(self.history)
        self.world = World.at(self.history, watcher=self.checker)
        self.violation: Violation | None = None
        self.violated: dict[str, tuple[Branch, int]] = {}
        """The violated properties, each with the position of the first violation.

        A position consists of a branch and the number of events before it.
        """
        self.healed_at: tuple[int, int] | None = None
        """When the liveness check repaired all faults: the number of events before, and the time.

        None if this has not happened yet.
        """
        self._seen = 0

    def branch_at_violation(self) -> "PlanRunner":
        """Go back to the latest violation, and return a runner that continues from there in a new branch."""
        branch, count = [*self.violated.values()][-1]
        runner = copy(self)
        runner.violated = dict(self.violated)
        runner.healed_at = None
        runner.world = World.at(
            self.history, branch, count=count, new_branch="again", watcher=self.checker
        )
        runner._seen = len(self.checker.violations)  # noqa: SLF001 - an object of the same class
        return runner

    def wait(self, duration_us: int) -> None:
        """Run the cluster for this duration in µs."""
        self.go_to(self.world.time_us + duration_us)

    def go_to(self, time_us: int) -> None:
        """Run the cluster until this time in µs, including all events at this time."""
        self.world.run_until(time_us)
        self._read_violations()

    def do(self, act: Action) -> None:
        """Perform an action now. Events that are due at the same time happen before the action."""
        self.wait(0)
        if not self.violation:
            perform(self.world, act)
            self._read_violations()

    def check_liveness(self) -> None:
        """Repair all faults, and check that the cluster then elects a leader and commits an entry."""
        self.wait(0)
        if self.violation:
            return
        self.healed_at = len(self.world.branch), self.world.time_us
        heal_all(self.world)
        stuck = check_liveness(self.world)
        self._read_violations()
        if (
            stuck is not None
            and not stuck.assumption
            and not self.violation
            and self.goal.property_name in (ANY_PROPERTY, LIVENESS.name)
        ):
            self.violation = stuck

    def _read_violations(self) -> None:
        violations = self.checker.violations
        wanted = self.goal.property_name
        for violation in violations[self._seen :]:
            if violation.assumption:
                continue
            violated = violation.property
            if self.violation is None and wanted in (ANY_PROPERTY, *violated.all_names):
                self.violation = violation
            self.violated.setdefault(violated.name, (self.world.branch, len(self.world.branch)))
        self._seen = len(violations)

    @property
    def steps(self) -> tuple[PlannedAction, ...]:
        """All actions so far that had an effect."""
        return self._steps(len(self.world.branch))

    def _steps(self, events: int) -> tuple[PlannedAction, ...]:
        return tuple(
            PlannedAction(record.time_us, without_message_id(record.event.act))
            for record in self.world.branch.records(0, events)
            if isinstance(record.event, ActionPerformed) and not record.event.note
        )

    @property
    def plan(self) -> Plan:
        """The settings and the actions of this run up to the violation.

        At the end of a run, a liveness check can repair all faults. These repairs are not included.
        """
        if self.healed_at is not None:
            events, end_us = self.healed_at
        else:
            events = len(self.world.branch)
            end_us = self.violation.time_us if self.violation else self.world.time_us
        steps = self._steps(events)
        return Plan(
            self.history.settings, steps, end_us, checks_liveness=self.healed_at is not None
        )


def run_to_violation(plan: Plan, goal: SearchGoal) -> PlanRunner:
    """Perform the actions of a plan until the property of the goal is violated, or until the plan ends."""
    runner = PlanRunner(plan.settings, goal)
    for step in plan.steps:
        runner.go_to(step.at_us)
        runner.do(step.act)
        if runner.violation:
            return runner
    runner.go_to(plan.end_us)
    if plan.checks_liveness:
        runner.check_liveness()
    return runner
