"""Copies of a Maelstrom program whose messages raftviz passes on."""

import itertools
import threading
import time
from collections import deque
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager, nullcontext
from typing import Any

import attrs

from raftviz.extras.check.child_process import ChildProcess, LineQueue, OutputLine, readable
from raftviz.extras.check.maelstrom import troubles, wire
from raftviz.extras.check.maelstrom.clock import LOOK_S, FairClock, TimeLimit
from raftviz.extras.check.maelstrom.launcher import Launcher
from raftviz.extras.check.maelstrom.wire import WireMessage, address_of
from raftviz.extras.check.program import (
    CommandApplied,
    Envelope,
    Output,
    ProgramError,
    Trouble,
    ValueRead,
    command_of,
    value_of,
)
from raftviz.raft.log import Command
from raftviz.system.platforms.process_tree import ProcessorUse

_FIRST_ID = 1_000_000
"""Ids and the key are high, so that they cannot be mistaken for a term, an index or a value."""
KEY = 550_000
_SHOWN_LINES = 20
_BATCH = 200

_LINE_ALLOWANCE = 10_000
"""The number of lines that a copy can print at once. A kilobyte counts as a further line."""
_LINES_PER_S = 1_000
_LINES_PER_INPUT = 10


@attrs.frozen
class WaitLimits:
    """After how many seconds a program counts as hanging."""

    start_s: float = 15.0
    """The time until ``init_ok``. The processor time of the program is added, up to three times this time."""
    input_s: float = 3.0
    """The time for which a line can stay unread."""
    check_s: float = 84.0
    """The time for the whole check."""


class _ThreadState(threading.local):
    """A thread can interrupt a group to ask a copy in another group for a response."""

    copies = 0
    """The number of copies that run in the thread's groups."""
    waited_s = 0.0
    """The real time that the thread has spent in ``start`` and ``wait``."""


@attrs.define
class SharedState:
    """What all groups of a program share."""

    launcher: Launcher
    cancelled: threading.Event
    wait_limits: WaitLimits
    limit: TimeLimit
    on_measured: Callable[[float, float, int], None]
    """Receives the lifetime of a copy, its processor time and its memory."""
    ids: Iterator[int] = attrs.field(factory=lambda: itertools.count(_FIRST_ID + 1))
    """Ids are unique among all groups, because a log entry can carry a client's id into another group."""
    thread: _ThreadState = attrs.field(factory=_ThreadState)
    other_text: deque[str] = attrs.field(factory=lambda: deque(maxlen=_SHOWN_LINES))
    blank_ids: dict[str, Mapping[str, Any]] = attrs.field(factory=dict)
    """For each type of message, the id fields that the program writes although they have no value."""
    has_answered_client: bool = False


@attrs.define
class RunningCopy:
    """The process of a server, and what raftviz knows about it."""

    server: int
    child: ChildProcess
    is_ready: bool = False
    has_sent: bool = False
    has_received_id_0: bool = False
    ready_at: tuple[float, float] = (0.0, 0.0)
    """The real time and the processor time at ``init_ok``."""
    allowance: float = _LINE_ALLOWANCE
    stuck: tuple[int | None, float] = (None, 0.0)
    """The position in the input at which the copy stands, and since when."""
    has_ended: bool = False
    use: ProcessorUse = attrs.Factory(ProcessorUse)
    """The latest measurement."""


class MaelstromGroup:
    """A ``ProgramGroup`` with one process for each server."""

    def __init__(self, shared: SharedState, size: int) -> None:
        self._shared = shared
        self._zero_s = time.monotonic() - shared.thread.waited_s
        self._servers = {address_of(server): server for server in range(1, size + 1)}
        self._lines = LineQueue(shared.cancelled)
        self._copies: dict[int, RunningCopy] = {}
        self._clock = FairClock(lambda: [*map(self._measure, self._copies.values())])
        self._outputs: list[Output] = []
        self._error: ProgramError | None = None
        self._is_closed = False
        self._requests: dict[str, Command | None] = {}
        """The command of each client that waits for a response, or None for a read request."""
        self._forwarded: dict[tuple[int, str, int | None], str] = {}
        """The clients in whose name a copy has sent a request on."""
        self._other_text: deque[str] = deque(maxlen=_SHOWN_LINES)

    @property
    def time_s(self) -> float:
        """The real time, without the time in which this thread has waited for other groups.

        Unlike the ``FairClock`` of ``wait``, it shows whether a message came too late.
        """
        return time.monotonic() - self._shared.thread.waited_s - self._zero_s

    def start(self, server: int) -> None:
        """Start a server, and return when it has answered ``init``."""
        self.start_all([server])

    def start_all(self, servers: Iterable[int]) -> None:
        """Start servers at the same time, and return when all have answered ``init``."""
        launcher, wait_limit_s = self._shared.launcher, self._shared.wait_limits.start_s
        # If other copies of this thread run, their timers leave no time to wait for a turn.
        with self._waiting(), nullcontext() if self._shared.thread.copies else launcher.turns:
            self._check_limit()
            for server in servers:
                copy = self._copies[server] = RunningCopy(server, launcher.start(self._lines))
                self._shared.thread.copies += 1
                body = {"type": "init", "node_id": address_of(server), "node_ids": [*self._servers]}
                self._deliver(copy, "c0", {**body, "msg_id": 1})
            self._clock.advance()
            end_s = self._clock.time_s + wait_limit_s
            while starting := [copy for copy in self._copies.values() if not copy.is_ready]:
                copy = starting[0]
                if self._error is not None:
                    raise self._error
                late_s = self._clock.time_s - end_s
                if late_s > 0 and late_s > min(
                    copy.child.processor_use().running_s, 3 * wait_limit_s
                ):
                    raise self._silence(copy)
                self._receive(LOOK_S)

    def restart(self, server: int) -> bool:
        """Raise an error, because the protocol has no restarts."""
        raise ProgramError(Trouble.NOT_UNDERSTOOD, f"Maelstrom can't restart {address_of(server)}.")

    def send(self, envelope: Envelope) -> int:
        """Pass a message to its receiver, and return its id."""
        id_ = next(self._shared.ids) if envelope.id is None else envelope.id
        blanks = self._shared.blank_ids.get(envelope.type, {})
        body = {"type": envelope.type, **envelope.body, **blanks, "msg_id": id_}
        if envelope.reply_to is not None:
            body["in_reply_to"] = envelope.reply_to
        client = self._forwarded.get((envelope.sender, envelope.type, envelope.id))
        if copy := self._copies.get(envelope.receiver):
            self._deliver(copy, client or address_of(envelope.sender), body)
        return id_

    def lose(self, request: Envelope) -> None:
        """Do nothing, because Maelstrom does not tell the sender."""

    def write(self, server: int, command: Command) -> None:
        """Send a write request."""
        self._request(server, command, {"type": "write", "value": value_of(command)})

    def read(self, server: int) -> None:
        """Send a read request."""
        self._request(server, None, {"type": "read"})

    def wait(self, seconds: float) -> list[Output]:
        """Return the outputs as soon as there is one. On a busy computer, wait longer than ``seconds``.

        An error is raised only after the outputs before it have been returned.
        """
        with self._waiting():
            self._receive(0.0)
            end_s = self._clock.time_s + seconds
            while not self._outputs and self._error is None and self._clock.time_s < end_s:
                self._receive(min(max(end_s - self._clock.time_s, 0.001), LOOK_S))
        if self._error is not None and not self._outputs:
            raise self._error
        outputs, self._outputs = self._outputs, []
        return outputs

    def last_lines(self) -> list[str]:
        """Return the last other text, and the end of each standard error."""
        count = max(_SHOWN_LINES // max(len(self._copies), 1), 1)
        errors = [line for copy in self._copies.values() for line in copy.child.last_lines(count)]
        return [*self._other_text, *errors][-_SHOWN_LINES:]

    def close(self) -> None:
        """End all copies."""
        if self._is_closed:
            return
        self._is_closed = True
        self._shared.thread.copies -= len(self._copies)
        for copy in self._copies.values():
            if copy.is_ready and copy.child.exit_code() is None:
                since_s, used_s = copy.ready_at
                running_s = max(self._measure(copy).running_s - used_s, 0.0)
                self._shared.on_measured(time.monotonic() - since_s, running_s, copy.child.memory())
            copy.child.close()

    def _measure(self, copy: RunningCopy) -> ProcessorUse:
        use = copy.child.processor_use()
        self._shared.limit.add(copy.use, use)
        copy.use = use
        return use

    def _check_limit(self) -> None:
        if self._shared.limit.has_passed():
            raise ProgramError(Trouble.HANG, troubles.TIME_LIMIT)

    @contextmanager
    def _waiting(self) -> Iterator[None]:
        """Stop the ``time_s`` of the thread's other groups."""
        begun_s = time.monotonic()
        try:
            yield
        finally:
            passed_s = time.monotonic() - begun_s
            self._shared.thread.waited_s += passed_s
            self._zero_s -= passed_s

    def _request(self, server: int, command: Command | None, body: Mapping[str, Any]) -> None:
        """Each request has its own client, because a client of Maelstrom waits for each response."""
        id_ = next(self._shared.ids)
        client = f"c{id_}"
        self._requests[client] = command
        self._deliver(self._copies[server], client, {**body, "key": KEY, "msg_id": id_})

    def _deliver(self, copy: RunningCopy, sender: str, body: Mapping[str, Any]) -> None:
        copy.has_received_id_0 |= body.get("msg_id") == 0
        copy.allowance += _LINES_PER_INPUT
        message = WireMessage(sender, address_of(copy.server), body)
        if not copy.child.write(wire.line_of(message, next(self._shared.ids))):
            self._fail_at_hang(copy)

    def _receive(self, seconds: float) -> None:
        """Wait for a line, and handle all lines that have arrived."""
        self._check_limit()
        line, before_s = self._lines.get(seconds), self._clock.time_s
        self._clock.advance(seconds)
        for copy in self._copies.values():
            earned = (self._clock.time_s - before_s) * _LINES_PER_S
            copy.allowance = min(copy.allowance + earned, _LINE_ALLOWANCE)
            self._watch(copy, is_quiet=line is None and seconds > 0)
        for count in itertools.count(1):
            if line is None or self._error is not None:
                return
            self._handle(line)
            line = self._lines.get(0.0) if count < _BATCH else None

    def _watch(self, copy: RunningCopy, *, is_quiet: bool) -> None:
        # The output stays open after a crash if the program has started another process.
        if is_quiet and copy.child.exit_code():
            if copy.has_ended:
                self._fail_at_exit(copy)
            copy.has_ended = True
        position = copy.child.stuck_at if copy.is_ready else None
        if position is None or position != copy.stuck[0]:
            copy.stuck = position, self._clock.time_s
        elif self._clock.time_s - copy.stuck[1] > self._shared.wait_limits.input_s:
            self._fail_at_hang(copy)

    def _handle(self, line: OutputLine) -> None:
        copy = next(copy for copy in self._copies.values() if copy.child is line.child)
        if line.text is None:
            self._fail_at_exit(copy)
            return
        copy.allowance -= 1 + len(line.text) / 1_000
        if line.is_cut or copy.allowance < 0:
            self._other_text.append(readable(line.text))
            self._fail(copy, Trouble.FLOOD, troubles.FLOOD)
            return
        own, printed = address_of(copy.server), wire.messages_in(line.text)
        # A program that prints what it receives has not sent these messages.
        messages = [m for m in printed if m.dest != own or m.src in (own, None)]
        # A former leader can forward a client's request to itself. This request is lost.
        is_forwarded = any(str(m.src) in self._requests for m in printed)
        if not messages and not is_forwarded and (text := readable(line.text)):
            self._other_text.append(text)
            self._shared.other_text.append(text)
        for message in messages:
            copy.has_sent = True
            self._route(copy, message)

    def _route(self, copy: RunningCopy, message: WireMessage) -> None:
        dest, body = message.dest, message.body
        if body["type"] == "init_ok" and not copy.is_ready:
            copy.is_ready = True
            copy.ready_at = time.monotonic(), copy.child.processor_use().running_s
        elif not isinstance(dest, str):
            return  # A follower can forward a request although it knows no leader.
        elif dest in wire.SERVICES:
            self._fail(copy, Trouble.NOT_UNDERSTOOD, troubles.SERVICE.format(dest))
        elif dest == address_of(copy.server):
            self._deliver(copy, dest, body)
        elif dest in self._servers:
            self._add_envelope(copy, self._servers[dest], message)
        elif dest in self._requests:
            self._shared.has_answered_client = True
            self._add_result(copy.server, dest, body)

    def _add_envelope(self, copy: RunningCopy, receiver: int, message: WireMessage) -> None:
        body = dict(message.body)
        type_, id_, reply_to = body.pop("type"), *(body.pop(name, None) for name in wire.ID_FIELDS)
        if any(value is not None and type(value) is not int for value in (id_, reply_to)):
            self._other_text.append(readable(wire.line_of(message, 0)))
            self._fail(copy, Trouble.NOT_UNDERSTOOD, troubles.ODD_ID)
            return
        if reply_to == 0 and not copy.has_received_id_0:
            reply_to = None  # Some languages write 0 for a field without a value.
        if reply_to is None and "in_reply_to" in message.body:
            self._shared.blank_ids[type_] = {"in_reply_to": message.body["in_reply_to"]}
        if isinstance(message.src, str) and message.src in self._requests:
            self._forwarded[copy.server, type_, id_] = message.src
        self._outputs.append(Envelope(copy.server, receiver, type_, body, id_, reply_to))

    def _add_result(self, server: int, client: str, body: Mapping[str, Any]) -> None:
        if (command := self._requests[client]) is not None:
            if body["type"] == "write_ok":
                self._outputs.append(CommandApplied(server, command))
        elif body["type"] == "read_ok":
            self._outputs.append(ValueRead(server, command_of(body.get("value"))))
        elif body["type"] == "error" and str(body.get("code")) == wire.KEY_DOES_NOT_EXIST:
            self._outputs.append(ValueRead(server, None))

    def _silence(self, copy: RunningCopy) -> ProgramError:
        if copy.has_sent:
            return self._fail(copy, Trouble.NOT_UNDERSTOOD, troubles.NO_INIT_OK)
        if self._other_text:
            return self._fail(copy, Trouble.OTHER_TEXT, troubles.ONLY_OTHER_TEXT)
        return self._fail(copy, Trouble.HANG, troubles.NO_OUTPUT)

    def _fail_at_hang(self, copy: RunningCopy) -> None:
        """A program for another workload can stop at the first request that it cannot parse."""
        is_at_client = self._requests and not self._shared.has_answered_client
        self._fail(copy, Trouble.HANG, troubles.HANG_AT_CLIENT if is_at_client else troubles.HANG)

    def _fail_at_exit(self, copy: RunningCopy) -> None:
        code = copy.child.exit_code(2.0)
        if code == 0 and self._other_text and not copy.has_sent:
            self._silence(copy)
        lines = copy.child.last_lines(10 * _SHOWN_LINES)
        self._fail(copy, Trouble.CRASH, troubles.exit_sentence(code, lines, is_ready=copy.is_ready))

    def _fail(self, copy: RunningCopy, trouble: Trouble, sentence: str) -> ProgramError:
        """Keep the first error of the group, and return it."""
        if self._error is None:
            errors = copy.child.last_lines(_SHOWN_LINES)
            is_about_output = trouble in (Trouble.FLOOD, Trouble.OTHER_TEXT, Trouble.NOT_UNDERSTOOD)
            lines = (
                [*errors, *self._other_text] if is_about_output else [*self._other_text, *errors]
            )
            self._error = ProgramError(trouble, sentence, lines[-_SHOWN_LINES:])
        return self._error
