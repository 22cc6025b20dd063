"""Tests that variants violate a property or slow the cluster down in a simulated cluster.

Each test plays a scenario with and without the variant. The scenarios show all variants that slow the
cluster down, and the variants for which ``broken_variants.json`` has no script.
"""

import pytest

from raftviz.core.properties.checker import Checker
from raftviz.core.properties.properties import OVER_TIME
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.scenario.runner import ScenarioRunner
from raftviz.raft.variants import VARIANTS
from tests.raft.variants.variant_scenarios import CASES, VIOLATIONS, WITH_LEADER, Case, elections

each_case = pytest.mark.parametrize("case", CASES, ids=[case.variant for case in CASES])


def play(case: Case, *, with_variant: bool) -> tuple[ScenarioRunner, Checker]:
    text = case.scenario
    if with_variant:
        head, _, rest = text.partition("\n")
        text = f"{head}\nvariant {case.variant}\n{rest}"
    player = ScenarioRunner(parse_scenario(f"raft 1\n{text}"))
    checker = Checker(player.history)
    player.watch(checker)
    player.play()
    return player, checker


@each_case
def test_without_the_variant_the_cluster_is_fast(case: Case) -> None:
    assert case.measure(play(case, with_variant=False)[0]) <= case.without_variant


@each_case
def test_with_the_variant_the_cluster_is_slow(case: Case) -> None:
    assert case.measure(play(case, with_variant=True)[0]) >= case.with_variant


@pytest.mark.parametrize("name", VIOLATIONS)
def test_only_the_variant_violates_its_property(name: str) -> None:
    case = Case(name, VIOLATIONS[name], elections, 0, 0)
    violated = {v.property.name for v in play(case, with_variant=True)[1].violations}

    assert VARIANTS[name].violates in violated
    assert play(case, with_variant=False)[1].violations == []


TWO_CHANGES = f"""cluster 5 members=4 latency=10ms disk=0 election_timeout=5s..20s
{WITH_LEADER}latency 40ms on S1 <-> S5
members S1 S2 S3 S4 S5
until S4.commit_index == 2
partition S1 S5 | S2 S3 S4
until S5.last_log_index == 3
crash S1
run 5s
timeout S2
run 12ms
cut S2 -> S4
until leader == S2
members S2 S3 S4
run 60ms
partition S1 S4 S5 | S2 S3
restart S1
timeout S1
run 50ms
timeout S1
run 150ms"""
"""The example with which the bug in changes of the members was explained in 2015.

S1 adds S5, but only S1 and S5 have this entry. S2 removes S1 and commits this change with S3. Then S1, S4
and S5 are a majority of the five servers that S1 knows, so they elect S1.
"""


def test_a_leader_without_an_own_entry_can_lose_a_committed_membership_change() -> None:
    case = Case("change_without_own_entry", TWO_CHANGES, elections, 0, 0)
    correct, incorrect = (play(case, with_variant=enabled)[1] for enabled in (False, True))
    assert correct.violations == []
    assert "leader_completeness" in {violation.property.name for violation in incorrect.violations}


@each_case
def test_a_variant_that_only_slows_the_cluster_down_violates_no_safety_property(case: Case) -> None:
    violated = {v.property.name for v in play(case, with_variant=True)[1].violations}

    assert violated <= {"no_panic", *(raft_property.name for raft_property in OVER_TIME)}


UNSAFE_IF = {
    # S1 and S4 are half of the new members. S2 and S3 are a majority of the old ones.
    "even_majority": (
        (
            f"cluster 4 members=3 latency=10ms\n{WITH_LEADER}latency 40ms on S1 <-> S4\nmembers S1 S2 S3 S4\n"
            "until S1.last_log_index == 3\npartition S1 S4\nrun 2s"
        ),
        "leader_completeness",
    ),
    # S3 helps to elect S2 while the lease of S1 is still valid.
    "vote_despite_leader": (
        (
            f"cluster 3 reads=lease latency=2ms\n{WITH_LEADER}partition S1\ntimeout S2\nrun 20ms\n"
            "request x=1 to S2\nrun 20ms\nrequest get x to S1 from C2\nrun 20ms"
        ),
        "current_reads",
    ),
}
"""For the variants that break safety only under a condition, a scenario and the violated property."""


@pytest.mark.parametrize("name", [name for name in VARIANTS if VARIANTS[name].unsafe_if])
def test_a_variant_breaks_safety_under_its_stated_condition(name: str) -> None:
    scenario, violated = UNSAFE_IF[name]
    case = Case(name, scenario, elections, 0, 0)
    correct, incorrect = (play(case, with_variant=enabled)[1] for enabled in (False, True))
    assert correct.violations == []
    assert violated in {violation.property.name for violation in incorrect.violations}


def test_even_majority_also_breaks_safety_between_two_odd_sizes_and_says_so() -> None:
    scenario = (
        f"cluster 5 members=3 latency=10ms\n{WITH_LEADER}latency 40ms on S1 <-> S4\nlatency 40ms on S1 <-> S5\n"
        "members S1 S2 S3 S4 S5\nuntil S1.last_log_index == 3\npartition S1 S4 S5\nrun 2s"
    )
    _, checker = play(Case("even_majority", scenario, elections, 0, 0), with_variant=True)
    assert "leader_completeness" in {violation.property.name for violation in checker.violations}
    assert "wrong even with 3 or 5 servers" in " ".join(
        VARIANTS["even_majority"].explanation.split()
    )


def test_each_variant_that_slows_the_cluster_down_has_a_case() -> None:
    assert {case.variant for case in CASES} == {v.name for v in VARIANTS.values() if v.slowdown}
