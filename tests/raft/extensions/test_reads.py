"""Reads without the log: what the dissertation (§6.4) and the tests of etcd's raft library demand."""

import pytest

from raftviz.core.sim.world import World
from raftviz.raft.cluster import Cluster, Options
from raftviz.raft.extensions import reasons as why
from raftviz.raft.extensions.leader_tasks import LeaderTasks
from raftviz.raft.extensions.reads import with_new_round, without_lease
from raftviz.raft.extensions.rules import lease_is_valid, read_index
from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    ClientResponse,
    NotLeader,
    ReadIndexRequest,
    ReadIndexResponse,
)
from raftviz.raft.quorum import Configuration
from raftviz.raft.replication_requests import heartbeats_to
from raftviz.raft.server import Candidate, Follower, Role
from raftviz.raft.state_machine import CounterMachine, Replica, registration
from raftviz.raft.transition import Transition
from tests.core.sim.worlds import do, flights, note_of, run, wait
from tests.raft.builders import (
    append,
    append_success,
    leader,
    leader_role,
    receive,
    request,
    sent,
    server,
    with_snapshot,
)
from tests.raft.extensions.clusters import cluster_with, leaders, reasons, violations

INDEX = Options(reads="index")
THREE = Cluster.of_size(3, INDEX)


def answered(transition: Transition) -> list[int]:
    """Return the clients that receive a result."""
    return [client for client, _ in sent(transition, ClientResponse)]


def confirmation(number: int, match_index: int = 1) -> AppendEntriesResponse:
    """Return a follower's response to a heartbeat of this round, in term 1."""
    return AppendEntriesResponse(1, success=True, match_index=match_index, round=number)


def result(world: World, client: int = 1) -> str:
    """Return the last result that a client received."""
    return world.clients[-client].last_result


def written(reads: str) -> World:
    """Return a cluster in which x is 1."""
    world = cluster_with(reads=reads)
    do(world, "request x=1 to S1")
    run(world, 100)
    return world


@pytest.mark.parametrize("asked", ["S1", "S3"])
@pytest.mark.parametrize("reads", ["log", "index", "lease", "local"])
def test_a_read_returns_the_value(reads: str, asked: str) -> None:
    """Dissertation §6.4; etcd: TestReadOnlyOptionSafe, TestReadOnlyOptionLease."""
    world = written(reads)
    last_index = world.hosts[1].server.log.last_index
    do(world, f"request get x to {asked}")
    run(world, 100)
    assert result(world) == "1"
    assert (world.hosts[1].server.log.last_index > last_index) is (reads == "log")
    assert violations(world) == []


def test_an_isolated_leader_does_not_answer() -> None:
    """Dissertation §6.4: it cannot confirm that it is still the leader."""
    world = written("index")
    do(world, "partition S1", "request get x to S1")
    run(world, 250)
    assert world.clients[-1].operation is not None


def test_a_follower_answers_after_it_asked_the_leader() -> None:
    """Dissertation §6.4; etcd: TestReadOnlyOptionSafe."""
    world = written("index")
    do(world, "request get x to S3")
    run(world, 100)
    assert result(world) == "1"
    assert why.NOTE_READ_INDEX in reasons(world)


def test_a_follower_first_applies_the_entry_that_the_leader_names() -> None:
    """Dissertation §6.4, step 4."""
    read = request("get x")
    asking = receive(THREE, server(1, (1,), Follower(2)), -1, read).server
    informed = receive(THREE, asking, 2, ReadIndexResponse(1, read.command, 1))
    assert answered(informed) == []
    assert answered(receive(THREE, informed.server, 2, append(1, (1, 1), commit=1))) == [-1]


def test_a_server_that_is_no_longer_the_leader_names_no_entry() -> None:
    """In etcd, it forwards the question (TestNodeReadIndexToOldLeader). Here, the client asks again."""
    question = ReadIndexRequest(1, request("get x").command)
    assert receive(THREE, server(1, role=Follower(2)), 3, question).messages == ()


def test_a_learner_answers_reads() -> None:
    """Dissertation §4.2.1; etcd: TestReadOnlyWithLearner."""
    world = cluster_with(5, members=3, reads="index")
    do(world, "crash S5", "members S1 S2 S3 S4 S5", "request x=1 to S1")
    run(world, 100)
    do(world, "request get x to S4 from C2")
    run(world, 100)
    assert world.cluster.configuration_of(world.hosts[4].server).learners == (4, 5)
    assert world.clients[-2].operation is None
    assert result(world, 2) == "1"


def test_a_leader_needs_no_confirmation_of_learners() -> None:
    """etcd: TestReadOnlyWithLearner."""
    cluster = Cluster(Configuration((1,), learners=(2,)), INDEX)
    asked = receive(cluster, leader(1, (1,), of=2, commit=1), -1, request("get x"))
    assert answered(asked) == [-1]


def test_a_late_confirmation_does_not_count_for_a_later_read() -> None:
    """Dissertation §6.4, step 3; etcd: TestReadOnlyDuplicateRequest."""
    first = receive(THREE, leader(1, (1,), commit=1), -1, request("get x", -1))
    second = receive(THREE, first.server, -2, request("get x", -2))
    confirmed = receive(THREE, second.server, 2, confirmation(1))
    assert answered(confirmed) == [-1]
    late = receive(THREE, confirmed.server, 3, confirmation(1))
    assert answered(late) == []
    assert answered(receive(THREE, late.server, 3, confirmation(2))) == [-2]


def test_many_reads_share_a_round_of_heartbeats() -> None:
    """Dissertation §6.4: the leader collects reads while it waits for a round."""
    world = written("index")
    do(world, *[f"request get x to S1 from C{client}" for client in range(2, 8)])
    run(world, 5)
    assert len(flights(world, AppendEntriesRequest, source=1)) <= 2 + 2
    run(world, 100)
    assert {result(world, client) for client in range(2, 8)} == {"1"}


def test_a_new_leader_waits_for_an_entry_of_its_own_term() -> None:
    """Dissertation §6.4, step 1; etcd: TestReadOnlyForNewLeader."""
    log = Log.of_terms(1, 1, 2)
    assert read_index(log, commit_index=1, current_term=2) == 3
    assert read_index(log.append([Entry(4, 2)]), commit_index=3, current_term=2) == 3


def test_a_new_leader_answers_after_it_has_committed_an_entry_of_its_own_term() -> None:
    """Dissertation §6.4, step 1; etcd: TestReadOnlyForNewLeader."""
    asked = receive(THREE, leader(1, (0, 1)), -1, request("get x"))
    confirmed = receive(THREE, asked.server, 2, confirmation(1))
    assert answered(confirmed) == []
    assert answered(receive(THREE, confirmed.server, 2, append_success(1, 2))) == [-1]


def test_an_isolated_leader_answers_only_during_its_lease() -> None:
    """Dissertation §6.4.1: the lease ends before another server can become the leader."""
    world = written("lease")
    do(world, "partition S1", "request get x to S1")
    run(world, 30)
    assert result(world) == "1"
    run(world, 120)
    do(world, "request get x to S1 from C2")
    run(world, 100)
    assert world.clients[-2].operation is not None


def test_a_paused_leader_loses_its_lease() -> None:
    """Its clock counts heartbeats, so it does not know how long it was paused."""
    world = written("lease")
    do(world, "pause S1")
    wait(world, "any_leader", within_ms=1_000)
    do(world, "request x=2 to leader", "request get x to S1 from C2")
    run(world, 60)
    do(world, "partition S1", "resume S1")
    run(world, 30)
    assert world.clients[-2].operation is not None
    assert violations(world) == []


def test_a_leader_gives_up_its_lease_when_it_asks_a_successor() -> None:
    """Dissertation §6.4.1: the successor does not wait for an election timeout."""
    world = written("lease")
    do(world, "transfer S2", "partition S1 S2 | S3")
    assert leader_role(world.hosts[1].server).tasks.lease_until < 0
    run(world, 200)
    assert leaders(world) == [2]
    assert violations(world) == []


def test_a_timeout_cannot_break_a_lease() -> None:
    """During a lease, no server may start an election, even if the user requests a timeout."""
    world = written("lease")
    assert note_of(do(world, "timeout S2"))
    do(world, "partition S1")
    run(world, 170)
    assert not note_of(do(world, "timeout S2"))


def test_rounds_before_leases_were_enabled_give_no_lease() -> None:
    """The followers could still vote at that time."""
    for reads, counts in (("index", False), ("lease", True)):
        cluster = Cluster.of_size(3, Options(reads=reads))
        started = leader_role(with_new_round(cluster, leader()))
        assert bool(started.tasks.rounds) is counts


def test_a_local_read_can_be_old() -> None:
    """Dissertation §6.4: each server answers from its own state."""
    world = written("local")
    do(world, "partition S3", "request x=2 to S1")
    run(world, 60)
    do(world, "request get x to S3")
    run(world, 60)
    assert result(world) == "1"


def test_a_registration_is_not_a_read() -> None:
    """It starts a session, so it must be in the log."""
    assert not Replica(CounterMachine()).is_read(registration(1))
    assert Replica(CounterMachine()).is_read("get")


@pytest.mark.parametrize("role", [Follower(2), Candidate(frozenset({1}))])
def test_a_read_index_for_which_the_server_does_not_wait_is_ignored(role: Role) -> None:
    ignored = receive(THREE, server(1, role=role), 2, ReadIndexResponse(1, Command("get x"), 0))
    assert [because.reason for because in ignored.because] == [why.READ_FORGOTTEN]


def test_a_read_without_a_client_is_not_taken_for_the_read_of_a_follower() -> None:
    waiting = receive(THREE, leader(1, (1,), commit=1), 0, request("get x", client=0)).server
    assert answered(receive(THREE, waiting, 2, confirmation(1))) == [0]


@pytest.mark.parametrize(("reads", "leader_id"), [("lease", 2), ("index", 0)])
def test_a_follower_that_cannot_ask_for_a_read_index_rejects_the_read(
    reads: str, leader_id: int
) -> None:
    cluster = Cluster.of_size(3, Options(reads=reads))
    rejected = receive(cluster, server(1, role=Follower(leader_id)), -1, request("get x"))
    assert rejected.messages == ((-1, NotLeader(1, leader_id)),)


def test_a_lease_ends_at_its_last_heartbeat() -> None:
    assert [lease_is_valid(beats, lease_until=3) for beats in (2, 3)] == [True, False]


@pytest.mark.parametrize("tasks", [LeaderTasks(lease_until=5), LeaderTasks(rounds=((1, 0),))])
def test_ending_a_lease_also_forgets_the_rounds_that_would_renew_it(tasks: LeaderTasks) -> None:
    assert leader_role(without_lease(leader().with_tasks(tasks))).tasks == LeaderTasks()


def test_a_read_that_waits_for_a_commit_starts_no_second_round() -> None:
    cluster, new = Cluster.of_size(3, Options(reads="lease")), leader(1, (1,))
    waiting = receive(cluster, new, -1, request("get x")).server
    confirmed = receive(cluster, waiting, 2, confirmation(1, match_index=0)).server
    assert leader_role(confirmed).tasks.round == 1


def test_a_follower_answers_each_of_several_reads_once() -> None:
    first, second = request("get x", -1), request("get y", -2)
    follower = server(1, (1,), Follower(2), commit=1)
    for read in (first, second):
        follower = receive(THREE, follower, read.command.client, read).server
    told = receive(THREE, follower, 2, ReadIndexResponse(1, second.command, 1))
    assert answered(told) == [-2]
    assert answered(receive(THREE, told.server, 2, ReadIndexResponse(1, first.command, 1))) == [-1]


def test_the_heartbeat_for_a_read_is_empty_and_starts_after_the_snapshot() -> None:
    compacted = with_snapshot(leader(1, (1, 1, 1, 1), commit=4, next_index={2: 1}), 2)
    ((_, heartbeat),) = heartbeats_to(THREE, compacted, (2,))
    assert (heartbeat.prev_log_index, heartbeat.entries) == (2, ())
