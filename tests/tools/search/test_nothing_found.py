"""A search without a counterexample never makes an unsafe bug look harmless."""

import pytest

from raftviz.raft.variants import VARIANTS
from raftviz.tools.search.exhaustive.bounds import Bounds
from raftviz.tools.search.exhaustive.search import search_exhaustively
from raftviz.tools.search.results import SearchProgress, stopped
from raftviz.tools.search.run_plan import NO_VARIANT, SearchGoal
from tests.tools.search.search_runner import run_to_end, search_for


def warning(name: str) -> str:
    return f"The “{VARIANTS[name].title}” bug breaks safety"


def test_an_exhaustive_search_with_too_low_bounds_begins_with_a_warning() -> None:
    finding, _ = run_to_end(
        search_exhaustively(SearchGoal.of("commit_any_term"), Bounds(2, 1, 0, 0))
    )
    assert not finding.found
    assert finding.says.startswith(warning("commit_any_term"))


def test_a_random_search_for_another_property_begins_with_a_warning() -> None:
    says = search_for("ack_before_commit", "election_safety", runs=1).says
    assert says.startswith(warning("ack_before_commit"))


@pytest.mark.parametrize("property_name", ["current_reads", "any"])
def test_a_search_without_leases_says_that_the_bug_needs_them(property_name: str) -> None:
    says = search_for("vote_despite_leader", property_name, runs=1).says
    assert says.startswith(f"{warning('vote_despite_leader')} if leaders answer reads with a lease")
    assert "only affects" not in says


@pytest.mark.parametrize("name", VARIANTS)
def test_a_stopped_search_warns_exactly_of_the_unsafe_bugs(name: str) -> None:
    is_unsafe = bool(VARIANTS[name].safety or VARIANTS[name].unsafe_if)
    assert stopped(SearchProgress(), name).says.startswith(warning(name)) is is_unsafe


def test_each_of_several_bugs_has_its_warning() -> None:
    says = stopped(SearchProgress(), "no_log_check+no_sessions").says
    assert warning("no_log_check") in says
    assert warning("no_sessions") in says


def test_the_correct_algorithm_has_no_warning() -> None:
    assert "breaks safety" not in stopped(SearchProgress(), NO_VARIANT).says
