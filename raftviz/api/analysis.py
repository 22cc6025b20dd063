"""``raftviz.analyze``: answers about given logs."""

import os
from collections.abc import Iterable
from operator import index
from pathlib import Path
from typing import Any

from raftviz.api.errors import Error, as_error
from raftviz.core.analysis.answers import answers_about
from raftviz.core.sim.units import NEVER
from raftviz.files.position_files import given_position
from raftviz.system.generators import result_of
from raftviz.system.input_errors import ScriptError


def analyze(
    logs: str | os.PathLike[str] | Iterable[Iterable[int]],
    down: str | Iterable[str] = (),
    max_term: int | None = None,
) -> dict[str, Any]:
    """Return what ``raftviz analyze --json`` prints: whether logs can occur, who can win, and what can be lost.

    ``logs`` is a text such as "1,2 | 1 | -", the path of a file with such a text, or a list of lists of terms.
    """
    if max_term is not None and (type(max_term) is not int or max_term < 0):
        raise Error(f"max_term must be a whole number (0 or more), not {max_term!r}")
    try:
        names = [down] if isinstance(down, str) else [*map(str, down)]
        source = _source(logs)
    except TypeError:
        raise Error(
            'expected logs such as "1,2 | 1 | -" or [[1, 2], [1], []], and down=["S1"]'
        ) from None
    with as_error(ScriptError, OSError, has_lines=True):
        position = given_position(source, names)
    return result_of(answers_about(position, NEVER if max_term is None else max_term)).as_json()


def _source(logs: str | os.PathLike[str] | Iterable[Iterable[int]]) -> str | Path:
    if isinstance(logs, str):
        return logs
    if isinstance(logs, os.PathLike):
        return Path(logs)
    rows = (" ".join(f"t{index(term)}" for term in log) or "-" for log in logs)
    return "\n".join(f"S{server}: {row}" for server, row in enumerate(rows, 1))
