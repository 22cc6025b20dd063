"""Tests of the checks that state machines and snapshots agree with the log."""

from typing import Any

import attrs
import pytest

from raftviz.core.properties.properties import (
    APPLIED_IN_ORDER,
    CORRECT_SNAPSHOTS,
    EXACTLY_ONCE_EXECUTION,
)
from raftviz.core.properties.state_machines import _remembers
from raftviz.core.sim.world import World
from raftviz.raft.cluster import Options
from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.rules import execute
from raftviz.raft.server import Snapshot
from raftviz.raft.state_machine import KeyValueMachine, Replica
from raftviz.raft.variants import variant_rules
from tests.core.properties.forged_records import (
    WatchedWorld,
    rules_with,
    watched,
    watched_with_leader,
)
from tests.core.sim.worlds import do, run, wait

SKIP_FAILED = rules_with(applied_after_failure=lambda last_applied, index: index)
AHEAD = rules_with(compaction_index=lambda server, through: server.log.last_index)


class EverySecondTime:
    """Executes y=1 as y=2 in the second call."""

    def __init__(self) -> None:
        self.calls = 0

    def __call__(self, replica: Replica, command: Command) -> tuple[Replica, str]:
        after, result = execute(replica, command)
        self.calls += command.text == "y=1"
        if command.text == "y=1" and self.calls == 2:
            return Replica(KeyValueMachine({"y": "2"}), after.sessions), result
        return after, result


def test_a_skipped_entry_is_reported() -> None:
    it = watched_with_leader(rules=SKIP_FAILED)
    do(it.world, "fail-apply S2", "request y=1 to S1 from C5")
    run(it.world, 200)

    violation = it.first(APPLIED_IN_ORDER)
    assert violation.index == 3
    assert 2 in violation.servers


def test_a_command_with_different_effects_on_two_servers_is_reported_once() -> None:
    it = watched_with_leader(rules=rules_with(execute=EverySecondTime()))
    do(it.world, "request y=1 to S1 from C5", "request z=1 to S1 from C6")
    run(it.world, 200)

    violation = it.first(APPLIED_IN_ORDER)
    assert violation.earlier >= 0
    assert len(it.checker.violations) == 1


def test_a_state_machine_that_changes_without_a_command_is_reported() -> None:
    it = watched_with_leader()
    it.forge(3, replica=Replica())
    assert it.first(APPLIED_IN_ORDER).index == 2


def test_a_decrease_of_last_applied_without_a_restart_is_reported() -> None:
    it = watched_with_leader()
    it.forge(2, last_applied=1, replica=Replica())

    violation = it.first(APPLIED_IN_ORDER)
    assert (violation.servers, violation.index) == (frozenset({2}), 2)
    assert it.world.branch[violation.earlier].part == 2


def test_retrying_a_failed_command_is_no_violation() -> None:
    it = watched_with_leader()
    do(it.world, "fail-apply S1", "fail-apply S2", "request y=1 to S1 from C5")
    run(it.world, 300)
    do(it.world, "crash S2", "restart S2")
    run(it.world, 300)

    assert it.world.hosts[2].server.last_applied == 3
    assert it.violated == set()


def without_sessions(*lines: str) -> WatchedWorld:
    """Return a cluster after these actions. Its servers do not recognize repeated commands."""
    it = watched_with_leader(rules=variant_rules("no_sessions"))
    do(it.world, *lines)
    run(it.world, 500)
    return it


def test_a_command_that_a_server_without_sessions_executes_once_is_no_violation() -> None:
    it = without_sessions("request y=1 to S1 from C5")
    do(it.world, "compact S2", "crash S3", "restart S3")
    run(it.world, 200)
    assert it.violated == set()


@pytest.mark.parametrize("command", ["y=1", "append y 1"])
def test_a_command_that_a_server_executes_twice_is_reported(command: str) -> None:
    it = without_sessions(f"request {command} to S1 from C5", "wake C5")
    violation = it.first(EXACTLY_ONCE_EXECUTION)
    assert (violation.index, violation.earlier >= 0) == (4, True)
    assert it.violated == {EXACTLY_ONCE_EXECUTION.name}


def test_a_read_that_a_server_executes_twice_is_no_violation() -> None:
    assert without_sessions("request get x to S1 from C5", "wake C5").violated == set()


@pytest.mark.parametrize(
    ("sessions", "session", "remembers"),
    [({-1: (2, "ok")}, 0, True), ({-1: (1, "ok")}, 0, False), ({}, 0, False), ({}, 7, True)],
    ids=["same serial", "earlier serial", "no result", "expired session"],
)
def test_a_server_recognizes_a_repeated_command_by_its_serial_or_its_expired_session(
    sessions: dict[int, tuple[int, str]], session: int, remembers: bool
) -> None:
    assert _remembers(Replica(sessions=sessions), Command("y=1", -1, 2, session)) is remembers


# Snapshots


def _snapshot(it: WatchedWorld, **changes: Any) -> None:
    """Let S2 take a snapshot in which ``changes`` are wrong."""
    server = it.world.hosts[2].server
    snapshot = attrs.evolve(Snapshot(2, 1, server.replica), **changes)
    it.forge(2, log=server.log.compact(2), snapshot=snapshot)


@pytest.mark.parametrize(
    "changes",
    [
        {"replica": Replica()},
        {"last_included_term": 2},
        {"last_included_index": 1, "replica": Replica()},
    ],
    ids=str,
)
def test_a_snapshot_that_differs_from_the_replaced_entries_is_reported(
    changes: dict[str, Any],
) -> None:
    it = watched_with_leader()
    _snapshot(it, **changes)

    violation = it.first(CORRECT_SNAPSHOTS)
    assert 2 in violation.servers
    assert violation.index == changes.get("last_included_index", 2)


def test_a_correct_snapshot_is_no_violation() -> None:
    it = watched_with_leader()
    _snapshot(it)
    assert it.violated == set()


def test_a_snapshot_of_unapplied_entries_is_reported() -> None:
    it = watched_with_leader(rules=AHEAD, options=Options(snapshot_every=1))
    do(it.world, "request y=1 to S1 from C5", "request y=2 to S1 from C6")
    run(it.world, 200)

    assert CORRECT_SNAPSHOTS.name in it.violated


@pytest.mark.parametrize("chunk", [7, 100_000])
def test_installing_snapshots_is_no_violation(chunk: int) -> None:
    it = watched_with_leader(options=Options(snapshot_every=2, chunk=chunk))
    do(it.world, "crash S3")
    for number in range(9):
        do(it.world, f"request k{number}={number} to S1")
        run(it.world, 60)
    do(it.world, "restart S3")
    wait(it.world, "S3.last_applied >= 10")
    do(it.world, "crash S3", "restart S3", "compact S1")
    run(it.world, 500)

    assert it.violated == set()


def test_each_branch_has_its_own_state_machines() -> None:
    it = watched_with_leader()
    fork = len(it.world.branch)
    do(it.world, "request y=1 to S1 from C5")
    wait(it.world, "committed y=1")
    twin = World.at(it.world.history, it.world.branch, count=fork, watcher=it.checker)
    do(twin, "request y=2 to S1 from C5")
    for world in (twin, it.world):
        run(world, 200)
        do(world, "compact S2")

    assert it.violated == set()


def test_a_repeated_command_is_found_behind_a_no_op_of_the_same_event() -> None:
    it, command = watched(), Command("y=1", -5, 1)
    log = Log([Entry(1, 1), Entry(2, 1, command), Entry(3, 1, command)])
    it.forge(1, current_term=1, log=log, commit_index=3, last_applied=3)
    assert it.first(EXACTLY_ONCE_EXECUTION).index == 3
