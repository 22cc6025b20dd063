"""Compute hashes of events, to detect whether a scenario now runs differently than before.

``trace_hash`` includes the whole text of every event, which is slow. A fingerprint is faster,
because it only includes some numbers of each event (such as the time and the type) and the final
states of the servers. Saved sessions contain fingerprints. When a session is opened, its events
must have the same fingerprints again.
"""

import struct
from collections.abc import Iterator
from hashlib import blake2b, sha256

import attrs

from raftviz.core.scenario.trace_text import server_text, trace_lines
from raftviz.core.sim.events import (
    ActionPerformed,
    Applied,
    Delivered,
    Lost,
    TimedOut,
    UnexplainedChange,
    Woke,
    Wrote,
)
from raftviz.core.sim.history import Branch, History, Record

_KINDS: dict[type, int] = {
    kind: number
    for number, kind in enumerate(
        (Delivered, Lost, TimedOut, Wrote, Woke, ActionPerformed, UnexplainedChange, Applied)
    )
}

_AT_A_TIME = 250
"""The number of events to read at a time, so that the window stays responsive."""


@attrs.frozen
class FingerprintMark:
    """The fingerprint (a hash) of the first ``events`` events of a branch."""

    events: int
    fingerprint: str


class Fingerprint:
    """Computes a fingerprint (a hash) of the events in a branch. The first event has the index ``start``."""

    def __init__(self, history: History, branch: Branch, start: int) -> None:
        self._history = history
        self._branch = branch
        self._start = start
        self._hash = blake2b(digest_size=8)
        self.events = 0
        """The number of events that the fingerprint includes so far."""
        self.marks: list[FingerprintMark] = []
        """Fingerprints of the first 100, 200, 500, 1,000, 2,000, … events."""

    def taking(self, events: int) -> Iterator[None]:
        """Add the next events to the fingerprint, until it includes ``events`` events.

        Yields regularly, so that the window stays responsive.
        """
        while self.events < events:
            mark = _next_mark(self.events)
            stop = min(events, mark, self.events + _AT_A_TIME)
            start = self._start
            self._hash.update(_packed(self._branch, start + self.events, start + stop))
            self.events = stop
            if stop == mark:
                self.marks.append(self.mark())
            yield

    def mark(self) -> FingerprintMark:
        """Return the fingerprint of the events that are included so far."""
        whole, count = self._hash.copy(), self._start + self.events
        for number in self._history.servers_at(self._branch, count):
            server = self._history.host_at(self._branch, number, count).server
            values = sorted(server.replica.values.items())
            whole.update(f"{server_text(server)} {values}\n".encode())
        return FingerprintMark(self.events, whole.hexdigest())


def _next_mark(events: int) -> int:
    """Return the lowest number of 100, 200, 500, 1,000, 2,000, 5,000, … that is higher than ``events``."""
    power = 100
    while True:
        for mark in (power, 2 * power, 5 * power):
            if mark > events:
                return mark
        power *= 10


def _packed(branch: Branch, first: int, last: int) -> bytes:
    numbers: list[int] = []
    for record in branch.records(first, last):
        numbers += _numbers(record)
    return struct.pack(f"<{len(numbers)}q", *numbers)


def _numbers(record: Record) -> tuple[int, ...]:
    kind = _KINDS[type(record.event)]
    return (record.time_us, kind, record.part, record.cause, len(record.flights))


def trace_hash(history: History) -> str:
    """Return the SHA-256 hash of all events of all branches, in hexadecimal."""
    digest = sha256()
    for branch in history.branches:
        digest.update(f"branch {branch.name} {branch.fork}\n".encode())
        for line in trace_lines(branch, branch.fork, naming=history.naming):
            digest.update(line.encode())
            digest.update(b"\n")
    return digest.hexdigest()
