"""Tests of the checks that compare commits, match indexes and messages with the data on disk."""

from typing import Any

import attrs
import pytest

from raftviz.core.properties.durability import has_confirmed_entries
from raftviz.core.properties.properties import (
    COMMIT_QUORUM,
    CORRECT_MATCH_INDEX,
    DURABLE_COMMITS,
    WRITE_BEFORE_SENDING,
)
from raftviz.core.sim.history import Branch, Record
from raftviz.raft.cluster import Options
from raftviz.raft.log import Entry, Log
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    InstallSnapshotRequest,
    InstallSnapshotResponse,
    Message,
    RequestVoteRequest,
    RequestVoteResponse,
)
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import Leader, Persistent
from raftviz.raft.variants.persistence import log_not_persisted
from tests.core.properties.forged_records import (
    WatchedWorld,
    rules_with,
    watched,
    watched_with_leader,
)
from tests.core.sim.worlds import do, run, wait
from tests.raft import builders

ONE_COPY = rules_with(
    replicated_index=lambda leader, configuration: max(leader.match_index.values())
)
ANY_TERM = rules_with(
    leader_commit_index=lambda log, replicated, term, commit: max(replicated, commit)
)
NO_DISK = rules_with(must_persist=lambda before, after: False)
WHOLE_LOG = rules_with(
    match_index_after_success=lambda server, known, response: server.log.last_index
)


# Commits of a leader


def test_a_commit_without_a_majority_is_reported() -> None:
    it = watched(5, ONE_COPY)
    do(it.world, "timeout S1")
    wait(it.world, "S1.commit_index == 1")

    violation = it.first(COMMIT_QUORUM)
    assert (violation.servers, violation.index) == (frozenset({1}), 1)
    assert it.world.branch[violation.earlier].part == 1


def test_a_commit_up_to_an_entry_of_an_earlier_term_is_reported() -> None:
    start = {n: Persistent(1, 0, Log.of_terms(1)) for n in (1, 2)}
    it = watched(3, ANY_TERM, start=start, options=Options(no_op=False))
    do(it.world, "timeout S1")
    wait(it.world, "S1.commit_index == 1")

    violation = it.first(COMMIT_QUORUM)
    assert (violation.servers, violation.index) == (frozenset({1}), 1)


def test_copies_that_are_not_on_disk_do_not_count_for_a_commit() -> None:
    it = watched(2, NO_DISK)
    do(it.world, "timeout S1")
    wait(it.world, "leader == S1")
    it.forge(1, commit_index=1)

    assert it.first(COMMIT_QUORUM).index == 1


@pytest.mark.parametrize("servers", [1, 2, 4, 5])
def test_committing_an_entry_that_a_majority_stores_is_no_violation(servers: int) -> None:
    assert watched_with_leader(servers).violated == set()


# Committed entries on a majority of disks


def _delete_log(it: WatchedWorld, server: int) -> None:
    it.forge(server, Persistent(1, it.world.hosts[server].disk.durable.voted_for))


def test_a_committed_entry_that_is_on_too_few_disks_is_reported() -> None:
    it = watched_with_leader(5)
    for server in (5, 4):
        _delete_log(it, server)
        assert DURABLE_COMMITS.name not in it.violated
    _delete_log(it, 3)

    violation = it.first(DURABLE_COMMITS)
    assert violation.index == 2
    assert violation.servers == {1, 2, 3}


def test_the_disks_of_crashed_servers_count_even_if_they_are_damaged() -> None:
    it = watched_with_leader(5)
    do(it.world, "crash S1", "damage S1", "restart S1", "crash S2")
    _delete_log(it, 4)
    _delete_log(it, 5)

    assert DURABLE_COMMITS.name not in it.violated


@pytest.mark.parametrize(("voters", "is_violated"), [((1, 2, 3), False), ((1, 2, 3, 4), True)])
def test_a_majority_in_the_configuration_of_one_holder_is_enough(
    voters: tuple[int, ...], is_violated: bool
) -> None:
    """Only S1 and S2 keep the entry. S2 still uses the configuration with five servers."""
    it = watched_with_leader(5)
    change = Entry(3, 1, configuration=Configuration(voters))
    it.forge(1, log=it.world.hosts[1].server.log.append((change,)))
    for server in (5, 4, 3):
        _delete_log(it, server)

    assert (DURABLE_COMMITS.name in it.violated) is is_violated


# The match indexes of a leader


def test_a_match_index_beyond_the_acknowledgement_is_reported() -> None:
    it = watched(3, WHOLE_LOG)
    do(it.world, "timeout S1")
    wait(it.world, "leader == S1")
    do(it.world, "request a=1 to S1")
    run(it.world, 60)

    violation = it.first(CORRECT_MATCH_INDEX)
    assert 1 in violation.servers
    assert len(violation.servers) == 2


def _change_leader(it: WatchedWorld, **changes: Any) -> None:
    role = it.world.hosts[1].server.role
    assert isinstance(role, Leader)
    it.forge(1, role=attrs.evolve(role, **changes))


def test_a_match_index_beyond_the_log_is_reported() -> None:
    it = watched_with_leader()
    _change_leader(it, match_index={1: 2, 2: 9, 3: 2}, next_index={2: 10, 3: 3})

    violation = it.first(CORRECT_MATCH_INDEX)
    assert (violation.servers, violation.index) == (frozenset({1, 2}), 9)


def test_a_next_index_below_the_match_index_is_reported() -> None:
    it = watched_with_leader()
    _change_leader(it, next_index={2: 2, 3: 3})
    assert it.first(CORRECT_MATCH_INDEX).servers == {1, 2}


def test_a_match_index_of_the_leader_beyond_its_disk_is_reported() -> None:
    it = watched_with_leader()
    _change_leader(it, match_index={1: 3, 2: 2, 3: 2})
    assert it.first(CORRECT_MATCH_INDEX).servers == {1}


def test_a_follower_that_loses_acknowledged_entries_is_reported() -> None:
    it = watched_with_leader()
    _delete_log(it, 3)

    violation = it.first(CORRECT_MATCH_INDEX)
    assert violation.servers == {1, 3}
    assert it.world.branch[violation.earlier].part == 1


def test_a_follower_in_a_later_term_may_delete_entries_of_the_old_leader() -> None:
    it = watched_with_leader()
    durable = it.world.hosts[3].disk.durable
    it.forge(3, Persistent(2, 0, durable.log.truncate_from(2)))

    assert CORRECT_MATCH_INDEX.name not in it.violated


# Messages about stored state


NOT_ON_DISK: dict[str, Message] = {
    "vote request": RequestVoteRequest(1, 2, 2, 1),
    "vote request in a later term": RequestVoteRequest(2, 2, 2, 1),
    "a vote": RequestVoteResponse(1, vote_granted=True),
    "rejected vote in a later term": RequestVoteResponse(2, vote_granted=False),
    "entries": AppendEntriesResponse(1, success=True, match_index=3),
    "a later term": AppendEntriesResponse(2, success=False),
    "heartbeat in a later term": AppendEntriesRequest(2, 2, 2, 1, (), 2),
    "a snapshot in a later term": InstallSnapshotRequest(2, 2, 2, 1, 0, "", done=True),
    "installed snapshot": InstallSnapshotResponse(1, 3, 9, installed=True),
}


@pytest.mark.parametrize("message", NOT_ON_DISK.values(), ids=NOT_ON_DISK)
def test_a_message_about_state_that_is_not_on_disk_is_reported(message: Message) -> None:
    it = watched_with_leader()
    it.say(2, 3, message)

    violation = it.first(WRITE_BEFORE_SENDING)
    assert violation.servers == {2, 3}
    assert violation.event == len(it.world.branch) - 1
    assert it.world.branch[violation.earlier].part == 2


ON_DISK: dict[str, Message] = {
    "a vote of an earlier term": RequestVoteResponse(0, vote_granted=True),
    "entries": AppendEntriesResponse(1, success=True, match_index=2),
    "replaced entries of an earlier term": AppendEntriesResponse(0, True, 9),
    "rejected entries": AppendEntriesResponse(1, success=False, conflict_index=9),
    "installed snapshot": InstallSnapshotResponse(1, 2, 9, installed=True),
    "a part of a snapshot": InstallSnapshotResponse(1, 9, 40, installed=False),
}


@pytest.mark.parametrize("message", ON_DISK.values(), ids=ON_DISK)
def test_a_message_about_state_on_disk_is_no_violation(message: Message) -> None:
    it = watched_with_leader()
    it.say(2, 3, message)
    assert WRITE_BEFORE_SENDING.name not in it.violated


def test_requesting_votes_without_storing_the_own_vote_is_reported() -> None:
    it = watched(3, NO_DISK)
    do(it.world, "timeout S1")
    assert it.first(WRITE_BEFORE_SENDING).event == 0


def test_each_violation_reads_only_the_events_since_the_previous_violation(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    it = watched_with_leader(3, rules_with(must_persist=log_not_persisted.replacement))
    reads: list[int] = []
    read = Branch.__getitem__

    def counted(branch: Branch, number: int) -> Record:
        reads.append(number)
        return read(branch, number)

    monkeypatch.setattr(Branch, "__getitem__", counted)
    per_request = []
    for number in range(20):
        reads.clear()
        violations = len(it.checker.violations)
        do(it.world, f"request x={number} to S1")
        run(it.world, 100)
        assert len(it.checker.violations) > violations
        per_request.append(len(reads))
    assert max(per_request[10:]) <= max(per_request[:10]), per_request


def test_delaying_or_duplicating_a_message_is_no_violation() -> None:
    it = watched_with_leader()
    do(it.world, "timeout S2")
    wait(it.world, "messages > 0")
    do(it.world, "delay RequestVote S2 -> S1 by 50ms", "duplicate RequestVote S2 -> S1", "pause S3")
    run(it.world, 100)
    do(it.world, "resume S3")
    run(it.world, 300)

    assert it.violated == set()


@pytest.mark.parametrize(
    "fault", ["fill-disk S2", "fail-write S2", "pause S2", "tear S2", "crash S1"]
)
def test_disk_faults_crashes_and_pauses_violate_no_property(fault: str) -> None:
    it = watched_with_leader(disk_us=(5_000, 9_000))
    do(it.world, "request y=1 to S1 from C5")
    wait(it.world, "S2.last_log_index == 3")
    do(it.world, fault)
    run(it.world, 900)

    assert it.violated == set()


def test_a_leader_whose_snapshot_covers_a_match_index_agrees_with_the_follower() -> None:
    log = Log.of_terms(1, 1)
    compacted, whole = Persistent(1, 0, log.compact(2)), Persistent(1, 0, log)
    assert has_confirmed_entries(builders.server(1, compacted.log), 1, whole)
    assert has_confirmed_entries(builders.server(1, log), 1, compacted)


def test_a_committed_entry_counts_on_a_disk_that_lacks_later_committed_entries() -> None:
    it = watched_with_leader(3)
    do(it.world, "crash S3", "request y=1 to S1")
    wait(it.world, "S2.commit_index == 3")
    _delete_log(it, 2)
    _delete_log(it, 3)

    violations = [
        violation for violation in it.checker.violations if violation.property is DURABLE_COMMITS
    ]
    assert [violation.index for violation in violations] == [3, 2]


def test_a_disk_may_lose_an_entry_that_differs_from_the_committed_entry() -> None:
    """The committed entry is on too few disks, but S2 is not the cause."""
    it = watched()
    it.forge(1, current_term=2, log=Log.of_terms(2), commit_index=1)
    it.forge(2, Persistent(1, log=Log.of_terms(1)), current_term=1)
    before = list(it.checker.violations)
    it.forge(2, Persistent(1))
    assert it.checker.violations == before


@pytest.mark.parametrize("follower", [1, 3])
def test_a_lost_acknowledged_entry_is_reported_for_every_follower(follower: int) -> None:
    it, log = watched(), Log.of_terms(1)
    for server in (2, follower):
        it.forge(server, Persistent(1, log=log), current_term=1, log=log)
    it.forge(2, role=builders.leader(1, log, me=2, match={follower: 1}).role)
    assert CORRECT_MATCH_INDEX.name not in it.violated
    it.forge(follower, Persistent(1))
    assert it.first(CORRECT_MATCH_INDEX).servers == {2, follower}
