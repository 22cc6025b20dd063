"""Calculates the positions of everything on the timeline, such as arrows and symbols."""

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from operator import attrgetter, itemgetter

import attrs
import numpy as np

from raftviz.core.session.bookmarks import Bookmark
from raftviz.core.session.int_columns import Floats, Ints
from raftviz.core.sim.history import History
from raftviz.core.sim.links.partition import Groups
from raftviz.core.sim.time_display import SINCE_START, TimeDisplay
from raftviz.core.sim.units import NEVER
from raftviz.ui.base.theme.event_codes import MessageCode, MessageFate
from raftviz.ui.base.theme.geometry import text_width
from raftviz.ui.base.theme.time_axis import Lanes, Tick, TimeScale, ticks
from raftviz.ui.stage.timeline import bookmark_flags
from raftviz.ui.stage.timeline.election_timers import TimerBar, running_timer
from raftviz.ui.stage.timeline.index import WHOLE_WAY, TimelineIndex
from raftviz.ui.stage.timeline.shown_messages import (
    MessageStream,
    arrows_and_streams,
    heartbeats_fit,
)

_LOST_PX = 16.0
_MIN_BAND_PX = 2.0
_MIN_SYMBOL_PX = 4.0
_MAX_BANDS = 400


@attrs.frozen(eq=False)
class Arrows:
    """The visible messages. Each arrow goes from (x0, y0) to (x1, y1).

    ``rows`` contains the numbers of their rows in the ``legs`` of the ``TimelineIndex``. ``kind``,
    ``term``, ``fate``, ``held`` and ``load`` are copied from these rows.
    """

    rows: Ints
    x0: Floats
    y0: Floats
    x1: Floats
    y1: Floats
    kind: Ints
    term: Ints
    fate: Ints
    held: Ints
    load: Ints

    def __len__(self) -> int:
        return len(self.rows)


@attrs.frozen
class Split:
    """A period from ``x0`` to ``x1`` in which the network is partitioned into ``sides``."""

    x0: float
    x1: float
    sides: Groups
    event: int
    start_us: int


@attrs.frozen
class Band:
    """A part of a server's line in which the server's term, role and status stay the same.

    The part extends from ``x0`` to ``x1``. ``event`` is the number of the event that began the
    part, or -1 for the initial state.
    """

    lane: int
    x0: float
    x1: float
    term: int
    role: int
    status: int
    event: int
    start_us: int


@attrs.frozen
class ActionSymbol:
    """The symbol of an action, at the position ``x`` on a server's line."""

    x: float
    lane: int
    event: int


@attrs.frozen(eq=False)
class TimelinePicture:
    """The positions of everything that the timeline shows.

    ``streams`` replace arrows that are too dense. ``begin_x`` is the position at which the history begins,
    and ``head_x`` is the position of the last event. ``end_note`` is the text in the empty part after
    the last event. Arrows reveal no event after the first ``known_count`` events.
    """

    scale: TimeScale
    lanes: Lanes
    begin_x: float
    head_x: float
    has_heartbeats: bool
    arrows: Arrows
    splits: tuple[Split, ...]
    bands: tuple[Band, ...]
    symbols: tuple[ActionSymbol, ...]
    flags: tuple[bookmark_flags.FlagSign, ...]
    ticks: tuple[Tick, ...]
    end_note: str = ""
    begins_later: bool = False
    """Whether the history does not contain the first events, because they were deleted."""
    times: TimeDisplay = SINCE_START
    known_count: int = NEVER
    streams: tuple[MessageStream, ...] = ()
    timers: tuple[TimerBar, ...] = ()


def _estimated(text: str) -> float:
    return text_width(text, 11.0)


def timeline_picture(
    index: TimelineIndex,
    scale: TimeScale,
    lanes: Lanes,
    head_us: int,
    *,
    tick_px: float = 90.0,
    known_count: int = NEVER,
    fresh_us: float = -NEVER,
    marked: Sequence[Bookmark] = (),
    measure: bookmark_flags.Measure = _estimated,
) -> TimelinePicture:
    """Calculate the positions of everything on the timeline.

    The branch of ``index`` is simulated up to ``head_us``. Arrows that ended before
    ``fresh_us`` are left out, because the caller has already painted them. ``marked`` are the
    bookmarks on the branch.
    """
    rows = legs_in(index, scale.start_us, scale.end_us, head_us)
    heartbeats = heartbeats_fit(scale, len(rows))
    if fresh_us > scale.start_us:
        rows = rows[index.legs.column("end")[rows] >= fresh_us]
    rows, streams = arrows_and_streams(index, rows, scale, known_count, heartbeats=heartbeats)
    return TimelinePicture(
        scale,
        lanes,
        scale.x(index.branch.begins_us),
        scale.x(head_us),
        heartbeats,
        arrows(index, rows, scale, lanes, head_us, known_count),
        tuple(_splits(index, scale, head_us)),
        tuple(band for lane in index.spans for band in _bands(index, lane, scale, head_us)),
        _action_symbols(index, scale),
        bookmark_flags.placed_flags(marked, scale, lanes, measure),
        ticks(scale, tick_px, index.history.times),
        end_note(index.history),
        begins_later=index.branch.begins_us > 0,
        times=index.history.times,
        known_count=known_count,
        streams=streams,
        timers=_timers(index, scale, head_us, known_count),
    )


def end_note(history: History) -> str:
    """Return the text in the empty part of the timeline after the last event."""
    if history.is_live:
        return "Hasn't happened yet"
    if history.is_from_logs:
        return "End of the logs"
    return "End of the recording" if history.is_recording else "Not simulated yet"


def legs_in(index: TimelineIndex, first_us: float, last_us: float, head_us: int) -> Ints:
    """Return the row numbers of the messages in flight between ``first_us`` and ``last_us``."""
    since = index.legs.column("since")
    low = int(np.searchsorted(since, first_us - index.longest_us))
    high = int(np.searchsorted(since, min(last_us, head_us), side="right"))
    end = index.legs.column("end")
    rows = np.flatnonzero(end[low:high] >= first_us) + low
    before = [row for row in index.held_rows if row < low and end[row] >= first_us]
    return np.concatenate([np.array(before, dtype=np.int64), rows]) if before else rows


def has_result(index: TimelineIndex, first_us: float, last_us: float, known_count: int) -> bool:
    """Return whether a client receives a result in this period, and in the first ``known_count`` events."""
    rows = legs_in(index, first_us, last_us, NEVER)
    kind, end = (index.legs.column(field)[rows] for field in ("kind", "end"))
    results = rows[(kind == MessageCode.CLIENT_ANSWER) & (end <= last_us)]
    return MessageFate.ARRIVED in index.fates(results, known_count)


def arrows(
    index: TimelineIndex,
    rows: Ints,
    scale: TimeScale,
    lanes: Lanes,
    head_us: int,
    known_count: int = NEVER,
) -> Arrows:
    """Return the arrows of the messages in ``rows``. Arrows end at ``head_us`` at the latest."""
    take = {field: index.legs.column(field)[rows] for field in index.legs.fields}
    take["fate"] = index.fates(rows, known_count)
    since, until = take["since"], np.minimum(take["end"], head_us)
    span = np.maximum(take["arrives"] - since, 1)
    begun: Floats = take["part"] / float(WHOLE_WAY)
    covered = np.clip(begun + (1.0 - begun) * (until - since) / span, 0.0, 1.0)
    arrived = (take["fate"] == MessageFate.ARRIVED) | (take["fate"] == MessageFate.WAITS)
    covered = np.where(arrived, 1.0, covered)
    lane_y = np.array([lanes.y(lane) for lane in range(lanes.servers + 1)], dtype=np.float64)
    source, target = lane_y[take["source"]], lane_y[take["target"]]
    x0, x1 = _x(since, scale), _x(until, scale)
    y0, y1 = source + (target - source) * begun, source + (target - source) * covered
    if (lost := take["fate"] == MessageFate.LOST).any():
        legs = zip(
            *(take[key][lost].tolist() for key in ("source", "target", "ended")), strict=True
        )
        y1[lost] = [_obstacle_y(index, lanes, *leg) for leg in legs]
        take["load"][lost] = 0  # a short, thick line would hide its cross
        # With one length, the messages of a broadcast share their cross at a partition.
        x1[lost] = np.minimum(x1[lost], x0[lost] + _LOST_PX * lanes.unit)
    return Arrows(
        rows,
        x0,
        y0,
        x1,
        y1,
        *(take[key] for key in ("kind", "term", "fate", "held", "load")),
    )


def _x(times_us: Ints, scale: TimeScale) -> Floats:
    return (times_us.astype(np.float64) - scale.start_us) / scale.us_per_px


def _obstacle_y(index: TimelineIndex, lanes: Lanes, source: int, target: int, ended: int) -> float:
    """Return where a message ends that the event ``ended`` has lost: just before its receiver.

    A partition stops it where it leaves its sender's side, nearer to the smaller side.
    """
    *_, sides = index.splits[bisect_right(index.splits, ended, key=itemgetter(1)) - 1]
    side_of = {server: side for side in sides for server in side}
    own, other, step = side_of.get(source), side_of.get(target), 1 if target > source else -1
    if own and other and own != other:
        target = next((lane for lane in range(source, target, step) if lane not in own), target)
        if len(own) < len(other):
            return lanes.y(target - step) + step * lanes.pitch / 4
    return lanes.y(target) - step * lanes.pitch / 4


def _while_leading(timer: TimerBar, index: TimelineIndex, count: int) -> TimerBar:
    """Let the spare time of a winner end where it crashes or steps down."""
    if timer.has_voted or not timer.spare_us:
        return timer
    events = index.spans[timer.lane].column("event")
    at = bisect_right(events, timer.event)
    if at == len(events) or events[at] >= count:
        return timer
    led_us = index.branch[int(events[at])].time_us - timer.end_us
    return attrs.evolve(timer, spare_us=min(timer.spare_us, led_us))


def _timers(
    index: TimelineIndex, scale: TimeScale, head_us: int, known_count: int
) -> tuple[TimerBar, ...]:
    """Return the visible election timers, or none if they are too many to tell apart."""
    low, high = (
        bisect_right(index.timers, time_us, key=attrgetter("end_us"))
        for time_us in (
            scale.start_us - index.longest_timer_us,
            scale.end_us + index.longest_timer_us,
        )
    )
    if high - low > _MAX_BANDS:
        return ()
    count = min(known_count, len(index))
    ended = (
        _while_leading(timer, index, count)
        for timer in index.timers[low:high]
        if timer.event < count
    )
    hosts = index.history.hosts_at(index.branch, count).values()
    return tuple(
        timer
        for timer in (*ended, *(running_timer(host, head_us) for host in hosts))
        if timer
        and timer.start_us < scale.end_us
        and timer.end_us + timer.spare_us > scale.start_us
    )


def _splits(index: TimelineIndex, scale: TimeScale, head_us: int) -> Iterator[Split]:
    low = max(0, bisect_right(index.splits, scale.start_us, key=itemgetter(0)) - 1)
    high = bisect_right(index.splits, min(scale.end_us, head_us), key=itemgetter(0))
    for row in range(low, high):
        start_us, event, sides = index.splits[row]
        end_us = min(index.splits[row + 1][0], head_us) if row + 1 < len(index.splits) else head_us
        if sides and end_us - start_us >= scale.us_per_px:
            yield Split(scale.x(start_us), scale.x(end_us), sides, event, start_us)


def _bands(index: TimelineIndex, lane: int, scale: TimeScale, head_us: int) -> Iterator[Band]:
    spans = index.spans[lane]
    starts = spans.column("start")
    low = max(0, int(np.searchsorted(starts, scale.start_us, side="right")) - 1)
    high = int(np.searchsorted(starts, min(scale.end_us, head_us), side="right"))
    if low >= high:  # the visible time range contains no simulated events
        return
    rows = np.arange(low, high)
    if len(rows) > _MAX_BANDS:  # Most bands are narrower than a pixel, so paint only some of them
        step = scale.us_per_px * _MIN_BAND_PX
        seen = np.arange(max(scale.start_us, float(starts[0])), min(scale.end_us, head_us), step)
        rows = np.unique(np.searchsorted(starts, seen, side="right") - 1)
    begins = starts[rows].tolist()
    ends = [*begins[1:], head_us if high == len(starts) else int(starts[high])]
    fields = [spans.column(field) for field in ("term", "role", "status", "event")]
    for row, start, end in zip(rows.tolist(), begins, ends, strict=True):
        if end > start:
            term, role, status, event = (int(field[row]) for field in fields)
            x0, x1 = scale.x(start), scale.x(min(end, head_us))
            yield Band(lane, x0, x1, term, role, status, event, start)


def _action_symbols(index: TimelineIndex, scale: TimeScale) -> tuple[ActionSymbol, ...]:
    times = index.actions.column("time")
    margin = 400 * scale.us_per_px  # Labels of earlier actions can extend into the visible range
    low = int(np.searchsorted(times, scale.start_us - margin))
    high = int(np.searchsorted(times, scale.end_us, side="right"))
    lanes, events = index.actions.column("lane"), index.actions.column("event")
    seen: dict[tuple[int, int], ActionSymbol] = {}
    for row in range(low, high) if high - low <= _MAX_BANDS else range(low, high, 7):
        x = scale.x(float(times[row]))
        lane = int(lanes[row])
        seen.setdefault((lane, round(x / _MIN_SYMBOL_PX)), ActionSymbol(x, lane, int(events[row])))
    return tuple(seen.values())
