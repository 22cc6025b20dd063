"""Help people to write a pattern for their own logs: guess its beginning, and show what it recognizes."""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import islice
from typing import NamedTuple

from raftviz.extras.report.patterns.log_facts import CONSTANTS, FACTS
from raftviz.extras.report.patterns.log_pattern import (
    PATTERN_TIME_S,
    UNITS_US,
    LogPattern,
    SlowPatternError,
)

_DATE_TIME = r"\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d(?:[.,]\d+)?(?:Z|[+-]\d\d:?\d\d)?"
_TIMES = (_DATE_TIME, r"\d\d:\d\d:\d\d(?:[.,]\d+)?", r"^\W*(?P<time>\d+(?:\.\d+)?)")
"""The usual forms of times: a date, the time of day, and a number at the beginning of the line."""

_SERVERS = (
    r"\b(?:server|srv|node|peer|replica|raft|host|member|process|id)\W{0,2}(?P<server>\d+)\b",
    r"\b(?P<server>[sn]\d+)\b",
    r"[\[(<](?P<server>\d{1,2})[\])>]",
    r"^\W*(?P<server>\d{1,2})\b",
)
"""The usual forms in which lines name their server."""

_UNITS = {19: "ns", 16: "us", 13: "ms", 10: "s"}
"""The unit of a time since 1970 with this number of digits."""

_MOST_LINES, _LONGEST_LINE, _MOST_FORMS = 2_000, 300, 8
"""The limits for the lines from which an exact draft is made, and for its expressions."""

_TERM = r"\b(?P<word>t|term|epoch)\W{0,2}(?P<term>\d+)"

_DRAFT = r"""# A pattern for your log. The colors show which parts of the lines it recognizes.
# Change the words in the expressions to match what your program logs.
title = "My log"
# Once the expressions match only the right lines, delete the next line so they can prove Raft violations.
trust = "free-text"
TIME
# In `go test`, each test has its own cluster.
[[line]]
expression = '^(?:=== RUN +Test|Test(?: \(\w+\))?: )'
event = "boundary"

# A server changes its role, as in “becomes leader”.
[[line]]
expression = '(?i)HEAD.*?(?<!\b(?:not|longer|if|to) )(?:becom\w+|became|convert\w* to|now|as|state|->|=)\W*(?:an? |the )?(?P<role>candidate|leader|follower)\bTAIL'

# A server starts an election.
[[line]]
expression = '(?i)HEAD.*?\bstart\w* (?:an? |the )?(?:new )?electionTAIL'
role = "candidate"

# A server votes for a candidate.
[[line]]
expression = '(?i)HEAD.*?\b(?:grant|vote|voting|gave).*? (?:to|for) PEER(?P<voted_for>NUMBER)\bTAIL'

# A candidate receives a vote.
[[line]]
expression = '(?i)HEAD.*?\b(?:got|receive).*?\bvote.*? from PEER(?P<voter>NUMBER)\bTAIL'

# All other lines
[[line]]
expression = '(?i)HEAD'
"""


def draft_pattern(lines: Sequence[str]) -> str:
    """Return the text of a pattern file that fits the times, servers and terms in these lines, if possible."""
    time = next((form for form in _TIMES if _fits_time(form, lines)), "")
    settings, start = "", "^"
    if time:
        start = time.replace("?P<time>", "?:") + r"\W*"
        group = time if "(?P<time>" in time else f"(?P<time>{time})"
        settings = f"time = '{group}'\n"
        if time is _TIMES[-1]:
            settings += f'unit = "{_unit(time, lines)}"  # s, ms, us, ns or 0.1ms\n'
        lines = [re.sub(time, "", line, count=1) for line in lines]
    server = next((form for form in _SERVERS if _share(form, lines) > _MOST), "")
    before, number, head, tail = "", r"\d+", "", ""
    if server:
        found = _found(server, lines)
        usual = Counter(
            (match[0][: match.start("server") - match.start()], match["server"]) for match in found
        )
        before, number = map(_general, usual.most_common(1)[0][0])
        edge = ""
        if server.startswith("^"):
            edge = start
        elif (before or number)[0].isalnum():
            edge = r"\b"
        head = f"{edge}{before}(?P<server>{number})"
    if words := Counter(match["word"] for match in _found(_TERM, lines)):
        term = rf"\b{words.most_common(1)[0][0]}\W{{0,2}}(?P<term>\d+)"
        if _share(rf"{term}\W+{head}", lines) > _MOST:
            head = rf"{term}\W+{head}"
        else:
            tail = f"(?:.*?{term})?"
            head += tail
    texts = {
        "TIME\n": f"{settings}\n",
        "HEAD": head,
        "TAIL": tail,
        "PEER": f"(?:{before})?" if before else "",
        "NUMBER": number,
    }
    return re.sub("TIME\n|HEAD|TAIL|PEER|NUMBER", lambda found: texts[found[0]], _DRAFT)


_MOST = 0.5
"""A form fits a log if more than this share of the lines contains it."""


def _found(form: str, lines: Sequence[str]) -> list[re.Match[str]]:
    """Return the first match in each line that contains a form."""
    return [found for line in lines if (found := re.search(form, line, re.IGNORECASE))]


def expression_for(line: str, pattern: LogPattern | None = None) -> str:
    """Return an expression that recognizes lines like this one, whatever numbers they contain.

    It already has groups for the server and the term, if the line contains them in a usual form.
    """
    if pattern is not None and pattern.time is not None:
        found = pattern.time.search(line.encode())
        line = line.encode()[found.end() :].decode() if found else line
    places = []
    for fact, forms in (("server", _SERVERS), ("term", (_TERM,))):
        places += [(*found.span(fact), fact) for form in forms for found in _found(form, [line])][
            :1
        ]
    text, at = "", 0
    for start, end, fact in sorted(places):
        if start < at:
            continue
        text += f"{_general(line[at:start])}(?P<{fact}>{_general(line[start:end])})"
        at = end
    return (text + _general(line[at:])).strip()


def exact_draft(pattern: LogPattern, lines: Iterable[str]) -> str:
    """Return a pattern file with one exact expression for each form of line in which ``pattern`` finds a term."""
    tables: dict[str, None] = {}
    forms = {re.sub(r"\d+", "", line): line for line in islice(lines, _MOST_LINES)}
    for line in forms.values():
        if (
            len(line) <= _LONGEST_LINE
            and len(tables) < _MOST_FORMS
            and (table := _exact_table(pattern, line))
        ):
            tables[table] = None
    head = 'title = "My log"\n'
    if pattern.time is not None:
        unit = next(name for name, length in UNITS_US.items() if length == pattern.unit_us)
        head += f"time = '{pattern.time.pattern.decode()}'\nunit = \"{unit}\"\n"
    boundaries = [
        f"[[line]]\nexpression = '''{line_pattern.expression.pattern}'''\nevent = \"boundary\"\n"
        for _, group in pattern.lines
        for line_pattern in group
        if line_pattern.constants.get("event") == "boundary"
    ]
    return "\n".join([head, *boundaries, *tables]) if tables else ""


def _exact_table(pattern: LogPattern, line: str) -> str:
    """Return a ``[[line]]`` for lines with the same words, or "" if the line contains no term."""
    parts = sorted(_parts(pattern, line.encode()))
    if not any(part.fact == "term" for part in parts):
        return ""
    text, at, facts = "", 0, {part.fact for part in parts}
    for start, end, fact in parts:
        if start >= at:
            text += f"{_general(line[at:start])}(?P<{fact}>{_general(line[start:end])})"
            at = end
    ((_, (told, *_)),) = pattern.facts_in([line.encode()])
    constants = "".join(
        f'{key} = "{told[key]}"\n' for key in CONSTANTS if key in told.keys() - facts
    )
    # The words after the last value can contain any data.
    rest = re.split(r"[\d\[{]", line[at:], maxsplit=1)[0].rstrip()
    return f"[[line]]\nexpression = '^{text}{_general(rest)}'\n{constants}"


def _general(text: str) -> str:
    """Return an expression for a text, in which other numbers and quotation marks can stand."""
    text = re.escape(text).replace("\\ ", " ").replace("'", ".")
    return re.sub(r"\d+", lambda _: r"\d+", text)


def _share(form: str, lines: Sequence[str]) -> float:
    """Return the share of the lines that match a form."""
    return len(_found(form, lines)) / (len(lines) or 1)


def _fits_time(form: str, lines: Sequence[str]) -> bool:
    """Return whether most lines contain such a time. A number must also grow, unlike the id of a server."""
    if _share(form, lines) <= _MOST:
        return False
    if form is not _TIMES[-1]:
        return True
    times = [float(found["time"]) for found in _found(form, lines)]
    return times == sorted(times) and times[0] < times[-1]


def _unit(form: str, lines: Sequence[str]) -> str:
    found = _found(form, lines)[0]
    if found.string[found.end() :].startswith("ms"):
        return "ms"
    return "s" if "." in found["time"] else _UNITS.get(len(found["time"]), "ms")


class RecognizedPart(NamedTuple):
    """A part of a line that a pattern recognizes. ``fact`` is a key of ``FACTS``."""

    start: int
    end: int
    fact: str


def recognized_parts(pattern: LogPattern, line: bytes) -> list[RecognizedPart]:
    """Return the parts of a line that a pattern recognizes. Raises SlowPatternError."""
    parts = []
    # ``time_in`` limits the time of the expression.
    found = pattern.time.search(line) if pattern.time and pattern.time_in(line) else None
    if found is not None:
        start, end = (len(line[:at].decode("utf-8", "replace")) for at in found.span("time"))
        parts.append(RecognizedPart(start, end, "time"))
    return parts + list(_parts(pattern, line))


def _parts(pattern: LogPattern, line: bytes) -> Iterator[RecognizedPart]:
    text = line.decode("utf-8", "replace")
    for part, expressions in pattern.lines:
        for line_pattern in expressions if part in line else ():
            try:
                matches = list(line_pattern.expression.finditer(text, timeout=PATTERN_TIME_S))
            except TimeoutError:
                raise SlowPatternError(line_pattern.expression.pattern) from None
            for found in matches if line_pattern.is_repeated else matches[:1]:
                for fact in FACTS:
                    if found.groupdict().get(fact):
                        yield RecognizedPart(*found.span(fact), fact)
            if matches:
                return
