"""The leaders and the fates of entries in futures whose events the test decides."""

import pytest

from raftviz.raft.log import Command, Entry, Log
from raftviz.tools.futures.fate import fate_of, new_entries
from raftviz.tools.futures.observer import FutureObserver
from raftviz.tools.futures.outcome import FollowedFate
from raftviz.tools.futures.question import FollowedCommand, FollowedEntry
from tests.core.sim.worlds import a_world, do, led_by, run, wait


def observed(world, *lines, until, command=None):
    """Return an observer that has read the events of some actions, until a condition is true."""
    observer, first = FutureObserver(world, command, set()), len(world.branch)
    do(world, *lines)
    wait(world, until)
    for record in world.branch.records(first):
        observer.read([record])
    return observer


def test_a_leader_that_steps_down_is_lost_before_another_one_is_elected():
    observer = observed(led_by(1, 3), "timeout S2", until="S1.current_term == 2")
    assert (observer.loses_leader, observer.new_leader, observer.terms) == (True, None, 0)


def test_the_leader_is_not_lost_if_an_older_leader_steps_down():
    world = led_by(1, 3)
    do(world, "partition S1", "timeout S2")
    wait(world, "leader == S2")
    assert not observed(world, "heal", until="S1.current_term == 2").loses_leader


def test_the_leader_is_lost_if_a_bug_lets_another_server_win_the_same_term():
    observer = FutureObserver(led_by(1, 3), None, set())
    for record in led_by(2, 3).branch.records():
        observer.read([record])
    assert observer.loses_leader


def test_each_term_with_an_election_counts_until_a_leader_is_elected():
    observer = observed(a_world(3), *["timeout S2"] * 3, until="leader")
    assert (observer.new_leader, observer.terms) == (2, 3)


def test_a_new_entry_with_the_followed_command_is_noted():
    command = FollowedCommand("x=1")
    observer = observed(led_by(1, 3), "request x=1 to S1", until="committed x=1", command=command)
    assert observer.entries == {FollowedEntry(2, 1)}


def log_of(*commands):
    return Log(Entry(index, 1, command) for index, command in enumerate(commands, 1))


def test_entries_of_the_old_log_are_not_new():
    command = Command("x=1")
    found = new_entries(log_of(command), log_of(command, command), FollowedCommand("x=1"))
    assert [*found] == [FollowedEntry(2, 1)]


def test_the_command_of_a_client_is_followed_by_its_serial_number():
    log = log_of(Command("x=1", 1, 1), Command("x=1", 1, 2), Command("x=1", 2, 2))
    assert [*new_entries(Log(), log, FollowedCommand("x=1", 1, 2))] == [FollowedEntry(2, 1)]


@pytest.mark.parametrize(
    ("line", "fate"), [("crash S3", FollowedFate.UNDECIDED), ("timeout S2", FollowedFate.LOST)]
)
def test_an_entry_is_lost_as_soon_as_another_one_is_committed_at_its_index(line, fate):
    world, entry = led_by(1, 3), FollowedEntry(2, 1)
    do(world, "partition S1", "request x=1 to S1", line)
    run(world, 100)
    assert fate_of(world, entry, {entry}) is fate


def test_a_committed_entry_stays_committed_without_a_leader():
    world, entry = led_by(1, 3), FollowedEntry(1, 1)
    do(world, "crash S1")
    assert fate_of(world, entry, {entry}) is FollowedFate.COMMITTED
