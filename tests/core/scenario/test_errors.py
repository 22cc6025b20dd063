"""Tests of the error messages for scenarios. Each message has a line and a column.

The messages are in a golden file.
"""

import string
from collections.abc import Callable
from functools import partial

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.scenario.tokens import MAX_LINE
from raftviz.core.sim.actions.network import NO_CUT_LINK
from raftviz.core.sim.actions.types import BY_WORD
from raftviz.system.input_errors import ScriptError
from raftviz.system.text_file import MAX_SIZE, decode_text
from tests.core.sim.worlds import HEAD, played
from tests.golden.regenerate import golden_path

FIVE = "raft 1\ncluster 5\n"

WRONG = [
    # The first line
    ("", 1, 1),
    ("# nothing\n\n", 2, 1),
    ("cluster 5", 1, 1),
    ("raft", 1, 1),
    ("raft 2\ncluster 5", 1, 6),
    ("raft one", 1, 6),
    ("raft 1 2", 1, 8),
    ("raft 1", 1, 1),
    ("raft 1\ncrash S1", 2, 1),
    ("raft 1\ncluster 5\ncluster 3", 3, 1),
    # The cluster
    ("raft 1\ncluster", 2, 8),
    ("raft 1\ncluster 0", 2, 9),
    ("raft 1\ncluster 1000", 2, 9),
    ("raft 1\ncluster -3", 2, 9),
    ("raft 1\ncluster 5 sead=3", 2, 11),
    ("raft 1\ncluster 5 seed", 2, 11),
    ("raft 1\ncluster 5 seed=x", 2, 11),
    ("raft 1\ncluster 5 seed=1 seed=2", 2, 18),
    ("raft 1\ncluster 5 latency=15..10ms", 2, 11),
    ("raft 1\ncluster 5 latency=1..2..3ms", 2, 11),
    ("raft 1\ncluster 5 latency=10", 2, 11),
    ("raft 1\ncluster 5 latency=-10ms", 2, 11),
    ("raft 1\ncluster 5 latency=99999s", 2, 11),
    ("raft 1\ncluster 5 election_timeout=0", 2, 11),
    ("raft 1\ncluster 5 heartbeat=0ms", 2, 11),
    ("raft 1\ncluster 5 loss=101%", 2, 11),
    ("raft 1\ncluster 5 loss=-1", 2, 11),
    ("raft 1\ncluster 5 loss=nan", 2, 11),
    ("raft 1\ncluster 5 loss=1", 2, 11),
    ("raft 1\ncluster 5 requests=10us", 2, 11),
    ("raft 1\ncluster 5 no_op=maybe", 2, 11),
    ("raft 1\ncluster 5 members=6", 2, 1),
    ("raft 1\ncluster 5 members=0", 2, 11),
    ("raft 1\ncluster 5 reads=slow", 2, 11),
    # Initial state of servers
    (f"{FIVE}server", 3, 7),
    (f"{FIVE}server S6", 3, 8),
    (f"{FIVE}server leader", 3, 1),
    (f"{FIVE}server S1 turm=3", 3, 11),
    (f"{FIVE}server S1 term=x", 3, 11),
    (f"{FIVE}server S1 log=1:x = 1", 3, 19),
    (f"{FIVE}server S1 vote=S9", 3, 11),
    (f"{FIVE}server S1 vote=leader", 3, 11),
    (f"{FIVE}server S1 term=3 log=1,4", 3, 1),
    (f"{FIVE}server S1 term=3 log=2,1", 3, 18),
    (f"{FIVE}server S1 term=2\nserver S1 term=3", 4, 11),
    (f"{FIVE}server S1 term=2 log=2\nserver S1 log=1", 4, 11),
    (f"{FIVE}server S1 log=1,zwei", 3, 11),
    (f"{FIVE}run 1s\nserver S1", 4, 1),
    # Actions
    (f"{FIVE}crsh S1", 3, 1),
    (f"{FIVE}dance", 3, 1),
    (f'{FIVE}"crash" S1', 3, 1),
    (f"{FIVE}crash", 3, 6),
    (f"{FIVE}crash S1 S2", 3, 10),
    (f"{FIVE}crash S0", 3, 7),
    (f"{FIVE}crash S6", 3, 7),
    (f"{FIVE}crash S9999999", 3, 7),
    (f"{FIVE}crash leder", 3, 7),
    (f"{FIVE}crash the", 3, 10),
    (f'{FIVE}crash "the old king"', 3, 1),
    (f'{FIVE}crash S1 as "leader"', 3, 13),
    (f'{FIVE}heal as "x"', 3, 1),
    (f"{FIVE}crash S1 as king", 3, 13),
    (f'{FIVE}crash S1 as ""', 3, 13),
    (f"{FIVE}request", 3, 8),
    (f"{FIVE}request x=1 from S1", 3, 18),
    (f"{FIVE}request x=1 from C10", 3, 18),
    (f"{FIVE}request {'x' * 201}", 3, 9),
    (f"{FIVE}partition", 3, 10),
    (f"{FIVE}partition | S1", 3, 11),
    (f"{FIVE}partition S1 |", 3, 15),
    (f"{FIVE}partition S1 | S1", 3, 16),
    (f"{FIVE}partition S1 | S2 -> S3", 3, 19),
    (f"{FIVE}partition S1 -> S2 | S3", 3, 20),
    (f"{FIVE}cut S1 S2", 3, 8),
    (f"{FIVE}cut S1 ->", 3, 10),
    (f"{FIVE}drop Vote S1 -> S2", 3, 6),
    (f"{FIVE}drop RequestVotes S1 -> S2", 3, 6),
    (f"{FIVE}drop RequestVote S1 <-> S2", 3, 21),
    (f"{FIVE}drop ClientResponse S1 -> C0", 3, 27),
    (f"{FIVE}delay RequestVote S1 -> S2", 3, 27),
    (f"{FIVE}delay RequestVote S1 -> S2 by 5", 3, 31),
    (f"{FIVE}loss 10ms", 3, 6),
    (f"{FIVE}loss 200%", 3, 6),
    (f"{FIVE}loss 1 on S1 <-> S2", 3, 6),
    (f"{FIVE}loss 5% on S1", 3, 14),
    (f"{FIVE}latency 5..ms", 3, 9),
    (f"{FIVE}requests 100ms", 3, 10),
    (f"{FIVE}requests every 1us", 3, 16),
    (f"{FIVE}members", 3, 8),
    (f"{FIVE}members S1 S6", 3, 12),
    (f"{FIVE}transfer", 3, 9),
    (f"{FIVE}option", 3, 7),
    (f"{FIVE}option pre_votes on", 3, 8),
    (f"{FIVE}option pre_vote", 3, 16),
    (f"{FIVE}option pre_vote yes", 3, 17),
    (f"{FIVE}option sessions", 3, 16),
    (f"{FIVE}option sessions 0", 3, 17),
    # Statements
    (f"{FIVE}run", 3, 4),
    (f"{FIVE}run 5", 3, 5),
    (f"{FIVE}step 0", 3, 6),
    (f"{FIVE}step {'9' * 30}", 3, 6),
    (f"{FIVE}at 2s\nat 1s crash S1", 4, 4),
    (f"{FIVE}at noon crash S1", 3, 4),
    (f"{FIVE}until", 3, 6),
    (f"{FIVE}until leader within", 3, 20),
    (f"{FIVE}until ledaer", 3, 7),
    (f"{FIVE}expect S1.turm == 2", 3, 8),
    (f"{FIVE}bookmark here", 3, 10),
    (f'{FIVE}bookmark "a"\nbookmark "a"', 4, 10),
    (f'{FIVE}run 1s\nbranch "b"', 4, 11),
    (f'{FIVE}bookmark "here"\nbranch "b" from "her"', 4, 17),
    (f"{FIVE}at 1s after", 3, 12),
    (f"{FIVE}at 1s after x crash S1", 3, 13),
    (f"{FIVE}at 2000000h", 3, 4),
    (f"{FIVE}at 99999999s", 3, 4),
    # Branches and bookmarks
    (f'{FIVE}branch "a"\nbranch "a" from "a" at 0', 4, 8),
    (f'{FIVE}branch "b" from "mian" at 0', 3, 17),
    (f'{FIVE}branch "b" from "b" at 0', 3, 17),
    (f'{FIVE}branch "b" from "main" at', 3, 26),
    (f'{FIVE}at 2s\nbranch "b" from "main" at 1s\nat 500ms', 5, 4),
    (f'{FIVE}bookmark "{"x" * 61}"', 3, 10),
    (f'{FIVE}bookmark "a\u202eb"', 3, 10),
    (f"{FIVE}note hello", 3, 1),
    (f"{FIVE}  note hello", 3, 3),
    (f'{FIVE}branch "a"\nnote {"x" * MAX_LINE}', 4, MAX_LINE),
    (f"{FIVE}colour 3", 3, 1),
    (f'{FIVE}bookmark "a"\ncolour 3', 4, 1),
    (f'{FIVE}branch "a"\ncolour red', 4, 8),
    # Saved sessions
    (f'{FIVE}look "main"', 3, 12),
    (f'{FIVE}look "main" at 0\nlook "main" at 0', 4, 1),
    (f'{FIVE}look "mian" at 0\nend', 3, 1),
    (f'{FIVE}look "main" at 0\nrun 1s', 4, 7),
    (f'{FIVE}look "main" at 0 left', 3, 22),
    (f'{FIVE}look "main" at 0 left "main"', 3, 23),
    (f'{FIVE}look "main" at 0 right of', 3, 26),
    (f'{FIVE}look "main" at 0 right of main', 3, 27),
    (f'{FIVE}look "main" at 0 left of "main"', 3, 26),
    (f'{FIVE}look "main" at 0 beside "main"', 3, 18),
    (f'{FIVE}look "main" at 0 left of "b"\nend', 3, 1),
    (f"{FIVE}end\ncrash S1", 4, 1),
    (f"{FIVE}end of it", 3, 5),
    (f'{FIVE}branch "a"\nend\nnote x', 5, 1),
    (f"{FIVE}trace 0 events {'0' * 16}", 3, 7),
    (f"{FIVE}trace 9 {'0' * 16}", 3, 9),
    (f"{FIVE}trace 9 events {'0' * 15}g", 3, 16),
    # Text
    (f'{FIVE}crash "S1', 3, 7),
    (f"{FIVE}{'x' * (MAX_LINE + 1)}", 3, MAX_LINE),
]


@pytest.mark.parametrize(("text", "line", "column"), WRONG)
def test_a_syntax_error_has_a_position_and_a_message_of_one_line(
    text: str, line: int, column: int
) -> None:
    with pytest.raises(ScriptError, match=f"^line {line}, column {column}: [^\n]+$"):
        parse_scenario(text)


def messages() -> str:
    """Return the last line of each invalid scenario, with its error message."""
    found = []
    for text, _, _ in WRONG:
        *_, last = ["", *text.splitlines()]
        error = _refusal(partial(parse_scenario, text))
        found.append(f"{last[:80]}\n    {error}\n")
    return "".join(found)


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
        (b"\x89PNG\r\n\x1a\n\x00\x00", "this file is not a scenario"),
        (b"\x7fELF\x02\x01\x01\x00", "this file is not a scenario"),
        (b"raft 1\ncluster 5\n\xff\xfe\x02", "line 3, column 1: this file is not a scenario"),
        (b"raft 1\0", "this file is not a scenario"),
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
        ("cluster 5\nrun 2s\nat 1s crash S1", 4, "the time 1000ms is in the past"),
        ('cluster 5\ncrash leader as "x"', 3, "the name “x” cannot be given to a server: "),
        ("cluster 5\nexpect crashed(3)", 3, "“crashed” needs a server"),
        (
            'cluster 5\nrun 1s\nbranch "b" from "main" at 2s',
            4,
            "“main” already ends at 1000ms",
        ),
        ('cluster 5\nlook "main" at 1ms\nend', 3, "“main” already ends at 0ms"),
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
    assert player.failures[0].sentence == "the condition “leader” does not hold"
    assert player.failures[1].sentence.endswith("did not hold within 1us")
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


def _refusal(read: Callable[[], object]) -> ScriptError | None:
    try:
        read()
    except ScriptError as error:
        return error
    return None


def _is_read_or_refused(text: str) -> None:
    error = _refusal(lambda: parse_scenario(text))
    assert error is None or (error.message and error.line >= 1 and error.column >= 0)


@pytest.mark.slow
def test_a_scenario_of_the_maximum_size_can_be_parsed() -> None:
    line = f"partition S1 S2 | S3 S4 S5 # {'and so on ' * 20}\n"
    text = f"{HEAD}cluster 5\n{line * ((MAX_SIZE - 100) // len(line))}"
    assert len(parse_scenario(text).statements) > 10_000
