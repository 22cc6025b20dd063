"""Tests of the linearizability check in simulations and recordings."""

from typing import Any

import pytest

from raftviz.core.properties.client_operations import starts_with_entries
from raftviz.core.properties.order_search import LONGEST_ORDER
from raftviz.core.properties.properties import LINEARIZABILITY, Violation
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World
from raftviz.raft.cluster import Options
from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.messages import ClientResponse
from raftviz.raft.server import Persistent
from raftviz.raft.state_machine import SESSION_EXPIRED
from tests.core.properties.client_requests import request
from tests.core.properties.forged_records import WatchedWorld, watched_with_leader
from tests.core.recordings.recording_builder import JsonObject, read
from tests.core.sim.worlds import a_world, do, flights, run, wait


def with_cut_off_follower(**options: Any) -> WatchedWorld:
    """Return a cluster whose leader S1 has committed x=2, while S3 only knows x=1."""
    it = watched_with_leader(options=Options(**options))
    do(it.world, "cut S1 <-> S3", "cut S2 <-> S3", "request x=2 to S1 from C2")
    wait(it.world, "answered == 2")
    return it


def found(it: WatchedWorld) -> list[Violation]:
    """Return the violations of linearizability."""
    return [
        violation for violation in it.checker.violations if violation.property is LINEARIZABILITY
    ]


class TestReads:
    def test_a_read_of_an_old_value_is_a_violation(self) -> None:
        it = with_cut_off_follower(reads="local")
        do(it.world, "request get x to S3 from C3")
        run(it.world, 60)

        violation = it.first(LINEARIZABILITY)
        assert violation.servers == {3}
        assert it.world.branch[violation.event].part == -3
        assert it.world.branch[violation.earlier].part == -2  # C2 knows that x=2 is done
        assert all(fact in violation.explanation for fact in ("C3", "“1”", "get x", "x=2", "C2"))

    def test_each_read_of_an_old_value_is_reported(self) -> None:
        it = with_cut_off_follower(reads="local")
        for server in (3, 1, 3):
            do(it.world, f"request get x to S{server} from C3")
            run(it.world, 60)

        assert len(found(it)) == 2

    def test_a_read_of_the_new_value_is_no_violation(self) -> None:
        it = with_cut_off_follower(reads="local")
        wait(it.world, "S2.commit_index == S1.commit_index")
        do(it.world, "request get x to S2 from C3")
        run(it.world, 60)

        assert it.world.clients[-3].last_result == "2"
        assert not found(it)

    def test_an_outdated_server_can_answer_a_read_of_an_unchanged_key(self) -> None:
        it = with_cut_off_follower(reads="local")
        do(it.world, "request get y to S3 from C3")
        run(it.world, 60)

        assert not found(it)


class TestExplanations:
    def test_a_long_order_is_shortened(self) -> None:
        it = watched_with_leader()
        for number in range(1, 21):
            request(it, f"y={number}")
        request(it, "get y", "3")

        explanation = it.first(LINEARIZABILITY).explanation
        assert "y=20" in explanation
        assert "y=10" not in explanation
        assert "…" in explanation

    def test_a_read_of_a_value_that_no_client_wrote_has_no_contradicted_event(self) -> None:
        it = watched_with_leader()
        request(it, "get y", "3")

        assert it.first(LINEARIZABILITY).earlier == -1


class TestOperations:
    def test_a_repeated_request_is_the_same_operation(self) -> None:
        """The first response is lost, so the client sends the request again."""
        it = watched_with_leader(options=Options(machine="counter"), client_timeout_us=ms(100))
        do(it.world, "request +1 to S1 from C5")
        while not flights(it.world, ClientResponse, target=-5):
            it.world.step()
        do(it.world, "drop ClientResponse S1 -> C5")
        run(it.world, 400)
        request(it, "+1")

        assert it.world.clients[-5].last_result == "2"
        assert not it.violated

    def test_a_command_in_an_expired_session_may_have_been_executed(self) -> None:
        for result in ("", "1"):
            it = watched_with_leader()
            request(it, "y=1", SESSION_EXPIRED)
            request(it, "get y", result)

            assert not found(it)

    def test_opening_a_session_is_not_checked_as_an_operation(self) -> None:
        it = watched_with_leader(options=Options(machine="counter", sessions=1))
        for client in (5, 6, 5, 6):
            do(it.world, f"request +1 to S1 from C{client}")
            run(it.world, 200)

        assert SESSION_EXPIRED in {client.last_result for client in it.world.clients.values()}
        assert not found(it)


class TestBranches:
    def test_a_branch_continues_with_the_operations_before_its_start(self) -> None:
        it = with_cut_off_follower(reads="local")
        wait(it.world, "S2.commit_index == S1.commit_index")
        fork = len(it.world.branch)
        do(it.world, "request x=3 to S1 from C2")
        wait(it.world, "answered == 3")
        other = World.at(
            it.world.history, it.world.branch, count=fork, new_branch="b", watcher=it.checker
        )
        do(other, "request get x to S3 from C3", "request get x to S2 from C4")
        run(other, 60)

        (violation,) = found(it)
        assert violation.branch == other.branch.number
        assert "x=3" not in violation.explanation


# C1 reads a value that no client in the recording has written.
STARTS = [
    {"kind": "start", "part": f"S{server}", "state": {"last_log_index": 0}} for server in (1, 2, 3)
]
REQUEST = {
    "kind": "wake",
    "time_us": 1,
    "part": "C1",
    "state": {"operation": {"command": "get x", "asked": "S1", "serial": 1}, "answered": 0},
}
RESPONSE = {"from": "S1", "to": "C1", "type": "ClientResponse", "serial": 1}
KNOWN = {"complete": True, "settings": {"options": {"machine": "map"}}}


def is_violated(starts: list[JsonObject], result: JsonObject, **header: Any) -> bool:
    """Return whether a recording of this read violates linearizability."""
    response = {
        "kind": "deliver",
        "time_us": 2,
        "part": "C1",
        "message": {**RESPONSE, **result},
        "state": {"operation": "none", "answered": 1},
    }
    return LINEARIZABILITY.name in read(*starts, REQUEST, response, **header).violated_properties


class TestRecordings:
    def test_a_complete_recording_shows_the_violation(self) -> None:
        assert is_violated(STARTS, {"result": "7"}, **KNOWN)

    def test_an_incomplete_recording_can_lack_the_write_of_another_client(self) -> None:
        assert not is_violated(STARTS, {"result": "7"}, **{**KNOWN, "complete": False})

    def test_without_the_initial_values_a_read_cannot_be_judged(self) -> None:
        assert not is_violated([], {"result": "7"}, **KNOWN)

    def test_without_the_kind_of_state_machine_a_read_cannot_be_judged(self) -> None:
        assert not is_violated(STARTS, {"result": "7"}, complete=True)

    def test_without_the_result_a_read_cannot_be_judged(self) -> None:
        assert not is_violated(STARTS, {}, **KNOWN)


def test_with_initial_log_entries_a_read_of_an_unknown_value_is_no_violation() -> None:
    start = dict.fromkeys((1, 2, 3), Persistent(1, 0, Log([Entry(1, 1, Command("y=1"))])))
    it = watched_with_leader(start=start)
    request(it, "get y", "7")

    assert not found(it)


class TestOrderInTheExplanation:
    def test_the_order_shows_the_result_of_a_read_but_not_of_a_write(self) -> None:
        it = watched_with_leader()
        request(it, "get x")
        request(it, "x=2")
        request(it, "get x", "9")

        assert it.first(LINEARIZABILITY).explanation.endswith("C5: get x → 1, C5: x=2.")

    @pytest.mark.parametrize("writes", [LONGEST_ORDER, LONGEST_ORDER + 1])
    def test_only_a_shortened_order_begins_with_an_ellipsis(self, writes: int) -> None:
        it = watched_with_leader()
        for number in range(writes):
            request(it, f"y={number}")
        request(it, "get y", "wrong")

        assert ("…" in it.first(LINEARIZABILITY).explanation) is (writes > LONGEST_ORDER)

    def test_an_operation_with_an_unknown_result_is_not_named_as_the_earlier_event(self) -> None:
        it = watched_with_leader()
        request(it, "y=1", SESSION_EXPIRED)
        request(it, "get y", "9")

        assert it.first(LINEARIZABILITY).earlier == -1


def test_results_are_not_checked_if_one_server_starts_with_entries() -> None:
    assert starts_with_entries(a_world(3, start={2: Persistent(1, 0, Log.of_terms(1))}).history)
