"""Tests of the check that a confirmed command is executed exactly once and never lost."""

import attrs
import pytest
from msgspec.structs import replace

from raftviz.core.properties.properties import (
    CORRECT_RESPONSES,
    EXACTLY_ONCE_EXECUTION,
    LINEARIZABILITY,
)
from raftviz.core.sim.history import Record
from raftviz.raft.log import Command, Entry
from raftviz.raft.messages import ClientResponse
from raftviz.raft.state_machine import Replica
from tests.core.properties.forged_records import rules_with, watched_with_leader
from tests.core.sim.whiteboards import COMMITTED, board
from tests.core.sim.worlds import do, run, wait

TOO_SOON = rules_with(may_answer=lambda index, commit_index: True)


def _forgetful(replica: Replica, command: Command) -> tuple[Replica, str]:
    machine, result = replica.machine.execute(command.text)
    return Replica(machine, {**replica.sessions, command.client: (command.serial, result)}), result


NO_SESSIONS = rules_with(execute=_forgetful)


def test_a_response_before_the_commit_is_a_violation() -> None:
    it = watched_with_leader(rules=TOO_SOON)

    violation = it.first(CORRECT_RESPONSES)
    assert violation.servers == {1}
    record: Record = it.world.branch[violation.event]
    assert any(isinstance(flight.message, ClientResponse) for flight in record.flights)


def test_a_response_to_an_unknown_request_is_a_violation() -> None:
    it = watched_with_leader()
    it.say(2, -4, ClientResponse(7, "ok"))
    assert it.first(CORRECT_RESPONSES).servers == {2}


def test_a_repeated_response_is_no_violation() -> None:
    it = watched_with_leader()
    it.say(1, -1, ClientResponse(1, "ok"))
    assert it.violated == set()


def _repeat_a_command(rules: str) -> list[str]:
    it = watched_with_leader(rules=NO_SESSIONS) if rules == "no sessions" else watched_with_leader()
    do(it.world, "request append k v to S1 from C5")
    wait(it.world, "S2.last_log_index == 3")
    do(it.world, "cut S2 -> S1", "cut S3 -> S1")  # they store it, but S1 receives no response
    run(it.world, 700)
    do(it.world, "heal")
    run(it.world, 1500)
    commands = [entry.command for entry in it.world.hosts[1].server.log]
    assert sum(command is not None and command.client == -5 for command in commands) > 1
    return sorted(it.violated)


def test_executing_a_repeated_command_twice_is_a_violation() -> None:
    assert _repeat_a_command("no sessions") == [EXACTLY_ONCE_EXECUTION.name]


def test_executing_a_repeated_command_once_is_no_violation() -> None:
    assert _repeat_a_command("correct") == []


@pytest.mark.parametrize(("result", "violated"), [
    ("no", {CORRECT_RESPONSES.name, LINEARIZABILITY.name}), ("ok", set())
])  # fmt: skip
def test_a_response_with_a_wrong_result_is_a_violation(result: str, violated: set[str]) -> None:
    it = watched_with_leader()
    do(it.world, "request y=1 to S1 from C5")
    wait(it.world, "committed y=1")
    flight = next(f for f in it.world.flights.values() if f.target == -5)
    changed = replace(flight, message=ClientResponse(1, result))
    it.world.flights[flight.id] = changed
    run(it.world, 60)

    assert it.violated == violated
    if violated:
        violation = it.first(CORRECT_RESPONSES)
        assert violation.earlier == flight.cause
        assert 1 in violation.servers


def test_replacing_an_entry_after_the_response_to_its_client_is_a_violation() -> None:
    it = watched_with_leader()
    server = it.world.hosts[2].server
    other = server.log.truncate_from(2).append((Entry(2, 2, Command("x=9", -6, 1)),))
    it.forge(2, log=other, current_term=2, commit_index=1, last_applied=1, voted_for=0)
    it.forge(2, commit_index=2, last_applied=2)

    violation = it.first(CORRECT_RESPONSES)
    assert violation.index == 2
    assert {1, 2} <= violation.servers
    answered = it.world.branch[violation.earlier]
    assert any(isinstance(flight.message, ClientResponse) for flight in answered.flights)


def test_a_response_for_the_rival_of_a_committed_entry_names_this_conflict():
    moves = f"{COMMITTED}; elect S5; elect S5 with S3 S4; request x=B to S5; copy S5 -> S3 S4"
    violations = board(moves, "5\nvariant no_log_check").violations
    assert "a different entry had been committed at index 1" in " ".join(
        str(violation.account) for violation in violations
    )


def test_the_correct_result_is_not_ascribed_to_a_server_that_had_another() -> None:
    it = watched_with_leader(rules=rules_with(execute=_wrong_value))
    do(it.world, "request x=7 to S1")
    run(it.world, 100)
    do(it.world, "request get x to S1")
    run(it.world, 100)
    assert str(it.first(CORRECT_RESPONSES).explanation).endswith("the correct result is “7”.")


def _wrong_value(replica: Replica, command: Command) -> tuple[Replica, str]:
    return replica.apply(attrs.evolve(command, text=command.text.replace("7", "8")))
