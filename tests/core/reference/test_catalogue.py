"""Tests of the catalogue: its sentences, its alternatives and its written arguments."""

from itertools import combinations

import pytest

from raftviz.core.reference.catalogue import CHANGES, CLAUSES, place_of
from raftviz.core.reference.rulebook import RULES as BOOK
from raftviz.raft.rules import RULES
from raftviz.raft.variants import CONDITION_RULES, VARIANTS, variant_named
from raftviz.raft.variants.alternatives import ALTERNATIVES
from raftviz.raft.variants.proofs.arguments import written_argument
from raftviz.raft.variants.variant import Liveness
from raftviz.teaching.rounds.topics import BOXES, TOPICS
from raftviz.teaching.rounds.wrong_rules import WRONG_RULES

SLOTS = [slot for clause in CLAUSES for slot in clause.slots]


def changed_rules(slot):
    return {rule for it in slot.alternatives for rule in variant_named(it.change).changed_rules}


def test_each_bug_and_each_alternative_stands_in_exactly_one_slot():
    listed = [alternative.change for slot in SLOTS for alternative in slot.alternatives]
    assert sorted(name for name in listed if ":" not in name) == sorted([*VARIANTS, *ALTERNATIVES])
    assert len(listed) == len(CHANGES)


def test_each_change_has_its_usual_spelling():
    assert [variant_named(change).name for change in CHANGES] == [*CHANGES]


def test_only_the_slots_of_one_condition_change_the_same_rule():
    for slot, other in combinations(SLOTS, 2):
        if changed_rules(slot) & changed_rules(other):
            assert slot.condition_rule == other.condition_rule != ""


def test_each_change_gives_its_clause_a_sentence_of_its_own():
    sentences = [clause.sentence() for clause in CLAUSES]
    sentences += [place_of(change)[0].sentence([change]) for change in CHANGES]
    assert len(set(sentences)) == len(sentences)
    assert all(sentence[0].isupper() and sentence.endswith(".") for sentence in sentences)


@pytest.mark.parametrize("change", CHANGES)
def test_a_clause_names_the_rule_of_the_book_whose_code_changes(change):
    code = {thing for rule in place_of(change)[0].book for thing in BOOK[rule].code}
    assert getattr(RULES, variant_named(change).rule) in code


@pytest.mark.parametrize("rule", CONDITION_RULES)
def test_a_condition_of_the_user_has_a_place_and_a_sentence(rule):
    clause, slot = place_of(f"{rule}: false")
    assert slot.condition_rule == rule
    assert clause.condition_template.count("{}") == 1


def test_all_wrong_rules_of_one_clause_are_in_the_catalogue():
    rules = [rule for rules in WRONG_RULES.values() for rule in rules]
    in_figure_2 = {id_ for id_, topic in TOPICS.items() if topic.place.box in BOXES}
    expected = [rule for rule in rules if rule.change or rule.topic in in_figure_2]
    missing = {rule.id for rule in expected if rule.change not in CHANGES}
    assert missing == {"next-term-and-index", "delete-for-new-term"}


def test_a_bug_has_an_argument_unless_it_can_break_safety():
    for name, variant in VARIANTS.items():
        assert (written_argument([name]) is None) is bool(variant.safety or variant.unsafe_if)


def test_each_argument_says_what_happens_to_progress():
    for argument in filter(None, (written_argument([change]) for change in CHANGES)):
        assert argument.progress is not Liveness.UNKNOWN
        assert argument.text.endswith(".")


def test_the_arguments_of_two_changes_are_no_argument_for_both():
    assert written_argument(["even_majority", "one_entry_per_request"]) is None
