"""A small part of the campaign against the stored verdicts, and tests that it can find a wrong verdict."""

import pytest

from tests.tools.search.verdict import claim_campaign as campaign


@pytest.mark.parametrize("change", campaign.SAFE)
def test_a_safe_rule_does_only_the_harm_that_its_verdict_names(change):
    for simulate in (campaign.lease_race, campaign.moves_with_members):
        run = simulate(change, 21)
        assert not campaign.does_harm(run) or campaign.is_excepted(change, run)


@pytest.mark.parametrize("change", campaign.NOT_STUCK)
def test_a_rule_that_is_not_stuck_commits_whichever_minority_is_down(change):
    assert [*campaign.blocking_minorities(change, 21)] == []


@pytest.mark.parametrize(
    ("simulate", "change", "seed"),
    [
        (campaign.random_run, "no_log_check", 4),
        (campaign.lease_race, "term_not_saved_alone", 11),
        (campaign.moves_with_members, "even_majority", 16),
    ],
)
def test_each_kind_of_run_can_find_harm(simulate, change, seed):
    assert campaign.does_harm(simulate(change, seed))


def test_a_change_of_members_counts_even_if_a_later_leader_has_deleted_it():
    assert campaign.is_excepted("even_majority", campaign.moves_with_members("even_majority", 16))


@pytest.mark.slow
def test_the_campaign_finds_the_minority_that_blocks_a_rule():
    assert [*campaign.blocking_minorities("votes_one_by_one", 0)] == [(1,)]
