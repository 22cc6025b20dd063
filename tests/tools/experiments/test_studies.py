"""Tests of reading studies and their sliders."""

import pytest

from raftviz.resources import docs_path
from raftviz.system.input_errors import ScriptError
from raftviz.tools.experiments.measures import MEASURES
from raftviz.tools.experiments.studies import STUDY_WORDS, read_study

START = "raft 1\ncluster 3\n"


@pytest.mark.parametrize(
    ("line", "values"),
    [
        ("slider pipeline 1..3", "1 2 3"),
        ("Slider Pipeline = 1, 2, 8  # a comment", "1 2 8"),
        ("slider latency 10–35 ms by 10 ms “delay”", "10ms 20ms 30ms 35ms"),
        ("slider latency 1..2ms 5..9ms", "1..2ms 5..9ms"),
        ("slider loss 0..20% by 10%", "0% 10% 20%"),
        ("slider pre_vote OFF on for S2", "off on"),
    ],
)
def test_values_of_a_slider(line: str, values: str) -> None:
    assert read_study(START + line).sliders[0].values == tuple(values.split())


@pytest.mark.parametrize(
    "lines",
    [
        "slider ^pipline 1..8",
        "slider pipeline ^8..1",
        "slider pipeline ^0..8",
        "slider pipeline ^4",
        "slider pipeline ^1..1000 by 1",
        "slider pipeline 1..8 by ^0",
        "slider pipeline ^1 2 for S2",
        "slider ^sessions 1 2 for S2",
        "slider heartbeat 10ms ^20..30ms",
        "slider members 3 ^4",
        "slider disk 1ms 2ms for ^S4",
        "slider batch 1 2\nslider ^batch 3 4",
        "slider batch 1 2\nslider chunk 1 2\n^slider seed 1 2",
        "slider batch 1 2\nprepare ^3",
        "show ^1s",
        "measure tickets ^luck",
        "goal tickets <= ^150",
        "timers\n^crsh S1",
    ],
)
def test_error_names_the_marked_place(lines: str) -> None:
    text = START + lines
    with pytest.raises(ScriptError) as raised:
        read_study(text.replace("^", ""))
    rows = text.splitlines()
    assert (raised.value.line, raised.value.column) == (len(rows), rows[-1].index("^") + 1)


def test_sliders_begin_at_the_first_prepared_position() -> None:
    assert read_study(START + "prepare 1s\nslider heartbeat 5ms 1000ms").start == (1,)


def test_guide_has_a_valid_example_and_names_each_line_and_measure() -> None:
    guide = docs_path("scenario-language.md").read_text(encoding="utf-8")
    section = guide.partition("## Stories with sliders")[2].partition("\n## ")[0]
    assert read_study(section.split("```")[1].removeprefix("text")).sliders
    assert [word for word in (*STUDY_WORDS, *MEASURES) if f"`{word}" not in section] == []


@pytest.mark.parametrize(
    "lines",
    [
        "slider latency 5 ms, 10 ms",
        "slider latency=5 ms,10 ms,20 ms",
        "slider latency 5 ms..20 ms by 5 ms",
        "slider latency 1–2 ms, 5 ms–9 ms",
        "slider loss 5 %, 10 %",
    ],
)
def test_a_space_before_a_unit_changes_no_value(lines):
    compact = lines.replace(" ms", "ms").replace(" %", "%")
    assert (
        read_study(START + lines).sliders[0].texts == read_study(START + compact).sliders[0].texts
    )


@pytest.mark.parametrize(
    ("rest", "measure"),
    [
        ("", "leader"),
        ("\nrequests off", "leader"),
        ("\nat 1s request x=1", "tickets"),
        ("\nrequests every 50ms", "tickets"),
        (" requests=50ms", "tickets"),
        ("\nslider requests off 50ms", "tickets"),
    ],
)
def test_only_a_study_with_clients_measures_responses_by_default(rest, measure):
    assert read_study(START.rstrip() + rest).measures[0] == measure
