"""Test that keys and values with any characters become commands of the state machine."""

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from raftviz.live.key_value_commands import delete_command, get_command, put_command, value_in
from raftviz.raft.log import Command
from raftviz.raft.state_machine import MACHINES, KeyValueMachine, Replica

TEXT = st.text(st.characters(exclude_categories=["Cs"]))


@pytest.mark.slow
@given(TEXT.filter(bool), TEXT)
@example("home town", "New York")
@example("a=b", "c=d")
@example("%41", "100%25")
@example("x", "")
@example("x", '""')
@example("␣", "␣ \n\u2028\x1f\x00")
def test_a_value_is_read_as_it_was_written(key: str, value: str) -> None:
    machine, _ = KeyValueMachine().execute(put_command(key, value))

    assert value_in(machine.execute(get_command(key))[1]) == value


@given(TEXT.filter(bool), TEXT)
def test_a_deleted_key_has_no_value(key: str, value: str) -> None:
    machine, _ = KeyValueMachine().execute(put_command(key, value))
    machine, _ = machine.execute(delete_command(key))

    assert value_in(machine.execute(get_command(key))[1]) is None


@pytest.mark.long
@given(
    st.sampled_from(sorted(MACHINES)),
    st.text() | st.from_regex(r"(get|del|append|cas|lock|unlock|register|[+-])( ?\w*){0,4}"),
    st.integers(0, 3),
)
def test_no_command_stops_a_server(machine: str, text: str, session: int) -> None:
    replica, _ = Replica(MACHINES[machine]).execute(Command(text, -1, 1, session))

    assert Replica(MACHINES[machine]).from_text(replica.to_text()) == replica


def test_a_command_is_readable() -> None:
    assert put_command("home town", "New York") == "home␣town=New␣York"


@pytest.mark.parametrize("key", ["", "\udcff"])
def test_an_empty_or_invalid_key_is_refused(key: str) -> None:
    with pytest.raises(ValueError, match=r"key|Unicode"):
        put_command(key, "1")


def test_only_texts_are_keys_and_values() -> None:
    with pytest.raises(TypeError, match=r"value.*int"):
        put_command("n", 5)
    with pytest.raises(TypeError, match=r"key.*None"):
        get_command(None)
