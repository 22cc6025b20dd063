"""Tests of batching: a leader sends several commands in one request (dissertation §10.2.2)."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from raftviz.raft import reasons as why
from raftviz.raft.algorithm import receive_commands, step
from raftviz.raft.cluster import Cluster, Options
from raftviz.raft.extensions.leader_tasks import LeadershipTransfer, LeaderTasks
from raftviz.raft.inputs import Persisted
from raftviz.raft.log import Command
from raftviz.raft.messages import AppendEntriesRequest, ClientRequest, ClientResponse
from raftviz.raft.server import Server
from raftviz.raft.transition import Transition
from tests.raft.builders import (
    PLAIN,
    THREE,
    append,
    append_success,
    batch_due,
    fire,
    leader,
    leader_role,
    reasons,
    receive,
    request,
    sent,
    server,
    win_election,
)
from tests.raft.manual_network import ManualNetwork

BATCHES = Cluster.of_size(3, Options(batch=3))


def _send_commands(who: Server, count: int, cluster: Cluster = BATCHES) -> Transition:
    """Let a server receive ``count`` commands. Return the transition of the last command."""
    transition = Transition(who, ())
    for number in range(count):
        asked = request(f"x={number}", -1 - number)
        transition = receive(cluster, transition.server, -1 - number, asked)
    return transition


def _requests(transition: Transition) -> list[tuple[int, int, int]]:
    """Return the receiver, the previous log index and the number of entries of each request."""
    return [
        (to, m.prev_log_index, len(m.entries)) for to, m in sent(transition, AppendEntriesRequest)
    ]


READY = leader(4, (4,), match={2: 1, 3: 1})


@pytest.mark.parametrize("count", [1, 2])
def test_a_leader_appends_an_incomplete_batch_but_does_not_send_it(count: int) -> None:
    transition = _send_commands(READY, count)
    assert transition.server.log.last_index == 1 + count
    assert transition.messages == ()
    assert reasons(transition) == [why.GATHER]


def test_a_leader_stores_the_entries_of_an_incomplete_batch_immediately() -> None:
    transition = _send_commands(READY, 1)
    assert transition.persist == transition.server.persistent


def test_a_leader_sends_a_full_batch_in_one_request() -> None:
    transition = _send_commands(READY, 3)
    assert _requests(transition) == [(2, 1, 3), (3, 1, 3)]
    assert reasons(transition) == [why.LEADER_APPENDS]


def test_the_next_batch_begins_after_the_previous_batch() -> None:
    who = _send_commands(READY, 3).server
    who = receive(BATCHES, who, 2, append_success(4, 4)).server
    assert _send_commands(who, 2).messages == ()
    assert _requests(_send_commands(who, 3)) == [(2, 4, 3)]


def test_an_incomplete_batch_requests_a_batch_timer() -> None:
    """Each command requests the timer. The simulation starts only one timer."""
    assert _send_commands(READY, 1).batch
    assert _send_commands(READY, 2).batch
    assert not _send_commands(READY, 3).batch


def test_a_leader_sends_an_incomplete_batch_when_the_batch_timer_expires() -> None:
    transition = batch_due(BATCHES, _send_commands(READY, 2).server)
    assert _requests(transition) == [(2, 1, 2), (3, 1, 2)]
    assert reasons(transition) == [why.SEND_BATCH]
    assert transition.persist is None


def test_the_batch_timer_has_no_effect_without_waiting_commands() -> None:
    who = _send_commands(READY, 3).server
    transition = batch_due(BATCHES, who)
    assert transition.server is who
    assert transition.messages == ()


def test_a_former_leader_sends_no_batch() -> None:
    deposed = receive(BATCHES, _send_commands(READY, 2).server, 2, append(5)).server
    transition = batch_due(BATCHES, deposed)
    assert transition.server is deposed
    assert transition.messages == ()


def test_a_reelected_leader_sends_the_entries_of_its_former_batch() -> None:
    """Otherwise, the leader would never send these entries."""
    deposed = receive(BATCHES, _send_commands(READY, 2).server, 2, append(5)).server
    won = win_election(Cluster.of_size(3, Options(batch=3, no_op=False)), deposed).server
    assert leader_role(won).batched == won.log.last_index


def test_a_heartbeat_contains_the_entries_of_an_incomplete_batch() -> None:
    assert _requests(fire(BATCHES, _send_commands(READY, 1).server)) == [(2, 1, 1), (3, 1, 1)]


def test_a_response_does_not_cause_the_leader_to_send_an_incomplete_batch() -> None:
    who = _send_commands(READY, 3).server
    who = _send_commands(who, 2).server
    assert _requests(receive(BATCHES, who, 2, append_success(4, 4))) == []


def test_a_full_batch_waits_for_the_response_to_the_previous_request() -> None:
    who = _send_commands(_send_commands(READY, 3).server, 3).server
    assert _requests(receive(BATCHES, who, 2, append_success(4, 4))) == [(2, 4, 3)]


def test_max_entries_splits_a_batch() -> None:
    cluster = Cluster.of_size(3, Options(batch=5, max_entries=2))
    first = _send_commands(READY, 5, cluster)
    assert _requests(first) == [(2, 1, 2), (3, 1, 2)]
    second = receive(cluster, first.server, 2, append_success(4, 3))
    assert _requests(second) == [(2, 3, 2)]
    third = receive(cluster, second.server, 2, append_success(4, 5))
    assert _requests(third) == [(2, 5, 1)]


def test_a_new_leader_sends_its_no_op_immediately() -> None:
    assert _requests(win_election(BATCHES, server(3))) == [(2, 0, 1), (3, 0, 1)]


def test_each_command_of_a_batch_gets_a_response() -> None:
    who = _send_commands(READY, 3).server
    who = step(BATCHES, who, Persisted(4, 4)).server
    transition = receive(BATCHES, who, 2, append_success(4, 4))
    assert [to for to, _ in sent(transition, ClientResponse)] == [-1, -2, -3]


def test_a_single_server_commits_an_incomplete_batch_once_it_is_stored() -> None:
    net = ManualNetwork.of(Cluster.of_size(1, Options(batch=9)))
    net.fire(1)
    net.ask(1, request())
    assert net.up[1].commit_index == 2


def test_without_batching_a_leader_sends_each_command_immediately() -> None:
    transition = _send_commands(READY, 1, THREE)
    assert _requests(transition) == [(2, 1, 1), (3, 1, 1)]
    assert not transition.batch


@pytest.mark.parametrize("batch", [2, 5, 100])
def test_the_log_is_the_same_with_and_without_batching(batch: int) -> None:
    logs = []
    for options in (PLAIN, Options(no_op=False, batch=batch)):
        net = ManualNetwork.of(Cluster.of_size(3, options))
        net.fire(1)
        net.settle()
        for number in range(11):
            net.ask(1, request(f"x={number}", -1, number + 1))
            if number % 4 == 3:
                net.settle()
        for _ in range(2):
            net.fire(1)
            net.settle()
        assert net.up[2].commit_index == 11
        logs.append(net.up[2].log)
    assert logs[0] == logs[1]


@given(
    batch=st.integers(1, 6),
    gathered=st.integers(0, 3),
    reads=st.sampled_from(["log", "index", "local"]),
    leads=st.booleans(),
    texts=st.lists(st.sampled_from(["x=1", "get x", "register 5"]), max_size=12),
)
def test_commands_received_together_have_the_same_effect_as_separate_commands(
    batch: int, gathered: int, reads: str, leads: bool, texts: list[str]
) -> None:
    cluster = Cluster.of_size(3, Options(batch=batch, reads=reads, pipeline=2))
    who = _send_commands(READY if leads else server(4, (4,)), gathered, cluster).server
    commands = [Command(text, -1 - number, 1) for number, text in enumerate(texts)]
    together, single = Transition(who, ()), Transition(who, ())
    messages_together: list[object] = []
    messages_single: list[object] = []
    for together in receive_commands(cluster, who, commands):
        messages_together += together.messages
    for command in commands:
        single = receive(cluster, single.server, command.client, ClientRequest(command))
        messages_single += single.messages
    assert together.server == single.server
    assert messages_together == messages_single
    assert together.persist == single.persist
    assert together.batch == single.batch


def test_commands_that_fit_into_the_batch_need_one_transition() -> None:
    (gathered,) = receive_commands(BATCHES, READY, [Command("x=1", -1, 1), Command("x=2", -2, 1)])
    assert gathered.server.log.last_index == READY.log.last_index + 2


def test_reads_are_collected_like_writes_if_they_are_stored_in_the_log() -> None:
    reads = [Command("get x", -1, 1), Command("get y", -2, 1)]
    assert len(list(receive_commands(BATCHES, READY, reads))) == 1


def test_a_leader_collects_no_commands_during_a_leadership_transfer() -> None:
    leaving = READY.with_tasks(LeaderTasks(transfer=LeadershipTransfer(2, until=9, is_asked=True)))
    (held,) = receive_commands(BATCHES, leaving, [Command("x=1", -1, 1)])
    assert held.server.log == READY.log


def test_a_command_after_a_registration_keeps_its_place() -> None:
    commands = [Command("register 5", -1, 1), Command("x=1", -2, 1)]
    *_, last = receive_commands(BATCHES, READY, commands)
    added = last.server.log.slice(READY.log.last_index + 1, last.server.log.last_index)
    assert [entry.command.text for entry in added] == ["register 5", "x=1"]
