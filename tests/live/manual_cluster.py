"""A cluster of real servers without processes, sockets and disks. A seed determines everything that happens.

Servers can crash at any point: before they record their inputs, before or after a disk write, and
while they send messages. Each server can have another clock.
"""

import contextlib
import random
from collections import deque
from pathlib import Path
from types import SimpleNamespace

import pytest
from attrs import astuple

from raftviz.core.scenario.action_grammar import act_to_text
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.algorithm_inputs import input_of
from raftviz.core.sim.settings import Settings
from raftviz.live import event_file as events
from raftviz.live import server as live_server
from raftviz.live.event_file import DiskState, EventWriter, fingerprint
from raftviz.live.server import LiveServer
from raftviz.raft.addresses import Address
from raftviz.raft.log import Command
from raftviz.raft.messages import ClientResponse, Message, ServerMessage
from raftviz.raft.server import Persistent


class CrashError(Exception):
    """The process of a server ends here."""


class MemoryStore:
    """The disk of a server. ``crash`` says when the next write fails: "before", "after" or "never"."""

    def __init__(self) -> None:
        self.saved = Persistent()
        self.crash = "never"

    def save(self, state: Persistent) -> None:
        """Write the state, unless the process ends before."""
        crash, self.crash = self.crash, "never"
        if crash == "before":
            raise CrashError
        self.saved = state
        if crash == "after":
            raise CrashError


class Connection:
    """Messages from one server to another, with their numbers."""

    def __init__(self, source: int, target: int) -> None:
        self.source = source
        self.target = target
        self.messages: deque[tuple[int, ServerMessage]] = deque()
        self.last_number = 0
        self.sender_runs = True
        self.receiver_runs = True

    @property
    def is_open(self) -> bool:
        """Whether both processes are running."""
        return self.sender_runs and self.receiver_runs


class ManualProcess:
    """The process of a server."""

    def __init__(self, cluster: "ManualCluster", server: int, process: int) -> None:
        self.cluster = cluster
        self.id = server
        self.process = process
        self.store = cluster.stores[server]
        self.store.crash = "never"
        self.recorded = EventWriter(cluster.folder / f"{process:06d}-{server}")
        first = cluster.clock(server)
        self.numbers = dict.fromkeys(cluster.settings_servers, first)
        self.latest = dict.fromkeys(cluster.settings_servers, 0)
        self.outgoing: dict[int, Connection | None] = {}
        self.sends_left = -1
        self.live = LiveServer(server, cluster.settings, self.store, self.recorded, self.send)
        state = DiskState.of(self.store.saved)
        self.recorded.add((events.STARTED, first, self.live.timer_us, first, state))
        self.recorded.flush()

    def send(self, messages: list[tuple[Address, Message]]) -> None:
        """Send messages to clients and to other servers."""
        for target, message in messages:
            if self.sends_left == 0:
                raise CrashError
            self.sends_left -= 1
            if target < 0:
                self.cluster.answer(target, message)
                continue
            number = self.numbers[target]
            self.numbers[target] += 1
            connection = self.outgoing.get(target)
            if (self.id, target) in self.cluster.cuts:
                self.note(events.LOST, target, number, "cut")
            elif connection is None:
                self.note(events.LOST, target, number, "crashed")
            else:
                connection.messages.append((number, message))

    def note(self, kind: int, *values: object) -> None:
        """Record an event."""
        self.recorded.add((kind, self.cluster.clock(self.id), *values))


class ManualCluster:
    """The servers, their connections and their clients. Each call of ``step`` does one random thing."""

    def __init__(
        self,
        settings: Settings,
        folder: Path,
        seed: int,
        monkeypatch: pytest.MonkeyPatch,
        clocks_us: dict[int, int] | None = None,
        *,
        crashes: bool = True,
        stores: dict[int, MemoryStore] | None = None,
    ) -> None:
        self.settings = settings
        self.settings_servers = range(1, settings.servers + 1)
        self.folder = folder
        self.random = random.Random(seed)
        self.now_us = 10_000_000
        self.clocks_us = clocks_us or {}
        self._can_crash = crashes
        self.cuts: set[tuple[int, int]] = set()
        self.stores = stores or {server: MemoryStore() for server in self.settings_servers}
        self.connections: list[Connection] = []
        self.operations: dict[int, Command] = {}
        self.completed = 0
        self.crashes = 0
        self._current = 0
        self._paused: set[int] = set()
        self._processes = 0
        self._recorded = EventWriter(folder / "000000-0")
        monkeypatch.setattr(live_server, "now_us", lambda: self.clock(self._current))
        monkeypatch.setattr(live_server, "random", SimpleNamespace(Random=lambda: self.random))
        self.running: dict[int, ManualProcess] = {}
        self.stalled_until_us: dict[int, int] = {}
        """The servers that the computer does not let run, and the time at which they continue."""
        for server in self.settings_servers:
            self.start(server)

    def clock(self, server: int) -> int:
        """Return the time on the clock of a server. The clock continues at each call."""
        self.now_us += 1
        return self.now_us + self.clocks_us.get(server, 0)

    def start(self, server: int) -> None:
        """Start the process of a server."""
        self._current = server
        self._processes += 1
        self.running[server] = ManualProcess(self, server, self._processes)

    def crash_during_start(self, server: int) -> None:
        """Start a process that ends before it has recorded anything."""
        self._processes += 1
        self._note_end(server, self._processes)

    def _note_end(self, server: int, process: int) -> None:
        self.crashes += 1
        self._paused.discard(server)
        self.stalled_until_us.pop(server, None)
        self._recorded.add((events.KILLED, self.clock(0), server, process))
        self._recorded.flush()

    def crash(self, server: int) -> None:
        """End the process of a server. Messages that it has sent can still arrive."""
        self._note_end(server, self.running.pop(server).process)
        for connection in self.connections:
            if connection.source == server:
                connection.sender_runs = False
                for _ in range(self.random.randint(0, len(connection.messages))):
                    connection.messages.pop()
            if connection.target == server:
                connection.receiver_runs = False

    def act(self, server: int, *inputs: object) -> None:
        """Let a server handle inputs in one round. It can crash at any point."""
        self._resume(server)
        process = self.running[server]
        self._current = server
        place = self.random.randrange(1_000) if self._can_crash else 5
        if place < 2:
            process.store.crash = "before" if place else "after"
        process.sends_left = self.random.randrange(3) if place == 3 else -1
        try:
            for happened in inputs:
                if happened == "timeout":
                    process.live.time_out()
                elif isinstance(happened, list):
                    process.live.execute([astuple(command) for command in happened])
                elif isinstance(happened, acts.Action):
                    process.live.perform(input_of(happened), act_to_text(happened))
                else:
                    process.live.receive(*happened)
            if place != 4:
                process.live.finish_round()
        except CrashError:
            place = 4
        if place == 4:
            self.crash(server)

    def step(self) -> None:
        """Do one random thing, and let the timers fire that are due."""
        self.now_us += self.random.randrange(60)
        faults = (self._crash, self._stall, self._pause, self._cut_link, self._perform_action)
        usual = (self._deliver, self._request, self._connect, self._restart)
        if self._can_crash and self.random.random() < 0.006:
            self.random.choice(faults)()
        else:
            self.random.choices(usual, (80, 10, 7, 1))[0]()
        for server in list(self.running):
            if self._can_run(server) and self.clock(server) >= self.running[server].live.timer_us:
                self.act(server, "timeout")

    def _can_run(self, server: int) -> bool:
        return server in self.running and self.stalled_until_us.get(server, 0) <= self.now_us

    def _resume(self, server: int) -> None:
        if server in self._paused:
            self._paused.remove(server)
            self._note(acts.Resume(server))

    def _note(self, act: acts.Action) -> None:
        """Record an action on the cluster."""
        self._recorded.add((events.ACTED, self.clock(0), act_to_text(act)))
        self._recorded.flush()

    def _any_server(self) -> int:
        return self.random.choice(list(self.running))

    def _crash(self) -> None:
        if len(self.running) > 1:
            self.crash(self._any_server())

    def _restart(self) -> None:
        down = [server for server in self.settings_servers if server not in self.running]
        if down:
            server = self.random.choice(down)
            if self.random.random() < 0.2:
                self.crash_during_start(server)
            else:
                self.start(server)

    def _stall(self) -> None:
        if self.running:
            until_us = self.now_us + 2 * self.settings.election_timeout_us[1]
            self.stalled_until_us[self._any_server()] = until_us

    def _pause(self) -> None:
        if self.running:
            self.pause(self._any_server(), self.random.choice((100, 10_000)))

    def pause(self, server: int, duration_us: int) -> None:
        """Pause the process of a server, and record this action."""
        if self._can_run(server):
            self.stalled_until_us[server] = self.now_us + duration_us
            self._paused.add(server)
            self._note(acts.Pause(server))

    def _cut_link(self) -> None:
        source, target = self.random.sample(self.settings_servers, 2)
        self.cuts = set() if self.cuts else {(source, target)}

    def _perform_action(self) -> None:
        """Perform an action of a person on a server."""
        if not self.running:
            return
        server = self._any_server()
        other = self.random.choice(self.settings_servers)
        voters = tuple(s for s in self.settings_servers if s != other or self.random.random() < 0.5)
        possible = (
            acts.Timeout(server),
            acts.Compact(server),
            acts.TransferLeadership(other),
            acts.ChangeMembers(voters),
        )
        with contextlib.suppress(ValueError):  # the leader has a lease
            self.act(server, self.random.choice(possible))

    def _deliver(self) -> None:
        busy = [
            connection
            for connection in self.connections
            if connection.messages or not connection.is_open
        ]
        if not busy:
            return
        connection = self.random.choice(busy)
        source, target = connection.source, connection.target
        if connection.receiver_runs and not self._can_run(target):
            return
        if not connection.receiver_runs:
            self.connections.remove(connection)
            if connection.sender_runs:
                self.running[source].outgoing[target] = None
                self.running[source].note(events.LOST, target, 0, "crashed")
        elif connection.messages:
            count = self.random.randint(1, min(3, len(connection.messages)))
            messages = [connection.messages.popleft() for _ in range(count)]
            latest = self.running[target].latest
            if messages[0][0] > latest[source]:
                latest[source] = connection.last_number = messages[-1][0]
                self.act(target, *[(source, *message) for message in messages])
        elif not connection.sender_runs:
            self.connections.remove(connection)
            self.running[target].note(events.CLOSED, source, connection.last_number)

    def _connect(self) -> None:
        for source, process in self.running.items():
            for target in self.running:
                if target != source and process.outgoing.get(target) is None:
                    process.outgoing[target] = Connection(source, target)
                    self.connections.append(process.outgoing[target])

    def _request(self) -> None:
        commands = []
        for client in self.random.sample((-1, -2, -3, -4), self.random.randint(1, 4)):
            command = self.operations.get(client)
            if command is None or command.text == "":
                serial = command.serial + 1 if command is not None else 1
                text = self.random.choice([f"x={serial}", f"append y {serial}", "get x", "get y"])
                command = self.operations[client] = Command(text, client, serial)
            commands.append(command)
        if available := [server for server in self.running if self._can_run(server)]:
            self.act(self.random.choice(available), commands)

    def answer(self, client: int, message: Message) -> None:
        """Give a client a response."""
        command = self.operations.get(client)
        if (
            isinstance(message, ClientResponse)
            and command is not None
            and message.serial == command.serial
        ):
            self.completed += bool(command.text)
            self.operations[client] = Command("", client, command.serial)

    def finish(self) -> dict[int, dict[str, int]]:
        """Record and return the state of each running server."""
        for server in self.running:
            self._resume(server)
        states = {}
        for server, process in self.running.items():
            states[server] = fingerprint(process.live.server)
            process.note(events.CHECKED, states[server])
            process.recorded.close()
        self._recorded.close()
        return states
