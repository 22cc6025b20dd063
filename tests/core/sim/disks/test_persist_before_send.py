"""Tests that servers store their state before they send it (Figure 2, persistent state)."""

import pytest

from raftviz.core.sim.events import ActionPerformed, Wrote
from raftviz.core.sim.host import Host
from raftviz.core.sim.units import ms
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    Message,
    RequestVoteRequest,
    RequestVoteResponse,
)
from raftviz.raft.server import Persistent
from tests.core.sim.worlds import (
    a_world,
    do,
    events_of_kind,
    flights,
    led_by,
    run,
    sent_messages,
    wait,
)
from tests.random_runs import runs
from tests.tools.search.random_run import run_random


def covers(durable: Persistent, message: Message, source: int, target: int) -> bool:
    """Return whether the disk of the sender contains the state that the message reports."""
    match message:
        case RequestVoteRequest(term):
            vote = durable.current_term > term or durable.voted_for == source
            return durable.current_term >= term and vote
        case RequestVoteResponse(term, vote_granted):
            vote = durable.current_term > term or durable.voted_for == target
            return durable.current_term >= term and (vote or not vote_granted)
        case AppendEntriesRequest(term):
            held = durable.log.last_index >= message.last_new_index
            return durable.current_term >= term and held
        case AppendEntriesResponse(term, success, match_index):
            held = durable.log.last_index >= match_index
            return durable.current_term >= term and (held or not success)
    return True


@pytest.mark.parametrize("seed", range(runs(6, 500)))
def test_in_random_runs_servers_store_their_state_before_they_send_it(seed: int) -> None:
    history = run_random(seed, 40).history
    for number, record, flight in sent_messages(history.root):
        if flight.source < 0 or (
            isinstance(record.event, ActionPerformed) and record.part != flight.source
        ):
            continue  # sent by a client, or copied by an action
        host = record.after
        assert isinstance(host, Host)
        durable = host.disk.durable
        assert covers(durable, flight.message, flight.source, flight.target), (number, record)


@pytest.mark.slow
def test_disks_in_random_runs_need_time_to_write() -> None:
    """Without slow disks, the test above could not fail."""
    written = [len(events_of_kind(run_random(seed, 40).history.root, Wrote)) for seed in range(10)]
    assert sum(written) > 100


def test_a_candidate_stores_its_own_vote_before_it_requests_votes() -> None:
    world = a_world(3, disk_us=(ms(7), ms(7)))
    do(world, "timeout S1")
    assert not world.flights
    run(world, 6.9)
    assert not world.flights
    run(world, 0.1)
    assert len(flights(world, RequestVoteRequest)) == 2


def test_a_follower_stores_new_entries_before_it_acknowledges_them() -> None:
    world = led_by(1)
    do(world, "request x=1 to S1")
    wait(world, "S2.last_log_index == 2")
    assert not [f for f in flights(world, AppendEntriesResponse, 2) if f.message.match_index == 2]
    assert world.hosts[2].disk.durable.log.last_index == 1
    run(world, 2)
    assert world.hosts[2].disk.durable.log.last_index == 2
    assert [f for f in flights(world, AppendEntriesResponse, 2) if f.message.match_index == 2]


def test_a_response_waits_for_all_earlier_writes_of_its_sender() -> None:
    """The response depends on a state that is not on the disk yet."""
    world = a_world(3, disk_us=(ms(50), ms(50)))
    do(world, "timeout S2")
    wait(world, "S1.voted_for == 2", 100)
    do(world, "timeout S3")
    run(world, 1)
    assert not flights(world, RequestVoteResponse)


def test_waiting_writes_are_stored_together() -> None:
    world = a_world(3, disk_us=(ms(5), ms(5)))
    do(world, "timeout S1", "timeout S1", "timeout S1")
    began = world.time_us
    run(world, 20)
    assert [r.time_us - began for r in events_of_kind(world.branch, Wrote)] == [ms(5), ms(10)]


def test_a_disk_without_latency_stores_a_write_immediately() -> None:
    world = a_world(3, disk_us=(0, 0))
    do(world, "timeout S1")
    assert world.hosts[1].disk.durable.current_term == 1
    assert len(flights(world, RequestVoteRequest)) == 2


def test_a_single_server_stores_an_entry_before_it_commits_it() -> None:
    world = a_world(1, disk_us=(ms(5), ms(5)))
    do(world, "timeout S1")
    run(world, 5)  # its vote for itself
    assert world.hosts[1].server.leader_id == 1
    assert world.hosts[1].server.commit_index == 0
    run(world, 5)  # its no-op
    assert world.hosts[1].server.commit_index == 1


def test_a_single_server_without_disk_latency_commits_immediately() -> None:
    world = a_world(1, disk_us=(0, 0))
    do(world, "timeout S1")
    assert world.hosts[1].server.commit_index == 1


def test_a_leader_counts_its_own_copy_of_an_entry_only_after_storing_it() -> None:
    world = led_by(1, 3, disk_us=(ms(60), ms(60)), latency_us=(ms(1), ms(1)))
    do(world, "request x=1 to S1")
    wait(world, "S1.last_log_index == 2")
    role = world.hosts[1].server.role
    assert role.match_index[1] == 1
