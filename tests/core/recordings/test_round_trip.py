"""Tests that a history is the same after writing it as a recording and reading it."""

import json
from collections.abc import Iterator
from contextlib import suppress

import attrs
import pytest

from raftviz.core.properties.checker import Checker
from raftviz.core.recordings import json_lines, schema
from raftviz.core.recordings.schema import MAX_NUMBER
from raftviz.core.scenario.runner import ScenarioRunner
from raftviz.core.session.session import Session
from raftviz.core.sim.history import FLIGHTS_PER_EVENT, History
from raftviz.core.sim.links.network import HeldFlight
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World, new_history
from raftviz.files.scenario_files import read_scenario, shipped_scenarios
from raftviz.raft.cluster import Cluster, Options
from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.messages import AppendEntriesRequest
from raftviz.raft.server import Persistent, Snapshot
from raftviz.raft.state_machine import Replica
from raftviz.raft.variants import variant_rules
from raftviz.system.input_errors import ScriptError
from raftviz.tools.search.random.campaign import random_settings
from raftviz.tools.search.random.random_user import RandomUser
from tests.core.recordings.recording_builder import (
    assert_same_histories,
    events_of,
    lines_of,
    read_bytes,
    write_recording,
)
from tests.core.sim.whiteboards import board
from tests.core.sim.worlds import a_world, do, flights, led_by, played, run
from tests.random_runs import runs
from tests.tools.search.random_run import WITH_RULES, RandomRun, run_random


def assert_round_trip(history: History) -> None:
    """Check that a history is the same after writing and reading."""
    assert_same_histories(read_bytes(write_recording(history)).history, history)


# Whole runs


@pytest.mark.long
@pytest.mark.parametrize("name", shipped_scenarios())
def test_each_included_scenario_is_the_same_after_writing_and_reading(name: str) -> None:
    scenario = read_scenario(name)
    player = ScenarioRunner(scenario)
    checker = Checker(player.history)
    player.watch(checker)
    player.play()

    found = read_bytes(write_recording(player.history, scenario.title))

    assert_same_histories(found.history, player.history)
    # A recording cannot be repeated, so it only suspects a cause.
    violations = [
        attrs.evolve(violation, account=violation.explanation.replace("cause is", "cause may be"))
        for violation in checker.violations
    ]
    assert (found.title, found.violations) == (scenario.title, violations)


@pytest.mark.long
@pytest.mark.parametrize("seed", range(runs(4, 200)))
def test_a_run_with_random_actions_is_the_same_after_writing_and_reading(seed: int) -> None:
    history = new_history(random_settings(seed))
    checker = Checker(history)
    RandomUser(World.at(history, watcher=checker)).visit(40)

    found = read_bytes(write_recording(history))

    assert_same_histories(found.history, history)
    assert found.violations == checker.violations


@pytest.mark.parametrize("seed", range(runs(2, 200)))
def test_a_run_with_changing_variants_is_the_same_after_writing_and_reading(seed: int) -> None:
    history = new_history(random_settings(seed))
    checker = Checker(history)
    visitor = RandomUser(World.at(history, watcher=checker))
    visitor.kinds = WITH_RULES
    visitor.visit(40)

    found = read_bytes(write_recording(history))

    assert_same_histories(found.history, history)
    assert found.violations == checker.violations


VARIANTS = {
    "count_next_index": 5,
    "match_is_current_len": 1,
    "vote_not_persisted": 1,
    "corrupt_state_ignored": 5,
    "caller_supplies_term": 1,
    "compact_uncommitted": 2,
}
"""Variants that together violate nearly every property, and the first seed to try. These runs are short."""


@pytest.mark.long
@pytest.mark.parametrize("variant", VARIANTS)
def test_violations_are_the_same_after_writing_and_reading(variant: str) -> None:
    broken = next(run for run in _runs(variant) if run.violations)

    found = read_bytes(write_recording(broken.history))

    assert_same_histories(found.history, broken.history)
    assert found.violations == broken.violations


def _runs(variant: str) -> Iterator[RandomRun]:
    for seed in range(VARIANTS[variant], 60):
        with suppress(ValueError):  # the variant can cause an error in the algorithm
            yield run_random(seed, 60, variant_rules(variant))


# Branches


def test_nested_branches_are_the_same_after_writing_and_reading() -> None:
    world = led_by(1)
    do(world, "request x=1")
    run(world, 40)
    history, root = world.history, world.branch
    first = World.at(history, root, count=len(root) // 2, new_branch="without")
    do(first, "crash S1", "request y=2")
    run(first, 400)
    second = World.at(history, first.branch, count=len(root) // 2 + 3, new_branch="deeper")
    run(second, 200)
    later = World.at(history, root, count=len(root) - 1, new_branch="late")
    do(later, "partition S1 | S2 S3")
    run(later, 100)
    first.branch.label.note, first.branch.label.color = "S1 is gone", 5

    assert_round_trip(history)


def test_a_recording_contains_the_events_of_several_branches_only_once() -> None:
    world = led_by(1)
    run(world, 200)
    branch = World.at(world.history, world.branch, count=20, new_branch="again")
    run(branch, 100)

    recorded = [
        (event["branch"], event["number"]) for event in events_of(write_recording(world.history))
    ]

    assert len(set(recorded)) == len(recorded) == len(world.branch) + len(branch.branch) - 20


def test_hidden_branches_are_written_only_if_visible_branches_need_their_events() -> None:
    session = Session.of_settings(Settings(servers=3, seed=1))
    for _ in range(12):
        session.step()
    history, root = session.history, session.branch
    branch = World.at(history, root, count=8, new_branch="instead")
    run(branch, 50)
    root.hidden = True
    gone = World.at(history, root, count=4, new_branch="gone")
    run(gone, 50)
    gone.branch.hidden = True

    found = read_bytes(write_recording(history)).history

    assert [b.name for b in found.branches] == ["main", "instead"]
    assert [len(b) for b in found.branches] == [8, len(branch.branch)]
    assert [b.hidden for b in found.branches] == [True, False]


# Rare states


def test_initial_logs_are_the_same_after_writing_and_reading() -> None:
    log = Log(Entry(i, 1 + i // 20, Command(f"x={i}")) for i in range(1, 41))
    start = {1: Persistent(4, 2, log), 2: Persistent(3, 0, log.truncate_from(30))}
    world = a_world(3, start=start)
    run(world, 300)

    assert_round_trip(world.history)


def test_very_high_log_indexes_are_the_same_after_writing_and_reading() -> None:
    # If raftviz needed memory for each index, it would run out of memory.
    last = MAX_NUMBER - 100
    disk = Persistent(1, 0, Log((), last, 1), Snapshot(last, 1, Replica()))
    world = a_world(3, start=dict.fromkeys((1, 2, 3), disk), options=Options(snapshot_every=3))
    checker = Checker(world.history)
    world.watcher = checker
    do(world, "timeout S1")
    for number in range(5):
        run(world, 60)
        do(world, f"request x={number}")
    do(world, "crash S1")
    run(world, 500)
    assert world.hosts[2].server.commit_index > last
    assert not checker.violations

    assert_round_trip(world.history)


@pytest.mark.slow
def test_a_long_log_is_divided_into_several_lines() -> None:
    log = Log(Entry(i, 1, Command(f"x={i % 7}")) for i in range(1, 25_001))
    history = new_history(Settings(servers=2, start={1: Persistent(1, 0, log)}))

    data = write_recording(history)

    assert max(map(len, data.splitlines())) < 300_000
    assert_same_histories(read_bytes(data).history, history)


@pytest.mark.slow
def test_snapshots_in_chunks_are_the_same_after_writing_and_reading() -> None:
    world = led_by(1, options=Options(snapshot_every=3, chunk=20))
    do(world, "crash S3")
    for n in range(9):
        do(world, f"request key{n}=value{n}")
        run(world, 60)
    do(world, "restart S3")
    run(world, 900)
    assert any(host.server.snapshot for host in world.hosts.values())

    assert_round_trip(world.history)


def test_damaged_and_full_disks_are_the_same_after_writing_and_reading() -> None:
    world = led_by(1, disk_us=(ms(5), ms(10)))
    do(world, "fail-write S2", "request x=1", "fill-disk S3")
    run(world, 4)
    do(world, "damage S2", "fail-apply S1")
    run(world, 300)
    do(world, "crash S2", "restart S2", "free-disk S3")
    run(world, 200)
    do(world, "request y=1")
    while not world.hosts[1].disk.writes:
        world.step()
    do(world, "tear S1", "restart S1")
    run(world, 300)
    assert world.hosts[2].refuses

    assert_round_trip(world.history)


def test_messages_to_a_paused_server_are_the_same_after_writing_and_reading() -> None:
    world = led_by(1)
    do(world, "pause S2", "request x=1")
    run(world, 120)
    assert world.hosts[2].backlog
    do(world, "resume S2")
    run(world, 100)

    assert_round_trip(world.history)


def test_held_delayed_and_duplicated_messages_are_the_same_after_writing_and_reading() -> None:
    world = led_by(1)
    do(world, "request x=1")
    while not flights(world, AppendEntriesRequest, 1, 3):
        world.step()
    do(world, "duplicate AppendEntries S1 -> S2", "hold AppendEntries S1 -> S3")
    run(world, 20)
    do(world, "delay AppendEntries S1 -> S3 by 10ms", "partition S3 | S1 S2", "heal")
    assert any(isinstance(flight, HeldFlight) for flight in world.flights.values())
    do(world, "release AppendEntries S1 -> S3")
    run(world, 100)

    assert_round_trip(world.history)


@pytest.mark.slow
def test_a_load_is_the_same_after_writing_and_reading() -> None:
    world = a_world(3, load=30, deadline_us=ms(100), options=Options(machine="seats", sessions=2))
    run(world, 500)
    do(world, "load 10 deadline 2s")
    run(world, 200)
    do(world, "load off")

    assert_round_trip(world.history)


@pytest.mark.slow
@pytest.mark.parametrize("machine", ["map", "counter", "lock"])
def test_each_type_of_state_machine_is_the_same_after_writing_and_reading(machine: str) -> None:
    command = {"map": "x=1", "counter": "+3", "lock": "lock me"}[machine]
    world = led_by(1, options=Options(machine=machine))
    do(world, f"request {command}", f"request {command} from C2", "crash S2")
    run(world, 200)
    do(world, "restart S2")
    run(world, 300)

    assert_round_trip(world.history)


@pytest.mark.parametrize("kind", ["deliver", "lose"])
def test_a_recorded_delivery_or_loss_can_have_no_cause(kind: str) -> None:
    lines = lines_of(write_recording(run_random(9, 25).history))
    next(line for line in lines if line.get("kind") == kind)["cause"] = None
    found = read_bytes("".join(f"{json.dumps(line)}\n" for line in lines).encode())

    assert_round_trip(found.history)


def test_a_run_with_a_variant_is_the_same_after_writing_and_reading() -> None:
    history = new_history(Settings(servers=3, seed=3, disk_us=(ms(5), ms(9))))
    cluster = Cluster.of_size(3, Options(snapshot_every=2), variant_rules("log_not_persisted"))
    world = World.at(history, cluster=cluster)
    do(world, "timeout S1")
    run(world, 100)
    do(world, "request x=1", "request y=1", "request z=1")
    run(world, 100)
    do(world, "crash S2", "restart S2")
    run(world, 300)

    assert_round_trip(history)


# Contents of the lines


def test_the_header_describes_the_recording_and_each_line_has_a_kind() -> None:
    data = write_recording(
        played("cluster 5 seed=1\ntimeout S1\nuntil leader\nrequest x=1\nrun 100ms").history,
        "A title",
    )
    header, *lines = lines_of(data)

    assert (header["schema"], header["version"], header["title"]) == ("raftviz-trace", 1, "A title")
    assert header["servers"] == [f"S{n}" for n in range(1, len(header["servers"]) + 1)]
    assert header["events"] == len(events_of(data))
    assert header["settings"]["seed"] == 1
    assert {line["kind"] for line in lines} >= {"start", "branch", "act", "deliver", "write"}


def test_a_recorded_event_contains_its_messages_its_new_state_and_its_reasons() -> None:
    history = played(
        "cluster 5 seed=1\ntimeout S1\nuntil leader == S1\nrequest x=1 to S1\nrun 60ms"
    ).history
    events = events_of(write_recording(history))

    (timeout, *_) = (event for event in events if event.get("act") == "timeout S1")
    assert timeout["part"] == "S1"
    assert timeout["reasons"][0]["section"] == "§5.2"
    assert timeout["reasons"][0]["id"] == "election_started"
    assert "S1" in timeout["reasons"][0]["sentence"]
    sent = next(message for event in events for message in event.get("sends", []))
    assert (sent["type"], sent["from"], sent["candidate_id"]) == ("RequestVote", "S1", "S1")
    arrived = next(e for e in events if e["kind"] == "deliver" and e["message"]["id"] == sent["id"])
    assert arrived["time_us"] == sent["arrives_us"]
    assert arrived["cause"] == sent["id"] // FLIGHTS_PER_EVENT
    state = arrived["state"]
    assert (state["current_term"], state["voted_for"], state["status"]) == (1, "S1", "up")
    appended = [e for e in events if "x=1" in json.dumps(e.get("state", {}).get("log", ""))]
    assert {event["part"] for event in appended} == {f"S{n}" for n in range(1, 6)}


def test_each_event_of_a_server_contains_its_most_important_fields() -> None:
    history = played("cluster 5 seed=1\ntimeout S1\nrun 500ms").history
    first = {"status", "role", "current_term", "voted_for", "commit_index", "last_applied"}

    for event in events_of(write_recording(history)):
        if event["part"].startswith("S"):
            assert first <= event["state"].keys()


# Limits


@pytest.mark.parametrize(
    ("limit", "words"),
    [
        ("MAX_EVENTS", "events"),
        ("MAX_BRANCHES", "branches"),
        ("MAX_PARTS", "log entries and messages"),
        ("MAX_LINE", "longer"),
        ("MAX_SIZE", "larger"),
    ],
)
def test_raftviz_writes_no_recording_that_exceeds_a_limit(
    monkeypatch: pytest.MonkeyPatch, limit: str, words: str
) -> None:
    history = run_random(9, 25).history
    monkeypatch.setattr(schema, limit, 0)
    with pytest.raises(OSError, match=words):
        write_recording(history)


def test_the_reader_and_the_writer_count_the_same_log_entries_and_messages(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    data = write_recording(run_random(9, 35).history)
    count = sum(map(json_lines.part_count, lines_of(data)))
    assert count > 30
    monkeypatch.setattr(schema, "MAX_PARTS", count)
    read_bytes(data)
    monkeypatch.setattr(schema, "MAX_PARTS", count - 1)
    with pytest.raises(ScriptError, match="log entries and messages"):
        read_bytes(data)


@pytest.mark.slow
def test_the_search_of_a_client_is_the_same_after_writing_and_reading() -> None:
    world = led_by(1, 7)
    do(world, "partition S1 S2 S3", "request x=1 to S2")
    run(world, 1000)
    assert_round_trip(world.history)


def test_the_clients_that_a_bug_remembers_by_index_are_recorded() -> None:
    session = board("elect S1 with S2; request a=1 to S1", "3\nvariant result_matched_by_index")
    assert session.moment.state.hosts[1].server.waiting_clients
    assert_round_trip(session.history)
