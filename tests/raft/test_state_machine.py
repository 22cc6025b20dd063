"""Tests that the state machine is deterministic, immutable and executes each command at most once."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from raftviz.raft.log import Command
from raftviz.raft.state_machine import (
    MACHINES,
    Replica,
    command_words,
    session_limit,
    standard_command,
)


def _run(*texts: str, machine: str = "map") -> tuple[Replica, list[str]]:
    replica, results = Replica(MACHINES[machine]), []
    for text in texts:
        replica, result = replica.apply(Command(text))
        results.append(result)
    return replica, results


def test_a_map_stores_returns_and_deletes_the_value_of_a_key() -> None:
    machine, results = _run("x=1", "get x", "x=2", "get x", "x=", "get x")
    assert results == ["ok", "1", "ok", "2", "ok", ""]
    assert machine.values == {}


def test_an_invalid_command_changes_no_value() -> None:
    machine, results = _run("x=1", "please", "get", "=3", "")
    assert results[1:] == ["invalid command"] * 4
    assert machine.values == {"x": "1"}


def test_applying_a_command_does_not_change_the_original_state_machine() -> None:
    before, _ = _run("x=1")
    after, _ = before.apply(Command("x=2", -1, 1))
    assert (before.values, before.sessions) == ({"x": "1"}, {})
    assert (after.values, after.sessions) == ({"x": "2"}, {-1: (1, "ok")})


def test_a_repeated_command_returns_the_same_result_and_is_not_executed() -> None:
    machine, _ = _run("x=1")
    machine, first = machine.apply(Command("get x", -1, 1))
    machine, _ = machine.apply(Command("x=2", -2, 1))
    again, second = machine.apply(Command("get x", -1, 1))
    assert first == second == "1"
    assert again is machine


def test_a_command_with_an_older_serial_number_is_not_executed() -> None:
    machine = Replica()
    for serial, text in enumerate(("x=1", "x=2"), 1):
        machine, _ = machine.apply(Command(text, -1, serial))
    assert machine.apply(Command("x=1", -1, 1))[0] is machine


def test_each_client_has_its_own_serial_numbers() -> None:
    machine, _ = Replica().apply(Command("x=1", -1, 1))
    machine, _ = machine.apply(Command("x=2", -2, 1))
    assert machine.values == {"x": "2"}


def test_commands_without_a_client_are_always_executed() -> None:
    machine, _ = _run("x=1", "x=2", "x=1")
    assert machine.values == {"x": "1"}
    assert machine.sessions == {}


def test_a_command_without_a_client_keeps_the_sessions() -> None:
    before, _ = Replica().apply(Command("x=1", -1, 1))
    after, _ = before.apply(Command("x=1"))
    assert after.sessions == before.sessions


COMMANDS = st.builds(
    Command,
    st.sampled_from(["x=1", "x=2", "y=1", "x=", "get x", "what"]),
    st.integers(-2, 0),
    st.integers(1, 4),
)


@given(st.lists(st.tuples(COMMANDS, st.integers(-1, 5)), max_size=12))
def test_repeated_commands_do_not_change_the_result(run: list[tuple[Command, int]]) -> None:
    """The log can contain repeated commands at any later position."""
    once = again = Replica()
    seen: list[Command] = []
    for command, retried in run:
        once, result = once.apply(command)
        again, same = again.apply(command)
        assert result == same
        if command.client:
            seen.append(command)
        if 0 <= retried < len(seen):
            again, _ = again.apply(seen[retried])
    assert once == again


@given(
    st.lists(
        st.builds(
            Command,
            st.sampled_from(["x=1", "x=2", "y=1", "x=", "get x", "what", "register 2"]),
            st.integers(-2, 0),
            st.integers(1, 4),
            st.integers(0, 3),
        ),
        max_size=12,
    )
)
def test_a_private_replica_has_the_same_results_and_leaves_shared_states_unchanged(
    commands: list[Command],
) -> None:
    replica = Replica()
    private = replica.mutable_copy()
    for command in commands:
        shared, before = private.immutable_copy(), replica
        replica, expected = replica.execute(command)
        private, result = private.execute(command)
        assert result == expected
        assert private.to_text() == replica.to_text()
        assert shared.to_text() == before.to_text()


@pytest.mark.parametrize(
    ("text", "is_known"),
    [("get", True), ("+1", True), ("-" + "9" * 18, True), ("-" + "9" * 19, False), ("x=1", False)],
)
def test_a_counter_knows_get_and_changes_of_at_most_18_digits(text: str, is_known: bool) -> None:
    assert MACHINES["counter"].knows(text) is is_known


@pytest.mark.parametrize("limit", ["", "x", "²", "9" * 20])
def test_a_command_with_an_invalid_limit_opens_no_session(limit: str) -> None:
    assert session_limit(f"register {limit}") == 0


@pytest.mark.parametrize(
    ("typed", "command"), [("GET  x", "get x"), ("Hello  World", "Hello  World"), ("", "")]
)
def test_only_known_commands_are_written_in_their_usual_form(typed: str, command: str) -> None:
    assert standard_command(typed) == command


def test_an_assignment_without_a_key_is_not_described_as_a_deletion() -> None:
    assert command_words("x=") == command_words("del x")
    assert command_words("=") == "="


@pytest.mark.parametrize(("machine", "text"), [("map", "x=1"), ("lock", "lock a")])
def test_a_machine_knows_only_its_own_commands(machine: str, text: str) -> None:
    assert MACHINES[machine].knows(text)
    assert not MACHINES[machine].knows("do something else")


@pytest.mark.parametrize(
    ("typed", "command"), [("x = 1", "x=1"), ("a b = 1", "a b = 1"), ("+ 1 2", "+ 1 2")]
)
def test_spaces_are_removed_only_from_a_simple_command(typed: str, command: str) -> None:
    assert standard_command(typed) == command
