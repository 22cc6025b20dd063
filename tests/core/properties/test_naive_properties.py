"""The checker reports a violation exactly when the naive properties find one."""

import pytest

from raftviz.core.properties import commit_terms, leader_completeness, monotonicity
from tests.core.properties.checker_campaign import (
    BUGS,
    FALSE_ALARM,
    MISS,
    RAFT,
    differences_in,
    played,
)
from tests.core.properties.naive_properties import CHECKS, first_violations

pytestmark = pytest.mark.slow

HISTORIES = {RAFT: 100, "no_log_check": 60}
"""The other rules get 12 histories each."""


def mistakes(bug):
    for seed in range(HISTORIES.get(bug, 12)):
        yield from differences_in(played(bug, seed))


@pytest.mark.parametrize("bug", [RAFT, *BUGS])
def test_the_checker_agrees_with_the_naive_properties(bug):
    assert list(mistakes(bug)) == []


@pytest.mark.parametrize("check", CHECKS)
def test_the_histories_violate_each_naive_property(check):
    bugs = "no_log_check", "leader_deletes_uncommitted", "responses_are_votes", "half_of_votes_wins"
    branches = (played(bug, seed).world.branch for seed in range(12) for bug in bugs)
    assert any(check.__name__ in first_violations(branch) for branch in branches)


def test_the_comparison_finds_a_checker_whose_commit_terms_never_fall(monkeypatch):
    note_again = commit_terms._note_again

    def note_only_rivals(facts, commit):
        entry = commit.value[1]
        known = [it.value[1] for it in commit_terms.commits_at(facts, entry.index)]
        return entry not in known and note_again(facts, commit)

    monkeypatch.setattr(commit_terms, "_note_again", note_only_rivals)
    assert ("leader_completeness", MISS) in mistakes("no_log_check")


def test_the_comparison_finds_a_checker_that_forgets_former_leaders(monkeypatch):
    def running_leaders(context, term):
        return [(it.server, -1) for it in context.leaders() if it.server.current_term > term]

    monkeypatch.setattr(leader_completeness, "_leaders_above", running_leaders)
    assert ("leader_completeness", MISS) in mistakes("no_log_check")


def test_the_comparison_finds_a_checker_that_lets_no_server_delete_a_committed_entry(monkeypatch):
    monkeypatch.setattr(monotonicity, "must_keep", lambda *_: True)
    assert ("committed_entries_kept", FALSE_ALARM) in mistakes(RAFT)
