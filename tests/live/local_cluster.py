"""A cluster of real servers in one process. A test delivers their messages and decides when timers fire."""

from collections import Counter, deque
from functools import partial
from pathlib import Path

from raftviz.core.scenario.action_grammar import act_to_text
from raftviz.core.sim.actions.types import Action
from raftviz.core.sim.settings import Settings
from raftviz.live import event_file as events
from raftviz.live.database import Database
from raftviz.live.event_file import DiskState, EventWriter, now_us
from raftviz.live.server import LiveServer
from raftviz.raft.addresses import Address
from raftviz.raft.messages import Message
from raftviz.raft.server import Leader


class LocalCluster:
    """Servers that record their events in ``folder``, like the processes of a real cluster."""

    def __init__(self, folder: Path, settings: Settings | None = None) -> None:
        self.settings = settings or Settings(servers=3)
        self.recording = folder / "recording"
        self._first = now_us()
        self._numbers: Counter[tuple[int, int]] = Counter()
        self._messages: deque[tuple[int, int, int, Message]] = deque()
        self._actions = EventWriter(self.recording / "000000-0")
        self.servers: dict[int, LiveServer] = {}
        self._databases: list[Database] = []
        for server in range(1, self.settings.servers + 1):
            blank = self.settings.options.blank
            database = Database(
                folder / f"S{server}.sqlite", blank, creates=True, synchronous=False
            )
            self._databases.append(database)
            recorded = EventWriter(self.recording / f"{server:06d}-{server}")
            live = LiveServer(
                server, self.settings, database, recorded, partial(self._send, server)
            )
            disk = DiskState.of(database.saved)
            recorded.add((events.STARTED, self._first, live.timer_us, self._first, disk))
            recorded.flush()
            self.servers[server] = live

    def _send(self, source: int, messages: list[tuple[Address, Message]]) -> None:
        for target, message in messages:
            if target > 0:
                number = self._first + self._numbers[source, target]
                self._numbers[source, target] += 1
                self._messages.append((source, target, number, message))

    def _deliver(self) -> None:
        while self._messages:
            source, target, number, message = self._messages.popleft()
            self.servers[target].receive(source, number, message)
            self.servers[target].finish_round()

    def elect(self, server: int) -> None:
        """Let the timer of a server fire, and deliver all messages that follow."""
        self.servers[server].time_out()
        self.servers[server].finish_round()
        self._deliver()
        assert isinstance(self.servers[server].server.role, Leader)

    def request(self, server: int, text: str, serial: int) -> None:
        """Send a command of the client C1 to a server."""
        self.servers[server].execute([(text, -1, serial, 0)])
        self.servers[server].finish_round()
        self._deliver()

    def note(self, act: Action) -> None:
        """Record an action on the cluster."""
        self._actions.add((events.ACTED, now_us(), act_to_text(act)))
        self._actions.flush()

    def close(self) -> None:
        """Close the databases of the servers."""
        for database in self._databases:
            database.close()
