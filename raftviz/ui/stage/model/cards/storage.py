"""The disk shelf of a card: what a server has saved, what it is saving, and which messages wait for this."""

from collections.abc import Iterator
from typing import NamedTuple

import msgspec

from raftviz.core.explain.event_words.message_words import index_span, message_words
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import CRASHED, Host, Write
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.moment_counts import saved_part
from raftviz.core.sim.units import NEVER
from raftviz.raft.log import Log
from raftviz.raft.messages import AppendEntriesResponse, entries_of, term_of
from raftviz.raft.server import Persistent
from raftviz.ui.base.theme.message_symbols import REFUSALS, REQUESTS, shape_of
from raftviz.ui.stage.model.cards.waits import saving_words
from raftviz.ui.stage.model.state import StageState

_FILL_STEPS = 32
"""A write's progress has this number of steps, so that most frames need no repainting."""


class ShelfValues(NamedTuple):
    """The term and the vote on a shelf. Hidden values are empty."""

    term: str = ""
    vote: str = ""


class WaitingMessage(NamedTuple):
    """A message that a server sends when a write has finished."""

    label: str
    receiver: str
    term: int
    is_request: bool


class DiskShelf(msgspec.Struct, frozen=True, gc=False):
    """A disk with its ``stored`` state, and the states that the pending ``writes`` will store, in order.

    The first write takes the time ``span_us``. The ``queue`` begins with the oldest message.
    """

    stored: Persistent
    values: ShelfValues
    in_memory: ShelfValues
    term_in_memory: int
    unsaved: ShelfValues
    """Those values in memory that a crash would lose."""
    writes: tuple[Persistent, ...]
    span_us: tuple[int, int]
    queue: tuple[WaitingMessage, ...]
    words: tuple[str, str]
    """What is on the disk, and what is only in memory, for screen readers."""
    saving: tuple[str, ...]
    """The lines of the card's note that describe the write. The disk shelf makes them redundant."""

    def __hash__(self) -> int:
        """Leave out the stored states, because the state machine in a snapshot has no hash."""
        return hash((self.span_us, self.words))

    def share(self, time_us: float) -> float:
        """Return how much of the first write is done. A write that is still pending is never full."""
        start, end = self.span_us
        steps = int(_FILL_STEPS * (time_us - start) / (end - start)) if start < end < NEVER else 0
        return min(max(steps, 0), _FILL_STEPS - 1) / _FILL_STEPS

    def write_of(self, index: int) -> int | None:
        """Return the position in ``writes`` of the first write that changes this index, or None."""
        old = self.stored.log.slice(index, index)
        changes = (write.log.slice(index, index) != old for write in self.writes)
        return next((at for at, has_changed in enumerate(changes) if has_changed), None)


def disk_shelf(state: StageState, host: Host) -> DiskShelf | None:
    """Return a server's disk shelf, or None if it is hidden or the server's state is unknown."""
    if "memory" not in state.details or host.unknown:
        return None
    moment, disk = state.moment, host.disk
    stored, writes = saved_part(moment, host.id, disk.durable), disk.writes
    server = stored if host.status is CRASHED else host.server.persistent
    values, in_memory = _values(moment, stored), _values(moment, server)
    has_new_term = server.current_term != stored.current_term
    # Only a rule that never saves the term leaves a vote on a disk with term 0.
    is_later_vote = has_new_term and stored.current_term
    has_new_vote = server.voted_for and (is_later_vote or server.voted_for != stored.voted_for)
    unsaved = ShelfValues(
        in_memory.term if has_new_term else "", in_memory.vote if has_new_vote else ""
    )
    saved = max(server.log.last_common_index(stored.log), stored.log.snapshot_index)
    words = (
        _listed("on disk", *values, _entries(1, stored.log), _snapshot(stored.log)),
        _listed("only in memory", *unsaved, _entries(saved + 1, server.log)),
    )
    is_running = writes and host.can_write
    return DiskShelf(
        stored,
        values,
        in_memory,
        server.current_term,
        unsaved,
        tuple(saved_part(moment, host.id, write.persistent) for write in writes),
        (_start_of(moment, host.id, writes[0]), writes[0].done_us) if is_running else (0, 0),
        tuple(_waiting_messages(moment, host)),
        words,
        () if disk.full else tuple(saving_words(state, host)),
    )


def _values(moment: Moment, state: Persistent) -> ShelfValues:
    term, secrecy = f"term {state.current_term}", moment.secrecy
    vote = f"voted for {moment.naming.name(state.voted_for)}" if state.voted_for else "no vote"
    hides_votes = not secrecy.shows_votes and secrecy.question_hides_votes
    return ShelfValues(term if secrecy.shows_terms else "", "" if hides_votes else vote)


def _start_of(moment: Moment, server: int, write: Write) -> int:
    """Return when the disk began this write, or began it again after a failure."""
    number = moment.branch.last_change(server, moment.count)
    while number is not None:
        record = moment.branch[number]
        before = record.before.disk.writes if isinstance(record.before, Host) else ()
        if not before or before[0].done_us != write.done_us:
            return record.time_us
        number = moment.branch.last_change(server, number)
    return moment.history.start.time_us


def _waiting_messages(moment: Moment, host: Host) -> Iterator[WaitingMessage]:
    for target, message in (it for write in host.disk.writes for it in write.messages):
        words = message_words(moment, Flight(0, host.id, target, message, -1, 0, NEVER))
        shape, label = shape_of(message), words.label if words else "heartbeat"
        if entries := entries_of(message):
            label = index_span(entries[0].index, entries[-1].index)
        elif isinstance(message, AppendEntriesResponse) and message.success:
            label = f"✓ #{message.match_index}" if message.match_index else "✓"
        elif shape in REFUSALS or shape in ("granted", "pre_granted"):
            label = f"{'✗' if shape in REFUSALS else '✓'} {label}"
        yield WaitingMessage(label, moment.naming.name(target), term_of(message), shape in REQUESTS)


def _listed(title: str, *values: str) -> str:
    return f"{title}: {', '.join(filter(None, values))}" if any(values) else ""


def _snapshot(log: Log) -> str:
    return f"snapshot up to #{log.snapshot_index}" if log.snapshot_index else ""


def _entries(first: int, log: Log) -> str:
    return index_span(first, log.last_index) if first <= log.last_index else ""
