"""Tests of the exhaustive search: its number of states, its violations and its optimizations."""

import random
from itertools import permutations

import attrs
import pytest

from raftviz.core.properties.checker import Checker
from raftviz.core.properties.properties import LIVENESS, NO_PANIC
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.scenario.runner import ScenarioRunner
from raftviz.raft.cluster import Options
from raftviz.raft.server import Candidate
from raftviz.raft.variants import variant_rules
from raftviz.tools.search.exhaustive import transition_table as stations
from raftviz.tools.search.exhaustive.bounds import (
    Bounds,
    BoundsError,
    bounds_from,
    default_bounds,
    estimate,
)
from raftviz.tools.search.exhaustive.breadth_first_search import ExhaustiveSearch, SearchResult
from raftviz.tools.search.exhaustive.counterexample import (
    TraceStep,
    actions_to_violation,
    plan_of,
    replay_trace,
    settings_without_timeouts,
    trace_steps,
)
from raftviz.tools.search.exhaustive.coverage import CoverageGoal
from raftviz.tools.search.exhaustive.search import CHECKED_ONLY, NONE_EXISTS, search_exhaustively
from raftviz.tools.search.exhaustive.server_state import key_of
from raftviz.tools.search.results import Search, SearchFinding, SearchProgress, run_search
from raftviz.tools.search.run_plan import (
    ANY_PROPERTY,
    NO_VARIANT,
    VARIANT_SEPARATOR,
    SearchGoal,
    run_to_violation,
)
from tests.random_runs import runs


def finding_of(search: Search) -> SearchFinding:
    return run_search(search, lambda _: None)


def result_of(search: ExhaustiveSearch) -> SearchResult:
    return run_search(search.searching(), lambda _: None)


# Number of states


@pytest.mark.parametrize(
    ("bounds", "level"),
    [
        (Bounds(1, 2, 1, 1), SearchProgress(states=8, steps=7, depth=4)),
        (Bounds(3, 1, 0, 0), SearchProgress(states=18, steps=33, depth=6)),
        (Bounds(3, 1, 1, 0), SearchProgress(states=317, steps=964, depth=12)),
        (Bounds(3, 1, 1, 1), SearchProgress(states=1154, steps=4729, depth=13)),
    ],
)
def test_the_number_of_states_is_unchanged(bounds: Bounds, level: SearchProgress) -> None:
    assert result_of(ExhaustiveSearch(bounds)).level == level


@pytest.mark.slow
@pytest.mark.parametrize("bounds", [Bounds(3, 1, 1, 0), Bounds(4, 1, 0, 1), Bounds(2, 2, 1, 1)])
def test_symmetry_reduction_omits_only_states_that_differ_in_server_names(
    bounds: Bounds,
) -> None:
    search, under_all_names = ExhaustiveSearch(bounds), ExhaustiveSearch(bounds, symmetric=False)
    result_of(search)
    result_of(under_all_names)
    orders = [*permutations(range(bounds.servers))]
    stood_for = sum(
        len({search.in_order(state[:-1], state[-1], order) for order in orders})
        for state in search.states
    )
    assert stood_for == len(under_all_names.states)


@pytest.mark.slow
@pytest.mark.parametrize("bounds", [Bounds(3, 1, 1, 0), Bounds(2, 2, 1, 1)])
def test_sending_messages_immediately_omits_no_server_state(
    bounds: Bounds,
) -> None:
    def servers(at_once: bool) -> set[tuple[object, ...]]:
        search = ExhaustiveSearch(bounds, at_once=at_once, symmetric=False)
        result_of(search)
        return {
            (
                *(key_of(search.stations.site_of(node)) for node in state[:-1]),
                search._pasts[state[-1]],
            )
            for state in search.states
        }

    assert servers(at_once=True) == servers(at_once=False)


@pytest.mark.slow
@pytest.mark.parametrize("bounds", [Bounds(3, 1, 1, 0), Bounds(2, 2, 1, 1)])
def test_discarding_messages_without_effect_omits_no_server_state(
    bounds: Bounds, monkeypatch: pytest.MonkeyPatch
) -> None:
    def servers() -> set[tuple[object, ...]]:
        search = ExhaustiveSearch(bounds, symmetric=False)
        result_of(search)
        return {
            (
                *(key_of(search.stations.site_of(node)) for node in state[:-1]),
                search._pasts[state[-1]],
            )
            for state in search.states
        }

    without = servers()
    monkeypatch.setattr(stations, "is_without_effect", lambda *_: False)
    assert servers() == without


# Search without variants


@pytest.mark.long
@pytest.mark.parametrize(
    "bounds", [Bounds(3, 1, 1, 2), Bounds(2, 3, 1, 1), Bounds(4, 1, 1, 0), Bounds(3, 3, 0, 0)]
)
def test_the_exhaustive_search_finds_no_violation_without_variants(bounds: Bounds) -> None:
    reached = result_of(ExhaustiveSearch(bounds))
    assert reached.complete
    assert not reached.broken


@pytest.mark.slow
def test_a_search_without_violation_reports_its_bounds_and_the_situations_it_reached() -> None:
    finding = finding_of(search_exhaustively(SearchGoal.of(NO_VARIANT), Bounds(2, 3, 1, 1)))
    assert not finding.found
    assert finding.says.startswith(f"{NONE_EXISTS}: 2 servers, 3 terms, 1 command, 1 crash.")
    assert " 2,111 " in finding.says
    met, missed = finding.says.split("Situations the search never reached: ")
    assert missed == f"{CoverageGoal.TWO_LEADERS}; {CoverageGoal.TRUNCATED}."
    assert all(what in met for what in CoverageGoal if what not in missed)


@pytest.mark.slow
def test_a_search_with_three_servers_reaches_two_leaders_at_the_same_time() -> None:
    finding = finding_of(search_exhaustively(SearchGoal.of(NO_VARIANT), Bounds(3, 2, 0, 0)))
    met, _ = finding.says.split("Situations the search never reached: ")
    assert CoverageGoal.TWO_LEADERS in met


@pytest.mark.slow
def test_a_search_for_one_property_names_this_property_in_its_result() -> None:
    bounds, options = default_bounds(("stale_term_accepted",))
    goal = SearchGoal.of("stale_term_accepted")
    kept = finding_of(search_exhaustively(goal, bounds, options, most_states=300))
    assert CHECKED_ONLY.format("State Machine Safety") in kept.says
    other = finding_of(
        search_exhaustively(SearchGoal.of("stale_term_accepted", ANY_PROPERTY), bounds, options)
    )
    assert other.property == "commit_quorum"


def test_a_search_stopped_by_its_limit_does_not_claim_safety() -> None:
    finding = finding_of(
        search_exhaustively(SearchGoal.of(NO_VARIANT), Bounds(3, 2, 1, 0), most_states=200)
    )
    assert not finding.found
    assert "so they may contain violations" in finding.says


def test_a_search_reports_its_progress_and_ends_when_it_is_closed() -> None:
    search = search_exhaustively(SearchGoal.of(NO_VARIANT), Bounds(3, 2, 1, 1))
    reports = [next(search) for _ in range(6)]
    assert [report.states for report in reports] == sorted(report.states for report in reports)
    assert reports[-1].depth > reports[0].depth
    search.close()
    with pytest.raises(StopIteration):
        next(search)


class RandomPath:
    """A random path through the states of the search, replayed in the simulator."""

    def __init__(self, seed: int, bounds: Bounds, *variants: str) -> None:
        options = Options(no_op=seed % 2 == 0, pipeline=1 + seed % 3)
        search = ExhaustiveSearch(bounds, variant_rules(*variants), options)
        chance = random.Random(seed)
        self.violated: set[str] = set()
        legs: list[TraceStep] = []
        nodes, past = search.begin()
        for _ in range(50):
            here = [*search.next_of(nodes, past)]
            if not here or NO_PANIC.name in self.violated:
                break
            taken = chance.choice(here)
            legs += trace_steps(search, nodes, taken)
            self.violated |= {*taken.broken}
            nodes, past = taken.nodes, taken.past
        self.sites = [search.stations.site_of(node) for node in nodes]
        # No single action violates liveness, so the replay does not stop early.
        goal = SearchGoal(VARIANT_SEPARATOR.join(variants) or NO_VARIANT, LIVENESS.name)
        runner = replay_trace(
            settings_without_timeouts(len(legs), bounds, options, variants), goal, legs
        )
        assert runner is not None
        self.stage = runner


@pytest.mark.parametrize("seed", range(runs(4, 200)))
def test_the_exhaustive_search_reaches_the_same_server_states_as_the_simulator(seed: int) -> None:
    path = RandomPath(seed, Bounds(3, 3, 3, 2))
    assert not path.violated
    for site in path.sites:
        host = path.stage.world.hosts[site.server.id]
        assert host.disk.durable == site.durable
        assert (host.server.log, host.server.current_term) == (
            site.server.log,
            site.server.current_term,
        )
        if host.is_up:
            role = host.server.role
            # The search does not store which servers denied their votes.
            shown = Candidate(role.granted) if isinstance(role, Candidate) else role
            assert host.server.with_role(shown) == site.server


@pytest.mark.long
@pytest.mark.parametrize(
    ("name", "seed"),
    [
        ("match_is_current_len", 2),
        ("stale_term_accepted", 246),
        ("unconditional_truncate", 3),
        ("vote_not_persisted", 0),
        ("log_not_persisted", 2),
        ("vote_reset_in_term", 5),
        ("next_index_is_len", 2),
        ("no_sessions", 4),
        ("corrupt_state_ignored", 7),
        ("commit_any_term", 10),
    ],
)
def test_the_exhaustive_search_finds_the_same_violations_as_the_simulator(
    name: str, seed: int
) -> None:
    for number in range(seed, seed + runs(1, 200)):
        path = RandomPath(number, Bounds(3 + number % 2, 4, 3, 3), name)
        violations = path.stage.checker.violations
        assert path.violated == {violation.property.name for violation in violations}


# Search with variants

FOUND_VARIANTS = (
    "vote_not_persisted",
    "log_not_persisted",
    "no_log_check",
    "votes_counted_not_set",
    "half_of_votes_wins",
    "vote_reset_in_term",
    "leader_stays_in_higher_term",
    "next_index_is_len",
    "ack_before_commit",
    "even_majority",
    "caller_supplies_term",
    *runs((), ("count_next_index",)),  # takes several seconds
)


@pytest.mark.long
@pytest.mark.parametrize("name", FOUND_VARIANTS)
def test_the_violation_of_a_variant_is_found_and_occurs_in_the_simulator(name: str) -> None:
    goal = SearchGoal.of(name)
    finding = finding_of(search_exhaustively(goal, *default_bounds((name,))))
    assert finding.found
    assert finding.property == goal.property_name
    player = ScenarioRunner(parse_scenario(finding.session))
    checker = Checker(player.history)
    player.watch(checker)
    player.play()
    branches = {violation.branch for violation in checker.violations}
    assert goal.property_name in {violation.property.name for violation in checker.violations}
    assert branches == {0}, "the branch without the variant has a violation"
    assert not player.failures


@pytest.mark.slow
@pytest.mark.parametrize("name", ["vote_not_persisted", "votes_counted_not_set", "no_log_check"])
def test_each_action_of_a_counterexample_is_necessary(name: str) -> None:
    goal, (bounds, options) = SearchGoal.of(name), default_bounds((name,))
    search = ExhaustiveSearch(
        bounds, variant_rules(name), options, wanted=frozenset({goal.property_name})
    )
    plan = plan_of(actions_to_violation(search, result_of(search)), bounds, options, goal)
    assert run_to_violation(plan, goal).violation is not None
    for number in range(len(plan.steps)):
        fewer = attrs.evolve(plan, steps=plan.steps[:number] + plan.steps[number + 1 :])
        assert run_to_violation(fewer, goal).violation is None


# Bad input


@pytest.mark.parametrize(
    ("bounds", "why"),
    [
        (Bounds(servers=6), "the number of servers must be between 1 and 5, not 6"),
        (Bounds(terms=0), "the number of terms must be between 1 and 6, not 0"),
        (Bounds(crashes=-1), "the number of crashes must be between 0 and 6, not -1"),
        (Bounds(3, 4, 3, 1), "about 3,000,000,000,000 states (about 7 years)"),
    ],
)
def test_invalid_and_too_high_bounds_are_rejected_with_a_reason(bounds: Bounds, why: str) -> None:
    with pytest.raises(BoundsError) as refused:
        search_exhaustively(SearchGoal.of(NO_VARIANT), bounds)
    assert why in str(refused.value)


@pytest.mark.parametrize(
    ("text", "why"),
    [
        ("tarms=2", "unknown bound “tarms”. Did you mean “terms”?"),
        ("terms=two", "expected a number after “terms=”, such as “terms=2”"),
        ("servers=99", "the number of servers must be between 1 and 5, not 99"),
    ],
)
def test_invalid_text_for_bounds_is_rejected_with_a_reason(text: str, why: str) -> None:
    with pytest.raises(BoundsError) as refused:
        bounds_from(text, Bounds())
    assert str(refused.value) == why


def test_bounds_that_the_text_does_not_name_keep_their_values() -> None:
    assert bounds_from("terms=3, crashes=0", Bounds(3, 2, 1, 1)) == Bounds(3, 3, 1, 0)


@pytest.mark.parametrize(
    ("name", "why"),
    [
        ("compact_uncommitted", "doesn't simulate snapshots"),
        ("last_index_off_by_one", "can't check “Liveness"),
    ],
)
def test_variants_that_the_exhaustive_search_cannot_find_are_rejected(name: str, why: str) -> None:
    with pytest.raises(BoundsError, match=why):
        search_exhaustively(SearchGoal.of(name), Bounds())


@pytest.mark.parametrize(
    ("bounds", "states"),
    [
        (Bounds(3, 1, 1, 1), 1_154),
        (Bounds(3, 2, 1, 1), 77_026),
        (Bounds(3, 1, 2, 0), 42_051),
        (Bounds(3, 3, 1, 0), 393_723),
        (Bounds(5, 1, 1, 0), 44_062),
        (Bounds(4, 2, 0, 0), 1_457),
        (Bounds(2, 3, 2, 2), 56_530),
    ],
)
def test_the_estimated_number_of_states_is_correct_within_a_factor_of_3(
    bounds: Bounds, states: int
) -> None:
    assert states / 3 < estimate(bounds) < states * 3


@pytest.mark.slow
def test_an_old_entry_below_a_confirmed_new_one_may_be_committed():
    goal = SearchGoal.of("commits_one_entry", "commit_quorum")
    assert not finding_of(search_exhaustively(goal, Bounds(2, 2, 2, 1), Options(no_op=False))).found
