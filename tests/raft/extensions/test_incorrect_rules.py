"""Tests that each rule of an extension prevents a mistake, which happens with an incorrect rule."""

import attrs
import pytest

from raftviz.raft.log import Entry
from raftviz.raft.quorum import Configuration
from raftviz.raft.rules import RULES
from tests.raft.extensions.incorrect_rules import (
    MISTAKES,
)


@pytest.mark.parametrize("rule", MISTAKES)
def test_the_correct_rule_prevents_the_mistake(rule: str) -> None:
    _, happens = MISTAKES[rule]
    assert not happens(RULES)


@pytest.mark.parametrize("rule", MISTAKES)
def test_the_mistake_happens_with_the_incorrect_rule(rule: str) -> None:
    replacement, happens = MISTAKES[rule]
    assert happens(attrs.evolve(RULES, **{rule: replacement}))


def test_entries_with_members_have_no_command() -> None:
    assert Entry(1, 1, None, Configuration((1, 2))).text == "S1 S2"
