"""Collect the times of the lines of a log, and complete those without a zone, a date or a year.

The time of the program wins over the time of its wrapper. A line with both shows how their clocks differ.
So the more complete one can supply what the other one lacks, also for the lines that have only one.
"""

from array import array
from calendar import isleap
from collections import Counter
from collections.abc import Iterator, Mapping
from datetime import UTC, date, datetime
from itertools import compress
from operator import attrgetter
from statistics import median_high
from typing import NamedTuple

from raftviz.core.sim.units import US_PER_MS, US_PER_S
from raftviz.extras.report.observations import Writer
from raftviz.extras.report.times.log_times import (
    DAY_US,
    HOUR_US,
    LEAP_YEAR,
    MINUTE_US,
    Stamp,
    TimeKind,
    day_of,
    start_of,
)

# The flags of a row
TOLD = 1
"""The pattern recognizes the line."""
BEGINS = 2
ENDS = 4
BOUNDARY = 8
STRONG = 16
"""The time is from the main clock of the log."""
WEAK = 32
"""The time is from another clock. It counts only if it fits between the times of its neighbors."""
TIMED = 64
"""The time is known."""
_STATE = 128

_EVENTS = {"start": BEGINS, "boundary": BOUNDARY, "stop": ENDS, "panic": ENDS, "lost-data": ENDS}

_RANKS: dict[TimeKind, int] = {"relative": 0, "time of day": 1, "day without year": 2, "date": 3}

_ZONE_STEP_US = 15 * MINUTE_US
_DELAY_US = 2 * MINUTE_US
"""If the times of a program and of its wrapper differ by more than this and a zone, they are unrelated."""

_WIDEST_ZONES_US = 26 * HOUR_US
_FAR_US = 3_650 * DAY_US
"""A time that is this far from most others is from a clock that was not set."""

_STEP = 20_000


class _Clock(NamedTuple):
    """A way in which lines have their time."""

    kind: TimeKind
    has_zone: bool
    is_own: bool

    @property
    def rank(self) -> tuple[int, bool, bool]:
        """The higher the rank, the better the time."""
        return _RANKS.get(self.kind, -1), self.has_zone, self.is_own


_NO_CLOCK = _Clock("none", has_zone=False, is_own=False)


class LineTimes:
    """One row for each recognized line, and for some other lines with a time."""

    def __init__(self) -> None:
        self.lines = array("Q")
        self.writers = array("L")
        self.times_us = array("q")
        self.precisions_us = array("L")
        self.flags = bytearray()
        self.servers = array("L")
        """If a line names a server and its state, a number for this name. Otherwise 0."""
        self.terms = array("q")
        """The term in the line, or -1."""
        self.writer_numbers: dict[Writer, int] = {}
        self.kind: TimeKind = "none"
        self.precision_us = 0
        self.utc_offset_us: int | None = None
        self._clocks = bytearray()
        self._has_both = bytearray()
        """Whether the wrapper of the line itself completes its time."""
        self._clock_numbers: dict[tuple[TimeKind, bool, bool], int] = {_NO_CLOCK: 0}
        self._known = [_NO_CLOCK]
        self._pids: set[int] = set()
        self._server_numbers: dict[str, int] = {}
        self._shifts: dict[int, tuple[int, tuple[int, int]]] = {}
        """For some rows: a clock, how far a better clock is ahead of it from there on, and that clock."""
        self._last_shifts: dict[tuple[int, int], tuple[int, int]] = {}

    def __len__(self) -> int:
        return len(self.lines)

    def add(
        self,
        line: int,
        writer: Writer,
        own: Stamp | None,
        outer: Stamp | None,
        facts: Mapping[str, str] | None,
    ) -> int:
        """Add a line with the time of its program and that of its wrapper. Return its row."""
        row, number = (
            len(self.lines),
            self.writer_numbers.setdefault(writer, len(self.writer_numbers)),
        )
        stamp, flags, server, term = own or outer, 0, 0, -1
        clock = self._clock(stamp, is_own=own is not None) if stamp else 0
        self._has_both.append(bool(own and outer and self._compare(row, number, own, outer)))
        if facts is not None:
            flags |= TOLD | _EVENTS.get(facts.get("event", ""), 0)
            if "role" in facts or "term" in facts:
                flags |= _STATE
                name = facts.get("server") or facts.get("id") or facts.get("address")
                if name:
                    server = self._server_numbers.setdefault(name, len(self._server_numbers) + 1)
                text = facts.get("term", "")
                term = int(text) if text.isdecimal() and len(text) < 18 else -1
        if writer.pid:
            self._pids.add(number)
        self.lines.append(line)
        self.writers.append(number)
        self.times_us.append(stamp.time_us if stamp else 0)
        self.precisions_us.append(min(stamp.precision_us, MINUTE_US) if stamp else 0)
        self._clocks.append(clock)
        self.flags.append(flags)
        self.servers.append(server)
        self.terms.append(term)
        return row

    def _clock(self, stamp: Stamp, *, is_own: bool) -> int:
        clock = stamp.kind, stamp.utc_offset_us is not None, is_own
        number = self._clock_numbers.get(clock)
        if number is None:
            self._known.append(_Clock(*clock))
            number = self._clock_numbers[self._known[-1]] = len(self._known) - 1
            if (is_own or len(self._known) == 2) and self.utc_offset_us is None:
                self.utc_offset_us = stamp.utc_offset_us
        return number

    def _compare(self, row: int, writer: int, own: Stamp, outer: Stamp) -> bool:
        """Note how the two clocks of a line differ. Return whether the wrapper completes the time."""
        if "relative" in (own.kind, outer.kind):
            return False
        worse, better = self._clock(own, is_own=True), self._clock(outer, is_own=False)
        ahead_us = outer.time_us - own.time_us
        shift_us = round(ahead_us / _ZONE_STEP_US) * _ZONE_STEP_US
        if abs(ahead_us - shift_us) > _DELAY_US or (
            own.kind == outer.kind == "date" and abs(shift_us) > _WIDEST_ZONES_US
        ):
            return False
        is_own_better = self._known[worse].rank > self._known[better].rank
        if is_own_better:
            worse, better, shift_us = better, worse, -shift_us
        elif self.utc_offset_us is None and outer.utc_offset_us is not None:
            is_dated = own.kind == "date" and own.utc_offset_us is None
            self.utc_offset_us = -shift_us if is_dated else outer.utc_offset_us
        if self._last_shifts.get((writer, worse)) != (shift_us, better):
            self._last_shifts[writer, worse] = shift_us, better
            self._shifts[row] = worse, (shift_us, better)
        return not is_own_better

    def first_times(self) -> Iterator[tuple[tuple[int, int], int, int]]:
        """Yield the times as the lines have them, each with its writer and clock, and its precision."""
        rows = zip(self.writers, self._clocks, self.times_us, self.precisions_us, strict=True)
        for writer, clock, time_us, precision_us in rows:
            if clock:
                yield (writer, clock), time_us, precision_us

    def kind_of(self, clock: int) -> TimeKind:
        """Return what the times of a clock contain."""
        return self._known[clock].kind

    def is_local(self, row: int) -> bool:
        """Return whether a row has a local time without a zone."""
        clock = self._known[self._clocks[row]]
        return clock.kind not in ("relative", "none") and not clock.has_zone

    def zones(self) -> set[bool]:
        """Return whether the reliable times of day have a zone: True, False, both or neither."""
        used = set(compress(self._clocks, (flags & STRONG for flags in self.flags)))
        return {
            self._known[format_number].has_zone
            for format_number in used
            if self._known[format_number].kind != "relative"
        }

    def other_precisions(self) -> Iterator[tuple[int, int]]:
        """Yield the recognized lines whose times show other digits than most, with their precisions."""
        usual_us = max(self.precision_us, US_PER_MS)
        for line, precision_us, flags in zip(
            self.lines, self.precisions_us, self.flags, strict=True
        ):
            if flags & TIMED and flags & TOLD and max(precision_us, US_PER_MS) != usual_us:
                yield line, precision_us

    def untimed_states(self) -> list[int]:
        """Return the lines that show the state of a server at an unknown time."""
        untimed = (row for row, flags in enumerate(self.flags) if not flags & TIMED)
        return [self.lines[row] for row in untimed if self.shows_state(row)]

    def shows_state(self, row: int) -> bool:
        """Return whether a line shows the role or the term of a server."""
        return bool(self.flags[row] & _STATE)

    def has_pid(self, row: int) -> bool:
        """Return whether the wrapper of a row names the process."""
        return self.writers[row] in self._pids

    def complete(self, order: range) -> Iterator[None]:
        """Bring all times to the main clock, and set their flags. ``order`` has the oldest row first."""
        written = bytes(self._clocks)
        self._shift()
        yield
        counts = Counter(zip(written, self._clocks, strict=True))
        own = [
            self._known[clock]
            for (first, clock), _ in counts.most_common()
            if self._known[first].is_own
        ]
        used = (self._known[clock] for _, clock in counts)
        has_own = bool(own)
        main = own[0] if own else max(used, key=attrgetter("rank"), default=_NO_CLOCK)
        self.kind = main.kind
        yield from self._unwrap(order, written, main, has_own=has_own)
        self._forget_far_times()
        self._find_precision()

    def _shift(self) -> None:
        """Move the times of worse clocks to better ones, as far as some lines have both."""
        current: dict[object, tuple[int, int]] = {}
        for row, (clock, shift) in reversed(self._shifts.items()):
            current[clock] = current[self.writers[row], clock] = shift
        for row in range(len(self) if current else 0):
            writer, clock = self.writers[row], self._clocks[row]
            if row in self._shifts:
                format_number, shift = self._shifts[row]
                current[format_number] = current[writer, format_number] = shift
            if found := current.get((writer, clock)) or current.get(clock):
                self.times_us[row] += found[0]
                self._clocks[row] = found[1]

    def _unwrap(
        self, order: range, written: bytes, main: _Clock, *, has_own: bool
    ) -> Iterator[None]:
        """Add the days and years that times lack, and decide which times are reliable."""
        times, known = self.times_us, self._known
        last_us = self._first_time(order, main)
        for count, row in enumerate(order):
            clock, first = known[self._clocks[row]], known[written[row]]
            if clock.kind == "none" or (clock.kind == "relative") != (main.kind == "relative"):
                continue
            if clock.kind == "day without year" and main.kind != "time of day":
                times[row] = _in_nearest_year(times[row], last_us)
            elif clock.kind != main.kind != "date" or (
                first.kind == "time of day" and not self._has_both[row]
            ):
                times[row] = last_us + (times[row] - last_us + 6 * HOUR_US) % DAY_US - 6 * HOUR_US
            elif first.kind == "day without year" != clock.kind and not self._has_both[row]:
                # Its shift can be that of a line on the other side of New Year.
                times[row] = (
                    last_us + (times[row] - last_us + _YEAR_US // 2) % _YEAR_US - _YEAR_US // 2
                )
            is_strong = first.is_own if has_own else clock.kind == main.kind
            self.flags[row] |= TIMED | (STRONG if is_strong else WEAK)
            last_us = times[row] if is_strong else last_us
            if count % _STEP == 0:
                yield

    def _first_time(self, order: range, main: _Clock) -> int:
        """Return the first time of the main clock. Without a year, it is in the last twelve months."""
        rows = (row for row in order if self._known[self._clocks[row]].kind == main.kind)
        time_us = next((self.times_us[row] for row in rows), 0)
        if main.kind != "day without year":
            return time_us
        now = datetime.now(UTC)
        has_leap_day = any(time_us // DAY_US == _LEAP_DAY_US // DAY_US for time_us in self.times_us)
        years = (year for year in range(now.year + 1, 0, -1) if isleap(year) or not has_leap_day)
        moved = (in_year(time_us, year) for year in years)
        return next(moved_us for moved_us in moved if moved_us < start_of(now.date()) + 3 * DAY_US)

    def _forget_far_times(self) -> None:
        times = array("q", compress(self.times_us, (flags & TIMED for flags in self.flags)))
        if self.kind == "date" and times and max(times) - min(times) > _FAR_US:
            usual_us = median_high([time for time in times if time > _FAR_US] or times)
            for row, time_us in enumerate(self.times_us):
                if abs(time_us - usual_us) > _FAR_US:
                    self.flags[row] &= ~(TIMED | STRONG | WEAK)

    def _find_precision(self) -> None:
        """Find the precision of most times. Some programs leave out the zeros at the end of a fraction."""
        counts = Counter(
            precision_us
            for precision_us, flags in zip(self.precisions_us, self.flags, strict=True)
            if flags & STRONG and flags & TOLD
        )
        coarser = 0
        for precision_us in sorted(counts, reverse=True):
            coarser += counts[precision_us]
            if precision_us >= US_PER_S or coarser * 5 > counts.total():
                self.precision_us = precision_us
                return


_YEAR_US = 366 * DAY_US
"""The length of the year in which times without a year are read."""

_LEAP_DAY_US = start_of(date(LEAP_YEAR, 2, 29))


def in_year(time_us: int, year: int) -> int:
    """Move a time without a year to a year."""
    day = day_of(time_us)
    is_missing = (day.month, day.day) == (2, 29) and not isleap(year)
    moved = date(year, 3, 1) if is_missing else day.replace(year=year)
    return start_of(moved) + time_us % DAY_US


def _in_nearest_year(time_us: int, near_us: int) -> int:
    """Give a time the year in which it is soon after another time, or a little before."""
    year = day_of(near_us).year
    moved = (in_year(time_us, near_year) for near_year in range(year - 1, year + 2))
    return next(moved_us for moved_us in moved if moved_us > near_us - 120 * DAY_US)
