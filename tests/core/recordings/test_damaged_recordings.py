"""Tests that damaged recordings are either read or rejected with an error message.

Each recording that can be read is then shown in all views at every event.
"""

import json
from copy import deepcopy
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from raftviz.core.explain.causes.causality_index import causality_indexes
from raftviz.core.explain.causes.selected_event import event_of
from raftviz.core.explain.event_words.event_text import event_sentence
from raftviz.core.properties.properties import Violation
from raftviz.core.recordings.schema import ROLES
from raftviz.core.session.selection import (
    Picked,
    PickedClient,
    PickedEntry,
    PickedEvent,
    PickedLink,
    PickedMessage,
    PickedServer,
    PickedViolation,
    PickedVote,
    Subject,
)
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight
from raftviz.files.trace_files import RecordingOpening
from raftviz.raft.addresses import STANDARD_NAMING
from raftviz.raft.messages import MESSAGE_TYPES
from raftviz.resources import asset_path
from raftviz.system.input_errors import ScriptError
from raftviz.ui.base.theme.time_axis import Lanes, TimeScale
from raftviz.ui.panels.clients.model import Operations, verdict_words
from raftviz.ui.panels.selection.model import inspect
from raftviz.ui.panels.state_machines.model import applications, machines_table, standing_words
from raftviz.ui.stage.model.frame import still_frame
from raftviz.ui.stage.model.tooltips import item_details, item_lines
from raftviz.ui.stage.ring.frames import cluster_picture
from raftviz.ui.stage.ring.screen_reader_text import described_signs, ring_text
from raftviz.ui.stage.timeline.hit_test import band_words, leg_words
from raftviz.ui.stage.timeline.scene import timeline_picture
from tests.as_text import as_text
from tests.core.explain.answer_texts import ask_why
from tests.core.recordings.recording_builder import (
    JsonObject,
    ParsedRecording,
    assert_same_histories,
    read_bytes,
    write_recording,
)
from tests.core.sim.worlds import played
from tests.tools.search.random_run import run_random
from tests.ui.stage.logs.tables import all_words
from tests.ui.worlds import timeline_index

MEMBERS = """cluster 4 seed=3 members=3 pre_vote=on check_quorum=on sessions=1 snapshot_every=1
until leader
request x=1 from C1
run 60ms
members S1 S2 S3 S4
run 60ms
option reads lease
transfer S4
run 60ms
"""
READS = """cluster 3 reads=index
until leader
run 60ms
request get x to a follower
run 40ms
"""
BRANCHES = """cluster 3
until leader
bookmark "elected"
pause S2
run 30ms
resume S2
run 20ms
branch "crash" from "elected"
request x=1
run 20ms
crash leader
run 20ms
"""
RECORDINGS = {
    "branches": write_recording(played(BRANCHES).history),
    "ours": write_recording(run_random(9, 25).history),
    "members": write_recording(played(MEMBERS).history),
    "reads": write_recording(played(READS).history),
    "theirs": (asset_path("traces") / "two-leaders.jsonl").read_bytes(),
}
# Draw names, not bytes: Hypothesis prints what it drew when a test fails.
NAMES = st.sampled_from([*RECORDINGS])
ODD: tuple[Any, ...] = (
    *(None, True, 0, -1, 1, 2, 7, 1 << 40, 1 << 70, 0.5, "", "S1", "S2", "C1", "S99", "nobody"),
    *("none", "same", "all", "durable", "never", "leader", "crashed", "note", "deliver"),
    *([], [[]], [[1, 1]], [[1, 1, "x"]], ["S1"], {}, {"S1": 3}, {"id": 1}, "<img src=x>"),
)


def show_in_all_views(found: ParsedRecording) -> None:
    """Show each event of each branch in all views."""
    history, violations = found.history, found.violations
    for branch in history.branches:
        index = timeline_index(history, branch)
        end_us = max(1, branch.time_at(len(branch)))
        scale = TimeScale(0, max(1.0, end_us / 800), 800.0)
        lanes = Lanes(index.servers, 20.0, 300.0, 20.0)
        picture = timeline_picture(index, scale, lanes, end_us)
        assert all(str(band_words(index, band)) for band in picture.bands)
        assert all(str(leg_words(index, row, end_us)) for row in range(len(index.legs)))
        machines, asked = applications(branch, None), Operations(history, branch, None)
        build_all_pages(Moment(history, branch, len(branch), end_us), violations)
        for count in range(len(branch) + 1):
            table = machines_table(Moment(history, branch, count, branch.time_at(count)), machines)
            assert all(standing_words(row) is not None for row in table.rows)
            assert verdict_words(asked, count)
            show_moment(Moment(history, branch, count, branch.time_at(count)))


def build_all_pages(moment: Moment, violations: list[Violation]) -> None:
    """Build all explanation pages at the end of a branch."""
    threads = causality_indexes(moment.history).of(moment.branch)
    subjects: list[Subject] = [PickedEvent(number) for number in range(moment.count)]
    subjects += [PickedViolation(place) for place in range(len(violations))]
    for number, record in enumerate(moment.branch.records()):
        subjects += [PickedMessage(flight.id) for flight in record.flights]
        if isinstance(record.after, Host) and number % 5 == 0:
            server = record.after.server
            subjects += [PickedEntry(server.id, e.index, e.term) for e in server.log.slice(1, 5)]
            subjects += [PickedVote(server.id, voter, server.current_term) for voter in (1, 2, 3)]
    for subject in subjects:
        if isinstance(subject, PickedEvent | PickedViolation):
            assert as_text(ask_why(threads, moment, subject, violations)).question
        else:
            assert event_of(threads, moment, subject) in (None, *range(moment.count))


def show_moment(moment: Moment) -> None:
    """Show one moment in all views."""
    state = moment.state
    frame = still_frame(moment)
    picture = cluster_picture(frame, (900.0, 700.0))
    signs = described_signs(picture, lambda picked: item_details(frame.state, 0, picked))
    assert all(words.partition("\n")[0] for _, words in signs)
    assert all(all_words(moment))
    things: list[Picked | None] = [None, PickedLink(1, 2)]
    things += [PickedServer(server) for server in state.hosts]
    things += [PickedClient(client) for client in state.clients]
    things += [PickedMessage(flight) for flight in state.flights]
    if moment.last is not None:
        assert str(event_sentence(moment.last, STANDARD_NAMING)).endswith(".")
        ended = getattr(moment.last.event, "flight", None)
        things += [PickedMessage(ended.id)] if isinstance(ended, Flight) else []
    for thing in things:
        assert as_text(inspect(moment, thing)).title
        assert thing is None or isinstance(item_lines(frame.state, moment.time_us, thing), str)
    assert ring_text(picture, frame.state.servers, moment.naming)


def read_or_reject(data: bytes) -> None:
    """Read a file, or check the error message. If it can be read, show it and write it again."""
    try:
        found = read_bytes(data)
    except ScriptError as error:
        refused = error
    else:
        show_in_all_views(found)
        assert_same_histories(read_bytes(write_recording(found.history)).history, found.history)
        return
    assert refused.line >= 1
    assert refused.message.isprintable()


@pytest.mark.long
def test_undamaged_recordings_can_be_shown_in_all_views() -> None:
    for data in RECORDINGS.values():
        show_in_all_views(read_bytes(data))


@given(st.integers(0, 10**9), NAMES)
def test_truncated_recordings_are_read_or_rejected(at: int, name: str) -> None:
    data = RECORDINGS[name]
    read_or_reject(data[: at % len(data)])


@given(NAMES, st.data())
def test_recordings_with_changed_bytes_are_read_or_rejected(name: str, draw: st.DataObject) -> None:
    data = RECORDINGS[name]
    changed = bytearray(data)
    for _ in range(draw.draw(st.integers(1, 4))):
        changed[draw.draw(st.integers(0, len(data) - 1))] = draw.draw(st.integers(0, 255))
    read_or_reject(bytes(changed))


@pytest.mark.long
@given(NAMES, st.data())
def test_recordings_with_missing_repeated_or_swapped_lines_are_read_or_rejected(
    name: str, draw: st.DataObject
) -> None:
    lines = RECORDINGS[name].splitlines(keepends=True)
    for _ in range(draw.draw(st.integers(1, 3))):
        at, other = (draw.draw(st.integers(1, len(lines) - 1)) for _ in range(2))
        what = draw.draw(st.sampled_from(["without", "twice", "exchanged"]))
        if what == "without" and len(lines) > 3:
            del lines[at]
        elif what == "twice":
            lines.insert(other, lines[at])
        else:
            lines[at], lines[other] = lines[other], lines[at]
    read_or_reject(b"".join(lines))


@pytest.mark.slow
@given(NAMES, st.data())
def test_recordings_with_changed_values_are_read_or_rejected(
    name: str, draw: st.DataObject
) -> None:
    lines = RECORDINGS[name].splitlines()
    for _ in range(draw.draw(st.integers(1, 3))):
        at = draw.draw(st.integers(0, len(lines) - 1))
        value = json.loads(lines[at])
        _change_value(value, draw)
        lines[at] = json.dumps(value).encode()
    read_or_reject(b"\n".join(lines) + b"\n")


def _change_value(value: Any, draw: st.DataObject) -> None:
    """Replace a random value, which can be nested, by an unusual value."""
    while True:
        keys = list(value) if isinstance(value, dict) else list(range(len(value)))
        if not keys:
            return
        key = draw.draw(st.sampled_from(keys))
        inside = value[key]
        if not isinstance(inside, dict | list) or not inside or draw.draw(st.integers(0, 3)) == 0:
            value[key] = deepcopy(draw.draw(st.sampled_from(ODD)))  # later calls can change it
            return
        value = inside


@pytest.mark.parametrize("header", [b"", RECORDINGS["theirs"].splitlines(keepends=True)[0]])
@given(lines=st.lists(st.binary(max_size=60), max_size=5))
def test_random_bytes_are_read_or_rejected(header: bytes, lines: list[bytes]) -> None:
    read_or_reject(header + b"\n".join(lines))


# Recordings with random events in a random order

SERVERS = st.sampled_from(["S1", "S2", "S3"])
NUMBERS = st.integers(0, 4)
RESTS: tuple[list[Any], ...] = ([1], [2], [1, "x=1"], [2, None], [1, {"voters": ["S1", "S2"]}])
ENTRIES = st.builds(
    lambda first, rests: [[index, *rest] for index, rest in enumerate(rests, first)],
    st.integers(1, 3),
    st.lists(st.sampled_from(RESTS), max_size=3),
)
STATES = st.fixed_dictionaries(
    {},
    optional={
        "status": st.sampled_from(["up", "crashed", "paused"]),
        "role": st.sampled_from(ROLES),
        "current_term": NUMBERS,
        "voted_for": st.sampled_from(["S1", "S2", "nobody"]),
        "log": st.fixed_dictionaries({"entries": ENTRIES}, optional={"before_term": NUMBERS}),
        "commit_index": NUMBERS,
        "last_applied": NUMBERS,
        "machine": st.dictionaries(st.sampled_from(["x", "y"]), st.sampled_from(["1", "2"])),
        "durable": st.just("all"),
        "timer": st.sampled_from(["none", {"from_us": 0, "until_us": 90}]),
        "next_index": st.dictionaries(SERVERS, NUMBERS),
        "match_index": st.dictionaries(SERVERS, NUMBERS),
        "granted": st.lists(SERVERS, max_size=3),
    },
)
MESSAGES = st.fixed_dictionaries(
    {"to": st.sampled_from(["S1", "S2", "S3", "C1"]), "type": st.sampled_from([*MESSAGE_TYPES])},
    optional={"id": st.integers(0, 6), "term": NUMBERS, "entries": ENTRIES},
)
LINES = st.fixed_dictionaries(
    {"kind": st.sampled_from(["note", "timeout", "deliver", "lose", "write"]), "part": SERVERS},
    optional={
        "state": STATES,
        "sends": st.lists(MESSAGES, max_size=2),
        "message": st.fixed_dictionaries({"id": st.integers(0, 6)}),
        "reasons": st.just(["So it is."]),
    },
)


@pytest.mark.slow
@given(st.lists(LINES, max_size=14), st.booleans())
def test_random_recordings_are_read_or_rejected(events: list[JsonObject], ours: bool) -> None:
    settings = {"settings": {"options": {"machine": "map"}}} if ours else {}
    lines = [json.dumps({"schema": "raftviz-trace", "version": 1, "servers": 3, **settings})]
    accepted = b""
    for number, line in enumerate(events):
        ends = line["kind"] in ("deliver", "lose")
        fields = {field: value for field, value in line.items() if field != "part" or not ends}
        text = json.dumps({**fields, "time_us": 10 * number})
        file = "\n".join([*lines, text, ""]).encode()
        try:  # omit rejected lines, so that the valid recording grows
            read_bytes(file)
        except ScriptError:
            continue
        lines.append(text)
        accepted = file
    if accepted:
        read_or_reject(accepted)


# Recordings with branches


def test_two_branches_can_give_other_ids_to_the_messages_of_their_first_events() -> None:
    def sends(branch: int, id_: int | str) -> JsonObject:
        message = {"id": id_, "to": "S2", "type": "RequestVoteResponse"}
        return {"kind": "note", "branch": branch, "time_us": 0, "part": "S1", "sends": [message]}

    lines = (
        {"schema": "raftviz-trace", "version": 1, "servers": 3},
        sends(0, "first"),
        {"kind": "branch", "branch": 1, "parent": 0, "fork": 0},
        sends(1, 0),
        {"kind": "deliver", "branch": 1, "time_us": 5, "message": {"id": 0}},
        {"kind": "deliver", "branch": 0, "time_us": 5, "message": {"id": "first"}},
    )
    found = read_bytes("".join(f"{json.dumps(line)}\n" for line in lines).encode())
    assert [len(branch) for branch in found.history.branches] == [2, 2]


def notice_of(text: str) -> str:
    opening = RecordingOpening("run.jsonl", text)
    list(opening.working())
    return opening.session.notice


def test_a_warning_names_the_line_after_a_missing_event() -> None:
    header = {"schema": "raftviz-trace", "version": 1, "servers": 3, "complete": True}
    notes = [{"kind": "note", "part": "S1", "time_us": 0, "number": number} for number in (0, 2)]
    assert "line 3" in notice_of("".join(f"{json.dumps(line)}\n" for line in (header, *notes)))


@pytest.mark.parametrize("name", RECORDINGS)
def test_an_undamaged_recording_has_no_warning(name: str) -> None:
    assert not notice_of(RECORDINGS[name].decode())
