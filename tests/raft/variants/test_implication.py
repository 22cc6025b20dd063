"""Proofs about conditions with functions, remainders and choices."""

from itertools import permutations
from random import Random

import pytest

from raftviz.raft.variants import WrittenCondition
from raftviz.raft.variants.proofs.stricter_rules import implies_condition, rafts_condition

FORMS = (
    "min({}, {})", "max({}, {})", "abs({} - {})", "int(({} - {}) / 2)", "ceil({} / 3)", "floor({})",
    "(({} - {}) % 3)", "({} + {})", "({} / 2)", "({} / servers)", "({} if servers > 3 else {})",
)  # fmt: skip
VALUES = [(votes, servers) for servers in range(1, 13) for votes in range(servers + 1)]


def random_number(chance, depth):
    if not depth:
        return chance.choice(("votes", "servers", "majority", "2", "1.5"))
    parts = (random_number(chance, chance.randrange(depth)) for _ in range(2))
    return chance.choice(FORMS).format(*parts)


def proven_pairs(seed):
    chance = Random(seed)
    texts = (
        f"{random_number(chance, 0)} {relation} {random_number(chance, 2)}"
        for relation in ("<", "<=", "==", "!=", ">=", ">")
    )
    conditions = [WrittenCondition.parse("wins", text) for text in texts]
    return [pair for pair in permutations(conditions, 2) if implies_condition(*pair)]


@pytest.mark.slow
def test_each_proof_agrees_with_enumeration():
    pairs = [pair for seed in range(20) for pair in proven_pairs(seed)]
    assert len(pairs) > 100
    for premise, conclusion in pairs:
        assert all(map(conclusion.holds, filter(premise.holds, VALUES))), (premise, conclusion)


@pytest.mark.parametrize(
    ("rule", "text"),
    [
        ("wins", "votes >= majority"),
        ("wins", "votes >= min(servers, max(1, majority))"),
        ("wins", "votes > (servers - servers % 2) / 2"),
        ("wins", "votes >= ceil((servers + 1) / 2)"),
        ("wins", "votes > int(servers / 2)"),
        ("wins", "votes >= (servers % 2 == 0 ? servers / 2 + 1 : (servers + 1) / 2)"),
        ("follows", "abs(term - currentTerm) == term - currentTerm"),
        (
            "up_to_date",
            "lastLogTerm != myLastTerm ? lastLogTerm > myLastTerm : lastLogIndex >= myLastIndex",
        ),
    ],
)
def test_rafts_rule_is_recognized_in_another_form(rule, text):
    own, raft = WrittenCondition.parse(rule, text), rafts_condition(rule)
    assert implies_condition(own, raft)
    assert implies_condition(raft, own)
