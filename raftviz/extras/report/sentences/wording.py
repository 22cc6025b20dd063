"""Write names, times, durations and lines for the sentences of a report."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from datetime import UTC, datetime, timedelta

from raftviz.core.sim.time_display import clock_text, decimals_of
from raftviz.core.sim.units import US_PER_MS, US_PER_S, ms_words
from raftviz.extras.report.account import ClusterAccount
from raftviz.extras.report.conclusions.evidence import CitedLine, Interval
from raftviz.extras.report.reading.log_file import LogFile
from raftviz.system.word_lists import listed

_HOUR_US = 3_600 * US_PER_S

_DAYS_FROM_H = 100
"""From this number of hours on, a duration is given in days."""

_MOST_LINES = 4
"""The maximum number of lines that are named after a statement."""


def span_text(duration_us: int) -> str:
    """Return a duration for a sentence: “250 ms”, “1.3 s” or “2 min 5 s”."""
    if round(duration_us, -3) < US_PER_S:
        return ms_words(round(duration_us, -3))
    seconds = round(duration_us / US_PER_S, 1)
    if seconds < 60:
        return f"{seconds:g} s"
    minutes, rest = divmod(round(seconds), 60)
    hours, minutes = divmod(minutes, 60)
    if hours >= _DAYS_FROM_H:
        return "{} days {} h".format(*divmod(round(seconds / 3_600), 24))
    return f"{hours} h {minutes} min" if hours else f"{minutes} min {rest} s"


def limit_text(duration_us: int, *, is_upper: bool) -> str:
    """Return a limit of a duration. It is rounded so that it still holds."""
    steps = (
        (US_PER_S, 1_000),
        (60 * US_PER_S, 100_000),
        (_HOUR_US, US_PER_S),
        (_DAYS_FROM_H * _HOUR_US, 60 * US_PER_S),
    )
    step = next((step for below, step in steps if duration_us < below), _HOUR_US)
    return span_text((-(-duration_us // step) if is_upper else duration_us // step) * step)


def interval_text(interval: Interval) -> str:
    """Return the limits of a duration, such as “at least 1.2 s and at most 3 s”."""
    low, high = interval.min_us, interval.max_us
    least = f"at least {limit_text(low, is_upper=False)}"
    if high is None:
        return least
    if high - low <= max(high // 20, 2_000):
        return f"about {span_text((low + high) // 2)}"
    most = f"at most {limit_text(high, is_upper=True)}"
    return f"{least} and {most}" if low >= 1_000 else most


def lines_text(lines: Sequence[CitedLine]) -> str:
    """Return where some lines are: “n1.log:7,9 n2.log:12”."""
    numbers = defaultdict(list)
    for evidence in lines[:_MOST_LINES]:
        numbers[evidence.file].append(evidence.line)
    return " ".join(
        f"{file}:{','.join(map(str, sorted(found)))}" for file, found in numbers.items()
    )


def moment(time_us: int) -> datetime:
    """Return the date of a time in a log."""
    return datetime.fromtimestamp(0, UTC) + timedelta(microseconds=time_us)


def _day_format(account: ClusterAccount) -> str:
    """Return a format for days that tells all days in the files apart."""
    if not account.has_dates:
        return ""
    times = [*account.log.whole_span_us()]
    files = account.log.files
    if account.log.title:
        dated = (file for file in files if file.time_kind in ("date", "day without year"))
        times += (
            time_us for file in dated for span in file.observations.span_us() for time_us in span
        )
    if max(times) - min(times) < 24 * _HOUR_US:
        return ""
    has_years = all(file.time_kind == "date" for file in files)
    if has_years and moment(min(times)).year != moment(max(times)).year:
        return "%Y-%m-%d "
    return "%b %d "


class ReportWording:
    """Writes the names and times of one cluster."""

    def __init__(self, account: ClusterAccount) -> None:
        self.account = account
        self.name = account.name
        self._is_relative = account.log.files[0].time_kind == "relative" and not account.has_dates
        self._day_format = _day_format(account)
        self._files: dict[str, list[LogFile]] = defaultdict(list)
        for file in account.log.files:
            self._files[file.source.name].append(file)
        self.is_utc = account.log.is_all_utc

    def names(self, servers: Iterable[int]) -> str:
        """Return the names of some servers."""
        return listed([self.name(server) for server in sorted(set(servers))])

    def precision_us(self, line: CitedLine) -> int:
        """Return the precision of the time in a line."""
        return max(file.precision_at(line.line) for file in self._files[line.file])

    def clock(self, time_us: int, precision_us: int | None = None) -> str:
        """Return a time of day, or a time since the start. By default, it has the precision of the roughest log."""
        roughest_us = self.account.log.precision_us
        precision_us = precision_us or roughest_us
        if not self._is_relative:
            day = moment(time_us).strftime(self._day_format) if self._day_format else ""
            return day + clock_text(time_us, precision_us)
        if roughest_us <= US_PER_MS:
            return ms_words(time_us)
        seconds = (time_us - time_us % max(precision_us, US_PER_MS)) / US_PER_S
        return f"{seconds:,.{decimals_of(precision_us)}f} s"

    @property
    def has_years(self) -> bool:
        """Whether each time contains its whole date."""
        return "%Y" in self._day_format

    def time_of(self, line: CitedLine) -> str:
        """Return the time of a line with the precision that the line has, or "" if the time is unknown."""
        return self.clock(line.time_us, self.precision_us(line)) if line.is_timed else ""

    def elapsed(self, span_us: int) -> str:
        """Return the difference of two times as a duration. If the times are rough, give its limits."""
        error_us = self.account.log.precision_us
        if error_us <= max(span_us // 20, US_PER_MS):
            return span_text(span_us)
        most = limit_text(span_us + error_us, is_upper=True)
        if span_us <= error_us:
            return f"up to {most}"
        return f"{limit_text(span_us - error_us, is_upper=False)} to {most}"

    def when(self, word: str, line: CitedLine) -> str:
        """Return words such as “ since 10:00:01.000”. If the time of the line is unknown, return ""."""
        return f" {word} {self.time_of(line)}" if line.is_timed else ""

    def between(self, first: CitedLine, last: CitedLine) -> str:
        """Return words such as “ between 10:00:01 and 10:00:05”. If a time is unknown, return ""."""
        if first.is_timed and last.is_timed:
            return self.when("between", first) + self.when("and", last)
        return ""
