"""Tests of the verdicts on written conditions and on combinations."""

from typing import NoReturn

import pytest

from raftviz.core.explain.event_words.bug_text import title_of
from raftviz.raft.variants.variant import Extension
from raftviz.system.generators import result_of
from raftviz.tools.search.verdict import judge as judging
from raftviz.tools.search.verdict.exploration import SearchLimits
from raftviz.tools.search.verdict.model import Liveness, Safety, Verdict


def verdict_on(*changes: str, servers: int | None = None) -> Verdict:
    return result_of(judging.judge(changes, servers))


@pytest.fixture
def without_search_for_harm(monkeypatch: pytest.MonkeyPatch) -> None:
    def fail(*_: object) -> NoReturn:
        pytest.fail("the verdict has waited for a search")

    monkeypatch.setattr(judging, "find_harm", fail)


@pytest.fixture
def fruitless_searches(monkeypatch: pytest.MonkeyPatch) -> None:
    def search(*_: object):
        yield
        return SearchLimits((3, 6), 5, 4, 1234)

    monkeypatch.setattr(judging, "find_harm", search)
    monkeypatch.setattr(judging, "find_stuck", search)


@pytest.mark.usefixtures("without_search_for_harm")
@pytest.mark.parametrize("changes", [(), ("wins: 2 * votes > servers",)])
def test_rafts_own_rules_are_safe_with_unchanged_progress(changes: tuple[str, ...]) -> None:
    verdict = verdict_on(*changes)
    assert (verdict.safety, verdict.progress) == (Safety.SAFE, Liveness.UNCHANGED)


@pytest.mark.usefixtures("without_search_for_harm")
def test_a_condition_that_refuses_more_is_safe_but_can_be_stuck() -> None:
    verdict = verdict_on("wins: votes > servers")
    assert (verdict.safety, verdict.progress) == (Safety.SAFE, Liveness.STUCK)
    assert verdict.headline == "Safe, but stuck: no server wins an election."
    assert verdict.story.moves


@pytest.mark.slow
def test_a_condition_that_holds_for_five_servers_is_unsafe_with_six() -> None:
    verdict = verdict_on("wins: votes >= 3")
    assert verdict.safety is Safety.UNSAFE
    assert "cluster 6" in verdict.story.setup


@pytest.mark.usefixtures("fruitless_searches")
def test_a_search_that_ends_proves_neither_safety_nor_progress() -> None:
    verdict = verdict_on("follows: term >= currentTerm - 1")
    assert (verdict.safety, verdict.progress) == (Safety.UNKNOWN, Liveness.UNKNOWN)
    assert "1,234" in verdict.reason


@pytest.mark.usefixtures("fruitless_searches")
def test_two_changes_that_are_each_safe_are_not_called_safe_together() -> None:
    changes = ("no_no_op", "same_timeout_again")
    assert {verdict_on(change).safety for change in changes} == {Safety.SAFE}
    assert verdict_on(*changes).safety is Safety.UNKNOWN


@pytest.mark.usefixtures("without_search_for_harm")
def test_a_combination_first_tries_the_story_of_its_bug() -> None:
    verdict = verdict_on("read_unconfirmed", "same_timeout_again")
    assert verdict.safety is Safety.UNSAFE
    assert "variant same_timeout_again" in verdict.story.scenario


@pytest.mark.usefixtures("fruitless_searches")
def test_the_story_of_a_bug_does_not_count_if_another_change_prevents_its_harm() -> None:
    assert verdict_on("no_log_check", "wins: votes > servers").safety is Safety.UNKNOWN


def test_a_bug_that_is_unsafe_only_under_a_condition_says_so() -> None:
    assert verdict_on("even_majority").headline.startswith(
        "Safe with fixed membership. Unsafe if the members change"
    )


def test_the_order_and_the_spelling_of_changes_do_not_matter() -> None:
    typed = judging.checked_changes(["wins:votes>=3", "no_log_check", "no_log_check"])
    assert typed == judging.checked_changes(["no_log_check", "wins: votes >= 3"])


@pytest.mark.usefixtures("without_search_for_harm")
@pytest.mark.parametrize("change", ["direct_switch", "read_unconfirmed", "lease_never_ends"])
def test_a_bug_in_an_extension_is_unsafe_but_not_for_figure_2(change: str) -> None:
    printed = verdict_on(change).as_json()
    assert (printed["basic_safety"], printed["safety"]) == ("safe", "unsafe")
    assert [answer["moves"] for answer in printed["extensions"].values()] == [printed["moves"]]


def test_a_combination_names_the_extension_and_blames_only_the_harmful_change() -> None:
    (answer,) = verdict_on("vote_despite_leader", "always_saves").extensions
    assert answer.extension is Extension.LEASES
    assert title_of("always_saves") not in answer.reason


@pytest.mark.slow
def test_a_bug_in_an_extension_does_not_hide_the_harm_of_another_change() -> None:
    verdict = verdict_on("read_unconfirmed", "up_to_date: lastLogIndex + 1 >= myLastIndex")
    assert verdict.basic.safety is Safety.UNSAFE
    assert "reads=" not in verdict.story.setup


@pytest.mark.slow
@pytest.mark.usefixtures("fruitless_searches")
@pytest.mark.parametrize(
    ("condition", "servers"),
    [
        ("copies >= servers", None),
        ("copies > 2 and currentTerm - entryTerm < 2", 5),
        ("copies == 5 or (copies >= 3 and entryTerm == currentTerm)", 5),
    ],
)
def test_a_condition_that_implies_an_argued_one_is_safe_only_on_its_terms(condition, servers):
    verdict = verdict_on(f"commits: {condition}", servers=servers)
    assert verdict.basic.safety is Safety.SAFE
    assert [answer.extension for answer in verdict.extensions] == [Extension.MEMBERS]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("change", "servers"),
    [
        ("commit_any_term", 5),
        ("no_sessions", 7),
        ("lease_never_ends", 5),
        ("wins: votes >= 9", 21),
        ("up_to_date: lastLogIndex + 1 > myLastIndex", 9),
    ],
)
def test_the_story_for_one_size_has_this_size(change: str, servers: int) -> None:
    verdict = verdict_on(change, servers=servers)
    assert (verdict.safety, verdict.story.servers) == (Safety.UNSAFE, servers)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("change", "cause"),
    [
        ("wins: votes + 1 > servers", "gets 2 of 3 votes"),
        ("commits: copies + 1 > servers", "is on 2 of 3 servers"),
        ("up_to_date: lastLogTerm > myLastTerm", "a candidate with an empty log"),
        ("follows: currentTerm < term", "reject the leader"),
        ("matches: false", "reject the leader's entries"),
    ],
)
def test_a_stuck_condition_says_what_it_refuses(change: str, cause: str) -> None:
    assert cause in verdict_on(change).basic.reason


@pytest.mark.slow
def test_a_verdict_first_says_that_whole_number_division_decides_differently() -> None:
    verdict = verdict_on("wins: votes >= (servers+1)/2")
    assert (verdict.safety, verdict.rounded.safety) == (Safety.SAFE, Safety.UNSAFE)
    assert verdict.rounded.headline in verdict.division_note
    assert verdict.as_json()["reason"].startswith(verdict.division_note)


def test_another_spelling_of_the_previous_term_is_safe_with_all_extensions():
    verdict = verdict_on("commits: 2 * copies > servers and currentTerm - entryTerm < 2")
    assert verdict.safety is Safety.SAFE


def test_a_stuck_headline_names_the_option_that_its_story_needs() -> None:
    assert "with PreVote" in verdict_on("term_of_response_ignored").headline
