"""Test when the servers of a real cluster take snapshots."""

from functools import partial

import pytest

from raftviz.core.sim.settings import Settings
from raftviz.live.event_file import EventWriter
from raftviz.live.server import LiveServer
from raftviz.raft.addresses import Address
from raftviz.raft.cluster import Options
from raftviz.raft.messages import Message
from raftviz.raft.server import Leader
from tests.live.manual_cluster import MemoryStore

KEYS = 300
SNAPSHOT_EVERY = 100
OPTIONS = Options(batch=64, pipeline=8, snapshot_every=SNAPSHOT_EVERY, chunk=650, reads="index")


class LoadedCluster:
    """Three servers under constant load. S3 is down at first. Each message needs one round."""

    def __init__(self, load: int) -> None:
        self.load = load
        self.rounds = 0
        self.running = {1, 2}
        self.snapshots = {1: 0, 2: 0, 3: 0}
        self.longest_log = 0
        self._messages: list[tuple[int, int, Message]] = []
        settings = Settings(servers=3, options=OPTIONS)
        self.servers = {
            server: LiveServer(
                server,
                settings,
                MemoryStore(),
                EventWriter(None),
                partial(self._send, server),
            )
            for server in self.snapshots
        }
        self.servers[1].time_out()
        self.servers[1].finish_round()
        while not isinstance(self.servers[1].server.role, Leader):
            self._deliver()

    def _send(self, source: int, messages: list[tuple[Address, Message]]) -> None:
        self._messages += [(source, target, message) for target, message in messages if target > 0]

    def _deliver(self) -> None:
        messages, self._messages = self._messages, []
        for source, target, message in messages:
            if target in self.running:
                self.servers[target].receive(source, 0, message)
        for server in self.running:
            self.servers[server].finish_round()

    def run(self, rounds: int) -> None:
        """Let the clients send commands, and deliver the messages of each round in the next one."""
        for _ in range(rounds):
            before = {server: live.server.snapshot for server, live in self.servers.items()}
            first = self.rounds * self.load + 1
            self.rounds += 1
            serials = range(first, first + self.load)
            self.servers[1].execute(
                [(f"k{serial % KEYS}={'v' * 40}", -1, serial, 0) for serial in serials]
            )
            if self.rounds % 20 == 0:
                self.servers[1].time_out()
            self._deliver()
            for server, live in self.servers.items():
                self.snapshots[server] += live.server.snapshot is not before[server]
            self.longest_log = max(self.longest_log, len(self.servers[1].server.log))


@pytest.mark.slow
@pytest.mark.parametrize("load", [5, 20])
def test_a_restarted_server_catches_up_under_constant_load(load: int) -> None:
    cluster = LoadedCluster(load)
    cluster.run(400)
    cluster.running.add(3)

    cluster.run(400)

    assert cluster.snapshots[3]
    leader, restarted = cluster.servers[1].server, cluster.servers[3].server
    assert restarted.last_applied > leader.last_applied - 10 * load


def test_a_crashed_server_does_not_let_the_log_of_the_leader_grow() -> None:
    cluster = LoadedCluster(load=20)

    cluster.run(400)

    assert cluster.longest_log < 6 * KEYS


def test_a_server_applies_as_many_entries_between_snapshots_as_its_state_has_keys() -> None:
    cluster = LoadedCluster(load=10)
    cluster.running.add(3)

    cluster.run(300)

    assert max(cluster.snapshots.values()) <= 300 * 10 // KEYS
    assert min(cluster.snapshots.values()) > 5
