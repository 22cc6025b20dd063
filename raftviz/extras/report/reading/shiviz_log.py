"""Read logs for ShiViz, a program that draws the events of distributed systems.

Instead of times, such a log contains a vector clock for each event: how many events of each host had
happened before, as far as this event can know. The sum of these numbers grows from a cause to its effect.
So it is a good time for the events.
"""

import json
from collections.abc import Iterator
from typing import NamedTuple

import regex

from raftviz.core.sim.units import US_PER_MS
from raftviz.extras.report.patterns.log_pattern import PATTERN_TIME_S

_EVENT = r"^(?<host>\S+) (?<clock>\{.*\})\n(?<event>.*)"
"""The form of most logs. Other logs contain such an expression in their first line."""

_GROUPS = {"host", "clock", "event"}

_SAMPLE = 1 << 16


class ShivizEvent(NamedTuple):
    """An event with the host to which it belongs. ``line`` is the line of its text."""

    line: int
    host: str
    time_us: int
    text: str


def is_shiviz(start: bytes) -> bool:
    """Return whether a log is one for ShiViz, according to its beginning."""
    text = start[:_SAMPLE].replace(b"\r\n", b"\n").decode("utf-8", "replace")
    try:
        return next(shiviz_events(text), None) is not None
    except TimeoutError:
        return False


def shiviz_events(text: str) -> Iterator[ShivizEvent]:
    """Yield the events of a log. If the text is not a log for ShiViz, yield nothing.

    Raises TimeoutError if the expression in the first line needs too long.
    """
    form = regex.compile(_EVENT, regex.MULTILINE)
    first = text.partition("\n")[0]
    if all(f"(?<{group}>" in first for group in _GROUPS):
        try:
            form = regex.compile(first, regex.MULTILINE)
        except regex.error:
            return
    line, at, end = 1, 0, 0
    while found := form.search(text, end, timeout=10 * PATTERN_TIME_S):
        end = max(found.end(), end + 1)
        try:
            clock = json.loads(found["clock"])
            total = sum(map(int, clock.values()))
        except (ValueError, AttributeError, TypeError):
            continue
        line += text.count("\n", at, found.start("event"))
        at = found.start("event")
        yield ShivizEvent(line, found["host"], total * US_PER_MS, found["event"])
