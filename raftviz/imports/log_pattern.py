"""Patterns that say what the lines of a log mean: regular expressions in a TOML file.

People write such files for their own programs. So all regular expressions have a time limit, because
some expressions need years for a single line.
"""

import re
import tomllib
from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import UTC, datetime
from functools import lru_cache
from itertools import accumulate, groupby
from operator import itemgetter
from pathlib import Path
from typing import Any

import attrs
import regex

from raftviz.recordings.schema import ROLES
from raftviz.resources import asset_path
from raftviz.scenario.errors import ScriptError, did_you_mean
from raftviz.scenario.text_file import decode_text

FACTS: Mapping[str, str] = {
    "time": "when the line was written",
    "server": "the server that the line is about; without this group, the server that wrote the file",
    "name": "another name of this server, which people prefer, such as its host name",
    "id": "another name of this server: its id",
    "address": "another name of this server: its network address",
    "cluster": "the id of the cluster; raftviz refuses files of different clusters",
    "event": "“start” if the server started, “stop” if it ends, “timeout” if its election timer expired, "
    "“pre-vote” if a candidate won the pre-vote, or “no-majority” if a leader steps down because it cannot "
    "reach a majority",
    "role": "the role of the server: follower, pre-candidate, candidate or leader, or only the first letters",
    "term": "the current term of the server",
    "voted_for": "the server for which this server votes in its current term",
    "leader": "the server that this server follows",
    "elected": "a leader whose election this server has just noticed",
    "voter": "a server that voted for this candidate",
    "refuser": "a server that refused to vote for this candidate",
    "refused": "a candidate that this server refused to vote for",
    "index": "the index of the last entry in the server's log",
    "log_term": "the term of the last entry in the server's log",
    "commit": "the index of the last entry that the server knows to be committed",
    "election_timeout": "the election timeout of the server, such as 300ms or 1s",
    "message": "the type of a message that this server sent or received, such as RequestVote",
    "message_term": "the term in the message; without this group, the term of the server",
    "to": "the server to which this server sent the message",
    "from": "the server from which this server received the message",
    "alive": "another server that was running at this time",
    "gone": "another server whose process ended at this time",
    "members": "all voting members of the cluster, separated by spaces or commas",
}
"""What a line of a log can say: the names of groups in patterns, with their meaning."""

IDENTITY = ("server", "name", "id", "address")
"""The facts that are names of the server that a line is about."""

SERVERS = (
    "voted_for",
    "leader",
    "elected",
    "voter",
    "refuser",
    "refused",
    "to",
    "from",
    "alive",
    "gone",
)
"""The facts that are names of other servers."""

CONSTANTS = ("event", "role", "message")
"""The facts that a pattern can state for all its lines, because their words are not in the line."""


def role_in(text: str) -> str:
    """Return the role that a word means, such as “leader” for “StateLeader” or “L”. Otherwise, return ""."""
    word = re.sub(r"[^a-z]|^state", "", text.lower())
    return next((role for role in ROLES if word and role.replace("-", "").startswith(word)), "")


PATTERN_TIME_S = 0.1
"""The time limit for one regular expression of a user and one line. Checking it takes several µs."""

_UNITS = {"s": 1_000_000, "ms": 1_000, "us": 1, "ns": 0.001, "0.1ms": 100}


class SlowPatternError(Exception):
    """A regular expression needs too long for the line with the number ``at``, counted from 0."""

    def __init__(self, expression: str, at: int = 0) -> None:
        super().__init__(expression)
        self.at = at


@attrs.frozen
class LinePattern:
    """A regular expression, and facts that are true for all lines that it recognizes."""

    expression: regex.Pattern[str]
    constants: dict[str, str]
    is_repeated: bool
    """Whether the expression can match several times in a line, such as once for each server."""
    limit_s: float | None
    """The time limit for each line."""

    def facts(self, text: str) -> list[Mapping[str, str]]:
        """Return what a line says. Raises SlowPatternError."""
        try:
            if self.is_repeated:
                found = list(self.expression.finditer(text, timeout=self.limit_s))
            else:
                first = self.expression.search(text, timeout=self.limit_s)
                found = [first] if first else []
            return [
                self.constants | {key: value for key, value in one.groupdict().items() if value}
                for one in found
            ]
        except TimeoutError:
            raise SlowPatternError(self.expression.pattern) from None


@attrs.frozen
class LogPattern:
    """What the lines of one kind of log mean."""

    name: str
    title: str
    time: regex.Pattern[bytes] | None
    unit_us: float
    """The length of one unit in µs, if the log contains times as plain numbers."""
    lines: tuple[tuple[bytes, tuple[LinePattern, ...]], ...]
    """The patterns of the lines, each with a text that all lines of this pattern contain.

    To look for a text is a hundred times as fast as to try an expression. Neighbors with the same text
    share one row.
    """
    limit_s: float | None
    """The time limit for each line and expression."""

    def facts_in(self, lines: Sequence[bytes]) -> Iterator[tuple[int, list[Mapping[str, str]]]]:
        """Yield the numbers of the recognized lines, and what they say. Raises SlowPatternError."""
        for at, patterns in self._candidates(lines):
            text = lines[at].rstrip(b"\r\n").decode("utf-8", "replace")
            for pattern in patterns:
                try:
                    found = pattern.facts(text)
                except SlowPatternError as error:
                    error.at = at
                    raise
                if found:
                    yield at, found
                    break

    def _candidates(self, lines: Sequence[bytes]) -> Iterator[tuple[int, list[LinePattern]]]:
        """Yield the lines that contain the texts of some patterns, with these patterns."""
        found: dict[int, list[LinePattern]] = defaultdict(list)
        ends = list(accumulate(map(len, lines)))
        everything = b"".join(lines)
        for part, patterns in self.lines:
            place = everything.find(part)
            while 0 <= place < len(everything):
                at = bisect_right(ends, place)
                found[at] += patterns
                place = everything.find(part, ends[at])
        return iter(sorted(found.items(), key=itemgetter(0)))

    def times_us(self, lines: Sequence[bytes]) -> list[int | None]:
        """Return the times in lines in µs. If a line contains no time, it is None. Raises SlowPatternError."""
        if self.time is None:
            return [None] * len(lines)
        search, limit_s, unit_us = self.time.search, self.limit_s, self.unit_us
        times: list[int | None] = []
        try:
            for line in lines:
                found = search(line, 0, _HEAD, timeout=limit_s)
                times.append(read_time(found["time"], unit_us) if found else None)
        except TimeoutError:
            raise SlowPatternError(self.time.pattern.decode(), len(times)) from None
        return times


_HEAD = 400
"""The time is in this number of bytes at the beginning of a line."""

_MINUTE = re.compile(rb"\d{4}-\d\d-\d\d[T ]\d\d:\d\d:")


@lru_cache(maxsize=1024)
def _minute_us(start: bytes) -> int | None:
    """Return the time of a minute such as ``2026-03-04T10:00:`` in UTC, or None for any other text.

    The result is cached, because most lines share their minute with others. Raises ValueError.
    """
    if not _MINUTE.fullmatch(start):
        return None
    return int(datetime.fromisoformat(f"{start.decode()}00Z").timestamp()) * 1_000_000


def read_time(text: bytes, unit_us: float = 1_000_000) -> int | None:
    """Return a time in µs since 1970, or since the start if the log contains plain numbers.

    Return None if the text is not a time.
    """
    try:
        if text[-1:] == b"Z" and (base := _minute_us(text[:17])) is not None:
            return base + round(float(text[17:-1]) * 1_000_000)
        return round(float(text) * unit_us)
    except ValueError:
        pass
    words = text.decode("ascii", "replace").replace("/", "-").replace(",", ".")
    if words[2:3] == ":":  # only the time of day
        words = f"1970-01-01T{words}"
    try:
        moment = datetime.fromisoformat(words)
    except ValueError:
        try:  # syslog: “Dec 24 09:49:22”, without a year
            year = datetime.now(UTC).year
            moment = datetime.strptime(f"{year} {words[:15]} +0000", "%Y %b %d %H:%M:%S %z")
        except ValueError:
            return None
    if moment.tzinfo is None:
        moment = moment.replace(tzinfo=UTC)
    return int(moment.timestamp()) * 1_000_000 + moment.microsecond


def read_pattern(text: str, name: str, limit_s: float | None = PATTERN_TIME_S) -> LogPattern:
    """Read a pattern file. Raises ScriptError with the line of the mistake."""
    try:
        told = tomllib.loads(text)
    except tomllib.TOMLDecodeError as error:
        raise ScriptError(f"this is not a valid TOML file: {error}") from error
    reader = _Reader(text, limit_s)
    reader.known(told, ("title", "time", "unit", "line"))
    unit = reader.text(told, "unit", "s")
    if unit not in _UNITS:
        raise reader.error(f"unknown unit “{unit}”. Write one of these: {', '.join(_UNITS)}", unit)
    time = reader.text(told, "time", "")
    lines = told.get("line", [])
    if not isinstance(lines, list) or not lines or not all(isinstance(one, dict) for one in lines):
        raise reader.error("a pattern file needs at least one “[[line]]” with an “expression”")
    if time and "time" not in reader.expression(time, ("time",)).groupindex:
        raise reader.error("the expression needs a group “(?P<time>…)”", time)
    return LogPattern(
        name,
        reader.text(told, "title", name),
        regex.compile(time.encode()) if time else None,
        _UNITS[unit],
        tuple(
            (text.encode(), tuple(map(reader.line, group)))
            for text, group in groupby(lines, lambda line: reader.text(line, "contains", ""))
        ),
        limit_s,
    )


@attrs.frozen
class _Reader:
    """Checks the values of a pattern file. The text of the file gives the lines of mistakes."""

    source: str
    limit_s: float | None

    def error(self, message: str, near: str = "") -> ScriptError:
        at = self.source.find(near) if near else -1
        line = self.source.count("\n", 0, at) + 1 if at >= 0 else 0
        return ScriptError(message, line, 1 if line else 0)

    def known(self, told: Mapping[str, Any], keys: tuple[str, ...]) -> None:
        for key in told:
            if key not in keys:
                raise self.error(f"unknown key “{key}”{did_you_mean(key, keys)}", key)

    def text(self, told: Mapping[str, Any], key: str, default: str) -> str:
        value = told.get(key, default)
        if not isinstance(value, str):
            raise self.error(f"“{key}” must be a text in quotation marks", key)
        return value

    def expression(self, text: str, groups: tuple[str, ...]) -> regex.Pattern[str]:
        try:
            expression = regex.compile(text)
        except regex.error as error:
            raise self.error(f"the expression “{text}” is not valid: {error}", text) from error
        for group in expression.groupindex:
            if group not in groups:
                message = f"unknown group “{group}”{did_you_mean(group, groups)}"
                raise self.error(message, f"<{group}>")
        return expression

    def line(self, told: dict[str, Any]) -> LinePattern:
        self.known(told, ("expression", "contains", "repeated", *CONSTANTS))
        text = self.text(told, "expression", "")
        if not text:
            raise self.error("a “[[line]]” needs an “expression”", "[[line]]")
        constants = {key: self.text(told, key, "") for key in CONSTANTS if key in told}
        return LinePattern(
            self.expression(text, tuple(FACTS)),
            constants,
            bool(told.get("repeated", False)),
            self.limit_s,
        )


def shipped_patterns() -> list[LogPattern]:
    """Return the patterns for the logs of well-known programs."""
    files = sorted(asset_path("log-patterns").glob("*.toml"))
    return [read_pattern(file.read_text(encoding="utf-8"), file.stem, None) for file in files]


def pattern_in(path: Path) -> LogPattern:
    """Read a pattern file of the user. Raises ScriptError, or OSError if the file cannot be read."""
    return read_pattern(decode_text(path.read_bytes(), kind="pattern file"), path.stem)
