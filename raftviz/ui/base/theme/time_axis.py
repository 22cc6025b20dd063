"""Calculates where a chart, such as the timeline, shows a time or a server."""

from math import ceil, floor

import attrs

from raftviz.core.sim.time_display import DAY_US, SINCE_START, TimeDisplay, time_of_day_text
from raftviz.core.sim.units import US_PER_MS, US_PER_S, ms_text

_NICE = (1, 2, 5)
_NICE_S = (15, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 10_800, 21_600, 43_200)
_CLOSEST_US_PER_PX = 0.5
_FOLLOWED_AT = 0.85
"""While the chart scrolls, the time cursor stays here: 0 is the left edge, 1 the right edge."""


@attrs.frozen
class TimeScale:
    """The visible time range of a chart.

    The range starts at ``start_us``. One pixel shows ``us_per_px`` µs.
    """

    start_us: float
    us_per_px: float
    width: float

    @property
    def end_us(self) -> float:
        """The time at the right edge of the chart."""
        return self.start_us + self.us_per_px * self.width

    def x(self, time_us: float) -> float:
        """Return the distance of a time from the left edge in pixels."""
        return (time_us - self.start_us) / self.us_per_px

    def time_us(self, x: float) -> float:
        """Return the time at ``x`` pixels from the left edge."""
        return self.start_us + x * self.us_per_px

    def zoomed(self, factor: float, x: float, longest_us: float) -> "TimeScale":
        """Return the time range after zooming in by ``factor``. The time at ``x`` does not move.

        The new range is not much longer than ``longest_us``.
        """
        farthest = max(longest_us / max(self.width, 1.0), _CLOSEST_US_PER_PX)
        per_px = min(max(self.us_per_px / factor, _CLOSEST_US_PER_PX), farthest)
        return attrs.evolve(self, start_us=self.time_us(x) - x * per_px, us_per_px=per_px)

    def panned(self, pixels: float, head_us: float) -> "TimeScale":
        """Return a time range that begins later by the time that ``pixels`` pixels show.

        The new range always contains a part of the simulation, which ends at ``head_us``.
        """
        margin = 0.2 * self.width * self.us_per_px
        start = self.start_us + pixels * self.us_per_px
        lowest, highest = margin - self.width * self.us_per_px, max(head_us - margin, self.home_us)
        return attrs.evolve(self, start_us=min(max(start, lowest), highest))

    def fitted(self, head_us: float, begins_us: float = 0.0) -> "TimeScale":
        """Return a time range that shows everything from ``begins_us`` to ``head_us``, with small margins."""
        per_px = max((head_us - begins_us) * 1.04 / max(self.width, 1.0), _CLOSEST_US_PER_PX)
        start_us = begins_us - 0.015 * per_px * self.width
        return attrs.evolve(self, start_us=start_us, us_per_px=per_px)

    def keeping(self, time_us: float, grain: int = 1) -> "TimeScale":
        """Return a time range that shows ``time_us`` and some of the time after it.

        If the current range must move to the right, it moves by a multiple of ``grain`` pixels.
        """
        beyond = self.x(time_us) - _FOLLOWED_AT * self.width
        if beyond > 0:
            pixels = ceil(beyond / grain) * grain
            return attrs.evolve(self, start_us=self.start_us + pixels * self.us_per_px)
        if self.x(time_us) < 0:
            start = time_us - (1 - _FOLLOWED_AT) * self.width * self.us_per_px
            return attrs.evolve(self, start_us=max(start, self.home_us))
        return self

    @property
    def home_us(self) -> float:
        """The start of the range when the chart shows the beginning of the simulation.

        It is a little less than 0, so that the chart has a margin on the left.
        """
        return -0.015 * self.us_per_px * self.width


@attrs.frozen
class Lanes:
    """The heights and vertical positions of the rows in the timeline.

    The rows from the top are: bookmarks (height ``flags``), clients and network (``strip``), and one
    row for each server. ``unit`` is 1 at the normal font size.

    If ``is_compact`` is True, the rows are too low for labels between them. Then bookmarks and the
    labels of all actions are in the row of the clients.
    """

    servers: int
    top: float
    height: float
    strip: float
    flags: float = 0.0
    unit: float = 1.0
    is_compact: bool = False

    @property
    def flag_line(self) -> float:
        """The lower edge of the row for bookmarks."""
        return self.top + self.strip if self.is_compact else self.top

    @property
    def bottom(self) -> float:
        """The lower edge of the last server's row, where the time axis begins."""
        return self.top + self.height

    @property
    def pitch(self) -> float:
        """The height of a server's row in pixels."""
        return (self.height - self.strip) / max(self.servers, 1)

    def y(self, lane: int) -> float:
        """Return the vertical center of a server's row. Row 0 is for clients and the network."""
        if lane <= 0:
            return self.top + self.strip / 2
        return self.top + self.strip + (lane - 0.5) * self.pitch


@attrs.frozen
class Tick:
    """A position on the time axis, with its label."""

    time_us: int
    label: str


def tick_step_us(us_per_px: float, apart_px: float) -> int:
    """Return the time between two labels of the time axis: 1, 2, 5, 10, … µs.

    The result is the shortest time that keeps the labels at least ``apart_px`` pixels apart.
    """
    least = max(us_per_px * apart_px, 1.0)
    power = 1
    while True:
        for nice in _NICE:
            if nice * power >= least:
                return nice * power
        power *= 10


def ticks(scale: TimeScale, apart_px: float, times: TimeDisplay = SINCE_START) -> tuple[Tick, ...]:
    """Return the visible labels of the time axis, at least ``apart_px`` pixels apart."""
    if not times.is_known:
        return ()
    if times.day_us is not None:
        return _ticks_of_day(scale, apart_px, times.day_us)
    step = tick_step_us(scale.us_per_px, apart_px)
    first = ceil((max(0, scale.start_us) + times.start_us) / step)
    last = floor((scale.end_us + times.start_us) / step)
    decimals = sum(step < unit_us for unit_us in (1000, 100, 10))
    return tuple(
        Tick(n * step - times.start_us, ms_text(n * step, decimals)) for n in range(first, last + 1)
    )


def _ticks_of_day(scale: TimeScale, apart_px: float, day_us: int) -> tuple[Tick, ...]:
    """Return labels at round times of day. The history begins ``day_us`` after midnight."""
    step = tick_step_us(scale.us_per_px, apart_px)
    if step < US_PER_MS:  # the labels are longer
        step = tick_step_us(scale.us_per_px, 1.25 * apart_px)
    elif step > 10 * US_PER_S:
        least = scale.us_per_px * apart_px
        steps = (seconds * US_PER_S for seconds in _NICE_S)
        step = next((step for step in steps if step >= least), ceil(least / DAY_US) * DAY_US)
    if step >= US_PER_S:
        decimals = 0
    elif step >= US_PER_MS:
        decimals = 3
    else:
        decimals = 6
    first = ceil((max(0, scale.start_us) + day_us) / step)
    last = floor((scale.end_us + day_us) / step)
    return tuple(
        Tick(n * step - day_us, time_of_day_text(n * step, decimals))
        for n in range(first, last + 1)
    )


FIRST_US_PER_PX = 1_000.0
"""The zoom of a new chart in µs per pixel. With this zoom, a wide chart shows about 1.5 s."""

_SHORTEST_FIT_US = 450_000
"""The shortest time in µs that *Show the whole timeline* shows. It contains the first election."""


class VisibleTimeRange:
    """The time range that a chart shows. It follows the time cursor.

    ``head_us`` is the time of the last simulated event. Until the user zooms, a narrow chart shows
    at least ``first_span_us``.
    """

    def __init__(
        self, width: float, first_us_per_px: float = FIRST_US_PER_PX, first_span_us: float = 0.0
    ) -> None:
        self._first_us_per_px, self._first_span_us = first_us_per_px, first_span_us
        self.scale = self._home(width)
        self.head_us = self._now_us = 0
        self.begins_us = 0
        """The time at which the history begins."""
        self.is_dragged = False
        """Whether the user is dragging the time cursor."""
        self._follows = True
        self._untouched, self._fits = True, False
        self._is_opened = False

    def show(self, now_us: int, head_us: int, grain: int = 1) -> None:
        """Move the range so that the time cursor at ``now_us`` is visible.

        If the user has scrolled away from the time cursor, do not move the range before the user
        goes to another time. If the range moves to the right, it moves by a multiple of ``grain``
        pixels.
        """
        scale, x = self.scale, self.scale.x(now_us)
        jumped = not 0 <= now_us - self._now_us <= 0.1 * scale.width * scale.us_per_px
        if jumped or 0 <= x <= scale.width:
            self._follows = True
        # While the user drags the time cursor, keep the cursor under the mouse pointer.
        if not self.is_dragged and self._follows and now_us != self._now_us:
            self.scale = scale.keeping(now_us, grain)
        self._now_us, self.head_us = now_us, head_us

    def time_at(self, x: float) -> int:
        """Return the simulated time at ``x`` pixels from the left edge."""
        return min(max(round(self.scale.time_us(x)), 0), self.head_us)

    def zoom(self, factor: float, x: float) -> None:
        """Zoom in by ``factor``. The time at ``x`` does not move."""
        longest = max(
            1.5 * self.head_us, self._first_us_per_px * self.scale.width, self._first_span_us
        )
        self.look(self.scale.zoomed(factor, x, longest).panned(0, self.head_us))

    def pan(self, pixels: float) -> None:
        """Scroll to later times. If ``pixels`` is negative, scroll to earlier times."""
        self.look(self.scale.panned(pixels, self.head_us))

    def pan_to_end(self, pixels: float) -> None:
        """Scroll like ``pan``, but only until the start or the end of the simulation is visible."""
        first = min(self.scale.x(self.begins_us), 0)
        last = max(self.scale.x(self.head_us) - self.scale.width, 0)
        self.pan(min(max(pixels, first), last))

    def fit(self) -> None:
        """Show the whole simulation."""
        last_us = max(self.head_us, self.begins_us + _SHORTEST_FIT_US)
        self.look(self.scale.fitted(last_us, self.begins_us))
        self._fits = True

    def open_on(self, first_us: int, last_us: int, legible_us: int = _SHORTEST_FIT_US) -> None:
        """Show this period with margins, unless the user has chosen a range. Include a time cursor near it.

        A short period is extended, but not beyond the length ``legible_us``, nor far into the future.
        """
        if not self._untouched:
            return
        span_us = max(last_us - first_us, min(legible_us, _SHORTEST_FIT_US))
        start_us = max(first_us - 0.1 * span_us, self.begins_us)
        end_us = max(last_us + 0.1 * span_us, start_us + span_us)
        if self._now_us <= end_us + span_us / 2:
            end_us = max(end_us, self._now_us)
        latest_us = self.head_us + 0.1 * span_us
        if end_us > latest_us and last_us > first_us:
            start_us, end_us = max(start_us - (end_us - latest_us), self.begins_us), latest_us
        self.scale, self._is_opened = self.scale.fitted(end_us, start_us), True

    def look_at(self, first_us: float, last_us: float) -> None:
        """Show the time from ``first_us`` to ``last_us``."""
        per_px = (last_us - first_us) / self.scale.width
        self.look(TimeScale(first_us, per_px, self.scale.width))

    def bring(self, time_us: float) -> None:
        """Make a time visible. If the time is already visible, do nothing."""
        if not 0 <= self.scale.x(time_us) <= self.scale.width:
            self.look(self.scale.keeping(time_us))

    def resize(self, width: float) -> None:
        """Adapt the range to a chart with another width in pixels."""
        width = max(width, 50.0)
        if width == self.scale.width:
            return
        span_us = self.scale.end_us - self.scale.start_us
        self.scale = attrs.evolve(self.scale, width=width)
        if self._untouched and self._is_opened:
            self.scale = attrs.evolve(self.scale, us_per_px=span_us / width)
        elif self._untouched:
            self.scale = self._home(self.scale.width).keeping(self._now_us)
        elif self._fits:
            self.fit()

    def look(self, scale: TimeScale) -> None:
        """Show the time range that the user chose by scrolling or zooming."""
        self.scale, self._untouched, self._fits = scale, False, False
        self._follows = 0 <= scale.x(self._now_us) <= scale.width

    def _home(self, width: float) -> TimeScale:
        scale = TimeScale(0.0, max(self._first_us_per_px, self._first_span_us / width), width)
        return TimeScale(scale.home_us, scale.us_per_px, width)
