"""Tests that find out which rules a student has changed."""

from raftviz.teaching.write_raft.rule_file import changed_rules

BEFORE = """
LIMIT = 2

def may_vote(voted_for, candidate_id):
    return voted_for == 0

def quorum(voters, configuration):
    return len(voters) > LIMIT
"""

RULES = ("may_vote", "quorum")


def test_only_the_changed_rule_is_reported() -> None:
    after = BEFORE.replace("voted_for == 0", "voted_for in (0, candidate_id)")
    assert changed_rules(BEFORE, after, RULES) == {"may_vote"}


def test_a_changed_comment_changes_no_rule() -> None:
    assert changed_rules(BEFORE, f"# My rules\n{BEFORE}", RULES) == set()


def test_a_change_outside_of_the_rules_counts_as_a_change_of_each_rule() -> None:
    assert changed_rules(BEFORE, BEFORE.replace("= 2", "= 3"), RULES) == {"may_vote", "quorum"}


def test_a_rule_changes_with_the_rules_that_it_uses() -> None:
    before = f"""{BEFORE}
def back_off(voters):
    return quorum(voters, ())

def vote_in_term(voters):
    return back_off(voters)
"""
    rules = (*RULES, "back_off", "vote_in_term")
    changed = changed_rules(before, before.replace("> LIMIT", ">= LIMIT"), rules)
    assert changed == {"quorum", "back_off", "vote_in_term"}


def test_a_rule_changes_with_the_rules_that_other_code_uses() -> None:
    before = f"{BEFORE}\ndef helper(): return quorum((), ())\n"
    changed = changed_rules(before, before.replace("> LIMIT", ">= LIMIT"), RULES)
    assert changed == {"may_vote", "quorum"}
