"""Open a run for a Python program, as the command ``raftviz run`` does."""

import warnings
from collections.abc import Sequence
from pathlib import Path

from raftviz.api.arguments import FileName, file_name, number_of
from raftviz.api.errors import as_error
from raftviz.cli.run_source import RunSource
from raftviz.cli.runs import session_of
from raftviz.core.session.session import Session
from raftviz.files.scenario_files import UnreadableError


def open_run(
    paths: Sequence[FileName],
    seed: int | None,
    branch: str | None,
    step: int | None,
    pattern: FileName | None,
) -> Session:
    """Return the session of a run. ``raftviz.open`` describes the arguments. Raises Error."""
    with as_error(UnreadableError):
        source = RunSource.of(
            [*map(file_name, paths)],
            None if pattern is None else Path(file_name(pattern)),
            None if step is None else number_of("step", step, 1, 1_000_000),
        )
        chosen = None if seed is None else number_of("seed", seed, 0, 2**63)
        return session_of(source, chosen, branch, lambda text: warnings.warn(text, stacklevel=5))
