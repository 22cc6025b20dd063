"""The copy of the last part of a history."""

import pytest

from raftviz.core.properties.checker import Checker
from raftviz.core.recordings.reader import RecordingReader
from raftviz.core.recordings.writer import recording_lines
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.types import Crash, Restart
from raftviz.core.sim.events import Delivered, Lost
from raftviz.core.sim.history import History
from raftviz.core.sim.history_tail import HistoryTail
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World, new_history
from raftviz.raft.server import Leader

FIRST = 700


def long_history() -> History:
    """Return a history with requests. Leaders crash before and after the event ``FIRST``."""
    history = new_history(Settings(servers=3, seed=5, requests_us=ms(20)))
    world = World.at(history)
    for _ in range(4):
        world.run_until(world.time_us + ms(700))
        leader = next(h.id for h in world.hosts.values() if isinstance(h.server.role, Leader))
        perform(world, Crash(leader))
        world.run_until(world.time_us + ms(500))
        perform(world, Restart(leader))
    world.run_until(world.time_us + ms(300))
    return history


def copied(history: History, most: int = 10_000) -> tuple[HistoryTail, Checker]:
    tail = HistoryTail(history, FIRST)
    checker = Checker(tail.history)
    while not tail.copy(most, checker):
        pass
    return tail, checker


def test_the_copy_has_the_same_states_at_the_same_times() -> None:
    old = long_history()
    tail, _ = copied(old, 100)
    new = tail.history
    assert len(new.root) == len(old.root) - FIRST
    for count in range(0, len(new.root) + 1, 97):
        was, now = (
            old.state_at(old.root, count + FIRST),
            new.state_at(new.root, count),
        )
        assert now.time_us == was.time_us
        for server, host in now.hosts.items():
            assert host.server == was.hosts[server].server
            assert host.status is was.hosts[server].status
        assert now.clients.keys() == was.clients.keys()
        assert len(now.flights) <= len(was.flights)


def test_entries_stay_committed_in_the_copy() -> None:
    world = World.at(new_history(Settings(servers=3)))
    world.run_until(ms(1_000))
    for server in (1, 2, 3):
        perform(world, Crash(server))
    tail = HistoryTail(world.history, len(world.branch))

    assert tail.history.root.committed(0).last_index == 1


def test_the_copied_events_keep_their_causes() -> None:
    old = long_history()
    tail, _ = copied(old)
    for number, record in enumerate(tail.history.root.records()):
        before = old.root[number + FIRST]
        assert record.cause == max(before.cause - FIRST, -1)
        if isinstance(record.event, Delivered | Lost) and record.cause >= 0:
            sent = tail.history.root[record.cause].flights
            assert any(flight.id == record.ended for flight in sent)


def test_the_copy_passes_all_checks() -> None:
    _, checker = copied(long_history())
    assert not checker.violations


@pytest.mark.slow
def test_a_recording_of_the_copy_can_be_opened() -> None:
    tail, _ = copied(long_history())
    text = "\n".join(recording_lines(tail.history)).encode()
    checkers: list[Checker] = []

    def watch(history: History) -> Checker:
        checkers.append(Checker(history))
        return checkers[0]

    reader = RecordingReader(lambda: iter(text.splitlines(keepends=True)), watch)
    for _ in reader.read():
        pass
    assert len(reader.history.root) == len(tail.history.root)
    assert not checkers[0].violations
