"""Read a log file with a pattern, and find the pattern that fits a file."""

import re
from array import array
from bisect import bisect_left
from collections import Counter
from collections.abc import Generator, Iterable, Iterator, Mapping, Sequence
from itertools import chain, islice
from typing import IO, NamedTuple

import attrs

from raftviz.extras.report.observations import Observations, Writer
from raftviz.extras.report.patterns.known_programs import KnownProgram, known_program
from raftviz.extras.report.patterns.log_pattern import (
    LogPattern,
    SlowPatternError,
    shipped_patterns,
)
from raftviz.extras.report.patterns.required_texts import texts_of
from raftviz.extras.report.reading.file_notes import FileNote, file_note
from raftviz.extras.report.reading.line_matching import ReadLine, facts_of, plain_text, read_lines
from raftviz.extras.report.reading.log_blocks import blocks_of
from raftviz.extras.report.reading.log_levels import has_level, more_detailed_than
from raftviz.extras.report.reading.log_lines import LogLines, RawLine
from raftviz.extras.report.reading.log_source import LogSource
from raftviz.extras.report.reading.shiviz_log import is_shiviz
from raftviz.extras.report.reading.unknown_lines import UnknownLines
from raftviz.extras.report.times.line_order import CLOCK_WENT_BACK, ClockJump, LineOrder
from raftviz.extras.report.times.line_times import TIMED, LineTimes, in_year
from raftviz.extras.report.times.log_times import DAY_US, HOUR_US, Stamp, TimeKind, day_of
from raftviz.extras.report.times.zone_names import ZONE_HOURS, hours_by_season
from raftviz.system.input_errors import ScriptError

NO_TIMES = (
    "raftviz can't read the timestamps in {file}, so it knows the order of the lines but not how long "
    "anything took."
)

SOME_TIMES = (
    "raftviz can't use the timestamp on line {line} of {file}. Raft lines without a usable timestamp: "
    "{count:,}."
)

UNKNOWN_ZONE = "{file} uses several time zones, and raftviz doesn't know which one “{zone}” is."

_TEST_STARTS = (b"=== RUN ", b"Test (", b"Test: ")
"""How `go test` and the tests of the labs of MIT announce a test. Each test has its own cluster."""

_GO_PANIC = b"panic: "
"""All programs in Go can end with such a line, so it does not show the program."""

_BOUNDARY = {"event": "boundary"}

_ENOUGH = 50
"""After this number of recognized lines, it is clear which pattern fits a file."""

_FAR_ENOUGH = 4_000_000
"""After this number of bytes, a few recognized lines also make it clear."""

_MOST_SAMPLED = 500
"""If no line is recognized, this number of lines shows which program wrote a log."""

_MOST_QUOTED = 4_000_000
"""The number of bytes of recognized lines that are kept, so that most logs are read only once."""

_MOST_WRITERS = 1_000
"""Other lines than those about Raft do not add more writers than this."""

_MOST_SIGNS = 100_000
"""After this number of other lines with a time, only a sample of them counts as signs of life."""

_LINES_WITH_LEVEL = 10_000
"""This number of lines at the beginning shows the level of a log."""


class UnknownLogError(ScriptError):
    """No pattern recognizes a line of a log."""

    def __init__(
        self, name: str, causes: Sequence[str] = (), program: KnownProgram | None = None
    ) -> None:
        super().__init__(f"{name} has no lines about Raft that raftviz recognizes")
        self.causes = causes
        """Sentences about text that could not be read."""
        self.program = program
        """The known program that wrote the log."""


_OMISSION = re.compile(
    r"\W{0,9}(?:\.\.\.|…|```|\b(?:snip|omitted|truncated|skipped)\b)[^\n]{0,60}\s*".encode(),
    re.IGNORECASE,
)

_PROSE = re.compile(rb"[^\s{]")
"""Indented lines and JSON are output of the program."""


class SignsOfLife(NamedTuple):
    """The known times at which a writer wrote lines, in ascending order, and the numbers of these lines."""

    times_us: "array[int]"
    lines: "array[int]"


@attrs.define
class LogFile:
    """The relevant lines of a log file."""

    source: LogSource
    pattern: LogPattern
    observations: Observations = attrs.Factory(Observations)
    alive: dict[tuple[Writer, int], SignsOfLife] = attrs.Factory(dict)
    """For each writer and section. In a large file, these are only a sample of the lines."""
    boundaries: frozenset[int] = frozenset()
    """The sections that begin with a line that announces another test or cluster."""
    time_kind: TimeKind = "none"
    precision_us: int = 0
    """How much later than its time a line can have been written."""
    other_lines: "array[int]" = attrs.Factory(lambda: array("Q"))
    """The recognized lines whose times have another precision, in ascending order."""
    other_precisions_us: "array[int]" = attrs.Factory(lambda: array("L"))
    zones: frozenset[bool] = frozenset()
    """Whether the times of day have a zone. A file can contain times of both kinds."""
    zone_names: set[tuple[bool, str]] = attrs.Factory(set)
    """The zones in the lines, each with whether the program wrote it, and not a wrapper."""
    utc_offset_us: int | None = None
    """The zone of the first line, if the log shows it. Then the times are in UTC."""
    jumps: list[ClockJump] = attrs.Factory(list)
    is_reversed: bool = False
    """Whether the newest line is first."""
    is_detailed: bool = False
    """Whether some line has a more detailed level than the one that hides elections."""
    omissions: list[int] = attrs.Factory(list)
    """The lines that stand for lines that were left out, such as “...”."""
    prose: "array[int]" = attrs.Factory(lambda: array("Q"))
    """The lines with words but without a time, which a person can have written."""
    notes: list[FileNote | str] = attrs.Factory(list)
    """Sentences about what could not be read, or had to be corrected."""
    quotes: dict[int, bytes] = attrs.Factory(dict)
    """The first recognized lines, by their numbers."""
    unknown: UnknownLines = attrs.Factory(UnknownLines)
    """The lines about Raft that are not recognized. In a large file, these can be only a sample."""
    line_count: int = 0
    recognized: int = 0
    size: int = 0
    """The number of bytes that have been read."""

    @property
    def span_us(self) -> tuple[int, int]:
        """The times of the first and of the last line."""
        ends = [end for times, _ in self.alive.values() for end in (times[0], times[-1])]
        return min(ends, default=0), max(ends, default=0)

    def precision_at(self, line: int) -> int:
        """Return the precision of the time in a recognized line, in µs."""
        at = bisect_left(self.other_lines, line)
        is_other = at < len(self.other_lines) and self.other_lines[at] == line
        return self.other_precisions_us[at] if is_other else self.precision_us

    def is_cut(self, row: int, other: int) -> bool:
        """Return whether a mark for left-out lines, or prose in a log with times, is between two lines."""
        has_prose = bisect_left(self.prose, row) != bisect_left(self.prose, other)
        return self.omits(row, other) or (has_prose and bool(self.alive))

    def omits(self, row: int, other: int) -> bool:
        """Return whether a mark for left-out lines is between two lines."""
        return bisect_left(self.omissions, row) != bisect_left(self.omissions, other)

    def error(self, message: str, line: int = 0) -> ScriptError:
        """Return an error that names the file and the line."""
        return ScriptError(f"{self.source.name}{f', line {line}' if line else ''}: {message}")


def align_days(files: Sequence[LogFile]) -> None:
    """Move logs without a date or a year to the day or year of the others.

    For example, one log can begin before midnight and another one after it.
    """
    kinds = ("date", "day without year", "time of day")
    timed = [file for file in files if file.alive and file.time_kind in kinds]
    timed.sort(key=lambda file: (kinds.index(file.time_kind), file.span_us[0] - file.span_us[1]))
    for file in timed[1:]:
        if file.time_kind == "date":
            continue
        apart_us = (sum(timed[0].span_us) - sum(file.span_us)) // 2
        if file.time_kind == "time of day":
            shift_us = round(apart_us / DAY_US) * DAY_US
        else:
            day = day_of(file.span_us[0])
            year = day.year + round(apart_us / (365.25 * DAY_US))
            shift_us = in_year(file.span_us[0], year) - file.span_us[0]
        if shift_us:
            file.observations.shift(shift_us)
            file.jumps = [jump._replace(time_us=jump.time_us + shift_us) for jump in file.jumps]
            for times, _ in file.alive.values():
                times[:] = array("q", (time + shift_us for time in times))


def zone_meanings(file: LogFile, files: Sequence[LogFile]) -> dict[str, int | None]:
    """Return the hours of the unclear names of zones in a file, as far as the other names decide them.

    None means that the times with this name cannot be compared with the other times of the file.
    """
    others = {name for other in files for _, name in other.zone_names}
    writers = Counter(is_own for is_own, _ in file.zone_names)
    unusable = {
        name: None
        for is_own, name in file.zone_names
        if name.isalpha() and name not in ZONE_HOURS and writers[is_own] > 1
    }
    return {**unusable, **hours_by_season({name for _, name in file.zone_names}, others)}


def possible_patterns(source: LogSource) -> list[LogPattern]:
    """Return the shipped patterns that can fit a log. The one for ShiViz would recognize all lines."""
    with source.open() as log:
        has_events = any(is_shiviz(block.data) for block in islice(blocks_of(log), 1))
    return [pattern for pattern in shipped_patterns() if (pattern.name == "shiviz") == has_events]


def find_pattern(source: LogSource) -> Generator[None, None, LogPattern]:
    """Return the shipped pattern that recognizes the most lines at the beginning of a log.

    Work in small steps, because a large log can begin with many lines that are not about Raft. Raises
    UnknownLogError if no pattern recognizes a line.
    """
    patterns = possible_patterns(source)
    counts = dict.fromkeys((pattern.name for pattern in patterns), 0)
    # A pattern without texts fits most lines of its logs, so the sample is enough for it.
    texts = {text for pattern in patterns for text in texts_of(pattern) if len(text) > 3}
    panics: set[str] = set()
    sample: list[RawLine] = []
    with source.open() as log:
        lines = LogLines(log, texts, at_a_time=_ENOUGH)
        for batch in lines:
            for pattern in patterns:
                for at, (_, (facts, *_)) in facts_of(batch, pattern).items():
                    if facts.get("event") == "panic" and plain_text(batch[at]).startswith(
                        _GO_PANIC
                    ):
                        panics.add(pattern.name)
                    else:
                        counts[pattern.name] += 1
            sample += batch[: _MOST_SAMPLED - len(sample)]
            if max(counts.values()) >= (_ENOUGH if lines.size < _FAR_ENOUGH else 3):
                break
            yield
    best = max(patterns, key=lambda pattern: counts[pattern.name])
    if counts[best.name] and best.trust == "exact":
        return best
    program = known_program(sample, patterns)
    if program and program.pattern.name in panics:
        return program.pattern
    if program or not counts[best.name]:
        raise UnknownLogError(source.name, [*map(str, lines.losses(source.name))], program)
    return best


def read_log(
    source: LogSource, pattern: LogPattern, zones: Mapping[str, int | None] | None = None
) -> Iterator[LogFile]:
    """Read a log. Regularly yield the part that has been read so far. Its times are known only at the end.

    ``zones`` is the result of ``zone_meanings``.
    """
    file = LogFile(source, pattern)
    reader = _LineReader(file, zones or {})
    with source.open() as log:
        lines = _lines_for(log, pattern)
        for batch in lines:
            try:
                reader.add(read_lines(batch, pattern))
            except SlowPatternError as error:
                message = f"the expression “{error}” takes too long on this line. Simplify it."
                raise file.error(message, error.at) from error
            file.line_count, file.size = lines.line_count, lines.size
            yield file
    file.line_count = lines.line_count
    for _ in reader.finish(has_times=not lines.is_shiviz):
        yield file
    file.notes += lines.losses(source.name)
    yield file


def _lines_for(log: IO[bytes], pattern: LogPattern) -> LogLines:
    # Expressions of users can be slow. So match only a few lines before the window can respond again.
    at_a_time = 500 if pattern.limit_s is None else 10
    tests = _TEST_STARTS[:1] if pattern.limit_s is None else _TEST_STARTS
    texts = texts_of(pattern) | {*tests, *pattern.raft_texts}
    return LogLines(log, texts, at_a_time=at_a_time, uses_headings=pattern.trust == "exact")


class _LineReader:
    """Adds the lines of a log to a ``LogFile``."""

    def __init__(self, file: LogFile, zones: Mapping[str, int | None]) -> None:
        self._file, self._zones = file, zones
        self._rows = LineTimes()
        self._rows_of_observations = array("Q")
        self._others = self._quoted = 0
        self._errors: dict[Writer, str] = {}
        """For each writer, the error in its last line about a panic."""
        self._detailed = more_detailed_than(file.pattern.hiding_level)

    def add(self, lines: Iterable[ReadLine]) -> None:
        """Add the next lines."""
        file, rows = self._file, self._rows
        for number, writer, own_time, outer_time, text, told in lines:
            own = self._in_zone(own_time, is_own=True)
            outer = self._in_zone(outer_time, is_own=False)
            self._note_level(number, text)
            if not told and (own or outer or has_level(text)):
                file.unknown.add(number, text, file.pattern)
            if told and not self._is_echo(writer, text, told[-1]):
                row = rows.add(number, writer, own, outer, told[0])
                file.recognized += 1
                if self._quoted < _MOST_QUOTED:
                    file.quotes[number] = text
                    self._quoted += len(text)
                for facts in told:
                    file.observations.add(number, writer, facts)
                    self._rows_of_observations.append(row)
            elif text.startswith(_TEST_STARTS):
                self._rows_of_observations.append(rows.add(number, writer, own, outer, _BOUNDARY))
                file.observations.add(number, writer, _BOUNDARY)
                file.quotes[number] = text
            elif (own or outer) and self._is_sign_of_life(writer):
                rows.add(number, writer, own, outer, None)
            elif not (own or outer) and _OMISSION.fullmatch(text):
                file.omissions.append(number)
            elif not (own or outer) and not writer.host and _PROSE.match(text):
                file.prose.append(number)

    def _note_level(self, number: int, text: bytes) -> None:
        if self._detailed and not self._file.is_detailed and number <= _LINES_WITH_LEVEL:
            self._file.is_detailed = bool(self._detailed.search(text))

    def _is_echo(self, writer: Writer, text: bytes, facts: Mapping[str, str]) -> bool:
        """Return whether Go only repeats the error of a logged panic, as it does before the stack."""
        if facts.get("event") != "panic":
            return False
        error, before = facts.get("error", ""), self._errors.pop(writer, "")
        if text.lstrip().startswith(_GO_PANIC):
            return bool(before) and before in error
        self._errors[writer] = error
        return False

    def _in_zone(self, stamp: Stamp | None, *, is_own: bool) -> Stamp | None:
        """Note the zone of a time, and apply what its name means in this log."""
        if stamp is None or not stamp.zone:
            return stamp
        self._file.zone_names.add((is_own, stamp.zone))
        if stamp.zone not in self._zones:
            return stamp
        if (hours := self._zones[stamp.zone]) is None:
            return None
        offset_us = hours * HOUR_US
        return stamp._replace(time_us=stamp.time_us - offset_us, utc_offset_us=offset_us)

    def _is_sign_of_life(self, writer: Writer) -> bool:
        self._others += 1
        known = self._rows.writer_numbers
        if writer not in known:
            return len(known) < _MOST_WRITERS
        return self._others % (1 + self._others // _MOST_SIGNS) ** 2 == 0

    def _note(self, form: str, **values: float | str) -> None:
        """Add a sentence about the file."""
        self._file.notes.append(file_note(form, self._file.source.name, **values))

    def finish(self, *, has_times: bool) -> Iterator[None]:
        """Set the times, in steps. Without ``has_times``, the times show only the order."""
        file, rows, order = self._file, self._rows, LineOrder(self._rows)
        if has_times:
            yield from order.working()
        file.observations.set_times(
            (
                (rows.times_us[row], bool(rows.flags[row] & TIMED), order.sections[row])
                for row in self._rows_of_observations
            ),
            self._reversed_numbers() if order.is_reversed else range(len(file.observations)),
        )
        yield
        self._find_signs_of_life(order)
        file.time_kind, file.precision_us = rows.kind, rows.precision_us
        file.utc_offset_us, file.is_reversed = rows.utc_offset_us, order.is_reversed
        file.zones = frozenset(rows.zones())
        for line, precision_us in rows.other_precisions():
            file.other_lines.append(line)
            file.other_precisions_us.append(precision_us)
        file.boundaries, file.jumps = frozenset(order.boundaries), order.jumps
        for form, values in order.notes.items():
            self._note(form, **values)
        if unknown := [name for name, hours in self._zones.items() if hours is None]:
            self._note(UNKNOWN_ZONE, zone=min(unknown))
        untimed = rows.untimed_states()
        if file.recognized and not file.alive:
            self._note(NO_TIMES)
        elif untimed and CLOCK_WENT_BACK not in order.notes:
            self._note(SOME_TIMES, count=len(untimed), line=untimed[0])

    def _reversed_numbers(self) -> Sequence[int]:
        """Return the observations from the last line to the first. Those of one line keep their order."""
        rows = self._rows_of_observations
        return array("Q", sorted(range(len(rows)), key=lambda at: -rows[at]))

    def _find_signs_of_life(self, order: LineOrder) -> None:
        rows, writers = self._rows, list(self._rows.writer_numbers)
        for row in range(len(rows))[:: -1 if order.is_reversed else 1]:
            if rows.flags[row] & TIMED:
                key, now = (writers[rows.writers[row]], order.sections[row]), rows.times_us[row]
                if key not in self._file.alive:
                    self._file.alive[key] = SignsOfLife(array("q"), array("Q"))
                times, lines = self._file.alive[key]
                if not times or now > times[-1]:
                    times.append(now)
                    lines.append(rows.lines[row])


def quoted_lines(file: LogFile) -> dict[int, str]:
    """Return the text of all lines that the pattern recognized, by their numbers.

    If there are many, they are read again, because they would need too much memory.
    """
    if len(file.quotes) == file.recognized:
        return {line: text.decode("utf-8", "replace").strip() for line, text in file.quotes.items()}
    wanted = file.observations.numbers()
    with file.source.open() as log:
        return {
            line.number: line.text.decode("utf-8", "replace").strip()
            for batch in _lines_for(log, file.pattern)
            for line in read_lines([line for line in batch if line.number in wanted], file.pattern)
        }


def some_lines(source: LogSource, first: int, count: int) -> list[bytes]:
    """Return the text of some lines, without the wrappers of other programs. The first line is line 0."""
    with source.open() as log:
        lines = chain.from_iterable(LogLines(log, {b""}, at_a_time=count or 1))
        return [plain_text(line) + b"\n" for line in islice(lines, first, first + count)]
