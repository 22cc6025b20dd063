"""Run an exhaustive search, and report its progress and its result."""

import time
from collections.abc import Callable, Iterator

import attrs

from raftviz.core.properties.properties import (
    EXACTLY_ONCE_EXECUTION,
    LINEARIZABILITY,
    OVER_TIME,
    PROPERTIES,
)
from raftviz.raft.cluster import Options
from raftviz.raft.variants import rules_with, variant_named
from raftviz.system.plurals import counted
from raftviz.tools.search.counterexample_session import finding_of
from raftviz.tools.search.exhaustive.bounds import (
    MOST_STATES,
    PLAIN,
    Bounds,
    BoundsError,
    check_feasible,
)
from raftviz.tools.search.exhaustive.breadth_first_search import ExhaustiveSearch, SearchResult
from raftviz.tools.search.exhaustive.counterexample import actions_to_violation, plan_of
from raftviz.tools.search.exhaustive.coverage import CoverageGoal
from raftviz.tools.search.results import SHRINKING, Search, nothing_found
from raftviz.tools.search.run_plan import ANY_PROPERTY, SNAPSHOT_RULES, SearchGoal

CHECKED_ONLY = "The search only checked {}."

NONE_EXISTS = "There are no violations within these bounds"

_TITLES = {raft_property.name: raft_property.title for raft_property in PROPERTIES}

_UNTESTED_RULES = {
    "snapshots": SNAPSHOT_RULES,
    "crashes between two disk writes": {"first_write"},
    "refused votes": {"has_won"},
    "failing commands": {"applied_after_failure"},
    "client retries": {"execute"},
    "PreVote": {"answers_pre_vote"},
    "CheckQuorum": {"hears_from_leader", "keeps_leading", "vote_after_lost_quorum"},
    "leadership transfers": {"may_take_over"},
    "membership changes": {
        "may_start_election",
        "may_change_members",
        "next_configuration",
        "has_caught_up",
    },
    "reads that skip the log": {"read_index", "read_is_ready", "confirmed_round"},
    "leases": {"lease_is_valid"},
}
"""The parts of Raft that an exhaustive search does not simulate, with the rules that it therefore cannot test."""


def search_exhaustively(
    goal: SearchGoal,
    bounds: Bounds,
    options: Options = PLAIN,
    *,
    most_states: int = MOST_STATES,
    clock: Callable[[], float] = time.monotonic,
) -> Search:
    """Explore all states within ``bounds`` until a state violates the property of ``goal``.

    Raises BoundsError if an exhaustive search cannot test the bug or the property. If no bug is
    enabled, also raise BoundsError if there are too many states. With a bug, the search usually
    finds a violation before it has explored all states.
    """
    bounds.check()
    _check(goal)
    if not goal.variants:
        check_feasible(bounds, options)
    wanted = frozenset(_TITLES if goal.property_name == ANY_PROPERTY else {goal.property_name})
    search = ExhaustiveSearch(
        bounds,
        rules_with(goal.variants),
        options,
        wanted=wanted,
        most_states=most_states,
    )
    return _searching(search, goal, bounds, options, clock)


def _check(goal: SearchGoal) -> None:
    unchecked = (*OVER_TIME, EXACTLY_ONCE_EXECUTION, LINEARIZABILITY)
    if goal.property_name in (raft_property.name for raft_property in unchecked):
        title = _TITLES[goal.property_name]
        raise BoundsError(
            f"an exhaustive search can't check “{title}”. Use the random search instead."
        )
    for name in goal.variants:
        for missing, rules in _UNTESTED_RULES.items():
            if variant_named(name).rule in rules:
                raise BoundsError(
                    f"an exhaustive search doesn't simulate {missing}, so it can't test the {name} bug. Use "
                    "the random search instead."
                )


def _searching(
    search: ExhaustiveSearch,
    goal: SearchGoal,
    bounds: Bounds,
    options: Options,
    clock: Callable[[], float],
) -> Search:
    began = clock()
    reached = yield from search.searching()
    level = reached.level
    if reached.broken:
        yield attrs.evolve(level, phase=SHRINKING)
        plan = plan_of(actions_to_violation(search, reached), bounds, options, goal)
        looked = f" The search explored {counted(level.states, 'state')}."
        return finding_of(plan, goal, level, clock() - began, more=looked)
    return attrs.evolve(
        nothing_found(goal.variant, " ".join(_coverage_text(goal, bounds, reached))),
        seconds=round(clock() - began, 3),
        states=level.states,
        depth=level.depth,
    )


def _coverage_text(goal: SearchGoal, bounds: Bounds, reached: SearchResult) -> Iterator[str]:
    level = reached.level
    if reached.complete:
        yield (
            f"{NONE_EXISTS}: {bounds.words}. That covers any number of delayed, lost, and duplicated messages. "
            f"The search explored all {counted(level.states, 'state')}, up to {counted(level.depth, 'step')} "
            "from the start."
        )
    else:
        yield (
            f"No violation was found in the first {counted(level.states, 'state')}, up to "
            f"{counted(level.depth, 'step')} from the start. The search didn't reach the other states within "
            f"these bounds ({bounds.words}), so they may contain violations."
        )
    if goal.variants:
        yield "Try higher bounds or the random search."
    if goal.property_name != ANY_PROPERTY:
        yield CHECKED_ONLY.format(_TITLES[goal.property_name])
    for when, is_reached in (("reached", True), ("never reached", False)):
        if some := [
            situation
            for situation in CoverageGoal
            if (situation in reached.sometimes) is is_reached
        ]:
            yield f"Situations the search {when}: {'; '.join(some)}."
