"""Which log entries are committed at each time, and that all panels agree on this."""

from typing import Any

from raftviz.core.session.milestones import milestone_at
from raftviz.core.session.selection import PickedEntry
from raftviz.core.sim.commit_history import Committed
from raftviz.core.sim.world import World
from raftviz.ui.panels.selection.model import inspect
from tests.as_text import as_text
from tests.core.recordings.recording_builder import JsonObject, read, read_history, write_recording
from tests.core.session.sample_runs import played
from tests.core.sim.whiteboards import board
from tests.core.sim.worlds import do, led_by, wait
from tests.ui.stage.logs.tables import table_at
from tests.ui.worlds import now


def with_crashed_leader() -> World:
    """Return a cluster whose leader committed entry 2 and crashed before a follower knew this."""
    world = led_by(1, 3)
    do(world, "request x=1 to S1")
    wait(world, "S1.commit_index == 2")
    do(world, "crash S1")
    assert {world.hosts[server].server.commit_index for server in (2, 3)} == {1}
    return world


def test_entries_stay_committed_after_the_leader_has_crashed() -> None:
    assert now(with_crashed_leader()).committed.last_index == 2


def test_a_branch_from_an_earlier_time_has_only_the_earlier_commits() -> None:
    world = with_crashed_leader()
    event = now(world).committed.event_of(2, 1)
    earlier = World.at(world.history, world.branch, count=event)

    assert now(earlier).committed.last_index == 1


def test_a_command_stays_committed_after_a_snapshot_and_a_crash() -> None:
    world = led_by(1, 3)
    do(world, "request x=1 to S1")
    wait(world, 'committed("x=1") and answered == 1')
    do(world, "compact S1", "crash S1")
    wait(world, 'committed("x=1")', within_ms=0)


def test_all_panels_show_the_same_committed_entries() -> None:
    moment = now(with_crashed_leader())
    cluster = {row.title: row.text for row in as_text(inspect(moment, None)).rows}
    entry = {row.title: row.text for row in as_text(inspect(moment, PickedEntry(2, 2, 1))).rows}
    logs = table_at(moment)

    assert cluster["committed"].endswith(" 2")
    assert entry["committed"].startswith("yes")
    assert logs.committed.last_index == 2


# Recordings with unknown fields, and bugs


def note(server: str, role: str, commit_index: int, *terms: int) -> JsonObject:
    """Return an event in which a server has a log with entries from these terms."""
    state: dict[str, Any] = {"role": role, "commit_index": commit_index}
    if terms:
        entries = [[index, term] for index, term in enumerate(terms, 1)]
        state |= {"current_term": terms[-1], "log": {"from": 1, "entries": entries}}
    return {"kind": "note", "part": server, "time_us": 0, "state": state}


def committed(*events: JsonObject) -> Committed:
    root = read(*events).history.root
    return root.committed(len(root))


def test_a_follower_shows_what_is_committed_if_the_log_of_the_leader_is_unknown() -> None:
    assert committed(note("S2", "follower", 3)).last_index == 3


def test_an_entry_that_only_a_follower_treats_as_committed_is_not_committed() -> None:
    found = committed(note("S1", "leader", 2, 1, 2), note("S2", "follower", 2, 1, 1))

    assert found.event_of(2, 2) == 0
    assert found.event_of(2, 1) is None


def test_a_committed_entry_stays_committed_after_a_leader_has_replaced_it() -> None:
    found = committed(note("S1", "leader", 2, 1, 1), note("S2", "leader", 3, 1, 2, 2))

    assert [found.event_of(2, term) for term in (1, 2)] == [0, 1]
    assert found.last_index == 3


def first_commands(moves: str, cluster: str = "3") -> list[str]:
    """Return the commands that are committed at index 1."""
    return [entry.text for entry in board(moves, cluster).moment.committed.log.entries_at(1)]


def test_two_leaders_of_one_term_commit_different_entries() -> None:
    bugs = 'variant-on "wins: votes >= 1"; variant-on "commits: copies >= 1"'
    moves = "elect S1; elect S2; request x=1 to S1; request x=2 to S2 from C2"
    assert first_commands(f"{bugs}; {moves}") == ["x=1", "x=2"]


def test_a_leader_commits_a_different_entry_before_a_common_one() -> None:
    logs = 'server S1 term=2 log="1:x=1"\nserver S2 term=2 log="2:x=2"'
    moves = (
        "variant-on pipeline_unchecked; elect S2 with S3; request x=3 to S2; copy S2 -> S3 S1; "
        "elect S1 with S3; request x=4 to S1 from C2; copy S1 -> S3"
    )
    assert first_commands(moves, f"3\n{logs}") == ["x=2", "x=1"]


def test_a_follower_that_raises_its_commit_index_too_early_commits_nothing() -> None:
    moves = (
        "elect S1 with S2 S3; request x=1 to S1; copy S1 -> S2 S3; request x=2 to S1 from C2; "
        "compact S1; copy S1 -> S4"
    )
    moment = board(f"variant-on compact_uncommitted; {moves}").moment
    assert (moment.state.hosts[4].server.commit_index, moment.committed.last_index) == (2, 1)


EARLY_COMMIT = """raft 1
cluster 3
timeout S1
run 200ms
crash S3
request x=1 to S1 wait
until has(S1, "x=1")
run 3ms
decide AppendEntries S1 -> S2 with commit 2
crash S1
"""


def test_the_early_commit_of_a_follower_does_not_count_in_a_complete_recording() -> None:
    session = played(EARLY_COMMIT)
    assert session.moment.state.hosts[2].server.commit_index == 2
    root = read_history(write_recording(session.history)).root
    assert root.committed(len(root)).last_index == session.moment.committed.last_index == 1


def test_the_early_commit_of_a_follower_is_no_milestone_of_a_complete_recording() -> None:
    run = played(EARLY_COMMIT).history
    simulated, recorded = (
        [milestone_at(history, history.root, number) for number in range(len(history.root))]
        for history in (run, read_history(write_recording(run)))
    )
    assert recorded == simulated


def test_a_complete_recording_can_still_lack_the_commit_index_of_the_leader() -> None:
    root = read(note("S2", "follower", 3), complete=True).history.root
    assert root.committed(len(root)).last_index == 3
