"""Write a history as a log for ShiViz, a program that shows the events of distributed systems.

Each event has a vector clock. It counts the events that can have influenced this event: the earlier
events on the same server or client, and the events on others that it can know about from messages.
ShiViz compares the clocks to find out which events happened before others. Lost messages and
partitions change no server or client, so the log does not contain them.

The first two lines are regular expressions. ShiViz uses the first to find the events, and the
second to find the start of each branch. It shows each branch as a separate execution.
"""

import json
from collections.abc import Iterator, Mapping

from raftviz.core.reason_words.table import reason_sentence
from raftviz.core.scenario.trace_text import event_text
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import NETWORK, Branch, History, Record
from raftviz.core.sim.units import US_PER_MS
from raftviz.raft.addresses import Address
from raftviz.raft.addresses import standard_name as name

PARSER = r"(?<ms>\S+) (?<event>.*)\n(?<why>.*)\n(?<host>\S+) (?<clock>\{.*\})"
"""The regular expression with which ShiViz finds the events. Each event has three lines."""

DELIMITER = r"^=== (?<trace>.*) ===$"
"""The regular expression with which ShiViz finds the start of a branch: a line with its name."""

Clock = Mapping[Address, int]


def shiviz_lines(history: History) -> Iterator[str]:
    """Yield the lines of the log for ShiViz, without line breaks."""
    yield PARSER
    yield DELIMITER
    for place, branch in enumerate(history.visible, 1):
        # Two branches can have the same name, but two ShiViz executions cannot. So add a number to
        # each name.
        yield f"=== {place}: {' '.join(branch.name.split())} ==="
        for record, clock in clocks(branch):
            ms, us = divmod(record.time_us, US_PER_MS)
            yield f"{ms}.{us:03d} {_on_one_line(event_text(record.event, history.naming))}"
            yield _on_one_line(" ".join(reason_sentence(because) for because in record.because))
            counts = {name(process): count for process, count in sorted(clock.items())}
            yield f"{name(record.part)} {json.dumps(counts)}"


def shiviz_event_count(history: History) -> int:
    """Return the number of events that the log for ShiViz will have."""
    events = (record for branch in history.visible for record in branch.records())
    return sum(record.part != NETWORK for record in events)


def clocks(branch: Branch) -> Iterator[tuple[Record, Clock]]:
    """Yield each event of a server or client in a branch, with the vector clock of this server or client."""
    now: dict[Address, Clock] = {}
    sent: dict[int, Clock] = {}
    for number, record in enumerate(branch.records()):
        part = record.part
        if part == NETWORK:
            continue
        clock = dict(now.get(part, {}))
        event = record.event
        # A paused server has not read the message yet. So do not add the sender's clock to the
        # clock of this server.
        if isinstance(event, Delivered) and not event.waits:
            for process, count in sent.get(event.flight.cause, {}).items():
                clock[process] = max(clock.get(process, 0), count)
        clock[part] = clock.get(part, 0) + 1
        now[part] = clock
        if record.flights:
            sent[number] = clock
        yield record, clock


def _on_one_line(text: str) -> str:
    return " ".join(text.split())
