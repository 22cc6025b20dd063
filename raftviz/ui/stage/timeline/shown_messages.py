"""Decides which messages are arrows, and which are so dense that they merge into a stream.

Only heartbeats are omitted for lack of room. Messages are counted in fixed cells of time, so that scrolling
does not change what the chart has painted.
"""

from math import ceil

import attrs
import numpy as np
from numpy.typing import NDArray

from raftviz.core.session.int_columns import Ints
from raftviz.core.sim.events import ActionPerformed, Delivered, Lost
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.units import NEVER
from raftviz.raft.messages import AppendEntriesRequest, ClientRequest
from raftviz.ui.base.theme.event_codes import MessageCode, MessageFate
from raftviz.ui.base.theme.message_symbols import shape_of
from raftviz.ui.base.theme.time_axis import TimeScale
from raftviz.ui.stage.timeline.index import TimelineIndex

_PX_PER_MESSAGE = 1.5
_CELL_PX = 24
_MOST_ARROWS, _MOST_ARROWS_PER_SERVER = 36, 4
"""A cell has arrows up to the higher of these limits, so two round trips to all servers always fit."""

_ALWAYS_NEEDED = (MessageCode.VOTE_REQUEST, MessageCode.VOTE_GRANTED, MessageCode.CLIENT_ANSWER)


@attrs.frozen
class MessageStream:
    """A shaded area that stands for ``count`` messages between the lanes ``top`` and ``bottom``."""

    start_us: int
    end_us: int
    top: int
    bottom: int
    term: int
    count: int


def heartbeats_fit(scale: TimeScale, legs: int) -> bool:
    """Return whether a time range with this number of messages has room for its heartbeats."""
    return legs * _PX_PER_MESSAGE <= scale.width


def cell_us(scale: TimeScale) -> int:
    """Return the duration of the cells in which messages are counted."""
    return ceil(_CELL_PX * scale.us_per_px)


def arrows_and_streams(
    index: TimelineIndex, rows: Ints, scale: TimeScale, known_count: int, *, heartbeats: bool
) -> tuple[Ints, tuple[MessageStream, ...]]:
    """Return those of these rows of ``legs`` that are arrows, and the streams that contain the others.

    A message that an action changed is always an arrow. No event after ``known_count`` counts.
    """
    column, cell = index.legs.column, cell_us(scale)
    since = column("since")[: np.searchsorted(column("event"), known_count)]
    rows = rows[rows < len(since)]
    is_arrow = _is_changed(index, rows, known_count)
    most = max(_MOST_ARROWS, _MOST_ARROWS_PER_SERVER * index.servers)
    streams, first = [], 0
    while first < len(rows):
        start_us = int(since[rows[first]]) // cell * cell
        low, high = since.searchsorted([start_us, start_us + cell])
        last = int(rows.searchsorted(high))
        carries = column("kind")[low:high] > MessageCode.HEARTBEAT_ANSWER
        merged = np.flatnonzero(carries) + low
        if len(merged) > most:
            merged = merged[~_is_changed(index, merged, known_count)]
        if len(merged) > most:
            streams.append(_stream(index, merged, known_count))
        else:
            is_arrow[first:last] |= heartbeats or carries[rows[first:last] - low]
        first = last
    return rows[is_arrow], tuple(streams)


def election_legs(index: TimelineIndex, rows: Ints) -> Ints:
    """Filter ``rows`` of ``index.legs`` down to the messages that explain elections.

    Keep vote requests, granted votes, and messages that change a term or a role, or end a drawn
    timer. Keep each client's first request and its result, which show how long the client waited.
    Also keep the messages that lead to this result: the request that a leader accepts, the copies
    of the entry, and the response that commits it.
    """
    changes = {timer.event for timer in index.timers}
    changes.update(*(spans.column("event").tolist() for spans in index.spans.values()))
    is_result = index.legs.column("kind") == MessageCode.CLIENT_ANSWER
    changes.update(index.legs.column("event")[is_result].tolist())

    def is_needed(row: int) -> bool:
        kind, sent, ended = (index.legs.value(row, field) for field in ("kind", "event", "ended"))
        if ended < NEVER and _appends_command(index.branch[ended]):
            return True
        if kind == MessageCode.CLIENT_REQUEST:
            return isinstance(index.branch[sent].event, ActionPerformed) or ended in changes
        end = index.branch[ended].event if ended < NEVER else None
        if isinstance(end, Lost) and end.why == "crashed":
            return False
        if isinstance(end, Delivered) and shape_of(end.flight.message) == "pre_refused":
            return True  # It explains why no election begins.
        return kind in _ALWAYS_NEEDED or ended in changes

    return np.array([*filter(is_needed, rows.tolist())], dtype=np.int64)


def _appends_command(record: Record) -> bool:
    """Return whether a message has added a client's command to its receiver's log in this event."""
    event, before, after = record.event, record.before, record.after
    if not (isinstance(event, Delivered) and isinstance(before, Host) and isinstance(after, Host)):
        return False
    message = event.flight.message
    has_command = isinstance(message, ClientRequest) or (
        isinstance(message, AppendEntriesRequest)
        and any(entry.command for entry in message.entries)
    )
    return has_command and before.server.log != after.server.log


def _is_changed(index: TimelineIndex, rows: Ints, known_count: int) -> NDArray[np.bool_]:
    """Return for each of these legs whether an action on its message began or ended it."""
    is_sent_on = index.fates(rows, known_count) == MessageFate.SENT_ON
    is_changed: NDArray[np.bool_] = is_sent_on | (index.legs.column("changed")[rows] == 1)
    return is_changed


def _stream(index: TimelineIndex, rows: Ints, known_count: int) -> MessageStream:
    since, end, source, target, term = (
        index.legs.column(field)[rows] for field in ("since", "end", "source", "target", "term")
    )
    lanes = np.concatenate([source, target[index.fates(rows, known_count) != MessageFate.LOST]])
    usual_term = np.sort(term)[
        (len(term) + np.count_nonzero(term == 0) - 1) // 2
    ]  # clients have term 0
    return MessageStream(
        *map(int, (since[0], end.max(), lanes.min(), lanes.max(), usual_term, len(rows)))
    )
