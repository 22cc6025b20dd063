"""Tests that a rule only cites a source that has it, and that raftviz's own rules say so wherever they're shown."""

from pathlib import Path

import pytest

from raftviz.core.reference.rulebook import RULES, broken_rule, is_used
from raftviz.raft.cluster import Options
from raftviz.raft.reasons import RAFTVIZ_RULE
from raftviz.raft.variants import VARIANTS
from raftviz.teaching.lessons.model.paper_text import rule_item

OWN = (
    "late-vote", "late-answer", "late-response", "one-request", "retry-apply", "one-leader",
    "keep-committed", "resend-lost", "later-snapshot",
)  # fmt: skip
"""The rules that neither the paper nor the dissertation has."""


def lesson(number: int) -> str:
    (path,) = (Path(__file__).parents[3] / "lessons" / "course").glob(f"{number}-*.md")
    return path.read_text(encoding="utf-8")


def test_only_the_rules_without_a_source_are_called_raftvizs_own() -> None:
    assert {rule.id for rule in RULES.values() if rule.section == RAFTVIZ_RULE} == {*OWN}


@pytest.mark.parametrize("rule", OWN)
def test_no_reason_or_bug_cites_a_section_for_an_own_rule(rule) -> None:
    bugs = [bug for bug in VARIANTS.values() if broken_rule(bug.name).id == rule]
    assert {it.section for it in (*RULES[rule].reasons, *bugs)} <= {RAFTVIZ_RULE}


def test_a_quotation_says_whose_rule_it_is() -> None:
    assert RULES["vote-once"].label == "Raft's rule (§5.2)"
    assert RULES["late-vote"].label == RAFTVIZ_RULE
    assert RAFTVIZ_RULE in rule_item(RULES["late-vote"])


@pytest.mark.parametrize("rule", ["response-index", "ignore-stale"])
def test_a_rule_that_only_the_specification_has_cites_it(rule) -> None:
    assert RULES[rule].section == "dissertation Appendix B.2"


def test_the_whole_text_of_a_rule_marks_what_is_only_implied() -> None:
    implying = [rule for rule in RULES.values() if rule.implied]
    assert [rule.id for rule in implying if " Implied: " not in rule.text] == []


def test_the_dissertation_is_cited_for_a_new_identity_and_not_for_resending() -> None:
    rule = RULES["stable-storage"]
    assert rule.section == "dissertation §3.8"
    assert "identity" in rule.text
    assert "resend" not in rule.text


def test_several_entries_in_a_request_are_figure_2_and_only_waiting_is_extra() -> None:
    assert "can carry several" in RULES["send-entries"].detail
    assert "delays" in RULES["batch"].detail
    assert not is_used(RULES["batch"], Options(), ())
    assert "[send several entries together](rule:send-entries)" in lesson(18)


def test_the_building_that_burned_is_not_called_googles() -> None:
    assert "another company's building" in lesson(19)
