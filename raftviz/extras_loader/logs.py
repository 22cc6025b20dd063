"""The entries for code that opens files. The windows of the extras import this code, so none is named here."""

from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from raftviz.system.input_copy import InputName

if TYPE_CHECKING:
    from raftviz.extras.report.log_files import LogOpening as LogOpening

# Other modules use this type in annotations. Imports inside functions make the window open faster.
# ruff: noqa: PLC0414, PLC0415


def log_opening(
    names: Sequence[InputName], pattern: Path | None = None, *, has_events: bool = False
) -> "LogOpening":
    """Prepare to read logs, perhaps with a pattern file. Raises UnreadableError."""
    from raftviz.extras.report.log_files import LogOpening, read_pattern

    return LogOpening(names, read_pattern(pattern), has_events=has_events)
