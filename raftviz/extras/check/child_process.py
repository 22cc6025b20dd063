"""Exchange lines with a program that may crash, hang or flood its output.

Threads serve the pipes, because Windows cannot wait for several pipes. All buffers have a limit.
"""

import queue
import re
import subprocess
import threading
import time
from collections import deque
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import IO, NamedTuple, Self

from raftviz.extras.check.program import CheckCancelledError
from raftviz.system.platforms.process_tree import ProcessorUse, ProcessTree, unread_bytes
from raftviz.system.text_rules import elided, without_control_characters

LONGEST_LINE = 1 << 20
"""A longer line arrives cut to this number of bytes."""

_CHUNK = 1 << 16
_MOST_WAITING = 4 << 20
"""The number of bytes that can wait in each direction."""
_LINE_COST = 150
"""The bytes that a waiting line needs apart from its text."""
_KEPT_BYTES = 1 << 16
_SHOWN_CHARACTERS = 300
_LOOK_S = 0.1
_SHORTEST_PAUSE_S, _LONGEST_PAUSE_S = 0.0002, 0.005
COLOR = re.compile(r"\x1b\[[0-9;]*[A-Za-z]")
"""The codes with which programs change the color of a terminal."""


class OutputLine(NamedTuple):
    """A line of standard output, without its end. ``text`` is None if the child has closed its output."""

    child: "ChildProcess"
    text: bytes | None
    is_cut: bool = False


class LineQueue:
    """The lines of one or more children. If it is full, the children must wait. One thread reads it."""

    def __init__(self, cancelled: threading.Event) -> None:
        self._cancelled = cancelled
        self._lines: deque[OutputLine] = deque()
        self._size = 0
        self._changed = threading.Condition(threading.Lock())

    def get(self, seconds: float) -> OutputLine | None:
        """Return the next line, or None if none arrives in this time. Raises CheckCancelledError."""
        end_s = time.monotonic() + seconds
        with self._changed:
            while not self._cancelled.is_set():
                if self._lines:
                    line, was_full = self._lines.popleft(), self._size > _MOST_WAITING
                    self._size -= _cost(line)
                    if was_full and self._size <= _MOST_WAITING:
                        self._changed.notify_all()
                    return line
                if (left_s := end_s - time.monotonic()) <= 0:
                    return None
                self._changed.wait(min(left_s, _LOOK_S))
        raise CheckCancelledError

    def put(self, lines: Sequence[OutputLine], closed: threading.Event) -> None:
        """Add lines as soon as there is room. If ``closed`` is set before, discard them."""
        with self._changed:
            while self._size > _MOST_WAITING and not closed.is_set():
                self._changed.wait(_LOOK_S)
            if not closed.is_set():
                self._lines.extend(lines)
                self._size += sum(map(_cost, lines))
                self._changed.notify_all()


def _cost(line: OutputLine) -> int:
    return len(line.text or b"") + _LINE_COST


def readable(line: bytes) -> str:
    """Return a line of a program as a short text without colors and control characters."""
    text = COLOR.sub("", line[: 8 * _SHOWN_CHARACTERS].decode("utf-8", "replace"))
    text = without_control_characters(text.expandtabs(4)).rstrip()
    return elided(text, _SHOWN_CHARACTERS)


class ChildProcess:
    """A running command whose standard output goes to ``lines``. Raises OSError if it cannot start.

    ``environment`` replaces the environment of raftviz. Call ``close``, or use a ``with`` block.

    With ``line_by_line``, the child gets a line only when it has read the previous one. A program that calls
    ``select`` and then a buffered ``readline`` would overlook the second of two lines that arrive together.
    """

    def __init__(
        self,
        command: Sequence[str],
        lines: LineQueue,
        folder: Path | None = None,
        environment: Mapping[str, str] | None = None,
        *,
        line_by_line: bool = False,
    ) -> None:
        self.lines, self._line_by_line = lines, line_by_line
        self._errors = b""
        self._unwritten: queue.SimpleQueue[bytes | None] = queue.SimpleQueue()
        self._accepted = self._written = 0
        self._closed, self._errors_ended = threading.Event(), threading.Event()
        self._closing = threading.Lock()
        self._tree = ProcessTree(command, folder, environment)
        root = self._tree.root
        try:
            for serve, pipe in (
                (self._write_input, root.stdin),
                (self._read_output, root.stdout),
                (self._read_errors, root.stderr),
            ):
                threading.Thread(target=serve, args=(pipe,), daemon=True).start()
        except BaseException:
            self.close()
            raise

    def __enter__(self) -> Self:
        """Return this child."""
        return self

    def __exit__(self, *_: object) -> None:
        """Close this child."""
        self.close()

    def write(self, line: bytes) -> bool:
        """Send a line without waiting. Return False, and discard it, if megabytes are still unread."""
        if self._accepted - self._written > _MOST_WAITING:
            return False
        self._accepted += len(line) + 1
        self._unwritten.put(line + b"\n")
        return True

    @property
    def stuck_at(self) -> int | None:
        """The number of bytes that the child has taken, if more input waits for it. Otherwise None."""
        return self._written if self._written < self._accepted else None

    def exit_code(self, seconds: float = 0.0) -> int | None:
        """Return the exit code, or None if the command still runs after this time.

        After the end, wait just as long for the rest of the standard error.
        """
        try:
            code = self._tree.root.wait(seconds) if seconds else self._tree.root.poll()
        except subprocess.TimeoutExpired:
            return None
        if code is not None:
            self._errors_ended.wait(seconds)
        return code

    def last_lines(self, count: int = 20) -> list[str]:
        """Return the last lines of the standard error that are not empty."""
        lines = [line for line in self._errors.splitlines() if line.strip()]
        return [readable(line) for line in lines[-count:]]

    def processor_use(self) -> ProcessorUse:
        """Return how long the command and its descendants have run, and waited for a processor."""
        return self._tree.processor_use()

    def memory(self) -> int:
        """Return the memory of the command and its descendants in bytes."""
        return self._tree.memory()

    def close(self) -> None:
        """Kill the command and its descendants. Any thread can call this, also twice."""
        with self._closing:
            self._closed.set()
            self._tree.end()
            self._unwritten.put(None)

    def _write_input(self, pipe: IO[bytes]) -> None:
        with suppress(OSError), pipe:
            while (data := self._unwritten.get()) is not None:
                rest = memoryview(data)
                while rest:
                    rest = rest[pipe.write(rest) :]
                pause_s = _SHORTEST_PAUSE_S
                while self._line_by_line and unread_bytes(pipe.fileno()):
                    if self._closed.wait(pause_s):
                        return
                    pause_s = min(2 * pause_s, _LONGEST_PAUSE_S)
                self._written += len(data)

    def _read_output(self, pipe: IO[bytes]) -> None:
        begun, is_skipping = b"", False
        with suppress(OSError), pipe:
            while not self._closed.is_set() and (data := pipe.read(_CHUNK)):
                if is_skipping:
                    _, end, data = data.partition(b"\n")
                    is_skipping = not end
                *texts, begun = (begun + data).split(b"\n")
                if len(begun) > LONGEST_LINE:
                    texts.append(begun)
                    begun, is_skipping = b"", True
                if texts:
                    self.lines.put([self._line(text) for text in texts], self._closed)
        rest = [self._line(begun)] if begun else []
        self.lines.put([*rest, OutputLine(self, None)], self._closed)

    def _line(self, text: bytes) -> OutputLine:
        return OutputLine(self, text[:LONGEST_LINE].removesuffix(b"\r"), len(text) > LONGEST_LINE)

    def _read_errors(self, pipe: IO[bytes]) -> None:
        with suppress(OSError), pipe:
            while data := pipe.read(_CHUNK):
                self._errors = (self._errors + data)[-_KEPT_BYTES:]
        self._errors_ended.set()
