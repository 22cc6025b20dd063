"""Calculates the positions of everything on the timeline, such as arrows and symbols.

If more than ``DENSE_ABOVE`` messages are visible, shaded areas replace the arrows.
"""

from collections.abc import Iterator

import numpy as np

from raftviz.core.session.int_columns import Floats, Ints
from raftviz.core.sim.history import History
from raftviz.core.sim.time_display import SINCE_START, TimeDisplay
from raftviz.core.sim.units import NEVER
from raftviz.system.immutable import value
from raftviz.ui.base.theme.event_codes import Fate
from raftviz.ui.base.theme.geometry import text_width
from raftviz.ui.base.theme.time_axis import Lanes, Tick, TimeScale, ticks
from raftviz.ui.stage.timeline import branches_and_bookmarks
from raftviz.ui.stage.timeline.index import WHOLE_WAY, TimelineIndex

DENSE_ABOVE = 3_000
"""The maximum number of messages that are shown as arrows."""

_MIN_BAND_PX = 2.0
_MIN_MARK_PX = 4.0
_MAX_BANDS = 400


@value(eq=False)
class Arrows:
    """The visible messages. Each arrow goes from (x0, y0) to (x1, y1).

    ``rows`` contains the numbers of their rows in the ``legs`` of the ``TimelineIndex``. ``kind``,
    ``term``, ``fate`` and ``held`` are copied from these rows.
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

    def __len__(self) -> int:
        return len(self.rows)


@value(eq=False)
class Density:
    """The number of messages between neighboring servers. It is shown if there are too many arrows.

    ``weight[gap, column]`` is the number of messages that cross the gap between two servers'
    lines, for each column of ``column_px`` pixels. Heartbeats count less than other messages.
    Gap 0 is between the line of the clients and the line of S1. ``term[column]`` is the highest
    current term of any server at the end of this column. ``legs`` is the number of all visible
    messages.
    """

    weight: Floats
    term: Ints
    column_px: float
    legs: int


@value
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


@value
class Mark:
    """The symbol of an action, at the position ``x`` on a server's line."""

    x: float
    lane: int
    event: int


@value
class Fork:
    """The point where two branches begin to differ.

    If the shown branch begins at this point, ``own`` is True.
    """

    x: float
    name: str
    own: bool
    color: int


@value(eq=False)
class TimelinePicture:
    """The positions of everything that the timeline shows.

    If too many messages are visible, ``arrows`` is None, and ``density`` is shown instead.
    Otherwise, ``density`` is None. ``begin_x`` is the position at which the history begins, and
    ``head_x`` is the position of the last event. ``legs`` is
    the number of visible messages. ``end_note`` is the text in the empty part after the last event.
    """

    scale: TimeScale
    lanes: Lanes
    begin_x: float
    head_x: float
    legs: int
    arrows: Arrows | None
    density: Density | None
    bands: tuple[Band, ...]
    marks: tuple[Mark, ...]
    forks: tuple[Fork, ...]
    tracks: branches_and_bookmarks.SideTracks
    flags: branches_and_bookmarks.FlagRow
    ticks: tuple[Tick, ...]
    end_note: str = ""
    begins_later: bool = False
    """Whether the history does not contain the first events, because they were deleted."""
    times: TimeDisplay = SINCE_START


def _estimated(text: str) -> float:
    return text_width(text, 11.0)


def timeline_picture(
    index: TimelineIndex,
    scale: TimeScale,
    lanes: Lanes,
    head_us: int,
    *,
    tick_px: float = 90.0,
    column_px: float = 1.0,
    fresh_us: float = -NEVER,
    context: branches_and_bookmarks.TimelineContext | None = None,
    measure: branches_and_bookmarks.Measure = _estimated,
) -> TimelinePicture:
    """Calculate the positions of everything on the timeline.

    The branch of ``index`` is simulated up to ``head_us``. Arrows that ended before
    ``fresh_us`` are left out, because the caller has already painted them.
    """
    context = context or branches_and_bookmarks.context_of(index.history, index.branch)
    rows = legs_in(index, scale.start_us, scale.end_us, head_us)
    count = len(rows)
    dense = count > DENSE_ABOVE
    if not dense and fresh_us > scale.start_us:
        rows = rows[index.legs.column("end")[rows] >= fresh_us]
    return TimelinePicture(
        scale,
        lanes,
        scale.x(index.branch.begins_us),
        scale.x(head_us),
        count,
        None if dense else arrows(index, rows, scale, lanes, head_us),
        density(index, scale, head_us, column_px) if dense else None,
        tuple(band for lane in index.spans for band in _bands(index, lane, scale, head_us)),
        _marks(index, scale),
        _forks(context, scale),
        branches_and_bookmarks.side_tracks(context.others, scale, lanes, measure),
        branches_and_bookmarks.flag_row(context, scale, lanes, measure),
        ticks(scale, tick_px, index.history.times),
        end_note(index.history),
        begins_later=index.branch.begins_us > 0,
        times=index.history.times,
    )


def end_note(history: History) -> str:
    """Return the text in the empty part of the timeline after the last event."""
    if history.is_live:
        return "Not happened yet"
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


def arrows(
    index: TimelineIndex, rows: Ints, scale: TimeScale, lanes: Lanes, head_us: int
) -> Arrows:
    """Return the arrows of the messages in ``rows``. Arrows end at ``head_us`` at the latest."""
    take = {field: index.legs.column(field)[rows] for field in index.legs.fields}
    since, until = take["since"], np.minimum(take["end"], head_us)
    span = np.maximum(take["arrives"] - since, 1)
    begun: Floats = take["part"] / float(WHOLE_WAY)
    covered = np.clip(begun + (1.0 - begun) * (until - since) / span, 0.0, 1.0)
    arrived = (take["fate"] == Fate.ARRIVED) | (take["fate"] == Fate.WAITS)
    covered = np.where(arrived, 1.0, covered)
    lane_y = np.array([lanes.y(lane) for lane in range(lanes.servers + 1)], dtype=np.float64)
    source, target = lane_y[take["source"]], lane_y[take["target"]]
    return Arrows(
        rows,
        _x(since, scale),
        source + (target - source) * begun,
        _x(until, scale),
        source + (target - source) * covered,
        *(take[key] for key in ("kind", "term", "fate", "held")),
    )


def _x(times_us: Ints, scale: TimeScale) -> Floats:
    return (times_us.astype(np.float64) - scale.start_us) / scale.us_per_px


def density(
    index: TimelineIndex, scale: TimeScale, head_us: int, column_px: float = 1.0
) -> Density:
    """Return how many messages are sent between neighboring servers, for each column of pixels."""
    since, cover = index.legs.column("since"), index.cover()
    columns = int(np.ceil(scale.width / column_px))
    edges = scale.start_us + np.arange(columns + 1) * (column_px * scale.us_per_px)
    at = np.searchsorted(since, edges)
    high = int(np.searchsorted(since, head_us, side="right"))
    return Density(
        cover[:, at[1:]] - cover[:, at[:-1]],
        _highest_terms(index, edges[1:]),
        column_px,
        int(min(at[-1], high) - at[0]),
    )


def _highest_terms(index: TimelineIndex, times_us: Floats) -> Ints:
    """Return the highest current term of any server at each time.

    The terms in the messages are not suitable. The messages of clients have no term, and pre-vote
    requests contain the next term, even if no election follows.
    """
    spans = index.spans.values()
    starts = np.concatenate([span.column("start") for span in spans])
    order = np.argsort(starts, kind="stable")
    highest = np.maximum.accumulate(np.concatenate([span.column("term") for span in spans])[order])
    return highest[np.maximum(np.searchsorted(starts[order], times_us, side="right") - 1, 0)]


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
        seen = np.arange(max(scale.start_us, 0.0), min(scale.end_us, head_us), step)
        rows = np.unique(np.searchsorted(starts, seen, side="right") - 1)
    begins = starts[rows].tolist()
    ends = [*begins[1:], head_us if high == len(starts) else int(starts[high])]
    fields = [spans.column(field) for field in ("term", "role", "status", "event")]
    for row, start, end in zip(rows.tolist(), begins, ends, strict=True):
        if end > start:
            term, role, status, event = (int(field[row]) for field in fields)
            x0, x1 = scale.x(start), scale.x(min(end, head_us))
            yield Band(lane, x0, x1, term, role, status, event, start)


def _marks(index: TimelineIndex, scale: TimeScale) -> tuple[Mark, ...]:
    times = index.marks.column("time")
    margin = 400 * scale.us_per_px  # Labels of earlier actions can extend into the visible range
    low = int(np.searchsorted(times, scale.start_us - margin))
    high = int(np.searchsorted(times, scale.end_us, side="right"))
    lanes, events = index.marks.column("lane"), index.marks.column("event")
    seen: dict[tuple[int, int], Mark] = {}
    for row in range(low, high) if high - low <= _MAX_BANDS else range(low, high, 7):
        x = scale.x(float(times[row]))
        lane = int(lanes[row])
        seen.setdefault((lane, round(x / _MIN_MARK_PX)), Mark(x, lane, int(events[row])))
    return tuple(seen.values())


def _forks(context: branches_and_bookmarks.TimelineContext, scale: TimeScale) -> tuple[Fork, ...]:
    """Return the points where two branches begin to differ. Merge points that are too close together."""
    places: list[tuple[branches_and_bookmarks.Beginning | branches_and_bookmarks.Other, bool]] = [
        (one, True) for one in context.beginnings
    ]
    places += [(one, False) for one in context.others if one.leaves]
    found = [
        Fork(scale.x(one.time_us), one.branch.name, own, one.branch.label.color)
        for one, own in places
    ]
    seen: dict[int, Fork] = {}
    for fork in found:
        if 0 <= fork.x <= scale.width:
            seen.setdefault(round(fork.x / _MIN_MARK_PX), fork)
    return tuple(sorted(seen.values(), key=lambda fork: fork.x))
