"""Tests that random simulations find each variant without a script for this variant.

Random simulations can therefore also find mistakes for which no script exists.
"""

import attrs
import pytest

from raftviz.core.properties.checker import Checker
from raftviz.core.properties.liveness import check_liveness, heal_all
from raftviz.core.properties.properties import (
    LIVENESS,
    PROPERTIES,
    TIMELY_REPLICATION,
)
from raftviz.core.sim.world import World, new_history
from raftviz.raft.variants import PROGRESS, VARIANTS, Variant
from raftviz.tools.search.random.campaign import random_settings, unexpected_violations
from raftviz.tools.search.random.random_user import RandomUser
from raftviz.tools.search.random.run_generator import generate_run
from raftviz.tools.search.run_plan import SearchGoal
from tests.random_runs import runs

ACTIONS = 150
RUNS = 300
"""The maximum number of simulations. Most variants are found in the first ten simulations."""

KNOWN_SEEDS = {
    "last_index_off_by_one": 2,
    "count_next_index": 2,
    "unconditional_truncate": 2,
    "commit_any_term": 10,
    "no_log_check": 4,
    "boundary_term_lost": 2,
    "vote_never_reset": 2,
    "one_follower_is_enough": 36,
    "hand_over_too_early": 2,
    "several_changes_at_once": 2,
    "change_without_own_entry": 8,
    "removed_too_early": 39,
    "commit_min_log_len": 123,
    "stale_response_accepted": 142,
    "conflict_term_of_leader": 31,
    "votes_counted_not_set": 80,
    "stale_term_accepted": 72,
    "pipeline_unchecked": 6,
    "read_before_own_commit": 165,
    "direct_switch": 1,
    "leader_ignores_higher_term": 10,
    "leader_stays_in_higher_term": 2,
    "snapshot_merged": 11,
    "old_snapshot_installed": 15,
    "snapshot_keeps_conflict": 2,
    "conflict_deletes_uncommitted": 11,
    "commit_index_decreases": 1,
    "rejection_counted_twice": 1,
    "late_response_lowers_term": 6,
    "result_matched_by_index": 25,
}
"""The first seed that finds a bug, if this is not 0. If it no longer does, the test is only slower."""


def first_violated(seed: int, *variants: str) -> str | None:
    """Return the first property that the simulation with this seed violates."""
    history = new_history(attrs.evolve(random_settings(seed), variants=variants))
    checker = Checker(history)
    world = World.at(history, watcher=checker)
    user = RandomUser(world)
    for _ in range(ACTIONS):
        user.visit(1)
        if violations := unexpected_violations(checker):
            return violations[0].property.name
    heal_all(world)
    stuck = check_liveness(world)
    return stuck.property.name if stuck is not None else None


EARLIER_VIOLATIONS = {LIVENESS.name: (TIMELY_REPLICATION.name,)}
"""Properties that a simulation can violate before the check for progress at its end."""

RARE = {
    "read_unconfirmed": 162,
    "read_before_apply": 0,
    "lease_never_ends": 89,
    "session_per_client": 1,
    "vote_saved_before_term": 83,
    "snapshot_clears_log": 33,
    "deposed_forgets_vote": 0,
}
"""Bugs with an effect only in situations that are rare in these simulations, and the seeds of runs that find them.

An old leader answers a read after a long partition, a read arrives directly after a command has failed,
copies of two requests arrive much later, a server crashes between two writes, a snapshot ends before a log,
or a vote request outlasts a leader.
"""

FOUND = [
    variant
    for variant in VARIANTS.values()
    if variant.violates != PROGRESS and variant.name not in RARE
]
"""Variants that violate a property. ``test_progress`` tests the variants that only slow a cluster down."""


@pytest.mark.slow
def test_random_simulations_without_a_variant_violate_no_property() -> None:
    assert [seed for seed in range(runs(3, 500)) if first_violated(seed) is not None] == []


@pytest.mark.slow
@pytest.mark.parametrize("variant", FOUND, ids=[variant.name for variant in FOUND])
def test_random_simulations_find_the_variant(variant: Variant) -> None:
    seeds = (KNOWN_SEEDS.get(variant.name, 0), *range(RUNS))
    found = (first_violated(seed, variant.name) for seed in seeds)
    violated = next((name for name in found if name is not None), None)

    assert violated is not None, f"{RUNS} random simulations did not find {variant.name}"
    if not variant.safety and variant.violates != "commit_quorum":
        assert violated in {variant.violates, *EARLIER_VIOLATIONS.get(variant.violates, ())}


@pytest.mark.parametrize("variant", RARE)
def test_the_search_finds_bugs_that_need_rare_situations(variant: str) -> None:
    goal = SearchGoal.of(variant)
    assert any(generate_run(seed, goal) for seed in (RARE[variant], *range(RUNS)))


@pytest.mark.parametrize("variant", [*VARIANTS.values()], ids=[*VARIANTS])
def test_the_property_that_a_variant_violates_is_checked(variant: Variant) -> None:
    assert variant.violates in {checked.name for checked in PROPERTIES} | {PROGRESS}
