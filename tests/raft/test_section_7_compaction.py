"""Tests of log compaction and InstallSnapshot (§7)."""

import attrs
import pytest

from raftviz.raft import reasons as why
from raftviz.raft.cluster import Cluster, Options
from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    ClientResponse,
    InstallSnapshotRequest,
    InstallSnapshotResponse,
)
from raftviz.raft.server import (
    PROBING,
    Follower,
    PartialSnapshot,
    Persistent,
    Server,
    Snapshot,
    server_after_restart,
)
from raftviz.raft.state_machine import Replica
from raftviz.raft.transition import Timer, Transition
from tests.raft.builders import (
    THREE,
    answer,
    append,
    append_refusal,
    append_success,
    chunk,
    compact,
    entries,
    fire,
    leader,
    leader_role,
    reasons,
    receive,
    request,
    sent,
    server,
    snapshot_response,
    terms,
    win_election,
    with_snapshot,
)
from tests.raft.manual_network import ManualNetwork

STATE = Replica().apply(Command("x=7", -1, 3))[0]
TEXT = STATE.to_text()
THIRD = len(TEXT) // 3


def _parts(size: int = THIRD) -> list[tuple[int, str, bool]]:
    """Return the chunks of the snapshot: the offset, the text, and whether the chunk is the last."""
    starts = range(0, len(TEXT), size)
    return [(at, TEXT[at : at + size], at + size >= len(TEXT)) for at in starts]


def _receive_chunks(who: Server, *numbers: int, included: tuple[int, int] = (3, 2)) -> Transition:
    """Let a follower receive these chunks of the snapshot in this order."""
    transition = Transition(who, ())
    for number in numbers:
        offset, data, done = _parts()[number]
        message = chunk(4, included, offset, data, done=done)
        transition = receive(THREE, transition.server, 2, message)
    return transition


ALL = range(len(_parts()))


def _offset(transition: Transition) -> int:
    response = answer(transition, InstallSnapshotResponse)
    assert not response.installed
    return response.offset


def _chunks(transition: Transition, to: int = 2) -> list[tuple[int, int]]:
    """Return the last included index and the offset of each chunk."""
    messages = sent(transition, InstallSnapshotRequest)
    return [(m.last_included_index, m.offset) for who, m in messages if who == to]


# Compaction


def test_compaction_removes_only_applied_entries() -> None:
    transition = compact(THREE, server(4, (1, 2, 4, 4), commit=2))
    assert transition.server.log.snapshot_index == 2
    assert terms(transition.server.log) == [4, 4]
    assert reasons(transition) == [why.COMPACT]


def test_compaction_stops_at_last_applied_even_if_a_higher_index_is_requested() -> None:
    assert compact(THREE, server(4, (1, 2), commit=1), 2).server.log.snapshot_index == 1


def test_a_snapshot_of_an_earlier_index_contains_the_state_at_that_index() -> None:
    """Otherwise, a restarted server would apply the entries after the snapshot twice."""
    who = receive(THREE, server(4), 2, append(4, (0, 0), (4, 4, 4), commit=3)).server
    after = compact(THREE, who, 2).server
    assert after.snapshot == Snapshot(2, 4, Replica().apply(Command("x=2"))[0])
    assert (after.last_applied, after.replica.values) == (3, {"x": "3"})
    again = compact(THREE, after, 3).server
    assert again.snapshot == Snapshot(3, 4, who.replica)


def test_a_snapshot_of_an_earlier_index_builds_on_the_previous_snapshot() -> None:
    who = with_snapshot(server(4, (4, 4, 4, 4), commit=4), 2)
    after = compact(THREE, who, 3).server
    assert after.snapshot == Snapshot(3, 4, Replica().apply(Command("x=3"))[0])


def test_compaction_has_no_effect_without_newly_applied_entries() -> None:
    who = with_snapshot(server(4, (1, 2, 4)), 2)
    for through in (None, 1, 2, 3):
        transition = compact(THREE, who, through)
        assert transition.server is who
        assert reasons(transition) == [why.NOTHING_TO_COMPACT]


def test_the_snapshot_and_the_compacted_log_are_stored_together() -> None:
    transition = compact(THREE, server(4, (1, 2), commit=2))
    assert transition.persist == transition.server.persistent
    assert transition.persist is not None
    assert transition.persist.snapshot == transition.server.snapshot


def test_compaction_changes_no_role_and_no_timer_and_sends_no_messages() -> None:
    who = leader(4, (4, 4), commit=2)
    transition = compact(THREE, who)
    assert transition.server.role is who.role
    assert transition.timer is Timer.KEEP
    assert transition.messages == ()


@pytest.mark.parametrize("every", [1, 2, 3, 5])
def test_a_server_takes_a_snapshot_after_the_configured_number_of_entries(every: int) -> None:
    cluster = Cluster.of_size(3, Options(snapshot_every=every))
    who = server(4)
    for index in range(1, 11):
        prev = (index - 1, 4 if index > 1 else 0)
        who = receive(cluster, who, 2, append(4, prev, (4,), commit=index)).server
        assert who.log.snapshot_index == index // every * every
        assert who.last_applied == index


def test_without_a_threshold_a_server_takes_no_snapshots() -> None:
    who = receive(THREE, server(4), 2, append(4, (0, 0), [4] * 500, commit=500)).server
    assert who.log.snapshot_index == 0


def test_a_leader_takes_a_snapshot_after_it_commits_enough_entries() -> None:
    cluster = Cluster.of_size(3, Options(snapshot_every=2))
    transition = receive(cluster, leader(4, (4, 4)), 2, append_success(4, 2))
    assert transition.server.log.snapshot_index == 2
    assert reasons(transition) == [why.COUNT_COPY, why.LEADER_COMMITS, why.COMPACT]
    assert transition.persist == transition.server.persistent


def test_a_snapshot_does_not_contain_a_pending_failure_of_the_state_machine() -> None:
    who = server(4, (1,), commit=1)
    who = attrs.evolve(who, replica=attrs.evolve(who.replica, fails=True))
    after = compact(THREE, who).server
    assert after.snapshot is not None
    assert not after.snapshot.replica.fails
    assert after.replica.fails


# A log that begins after a snapshot


def test_a_compacted_log_knows_the_term_of_the_last_entry_in_the_snapshot() -> None:
    log = Log.of_terms(1, 2, 2, 4).compact(3)
    assert [log.term_at(index) for index in range(6)] == [None, None, None, 2, 4, None]


def test_a_compacted_log_has_no_entries_from_the_snapshot() -> None:
    log = Log.of_terms(1, 2, 2, 4).compact(3)
    for index in (0, 1, 3, 5):
        with pytest.raises(IndexError):
            _ = log[index]
    assert [entry.index for entry in log.slice(1, 9)] == [4]
    assert log.slice(1, 3) == ()
    assert len(log) == 1


def test_a_fully_compacted_log_keeps_its_last_index_and_term() -> None:
    log = Log.of_terms(1, 2, 2).compact(3)
    assert (log.last_index, log.last_term, list(log)) == (3, 2, [])
    assert log.append(entries(4, (4,))).last_index == 4


@pytest.mark.parametrize("index", [0, 1, 5])
def test_a_log_cannot_be_compacted_up_to_a_missing_entry(index: int) -> None:
    with pytest.raises(ValueError, match="cannot compact"):
        Log.of_terms(1, 2, 2, 4).compact(3).compact(index)


def test_compaction_does_not_change_the_original_log() -> None:
    log = Log.of_terms(1, 2, 2, 4)
    short = log.compact(3).append(entries(5, (5,)))
    assert terms(log) == [1, 2, 2, 4]
    assert terms(short) == [4, 5]
    assert terms(log.append(entries(5, (6,)))) == [1, 2, 2, 4, 6]


COMPACTED_FOLLOWER = with_snapshot(server(4, (1, 2, 2, 4)), 3)
"""A follower with a snapshot up to entry 3 of term 2, and entry 4."""


@pytest.mark.parametrize(
    ("prev", "agrees"),
    [((0, 0), True), ((2, 2), True), ((3, 2), True), ((3, 1), False), ((4, 4), True)],
)
def test_the_consistency_check_works_near_the_end_of_the_snapshot(
    prev: tuple[int, int], agrees: bool
) -> None:
    """All entries in the snapshot are committed, so each leader has the same entries."""
    response = answer(receive(THREE, COMPACTED_FOLLOWER, 2, append(4, prev)), AppendEntriesResponse)
    assert response.success == agrees


def test_a_follower_stores_only_the_entries_after_its_snapshot() -> None:
    transition = receive(THREE, COMPACTED_FOLLOWER, 2, append(4, (1, 1), (2, 2, 4, 4, 4)))
    assert [(e.index, e.term) for e in transition.server.log] == [(4, 4), (5, 4), (6, 4)]
    assert answer(transition, AppendEntriesResponse) == append_success(4, 6)


def test_a_request_that_overlaps_the_snapshot_replaces_conflicting_entries_after_it() -> None:
    transition = receive(THREE, COMPACTED_FOLLOWER, 2, append(5, (2, 2), (2, 5)))
    assert [(e.index, e.term) for e in transition.server.log] == [(4, 5)]


def test_a_follower_acknowledges_entries_that_are_in_its_snapshot() -> None:
    transition = receive(THREE, COMPACTED_FOLLOWER, 2, append(4, (0, 0), (1, 2)))
    assert transition.server.log is COMPACTED_FOLLOWER.log
    assert answer(transition, AppendEntriesResponse) == append_success(4, 2)


def test_the_conflict_index_is_after_the_snapshot() -> None:
    """All entries have term 2. Entry 1 is in the snapshot, so the conflict index is 2."""
    who = with_snapshot(server(4, (2, 2, 2)), 1)
    response = answer(receive(THREE, who, 2, append(4, (3, 4))), AppendEntriesResponse)
    assert response == append_refusal(4, 2, conflict_term=2)


def test_a_follower_with_a_fully_compacted_log_requests_the_next_entry() -> None:
    who = with_snapshot(server(4, (1, 2, 2)), 3)
    response = answer(receive(THREE, who, 2, append(4, (7, 4))), AppendEntriesResponse)
    assert response == append_refusal(4, 4)


def test_back_off_can_end_at_the_last_entry_of_the_leaders_snapshot() -> None:
    who = with_snapshot(leader(5, (1, 2, 3, 4), next_index={2: 5}), 2)
    transition = receive(THREE, who, 2, append_refusal(5, 1, conflict_term=2))
    assert leader_role(transition.server).next_index[2] == 3
    message = answer(transition, AppendEntriesRequest)
    assert (message.prev_log_index, message.prev_log_term) == (2, 2)


def test_a_new_leader_with_a_fully_compacted_log_continues_after_the_snapshot() -> None:
    won = win_election(THREE, with_snapshot(server(4, (1, 2, 2)), 3))
    assert leader_role(won.server).next_index == {2: 4, 3: 4}
    assert {m.prev_log_index for _, m in sent(won, AppendEntriesRequest)} == {3}


# Restarting


def test_a_restarted_server_restores_its_snapshot_and_its_log() -> None:
    disk = Persistent(4, 2, Log(entries(4, (4, 4)), 3, 2), Snapshot(3, 2, STATE))
    up = server_after_restart(1, disk, Replica())
    assert (up.commit_index, up.last_applied, up.log.last_index) == (3, 3, 5)
    assert up.replica == STATE
    assert up.persistent == disk


def test_a_restarted_server_applies_the_entries_after_its_snapshot_once() -> None:
    disk = Persistent(4, 2, Log(entries(4, (4, 4)), 3, 2), Snapshot(3, 2, Replica()))
    up = server_after_restart(1, disk, Replica())
    after = receive(THREE, up, 2, append(4, (5, 4), commit=5)).server
    assert (after.last_applied, after.replica.values) == (5, {"x": "5"})


def test_a_restarted_server_with_a_fully_compacted_log_can_become_the_leader() -> None:
    disk = Persistent(4, 0, Log((), 3, 2), Snapshot(3, 2, STATE))
    won = win_election(THREE, server_after_restart(1, disk, Replica()))
    assert leader_role(won.server).match_index == {1: 3, 2: 0, 3: 0}
    assert won.server.log.last_index == 4


# InstallSnapshot, the follower (Figure 13)


def test_a_follower_installs_a_snapshot_from_chunks() -> None:
    who = server(4, (1,))
    for number in ALL[:-1]:
        transition = _receive_chunks(who, number)
        who = transition.server
        assert _offset(transition) == (number + 1) * THIRD
        assert terms(who.log) == [1]
        assert transition.persist is None
    last = _receive_chunks(who, ALL[-1])
    assert answer(last, InstallSnapshotResponse) == snapshot_response(
        4, 3, len(TEXT), installed=True
    )
    assert reasons(last) == [why.INSTALL]
    after = last.server
    assert (after.log.last_index, after.log.last_term, len(after.log)) == (3, 2, 0)
    assert (after.commit_index, after.last_applied) == (3, 3)
    assert after.snapshot == Snapshot(3, 2, STATE)


def test_a_follower_stores_a_snapshot_before_it_acknowledges_it() -> None:
    transition = _receive_chunks(server(4), *ALL)
    assert transition.persist == transition.server.persistent
    assert transition.persist is not None
    assert transition.persist.snapshot is not None


def test_a_snapshot_in_a_single_chunk_is_installed_immediately() -> None:
    transition = receive(THREE, server(4), 2, chunk(4, (3, 2), 0, TEXT, done=True))
    assert transition.server.replica == STATE
    assert transition.server.role == Follower(2)


def test_a_snapshot_replaces_the_state_machine_and_the_sessions() -> None:
    after = _receive_chunks(server(4, (1,), commit=1), *ALL).server
    assert after.replica.values == {"x": "7"}
    assert after.replica.sessions == {-1: (3, "ok")}


def test_a_follower_does_not_execute_commands_in_its_snapshot_again() -> None:
    """The log after the snapshot contains the repeated command."""
    after = _receive_chunks(server(4), *ALL).server
    later_entries = (Entry(4, 4, Command("x=8", -2, 1)), Entry(5, 4, Command("x=7", -1, 3)))
    message = AppendEntriesRequest(4, 2, 3, 2, later_entries, 5)
    assert receive(THREE, after, 2, message).server.replica.values == {"x": "8"}


def test_a_chunk_is_not_stored_if_an_earlier_chunk_is_missing() -> None:
    transition = _receive_chunks(server(4), 1)
    assert _offset(transition) == 0
    assert transition.server.role == Follower(2, PartialSnapshot(3, 2))


def test_a_snapshot_is_not_installed_if_a_chunk_is_missing() -> None:
    transition = _receive_chunks(server(4), 0, ALL[-1])
    assert _offset(transition) == THIRD
    assert transition.server.snapshot is None


def test_a_duplicate_chunk_is_stored_once() -> None:
    transition = _receive_chunks(server(4), 0, 0)
    assert _offset(transition) == THIRD
    assert _receive_chunks(transition.server, *ALL[1:]).server.replica == STATE


def test_a_snapshot_is_complete_after_reordered_chunks_are_sent_again() -> None:
    after = _receive_chunks(server(4), *reversed(ALL), *ALL, 0).server
    assert after.replica == STATE


def test_a_late_chunk_of_an_installed_snapshot_has_no_effect() -> None:
    after = _receive_chunks(server(4), *ALL).server
    for number in ALL:
        transition = _receive_chunks(after, number)
        assert transition.server is after
        assert answer(transition, InstallSnapshotResponse).installed


def test_a_newer_snapshot_replaces_an_incomplete_older_snapshot() -> None:
    half = _receive_chunks(server(4), 0).server
    transition = _receive_chunks(half, 0, included=(5, 4))
    assert transition.server.role == Follower(2, PartialSnapshot(5, 4, TEXT[:THIRD]))


def test_chunks_of_different_snapshots_are_not_combined() -> None:
    """Their offsets match, but the chunks belong to different snapshots."""
    half = _receive_chunks(server(4), 0).server
    transition = _receive_chunks(half, 1, included=(5, 4))
    assert _offset(transition) == 0
    assert transition.server.role == Follower(2, PartialSnapshot(5, 4))


@pytest.mark.parametrize("number", ALL)
def test_a_late_chunk_of_an_older_snapshot_is_ignored(number: int) -> None:
    half = _receive_chunks(server(4), 0, 1, included=(5, 4)).server
    transition = _receive_chunks(half, number)
    assert transition.server is half
    assert answer(transition, InstallSnapshotResponse) == snapshot_response(4, 3)
    assert reasons(transition) == [why.OLDER_CHUNK]
    assert _receive_chunks(half, *ALL[2:], included=(5, 4)).server.replica == STATE


def test_chunks_from_different_leaders_are_not_combined() -> None:
    """The leaders can write snapshots of the same entry differently."""
    half = _receive_chunks(server(4), 0).server
    offset, data, done = _parts()[1]
    message = chunk(5, (3, 2), offset, data, done=done, leader_id=3)
    transition = receive(THREE, half, 3, message)
    assert _offset(transition) == 0


def test_after_a_crash_a_follower_requests_the_snapshot_from_the_beginning() -> None:
    half = _receive_chunks(server(4), 0).server
    transition = _receive_chunks(server_after_restart(1, half.persistent, Replica()), 1)
    assert _offset(transition) == 0


def test_a_server_rejects_a_snapshot_from_a_stale_leader() -> None:
    who = server(5, (1,), Follower(3))
    transition = receive(THREE, who, 2, chunk(4, (3, 2), 0, TEXT, done=True))
    assert transition.server is who
    assert answer(transition, InstallSnapshotResponse) == snapshot_response(5, 3)
    assert reasons(transition) == [why.REJECT_STALE_LEADER]
    assert transition.timer is Timer.KEEP


def test_a_leader_rejects_a_snapshot_from_another_leader_of_its_term() -> None:
    who = leader(4, (1,))
    transition = receive(THREE, who, 2, chunk(4, (3, 2), 0, TEXT, done=True))
    assert transition.server is who
    assert reasons(transition) == [why.REJECT_SECOND_LEADER]


def test_a_leader_steps_down_if_it_receives_a_snapshot_with_a_higher_term() -> None:
    transition = receive(THREE, leader(4, (1,)), 2, chunk(5, (3, 2), 0, TEXT, done=True))
    assert (transition.server.current_term, transition.server.role) == (5, Follower(2))
    assert transition.server.replica == STATE


@pytest.mark.parametrize("number", ALL)
def test_a_snapshot_from_the_leader_resets_the_election_timeout(number: int) -> None:
    assert _receive_chunks(server(4), number).timer is Timer.FOLLOW


def test_a_follower_keeps_the_entries_after_a_snapshot_that_matches_its_log() -> None:
    after = _receive_chunks(server(4, (1, 2, 2, 2, 4)), *ALL).server
    assert [(e.index, e.term) for e in after.log] == [(4, 2), (5, 4)]
    assert (after.log.snapshot_index, after.log.snapshot_term) == (3, 2)
    assert (after.commit_index, after.last_applied) == (3, 3)


@pytest.mark.parametrize("log", [(1, 1, 1, 1, 1), (1, 1, 4, 4), (1, 1), ()])
def test_a_follower_deletes_its_log_if_the_snapshot_does_not_match_it(
    log: tuple[int, ...],
) -> None:
    after = _receive_chunks(server(4, log), *ALL).server
    assert list(after.log) == []
    assert (after.log.last_index, after.log.last_term) == (3, 2)


def test_a_follower_does_not_install_a_snapshot_of_committed_entries() -> None:
    who = server(4, (1, 2, 2, 4), commit=4)
    transition = _receive_chunks(who, 0)
    assert transition.server.log is who.log
    assert transition.server.replica is who.replica
    assert answer(transition, InstallSnapshotResponse) == snapshot_response(4, 3, installed=True)
    assert reasons(transition) == [why.SNAPSHOT_KNOWN]


def test_a_follower_ignores_a_snapshot_older_than_its_own() -> None:
    who = with_snapshot(server(4, (1, 2, 2, 4), Follower(2)), 4)
    transition = _receive_chunks(who, *ALL)
    assert transition.server is who


def test_a_follower_appends_entries_after_an_installed_snapshot() -> None:
    after = _receive_chunks(server(4), *ALL).server
    transition = receive(THREE, after, 2, append(4, (3, 2), (4,), commit=4))
    assert answer(transition, AppendEntriesResponse) == append_success(4, 4)
    assert transition.server.replica.values == {"x": "4"}


# InstallSnapshot, the leader

SHORT = Cluster.of_size(3, Options(chunk=10))


def _sender(next_index: int = 1) -> Server:
    """Return a leader with entry 4 after its snapshot. S3 has all entries."""
    who = leader(4, (1, 2, 2, 4), match={3: 4}, next_index={2: next_index, 3: 5})
    return with_snapshot(who, 3)


@pytest.mark.parametrize("next_index", [1, 2, 3])
def test_a_follower_that_lacks_a_compacted_entry_gets_the_snapshot(next_index: int) -> None:
    beat = fire(THREE, _sender(next_index))
    assert _chunks(beat) == [(3, 0)]
    assert [to for to, _ in sent(beat, AppendEntriesRequest)] == [3]


@pytest.mark.parametrize("next_index", [4, 5])
def test_a_follower_that_has_the_snapshot_entries_gets_log_entries(next_index: int) -> None:
    beat = fire(THREE, _sender(next_index))
    assert _chunks(beat) == []
    assert [m.prev_log_index for to, m in sent(beat, AppendEntriesRequest) if to == 2] == [
        next_index - 1
    ]


def test_the_leader_sends_a_snapshot_if_a_rejection_names_a_compacted_entry() -> None:
    transition = receive(THREE, _sender(5), 2, append_refusal(4, 1))
    message = answer(transition, InstallSnapshotRequest)
    assert (message.last_included_index, message.last_included_term) == (3, 2)
    assert (message.term, message.leader_id, message.offset) == (4, 1, 0)


def test_the_chunks_contain_the_whole_snapshot_and_the_last_is_marked() -> None:
    who, text = _sender(), ""
    transition = fire(SHORT, who)
    while True:
        ((_, message),) = (found for found in sent(transition, InstallSnapshotRequest))
        assert message.offset == len(text)
        assert 0 < len(message.data) <= 10
        text += message.data
        if message.done:
            break
        transition = receive(SHORT, transition.server, 2, snapshot_response(4, 3, len(text)))
        assert reasons(transition) == [why.NEXT_CHUNK]
    assert who.snapshot is not None
    assert text == who.snapshot.replica.to_text()


def test_the_leader_sends_each_chunk_after_the_response_to_the_previous_chunk() -> None:
    who = fire(SHORT, _sender()).server
    asked = receive(SHORT, who, -1, request())
    assert _chunks(asked) == []
    assert _chunks(receive(SHORT, asked.server, 2, snapshot_response(4, 3, 10))) == [(3, 10)]


def test_the_leader_sends_a_lost_chunk_again_at_the_next_heartbeat() -> None:
    who = fire(SHORT, _sender()).server
    who = receive(SHORT, who, 2, snapshot_response(4, 3, 10)).server
    for _ in range(3):
        beat = fire(SHORT, who)
        assert _chunks(beat) == [(3, 10)]
        who = beat.server


def test_a_duplicate_response_to_a_chunk_has_no_effect() -> None:
    who = fire(SHORT, _sender()).server
    first = receive(SHORT, who, 2, snapshot_response(4, 3, 10))
    again = receive(SHORT, first.server, 2, snapshot_response(4, 3, 10))
    assert again.server is first.server
    assert again.messages == ()


@pytest.mark.parametrize("late", [0, 10, 20])
def test_a_late_response_to_a_chunk_causes_no_message(late: int) -> None:
    who = fire(SHORT, _sender()).server
    for offset in (10, 20, 30):
        who = receive(SHORT, who, 2, snapshot_response(4, 3, offset)).server
    assert receive(SHORT, who, 2, snapshot_response(4, 3, late)).messages == ()


def test_a_late_response_does_not_restart_the_snapshot_transfer() -> None:
    who = fire(SHORT, _sender()).server
    for offset in (10, 20, 10):
        who = receive(SHORT, who, 2, snapshot_response(4, 3, offset)).server
    assert _chunks(receive(SHORT, who, 2, snapshot_response(4, 3, 30))) == [(3, 30)]


def test_the_leader_restarts_the_transfer_if_the_follower_has_lost_its_chunks() -> None:
    who = fire(SHORT, _sender()).server
    for offset in (10, 20, 0):
        who = receive(SHORT, who, 2, snapshot_response(4, 3, offset)).server
    beat = fire(SHORT, who)
    assert _chunks(beat) == [(3, 0)]
    assert _chunks(receive(SHORT, beat.server, 2, snapshot_response(4, 3, 10))) == [(3, 10)]


def test_a_late_rejection_of_entries_does_not_restart_the_snapshot_transfer() -> None:
    who = fire(SHORT, _sender(3)).server
    who = receive(SHORT, who, 2, snapshot_response(4, 3, 10)).server
    transition = receive(SHORT, who, 2, append_refusal(4, 1))
    assert transition.server is who
    assert transition.messages == ()


def test_the_leader_sends_the_next_entries_as_soon_as_the_snapshot_is_installed() -> None:
    who = fire(THREE, _sender()).server
    transition = receive(THREE, who, 2, snapshot_response(4, 3, 99, installed=True))
    role = leader_role(transition.server)
    assert (role.match_index[2], role.next_index[2]) == (3, 4)
    message = answer(transition, AppendEntriesRequest)
    assert (message.prev_log_index, message.prev_log_term, len(message.entries)) == (3, 2, 1)


def test_an_installed_snapshot_counts_as_a_copy_of_its_entries() -> None:
    who = fire(THREE, _sender()).server
    transition = receive(THREE, who, 2, snapshot_response(4, 3, 99, installed=True))
    assert reasons(transition)[0] is why.COUNT_COPY
    assert receive(THREE, transition.server, 2, append_success(4, 4)).server.commit_index == 4


def test_a_duplicate_response_to_an_installed_snapshot_has_no_effect() -> None:
    who = fire(THREE, _sender()).server
    who = receive(THREE, who, 2, snapshot_response(4, 3, 99, installed=True)).server
    who = receive(THREE, who, 2, append_success(4, 4)).server
    transition = receive(THREE, who, 2, snapshot_response(4, 3, 99, installed=True))
    assert transition.server is who
    assert transition.messages == ()


def test_a_late_chunk_response_after_the_transfer_is_ignored() -> None:
    who = fire(THREE, _sender()).server
    who = receive(THREE, who, 2, snapshot_response(4, 3, 99, installed=True)).server
    transition = receive(THREE, who, 2, snapshot_response(4, 3, 10))
    assert transition.server is who
    assert transition.messages == ()


def test_a_leader_ignores_a_snapshot_response_with_a_stale_term() -> None:
    who = fire(THREE, _sender()).server
    transition = receive(THREE, who, 2, snapshot_response(3, 3, 99, installed=True))
    assert transition.server is who
    assert reasons(transition) == [why.IGNORE_STALE_RESPONSE]


def test_a_former_leader_ignores_snapshot_responses() -> None:
    who = server(4, (1, 2))
    assert receive(THREE, who, 2, snapshot_response(4, 2, installed=True)).server is who


def test_a_leader_steps_down_if_a_snapshot_response_has_a_higher_term() -> None:
    assert receive(THREE, _sender(), 2, snapshot_response(5, 3)).server.role == Follower()


def _compacted_while_sending() -> Server:
    who = fire(SHORT, _sender()).server
    who = receive(SHORT, who, 2, snapshot_response(4, 3, 10)).server
    return compact(SHORT, attrs.evolve(who, commit_index=4, last_applied=4)).server


def test_a_new_snapshot_does_not_interrupt_the_transfer_of_the_previous_snapshot() -> None:
    """Otherwise, the transfer of a large snapshot would never complete (§7)."""
    who = _compacted_while_sending()
    assert _chunks(fire(SHORT, who)) == [(3, 10)]
    assert _chunks(receive(SHORT, who, 2, snapshot_response(4, 3, 20))) == [(3, 20)]


def test_the_transfer_ends_if_the_follower_acknowledges_all_entries_in_the_snapshot() -> None:
    """The follower has received a late AppendEntries request."""
    who = fire(SHORT, _sender()).server
    transition = receive(SHORT, who, 2, append_success(4, 3))
    assert _chunks(transition) == []
    assert answer(transition, AppendEntriesRequest).prev_log_index == 3


def test_the_transfer_continues_if_the_follower_acknowledges_only_earlier_entries() -> None:
    who = receive(SHORT, fire(SHORT, _sender()).server, 2, snapshot_response(4, 3, 10)).server
    heard = receive(SHORT, who, 2, append_success(4, 2))
    assert heard.messages == ()
    assert _chunks(receive(SHORT, heard.server, 2, snapshot_response(4, 3, 20))) == [(3, 20)]


def test_a_response_about_an_older_snapshot_does_not_affect_the_current_transfer() -> None:
    who = receive(
        SHORT, _compacted_while_sending(), 2, snapshot_response(4, 3, 99, installed=True)
    ).server
    who = receive(SHORT, who, 2, snapshot_response(4, 4, 10)).server
    transition = receive(SHORT, who, 2, snapshot_response(4, 3, 20))
    assert transition.server is who
    assert transition.messages == ()


def test_the_leader_sends_its_newer_snapshot_after_the_older_one_is_installed() -> None:
    transition = receive(
        SHORT, _compacted_while_sending(), 2, snapshot_response(4, 3, 99, installed=True)
    )
    role = leader_role(transition.server)
    assert (role.match_index[2], role.next_index[2]) == (3, 4)
    assert _chunks(transition) == [(4, 0)]


def test_a_leader_sends_no_snapshot_while_it_waits_for_a_response() -> None:
    """The follower has probably received the entry, so it needs no snapshot."""
    cluster = Cluster.of_size(3, Options(snapshot_every=1))
    who = receive(cluster, leader(4, (4,), match={2: 1, 3: 1}, commit=1), -1, request()).server
    who = attrs.evolve(who, role=attrs.evolve(leader_role(who), match_index={1: 2, 2: 1, 3: 1}))
    committed = receive(cluster, who, 3, append_success(4, 2))
    assert committed.server.log.snapshot_index == 2
    assert sent(committed, InstallSnapshotRequest) == []
    heard = receive(cluster, committed.server, 2, append_success(4, 2))
    assert leader_role(heard.server).next_index[2] == 3
    assert sent(heard, InstallSnapshotRequest) == []


def test_a_new_leader_has_no_requests_in_flight() -> None:
    """If a server was the leader of an earlier term, it resets the replication state of that term."""
    who = fire(SHORT, _sender()).server
    deposed = receive(SHORT, who, 3, append(5, (0, 0), leader_id=3)).server
    role = leader_role(win_election(Cluster.of_size(3, Options(no_op=False)), deposed).server)
    assert role.flow == {2: PROBING, 3: PROBING}
    assert role.next_index == {2: 5, 3: 5}


def test_a_silent_follower_does_not_get_a_snapshot() -> None:
    """A new leader assumes that each log matches its own, until the follower rejects a request (§5.3)."""
    who = win_election(THREE, with_snapshot(server(3, (1, 2, 2)), 3)).server
    for _ in range(5):
        beat = fire(THREE, who)
        assert sent(beat, InstallSnapshotRequest) == []
        assert {m.prev_log_index for _, m in sent(beat, AppendEntriesRequest)} == {3}
        who = beat.server


# Several servers


def test_a_follower_that_lacks_many_entries_receives_a_snapshot_and_then_entries() -> None:
    net = ManualNetwork.of(Cluster.of_size(3, Options(snapshot_every=4, chunk=7)))
    net.fire(1)
    net.settle()
    net.crash(3)
    for serial in range(1, 11):
        net.ask(1, request(f"append x {serial}", -1, serial))
        net.settle()
    net.restart(3)
    for _ in range(4):
        net.fire(1)
        net.settle()
    assert net.up[3].snapshot is not None
    assert net.up[3].replica == net.up[1].replica
    assert net.up[3].commit_index == net.up[1].commit_index == 11
    assert net.up[3].replica.sessions == {-1: (10, "ok")}


def test_a_leader_does_not_execute_a_repeated_command_from_its_snapshot() -> None:
    net = ManualNetwork.of(Cluster.of_size(3, Options(snapshot_every=1)))
    net.fire(1)
    net.settle()
    net.crash(3)
    net.ask(1, request("append x a", -1, 1))
    net.settle()
    net.restart(3)
    for _ in range(3):
        net.fire(1)
        net.settle()
    net.crash(1)
    net.fire(3)
    net.settle()
    net.client_messages.clear()
    net.ask(3, request("append x a", -1, 1))
    net.settle()
    assert net.up[3].replica.values == {"x": "a"}
    assert net.client_messages == [(-1, ClientResponse(1, "ok"))]


def test_a_snapshot_transfer_completes_although_the_leader_compacts_after_every_entry() -> None:
    net = ManualNetwork.of(Cluster.of_size(3, Options(snapshot_every=1, chunk=7)))
    net.fire(1)
    net.settle()
    net.crash(3)
    net.ask(1, request("append x 1", -1, 1))
    net.settle()
    net.restart(3)
    net.fire(1)
    for serial in range(2, 50):
        net.ask(1, request(f"append x {serial}", -1, serial))
        for _ in range(len(net.in_flight)):
            net.deliver(0)
    assert net.up[1].log.snapshot_index > 40
    assert net.up[3].log.snapshot_index > 2


@pytest.mark.parametrize("known", [0, 3])
def test_a_snapshot_that_a_follower_does_not_need_still_names_the_leader(known: int) -> None:
    follower = server(1, (1, 1), Follower(known), commit=2)
    assert receive(THREE, follower, 2, chunk(1, (1, 1), 0, "")).server.leader_id == 2
