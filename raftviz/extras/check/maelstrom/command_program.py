"""A command as a ``Program``."""

import tempfile
import threading
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager
from pathlib import Path

from raftviz.extras.check.maelstrom import troubles
from raftviz.extras.check.maelstrom.clock import TimeLimit
from raftviz.extras.check.maelstrom.group import MaelstromGroup, SharedState, WaitLimits
from raftviz.extras.check.maelstrom.launcher import MOST_PARALLEL, Launcher, parallel_copies
from raftviz.extras.check.maelstrom.wire import address_of
from raftviz.extras.check.program import Ability, Program, ProgramError, Trouble
from raftviz.system.platforms.installation import usable_cpus
from raftviz.system.text_rules import for_display

_USUAL_WAIT_LIMITS = WaitLimits()


@contextmanager
def maelstrom_program(
    command: Sequence[str],
    folder: Path | None,
    cancelled: threading.Event,
    wait_limits: WaitLimits = _USUAL_WAIT_LIMITS,
    *,
    longer_s: float = 0,
) -> Iterator[Program]:
    """Yield a command that has answered ``init`` once. Raises ProgramError and CheckCancelledError.

    Relative paths in the command begin at ``folder``. At the end, all processes are killed.
    ``longer_s`` extends the time limit of the check.
    """
    folder = (folder or Path()).absolute()
    if not command or not command[0]:
        raise ProgramError(Trouble.MISSING, "The command is empty.")
    if not folder.is_dir():
        raise ProgramError(Trouble.MISSING, f"Can't find the folder “{for_display(str(folder))}”.")
    limit = TimeLimit(wait_limits.check_s + longer_s, usable_cpus())
    with (
        tempfile.TemporaryDirectory(prefix="raftviz-check-", ignore_cleanup_errors=True) as scratch,
        closing(Launcher(command, folder, Path(scratch), cancelled)) as launcher,
    ):
        program = CommandProgram(launcher, cancelled, wait_limits, limit)
        try:
            program.try_start()
        except ProgramError as error:
            if error.trouble not in (Trouble.CRASH, Trouble.MISSING, Trouble.OTHER_TEXT):
                raise
            launcher.uses_own_folders = False
            program = CommandProgram(launcher, cancelled, wait_limits, limit)
            program.try_start()
        yield program


class CommandProgram:
    """``parallel`` follows what the copies have used so far."""

    def __init__(
        self,
        launcher: Launcher,
        cancelled: threading.Event,
        wait_limits: WaitLimits,
        limit: TimeLimit,
    ) -> None:
        self.abilities = frozenset({Ability.READ, Ability.DUPLICATE})
        self.parallel = MOST_PARALLEL
        self.shared = SharedState(launcher, cancelled, wait_limits, limit, self._add_measurement)
        self._lifetime_s, self._running_s, self._memory = 0.0, 0.0, 0
        self._lock = threading.Lock()

    def try_start(self) -> None:
        """Start a copy, and end it."""
        with closing(self.open(3)) as group:
            group.start(1)

    def address(self, server: int) -> str:
        """Return the node id of a server."""
        return address_of(server)

    def open(self, size: int) -> MaelstromGroup:
        """Return a group in which no server runs yet."""
        return MaelstromGroup(self.shared, size)

    def remarks(self) -> list[ProgramError]:
        """Return the other text among the messages, as a trouble."""
        lines = [*self.shared.other_text.copy()]
        return [ProgramError(Trouble.OTHER_TEXT, troubles.OTHER_TEXT, lines)] if lines else []

    def _add_measurement(self, lifetime_s: float, running_s: float, memory: int) -> None:
        with self._lock:
            self._lifetime_s += lifetime_s
            self._running_s += running_s
            self._memory = max(self._memory, memory)
            share = self._running_s / max(self._lifetime_s, 1.0)
            self.parallel = parallel_copies(share, self._memory, usable_cpus())
