"""Tests that recordings contain options, members, leadership transfers, reads and sessions."""

from collections.abc import Iterator

import attrs
import pytest

from raftviz.core.sim.history import History
from raftviz.core.sim.host import Host
from raftviz.core.sim.settings import Settings
from raftviz.raft.extensions.leader_tasks import NO_TASKS
from raftviz.raft.log import Entry
from raftviz.raft.messages import MESSAGE_TYPES
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import Follower, Leader, PreCandidate, Server
from tests.core.recordings.recording_builder import (
    JsonObject,
    assert_same_histories,
    lines_of,
    read,
    read_error,
    read_history,
    recording_file,
    write_recording,
)
from tests.core.sim.worlds import played

RUNS = {
    "members": """cluster 5 seed=3 members=3 snapshot_every=4 chunk=40 requests=40ms
until leader.commit_index >= 1
members S1 S2 S3 S4
until voters == 4 within 1s
run 200ms
members S2 S4 S5
until joint_consensus within 1s
until not joint_consensus within 1s
crash S4
run 200ms
restart S4
run 500ms
""",
    "elections": """cluster 5 seed=5 pre_vote=on check_quorum=on
until leader
partition S1 S2 | S3 S4 S5
run 500ms
heal
option pre_vote off
crash leader
run 500ms
""",
    "reads": """cluster 3 seed=2 reads=index sessions=2 requests=15ms
until leader
request x=1 from C2
request y=1 from C3
run 200ms
request get x from C2
run 100ms
option reads lease
option sessions 1
run 200ms
transfer a follower
request y=2 to leader from C2
run 200ms
option reads local
run 100ms
""",
}


@pytest.fixture(scope="module")
def histories() -> dict[str, History]:
    players = {name: played(text) for name, text in RUNS.items()}
    assert all(player.failures == [] for player in players.values())
    return {name: player.history for name, player in players.items()}


@pytest.fixture(scope="module")
def recordings(histories: dict[str, History]) -> dict[str, bytes]:
    return {name: write_recording(history) for name, history in histories.items()}


def servers_of(history: History) -> Iterator[Server]:
    """Yield the state of a server after each of its events."""
    return (
        record.after.server for record in history.root.records() if isinstance(record.after, Host)
    )


# Round trips


@pytest.mark.slow
@pytest.mark.parametrize("name", RUNS)
def test_a_run_with_extensions_is_the_same_after_writing_and_reading(
    histories: dict[str, History], recordings: dict[str, bytes], name: str
) -> None:
    again = read_history(recordings[name])
    assert_same_histories(again, histories[name])
    assert again.settings == histories[name].settings


def test_the_example_runs_contain_each_type_of_message(histories: dict[str, History]) -> None:
    records = [record for history in histories.values() for record in history.root.records()]
    assert {type(flight.message) for record in records for flight in record.flights} == {
        *MESSAGE_TYPES.values()
    }


def test_the_example_runs_contain_each_field_of_the_extensions(
    histories: dict[str, History],
) -> None:
    servers = [server for history in histories.values() for server in servers_of(history)]
    tasks = [server.role.tasks for server in servers if isinstance(server.role, Leader)]
    for field in attrs.fields(type(NO_TASKS)):
        assert any(getattr(tasks, field.name) != getattr(NO_TASKS, field.name) for tasks in tasks)
    assert any(tasks.transfer is not None and tasks.transfer.held for tasks in tasks)
    assert any(isinstance(server.role, PreCandidate) for server in servers)
    assert any(isinstance(server.role, Follower) and server.role.reads for server in servers)
    assert any(server.snapshot and server.snapshot.configuration for server in servers)


@pytest.mark.slow
def test_sessions_that_can_expire_keep_the_order_of_their_last_use(
    histories: dict[str, History], recordings: dict[str, bytes]
) -> None:
    again = read_history(recordings["reads"])
    pairs = zip(servers_of(histories["reads"]), servers_of(again), strict=True)
    assert all(ours.replica.to_text() == theirs.replica.to_text() for ours, theirs in pairs)


# Recordings of clusters without extensions


def test_a_recording_without_extensions_does_not_contain_their_fields() -> None:
    history = played(
        "cluster 3 seed=1 snapshot_every=3 requests=20ms\nuntil leader\ncrash S2\nrun 1s\n"
        "restart S2\nrun 500ms\n"
    ).history
    data = write_recording(history)
    _, *lines = lines_of(data)
    assert all("options" not in line.get("state", {}) for line in lines)
    fields = ("reads", "tasks", "round", "configuration", "session", "waiting", "members")
    options = ("pre_vote", "check_quorum", "clock_drift", "leadership_transfer")
    assert [word for word in (*fields, *options) if f'"{word}"' in data.decode()] == []


def test_missing_settings_have_their_default_value_and_are_not_unknown() -> None:
    history = read(settings={"options": {"machine": "map"}}).history
    assert history.settings == Settings(servers=3)
    assert history.recording is not None
    assert "members" not in history.recording.untold


def test_a_recording_can_have_a_heartbeat_interval_of_zero() -> None:
    settings = read(settings={"heartbeat_us": 0}).history.settings
    assert settings.cluster.configuration.voters == (1, 2, 3)


# Recordings of other programs


def server_after(*states: JsonObject) -> Server:
    """Return the state of S1 after events with these states."""
    lines = [
        {"kind": "note", "part": "S1", "time_us": time, "state": state}
        for time, state in enumerate(states)
    ]
    return read_history(recording_file(*lines)).root[len(lines) - 1].after.server


MEMBERS = {"voters": ["S2", "S1"], "learners": ["S3"]}


def test_an_entry_can_contain_members_instead_of_a_command() -> None:
    server = server_after({"log": {"entries": [[1, 1, None], [2, 1, MEMBERS]]}})
    assert server.log[2] == Entry(2, 1, None, Configuration((1, 2), learners=(3,)))
    assert server.log.configuration == Configuration((1, 2), learners=(3,))


def test_an_entry_without_its_members_gets_them_from_another_line() -> None:
    server = server_after(
        {"log": {"entries": [[1, 1]]}}, {"log": {"from": 1, "entries": [[1, 1, MEMBERS]]}}
    )
    assert server.log.configuration == Configuration((1, 2), learners=(3,))


def test_a_log_after_a_snapshot_can_name_the_members() -> None:
    log = {"from": 8, "before_term": 2, "entries": [[8, 2, "x=1"]], "configuration": MEMBERS}
    server = server_after({"log": log})
    assert server.log.configurations == ((7, Configuration((1, 2), learners=(3,))),)


def test_null_removes_a_server_that_the_leader_no_longer_replicates_to() -> None:
    leader = {"role": "leader", "next_index": {"S2": 3, "S3": 3}}
    role = server_after(leader, {"next_index": {"S3": None}}).role
    assert isinstance(role, Leader)
    assert role.next_index == {2: 3}


# Invalid values


@pytest.mark.parametrize(
    ("state", "words"),
    [
        ({"log": {"entries": [[1, 1, {"voters": []}]]}}, "“voters”"),
        ({"log": {"entries": [[1, 1, {"voters": ["S9"]}]]}}, "“S9”"),
        ({"log": {"entries": [[1, 1, {"voter": ["S1"]}]]}}, "Did you mean “voters”?"),
        ({"log": {"entries": [[1, 1, "x"]], "configuration": MEMBERS}}, "has a snapshot"),
        ({"role": "follower", "granted": ["S1"]}, "pre-candidate"),
        ({"role": "follower", "tasks": {}}, "leader"),
        ({"role": "leader", "reads": []}, "follower"),
        ({"role": "follower", "reads": [{"command": "get x"}]}, "expected a list"),
        (
            {"role": "follower", "reads": [{"command": ["get x"]}]},
            "[command, client, serial number]",
        ),
        ({"role": "leader", "tasks": {"rounds": [[1]]}}, "two numbers"),
        ({"role": "leader", "tasks": {"transfer": {}}}, "“target” field is missing"),
        ({"role": "leader", "tasks": {"lease_until": -2}}, "from -1"),
    ],
)
def test_an_invalid_field_is_reported(state: JsonObject, words: str) -> None:
    error = read_error({"kind": "note", "part": "S1", "time_us": 0, "state": state})
    assert error.line == 2
    assert words in error.message


@pytest.mark.parametrize(
    ("options", "words"),
    [
        ({"pre_vote": 1}, "expected true or false"),
        ({"reads": "slow"}, "“local”"),
        ({"batch": 3}, "unknown field “batch”"),
    ],
)
def test_an_invalid_change_of_an_option_is_reported(options: JsonObject, words: str) -> None:
    error = read_error({"kind": "start", "part": "network", "state": {"options": options}})
    assert words in error.message


def test_more_members_than_servers_are_reported() -> None:
    assert "from 0 to 3" in read_error(settings={"members": 4}).message
