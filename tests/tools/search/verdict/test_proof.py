"""The proof that a condition says yes only where Raft's rule does."""

import pytest

from raftviz.raft.variants import variant_named
from raftviz.raft.variants.conditions import CONDITION_RULES, WrittenCondition
from raftviz.raft.variants.proofs.stricter_rules import FACTS, only_allows_more, only_refuses_more
from tests.tools.search.verdict.mutations import mutations, shows_harm, small_values


def decides_like_raft(changes):
    return only_refuses_more(changes) and only_allows_more(changes)


@pytest.mark.parametrize(
    "change",
    [
        *(f"{name}: {rule.raft}" for name, rule in CONDITION_RULES.items()),
        "wins: votes >= servers // 2 + 1",
        "wins: 2 * votes > servers",
        "wins: votes > servers / (5 // 2)",
        "wins: votes > servers - votes",
        "wins: votes / servers > 0.5",
        "wins: votes >= (servers + 1) / 2",
        "follows: not term < currentTerm",
        "up_to_date: (lastLogTerm, lastLogIndex) >= (myLastTerm, myLastIndex)",
        "matches: prevLogIndex == 0 or (prevLogIndex <= myLastIndex and myTermAtPrev == prevLogTerm)",
        "commits: copies > servers // 2 and entryTerm >= currentTerm",
    ],
)
def test_another_spelling_of_rafts_rule_decides_like_raft(change):
    assert decides_like_raft([change])


@pytest.mark.parametrize(
    "change",
    [
        "wins: votes == servers",
        "wins: votes >= servers / 2 + 1",
        "wins: votes > 2 * servers // 3",
        "wins: false",
        "follows: term == currentTerm",
        "up_to_date: lastLogTerm >= myLastTerm and lastLogIndex >= myLastIndex",
        "up_to_date: lastLogTerm > myLastTerm",
        "matches: myTermAtPrev == prevLogTerm and prevLogIndex == myLastIndex",
        "commits: copies == servers and entryTerm == currentTerm",
    ],
)
def test_a_stricter_condition_only_refuses_more(change):
    assert (only_refuses_more([change]), decides_like_raft([change])) == (True, False)


@pytest.mark.parametrize(
    "change",
    [
        "wins: votes >= 3",
        "wins: votes >= 1000",
        "wins: votes >= servers / 2",
        "wins: votes >= (servers + 1) // 2",
        "wins: votes > servers / 2 or servers == 1000",
        "wins: votes >= servers - 1",
        "follows: term >= currentTerm - 1",
        "up_to_date: lastLogIndex >= myLastIndex",
        "matches: myTermAtPrev <= prevLogTerm",
        "commits: copies > servers / 2 and myLastTerm == currentTerm",
    ],
)
def test_a_condition_that_says_yes_for_any_other_value_has_no_proof(change):
    assert not only_refuses_more([change])


def test_a_division_by_an_unknown_that_can_be_zero_is_beyond_the_proof():
    assert not only_refuses_more(["wins: servers / votes < 2"])


def test_a_combination_needs_a_proof_for_each_change():
    assert not only_refuses_more(["wins: votes == servers", "commit_any_term"])


@pytest.mark.long
def test_each_proof_agrees_with_all_small_values():
    proven = [
        variant_named(change).condition for change in mutations() if only_refuses_more([change])
    ]
    assert len(proven) > 50
    for name, rule in CONDITION_RULES.items():
        raft, *facts = (WrittenCondition.parse(name, text) for text in (rule.raft, *FACTS[name]))
        refused = [
            values
            for values in small_values(name)
            if all(fact.holds(values) for fact in facts) and not raft.holds(values)
        ]
        assert [c.text for c in proven if c.rule == name and any(map(c.holds, refused))] == []


@pytest.mark.long
def test_no_mutation_with_a_proof_shows_harm_in_the_random_search():
    proven = [change for change in mutations() if only_refuses_more([change])]
    harmful = [c for n, c in enumerate(proven) if shows_harm(c, range(2 * n, 2 * n + 2))]
    assert harmful == []


@pytest.mark.slow
@pytest.mark.parametrize("change", ["wins: votes >= 1", "up_to_date: true"])
def test_the_random_search_shows_the_harm_of_an_unsafe_condition(change):
    assert shows_harm(change, range(200))
