"""Tests that play each script of ``broken_variants.json`` with and without its variant."""

import pytest

from raftviz.raft.rules import RULES, Rules
from raftviz.raft.variants import variant_rules
from tests.raft.variants.message_scripts import ROWS, Row, ScriptRunner

each_script = pytest.mark.parametrize("row", ROWS, ids=[row["id"] for row in ROWS])


def played(row: Row, rules: Rules) -> ScriptRunner:
    play = ScriptRunner.of(row["nodes"], rules).play(row["steps"])
    if row["expect"].startswith("liveness"):
        play.look_for_progress()
    return play


@each_script
def test_the_script_violates_no_property_without_the_variant(row: Row) -> None:
    assert played(row, RULES).watch.violations == {}


@each_script
def test_the_script_violates_exactly_the_expected_properties_with_the_variant(row: Row) -> None:
    play = played(row, variant_rules(row["variant"]))

    assert row["expect"] in play.watch.violations
    assert play.watch.violations.keys() == {*row["falls"]}


@each_script
def test_the_script_has_no_steps_without_an_effect(row: Row) -> None:
    assert played(row, variant_rules(row["variant"])).skipped == []
