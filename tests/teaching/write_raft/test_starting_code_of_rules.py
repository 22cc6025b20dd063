"""Tests of the code with which a student begins to write or repair a rule."""

import pytest

from raftviz.raft.variants import VARIANTS
from raftviz.teaching.write_raft.rule_file import RULE_NAMES, find_rules, load_rule
from raftviz.teaching.write_raft.starting_code import (
    starting_code_of,
    starting_file,
    with_starting_code,
)


@pytest.mark.parametrize("rule", RULE_NAMES)
def test_the_starting_code_of_each_rule_is_an_empty_function(rule: str) -> None:
    code = starting_code_of(rule)
    (found,) = find_rules(code, "raft.py")
    assert (found.name, found.is_written) == (rule, False)
    assert callable(load_rule(code, "raft.py", rule))


@pytest.mark.slow
@pytest.mark.parametrize("variant", [bug for bug in VARIANTS if VARIANTS[bug].rule in RULE_NAMES])
def test_the_code_to_repair_contains_the_bug_but_not_its_name(variant: str) -> None:
    rule = VARIANTS[variant].rule
    code = starting_code_of(rule, variant)
    (found,) = find_rules(code, "raft.py")
    assert (found.name, found.is_written) == (rule, True)
    assert callable(load_rule(code, "raft.py", rule))
    assert variant not in code
    assert "Mistake" not in code


def test_code_that_the_file_contains_is_not_added_again() -> None:
    text = starting_file("raft.py")
    assert with_starting_code(text, "may_vote") == text
    once = with_starting_code(text, "vote_in_term", "vote_never_reset")
    assert once != text
    repaired = once.replace("return voted_for", "return 0")
    assert with_starting_code(repaired, "vote_in_term", "vote_never_reset") == repaired


def test_the_code_to_repair_replaces_an_earlier_function() -> None:
    text = "def vote_in_term(voted_for, current_term, new_term): return 7\n"
    text = with_starting_code(text, "vote_in_term", "vote_never_reset")
    text = with_starting_code(text, "vote_in_term", "vote_reset_in_term")
    again = with_starting_code(text, "vote_in_term", "vote_never_reset")
    assert load_rule(again, "raft.py", "vote_in_term")(3, 1, 2) == 3


def test_a_helper_may_have_the_name_of_a_rule_that_students_cannot_write() -> None:
    code = (
        "def has_won(votes, servers): ...\ndef skips_terms(): ...\ndef quorum(voters, members): ..."
    )
    assert [rule.name for rule in find_rules(code, "raft.py")] == ["quorum"]


def test_no_further_name_becomes_a_rule_in_the_files_of_students() -> None:
    assert RULE_NAMES[47:] == (
        "state_after_seeing_term",
        "restarts_election_timer",
        "indexes_after_success_reply",
    )
