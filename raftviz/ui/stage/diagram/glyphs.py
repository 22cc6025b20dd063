"""Draw a sheet of diagrams as primitives, for the window, slides, pages and paper."""

from collections.abc import Callable, Iterator
from functools import partial
from itertools import groupby, pairwise
from typing import TypeVar

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.sim.history import Moment
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import (
    Drawing,
    Figure,
    Stroke,
    polylines,
    round_stroke,
    rounded,
    segment,
)
from raftviz.ui.base.theme.theme import Theme, blend
from raftviz.ui.stage.diagram import symbols
from raftviz.ui.stage.diagram.end_glyphs import EndDrawing
from raftviz.ui.stage.diagram.frame_glyphs import FrameDrawing
from raftviz.ui.stage.diagram.growth import arrows_at, marks_at
from raftviz.ui.stage.diagram.lanes import lane_name, lane_state
from raftviz.ui.stage.diagram.layout import (
    DiagramPanel,
    DiagramSheet,
)
from raftviz.ui.stage.diagram.model import CLIENTS
from raftviz.ui.stage.diagram.panel_drawing import PanelDrawing
from raftviz.ui.stage.diagram.placement import PlacedArrow, PlacedItem, PlacedMark
from raftviz.ui.stage.ring.message_glyphs import line_color

ONLY_THE_END = "earlier events are left out"

_TOOTH = 5
"""The distance in pixels between the corners of a tear."""

_State = TypeVar("_State")


def sheet_drawing(
    sheet: DiagramSheet,
    theme: Theme,
    present: Moment | None = None,
    selected: PlacedItem | None = None,
    marked_section: int = 0,
) -> Drawing:
    """Draw a sheet. With a ``present`` before its end, draw only what has happened and may be seen by then."""
    for panel in sheet.panels:
        now = present or panel.places.diagram.scope.end
        frame, lanes = (
            FrameDrawing(sheet, panel, theme, now),
            _LaneDrawing(sheet, panel, theme, now),
        )
        yield from frame.title()
        if now.secrecy.hides_cluster:
            continue
        items = shown_items(panel, now)
        yield from frame.sections(marked_section)
        yield from lanes.lanes()
        yield from lanes.tears(items)
        yield from lanes.events(items, selected)
        if not sheet.is_narrow:
            yield from EndDrawing(sheet, panel, theme, now).ends()
        if panel.places.diagram.is_cut:
            yield sheet.sizes.typeface.in_box(
                ONLY_THE_END, panel.note, sheet.sizes.font, theme.muted, align=-1
            )


def shown_items(panel: DiagramPanel, present: Moment) -> list[PlacedItem]:
    """Return the marks and arrows that are visible at a moment, in the order in which they begin."""
    places = panel.places
    items: list[tuple[int, PlacedItem]] = [
        *((placed.mark.number, placed) for placed in marks_at(places, present)),
        *((placed.arrow.origin, placed) for placed in arrows_at(places, present)),
    ]
    return [item for _, item in sorted(items, key=lambda pair: pair[0])]


class _LaneDrawing(PanelDrawing):
    """Draws the lanes, and what happens on them."""

    def _spans(self, state_at: Callable[[int], _State]) -> Iterator[tuple[float, float, _State]]:
        """Yield where a state holds. If an omitted event changes it, it changes between the drawn ones."""
        first = self._past[0][0] if self._past else self.now.count
        start = first if self._places.diagram.is_cut else min(first, self._scope.first)
        pieces: list[tuple[float, float, _State]] = []
        for (before, left), (after, right) in pairwise(
            [(start - 1, self._area.x), *self._past, (self.now.count, self._now_x)]
        ):
            middle = (left + right) / 2
            pieces += (left, middle, state_at(before + 1)), (middle, right, state_at(after))
        for state, group in groupby(pieces, key=lambda piece: piece[2]):
            joined = [*group]
            yield joined[0][0], joined[-1][1], state

    def lanes(self) -> Drawing:
        """Draw each lane in the colors of its server's terms."""
        theme, font, ys = self._theme, self._font, self._ys
        for lane, y in ys.items():
            box = Box(0.4 * font, y - font, self._area.x - 0.6 * font, 2 * font)
            name = self._text(
                lane_name(self.now, lane),
                box,
                theme.text if lane else theme.muted,
                -1,
                bold=lane != CLIENTS,
            )
            yield name
            if lane and lane == self._scope.you:
                yield self._text(
                    "you", box.moved(name.width + 0.3 * font, 0), theme.accent, -1, bold=True
                )
            elif (part := self.now.staging.label_of(lane)) and self._sizes.words(part).w <= box.w:
                yield self._text(part, box.moved(0, 1.2 * font), theme.accent, -1)
            for left, right, state in self._spans(partial(lane_state, self.now, lane)):
                if state is None:
                    continue
                color = line_color(state.term, theme)
                stroke = Stroke(blend(theme.surface, color, 0.42), (0.22 if lane else 0.08) * font)
                if state.leads:
                    stroke = Stroke(color, 0.42 * font)
                elif not state.is_up:
                    stroke = round_stroke(theme.muted, 1.6, 0.01, 3)
                yield Figure(segment((left, y), (right, y)), stroke)
                if state.leads and (left == self._area.x or self._is_unmarked(left, y)):
                    yield from symbols.crown(self._crown_box(left, y), state.term, theme)

    def _crown_box(self, left: float, y: float) -> Box:
        """Return a place at the start of a leader's lane, where no arrow begins."""
        font, starts = self._font, (placed.path[0] for placed in self._places.arrows)
        limits = (x - 0.85 * font for x, lane_y in starts if lane_y == y and x >= left)
        return Box.around(min((left + 0.3 * font, *limits)), y, 0.6 * font, 0.6 * font)

    def _is_unmarked(self, x: float, y: float) -> bool:
        """Return whether a place on a lane is far enough from all marks for a crown."""
        room = Box.around(x, y, self._font, 1)
        return not any(room.touches(placed.symbol) for placed in self._places.marks)

    def tears(self, items: list[PlacedItem]) -> Drawing:
        """Draw a tear between neighbors on different sides of a partition.

        It has a gap for each message that it does not stop, such as a ticket.
        """
        ys, stroke = self._ys, round_stroke(self._theme.faint, 1.0)
        networks = [*self._spans(partial(self.now.history.network_at, self.now.branch))]
        lines = [
            line for item in items if isinstance(item, PlacedArrow) for line in pairwise(item.path)
        ]
        for upper, lower in pairwise(lane for lane in ys if lane != CLIENTS):
            y = (ys[upper] + ys[lower]) / 2
            crossings = (
                x1 + (x2 - x1) * (y - y1) / (y2 - y1)
                for (x1, y1), (x2, y2) in lines
                if min(y1, y2) + 1 < y < max(y1, y2) - 1
            )
            gaps = {round(x / _TOOTH) + side for x in crossings for side in (-1, 0, 1)}
            for left, right, network in networks:
                if network.groups and network.is_parted(upper, lower):
                    teeth = range(int(left / _TOOTH), int(right / _TOOTH) + 1)
                    pieces = (
                        [(_TOOTH * tooth, y + 4 * (tooth % 2) - 2) for tooth in piece]
                        for is_gap, piece in groupby(teeth, gaps.__contains__)
                        if not is_gap
                    )
                    if contour := polylines(*pieces):
                        yield Figure(contour, stroke)

    def events(self, items: list[PlacedItem], selected: PlacedItem | None) -> Drawing:
        """Draw the arrows, and the marks, words and tokens on top of them."""
        theme, sizes, now = self._theme, self._sizes, self.now
        marks = {item.mark.number: item for item in items if isinstance(item, PlacedMark)}
        arrows = [item for item in items if isinstance(item, PlacedArrow)]
        for placed in arrows:
            end, until = placed.arrow.end, None
            if end is not None and end >= now.count:
                until = max(self._now_x, placed.label.at(0.5, 0)[0] if placed.label else 0)
            goal = marks[end].symbol if end in marks else sizes.symbol(None)
            color = line_color(placed.face.color if placed.face else 0, theme)
            if placed is selected:
                yield from symbols.arrow_line(
                    placed, goal, theme.accent, theme, 1.7 * sizes.font, until
                )
            else:
                yield from symbols.arrow_line(placed, goal, color, theme, sizes.font, until)
        for item in marks.values():
            yield from self._mark(item, is_selected=item is selected)
        for placed in arrows:
            yield from symbols.arrow_token(placed, theme, sizes)

    def _mark(self, placed: PlacedMark, *, is_selected: bool) -> Drawing:
        mark, theme, secrecy = placed.mark, self._theme, self.now.secrecy
        is_harmed = mark.harmed_at < self.now.count and not secrecy.hides_harm
        is_focus = mark.number == self._scope.focus and not secrecy.hides_marks
        if placed.label:
            color = (
                line_color(mark.term, theme)
                if mark.kind in (Kind.WIN, Kind.ELECTION, Kind.COMMIT)
                else theme.text
            )
            color = theme.broken if is_harmed else theme.accent if is_focus else color
            is_bold = is_harmed or is_focus or mark.kind is Kind.WIN
            label = self._text(mark.words, placed.label.grown(1, 0), color, bold=is_bold)
            yield Figure(
                rounded(placed.label._replace(x=label.x - 1, w=label.width + 2), 4),
                fill=theme.surface,
                opacity=0.85,
            )
            yield label
        yield from symbols.mark_symbol(placed, theme, self._sizes, is_harmed=is_harmed)
        if is_selected:
            yield symbols.halo(placed, theme.accent, theme)
