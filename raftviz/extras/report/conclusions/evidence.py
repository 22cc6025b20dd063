"""Statements with the lines that support them, and durations with their limits.

A statement cannot be created without a basis and a line. A duration cannot be empty or negative.
"""

from collections.abc import Iterable
from typing import Literal, NamedTuple

import attrs

from raftviz.extras.report.cluster_log import ClusterLog

Basis = Literal["seen", "concluded", "guess"]
"""A line says it; it follows from lines in every correct Raft; or it is only probable."""


class CitedLine(NamedTuple):
    """A line of a log: where it is, which server wrote it, and when."""

    file: str
    line: int
    server: int
    time_us: int
    is_timed: bool = True
    """Whether the time could be read. Otherwise, ``time_us`` only gives the order of the lines."""
    is_certain: bool = True
    """Whether the meaning of the line is certain."""

    def is_same(self, other: "CitedLine | None") -> bool:
        """Return whether another evidence is the same line."""
        return other is not None and (self.file, self.line) == (other.file, other.line)


def time_of(line: CitedLine) -> int:
    """Return the place of a line in the order of time."""
    return line.time_us


def basis_of(lines: Iterable[CitedLine], basis: Basis) -> Basis:
    """Return the basis of a statement. What rests on an uncertain line is a guess."""
    return basis if all(line.is_certain for line in lines) else "guess"


def _distinct(lines: Iterable[CitedLine | None]) -> tuple[CitedLine, ...]:
    return tuple(
        {(evidence.file, evidence.line): evidence for evidence in lines if evidence}.values()
    )


@attrs.frozen
class Statement:
    """Sentences of the report. The first line gives their time."""

    text: str
    _basis: Basis
    lines: tuple[CitedLine, ...] = attrs.field(
        converter=_distinct, validator=attrs.validators.min_len(1)
    )
    server: int = 0
    """The server that the statement is about, or 0."""
    is_violation: bool = False

    @property
    def basis(self) -> Basis:
        """How the statement follows from its lines."""
        return basis_of(self.lines, self._basis)

    @property
    def time_us(self) -> int:
        """The place of the statement in the order of time."""
        return self.lines[0].time_us


@attrs.frozen
class Interval:
    """The limits of a duration in µs. If there is no upper limit, ``max_us`` is None."""

    min_us: int = 0
    max_us: int | None = None

    def __attrs_post_init__(self) -> None:
        if self.min_us < 0 or (self.max_us is not None and self.max_us < self.min_us):
            raise ValueError(f"no duration is between {self.min_us} and {self.max_us}")


def line_at(log: ClusterLog, line: CitedLine, time_us: int) -> CitedLine:
    """Return the line that the same server wrote at another time. That line need not be about Raft."""
    place = log.place_at(line.server, time_us) if time_us != line.time_us else None
    file, number = place or (line.file, line.line)
    return line._replace(file=file, line=number, time_us=time_us)


def jumps_between(log: ClusterLog, first: CitedLine, last: CitedLine) -> list[int]:
    """Return how far the clocks of two lines can have jumped between them, in µs. A jump back is negative."""
    return log.jumps_us({first.server, last.server}, first.time_us, last.time_us)


def time_between(log: ClusterLog, first: CitedLine, last: CitedLine) -> Interval | None:
    """Return the time between two lines, or None if a time is unknown.

    The limits include the precision of the times, and the errors and jumps of the clocks. If the clocks cannot be
    compared, or if the times contradict the order of the lines, there is no upper limit.
    """
    if not (first.is_timed and last.is_timed):
        return None
    clocks_us = 0 if first.server == last.server else log.clock_error_us(first.server, last.server)
    if clocks_us is None:
        return Interval()
    # All durations are whole microseconds, so a time with microseconds is exact.
    error_us = clocks_us + (log.precision_us if log.precision_us > 1 else 0)
    span_us = last.time_us - first.time_us
    jumps_us = jumps_between(log, first, last)
    shortest_us, longest_us = span_us - error_us - max([0, *jumps_us]), span_us + error_us
    # The lines show only the least by which a clock went back.
    is_limited = longest_us >= 0 and all(jump_us > 0 for jump_us in jumps_us)
    return Interval(max(0, shortest_us), longest_us if is_limited else None)
