"""Tests of the error messages for scenarios. Each message has a line and a column.

The messages are in a golden file.
"""

import string

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.sim.actions.network import NO_CUT_LINK
from raftviz.core.sim.actions.types import BY_WORD
from raftviz.system.input_errors import ScriptError
from raftviz.system.text_file import MAX_SIZE, decode_text
from tests.core.scenario.invalid_scenarios import FIVE, WRONG, _refusal, messages
from tests.core.sim.worlds import HEAD, played
from tests.golden.regenerate import golden_path


@pytest.mark.parametrize(("text", "line", "column"), WRONG)
def test_a_syntax_error_has_a_position_and_a_message_of_one_line(
    text: str, line: int, column: int
) -> None:
    with pytest.raises(ScriptError, match=f"^line {line}, column {column}: [^\n]+$"):
        parse_scenario(text)


def test_the_error_messages_match_the_golden_file() -> None:
    """After an intended change, run ``python -m tests.golden.regenerate`` and check the diff."""
    assert messages().splitlines() == golden_path("scenario-errors").read_text("utf-8").splitlines()


@pytest.mark.parametrize("word", BY_WORD)
def test_the_error_for_a_misspelt_action_suggests_the_correct_name(word: str) -> None:
    with pytest.raises(ScriptError, match=f"Did you mean “{word}”"):
        parse_scenario(f"{FIVE}{word}x S1")


@pytest.mark.parametrize(
    ("data", "words"),
    [
        (b"\x89PNG\r\n\x1a\n\x00\x00", "this file isn't a scenario"),
        (b"\x7fELF\x02\x01\x01\x00", "this file isn't a scenario"),
        (b"raft 1\ncluster 5\n\xff\xfe\x02", "line 3, column 1: this line isn't valid UTF-8"),
        (b"raft 1\0", "this file isn't a scenario"),
        (b"#" * (MAX_SIZE + 1), "the file is too large for a scenario"),
    ],
)
def test_binary_and_too_large_files_are_rejected(data: bytes, words: str) -> None:
    with pytest.raises(ScriptError, match=words):
        parse_scenario(decode_text(data))


def test_a_scenario_can_have_a_byte_order_mark_and_windows_line_endings() -> None:
    scenario = parse_scenario(decode_text(b"\xef\xbb\xbfraft 1\r\ncluster 3\r\ncrash S1\r\n"))
    assert scenario.settings.servers == 3
    assert len(scenario.statements) == 1


# Errors during playback


@pytest.mark.parametrize(
    ("text", "line", "words"),
    [
        ("cluster 5\nrun 2s\nat 1s crash S1", 4, "1000ms is in the past"),
        ('cluster 5\ncrash leader as "x"', 3, "can't give a server the name “x”: "),
        ("cluster 5\nexpect crashed(3)", 3, "“crashed” expects a server"),
        (
            'cluster 5\nrun 1s\nbranch "b" from "main" at 2s',
            4,
            "“main” ends at 1000ms",
        ),
        ('cluster 5\nlook "main" at 1ms\nend', 3, "“main” ends at 0ms"),
    ],
)
def test_an_error_during_playback_has_a_line_number(text: str, line: int, words: str) -> None:
    with pytest.raises(ScriptError) as caught:
        played(text)
    assert words in caught.value.message
    assert caught.value.line == line


def test_a_false_expectation_is_a_failure_but_the_scenario_continues() -> None:
    player = played(
        "cluster 5\nexpect leader\nuntil leader == S9000 or leader within 1us\nrun 1s\n".replace(
            "S9000", "S5"
        )
    )
    assert [failure.line for failure in player.failures] == [3, 4]
    assert player.failures[0].sentence == "the condition “leader” isn't true"
    assert player.failures[1].sentence.endswith("didn't become true within 1us")
    assert player.world.time_us == 1_000_001


def test_an_action_without_an_effect_adds_a_note_with_its_line() -> None:
    player = played("cluster 5\nheal\n")
    assert [(note.line, note.sentence) for note in player.notes] == [(3, NO_CUT_LINK)]


def test_an_action_that_the_leader_rejects_adds_a_note() -> None:
    player = played("cluster 3\ntimeout S1\nuntil leader == S1\nmembers S1 S2\n")
    (note,) = player.notes
    assert (note.line, note.sentence[:2]) == (5, "S1")


# Names


def test_a_scenario_can_use_the_name_that_it_gave_a_server() -> None:
    player = played(
        'cluster 3\ntimeout S2\nuntil leader == S2\ncrash leader as "king"\nrestart "king"\nexpect up(S2)\n'
    )
    assert not player.failures
    assert not player.notes


def test_the_name_1_does_not_refer_to_s1() -> None:
    player = played('cluster 3\ncrash S3 as "1"\ncrash S1\nexpect crashed(S1)\n')
    assert not player.failures


def test_a_branch_continues_from_its_bookmark() -> None:
    player = played(
        'cluster 3\nrun 100ms\nbookmark "here"\ncrash S1\nrun 1s\n'
        'branch "what if" from "here"\nexpect up(S1)\nexpect time == 100\nat 150ms crash S2\n'
    )
    assert not player.failures
    assert [branch.name for branch in player.history.branches] == ["main", "what if"]
    assert player.history.branches[1].forked_us == 100_000


def test_each_step_simulates_one_event() -> None:
    player = played("cluster 3\nstep 7\nstep\n")
    assert len(player.branch) == 8


# Random texts

WORDS = list(BY_WORD)
WORDS += [
    "raft",
    "cluster",
    "server",
    "at",
    "run",
    "step",
    "until",
    "expect",
    "bookmark",
    "branch",
    "from",
    "within",
    "title",
    "as",
    "look",
    "trace",
    "note",
    "colour",
    "end",
    "after",
    "events",
    "left",
    "right",
    "of",
    '"main"',
    "0123456789abcdef",
]
WORDS += [
    "S1",
    "S5",
    "S99",
    "leader",
    "*",
    "->",
    "<->",
    "|",
    "=",
    "1",
    "5",
    "10ms",
    "1..2ms",
    "10%",
    '"',
    "#",
    "(",
    ")",
    "==",
    "x=1",
    "seed=3",
    "log=1,2",
    "\n",
    "\n",
    "\n",
]

shuffled = st.lists(st.sampled_from(WORDS), max_size=40).map(" ".join)


@given(st.text())
def test_any_text_is_parsed_or_causes_a_script_error(text: str) -> None:
    _is_read_or_refused(text)


@given(shuffled | st.text(string.printable))
def test_any_text_after_the_cluster_line_is_parsed_or_causes_a_script_error(text: str) -> None:
    _is_read_or_refused(FIVE + text)


@given(st.text(max_size=80))
@example("(" * 490)
@example("not " * 120 + "leader")
@example("-" * 400 + "1")
@example("[" * 200 + "]" * 200)
@example("leader" + ".term" * 90)
@example("lambda" * 70)
@example("9" * 480 + " < 3")
@example("1e999 < 3")
@example("\ud800")
def test_any_condition_is_parsed_or_causes_a_script_error(text: str) -> None:
    _is_read_or_refused(f"{FIVE}expect {text}")


@given(st.binary())
def test_any_bytes_are_parsed_or_cause_a_script_error(data: bytes) -> None:
    error = _refusal(lambda: parse_scenario(decode_text(data)))
    assert error is None or "\n" not in str(error)


def _is_read_or_refused(text: str) -> None:
    error = _refusal(lambda: parse_scenario(text))
    assert error is None or (error.message and error.line >= 1 and error.column >= 0)


@pytest.mark.long
def test_a_scenario_of_the_maximum_size_can_be_parsed() -> None:
    line = f"partition S1 S2 | S3 S4 S5 # {'and so on ' * 20}\n"
    text = f"{HEAD}cluster 5\n{line * ((MAX_SIZE - 100) // len(line))}"
    assert len(parse_scenario(text).statements) > 10_000
