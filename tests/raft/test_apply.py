"""Tests that servers apply each command once and in order, and tests of the state machines."""

import attrs
import pytest
from hypothesis import given
from hypothesis import strategies as st

from raftviz.raft.algorithm import step
from raftviz.raft.cluster import Cluster, Options
from raftviz.raft.inputs import Persisted
from raftviz.raft.log import Command
from raftviz.raft.messages import ClientResponse
from raftviz.raft.server import Server
from raftviz.raft.state_machine import MACHINES, ApplyFailed, Replica
from tests.raft.builders import (
    THREE,
    append,
    append_success,
    compact,
    fire,
    leader,
    receive,
    request,
    sent,
    server,
)
from tests.raft.manual_network import ManualNetwork


def _failing(who: Server) -> Server:
    return attrs.evolve(who, replica=attrs.evolve(who.replica, fails=True))


BEAT = append(4, (3, 4), commit=3)


def test_a_failed_command_and_the_commands_after_it_are_not_applied() -> None:
    after = receive(THREE, _failing(server(4, (4, 4, 4))), 2, BEAT).server
    assert (after.commit_index, after.last_applied) == (3, 0)
    assert after.replica.values == {}


def test_a_server_retries_a_failed_command() -> None:
    after = receive(THREE, _failing(server(4, (4, 4, 4))), 2, BEAT).server
    after = receive(THREE, after, 2, BEAT).server
    assert (after.last_applied, after.replica.values) == (3, {"x": "3"})


def test_a_server_accepts_entries_after_a_command_has_failed() -> None:
    who = receive(THREE, _failing(server(4, (4, 4, 4))), 2, BEAT).server
    after = receive(THREE, _failing(who), 2, append(4, (3, 4), (4,), commit=3)).server
    assert after.log.last_index == 4


def test_each_command_is_applied_exactly_once_despite_failures() -> None:
    net = ManualNetwork.of(Cluster.of_size(3, Options(machine="counter")))
    net.fire(1)
    net.settle()
    for serial in range(1, 6):
        for who in net.up:
            net.up[who] = _failing(net.up[who])
        net.ask(1, request("+1", 0, 0))
        net.settle()
        assert net.up[1].last_applied == net.up[1].commit_index - 1
        for _ in range(3):
            net.fire(1)
            net.settle()
        assert [who.replica.values["count"] for who in net.up.values()] == [str(serial)] * 3
        assert {who.last_applied for who in net.up.values()} == {serial + 1}


def test_a_leader_responds_only_after_it_has_executed_the_command() -> None:
    who = _failing(receive(THREE, leader(4), -1, request()).server)
    who = step(THREE, who, Persisted(4, 1)).server
    failed = receive(THREE, who, 2, append_success(4, 1))
    assert (failed.server.commit_index, failed.server.last_applied) == (1, 0)
    assert sent(failed, ClientResponse) == []
    again = fire(THREE, failed.server)
    assert sent(again, ClientResponse) == [(-1, ClientResponse(1, "ok"))]
    assert sent(fire(THREE, again.server), ClientResponse) == []


def test_a_snapshot_does_not_contain_a_failed_command() -> None:
    after = receive(THREE, _failing(server(4, (4, 4, 4), commit=2)), 2, BEAT).server
    assert compact(THREE, after).server.log.snapshot_index == 2


def test_a_state_machine_fails_only_once() -> None:
    with pytest.raises(ApplyFailed) as failed:
        attrs.evolve(Replica(), fails=True).apply(Command("x=1"))
    assert failed.value.replica == Replica()


# The state machines


def _run(machine: str, *texts: str) -> list[str]:
    replica, results = Replica(MACHINES[machine]), []
    for text in texts:
        replica, result = replica.apply(Command(text))
        results.append(result)
    return results


def test_a_map_can_set_read_and_delete_values() -> None:
    assert _run("map", "x=1", "get x", "del x", "get x", "x=2", "x=", "get x") == [
        *("ok", "1", "ok", "", "ok", "ok", "")
    ]


def test_a_map_can_append_to_existing_and_missing_values() -> None:
    assert _run("map", "append x a", "append x b", "get x") == ["ok", "ok", "ab"]


def test_a_map_can_compare_and_set_a_value() -> None:
    assert _run("map", "cas x - 1", "cas x - 2", "cas x 1 2", "cas x 1 3", "get x") == [
        *("ok", "no", "ok", "no", "2")
    ]


def test_a_counter_can_be_increased_decreased_and_read() -> None:
    assert _run("counter", "+3", "-1", "get", "", "-10", "+x") == ["3", "2", "2", "2", "-8", "-8"]


def test_a_lock_has_one_holder() -> None:
    assert _run("lock", "lock a", "lock b", "lock a", "unlock b", "unlock a", "lock b") == [
        *("ok", "held by a", "ok", "held by a", "ok", "ok")
    ]
    assert _run("lock", "unlock a", "open") == ["not locked", "invalid command"]


def test_a_command_with_an_old_serial_number_is_not_executed_again() -> None:
    replica = Replica(MACHINES["counter"])
    for serial in (1, 2, 3):
        replica, _ = replica.apply(Command("+1", -1, serial))
    for serial in (1, 2, 3):
        again, result = replica.apply(Command("+1", -1, serial))
        assert again == replica
        assert result == "3"


TEXTS = {
    "map": st.one_of(
        st.sampled_from(["x=1", "y=2", "x=", "del y", "append x é", "cas x - 1", "cas x 1 2"]),
        st.text(max_size=8),
        st.builds("{}={}".format, st.text(min_size=1, max_size=3), st.text(max_size=5)),
    ),
    "counter": st.one_of(st.builds("{:+d}".format, st.integers(-(10**17), 10**17)), st.text()),
    "seats": st.one_of(st.just("get"), st.builds("book {}".format, st.text(max_size=3))),
    "lock": st.one_of(
        st.sampled_from(["lock a", "lock b", "unlock a", "unlock b", "?"]),
        st.builds("lock {}".format, st.text(min_size=1, max_size=3)),
    ),
}


@pytest.mark.parametrize("machine", MACHINES)
@given(st.data())
def test_a_state_machine_loaded_from_its_text_behaves_like_the_original(
    machine: str, data: st.DataObject
) -> None:
    blank = Replica(MACHINES[machine])
    commands = st.lists(
        st.builds(Command, TEXTS[machine], st.integers(-3, 0), st.integers(1, 4)), max_size=12
    )
    replica = blank
    for command in data.draw(commands):
        replica, _ = replica.apply(command)
    text = replica.to_text()
    loaded = blank.from_text(text)
    assert loaded == replica
    assert loaded.to_text() == text
    for command in data.draw(commands):
        replica, result = replica.apply(command)
        loaded, same = loaded.apply(command)
        assert (loaded, same) == (replica, result)


def test_the_text_of_a_replica_does_not_depend_on_the_order_of_the_clients() -> None:
    replica, two = Replica(), Replica()
    for client in (-1, -2):
        replica, _ = replica.apply(Command(f"k{client}=1", client, 1))
    for client in (-2, -1):
        two, _ = two.apply(Command(f"k{client}=1", client, 1))
    assert replica == two
    assert replica.to_text() == two.to_text()


@pytest.mark.parametrize("machine", MACHINES)
def test_a_follower_can_restore_each_state_machine_from_a_snapshot(machine: str) -> None:
    options = Options(machine=machine, snapshot_every=2, chunk=10)
    net = ManualNetwork.of(Cluster.of_size(3, options))
    net.fire(1)
    net.settle()
    net.crash(3)
    for serial, text in enumerate(("+2", "lock a", "x=1", "book Ann", "+5", "unlock b"), 1):
        net.ask(1, request(text, -1, serial))
        net.settle()
    net.restart(3)
    for _ in range(3):
        net.fire(1)
        net.settle()
    values = net.up[1].replica.values
    assert (
        values
        == {
            "map": {"x": "1"},
            "counter": {"count": "7"},
            "lock": {"holder": "a"},
            "seats": {"seat 1": "Ann"},
        }[machine]
    )
    assert {who: up.replica for who, up in net.up.items()} == dict.fromkeys(
        (1, 2, 3), net.up[1].replica
    )


def test_each_booking_gets_the_next_seat() -> None:
    results = _run("seats", "book Ann", "book", "book Bob", "get")
    assert results == ["seat 1", "invalid command", "seat 2", "2"]


def test_replicas_do_not_compare_a_machine_that_they_share() -> None:
    unequal_to_itself = float("nan")
    assert Replica(unequal_to_itself) == Replica(unequal_to_itself)
