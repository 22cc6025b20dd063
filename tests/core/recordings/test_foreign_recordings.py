"""Tests of recordings that other programs wrote. Missing values are unknown."""

from typing import Any

import pytest

from raftviz.core.reason_words.table import reason_sentence
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.events import Delivered, Lost, TimedOut, UnexplainedChange
from raftviz.core.sim.fault_reasons import LOST
from raftviz.core.sim.host import Host, Status
from raftviz.core.sim.partial_state import OF_HOST, OF_ROLES, UNKNOWN_COMMAND
from raftviz.raft.log import Command, Log
from raftviz.raft.messages import AppendEntriesRequest, NotLeader
from raftviz.raft.server import Candidate, Leader
from raftviz.resources import asset_path
from tests.core.recordings.recording_builder import (
    JsonObject,
    assert_same_histories,
    read,
    read_bytes,
    write_recording,
)


def note(part: str, time_us: int = 0, **state: Any) -> JsonObject:
    """Return an event that only contains the new state of a server or client."""
    return {"kind": "note", "part": part, "time_us": time_us, "state": state}


def send(time_us: int, *messages: JsonObject, part: str = "S1") -> JsonObject:
    return {"kind": "note", "part": part, "time_us": time_us, "sends": list(messages)}


def arrive(time_us: int, message: JsonObject, **state: Any) -> JsonObject:
    return {"kind": "deliver", "time_us": time_us, "message": message, "state": state}


VOTE: JsonObject = {"type": "RequestVote", "term": 1, "last_log_index": 0, "last_log_term": 0}


# The included recording


def test_the_included_recording_shows_a_server_that_votes_twice() -> None:
    found = read_bytes((asset_path("traces") / "two-leaders.jsonl").read_bytes())

    assert found.title == "A vote that was forgotten"
    assert found.violated_properties == ["vote_once", "election_safety"]
    assert found.violations[0].explanation == (
        "beta voted for alpha in term 1 and then voted for gamma in the same term."
    )


def test_a_client_can_have_any_number() -> None:
    found = read({"kind": "wake", "part": "C1234567", "time_us": 0})

    assert found.records[0].part == -1_234_567


def test_the_servers_of_a_recording_keep_their_names() -> None:
    found = read_bytes((asset_path("traces") / "two-leaders.jsonl").read_bytes())

    assert found.history.is_recording
    assert found.history.recording is not None
    assert found.history.recording.names == {1: "alpha", 2: "beta", 3: "gamma"}


# Unknown values


def test_all_values_are_unknown_before_the_first_event() -> None:
    found = read()

    for server in (1, 2, 3):
        assert found.host(server).unknown == set(OF_HOST) - set(OF_ROLES) | {"language"}
    assert found.history.start.network.unknown == {"quality"}


def test_values_that_are_missing_in_an_event_are_unknown() -> None:
    host = read(note("S1", current_term=3, role="follower")).host(1)

    assert host.server.current_term == 3
    assert not host.unknown & {"current_term", "role"}
    assert {"voted_for", "log", "commit_index", "durable", "timer", "leader"} <= host.unknown


def test_a_value_that_an_event_does_not_contain_keeps_its_last_value() -> None:
    host = read(note("S1", commit_index=4), note("S1", 10, last_applied=3)).host(1)

    assert (host.server.commit_index, host.server.last_applied) == (4, 3)


def test_null_makes_a_value_unknown() -> None:
    found = read(note("S1", commit_index=4), note("S1", 10, commit_index=None))

    assert "commit_index" not in found.host(1, 1).unknown
    assert "commit_index" in found.host(1).unknown


def test_in_a_new_term_the_vote_is_unknown_until_it_is_reported() -> None:
    found = read(
        note("S1", current_term=3, voted_for="S2"),
        note("S1", 10, commit_index=1),
        note("S1", 20, current_term=4),
        note("S1", 30, voted_for="nobody"),
    )

    assert [found.host(1, n).server.voted_for for n in (1, 2, 3, 4)] == [2, 2, 0, 0]
    assert ["voted_for" in found.host(1, n).unknown for n in (1, 2, 3, 4)] == [
        False,
        False,
        True,
        False,
    ]


def test_after_a_change_of_role_the_fields_of_the_new_role_are_unknown() -> None:
    found = read(
        note("S1", role="candidate", granted=["S1"]),
        note("S1", 10, role="leader"),
        note("S1", 20, match_index={"S2": 4}),
        note("S1", 30, match_index={"S3": 2}),
    )

    assert isinstance(found.host(1, 1).server.role, Candidate)
    assert {"next_index", "match_index"} <= found.host(1, 2).unknown
    leader = found.host(1).server.role
    assert isinstance(leader, Leader)
    assert leader.match_index == {2: 4, 3: 2}
    assert "next_index" in found.host(1).unknown
    assert "match_index" not in found.host(1).unknown


def test_after_a_crash_only_the_values_on_disk_are_known() -> None:
    found = read(
        note("S1", role="leader", current_term=2, voted_for="S1", commit_index=5),
        note("S1", 10, status="crashed"),
        note("S1", 20, status="up"),
    )

    for count in (2, 3):
        host = found.host(1, count)
        assert {"role", "commit_index", "last_applied"} <= host.unknown
        assert (host.server.current_term, host.server.voted_for) == (2, 1)
    assert found.host(1, 2).status is Status.CRASHED
    assert found.host(1, 3).status is Status.UP


def test_a_server_with_an_event_is_running() -> None:
    found = read({"kind": "timeout", "part": "S2", "time_us": 5})

    assert isinstance(found.records[0].event, TimedOut)
    assert "status" not in found.host(2).unknown
    assert "status" in found.host(1).unknown


@pytest.mark.parametrize(
    "earlier", [[], [note("S1", status="crashed")]], ids=["unknown", "crashed"]
)
def test_a_server_with_a_role_is_running(earlier: list[JsonObject]) -> None:
    host = read(*earlier, note("S1", 10, role="leader", current_term=1)).host(1)

    assert host.is_up
    assert "status" not in host.unknown


def test_a_server_with_an_unknown_status_has_no_role() -> None:
    host = read(note("S1", role="leader"), note("S1", 10, status=None)).host(1)

    assert host.unknown >= {"status", "role"}
    assert not isinstance(host.server.role, Leader)


# Logs


def log_of(**state: Any) -> Host:
    return read(note("S1", **state)).host(1)


def test_an_event_can_contain_only_the_changed_log_entries() -> None:
    found = read(
        note("S1", log={"entries": [[1, 1, None], [2, 1, "x=1"]]}),
        note("S1", 10, log={"entries": [[3, 1, "y=1"]]}),
        note("S1", 20, log={"from": 2, "entries": [[2, 2, "z=1"]]}),
        note("S1", 30, log={"from": 2}),
    )

    assert [len(found.host(1, n).server.log) for n in (1, 2, 3, 4)] == [2, 3, 2, 1]
    assert found.host(1, 3).server.log[2].command == Command("z=1")


def test_a_recording_can_contain_only_the_last_index_and_term_of_a_log() -> None:
    host = log_of(last_log_index=7, last_log_term=3)

    assert (host.server.log.last_index, host.server.log.last_term, len(host.server.log)) == (
        7,
        3,
        0,
    )
    assert "entries" in host.unknown
    assert "log" not in host.unknown


def test_a_lower_last_log_index_deletes_the_last_entries() -> None:
    found = read(
        note("S1", log={"entries": [[1, 1, None], [2, 1, "x=1"], [3, 1, "y=1"]]}),
        note("S1", 10, last_log_index=2, last_log_term=1),
    )

    assert len(found.host(1).server.log) == 2
    assert "entries" not in found.host(1).unknown


@pytest.mark.parametrize(("before", "hidden"), [({"before_term": 2}, 4), ({}, 5)])
def test_the_first_entries_of_a_log_can_be_unknown(before: JsonObject, hidden: int) -> None:
    host = log_of(log={"from": 5, "entries": [[5, 3, "x=1"], [6, 3, "y=1"]], **before})

    assert host.server.log.snapshot_index == hidden
    assert host.server.log.last_index == 6
    assert "entries" in host.unknown


def test_a_log_can_begin_with_a_snapshot() -> None:
    host = log_of(log={"snapshot_index": 9, "snapshot_term": 2})

    assert (host.server.log.snapshot_index, host.server.log.snapshot_term) == (9, 2)
    assert "entries" not in host.unknown


def test_the_command_of_an_entry_can_be_in_the_log_of_another_server() -> None:
    found = read(
        note("S1", log={"entries": [[1, 1], [2, 1]]}),
        note("S2", 10, log={"entries": [[1, 1, "x=1"]]}),
    )

    log = found.host(1).server.log
    assert log[1].command == Command("x=1")
    assert log[2].command is UNKNOWN_COMMAND
    assert found.violations == []


def test_durable_all_means_that_the_whole_state_is_on_disk() -> None:
    host = log_of(current_term=2, voted_for="S3", log={"entries": [[1, 2, "x=1"]]}, durable="all")

    assert host.disk.durable.log == host.server.log
    assert (host.disk.durable.current_term, host.disk.durable.voted_for) == (2, 3)


# Messages


def test_a_message_is_in_flight_until_its_delivery() -> None:
    found = read(
        send(100, {"id": "a", "to": "S2", **VOTE}), arrive(350, {"id": "a"}), note("S3", 900)
    )

    (flight,) = found.history.root.flights(1).values()
    assert (flight.sent_us, flight.arrives_us, flight.lost_us) == (100, 350, None)
    assert not found.history.root.flights(2)
    assert isinstance(found.records[1].event, Delivered)
    assert found.records[1].cause == 0


def test_a_lost_message_is_lost_halfway_to_its_receiver() -> None:
    lose = {"kind": "lose", "time_us": 300, "message": {"id": 1}, "why": "loss"}
    found = read(send(100, {"id": 1, "to": "S2", **VOTE}), lose)

    (flight,) = found.history.root.flights(1).values()
    assert (flight.lost_us, flight.position(300)) == (300, 0.5)


def test_a_message_without_a_delivery_event_counts_as_lost_after_some_time() -> None:
    found = read(
        send(0, {"id": 1, "to": "S2", **VOTE}, {"id": 2, "to": "S3", **VOTE}),
        arrive(50, {"id": 1}),
        note("S3", 1_000, current_term=1),
    )

    given_up = found.records[2]
    assert isinstance(given_up.event, Lost)
    assert given_up.event.why == "untold"
    assert given_up.time_us == 50  # the longest latency of a delivered message
    assert given_up.because[0].reason is LOST["untold"]
    assert isinstance(found.records[3].event, UnexplainedChange)


def test_a_message_can_be_in_flight_at_the_end_of_a_recording() -> None:
    found = read(send(0, {"id": 1, "to": "S2", **VOTE}), note("S3", 5))

    assert len(found.history.root.flights(2)) == 1
    assert len(found.records) == 2


def test_a_delivery_without_a_send_event_has_an_unknown_send_time() -> None:
    found = read(arrive(70, {"from": "S1", "to": "S2", **VOTE}, current_term=1))

    event = found.records[0].event
    assert isinstance(event, Delivered)
    assert "sent_us" in event.flight.unknown
    assert found.records[0].cause == -1
    assert not found.history.root.flights(1)


def test_missing_fields_of_a_message_are_unknown() -> None:
    found = read(send(0, {"id": 1, "to": "S2", "type": "AppendEntries"}))

    (flight,) = found.records[0].flights
    assert isinstance(flight.message, AppendEntriesRequest)
    assert flight.message.leader_id == 1  # only a leader sends this request
    assert flight.unknown == {"term", "prev_log_index", "prev_log_term", "entries", "leader_commit"}


def test_the_receiver_of_a_message_exists_from_the_start() -> None:
    answer = {"id": 1, "to": "C3", "type": "NotLeader", "serial": 4, "leader_id": "nobody"}
    found = read(send(0, answer), arrive(9, {"id": 1}))

    assert list(found.history.start.clients) == [-3]
    assert found.history.start.clients[-3].unknown == {"operation", "leader", "answered"}
    event = found.records[1].event
    assert isinstance(event, Delivered)
    assert event.flight.message == NotLeader(4, 0)


def test_a_client_that_sends_the_first_message_exists_from_this_message_on() -> None:
    ask = {"id": 1, "to": "S1", "type": "ClientRequest", "command": "x=1", "serial": 1}
    found = read(send(20, ask, part="C1"), arrive(30, {"id": 1}))

    assert not found.history.start.clients
    assert found.records[0].before is None


# Times, causes, reasons


def test_the_times_of_a_recording_can_be_clock_times() -> None:
    now = 1_790_000_000_000_000
    found = read(note("S1", now + 5), note("S2", now + 8), origin_us=now)

    assert [record.time_us for record in found.records] == [5, 8]


def test_causes_refer_to_the_event_numbers_in_the_recording() -> None:
    send_one = {**send(0, {"id": 1, "to": "S2", **VOTE}), "number": 10}
    found = read(
        send_one,
        {**note("S1", 90_000), "number": 20},
        {**note("S3", 90_001), "number": 30, "cause": 20},
    )

    assert len(found.records) == 4  # one event is the loss of the message
    assert found.records[3].cause == 2


def test_an_explanation_can_be_a_sentence() -> None:
    found = read(
        {**note("S1"), "reasons": ["It felt {like} it.", {"sentence": "So.", "section": "§9"}]}
    )

    assert [reason_sentence(b) for b in found.records[0].because] == ["It felt {like} it.", "So."]
    assert found.records[0].because[1].reason.section == "§9"


def test_additional_fields_of_other_programs_are_ignored() -> None:
    found = read({**note("S1", current_term=1), "x-host": {"rack": 7}}, **{"x-made-by": "a test"})

    assert found.host(1).server.current_term == 1


def test_words_of_other_programs_can_have_capital_letters() -> None:
    found = read(note("S1", status="Up", role="LEADER")).host(1)
    assert isinstance(found.server.role, Leader)


def test_empty_lines_and_a_byte_order_mark_are_ignored() -> None:
    data = b'\xef\xbb\xbf{"schema":"raftviz-trace","version":1,"servers":2}\r\n\r\n  \n'

    assert len(read_bytes(data).history.start.hosts) == 2


# Writing the recordings again


def test_the_included_recording_is_the_same_after_writing_and_reading() -> None:
    shipped = read_bytes((asset_path("traces") / "two-leaders.jsonl").read_bytes())
    again = read_bytes(write_recording(shipped.history, shipped.title))

    assert_same_histories(again.history, shipped.history)
    assert again.history.recording == shipped.history.recording
    assert (again.title, again.violations) == (shipped.title, shipped.violations)


def test_unknown_values_stay_unknown_after_writing() -> None:
    found = read(
        note("S1", role="leader", current_term=2, next_index={"S2": 3}, durable="all"),
        send(5, {"id": "m", "to": "S2", "type": "AppendEntries", "term": 2}),
        note("S2", 8, last_log_index=9, last_log_term=1, commit_index=3),
        arrive(10, {"id": "m"}, role=None, log={"from": 10, "entries": [[10, 2]]}),
        note("S1", 20, status="crashed", current_term=None),
        arrive(30, {"from": "C1", "to": "S2", "type": "ClientRequest"}),
        note("S2", 40, log=None, commit_index=None),
        settings={"seed": 3, "latency_us": [1000, 2000]},
    )
    again = read_bytes(write_recording(found.history))

    assert_same_histories(again.history, found.history)
    assert found.host(2).server.log == Log()


def test_the_sessions_of_an_unknown_state_machine_can_be_written_and_read_again() -> None:
    found = read(note("S1", sessions={"C1": [1, "ok"]}))

    assert_same_histories(read_bytes(write_recording(found.history)).history, found.history)


def test_a_log_whose_last_term_contradicts_earlier_lines_can_be_written_and_read_again() -> None:
    found = read(
        note("S1", log={"entries": [[1, 1, "x=1"]]}), note("S1", last_log_index=1, last_log_term=7)
    )
    again = read_bytes(write_recording(found.history))

    assert_same_histories(again.history, found.history)
    assert again.host(1).server.log.last_term == 7


def test_all_times_in_a_recording_are_relative_to_its_start_time() -> None:
    now = 5_000_000
    timer = {"from_us": now + 1, "until_us": now + 9}
    asked = {"command": "x=1", "asked": "S1", "invoked_us": now + 2}
    found = read(
        note("S1", now + 3, timer=timer),
        {"kind": "note", "part": "C1", "time_us": now + 4, "state": {"operation": asked}},
        send(now + 5, {"id": 1, "to": "S2", "arrives_us": now + 8, **VOTE}),
        origin_us=now,
    )

    assert (found.host(1, 1).timer_from_us, found.host(1, 1).timer_us) == (1, 9)
    assert found.records[2].flights[0].arrives_us == 8
    client = found.records[1].after
    assert isinstance(client, Client)
    assert client.operation is not None
    assert client.operation.invoked_us == 2


def test_late_replication_is_no_violation_if_the_recording_can_lack_faults() -> None:
    entry: JsonObject = {"entries": [[1, 1, "x=1"]]}
    following: JsonObject = {
        "role": "follower",
        "current_term": 1,
        "leader": "S1",
        "commit_index": 0,
    }
    leading: JsonObject = {"role": "leader", "current_term": 1, "log": entry, "commit_index": 0}
    beats = [{"kind": "timeout", "part": "S1", "time_us": 50_000 * n} for n in range(1, 60)]
    found = read(
        note("S2", log=entry, **following),
        note("S3", log=entry, **following),
        note("S1", durable="all", **leading),
        note("S1", commit_index=1),
        *beats,
    )
    assert "timely_replication" not in found.violated_properties


def test_an_old_recording_without_the_sent_snapshot_can_be_read() -> None:
    found = read(note("S1", role="leader", flow={"S2": {"in_flight": [3], "offset": 40}}))
    role = found.host(1).server.role
    assert isinstance(role, Leader)
    assert role.flow[2].in_flight == (3,)


def test_a_conflicting_snapshot_can_be_reported_before_the_deletion_of_the_log() -> None:
    found = read(
        note("S1", log={"entries": [[1, 1, "x=1"], [2, 1, "x=2"], [3, 3, "x=3"]]}),
        note("S1", 1, log={"snapshot_index": 2, "snapshot_term": 2}),
        note("S1", 2, log={"from": 3, "entries": []}),
    )

    assert found.violated_properties == []
