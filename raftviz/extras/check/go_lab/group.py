"""Control one process of the driver, in which all servers of a group run."""

import itertools
import json
import os
import threading
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

import attrs

from raftviz.extras.check.child_process import ChildProcess, LineQueue
from raftviz.extras.check.go_lab import stacks
from raftviz.extras.check.go_lab.service import (
    EVENT_TYPES,
    EntryApplied,
    Saved,
    Service,
    ServiceEvent,
)
from raftviz.extras.check.program import (
    CommandApplied,
    Envelope,
    Output,
    ProgramError,
    Trouble,
    command_of,
    value_of,
)
from raftviz.raft.log import Command

_PREFIX = b"@raftviz "
_FIRST_ID = 1_000_000_000
"""The driver's own ids are lower."""
_SILENCE_S = 0.1
_BUSY_S = 1.0
"""A lab that uses this much processor time without progress is in an endless loop."""
_BUSY_AGAIN_S = 0.2
"""The same, for a function in which the lab has hung before."""
_IDLE_LOOKS = 3
_TRACE_LINES = 2_000


class StoppedTimeError(ProgramError):
    """A lab stops the virtual time. It may work in real time."""

    def __init__(self, hang: ProgramError) -> None:
        super().__init__(hang.trouble, str(hang), hang.lines, is_diagnosed=hang.is_diagnosed)


@attrs.frozen
class LabExecutable:
    """A compiled lab, and how it runs."""

    file: Path
    package: Path
    cancelled: threading.Event
    is_virtual: bool = True
    endless_loops: dict[str, stacks.Goroutine] = attrs.field(factory=dict)
    """The first goroutine that was found in each loop, by its entry. Later errors name the same line."""
    has_hung: threading.Event = attrs.field(factory=threading.Event)
    """Only after a first deadlock, the driver takes the time to note who holds each mutex."""


@attrs.define
class _Stall:
    """A time in which the driver makes no progress."""

    progress: int = -1
    processor_s: float = 0.0
    idle_looks: int = 0


class LabGroup:
    """A ``ProgramGroup``. Commands wait in a list until a result is needed, which saves round trips."""

    def __init__(
        self,
        lab: LabExecutable,
        size: int,
        seed: int,
        folder: Path,
        on_close: Callable[["LabGroup"], None],
    ) -> None:
        self._lab, self._on_close = lab, on_close
        self._commands: list[dict[str, Any]] = []
        self._ids = itertools.count(_FIRST_ID)
        self._error: ProgramError | None = None
        self._virtual_s, self._began_s = 0.0, time.monotonic()
        self._lines = LineQueue(lab.cancelled)
        environment = (
            os.environ
            | {
                # synctest needs the timers of Go 1.23.
                "GODEBUG": "asynctimerchan=0,randautoseed=0",
                "GOGC": "300",
                "GOMAXPROCS": "1" if lab.is_virtual else "2",
                "GORACE": "log_path=race",  # A build with -race writes its reports to the group's folder.
                "GOTRACEBACK": "single",
                "RAFTVIZ_HAS_HUNG": "yes" if lab.has_hung.is_set() else "",
                "RAFTVIZ_SEED": str(seed),
                "RAFTVIZ_SERVERS": str(size),
                "RAFTVIZ_TIME": "virtual" if lab.is_virtual else "real",
            }
        )
        try:
            self._child = ChildProcess([str(lab.file)], self._lines, folder, environment)
        except OSError as error:
            sentence = f"Can't start the compiled program: {error.strerror}."
            raise ProgramError(Trouble.MISSING, sentence) from error

    @property
    def time_s(self) -> float:
        """The time since the start of the group."""
        return self._virtual_s if self._lab.is_virtual else time.monotonic() - self._began_s

    def start(self, server: int) -> None:
        """Start a server."""
        self._commands.append({"do": "start", "server": server})
        if not self._lab.is_virtual:
            self._exchange()

    def restart(self, server: int) -> bool:
        """Restart a server with the data at its latest output. Return whether it had saved any data."""
        self._commands.append({"do": "restart", "server": server})
        return bool(self._exchange()["has_saved"])

    def send(self, envelope: Envelope) -> int:
        """Call a handler, or let a call return."""
        id_ = next(self._ids) if envelope.id is None else envelope.id
        if envelope.reply_to is not None:
            self._commands.append(
                {"do": "reply", "id": envelope.reply_to, "body": dict(envelope.body)}
            )
        else:
            self._commands.append(
                {
                    "do": "request",
                    "server": envelope.receiver,
                    "sender": envelope.sender,
                    "type": envelope.type,
                    "id": id_,
                    "body": dict(envelope.body),
                }
            )
        return id_

    def lose(self, request: Envelope) -> None:
        """Let the call of a request, or of a response, return false after some milliseconds."""
        self._commands.append({"do": "lose", "id": request.reply_to or request.id})

    def write(self, server: int, command: Command) -> None:
        """Call ``Start``."""
        self._commands.append({"do": "write", "server": server, "value": value_of(command)})

    def write_together(self, server: int, values: list[int]) -> None:
        """Call ``Start`` in several goroutines, and ``GetState``. From now on, each unlock lets others run."""
        self._commands.append({"do": "write_together", "server": server, "values": values})

    def read(self, server: int) -> None:
        """Fail, because the program does not have ``Ability.READ``."""
        raise ProgramError(
            Trouble.NOT_UNDERSTOOD,
            f"S{server} is running a Go lab, which doesn't support read requests.",
        )

    def wait(self, seconds: float) -> list[Output]:
        """Return the outputs as soon as there is one. After ``seconds``, return none."""
        end_s = self.time_s + seconds
        while seen := self.observe(end_s - self.time_s):
            if outputs := [output for other_output in seen if (output := _plain(other_output))]:
                return outputs
        return []

    def observe(self, seconds: float) -> list[Envelope | ServiceEvent]:
        """Like ``wait``, but return all that the services see."""
        self._commands.append({"do": "wait", "duration": max(0, round(seconds * 1e9))})
        return [*map(_output, self._exchange()["outputs"] or [])]

    def serve(self, server: int, service: Service) -> None:
        """Change the service of a server, also for its restarts. It then reports the results of calls."""
        self._commands.append({"do": "serve", "server": server, "habits": service.habits()})

    def get_state(self, server: int) -> None:
        """Call ``GetState``. ``observe`` returns the result, if ``serve`` was called."""
        self._commands.append({"do": "get_state", "server": server})

    def snapshot(self, server: int, index: int) -> None:
        """Call ``Snapshot`` beside the reader, for an index that the service has received."""
        self._commands.append({"do": "snapshot", "server": server, "value": index})

    def saved(self, server: int) -> Saved:
        """Return what the server's persister contains now."""
        self._commands.append({"do": "saved", "server": server})
        return Saved(**self._exchange()["saved"])

    def last_lines(self) -> list[str]:
        """Return the last lines that the lab has printed."""
        return self._child.last_lines(stacks.SHOWN_LINES)

    def close(self) -> None:
        """End the process."""
        self._child.close()
        self._on_close(self)

    def _exchange(self) -> dict[str, Any]:
        """Send the waiting commands, and return the driver's report."""
        if self._error:
            raise self._error
        self._child.write(json.dumps(self._commands).encode())
        self._commands.clear()
        try:
            report = self._await_report()
        except ProgramError as error:
            self._error = error
            self._child.close()
            raise
        self._virtual_s = report["time_ns"] / 1e9
        return report

    def _await_report(self) -> dict[str, Any]:
        stall, has_asked = _Stall(), False
        while True:
            line = self._lines.get(_SILENCE_S)
            if line is None:
                if self._lab.is_virtual and not has_asked:
                    has_asked = self._child.write(b"")
            elif line.text is None:
                code = self._child.exit_code(5)
                lines = self._child.last_lines(_TRACE_LINES)
                raise stacks.crash_error(code, lines, self._lab.package)
            elif line.text.startswith(_PREFIX):
                if line.is_cut:
                    sentence = "The program sent more than a megabyte at once."
                    raise ProgramError(Trouble.FLOOD, sentence, self.last_lines())
                report: dict[str, Any] = json.loads(line.text.removeprefix(_PREFIX))
                if "stacks" not in report:
                    return report
                goroutines = stacks.goroutines_in(report["stacks"].splitlines(), self._lab.package)
                if "deadlock" in report:
                    self._lab.has_hung.set()
                    deadlock = stacks.Deadlock(**report["deadlock"])
                    report["text"] = deadlock.cause(goroutines, self._lab.package)
                if "trouble" in report:
                    self._child.exit_code(5)  # This waits for the last lines.
                    raise stacks.reported_error(
                        report["trouble"], report["text"], goroutines, self.last_lines()
                    )
                has_asked = False
                self._detect_hang(stall, report["progress"], goroutines)

    def _detect_hang(
        self, stall: _Stall, progress: int, goroutines: list[stacks.Goroutine]
    ) -> None:
        """Raise an error if virtual time is stuck. The evidence does not depend on the computer's load."""
        processor_s = self._child.processor_use().running_s
        if progress != stall.progress:
            stall.progress, stall.processor_s, stall.idle_looks = progress, processor_s, 0
            return
        in_bubble = [goroutine for goroutine in goroutines if goroutine.is_in_bubble]
        active = [goroutine for goroutine in goroutines[1:] if goroutine.is_active]
        stall.idle_looks = 0 if active or not in_bubble else stall.idle_looks + 1
        if stall.idle_looks >= _IDLE_LOOKS:
            cause = "every goroutine is blocked"
            raise StoppedTimeError(stacks.hang_error(cause, in_bubble, self.last_lines()))
        known = self._lab.endless_loops
        limit_s = (
            _BUSY_AGAIN_S if any(goroutine.entry in known for goroutine in active) else _BUSY_S
        )
        if processor_s - stall.processor_s > limit_s:
            loops = [
                known.setdefault(goroutine.entry, goroutine)
                for goroutine in active
                if goroutine.entry
            ]
            raise StoppedTimeError(stacks.busy_error(loops, self.last_lines()))


def _plain(output: Envelope | ServiceEvent) -> Output | None:
    if isinstance(output, EntryApplied) and (command := command_of(output.value)):
        return CommandApplied(output.server, command, output.index)
    return output if isinstance(output, Envelope) else None


def _output(fields: dict[str, Any]) -> Envelope | ServiceEvent:
    if "service" in fields:
        return EVENT_TYPES[fields["service"]](fields["sender"], **fields["body"])
    if not isinstance(fields["body"], dict):
        sentence = f"The {fields['type']} message isn't a struct."
        raise ProgramError(Trouble.NOT_UNDERSTOOD, sentence)
    return Envelope(**fields)
