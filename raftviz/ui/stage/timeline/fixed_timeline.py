"""The timeline of a fixed time range, without a cursor or a session."""

from collections import Counter
from collections.abc import Callable, Iterator
from itertools import pairwise
from math import inf

import attrs
from PySide6.QtCore import QPointF, QRectF, Qt
from PySide6.QtGui import QColor, QFontMetricsF, QPainter

from raftviz.core.properties.stale_reads import RequestOutcome, reads_and_writes
from raftviz.core.sim.actions.types import Timeout
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Branch, History
from raftviz.core.sim.host import Host
from raftviz.core.sim.members import has_lease
from raftviz.core.sim.time_display import SINCE_START
from raftviz.core.sim.units import NEVER, in_ms
from raftviz.raft.server import Leader
from raftviz.system.text_rules import for_display
from raftviz.ui.base.theme.chart_style import Style, clipped, colored, pen, write
from raftviz.ui.base.theme.event_codes import MessageCode, MessageFate
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.time_axis import TimeScale, ticks
from raftviz.ui.base.widgets.pixmap_cache import NoCache
from raftviz.ui.stage.timeline import marker_painter, scene
from raftviz.ui.stage.timeline.election_timers import with_timer_remainders
from raftviz.ui.stage.timeline.hit_test import action_words
from raftviz.ui.stage.timeline.index import TimelineIndex
from raftviz.ui.stage.timeline.labels import Pill, PlacedLabel
from raftviz.ui.stage.timeline.lane_painter import paint_chart
from raftviz.ui.stage.timeline.renderer import picture_of, placed_labels
from raftviz.ui.stage.timeline.scene import ActionSymbol, TimelinePicture, legs_in
from raftviz.ui.stage.timeline.shown_messages import election_legs, heartbeats_fit

_LEFT = Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignVCenter


class FixedTimeline:
    """The timeline of a branch from ``start_us`` to ``end_us``. Its axis counts from ``start_us``.

    If ``timers`` is True, it shows election timers. If the simulation stopped before ``end_us``,
    ``head_us`` is the time at which it stopped. ``only_elections`` omits the messages that explain no election.
    """

    def __init__(
        self,
        history: History,
        branch: Branch,
        start_us: int,
        end_us: int,
        *,
        timers: bool = False,
        only_elections: bool = False,
        head_us: int = NEVER,
    ) -> None:
        """Read the messages, actions, disk writes, leases and results of clients that the time range shows."""
        self._index = TimelineIndex(history, branch)
        self._index.extend(branch.count_at(end_us))
        self._start_us, self._end_us, self._head_us = start_us, end_us, min(head_us, end_us)
        self._timers = timers
        self._results = "tickets" if history.settings.options.machine == "seats" else "responses"
        rows = legs_in(self._index, start_us, end_us, self._head_us)
        self._chosen_legs = election_legs(self._index, rows) if only_elections else None
        self._writes = [*_periods(branch, self._head_us, lambda host, _: bool(host.disk.writes))]
        self._leases = [*_leases(history, branch, self._head_us)]
        self._outcomes = reads_and_writes(history, branch, start_us, self._head_us)
        # The arrow from a client says enough about its request.
        self._actions = {
            number
            for number in self._index.actions.column("event").tolist()
            if branch[number].time_us >= start_us and branch[number].part >= 0
        }

    def height(self, style: Style) -> int:
        """Return a comfortable height in pixels. The timeline also fits other heights."""
        lanes = (22 + 36 * self._index.servers) * style.unit
        return round(self._label_row(style) + style.margin + lanes + style.axis)

    def time_at(self, x: float, style: Style, width: float) -> int:
        """Return the simulated time at ``x`` pixels from the left edge of a timeline of this width."""
        time_us = round(self._scale(style, width).time_us(x - style.gutter))
        return min(max(time_us, self._start_us), self._head_us)

    def paint(self, painter: QPainter, style: Style, width: float, height: float) -> None:
        """Paint the timeline at the painter's origin, on a background of ``theme.surface``.

        For a page, ``chart_recorder.recorded`` can supply the painter.
        """
        index, scale = self._index, self._scale(style, width)
        row = self._label_row(style)
        lanes = style.lanes(index.servers, height - row)
        lanes = attrs.evolve(lanes, top=lanes.top + row)
        picture = picture_of(index, scale, lanes, self._head_us, style, ())
        if self._chosen_legs is not None and heartbeats_fit(scale, len(self._chosen_legs)):
            chosen = scene.arrows(index, self._chosen_legs, scale, lanes, self._head_us)
            picture = attrs.evolve(picture, arrows=chosen, streams=(), has_heartbeats=True)
        axis = attrs.evolve(SINCE_START, start_us=-self._start_us)
        symbols = (symbol for symbol in picture.symbols if symbol.event in self._actions)
        picture = attrs.evolve(
            picture,
            symbols=tuple(symbols),
            timers=tuple(with_timer_remainders(picture.timers, self._start_us)),
            ticks=ticks(scale, 84 * style.unit, axis),
        )
        pills, labels = placed_labels(index, picture, style, (), describe=_told_action)
        pills = tuple(_at_end(pill, picture) for pill in pills)
        if row:
            labels = tuple(_above(label, lanes.y(0), style) for label in labels)
        labels += tuple(
            _load_labels(
                picture, style, [pill.box for pill in pills] + [label.box for label in labels]
            )
        )
        labels += tuple(_result_counts(picture, style, self._results))
        labels += tuple(
            _outcome_labels(self._outcomes, picture, style, [label.box for label in labels])
        )
        with clipped(painter, QRectF(style.gutter, 0, width - style.gutter, height)):
            painter.translate(style.gutter, 0)
            paint_chart(painter, picture, style)
            self._paint_writes(painter, picture, style)
            self._paint_leases(painter, picture, style)
            self._paint_stale_reads(painter, picture, style)
            if self._timers:
                marker_painter.paint_timers(painter, picture, style)
            marker_painter.paint_signs(painter, picture, style, ())
            marker_painter.paint_axis(painter, picture, style, -NEVER)
            marker_painter.paint_terms(painter, pills, style, NoCache())
            marker_painter.paint_labels(painter, labels, style)
        marker_painter.paint_names(painter, picture, style, index.naming, clients=index.has_clients)

    def _paint_writes(self, painter: QPainter, picture: TimelinePicture, style: Style) -> None:
        """Paint each disk write as a box below its server's line, with a label if it has room."""
        metrics, theme, lanes = QFontMetricsF(style.small), style.theme, picture.lanes
        for lane, start_us, end_us in self._writes:
            left, right = max(picture.scale.x(start_us), 0.0), picture.scale.x(end_us)
            top = lanes.y(lane) + (11 if self._timers else 4) * style.unit
            box = QRectF(left, top, right - left, min(metrics.height(), lanes.pitch / 2))
            if box.width() >= 3 * style.unit:
                colored(painter, pen(theme.muted, 1.0), theme.surface).drawRoundedRect(box, 2, 2)
                for text in ("writing to disk", "disk"):
                    if metrics.horizontalAdvance(text) + 2 <= box.width():
                        write(painter, box, text, style.small, theme.text)
                        break

    def _paint_leases(self, painter: QPainter, picture: TimelinePicture, style: Style) -> None:
        """Paint each lease as a bar above its leader's line, where the requests of clients arrive."""
        metrics, theme, lanes = QFontMetricsF(style.small), style.theme, picture.lanes
        height = min(metrics.height(), lanes.pitch / 2)
        fill = QColor(theme.good)
        fill.setAlphaF(0.18)
        for lane, start_us, end_us in self._leases:
            left, right = max(picture.scale.x(start_us), 0.0), picture.scale.x(end_us)
            box = QRectF(left, lanes.y(lane) - 9 * style.unit - height, right - left, height)
            if box.width() <= 0:
                continue
            colored(painter, pen(theme.good, 1.0), fill).drawRoundedRect(box, 2, 2)
            until = f" until {in_ms(end_us - self._start_us):,.0f} ms"
            label = box.adjusted(4, 0, -4, 0)
            for text in ("lease" + (until if end_us < self._head_us else ""), "lease"):
                if metrics.horizontalAdvance(text) <= label.width():
                    write(painter, label, text, style.small, theme.text, _LEFT)
                    break

    def _paint_stale_reads(self, painter: QPainter, picture: TimelinePicture, style: Style) -> None:
        """Cover the green dot of each stale result with a red one."""
        radius = 4.5 * style.unit
        for outcome in self._outcomes:
            if outcome.is_stale:
                center = QPointF(picture.scale.x(outcome.time_us), picture.lanes.y(0))
                colored(painter, None, style.theme.broken).drawEllipse(center, radius, radius)

    def _label_row(self, style: Style) -> float:
        """Return the height that the labels of actions and results need above the clients' line."""
        return 12 * style.unit if self._index.has_clients else 0.0

    def _scale(self, style: Style, width: float) -> TimeScale:
        wide = max(width - style.gutter - 8 * style.unit, 1.0)
        return TimeScale(self._start_us, max(self._end_us - self._start_us, 1) / wide, wide)


def _told_action(index: TimelineIndex, symbol: ActionSymbol) -> str:
    """Describe an action with a subject, because the reader has not taken it and need not take it."""
    event = index.branch[symbol.event].event
    if isinstance(event, ActionPerformed) and isinstance(event.act, Timeout) and not event.note:
        return f"{index.naming.name(symbol.lane)} times out"
    words = str(action_words(index, symbol))
    return words and f"we {words}"


def _periods(
    branch: Branch, head_us: int, holds: Callable[[Host, int], bool]
) -> Iterator[tuple[int, int, int]]:
    """Yield the server, the start and the end of each period in which a condition holds.

    ``holds`` receives a server's state, and the number of events so far.
    """
    since_us: dict[int, int] = {}
    for count, record in enumerate(branch.records(0, branch.count_at(head_us)), 1):
        if isinstance(host := record.after, Host):
            if holds(host, count):
                since_us.setdefault(host.id, record.time_us)
            elif host.id in since_us:
                yield host.id, since_us.pop(host.id), record.time_us
    yield from ((server, start_us, head_us) for server, start_us in since_us.items())


def _leases(history: History, branch: Branch, head_us: int) -> Iterator[tuple[int, int, int]]:
    """Yield the server, the start and the end of each period in which a leader has a lease."""

    def holds(host: Host, count: int) -> bool:
        role = host.server.role
        if not isinstance(role, Leader) or role.tasks.lease_until <= 0:
            return False  # Most runs have no leases, and need not look up the options.
        network = history.network_at(branch, count)
        return has_lease(host, network.current_options(history.settings.options, host.id))

    return _periods(branch, head_us, holds)


def _outcome_labels(
    outcomes: list[RequestOutcome], picture: TimelinePicture, style: Style, taken: list[Box]
) -> Iterator[PlacedLabel]:
    """Yield labels such as “get x: 1” at the clients' line, where they have room. Stale reads come first.

    The label of a write ends at its dot, and that of a read begins there, so a read can closely follow a write.
    """
    metrics = QFontMetricsF(style.font)
    y, gap = picture.lanes.y(0), 4 * style.unit
    for outcome in sorted(outcomes, key=lambda outcome: not outcome.is_stale):
        result = "no response" if outcome.result is None else outcome.result
        text = for_display(f"{outcome.command}: {result}{' (stale)' if outcome.is_stale else ''}")
        wide = metrics.horizontalAdvance(text)
        left = picture.scale.x(outcome.time_us) - (0 if outcome.is_read else wide)
        for top in (y - gap - metrics.height(), y + gap):
            box = Box(max(0, min(left, picture.scale.width - wide)), top, wide, metrics.height())
            if not any(map(box.grown(4, 0).touches, taken)):
                taken.append(box)
                yield PlacedLabel(text, box, "broken" if outcome.is_stale else "text")
                break


def _result_counts(picture: TimelinePicture, style: Style, noun: str) -> list[PlacedLabel]:
    """Return a label such as “6 tickets” for each dot that stands for several results.

    A label's number includes the neighboring dots under the label. Overlapping labels are merged.
    """
    arrows, metrics = picture.arrows, QFontMetricsF(style.font)
    is_result = (arrows.kind == MessageCode.CLIENT_ANSWER) & (arrows.fate == MessageFate.ARRIVED)
    dots = Counter[float]()
    for x in sorted(arrows.x1[is_result].tolist()):
        last = next(reversed(dots), x)
        dots[last if x - last < 3 * style.unit else x] += 1
    top = picture.lanes.y(0) - 5 * style.unit - metrics.ascent()

    def labels(gap: float) -> Iterator[PlacedLabel]:
        groups: list[list[float]] = []
        for x in dots:
            if not groups or x - groups[-1][-1] >= gap:
                groups.append([])
            groups[-1].append(x)
        for group in groups:
            if (count := sum(dots[x] for x in group)) > len(group):
                text = f"{count} {noun}"
                wide = metrics.horizontalAdvance(text)
                left = min((group[0] + group[-1] - wide) / 2, picture.scale.width - wide)
                yield PlacedLabel(text, Box(max(left, 0), top, wide, metrics.ascent()))

    room = metrics.horizontalAdvance(f"{dots.total()} {noun} ")
    for gap in (room / 2, room):
        placed = [*labels(gap)]
        if not any(left.box.grown(4, 0).touches(right.box) for left, right in pairwise(placed)):
            return placed
    return [*labels(inf)]


def _above(label: PlacedLabel, y: float, style: Style) -> PlacedLabel:
    """If a label is on the clients' line at ``y``, move it up, so that it covers no result."""
    if label.box.y > y:
        return label
    return attrs.evolve(
        label, box=label.box.moved(0, y - 4 * style.unit - label.box.h - label.box.y)
    )


def _at_end(pill: Pill, picture: TimelinePicture) -> Pill:
    """Move the label of a leader to the end of its line, because most messages are at the beginning."""
    if not pill.is_leader or pill.plain:
        return pill
    band = next(
        band for band in picture.bands if (band.lane, band.event) == (pill.lane, pill.event)
    )
    return attrs.evolve(pill, box=pill.box.moved(band.x1 - 2 - pill.box.w - pill.box.x, 0))


def _load_labels(picture: TimelinePicture, style: Style, taken: list[Box]) -> Iterator[PlacedLabel]:
    """Yield labels such as “7 entries” below the lowest arrows of batches, where they have room."""
    arrows, metrics = picture.arrows, QFontMetricsF(style.font)
    is_lowest = arrows.y1 >= arrows.y1[arrows.load > 1].max(initial=0) - 1
    for at in ((arrows.load > 1) & is_lowest).nonzero()[0]:
        text = f"{arrows.load[at]} entries"
        wide = metrics.horizontalAdvance(text)
        box = Box(float(arrows.x1[at]) - wide / 2, float(arrows.y1[at]) + 3, wide, metrics.ascent())
        fits = 0 <= box.x <= picture.scale.width - wide and box.y + box.h <= picture.lanes.bottom
        if fits and not any(map(box.grown(6, 0).touches, taken)):
            taken.append(box)
            yield PlacedLabel(text, box)
