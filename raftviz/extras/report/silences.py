"""Collect how long servers have not responded, as far as the lines of other servers say so."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

from raftviz.extras.report.conclusions.evidence import CitedLine
from raftviz.extras.report.conclusions.server_events import ServerEvent
from raftviz.extras.report.times.log_times import read_duration


class Silence(NamedTuple):
    """A line that says for how long its writer has had no response from another server."""

    line: CitedLine
    length_us: int

    @property
    def start_us(self) -> int:
        """The time since which there has been no response."""
        return self.line.time_us - self.length_us


class Silences:
    """Keeps the last line about each time without a response."""

    def __init__(self) -> None:
        self._found: dict[tuple[int, int], list[Silence]] = defaultdict(list)

    def note(self, line: CitedLine, facts: Mapping[str, Any]) -> None:
        """Note what a line says."""
        other = facts.get("unreachable")
        if other and (length_us := read_duration(facts.get("duration", ""))):
            found, silence = self._found[line.server, other], Silence(line, length_us)
            if (
                found
                and found[-1].length_us <= length_us
                and silence.start_us < found[-1].line.time_us
            ):
                found.pop()
            found.append(silence)

    def longest(self, events: Iterable[ServerEvent]) -> Silence | None:
        """Return the longest time without a response that the lines of some events state."""
        found = (
            silence
            for event in events
            if event.kind == "unreachable"
            for silence in self._found.get((event.first.server, event.server), ())
            if event.first.time_us <= silence.line.time_us <= event.last.time_us
        )
        return max(found, key=lambda silence: silence.length_us, default=None)
