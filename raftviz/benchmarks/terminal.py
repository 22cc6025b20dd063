"""Measure how long the terminal's commands take from their start to their end."""

import os
import statistics
import subprocess
from collections.abc import Iterator

from raftviz.benchmarks.workload import Figures, seconds
from raftviz.system.platforms.python_command import python_command

_REPEATS = 9

_BASELINE = "python -c pass"

_COMMANDS = {
    _BASELINE: ("-c", "pass"),
    "--help": ("-m", "raftviz", "--help"),
    "run split-vote": ("-m", "raftviz", "run", "split-vote"),
}


def measure() -> Figures:
    """Return the median seconds of each command. They take turns, and the first round doesn't count."""
    rounds = [[*map(_seconds, _COMMANDS.values())] for _ in range(_REPEATS + 1)]
    return dict(zip(_COMMANDS, map(statistics.median, zip(*rounds[1:], strict=True)), strict=True))


def _seconds(arguments: tuple[str, ...]) -> float:
    # Allow Python to store compiled modules, as in a normal start.
    environment = {**os.environ, "PYTHONDONTWRITEBYTECODE": ""}
    command = python_command(*arguments)
    return seconds(
        lambda: subprocess.run(command, check=True, env=environment, stdout=subprocess.DEVNULL)
    )


def lines(figures: Figures) -> Iterator[str]:
    """Yield a line for each command."""
    for name in [*_COMMANDS][1:]:
        ratio = figures[name] / figures[_BASELINE]
        yield f"terminal: “raftviz {name}” takes {figures[name]:.2f} seconds, or {ratio:.1f} times “{_BASELINE}”"
