"""Tests of the table of variants. Each variant replaces a rule and has an explanation."""

import inspect
import re
from itertools import combinations

import attrs
import pytest

from raftviz.raft.reasons import RAFTVIZ_RULE
from raftviz.raft.rules import RULES, Rules
from raftviz.raft.variants import PROGRESS, VARIANTS, Variant, variant_rules
from tests.raft.variants.message_scripts import ROWS
from tests.raft.variants.variant_scenarios import CASES, VIOLATIONS

RULE_NAMES = {field.name for field in attrs.fields(Rules)}
each_variant = pytest.mark.parametrize("variant", [*VARIANTS.values()], ids=[*VARIANTS])


def replaced(rules: Rules) -> set[str]:
    return {name for name in RULE_NAMES if getattr(rules, name) is not getattr(RULES, name)}


def test_each_variant_has_a_script_or_a_scenario() -> None:
    scripted = [row["variant"] for row in ROWS]
    assert [*VARIANTS][: len(scripted)] == scripted
    shown = {*VIOLATIONS, *(case.variant for case in CASES)}
    assert {*VARIANTS} == {*scripted, *shown}


def test_the_keys_of_the_table_are_the_names_of_the_variants() -> None:
    assert [*VARIANTS] == [variant.name for variant in VARIANTS.values()]


@each_variant
def test_a_variant_replaces_one_rule_and_disables_keeps_committed(variant: Variant) -> None:
    rules = variant_rules(variant.name)

    assert replaced(rules) == {variant.rule, "keeps_committed"}
    assert getattr(rules, variant.rule) is variant.replacement


@each_variant
def test_a_replacement_has_the_same_signature_as_its_rule(variant: Variant) -> None:
    signature = inspect.signature(variant.replacement)

    assert signature == inspect.signature(getattr(RULES, variant.rule))


@each_variant
def test_an_explanation_describes_the_correct_rule_the_mistake_and_the_effect(
    variant: Variant,
) -> None:
    parts = [part.strip() for part in inspect.cleandoc(variant.explanation).split("\n\n")]
    labels = [
        "Correct",
        "Mistake",
        "Effect",
        *([] if variant.safety or variant.unsafe_if else ["Safe"]),
    ]

    assert [part.partition(":")[0] for part in parts] == labels
    assert all(part.endswith(".") and len(part) > 60 for part in parts)


@each_variant
def test_the_code_of_a_variant_has_at_most_20_lines(variant: Variant) -> None:
    """The window shows the code next to the correct rule, without the decorator and the explanation."""
    code = inspect.getsource(variant.replacement).partition("def ")[2]

    assert len(code.replace(variant.explanation, "").splitlines()) <= 20


@each_variant
def test_a_variant_has_a_title_a_section_and_a_violated_property(variant: Variant) -> None:
    assert variant.title[0].isupper()
    assert not variant.title.endswith(".")
    assert re.search(f"§|Appendix|{RAFTVIZ_RULE}", variant.section)
    assert variant.violates.isidentifier()


def test_variants_that_violate_no_safety_property_are_marked() -> None:
    harmless = {variant.name for variant in VARIANTS.values() if not variant.safety}

    scripted = {
        row["variant"]
        for row in ROWS
        if row["expect"].startswith("liveness") or row["expect"] in ("panic", "CommitQuorum")
    }
    # These two violate a property that only protects the clients from long waits.
    long_waits = {"one_follower_is_enough", "hand_over_too_early"}
    assert harmless == scripted | long_waits | {case.variant for case in CASES}


def test_only_variants_that_slow_the_cluster_down_describe_the_slowdown() -> None:
    for variant in VARIANTS.values():
        slow = variant.violates in ("liveness", "no_panic", PROGRESS)
        assert bool(variant.slowdown) is slow
        assert not slow or variant.slowdown.startswith("how ")


def test_without_a_variant_the_correct_rules_apply() -> None:
    assert variant_rules() is RULES


def test_variants_of_different_rules_can_be_combined() -> None:
    for variant, two in combinations(VARIANTS.values(), 2):
        if variant.rule != two.rule:
            rules = variant_rules(variant.name, two.name)
            assert replaced(rules) == {variant.rule, two.rule, "keeps_committed"}


def test_variants_of_the_same_rule_cannot_be_combined() -> None:
    with pytest.raises(ValueError, match=r"vote_not_persisted” and .* the rule must_persist"):
        variant_rules("vote_not_persisted", "log_not_persisted")


def test_a_repeated_variant_has_no_further_effect() -> None:
    assert variant_rules("no_sessions", "no_sessions") == variant_rules("no_sessions")


def test_the_error_for_an_unknown_variant_lists_the_valid_names() -> None:
    with pytest.raises(ValueError, match=r"unknown variant “no_session”.*no_sessions"):
        variant_rules("no_session")
