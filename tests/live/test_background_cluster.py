"""A cluster that runs in the background, with real processes. The test waits for events, never for a fixed time."""

import contextlib
import time
from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path

import pytest

from raftviz.core.properties.checker import Checker
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.host import Status
from raftviz.core.sim.units import ms
from raftviz.live.background_cluster import BackgroundCluster
from raftviz.live.event_file import EventFileReader
from raftviz.live.folder import create_or_open
from raftviz.live.replay import LiveWorld, read_beginning
from raftviz.live.settings import live_settings

pytestmark = pytest.mark.long

SETTINGS = live_settings(3)

LIMIT_S = 300
"""Only a cluster that does not work needs so long."""


def wait_until(is_true: Callable[[], bool]) -> None:
    end_s = time.monotonic() + LIMIT_S
    while not is_true():
        assert time.monotonic() < end_s, "the cluster does not work"
        time.sleep(0.01)


@pytest.fixture
def cluster() -> Iterator[BackgroundCluster]:
    cluster = BackgroundCluster(SETTINGS)
    yield cluster
    cluster.close(wait=True)
    assert not cluster.recording.exists()


def test_the_history_shows_the_effects_of_actions(cluster: BackgroundCluster) -> None:
    with closing(EventFileReader(cluster.recording)) as reader:
        found = []

        def begins() -> bool:
            found.append(read_beginning(SETTINGS, reader))
            return found[-1] is not None

        wait_until(begins)
        world = LiveWorld(found[-1], reader)

        def after_new_events(is_true: Callable[[], bool]) -> Callable[[], bool]:
            def check() -> bool:
                world.poll()
                while world.step() is not None:
                    pass
                return is_true()

            return check

        def leader() -> int:
            host = leader_of(world.hosts)
            return 0 if host is None else host.id

        def answers() -> int:
            return sum(client.answered for client in world.clients.values())

        wait_until(after_new_events(lambda: leader() > 0))
        first = leader()
        cluster.perform(acts.SetRequests(ms(20)), first)
        wait_until(after_new_events(lambda: answers() > 3))
        cluster.perform(acts.Partition(((first,),)), first)
        wait_until(after_new_events(lambda: leader() not in (0, first)))
        cluster.perform(acts.Heal(), leader())
        second = leader()
        cluster.perform(acts.Crash(second), second)
        wait_until(after_new_events(lambda: world.hosts[second].status is Status.CRASHED))
        before = answers()
        wait_until(after_new_events(lambda: leader() > 0 and answers() > before))
        cluster.perform(acts.Restart(second), leader())
        wait_until(after_new_events(lambda: world.hosts[second].is_up))
        assert not cluster.problem()


def test_an_invalid_request_is_reported() -> None:
    cluster = BackgroundCluster(live_settings(1))
    with contextlib.ExitStack() as stack:
        stack.callback(cluster.close, wait=True)
        cluster.started.result()
        cluster.perform(acts.Request("hello world"), 0)
        wait_until(lambda: "hello world" in cluster.problem())


def test_a_server_without_data_is_replaced(tmp_path: Path) -> None:
    folder = create_or_open(tmp_path / "cluster", SETTINGS)
    folder.database_path(3).unlink()
    cluster = BackgroundCluster(SETTINGS, folder.path)

    def has_lost_server() -> bool:
        cluster.check_servers()
        return cluster.lost == {3}

    with (
        closing(EventFileReader(cluster.recording)) as reader,
        contextlib.ExitStack() as stack,
    ):
        stack.callback(cluster.close, wait=True)
        wait_until(has_lost_server)
        cluster.replace_lost()
        wait_until(lambda: "new member" in cluster.message())
        beginning = read_beginning(SETTINGS, reader)
        assert beginning is not None
        checker = Checker(beginning.history)
        world = LiveWorld(beginning, reader, checker)

        def is_member() -> bool:
            world.poll()
            while world.step() is not None:
                pass
            members = world.hosts[3].server.log.configuration
            return members is not None and members.voters == (1, 2, 3)

        wait_until(is_member)
    assert checker.violations == []
