"""Tests that invalid recordings cause an error message with the line and the path of keys."""

from typing import Any

import pytest

from raftviz.core.recordings import schema
from raftviz.core.recordings.schema import MAX_LINE, MAX_NUMBER
from tests.core.recordings.recording_builder import (
    HEADER,
    JsonObject,
    lines_of,
    read,
    read_error,
    read_error_of,
    recording_file,
    write_recording,
)
from tests.core.sim.worlds import played

VOTE: JsonObject = {"type": "RequestVote", "term": 1, "last_log_index": 0, "last_log_term": 0}


def event(**fields: Any) -> JsonObject:
    return {"kind": "note", "part": "S1", "time_us": 0, **fields}


def state(**fields: Any) -> JsonObject:
    return event(state=fields)


def send(time_us: int = 0, **message: Any) -> JsonObject:
    return event(time_us=time_us, sends=[{"id": 1, "to": "S2", **VOTE, **message}])


def assert_error(error: Exception, line: int, *words: str) -> None:
    """Check that the error message names this line and contains these words."""
    assert str(error).startswith((f"line {line}: ", f"line {line}, column ")), error
    assert "\n" not in str(error)
    for word in words:
        assert word in str(error), error


# Other files


def test_an_empty_file_is_rejected() -> None:
    assert_error(read_error_of(b""), 1, "the file is empty")
    assert_error(read_error_of(b"\n \n"), 1, "the file is empty")


@pytest.mark.parametrize(
    "data",
    [b'{"name": "left-pad", "version": 1}\n', b'{"schema": "ours", "version": 1, "servers": 3}\n'],
)
def test_json_files_that_are_not_recordings_are_rejected(data: bytes) -> None:
    assert_error(read_error_of(data), 1, "this file isn't a recording", "raftviz-trace")


@pytest.mark.parametrize(
    ("data", "words"),
    [
        (b"raft 1\ncluster 5\n", "this line isn't valid JSON"),
        (b"[1, 2]\n", "expected an object"),
        (b'"text"\n', "expected an object"),
        (b"\x89PNG\r\n\x1a\n", "isn't valid UTF-8"),
        (b"\x00" * 500, "this line isn't valid JSON"),
    ],
)
def test_files_in_other_formats_are_rejected(data: bytes, words: str) -> None:
    assert_error(read_error_of(data), 1, words)


def test_a_recording_of_a_newer_version_is_rejected() -> None:
    error = read_error(version=2)
    assert_error(error, 1, "version 2", "only version 1", "field “version”")


# Incomplete files


def test_an_incomplete_last_line_is_reported() -> None:
    data = recording_file(event(), send())
    assert_error(read_error_of(data[:-20]), 3, "it ends in the middle of this line")


def test_missing_lines_are_reported_if_the_header_contains_the_number_of_events() -> None:
    data = write_recording(played("cluster 3 seed=1\ntimeout S1\nrun 200ms").history)
    lines = data.splitlines(keepends=True)

    assert_error(
        read_error_of(b"".join(lines[:-4])), len(lines) - 3, "it only contains", "incomplete"
    )


def test_more_events_than_the_number_in_the_header_are_reported() -> None:
    assert_error(
        read_error(event(), event(), events=1),
        3,
        "this is event 2, but the first line says the recording only has 1 event",
    )


# Contradictions


@pytest.mark.parametrize(
    ("line", "words"),
    [
        (event(part="S4"), "unknown server or client “S4”"),
        (state(voted_for="S9"), "unknown server “S9”"),
        (state(role="candidate", granted=["S1", "S7"]), "unknown server “S7”"),
        (send(to="S8"), "“S8”"),
        (send(to="S1"), "between two different servers"),
        ({"kind": "act", "act": "crash S7", "time_us": 0}, "unknown server S7"),
        ({"kind": "act", "act": "explode S1", "time_us": 0}, "unknown action “explode”"),
    ],
)
def test_unknown_servers_are_reported(line: JsonObject, words: str) -> None:
    assert_error(read_error(line), 2, words)


def test_the_error_message_suggests_the_correct_name_of_a_server() -> None:
    error = read_error(event(part="alhpa"), servers=["alpha", "beta"])
    assert_error(error, 2, "unknown server or client “alhpa”. Did you mean “alpha”?")


def test_an_event_before_the_previous_event_is_reported() -> None:
    error = read_error(event(time_us=5000), event(time_us=4999))
    assert_error(error, 3, "earlier than the previous event's (5.000 ms)")
    assert "field “time_us”" in error.message


def test_two_events_with_the_same_number_are_reported() -> None:
    assert_error(
        read_error(event(number=7), event(number=7)), 3, "expected at least 8, but found 7"
    )


def test_an_unknown_cause_is_reported() -> None:
    assert_error(read_error(event(), event(cause=5)), 3, "no earlier line contains event 5")
    assert_error(read_error(event(cause=0)), 2, "no earlier line contains event 0")


def test_the_delivery_of_an_unknown_message_is_reported() -> None:
    arrival = {"kind": "deliver", "time_us": 9, "message": {"id": "a7"}}
    assert_error(
        read_error(send(), arrival),
        3,
        "no message with ID “a7” is in flight",
    )


def test_the_second_delivery_of_a_message_is_reported() -> None:
    arrival = {"kind": "deliver", "time_us": 9, "message": {"id": 1}}
    assert_error(
        read_error(send(), arrival, arrival),
        4,
        "no message with ID “1” is in flight",
        "no message with ID “1” is in flight",
    )


def test_two_messages_with_the_same_id_are_reported() -> None:
    assert_error(read_error(send(), send()), 3, "another message with this ID is already in flight")


def test_a_message_that_arrives_before_it_is_sent_is_reported() -> None:
    assert_error(read_error(send(50, arrives_us=49)), 2, "can't arrive before 0.05ms")


@pytest.mark.parametrize(
    ("arrival", "words"),
    [
        ({"part": "S3"}, "the message was sent to S2"),
        ({"message": {"id": 1, "to": "S3"}}, "“to” is “S3” on this line"),
        ({"message": {"id": 1, "type": "AppendEntries"}}, "it was “RequestVote” when"),
        (
            {"message": {"id": 1, **VOTE, "term": 2}},
            "have changed since it was sent",
        ),
    ],
)
def test_a_message_that_changes_between_sending_and_delivery_is_reported(
    arrival: JsonObject, words: str
) -> None:
    fields = {"kind": "deliver", "time_us": 9, "message": {"id": 1}, **arrival}
    assert_error(read_error(send(), fields), 3, words)


@pytest.mark.parametrize(
    ("fields", "words"),
    [
        ({"role": "follower", "granted": ["S1"]}, "or a candidate"),
        ({"next_index": {"S2": 1}}, "only a leader can have this field"),
        (
            {"log": {"entries": [[1, 1, "x=1"], [3, 1, "y=1"]]}},
            "expected entry 2, but found entry 3",
        ),
        ({"log": {"from": 2, "entries": [[1, 1, "x=1"]]}}, "expected entry 2, but found entry 1"),
        (
            {"log": {"entries": [[1, 1, "x=1"]]}, "last_log_index": 4, "last_log_term": 1},
            "ends with",
        ),
        ({"last_log_index": 4}, "“last_log_term” field is missing"),
        ({"durable": "oldest write"}, "unfinished disk write, but this server doesn't have one"),
        ({"backlog": [9]}, "message “9”"),
        ({"machine": {"x": 1}}, "expected a string"),
        ({"curent_term": 1}, "unknown field “curent_term”. Did you mean “current_term”?"),
    ],
)
def test_an_impossible_state_is_reported(fields: JsonObject, words: str) -> None:
    assert_error(read_error(state(**fields)), 2, words)


@pytest.mark.parametrize(
    ("line", "words"),
    [
        ({"kind": "branch", "branch": 1, "parent": 3, "fork": 0}, "unknown branch 3"),
        (
            {"kind": "branch", "branch": 1, "parent": 0, "fork": 9},
            "no earlier line contains event 8",
        ),
        ({"kind": "branch", "branch": 0, "parent": 0, "fork": 0}, "branch 0 can't have"),
        (event(branch=4), "unknown branch 4"),
        ({"kind": "start", "part": "S1", "state": {}}, "before the first event"),
        ({"kind": "happen", "time_us": 0}, "“start”, “branch”, “deliver”"),
        ({"time_us": 0}, "“kind” field is missing"),
        ({"kind": "note", "part": "S1"}, "“time_us” field is missing"),
        ({"kind": "timeout", "time_us": 0}, "“part” field is missing"),
    ],
)
def test_an_invalid_line_is_reported(line: JsonObject, words: str) -> None:
    assert_error(read_error(event(), line), 3, words)


@pytest.mark.parametrize(
    ("header", "words"),
    [
        ({"servers": 0}, "to 51"),
        ({"servers": 52}, "to 51"),
        ({"servers": ["a", "a"]}, "two servers are named “a”"),
        ({"servers": ["C1", "S1"]}, "reserved"),
        ({"servers": ["nobody"]}, "reserved"),
        ({"servers": ["a\nb"]}, "U+000A"),
        ({"servers": None}, "expected a list"),
        ({"settings": {"seeds": 1}}, "Did you mean “seed”?"),
        ({"settings": {"latency_us": [5, 1]}}, "higher than the second"),
        ({"settings": {"loss": 1.5}}, "from 0 to 1"),
        ({"settings": {"options": {"machine": "tape"}}}, "“map”, “counter”, “lock” or “seats”"),
    ],
)
def test_an_invalid_header_is_reported(header: JsonObject, words: str) -> None:
    assert_error(read_error(**header), 1, words)


def test_the_error_message_names_the_path_of_the_invalid_value() -> None:
    text = '{"kind":"note", "time_us": 0, "part":"S1", "state": {"log": {"entries": [[1, 1, "ä"], [2, -1, null]]}}}'
    error = read_error(text)

    assert str(error).startswith("line 2: field “state.log.entries[1][1]”: ")


# Limits


@pytest.mark.parametrize(
    "fields",
    [
        {"current_term": 10**20},
        {"commit_index": MAX_NUMBER + 1},
        {"log": {"entries": [[MAX_NUMBER + 1, 1, "x"]], "before_term": 1}},
        {"timer": {"from_us": 0, "until_us": 1 << 80}},
        {"current_term": True},
        {"current_term": 1.0},
    ],
)
def test_numbers_outside_their_range_are_rejected(fields: JsonObject) -> None:
    assert_error(read_error(state(**fields)), 2, "expected ")


def test_a_number_with_thousands_of_digits_is_rejected() -> None:
    assert_error(
        read_error(f'{{"kind":"note","part":"S1","time_us":{"9" * 10_000}}}'),
        2,
        "a number on this line is too large",
    )


@pytest.mark.parametrize("word", ["NaN", "Infinity", "-Infinity"])
def test_nan_and_infinity_are_rejected(word: str) -> None:
    assert_error(
        read_error(f'{{"kind":"note","part":"S1","time_us":{word}}}'),
        2,
        f"{word} isn't a valid JSON number",
    )


@pytest.mark.parametrize("nest", ["[", '{"a":'])
def test_deeply_nested_values_are_rejected(nest: str) -> None:
    assert_error(read_error(f'{{"kind":"note","x-a":{nest * 200_000}'), 2, "nested too deeply")


def test_a_line_with_millions_of_values_is_rejected() -> None:
    assert_error(read_error('{"x-a":[' + "0," * 2_500_000 + "0]}"), 2, "more than 2,000,000 values")


def test_a_line_that_is_too_long_is_rejected(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(schema, "MAX_LINE", 1_000)
    assert_error(read_error("x" * 1_001), 2, "the line is longer than")
    assert MAX_LINE < 1 << 25


def test_a_recording_that_is_too_large_is_rejected(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(schema, "MAX_SIZE", 1_000)
    assert_error(read_error(*[event()] * 100), 22, "the recording is larger than")


def test_a_recording_with_too_many_log_entries_is_rejected(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(schema, "MAX_PARTS", 5)
    fields = {"entries": [[i, 1, "x"] for i in range(1, 8)]}
    assert_error(read_error(state(log=fields)), 2, "more than 5 log entries and messages")


def test_a_recording_with_too_many_events_is_rejected(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(schema, "MAX_EVENTS", 3)
    assert_error(read_error(*[event()] * 4), 5, "more than 3 events")


@pytest.mark.parametrize("header", [{"events": 4}, {}, {"complete": True}])
def test_too_many_events_are_reported_before_the_first_event_is_read(
    monkeypatch: pytest.MonkeyPatch, header: JsonObject
) -> None:
    monkeypatch.setattr(schema, "MAX_EVENTS", 3)
    monkeypatch.setattr(schema, "MAX_BRANCHES", 0)
    invalid = '{"kind": "an invalid line", "time_us": 0}'
    assert "more than 3 events" in str(read_error(*[invalid] * 4, **header))


def test_an_unpaired_surrogate_is_rejected() -> None:
    error = read_error(event(text="half \ud83d a character"))
    assert_error(error, 2, "an unpaired surrogate")


def test_a_very_long_explanation_is_rejected() -> None:
    for fields in ({"text": "x" * 10_001}, {"reasons": ["x" * 10_001]}):
        assert_error(read_error(event(**fields)), 2, "longer than 10,000 characters")


def test_the_error_message_shortens_a_long_field_name() -> None:
    error = read_error(state(**{"\u202eevil\n" * 5_000: 1}))
    assert len(str(error)) < 200
    assert_error(error, 2, "unknown field")


def test_valid_recordings_are_accepted() -> None:
    data = write_recording(played("cluster 3 seed=1\ntimeout S1\nrun 200ms").history)
    assert lines_of(data)[0] | HEADER | {"servers": ["S1", "S2", "S3"]} == lines_of(data)[0]
    assert read().records == []
