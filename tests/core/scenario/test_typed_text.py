"""Tests of keywords, numbers and quotation marks as people type them or copy them from a web page."""

import pytest

from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.scenario.syntax_tree import RunUntilCondition
from raftviz.core.scenario.typed_text import TypedTextError, duration_us, spellings, whole_number
from raftviz.core.sim.actions.types import Request
from raftviz.system.input_errors import ScriptError
from tests.core.sim.worlds import led_by, played


@pytest.mark.parametrize(
    ("typed", "time_us"),
    [
        ("0,9 s", 900_000),
        ("0,900 s", 900_000),
        ("1.500 s", 1_500_000),
        ("1,284.2 ms", 1_284_200),
        ("1.284,2 ms", 1_284_200),
        ("1 500\u202fms", 1_500_000),
        ("1’500ms", 1_500_000),
        ("900MS", 900_000),
        ("250 µs", 250),
        ("９００ｍｓ", 900_000),
        ("۹۰۰ms", 900_000),
        ("900", 900_000),
        ("1.284ms", 1_284),
        ("1.500 ms", 1_500),  # in scenarios, a point always begins the decimal places
        ("0.250 ms", 250),
        ("2 seconds", 2_000_000),
        ("1 Minute", 60_000_000),
        ("-9ms", None),
        ("9 parsecs", None),
        ("9" * 40, None),
    ],
)
def test_a_duration_can_have_the_separators_of_several_countries(
    typed: str, time_us: int | None
) -> None:
    assert duration_us(typed, "ms") == time_us


@pytest.mark.parametrize(
    ("typed", "forms"), [("1,500 s", ["1.5s", "1500s"]), ("1,000", ["1", "1000"])]
)
def test_an_ambiguous_number_causes_an_error_with_both_meanings(
    typed: str, forms: list[str]
) -> None:
    assert spellings(typed) == forms
    with pytest.raises(TypedTextError, match=f"could mean {' or '.join(forms)}"):
        duration_us(typed, "ms")


def test_the_error_for_a_percentage_without_unit_shows_the_correct_form() -> None:
    with pytest.raises(ScriptError, match="“10%”"):
        act_from_text("loss 10", 3)


@pytest.mark.parametrize(
    ("typed", "number"), [("1,284", 1284), ("1 284", 1284), ("1.284", None), ("1,5", None)]
)
def test_a_whole_number_can_have_groups_of_digits(typed: str, number: int | None) -> None:
    assert whole_number(typed) == number


TYPED = """Raft 1
Title “The leader crashes”
Cluster 3 Seed=7 latency=10–15 MS Loss=0.5 % no_op=ON
Until leader.TERM ≥ 1 AND Logs_Agree within 2 s
request x=1 TO Leader
until committed “x=1”
Bookmark «\u00a0before\u00a0»
Crash\u00a0s1 as „old“
latency 10…15ms on S2 ↔ s3
drop appendentries * → *
Branch "b" from “before”
Note A “note” stays – as it is.
"""
PLAIN = """raft 1
title "The leader crashes"
cluster 3 seed=7 latency=10..15ms loss=0.5% no_op=on
until leader.term >= 1 and logs_agree within 2s
request x=1 to leader
until committed x=1
bookmark "before"
crash S1 as "old"
latency 10..15ms on S2 <-> S3
drop AppendEntries * -> *
branch "b" from "before"
note A “note” stays – as it is.
"""


@pytest.mark.parametrize(
    ("typed", "plain"),
    [
        ("seed = 7", "seed=7"),
        ("seed= 7, loss =1%", "seed=7 loss=1%"),
        ("latency=10 .. 15 ms", "latency=10..15ms"),
        ("election_timeout = 30 – 60 ms heartbeat=9ms", "election_timeout=30..60ms heartbeat=9ms"),
        ("\nserver S1 term = 3 log = 1:x=1, 3:", "\nserver S1 term=3 log=1:x=1,3:"),
    ],
)
def test_settings_can_have_spaces_and_commas(typed: str, plain: str) -> None:
    scenario, other = (parse_scenario(f"raft 1\ncluster 3 {text}") for text in (typed, plain))
    assert scenario.settings == other.settings


@pytest.mark.parametrize(
    ("typed", "plain"),
    [
        ("cut S1->S2", "cut S1 -> S2"),
        ("restore S1↔S2", "restore S1 <-> S2"),
        ("partition S1 S2|S3", "partition S1 S2 | S3"),
        ("partition S1, S2 | S3", "partition S1 S2 | S3"),
        ("members S1, S2", "members S1 S2"),
        ("drop RequestVote *->S1", "drop RequestVote * -> S1"),
        ("latency 10 - 15 ms on S1<->S2", "latency 10..15ms on S1 <-> S2"),
    ],
)
def test_servers_can_have_commas_and_arrows_without_spaces(typed: str, plain: str) -> None:
    assert act_from_text(typed, 3) == act_from_text(plain, 3)


@pytest.mark.parametrize("typed", ["partition S1,S2 S3,S4", "partition S1 S2, S3"])
def test_a_partition_with_unclear_sides_is_an_error(typed: str) -> None:
    with pytest.raises(ScriptError, match=r"\|"):
        act_from_text(typed, 5)


def test_a_scenario_from_a_word_processor_has_the_same_meaning() -> None:
    typed, plain = map(parse_scenario, (TYPED, PLAIN))
    assert (typed.title, typed.settings) == (plain.title, plain.settings)
    for statement, other in zip(typed.statements, plain.statements, strict=True):
        # The condition of an “until” statement contains functions, which cannot be compared.
        assert statement == other or isinstance(statement.statement, RunUntilCondition)


@pytest.mark.parametrize(
    ("typed", "command"),
    [
        ("request “x=1 to 2”", "x=1 to 2"),
        ("request SAY “hi” –Bob", "SAY “hi” –Bob"),
        ("request X=5 MS TO s2", "X=5 MS"),
        ("request “x", "“x"),
    ],
)
def test_a_command_keeps_its_letters_and_characters(typed: str, command: str) -> None:
    act = act_from_text(typed, 3)
    assert isinstance(act, Request)
    assert act.command == command


@pytest.mark.parametrize(
    ("typed", "form"),
    [
        ("run 0,9 s", "“0.9s”"),
        ("run 1,500s", "“1.5s” or “1500s”"),
        ("loss 0,5%", "“0.5%”"),
        ("latency 0,5..1ms", "“0.5ms”"),
        ("step 1,000", "“1” or “1000”"),
    ],
)
def test_a_decimal_comma_in_a_scenario_is_an_error_with_the_correct_form(
    typed: str, form: str
) -> None:
    with pytest.raises(ScriptError, match=f"comma.*{form}") as caught:
        parse_scenario(f"raft 1\ncluster 3\n{typed}")
    assert caught.value.line == 3


@pytest.mark.parametrize("typed", ["‘One’", "“One", "One"])
def test_the_error_for_a_name_without_quotation_marks_shows_the_correct_form(typed: str) -> None:
    with pytest.raises(ScriptError, match='as in "One"'):
        parse_scenario(f"raft 1\ntitle {typed}\ncluster 3")


def test_a_comma_still_separates_the_entries_of_a_log() -> None:
    settings = played("cluster 3\nserver S1 term=1 LOG=1,1:X=Y").history.settings
    commands = [entry.command.text for entry in settings.start[1].log if entry.command]
    assert commands == ["x=1", "X=Y"]


@pytest.mark.parametrize(
    "typed",
    [
        "Leader ≠ s2",
        "S1.Role == ‘leader’",
        "s1.ROLE == “leader”",
        "NOT crashed(s1) AND True",
        "in_flight(appendentries) ≥ 0",
        "did(Crash) == 0",
    ],
)
def test_conditions_can_contain_typographic_characters_and_capital_letters(typed: str) -> None:
    assert parse_condition(typed, 3).holds(led_by(1))


def test_texts_in_a_condition_keep_their_characters() -> None:
    assert parse_condition("“A–b” == \"A–b\" and 'A' != 'a'", 3).holds(led_by(1))
