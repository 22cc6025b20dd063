"""Patterns that say what the lines of a log mean: regular expressions in a TOML file.

People write such files for their own programs. So all regular expressions have a time limit, because
some expressions need years for a single line.
"""

import re
from bisect import bisect_right
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cache, partial
from itertools import accumulate, groupby
from operator import itemgetter
from pathlib import Path
from typing import Any, AnyStr

import attrs
import regex

from raftviz.core.scenario.toml_text import read_toml
from raftviz.extras.report.patterns.fact_values import (
    hexadecimal,
    other_names,
    own_names,
    plain_duration,
    plain_facts,
    plain_number,
    short_error,
)
from raftviz.extras.report.patterns.log_facts import (
    CONSTANTS,
    FACTS,
    IDENTITY,
    NUMBERS,
    SERVERS,
    TOPIC_VALUES,
)
from raftviz.extras.report.times.log_times import Stamp, read_time
from raftviz.resources import asset_path
from raftviz.system.input_errors import ScriptError, did_you_mean
from raftviz.system.text_file import MAX_SIZE, decode_text

_LISTS = ("members", "other_name")
"""If the group of such a fact matches several times, all its texts count."""

_JOINTS = {**dict.fromkeys(SERVERS, " "), "error": ": "}
"""What stands between several fields of a fact: the names of a server, or a message and its reason."""

LARGEST_PATTERN = 1_000_000
"""The limit for the characters of a pattern file."""

MOST_LINE_PATTERNS = 1_000
"""The limit for the tables ``[[line]]`` of a pattern file."""

LONGEST_EXPRESSION = 10_000
"""The limit for the characters of an expression."""

MOST_REPETITIONS = 100_000
"""The limit for an expression in which repetitions such as ``{4}`` are written out, as the compiler does."""

PATTERN_TIME_S = 0.1
"""The time limit for one regular expression of a user and one line. Checking it takes several µs."""

UNITS_US = {"s": 1_000_000, "ms": 1_000, "us": 1, "ns": 0.001, "0.1ms": 100}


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
    fields: tuple[tuple[str, re.Pattern[str]], ...]
    """Facts, each with an expression that finds its value after a key anywhere in the line."""
    forms: Mapping[str, Callable[[str], str]]
    """For some facts, the function that brings their values into the usual form."""
    also: "tuple[LinePattern, ...]"
    """What else a recognized line can say about its server."""

    def facts(self, text: str) -> list[Mapping[str, str]]:
        """Return what a line says. Raises SlowPatternError."""
        try:
            if self.is_repeated:
                found = list(self.expression.finditer(text, timeout=self.limit_s))
            else:
                first = self.expression.search(text, timeout=self.limit_s)
                found = [first] if first else []
        except TimeoutError:
            raise SlowPatternError(self.expression.pattern) from None
        told: list[Mapping[str, str]] = [self._facts_of(match) for match in found]
        if told and self.also:
            names = {key: told[0][key] for key in IDENTITY if key in told[0]}
            told += [{**names, **facts} for other in self.also for facts in other.facts(text)]
            return [facts for facts in told if facts]
        return told

    def _facts_of(self, found: regex.Match[str]) -> Mapping[str, str]:
        facts = self.constants | {key: value for key, value in found.groupdict().items() if value}
        for key in _LISTS:
            if key in facts:
                facts[key] = " ".join(found.captures(key)).replace(" :", ":")  # a host and its port
        for key, field in self.fields:
            if (pair := field.search(found.string)) and (value := pair[1] or pair[2]):
                is_added = key in facts and key in _JOINTS
                facts[key] = f"{facts[key]}{_JOINTS[key]}{value}" if is_added else value
        return plain_facts(facts, self.forms)


def _field(key: str) -> re.Pattern[str]:
    """Return an expression for the value in ``key=value``, ``key="value"`` and ``"key": "value"``."""
    key = re.escape(key)
    return re.compile(
        rf"""{key}(?:(?<="{key})": ?|(?<!\S{key})=)(?:\[?"((?:[^"\\]|\\.)*+)"|([^\s,{{}}"]*))"""
    )


@attrs.frozen
class LineTopic:
    """Lines that the report describes, although nothing about leaders follows from them."""

    says: str
    """Sentences with the placeholders {server}, {subject}, {error}, {delay}, {value}, {other_value} and {when}."""
    fetch: str = ""
    """A sentence that says which lines tell more."""
    is_frequent: bool = False
    """Whether large logs have so many of these lines that only a sample is read."""
    is_fatal: bool = False
    """Whether the lines say that an error has stopped the Raft of their server."""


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
    trust: str = "exact"
    """“exact” if the expressions were written for this program, “free-text” if they only guess."""
    vote_can_move: bool = False
    """Whether a server may move its vote within a term, so that a term can have several leaders in turn."""
    candidate_may_pre_vote: bool = False
    """Whether the role “candidate” can mean only a pre-vote. Its ``term`` is then only the proposed one."""
    replays_members: bool = False
    """Whether a server repeats old ``added``, ``removed`` and ``members`` between “start” and “ready”."""
    counts_from_zero: bool = False
    """Whether 0 is always the name of a server. Otherwise, it can mean no server."""
    groups_share_ids: bool = False
    """Whether a process can run several groups of Raft with one id, without naming the group in its lines."""
    logs_each_leader: bool = False
    """Whether a server logs each leader that it finds, so that it has none until such a line."""
    hiding_level: str = ""
    """The most detailed level of the log that hides elections, such as “warn”."""
    scope: str = ""
    """Which part of the logs of the program the pattern reads, if it does not read all."""
    outside_scope: str = ""
    """A text in the lines of the other parts."""
    cluster: LinePattern | None = None
    """Finds the cluster in each recognized line, if a program runs several groups of Raft."""

    @property
    def is_own(self) -> bool:
        """Whether the user has written this pattern. The shipped patterns have no time limit."""
        return self.limit_s is not None

    topics: tuple[LineTopic, ...] = ()
    """The ``lines`` of a topic have its number as the fact “topic”."""
    signs: regex.Pattern[str] | None = None
    """Fits any line of the program. The group “subject” is the part of the program that wrote the line."""
    fetch: str = ""
    """A sentence that says which lines of the program show its elections."""
    about_raft: regex.Pattern[str] | None = None
    """Fits the lines that the report quotes if they are not recognized."""
    raft_texts: tuple[bytes, ...] = ()
    """In a large log, all lines with such a text are compared with ``about_raft``, and a sample of the others."""
    routine: regex.Pattern[str] | None = None
    """Fits the lines that healthy servers write, and that the report does not quote."""

    def is_worth_quoting(self, text: str, number: int) -> bool:
        """Return whether a line is about Raft, and is no routine. Raises SlowPatternError with its number."""

        def fits(expression: regex.Pattern[str] | None) -> bool:
            if expression is None:
                return False
            try:
                return bool(expression.search(text, timeout=self.limit_s))
            except TimeoutError:
                raise SlowPatternError(expression.pattern, number) from None

        return fits(self.about_raft) and not fits(self.routine)

    def knows(self, event: str) -> bool:
        """Return whether some lines of this kind of log state an event."""
        return any(
            pattern.constants.get("event") == event for _, group in self.lines for pattern in group
        )

    def facts_in(self, lines: Sequence[bytes]) -> Iterator[tuple[int, list[Mapping[str, str]]]]:
        """Yield the numbers of the recognized lines, and what they say. Raises SlowPatternError."""
        for at, patterns in self._candidates(lines):
            text = lines[at].rstrip(b"\r\n").decode("utf-8", "replace")
            for pattern in patterns:
                try:
                    found = pattern.facts(text)
                    if found and self.cluster and (group := self.cluster.facts(text)):
                        found = [{**group[0], **facts} for facts in found]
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

    def time_in(self, line: bytes) -> Stamp | None:
        """Return the time in a line, or None. Raises SlowPatternError."""
        if self.time is None:
            return None
        try:
            found = self.time.search(line, 0, _HEAD, timeout=self.limit_s)
        except TimeoutError:
            raise SlowPatternError(self.time.pattern.decode()) from None
        return read_time(found["time"], self.unit_us) if found and found["time"] else None


_HEAD = 400
"""The time is in this number of bytes at the beginning of a line."""


def read_pattern(text: str, name: str, limit_s: float | None = PATTERN_TIME_S) -> LogPattern:
    """Read a pattern file. Raises ScriptError with the line of the mistake."""
    if len(text) > LARGEST_PATTERN:
        raise ScriptError(f"a pattern file can have at most {LARGEST_PATTERN:,} characters")
    told = read_toml(text)
    reader = _Reader(text, limit_s)
    reader.known(
        told,
        (
            *(
                "title",
                "time",
                "unit",
                "line",
                "cluster",
                "trust",
                "about_raft",
                "routine",
                "raft_texts",
            ),
            *("hiding_level", "scope", "outside_scope", "topic", "signs", "fetch", *_RULES),
        ),
    )
    unit = reader.text(told, "unit", "s")
    if unit not in UNITS_US:
        raise reader.error(f"unknown unit “{unit}”. Choose one of: {', '.join(UNITS_US)}", unit)
    time = reader.text(told, "time", "")
    lines = reader.tables(told, "line")
    if not lines:
        raise reader.error("a pattern file needs at least one “[[line]]” with an “expression”")
    if time and "time" not in reader.expression(time, ("time",)).groupindex:
        raise reader.error("the expression needs a “(?P<time>…)” group", time)
    topics, signs = reader.tables(told, "topic"), reader.text(told, "signs", "")
    about_raft, routine = reader.text(told, "about_raft", ""), reader.text(told, "routine", "")
    read = [*map(reader.line, lines), *(reader.topic_line(*pair) for pair in enumerate(topics))]
    texts = [reader.text(table, "contains", "").encode() for table in (*lines, *topics)]
    return LogPattern(
        name,
        reader.text(told, "title", name),
        reader.compiled(time.encode(), time) if time else None,
        UNITS_US[unit],
        tuple(
            (text, tuple(line for _, line in group))
            for text, group in groupby(zip(texts, read, strict=True), itemgetter(0))
        ),
        limit_s,
        trust=reader.choice(told, "trust", ("exact", "free-text")),
        cluster=reader.line({"expression": told["cluster"]}) if "cluster" in told else None,
        hiding_level=reader.text(told, "hiding_level", ""),
        scope=reader.text(told, "scope", ""),
        outside_scope=reader.text(told, "outside_scope", ""),
        topics=tuple(map(reader.topic, topics)),
        signs=reader.expression(signs, ("subject",)) if signs else None,
        fetch=reader.text(told, "fetch", ""),
        about_raft=reader.expression(about_raft, ()) if about_raft else None,
        raft_texts=tuple(text.encode() for text in reader.texts(told, "raft_texts")),
        routine=reader.expression(routine, ()) if routine else None,
        **{rule: reader.switch(told, rule) for rule in _RULES},
    )


_RULES = (
    "vote_can_move",
    "candidate_may_pre_vote",
    "replays_members",
    "counts_from_zero",
    "groups_share_ids",
    "logs_each_leader",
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
            raise self.error(f"“{key}” must be a quoted string", key)
        return value

    def texts(self, told: Mapping[str, Any], key: str) -> list[str]:
        texts = told.get(key, [])
        if not isinstance(texts, list) or not all(isinstance(text, str) for text in texts):
            raise self.error(f"“{key}” must be a list of quoted strings", key)
        return texts

    def choice(self, told: Mapping[str, Any], key: str, choices: tuple[str, ...]) -> str:
        """Return one of some texts. The first one is the default."""
        value = self.text(told, key, choices[0])
        if value not in choices:
            raise self.error(f"“{key}” must be one of: {', '.join(choices)}", key)
        return value

    def switch(self, told: Mapping[str, Any], key: str) -> bool:
        value = told.get(key, False)
        if not isinstance(value, bool):
            raise self.error(f"“{key}” must be true or false", key)
        return value

    def tables(self, told: Mapping[str, Any], key: str) -> list[dict[str, Any]]:
        tables = told.get(key, [])
        if not isinstance(tables, list) or not all(isinstance(table, dict) for table in tables):
            raise self.error(f"each “{key}” must be a table, such as “[[line]]”", key)
        if len(tables) > MOST_LINE_PATTERNS:
            raise self.error(
                f"a pattern file can have at most {MOST_LINE_PATTERNS:,} “[[{key}]]” tables"
            )
        return tables

    def compiled(self, expression: AnyStr, text: str) -> regex.Pattern[AnyStr]:
        if len(text) > LONGEST_EXPRESSION:
            message = f"an expression can have at most {LONGEST_EXPRESSION:,} characters"
            raise self.error(message, text)
        if _written_out(text) > MOST_REPETITIONS:
            message = f"an expression can repeat its parts at most {MOST_REPETITIONS:,} times"
            raise self.error(message, text)
        try:
            return regex.compile(expression)
        except RecursionError:
            raise self.error("the groups in this expression are nested too deeply", text) from None
        except (regex.error, ValueError, KeyError, OverflowError) as error:
            raise self.error(f"invalid expression “{text}”: {error}", text) from error

    def expression(self, text: str, groups: tuple[str, ...]) -> regex.Pattern[str]:
        expression = self.compiled(text, text)
        for group in expression.groupindex:
            if group not in groups:
                message = f"unknown group “{group}”{did_you_mean(group, groups)}"
                raise self.error(message, f"<{group}>")
        return expression

    def fields(self, told: Mapping[str, Any]) -> tuple[tuple[str, re.Pattern[str]], ...]:
        fields = told.get("fields", {})
        if not isinstance(fields, dict):
            raise self.error('write “fields” like this: fields = { term = "term" }', "fields")
        self.known(fields, tuple(FACTS))
        return tuple(
            (fact, _field(key)) for fact in fields for key in self.text(fields, fact, "").split()
        )

    def topic(self, told: Mapping[str, Any]) -> LineTopic:
        if not (says := self.text(told, "says", "")):
            raise self.error("a “[[topic]]” needs a sentence in “says”", "[[topic]]")
        return LineTopic(
            says,
            self.text(told, "fetch", ""),
            self.switch(told, "frequent"),
            self.switch(told, "fatal"),
        )

    def topic_line(self, number: int, told: Mapping[str, Any]) -> LinePattern:
        self.known(told, ("contains", "expression", "says", "fetch", "frequent", "fatal"))
        text = self.text(told, "expression", "")
        if not (text or self.text(told, "contains", "")):
            raise self.error("a “[[topic]]” needs an “expression”", "[[topic]]")
        return LinePattern(
            self.expression(text, ("id", "subject", "error", "delay", *TOPIC_VALUES)),
            {"topic": str(number)},
            is_repeated=False,
            limit_s=self.limit_s,
            fields=(),
            forms={
                **dict.fromkeys(("subject", "error"), short_error),
                "delay": plain_duration,
                **dict.fromkeys(TOPIC_VALUES, plain_number),
            },
            also=(),
        )

    def line(self, told: dict[str, Any], *, is_inner: bool = False) -> LinePattern:
        keys = ("expression", "repeated", "fields", "decimal", "duration_unit", *CONSTANTS)
        self.known(told, keys if is_inner else (*keys, "contains", "also"))
        text = self.text(told, "expression", "")
        if not text and not is_inner and not self.text(told, "contains", ""):
            raise self.error("a “[[line]]” needs an “expression”", "[[line]]")
        expression, fields = self.expression(text, tuple(FACTS)), self.fields(told)
        unit = self.choice(told, "duration_unit", ("ms", "s", "us", "ns"))
        forms: dict[str, Callable[[str], str]] = {
            **dict.fromkeys(IDENTITY, own_names),
            **dict.fromkeys(SERVERS, other_names),
            **dict.fromkeys(NUMBERS, plain_number),
            **dict.fromkeys(("duration", "election_timeout"), partial(plain_duration, unit=unit)),
            "error": short_error,
        }
        if self.switch(told, "decimal"):
            forms["members"] = hexadecimal
        used = {*expression.groupindex, *(fact for fact, _ in fields)}
        return LinePattern(
            expression,
            {key: self.text(told, key, "") for key in CONSTANTS if key in told},
            bool(told.get("repeated", False)),
            self.limit_s,
            fields,
            {fact: form for fact, form in forms.items() if fact in used},
            tuple(self.line(table, is_inner=True) for table in self.tables(told, "also")),
        )


def _written_out(expression: str) -> int:
    """Return the number of parts of an expression if repetitions such as ``{4}`` are written out."""
    sizes, last = [0], 0
    for part in re.finditer(r"\\.|\{(\d{1,12})[,\d]*\}|.", expression, re.DOTALL):
        if part[0] == "(":
            sizes.append(0)
        elif part[1]:
            sizes[-1] += last * max(int(part[1]) - 1, 0)
        else:
            last = sizes.pop() if part[0] == ")" and len(sizes) > 1 else 1
            sizes[-1] += last
    return sum(sizes)


@cache
def shipped_patterns() -> tuple[LogPattern, ...]:
    """Return the patterns for the logs of well-known programs."""
    files = sorted(asset_path("log-patterns").glob("*.toml"))
    return tuple(read_pattern(file.read_text(encoding="utf-8"), file.stem, None) for file in files)


def pattern_in(path: Path) -> LogPattern:
    """Read a pattern file of the user. Raises ScriptError, or OSError if the file cannot be read."""
    return read_pattern(pattern_text(path), path.stem)


def pattern_text(path: Path) -> str:
    """Return the text of a pattern file. Raises ScriptError, or OSError if the file cannot be read."""
    with path.open("rb") as file:
        return decode_text(file.read(MAX_SIZE + 1), kind="pattern file")
