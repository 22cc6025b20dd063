"""Read a log file line by line: remove prefixes of other programs, and apply a pattern."""

import re
from array import array
from collections.abc import Generator, Iterator, Sequence
from itertools import islice
from typing import IO

import attrs

from raftviz.imports.log_pattern import LogPattern, SlowPatternError, read_time, shipped_patterns
from raftviz.imports.log_source import LogSource
from raftviz.imports.observations import Observations
from raftviz.imports.shiviz_log import shiviz_events
from raftviz.scenario.errors import ScriptError
from raftviz.sim.units import US_PER_S

_COLORS = re.compile(rb"\x1b\[[\d;]*m")

_PREFIXES = tuple(
    re.compile(prefix, re.VERBOSE)
    for prefix in (
        # docker compose logs
        rb"(?P<writer>[\w.-]+)\ +\|\ (?:(?P<time>\d{4}-\d\d-\d\dT\S+Z)\ )?",
        # kubectl logs --prefix
        rb"\[pod/(?P<writer>[^/\]]+)/[^\]]+\]\ (?:(?P<time>\d{4}-\d\d-\d\dT\S+Z)\ )?",
        # journalctl, syslog
        rb"""(?:<\d+>)?(?P<time>[A-Z][a-z]{2}\ [\d\ ]\d\ \d\d:\d\d:\d\d(?:\.\d+)?|\d{4}-\d\d-\d\dT[\d:.]+[+-]\d\d:?\d\d)
        \ (?P<writer>[\w.-]+)\ [\w./@-]+(?:\[\d+\])?:\ """,
        # syslog (RFC 5424)
        rb"<\d+>1\ (?P<time>\S+)\ (?P<writer>\S+)\ \S+\ \S+\ \S+\ (?:-|\[.*?\])\ ",
    )
)
"""What other programs write before each line of a log."""

_SAMPLE = 1 << 16
"""The number of bytes that show which prefix the lines of a log have."""

_ENOUGH = 50
"""After this number of recognized lines, it is clear which pattern fits a file."""

_CLOCK = re.compile(rb"\d\d:\d\d:\d\d([.,]\d)?")
"""A time of day. Some programs write it without a fraction of a second."""

_AT_A_TIME = 2_000
"""The number of lines that are searched together, which is faster than one by one."""

_FEW = 10


class UnknownLogError(ScriptError):
    """No pattern recognizes a line of a log."""

    def __init__(self, name: str) -> None:
        super().__init__(f"{name} contains no line about Raft that raftviz recognizes")


@attrs.define
class LogFile:
    """The relevant lines of a log file."""

    source: LogSource
    pattern: LogPattern
    observations: Observations = attrs.Factory(Observations)
    alive: "dict[str, array[int]]" = attrs.Factory(dict)
    """For each writer, the times in µs at which it wrote lines."""
    line_count: int = 0
    recognized: int = 0
    in_seconds: int = 0
    """The number of recognized lines whose time has no fraction of a second."""
    size: int = 0
    """The number of bytes that have been read. For a growing file, reading continues there."""

    @property
    def precision_us(self) -> int:
        """How much later than its time a line can have been written."""
        return US_PER_S if 2 * self.in_seconds > self.recognized else 0

    @property
    def span_us(self) -> tuple[int, int]:
        """The times of the first and of the last line."""
        ends = [end for times in self.alive.values() for end in (times[0], times[-1])]
        return min(ends, default=0), max(ends, default=0)

    def error(self, message: str, line: int = 0) -> ScriptError:
        """Return an error that names the file and the line."""
        return ScriptError(f"{self.source.name}{f', line {line}' if line else ''}: {message}")


def prefix_of(sample: bytes) -> re.Pattern[bytes] | None:
    """Return the prefix that most lines of a log have, or None."""
    lines = [line for line in _COLORS.sub(b"", sample).splitlines() if line.strip()]
    for prefix in _PREFIXES:
        if 2 * sum(prefix.match(line) is not None for line in lines) > len(lines):
            return prefix
    return None


_Line = tuple[str, bytes, bytes]
"""The writer of a line, the time in its prefix, and its text."""


def _lines(log: IO[bytes]) -> Iterator[_Line]:
    """Yield the lines of a log without the prefixes of other programs."""
    sample = log.read(_SAMPLE)
    log.seek(0)
    return _events(log) if is_shiviz(sample) else _plain_lines(log, prefix_of(sample))


def is_shiviz(sample: bytes) -> bool:
    """Return whether a log is one for ShiViz, according to its beginning."""
    try:
        return next(shiviz_events(sample.decode("utf-8", "replace")), None) is not None
    except TimeoutError:
        return False


def _events(log: IO[bytes]) -> Iterator[_Line]:
    """Yield the texts of the events in a log for ShiViz. The other lines are empty."""
    line = 1
    try:
        for event in shiviz_events(log.read().decode("utf-8", "replace")):
            time = f"{event.time_us / US_PER_S}".encode()
            while line < event.line:
                yield event.host, time, b""
                line += 1
            yield event.host, time, event.text.encode()
            line += 1
    except TimeoutError:
        raise ScriptError(
            "the expression in the first line of this log for ShiViz needs too long. Simplify it."
        ) from None


def _plain_lines(log: IO[bytes], prefix: re.Pattern[bytes] | None) -> Iterator[_Line]:
    writer, time, writers = "", b"", {b"": ""}
    for line in log:
        if b"\x1b" in line:
            line = _COLORS.sub(b"", line)  # noqa: PLW2901 - the rest needs only the plain text
        if prefix is not None and (found := prefix.match(line)):
            name, time = found["writer"], found["time"] or b""
            if name not in writers:
                writers[name] = name.decode("utf-8", "replace")
            writer = writers[name]
            line = line[found.end() :]  # noqa: PLW2901
        yield writer, time, line


def possible_patterns(source: LogSource) -> list[LogPattern]:
    """Return the shipped patterns that can fit a log. The one for ShiViz would recognize all lines."""
    with source.open() as log:
        has_events = is_shiviz(log.read(_SAMPLE))
    return [one for one in shipped_patterns() if (one.name == "shiviz") == has_events]


def find_pattern(source: LogSource) -> Generator[None, None, LogPattern]:
    """Return the shipped pattern that recognizes the most lines at the beginning of a log.

    Work in small steps, because a large log can begin with many lines that are not about Raft. Raises
    UnknownLogError if no pattern recognizes a line.
    """
    patterns = possible_patterns(source)
    counts = dict.fromkeys((pattern.name for pattern in patterns), 0)
    with source.open() as log:
        lines = _lines(log)
        while max(counts.values()) < _ENOUGH and (batch := list(islice(lines, _ENOUGH))):
            for pattern in patterns:
                counts[pattern.name] += sum(
                    1 for _ in pattern.facts_in([line for *_, line in batch])
                )
            yield
    best = max(patterns, key=lambda pattern: counts[pattern.name])
    if not counts[best.name]:
        raise UnknownLogError(source.name)
    return best


def read_log(source: LogSource, pattern: LogPattern) -> Iterator[LogFile]:
    """Read a log. Regularly yield the part that has been read so far, to show the progress."""
    found = LogFile(source, pattern)
    with source.open() as log:
        lines = _lines(log)
        reader = _LineReader(found)
        # Expressions of users can be slow. So search only a few lines before the window can respond again.
        count = _AT_A_TIME if pattern.limit_s is None else _FEW
        while batch := list(islice(lines, count)):
            reader.read(batch)
            yield found
    yield found


class _LineReader:
    """Adds the lines of a log to a ``LogFile``."""

    def __init__(self, file: LogFile) -> None:
        self._file = file
        self._last_us = 0
        self._untimed = 0
        """The number of the last observations whose time is not known yet."""

    def read(self, batch: Sequence[_Line]) -> None:
        """Read lines. Each one has the name and the time in its prefix, and its text."""
        file = self._file
        texts = [text for _, _, text in batch]
        try:
            told = dict(file.pattern.facts_in(texts))
            times = file.pattern.times_us(texts)
        except SlowPatternError as error:
            message = f"the expression “{error}” needs too long for this line. Simplify it."
            raise file.error(message, file.line_count + error.at + 1) from error
        for at, (writer, outer, _) in enumerate(batch):
            number, now = file.line_count + at + 1, times[at]
            if now is None:
                now = read_time(outer) if outer else number if file.pattern.time is None else None
            if now is not None:
                if now % US_PER_S == 0 and (clock := _CLOCK.search(texts[at])) and not clock[1]:
                    file.in_seconds += at in told
                    if now < self._last_us < now + US_PER_S:  # the line before was more precise
                        now = self._last_us
                self._note_time(writer, now)
            for facts in told.get(at, ()):
                file.observations.add(self._last_us, number, writer, facts)
                self._untimed += now is None
        file.recognized += len(told)
        file.line_count += len(batch)
        file.size += sum(map(len, texts))

    def _note_time(self, writer: str, now: int) -> None:
        if self._untimed:
            # Programs write their first lines without a time. These lines belong to the next ones.
            self._file.observations.set_last_times(self._untimed, now)
            self._untimed = 0
        self._last_us = now
        alive = self._file.alive.get(writer)
        if alive is None:
            alive = self._file.alive[writer] = array("q")
        if not alive or now - alive[-1] >= _MOMENT_US:
            alive.append(now)


_MOMENT_US = 1_000
"""The time between two lines that counts as the same moment."""


def quoted_lines(file: LogFile) -> dict[int, str]:
    """Return the text of all lines that the pattern recognized, by their numbers.

    They are read again, because the text of a large log would need too much memory.
    """
    wanted = file.observations.numbers()
    with file.source.open() as log:
        return {
            number: line.decode("utf-8", "replace").strip()
            for number, (_, _, line) in enumerate(_lines(log), 1)
            if number in wanted
        }


def some_lines(source: LogSource, first: int, count: int) -> list[bytes]:
    """Return the text of some lines, without the prefixes of other programs. The first line is line 0."""
    with source.open() as log:
        return [line for _, _, line in islice(_lines(log), first, first + count)]
