"""Start copies of a command, so that they neither share files nor overload the computer.

Each copy runs in an empty temporary folder, because it may save its state in files. Relative paths in
the command become absolute. A command such as ``cargo run`` needs the user's folder, and gets it.
"""

import os
import re
import tempfile
import threading
import time
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

from raftviz.extras.check.child_process import ChildProcess, LineQueue
from raftviz.extras.check.program import CheckCancelledError, ProgramError, Trouble
from raftviz.system.platforms.installation import usable_cpus
from raftviz.system.text_rules import for_display

MOST_PARALLEL = 24

_MEMORY = 3 << 30
"""The bytes that all copies together should use at most."""
_BUSY_COPIES_PER_CORE = 3
_SETTINGS = {
    "PYTHONDONTWRITEBYTECODE": "1",
    # Build tools must download nothing.
    "GOPROXY": "off",
    "GOTOOLCHAIN": "local",
    "CARGO_NET_OFFLINE": "true",
}
_SERVER_NAME = re.compile(r"(?<![a-z0-9])n[0-9](?![a-z0-9])")


def parallel_copies(processor_share: float, memory: int, cores: int) -> int:
    """Return how many copies should run at a time, if each uses this share of a core and these bytes."""
    by_processor = _BUSY_COPIES_PER_CORE * cores / max(processor_share, 0.01)
    return max(2, int(min(MOST_PARALLEL, by_processor, _MEMORY / max(memory, 1))))


class Launcher:
    """Starts the copies of one command. Their own folders are in ``scratch``."""

    def __init__(
        self, command: Sequence[str], folder: Path, scratch: Path, cancelled: threading.Event
    ) -> None:
        self.uses_own_folders = True
        self._command, self._folder, self._scratch = command, folder, scratch
        self._cancelled = cancelled
        self.turns = threading.Semaphore(usable_cpus())
        """Limits the copies that start at the same time, because a start needs much processor time."""
        self._children: list[ChildProcess] = []
        self._is_closed = False
        self._lock = threading.Lock()
        self._begun_s = time.time()

    def start(self, lines: LineQueue) -> ChildProcess:
        """Start a copy. Raises ProgramError and CheckCancelledError."""
        if not self.uses_own_folders:
            self._refuse_shared_files()
        first, *arguments = self._command
        with self._lock:
            if self._is_closed or self._cancelled.is_set():
                raise CheckCancelledError
            try:
                own = tempfile.mkdtemp(dir=self._scratch, prefix="")
                settings = {**os.environ, **_SETTINGS, "TMPDIR": own, "TEMP": own, "TMP": own}
                command, folder = self._command, self._folder
                if self.uses_own_folders:
                    program = first if Path(first).name == first else self._absolute(first)
                    command, folder = [program, *map(self._absolute, arguments)], Path(own)
                child = ChildProcess(command, lines, folder, settings, line_by_line=True)
            except (OSError, ValueError) as error:
                raise ProgramError(Trouble.MISSING, self._start_failure(error)) from error
            self._children.append(child)
        return child

    def close(self) -> None:
        """End all copies, and start no more."""
        with self._lock:
            self._is_closed = True
        for child in self._children:
            child.close()

    def _absolute(self, word: str) -> str:
        path = self._folder / word
        return str(path) if word and os.path.exists(path) else word  # noqa: PTH110 - never raises

    def _start_failure(self, error: Exception) -> str:
        name = for_display(self._command[0])
        if not isinstance(error, FileNotFoundError):
            reason = getattr(error, "strerror", None) or str(error)
            return f"Can't run “{name}”: {reason.rstrip('.')}."
        if self._absolute(name) == name and not os.path.exists(name):  # noqa: PTH110
            return f"Can't find the command “{name}”."
        return f"Can't run the file “{name}”. Put its interpreter in front of it, or give its path."

    def _refuse_shared_files(self) -> None:
        """A copy that reads the state of another copy would seem to break the rules."""
        with suppress(OSError):
            for path in (*self._folder.glob("*"), *self._folder.glob("*/*")):
                if (
                    _SERVER_NAME.search(path.name.lower())
                    and path.suffix != ".log"
                    and path.stat().st_mtime > self._begun_s
                ):
                    raise ProgramError(
                        Trouble.NOT_UNDERSTOOD,
                        f"All copies of the program would share “{for_display(path.name)}”. Use a command that "
                        "also works from a different folder.",
                    )
