"""A compiled lab as a ``Program``."""

import copy
import itertools
import tempfile
import threading
import zlib
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from pathlib import Path

import attrs

from raftviz.extras.check.go_lab.build import build
from raftviz.extras.check.go_lab.group import LabExecutable, LabGroup, StoppedTimeError
from raftviz.extras.check.go_lab.layout import find_layout
from raftviz.extras.check.program import (
    Ability,
    CommandApplied,
    Envelope,
    Program,
    ProgramError,
    ProgramGroup,
)
from raftviz.raft.log import Command

_SEEDS = 100_000
_TRIAL_S = 4.0
_TRIAL_MESSAGES = 1_000


class LabProgram:
    """Starts a process for each group. ``close`` ends those that still run."""

    def __init__(self, lab: LabExecutable) -> None:
        exact_time = [Ability.EXACT_TIME] if lab.is_virtual else []
        self.abilities = frozenset({Ability.RESTART, Ability.APPLY, Ability.SERVICE, *exact_time})
        self.parallel = 2 if lab.is_virtual else 4
        self._lab = lab
        self._groups: set[LabGroup] = set()
        self.seeds = itertools.count()
        """Each group gets the next one. In virtual time, it decides the lab's random numbers."""

    def address(self, server: int) -> int:
        """Return the server's index in ``peers``."""
        return server - 1

    def open(self, size: int) -> LabGroup:
        """Return a group in a folder of its own, because some labs write log files."""
        folder = Path(tempfile.mkdtemp(dir=self._lab.file.parent))
        group = LabGroup(self._lab, size, next(self.seeds), folder, self._groups.discard)
        self._groups.add(group)
        return group

    def remarks(self) -> list[ProgramError]:
        """Return none, because a lab can print what it wants."""
        return []

    def close(self) -> None:
        """End all groups."""
        for group in self._groups.copy():
            group.close()


def seeded(program: Program, name: str) -> Program:
    """Return the program for one task. A lab's random numbers then do not depend on other threads."""
    if isinstance(program, LabProgram):
        program = copy.copy(program)
        program.seeds = itertools.count(zlib.crc32(name.encode()) % _SEEDS)
    return program


@contextmanager
def built_lab(folder: Path, cancelled: threading.Event) -> Iterator[Program]:
    """Compile the lab in a folder. Raises ProgramError and CheckCancelledError.

    The program runs in virtual time, unless it hangs there and works in real time.
    """
    layout = find_layout(folder)
    with tempfile.TemporaryDirectory(prefix="raftviz-", ignore_cleanup_errors=True) as scratch:
        lab = LabExecutable(
            build(layout, Path(scratch).resolve(), cancelled), layout.package, cancelled
        )
        if _needs_real_time(lab):
            lab = attrs.evolve(lab, is_virtual=False)
        with closing(LabProgram(lab)) as program:
            yield program


def _needs_real_time(lab: LabExecutable) -> bool:
    try:
        with closing(LabProgram(lab).open(3)) as group:
            run_cluster(group)
    except StoppedTimeError:
        real = LabProgram(attrs.evolve(lab, is_virtual=False))
        with suppress(ProgramError), closing(real.open(3)) as group:
            return run_cluster(group)
    except ProgramError:
        pass  # The check meets this error again, and reports it.
    return False


def run_cluster(group: ProgramGroup) -> bool:
    """Connect three servers for a short time, and return whether they all apply a command."""
    servers, applied, messages = (1, 2, 3), set(), 0
    for server in servers:
        group.start(server)
    for step in range(1, round(_TRIAL_S * 4) + 1):
        while (left_s := step / 4 - group.time_s) > 1e-6 and messages < _TRIAL_MESSAGES:
            for output in group.wait(left_s):
                messages += 1
                if isinstance(output, Envelope):
                    group.send(output)
                elif isinstance(output, CommandApplied):
                    applied.add(output.server)
            if len(applied) == len(servers):
                return True
        for server in servers:
            group.write(server, Command("x=1"))
    return False
