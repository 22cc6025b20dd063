"""Compute the history of a real cluster from the inputs that its servers have recorded.

The algorithm is a function: for equal inputs, it gives equal results. So the servers record only their
inputs, and a ``LiveWorld`` computes everything else: states, messages, explanations. It works like the
simulator, but the recorded events say when each input happened.

The files of several servers have no common order. An event never comes before its cause: a message
arrives only after it was sent. Otherwise, the times decide. If a time contradicts the causes, because
the clocks of the processes differ, the event gets the time of its cause, and ``corrected`` counts it.
"""

from collections import defaultdict, deque
from typing import Any

import attrs
import msgspec
from msgspec.structs import replace

from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.sim import fault_reasons as faults
from raftviz.core.sim.actions.algorithm_inputs import input_of
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.servers import server_reason, unsaved_state_text
from raftviz.core.sim.actions.types import Crash, Restart, Resume
from raftviz.core.sim.clients import client as clients
from raftviz.core.sim.clients.client import Client, Operation
from raftviz.core.sim.disks.disk_writer import DiskWriter
from raftviz.core.sim.event_queue import EventQueue
from raftviz.core.sim.events import ActionPerformed, Delivered, Event, UnexplainedChange, Woke
from raftviz.core.sim.history import FLIGHTS_PER_EVENT, History, Part, Record, Recording, State
from raftviz.core.sim.history_tail import HistoryTail
from raftviz.core.sim.host import CRASHED, PAUSED, UP, Disk, Host, host_after_crash
from raftviz.core.sim.links.network import Flight, Link, Network
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import NEVER
from raftviz.core.sim.world import Watcher, World
from raftviz.live import event_file as events
from raftviz.live.event_file import DiskState, EventError, EventFileReader, fingerprint
from raftviz.live.settings import live_snapshot_is_due
from raftviz.raft.addresses import Address, name
from raftviz.raft.cluster import Options
from raftviz.raft.extensions.reads import without_lease
from raftviz.raft.log import Command
from raftviz.raft.messages import ClientRequest, Message, NotLeader, Outgoing
from raftviz.raft.reasons import Explanation, Reason
from raftviz.raft.server import Persistent, server_after_restart
from raftviz.raft.transition import Transition, split_messages

LAG_US = 100_000
"""The history ends this long before the present, so that the events of all servers are known."""

_SIMULATED = frozenset(("seed", "latency_us", "disk_us", "loss", "duplicate", "reorder", "drift"))
"""The settings that are unknown, because they belong to simulated networks, disks and clocks."""

_MOST_ANSWERS = FLIGHTS_PER_EVENT // 2
"""An event contains at most this number of responses to clients. The next events contain the others."""

_MOST_GIVEN_UP = 10_000
"""The history remembers this number of lost messages, in case that one of them arrives after all."""


_NOT_LOST = "The servers' clocks disagree. This message wasn't actually lost."


@attrs.frozen
class HistoryBeginning:
    """The start of a recorded history: the time ``begins_us``, and the first event of each server."""

    history: History
    begins_us: int
    started: dict[int, Any]


def read_beginning(settings: Settings, reader: EventFileReader) -> HistoryBeginning | None:
    """Return the start of the history, or None if not all servers have started yet.

    Raises EventError if the events do not contain the start.
    """
    reader.poll()
    started: dict[int, Any] = {}
    for server in range(1, settings.servers + 1):
        recorded = reader.servers.get(server)
        event = recorded.first() if recorded is not None else None
        if event is None:
            return None
        if event[0] != events.STARTED:
            raise EventError(f"{name(server)}'s events don't begin with its startup")
        started[server] = event
    begins_us = min(event[1] for event in started.values())
    hosts = {}
    for server, event in started.items():
        reader.servers[server].pop()
        disk = _disk_state(event[4], settings)
        host = server_after_restart(server, disk, settings.options.blank)
        hosts[server] = Host(host, Disk(disk), timer_us=event[2] - begins_us)
    network = Network(settings.quality)
    recording = Recording({}, _SIMULATED, complete=True, is_live=True)
    history = History(settings, State(0, hosts, {}, network, {}), recording)
    return HistoryBeginning(history, begins_us, started)


def _disk_state(recorded: Any, settings: Settings) -> Persistent:
    return msgspec.convert(recorded, DiskState).state(settings.options.blank)


class _RecordedDisks(DiskWriter):
    """The disks of real servers. A write ends when the recorded events say so."""

    started_writes = 0  # A real server does nothing else after it has started a write.

    def split_messages(
        self,
        transition: Transition,
        disk: Disk,
        options: Options,  # noqa: ARG002 - same signature as in DiskWriter
    ) -> tuple[Outgoing, Outgoing]:
        """Return the same messages as in the real server, which sends new entries while it stores them."""
        receivers = (target for write in disk.writes for target, _ in write.messages)
        return split_messages(transition.server, transition.messages, disk.durable, receivers)

    def end_of_write(self, host: Host, time_us: int) -> int:  # noqa: ARG002 - same signature as in DiskWriter
        return NEVER


class LiveWorld(World):
    """The end of the history of a real cluster. It continues with the events that the servers record.

    All methods that read events raise EventError if the events are damaged or contradict each other.
    """

    def __init__(
        self, beginning: HistoryBeginning, reader: EventFileReader, watcher: Watcher | None = None
    ) -> None:
        """Begin at the start of the history. ``reader`` supplies the later events."""
        history = beginning.history
        state = history.state_at(history.root, len(history.root))
        # The servers also use this function, so the history contains their snapshots.
        cluster = attrs.evolve(history.settings.cluster, snapshot_is_due=live_snapshot_is_due)
        super().__init__(history, history.root, state, cluster, watcher)
        self.disks = _RecordedDisks(self.settings, self._chance, self.network)
        self.corrected = 0
        """The number of messages that arrived before they were sent, according to the recorded times."""
        self.checked = 0
        """The number of times that the state of a server was compared with the state of its process."""
        self.changed_disks: list[int] = []
        """The servers that found other data on their disks than they had written."""
        self.horizon_us = 0
        """The time up to which the events of all servers are known."""
        self._reader = reader
        self._begins_us = beginning.begins_us
        self._next_number: dict[Address, defaultdict[Address, int]] = {}
        self._first_numbers: defaultdict[int, list[int]] = defaultdict(list)
        """The numbers of the first messages that the processes of each server have sent."""
        self._process: dict[int, int] = {}
        """The number of the latest known process of each server."""
        for server, event in beginning.started.items():
            self._note_process(server, event[3], event[5])
        self._on_link: defaultdict[Link, deque[tuple[int, int, int]]] = defaultdict(deque)
        """The messages in flight by link: the number, the id, and the recorded time of the sender."""
        self._given_up: dict[tuple[Address, Address, int], Flight] = {}
        """Messages that were probably lost, by their link and number."""
        self._answers: list[Flight] = []
        self._later_answers: deque[tuple[Address, Address, Message]] = deque()
        """Responses to clients that one event cannot contain, because it has too many messages."""
        self._refused: set[Address] = set()
        """The clients whose last request went to a server that was not the leader."""
        self._recorded_us = 0
        self._timer_us: int | None = None
        self._heard_recently = False
        self.interrupted: dict[int, Persistent] = {}
        """The data that crashed servers were writing to their disks."""

    # Choose the next event

    def poll(self) -> None:
        """Look for events that the servers have recorded in the meantime."""
        # First read the clock. Otherwise, later events could be written before it is read.
        self.horizon_us = events.now_us() - self._begins_us - LAG_US
        self._reader.poll()

    def finish(self) -> None:
        """Compute all remaining events of a cluster that has stopped."""
        self._reader.poll()
        self.horizon_us = NEVER
        while self.step() is not None:
            pass

    def next_us(self) -> int:
        """Return the time of the next event, or ``NEVER`` if no further event is known yet."""
        server = self._next_server()
        if server is None:
            return NEVER
        event = self._reader.servers[server].first()
        assert event is not None
        return max(self.time_us, event[1] - self._begins_us)

    def _next_server(self) -> int | None:
        """Return the server whose next event comes first, or None if no further event is known yet."""
        next_events = {
            server: event
            for server, recorded in self._reader.servers.items()
            if (event := recorded.first()) is not None
        }
        if not next_events:
            return None
        # A paused process can have events that it writes to the file only after the pause.
        active = [event for event in next_events if event not in self._paused]
        if not active:
            return None
        server = min(active, key=lambda server: next_events[server][1])
        if next_events[server][1] - self._begins_us > self.horizon_us:
            return None
        seen = set()
        while (cause := self._server_of_cause(server, next_events[server])) is not None:
            seen.add(server)
            if cause in next_events and cause not in seen:
                server = cause
            elif self.horizon_us < NEVER and cause not in next_events:
                return None
            else:
                raise EventError(f"{name(server)} received a message that {name(cause)} never sent")
        return server

    @property
    def _paused(self) -> set[int]:
        return {host.id for host in self.hosts.values() if host.status is PAUSED}

    def _server_of_cause(self, server: int, event: Any) -> int | None:
        """Return the server that must continue before this event can happen, or None."""
        if event[0] == events.RECEIVED:
            sender, number = event[2:4]
            return None if number < self._next_number[sender][server] else sender
        if event[0] == events.KILLED:
            # First handle everything that the killed process has recorded.
            killed: int = event[2]
            process: int = event[3]
            recorded = self._reader.servers.get(killed)
            if recorded is not None:
                recorded.may_have_more = True
                following = recorded.first()
                if following is not None and process >= (
                    following[-1] if following[0] == events.STARTED else self._process[killed]
                ):
                    return killed
        return None

    def step(self) -> Record | None:
        """Compute the next event. Return None if no further event is known yet."""
        count = len(self.branch)
        # Some recorded events do not change the history, such as the end of an idle connection.
        while len(self.branch) == count:
            server = self._next_server()
            if server is None:
                return None
            self._handle(server, self._reader.servers[server].pop())
        return self.branch[len(self.branch) - 1]

    def _handle(self, server: int, event: Any) -> None:
        self._recorded_us = event[1]
        self.time_us = max(self.time_us, event[1] - self._begins_us)
        try:
            getattr(self, _HANDLERS[event[0]])(server, *event[2:])
            while self._answers:
                answers, self._answers = self._answers, []
                for flight in answers:
                    if self._later_answers:
                        self.send(*self._later_answers.popleft())
                    self._client_is_answered(flight)
        except (LookupError, TypeError, ValueError, AssertionError) as error:
            raise EventError(
                f"one of {name(server)}'s events contradicts earlier ones: {error!r}"
            ) from error
        self._timer_us = None
        self.queue.clear()

    def run_until(self, time_us: int) -> None:
        """Compute all known events up to a time."""
        while self.next_us() <= time_us:
            self.step()
        self.time_us = max(self.time_us, time_us)

    def continue_in(self, tail: HistoryTail, watcher: Watcher) -> None:
        """Continue in a shorter history, which contains copies of the last events."""
        self.history, self.branch, self.watcher = tail.history, tail.history.root, watcher
        self._count = len(self.branch)
        state = tail.history.state_at(self.branch, self._count)
        self.hosts, self.clients = dict(state.hosts), dict(state.clients)
        self.flights = {copy.id: copy for copy in map(tail.flight, self.flights.values())}
        self.queue = EventQueue(self.hosts, self.flights, self.clients, self.network)
        self._given_up = {key: tail.flight(flight) for key, flight in self._given_up.items()}
        for link, waiting in self._on_link.items():
            self._on_link[link] = deque(
                (number, tail.flight_id(flight_id), sent_us)
                for number, flight_id, sent_us in waiting
            )

    # Start and kill servers

    def _starts(self, server: int, timer_us: int, first: int, recorded: Any, process: int) -> None:
        """Record the start of a new process, which has read the state ``recorded`` from its disk.

        This state shows whether a write that the crash interrupted has reached the disk.
        """
        if self.hosts[server].status is not CRASHED:
            self._crashes(server)
        self._lose_messages_to(server)
        self._note_process(server, first, process)
        host = self.hosts[server]
        disk = _disk_state(recorded, self.settings)
        because = server_reason(faults.RESTART, host)
        interrupted = self.interrupted.pop(server, None)
        # Use the known objects if they are equal, because equal objects then need memory only once.
        if disk == host.disk.durable:
            disk = host.disk.durable
            if interrupted is not None:
                because = (*server_reason(faults.WRITE_MISSING, host), *because)
        elif disk == interrupted:
            disk = interrupted
            because = (*server_reason(faults.WRITE_COMPLETE, host), *because)
        else:
            self.changed_disks.append(server)
        after = Host(
            server_after_restart(server, disk, self.settings.options.blank),
            Disk(disk),
            UP,
            timer_us - self._begins_us,
            self.time_us,
            len(self.branch),
        )
        self.record(ActionPerformed(Restart(server)), -1, server, after, because)

    def _note_process(self, server: int, first: int, process: int) -> None:
        """Note the number of a new process, and the number of the first message that it sends."""
        self._process[server] = process
        self._first_numbers[server].append(first)
        self._next_number[server] = defaultdict(lambda: first)

    def _was_killed(self, _: int, server: int, process: int) -> None:
        if self._process[server] == process and self.hosts[server].status is not CRASHED:
            self._crashes(server)
        elif self.hosts[server].status is PAUSED:
            # The pause belonged to the killed process, but the clocks say that the next one had already started.
            self._resumes(server)

    def _resumes(self, server: int) -> None:
        """End a pause. Unlike a simulated server, a real one notices only by its clock that it was paused."""
        host = self.hosts[server]
        after = replace(host, status=UP)
        self.record(
            ActionPerformed(Resume(server)), -1, server, after, server_reason(faults.RESUME, host)
        )

    def _crashes(self, server: int) -> None:
        host = self.hosts[server]
        because = server_reason(faults.CRASH, host)
        if host.disk.writes:
            # Only the restart shows whether the data has reached the disk.
            unsaved = self.interrupted[server] = host.disk.writes[-1].persistent
            lost = unsaved_state_text(unsaved, host.disk.durable)
            because = (Explanation(faults.CRASH_DURING_WRITE, {"me": server, "lost": lost}),)
        after = host_after_crash(host, self.settings.options.blank)
        self.record(ActionPerformed(Crash(server)), -1, server, after, because)
        self._lose_messages_to(server)

    # Deliver and lose messages

    def _receives(
        self,
        server: int,
        sender: int,
        number: int,
        heard_recently: bool,  # noqa: FBT001 - a recorded value
        timer_us: int,
    ) -> None:
        link = sender, server
        waiting = self._on_link[link]
        # Messages on a connection never overtake each other. So the earlier messages were lost.
        self._lose_messages(link, "loss", number)
        if waiting and waiting[0][0] == number:
            _, flight_id, sent_us = waiting.popleft()
            flight = self.flights.pop(flight_id)
            if self._recorded_us < sent_us:
                self.corrected += 1
        else:
            flight = self._return_message(self._given_up.pop((sender, server, number)))
        self._timer_us, self._heard_recently = timer_us - self._begins_us, heard_recently
        self.deliver_message(flight)

    def _return_message(self, lost: Flight) -> Flight:
        """Return a copy of a message that arrived, although the clocks say that it was lost before."""
        self.corrected += 1
        copy = replace(lost, id=self.new_flight_id())
        self.schedule_flight(copy)
        sender = self.hosts[lost.source]
        self.record(UnexplainedChange(sender.id, _NOT_LOST), -1, sender.id, sender, ())
        return self.flights.pop(copy.id)

    def _was_lost(self, server: int, target: int, number: int, why: str) -> None:
        link = server, target
        if not number:
            self._lose_messages(link, why)
            return
        waiting = self._on_link[link]
        for at, (known, flight_id, _) in enumerate(waiting):
            if known == number:
                del waiting[at]
                self._lose(flight_id, why)
                return

    def _connection_ended(self, server: int, sender: int, last_number: int) -> None:
        """Lose the messages on a connection that has ended. ``last_number`` is the last one that arrived."""
        # If the sender has restarted in the meantime, its new messages are on another connection.
        end = next((first for first in self._first_numbers[sender] if first > last_number), NEVER)
        self._lose_messages((sender, server), "loss", end)

    def _lose_messages_to(self, server: int) -> None:
        for link in list(self._on_link):
            if link[1] == server:
                self._lose_messages(link, "crashed")

    def _lose_messages(self, link: Link, why: str, end: int = NEVER) -> None:
        """Lose all messages on a link whose number is lower than ``end``."""
        waiting = self._on_link[link]
        while waiting and waiting[0][0] < end:
            number, flight_id, _ = waiting.popleft()
            self._given_up[*link, number] = self.flights[flight_id]
            if len(self._given_up) > _MOST_GIVEN_UP:
                del self._given_up[next(iter(self._given_up))]
            self._lose(flight_id, why)

    def _lose(self, flight_id: int, why: str) -> None:
        flight = self.flights.pop(flight_id)
        if why == "crashed" and self.hosts[flight.target].status is not CRASHED:
            # The receiver was not ready yet.
            why = "loss"
        self.lose_message(flight, why)

    # Handle the requests of clients

    def _gets_commands(self, server: int, told: list[Any]) -> None:
        for command in [Command(*fields) for fields in told]:
            client = self.clients.get(command.client, Client(command.client))
            after, reason = self._with_request(client, command, server)
            if after is client:
                self.send(client.id, server, ClientRequest(command))
            values = {"me": client.id, "other": server, "command": command.text}
            because = Explanation(reason, values)
            self.apply_client_change(Woke(client.id), -1, client, after, (because,))
            self._refused.discard(client.id)
            self.deliver_message(self.flights.pop(next(reversed(self.flights))))

    def _with_request(self, client: Client, command: Command, server: int) -> tuple[Client, Reason]:
        """Return the state of a client after it sent this request to a server, and the reason."""
        operation = client.operation
        if operation is not None and operation.command.serial == command.serial:
            again = replace(operation, asked=server, attempts=operation.attempts + 1)
            reason = clients.RETRY
            if client.id in self._refused:
                reason = clients.FOLLOW_HINT if client.leader == server else clients.ASK
            return replace(client, operation=again), reason
        if command.serial <= client.serial:
            return client, clients.COPY_ARRIVED
        new = Operation(command, self.time_us, server)
        after = replace(client, serial=command.serial, operation=new, session=command.session)
        return after, clients.ASK

    def _client_is_answered(self, flight: Flight) -> None:
        del self.flights[flight.id]
        client, message = self.clients[flight.target], flight.message
        if not isinstance(message, NotLeader):
            self.deliver_message(flight)
            return
        self._refused.add(client.id)
        after = replace(client, leader=message.leader_id)
        reason = clients.LEADER_LEARNED if message.leader_id else clients.WAIT_FOR_LEADER
        because = Explanation(reason, {"me": client.id, "leader": message.leader_id})
        self.apply_client_change(Delivered(flight), flight.cause, client, after, (because,))

    # Handle the other events

    def _times_out(self, server: int, timer_us: int) -> None:
        self._timer_us = timer_us - self._begins_us
        self.fire_timer(server)

    def _wrote(self, server: int, timer_us: int) -> None:
        self._timer_us = timer_us - self._begins_us
        self.finish_write(server)

    def _was_late(self, server: int) -> None:
        """End the lease of a leader, as a part of its next event."""
        host = self.hosts[server]
        self.hosts[server] = replace(host, server=without_lease(host.server))

    def _acts(self, server: int, words: str, timer_us: int = 0) -> None:
        act = act_from_text(words, self.settings.servers)
        if server:
            self._timer_us = timer_us - self._begins_us
            self.deliver_input(ActionPerformed(act), -1, self.hosts[server], input_of(act))
        elif isinstance(act, Resume) and self.hosts[int(act.target)].status is PAUSED:
            self._resumes(int(act.target))
        else:
            perform(self, act)

    def _checks(self, server: int, recorded: dict[str, int]) -> None:
        """Compare the computed state of a server with the state of its process."""
        computed = fingerprint(self.hosts[server].server)
        if computed != recorded:
            wrong = ", ".join(key for key in computed if computed[key] != recorded.get(key))
            raise EventError(
                f"replaying the recorded events doesn't reproduce {name(server)}'s state. These parts differ: {wrong}"
            )
        self.checked += 1

    # Differences to the simulator: times are recorded

    def heard_recently(self, host: Host) -> bool:  # noqa: ARG002 - same signature as in World
        """Return whether the server had heard from a working leader shortly before the message arrived."""
        return self._heard_recently

    def believes_in_leader(self, host: Host, request: Message) -> bool:  # noqa: ARG002 - same signature as in World
        """Return what the server has recorded for this request."""
        return self._heard_recently

    def record(
        self,
        event: Event,
        cause: int,
        part: Address,
        after: Part,
        because: tuple[Explanation, ...],
    ) -> Record:
        """Record an event with the timer that the server has recorded."""
        timer_us = self._timer_us
        if timer_us is not None and isinstance(after, Host) and after.timer_us != timer_us:
            after = replace(after, timer_us=timer_us)
        return super().record(event, cause, part, after, because)

    def send_all(self, source: Address, messages: Outgoing) -> None:
        """Add messages to the messages in flight."""
        for target, message in messages:
            self.send(source, target, message)

    def send(self, source: Address, target: Address, message: Message) -> None:
        """Add a message to the messages in flight. The recorded events say when it arrives."""
        if target < 0 and not self._waits_for(target, message):
            return
        if target < 0 and len(self._new_flights) >= _MOST_ANSWERS:
            self._later_answers.append((source, target, message))
            return
        low, high = self.network.quality_of(source, target).latency_us
        flight_id = self.new_flight_id()
        arrives_us = self.time_us + (low + high) // 2
        flight = Flight(flight_id, source, target, message, self._count, self.time_us, arrives_us)
        if target < 0:
            self._answers.append(flight)
        elif source > 0:
            numbers = self._next_number[source]
            number = numbers[target]
            numbers[target] = number + 1
            self._on_link[source, target].append((number, flight_id, self._recorded_us))
        self.schedule_flight(flight)

    def _waits_for(self, client: Address, message: Message) -> bool:
        """Return whether a client is still waiting for this response.

        A new leader executes all entries after its snapshot again. So it also creates responses to old
        requests.
        """
        known = self.clients.get(client)
        operation = known.operation if known is not None else None
        return operation is not None and operation.command.serial == message.serial  # type: ignore[union-attr]


_HANDLERS = {
    events.STARTED: "_starts",
    events.RECEIVED: "_receives",
    events.COMMANDS: "_gets_commands",
    events.TIMEOUT: "_times_out",
    events.WROTE: "_wrote",
    events.BATCH: "send_batch",
    events.ACTED: "_acts",
    events.LOST: "_was_lost",
    events.CLOSED: "_connection_ended",
    events.KILLED: "_was_killed",
    events.CHECKED: "_checks",
    events.LATE: "_was_late",
}
