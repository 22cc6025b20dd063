"""Tests of commands for the state machine that people type in scenarios, sessions and lessons."""

import pytest

from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.scenario.syntax_tree import ActionStatement
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Request
from raftviz.files.scenario_files import read_scenario
from raftviz.files.session_writer import SessionWriter, outline_of
from raftviz.raft.state_machine import INVALID_COMMAND, MACHINES, commands_text, standard_command
from raftviz.system.input_errors import ScriptError
from tests.core.sim.worlds import played
from tests.files.session_files import FILES


@pytest.mark.parametrize(
    ("machine", "typed", "command"),
    [
        ("map", "x = 1", "x=1"),
        ("map", "x= 1", "x=1"),
        ("map", '"x =1"', "x=1"),
        ("map", "x=1 TO S2", "x=1"),
        ("map", "GET x", "get x"),
        ("map", "cas x a=b c", "cas x a=b c"),
        ("counter", "+ 3", "+3"),
        ("counter", "–1", "-1"),
        ("lock", "Lock C1", "lock C1"),
        ("map", "x=“1”", "x=1"),
        ("map", "x='1'", "x=1"),
        ("map", "‘x=1’", "x=1"),
        ("map", "'x = 1' to S2", "x=1"),
        ("lock", "`lock C1`", "lock C1"),
        ("map", "\u200fx\u200b=\u00ad1", "x=1"),
        ("map", "x=a,b", "x=a,b"),
        ("map", "x=what?", "x=what?"),
    ],
)
def test_a_typed_command_is_read_as_meant(machine: str, typed: str, command: str) -> None:
    act = act_from_text(f"request {typed}", 3, machine)
    assert isinstance(act, Request)
    assert act.command == command


@pytest.mark.parametrize(
    ("machine", "command"),
    [
        ("map", "x"),
        ("map", "x=hello world"),
        ("counter", "add 1"),
        ("lock", "x=1"),
        ("map", "x==1"),
        ("map", "x+=1"),
        ("map", "x:=5"),
        ("map", "x=1;y=2"),
        ("map", "x=1;"),
        ("map", "get x?"),
        ("map", "cas x, 1, 2"),
        ("lock", "lock C1,"),
    ],
)
def test_an_unknown_typed_command_is_an_error_with_examples(machine: str, command: str) -> None:
    with pytest.raises(ScriptError) as caught:
        act_from_text(f"request {command}", 3, machine)
    assert f"“{command}”" in caught.value.message
    assert commands_text(machine) in caught.value.message
    assert caught.value.column == 9


@pytest.mark.parametrize("machine", MACHINES)
def test_the_examples_of_commands_are_known(machine: str) -> None:
    examples = commands_text(machine).split("“")[1:]
    assert all(MACHINES[machine].knows(example.partition("”")[0]) for example in examples)


def test_an_unknown_command_in_a_scenario_is_a_warning_with_its_line() -> None:
    """A scenario from an earlier version can contain such a command, and must still open."""
    player = played(
        "cluster 3 machine=counter\nserver S1 term=1 log=1:+1,1:x=1,1\nuntil leader\n"
        "request add 1\nuntil committed(“add 1”)"
    )
    assert player.failures == []
    assert [warning.line for warning in player.scenario.warnings] == [3, 5]


def warnings_about(command, machine="map"):
    text = f'raft 1\ncluster 3 machine={machine}\nuntil leader\nrequest "{command}" to leader'
    return [warning.sentence for warning in parse_scenario(text).warnings]


@pytest.mark.parametrize("machine", MACHINES)
def test_a_warning_calls_a_command_unknown_exactly_if_it_is_not_executed(machine) -> None:
    commands = "k==1+1", "x=1;y=2", "get x?", "cas x, 1, 2", "lock C1,", "add 1", "+3", "book Ann"
    unknown = [
        text for text in commands if "doesn't recognize" in "".join(warnings_about(text, machine))
    ]
    results = {text: MACHINES[machine].execute(text)[1] for text in commands}
    assert unknown == [text for text in commands if results[text] == INVALID_COMMAND]


@pytest.mark.parametrize("line", ['request "k==1+1"', "server S1 term=1 log=1:x+=1"])
def test_an_unusual_but_valid_command_in_a_scenario_causes_no_warning(line) -> None:
    assert not parse_scenario(f"raft 1\ncluster 3\n{line}").warnings


def test_the_warning_says_that_the_counter_only_reads_for_other_commands() -> None:
    (warning,) = warnings_about("add 1", "counter")
    assert "treats “add 1” as “get”" in warning


def test_a_valid_command_that_a_person_mistypes_is_not_called_unknown() -> None:
    with pytest.raises(ScriptError, match="seems to have a typo"):
        act_from_text("request x==1", 3, "map")


@pytest.mark.parametrize(("log", "lines"), [("1,1", [3]), ("1:,1:+3", []), ("1:", [])])
def test_a_log_without_commands_of_the_state_machine_causes_one_warning(log, lines) -> None:
    scenario = parse_scenario(f"raft 1\ncluster 3 machine=counter\nserver S1 term=1 log={log}")
    assert [warning.line for warning in scenario.warnings] == lines


def test_a_condition_finds_a_command_with_unnecessary_spaces() -> None:
    player = played(
        "cluster 3\nuntil leader\nrequest x = 1\nuntil committed x = 1 and copies('x = 1') >= 2\n"
        "expect has(leader, 'x =1')"
    )
    assert player.failures == []


@pytest.mark.parametrize(
    ("machine", "command", "condition"),
    [
        ("lock", "lock C1", "lock C1"),
        ("counter", "+3", "+3"),
        ("counter", "-3", "–3"),
        ("counter", "get", "get"),
        ("map", "get x", "get x"),
        ("map", "cas x - 1", "cas x - 1"),
        ("map", "x=a", 'x="a"'),
        ("map", "x=a", "x=“a”"),
    ],
)
def test_a_condition_can_name_each_command_without_parentheses(machine, command, condition) -> None:
    player = played(
        f"cluster 3 machine={machine}\nuntil leader\nrequest {command}\n"
        f"until committed {condition} and leader within 2s"
    )
    assert player.failures == []


def test_a_session_from_an_earlier_version_keeps_its_commands() -> None:
    """The earlier version saved what a person had typed, although the commands did nothing."""
    scenario = read_scenario(str(FILES / "version-1" / "typed-commands.raft"))
    assert scenario.warnings == ()
    session = Session.of_scenario(scenario)
    text = SessionWriter(session.history).write(outline_of(session))
    for either_scenario in (scenario, parse_scenario(text)):
        acts = [
            placed.statement.act
            for placed in either_scenario.statements
            if isinstance(placed.statement, ActionStatement)
        ]
        assert [act.command for act in acts] == [
            "x = 1",
            "“x=1”",
            "x=1 TO S2",
            "“x = 1” From C1",
            "GET x",
            "x=2",
        ]


def test_a_command_in_its_usual_form_stays_the_same() -> None:
    for command in ("x=1", "x=", "get x", "del x", "append x 1", "cas x - 1", "+3", "get", "what?"):
        assert standard_command(command) == command
    assert parse_scenario("raft 1\ncluster 3\nrequest x=a=b").warnings == ()
