"""Draw a sheet of diagrams as primitives, for the window, slides, pages and paper."""

from collections.abc import Callable, Iterator
from functools import partial
from itertools import groupby, pairwise
from typing import TypeVar

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.explain.harms.harm import Harm
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import shown_log
from raftviz.core.sim.units import duration_words
from raftviz.ui.base.theme.entry_tile import Commitment, TileLook, tile
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import (
    Drawing,
    Figure,
    Label,
    Stroke,
    polylines,
    round_stroke,
    rounded,
    segment,
)
from raftviz.ui.base.theme.theme import Theme, blend
from raftviz.ui.stage.diagram import symbols
from raftviz.ui.stage.diagram.lanes import lane_name, lane_state, log_tiles
from raftviz.ui.stage.diagram.layout import (
    FOLD_WIDTH,
    LINE_HEIGHT,
    TITLE_SCALE,
    DiagramPanel,
    DiagramSheet,
    text_start,
)
from raftviz.ui.stage.diagram.marks import shown_harm
from raftviz.ui.stage.diagram.model import CLIENTS
from raftviz.ui.stage.diagram.placement import PlacedArrow, PlacedItem, PlacedMark
from raftviz.ui.stage.diagram.visibility import shown_kinds, shows_arrow
from raftviz.ui.stage.ring import glyphs
from raftviz.ui.stage.ring.message_glyphs import line_color

ONLY_THE_END = "earlier events are left out"

_KEY: dict[Commitment, str] = {"open": "not known", "known": "known as committed"}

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
        painter = _PanelDrawing(sheet, panel, theme, present or panel.places.diagram.scope.end)
        yield from painter.title()
        if not painter.now.secrecy.hides_cluster:
            yield from painter.sections(marked_section)
            yield from painter.lanes()
            yield from painter.tears()
            yield from painter.events(selected)
            yield from painter.ends()


def shown_items(panel: DiagramPanel, present: Moment) -> list[PlacedItem]:
    """Return the marks and arrows that are visible at a moment, in the order in which they begin."""
    places, kinds = panel.places, shown_kinds(present)
    items: list[tuple[int, PlacedItem]] = [
        *((placed.mark.number, placed) for placed in places.marks if placed.mark.kind in kinds),
        *(
            (placed.arrow.origin, placed)
            for placed in places.arrows
            if shows_arrow(placed.arrow, present.secrecy)
        ),
    ]
    return [
        item for number, item in sorted(items, key=lambda pair: pair[0]) if number < present.count
    ]


class _PanelDrawing:
    def __init__(self, sheet: DiagramSheet, panel: DiagramPanel, theme: Theme, now: Moment) -> None:
        self._sheet, self._panel, self._theme, self.now = sheet, panel, theme, now
        self._places, self._scope = panel.places, panel.places.diagram.scope
        self._sizes, self._font, self._area = sheet.sizes, sheet.sizes.font, panel.places.area
        self._past = sorted((at, x) for at, x in self._places.xs.items() if at < now.count)
        coming = [x for at, x in self._places.xs.items() if at >= now.count]
        last = self._past[-1][1] if self._past else self._area.x
        self._now_x = (last + min(coming)) / 2 if coming else self._area.x + self._area.w

    def _text(
        self, text: str, box: Box, color: str, align: int = 0, *, bold: bool = False
    ) -> Label:
        return self._sizes.typeface.in_box(text, box, self._font, color, bold=bold, align=align)

    def title(self) -> Drawing:
        box, scope, theme, font = self._panel.title, self._scope, self._theme, self._font
        if not box.h:
            return
        color = {"broken": theme.broken, "good": theme.good}.get(scope.tone, theme.text)
        yield Figure(rounded(box.grown(0, -1), 0.5 * font), fill=blend(theme.surface, color, 0.08))
        row = Box(2 * font if scope.tone else font, box.y + 0.22 * font, box.w, LINE_HEIGHT * font)
        if scope.tone:
            at = font, row.y + row.h / 2
            sign = (
                glyphs.tick(0.7 * font, at)
                if scope.tone == "good"
                else glyphs.cross(0.3 * font, at)
            )
            yield Figure(sign, round_stroke(color, 0.16 * font))
        write = partial(self._sizes.typeface.in_box, size=font * TITLE_SCALE, bold=True, align=-1)
        yield write(scope.title, row, color=theme.text)
        for number, line in enumerate(self._panel.lines):
            x = row.x if number else text_start(scope, self._sizes)
            yield write(line, row._replace(x=x).moved(0, number * row.h), color=color)

    def sections(self, marked: int) -> Drawing:
        """Draw the past, the numbers of the sentences, the line at the focus, and the bracket of a delay."""
        ruler, area, scope, theme, font = (
            self._panel.ruler,
            self._area,
            self._scope,
            self._theme,
            self._font,
        )
        edges, taken = [area.x, *self._sheet.borders], list[Box]()
        told = [(at, x) for at, x in self._past if scope.section_of(at)]
        if (
            told and told[0][0] == scope.focus and scope.section_of(told[0][0]) == 1
        ):  # The past lasts until the decision.
            edges[1] = told[0][1]
        for section, (left, right) in enumerate(pairwise(edges) if scope.stops else ()):
            column = Box(left, ruler.y, right - left, ruler.h + area.h)
            if not section or section == marked:
                fill = theme.accent_soft if section else blend(theme.surface, theme.muted, 0.07)
                yield Figure(rounded(column, 3), fill=fill)
            if section:
                yield Figure(segment(column.at(0, 0), column.at(0, 1)), Stroke(theme.edge))
            if section and self._panel is self._sheet.panels[0]:
                number = scope.numbers[section - 1] if scope.numbers else str(section)
                box = Box.around(
                    (left + right) / 2,
                    ruler.y + ruler.h / 2,
                    max(0.7 * font, self._sizes.words(number).w / 2 + 2),
                    0.7 * font,
                )
                if number:
                    taken.append(box)
                    yield from symbols.pill(
                        box, number, theme.surface, theme.text, self._sizes, theme.muted
                    )
        yield from self._focus(taken)
        if all(box.x >= area.x - font / 2 for box in taken):
            yield self._text("time →", Box(0.4 * font, ruler.y, area.x, ruler.h), theme.muted, -1)
        if self._places.diagram.is_cut:
            note = self._sizes.words(ONLY_THE_END)
            note = note.moved(area.x - note.x, ruler.y + ruler.h / 2)
            if any(map(note.touches, taken)):
                note = note._replace(y=area.y + area.h - 0.3 * font)
            yield self._text(ONLY_THE_END, note, theme.muted, -1)

    def _focus(self, taken: list[Box]) -> Drawing:
        scope, theme, area, font, xs = (
            self._scope,
            self._theme,
            self._area,
            self._font,
            dict(self._past),
        )
        if scope.focus is None or scope.focus not in xs or self.now.secrecy.hides_marks:
            return
        x, y, bottom = xs[scope.focus], self._panel.ruler.at(0, 0.5)[1], area.y + area.h
        yield Figure(segment((x, area.y - 2), (x, bottom)), Stroke(theme.accent, 1.3, (3, 2.5)))
        flag = self._sizes.pill(scope.focus_words)
        for shift in (-0.48, 0, 0.48) if scope.focus_words else ():
            box = flag.moved(x + shift * flag.w, y)
            if box.x >= 0 and box.x + box.w <= area.x + area.w and not any(map(box.touches, taken)):
                taken.append(box)
                yield from symbols.pill(
                    box, scope.focus_words, theme.accent, theme.on_accent, self._sizes
                )
                break
        if scope.awaited is not None and scope.awaited in xs:
            branch, end, y = self.now.branch, xs[scope.awaited], bottom + 0.6 * font
            words = duration_words(branch[scope.awaited].time_us - branch[scope.focus].time_us)
            corners = (x, y - 0.6 * font), (x, y), (end, y), (end, y - 0.6 * font)
            yield Figure(polylines(corners), round_stroke(theme.text, 1.3))
            box = self._sizes.pill(words)
            middle = (x + end) / 2 if end - x > box.w + font else end + box.w / 2 + 2
            yield from symbols.pill(
                box.moved(middle, y), words, theme.surface, theme.text, self._sizes
            )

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
        theme, font, ys = self._theme, self._font, self._places.ys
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
                    yield from symbols.crown(
                        Box.around(left + 0.3 * font, y, 0.6 * font, 0.6 * font), state.term, theme
                    )

    def _is_unmarked(self, x: float, y: float) -> bool:
        """Return whether a place on a lane is far enough from all marks for a crown."""
        room = Box.around(x, y, self._font, 1)
        return not any(room.touches(placed.symbol) for placed in self._places.marks)

    def tears(self) -> Drawing:
        """Draw a tear between neighbors on different sides of a partition."""
        theme, ys = self._theme, self._places.ys
        networks = [*self._spans(partial(self.now.history.network_at, self.now.branch))]
        for upper, lower in pairwise(lane for lane in ys if lane != CLIENTS):
            for left, right, network in networks:
                if network.groups and network.is_parted(upper, lower):
                    y, steps = (ys[upper] + ys[lower]) / 2, range(int(left / 5), int(right / 5) + 1)
                    yield Figure(
                        polylines((5 * step, y + 4 * (step % 2) - 2) for step in steps),
                        round_stroke(theme.faint, 1.0),
                    )

    def events(self, selected: PlacedItem | None) -> Drawing:
        """Draw the arrows, and the marks, words and tokens on top of them."""
        theme, sizes, now = self._theme, self._sizes, self.now
        items = shown_items(self._panel, now)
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

    def ends(self) -> Drawing:
        """Draw the role or the log that each server has at present."""
        now, theme, font, columns = self.now, self._theme, self._font, self._sheet.log_columns
        left, harm = self._area.x + self._area.w, shown_harm(self._scope, now)
        servers = {lane: y for lane, y in self._places.ys.items() if lane in now.state.hosts}
        if not columns or now.secrecy.hides_cards:
            for lane, y in servers.items():
                box = Box(
                    left + 0.4 * font,
                    y - 0.8 * font,
                    self._sheet.width - left - 0.6 * font,
                    1.6 * font,
                )
                if (state := lane_state(now, lane, now.count)) and state.leads:
                    colors = theme.term(state.term)
                    fill, ink, line = (
                        (theme.broken_soft, theme.broken, theme.broken)
                        if lane in harm.servers
                        else (colors.solid, colors.on_solid, colors.line)
                    )
                    yield from symbols.pill(box, state.role, fill, ink, self._sizes, line)
                elif state:
                    yield self._text(state.role, box.grown(0.3 * font, 0), theme.muted)
        else:
            yield from self._logs(servers, left, harm)

    def _logs(self, servers: dict[int, float], left: float, harm: Harm) -> Drawing:
        now, theme, font, columns = self.now, self._theme, self._font, self._sheet.log_columns
        wide = ((self._sheet.width - left) / font - 2 * FOLD_WIDTH) / len(columns)

        def cell(index: int, y: float) -> Box:
            x = left + (FOLD_WIDTH + (index - columns[0]) * wide) * font
            return Box(x, y - 1.3 * font, wide * font - 2, 2.6 * font)

        for index in columns if servers else ():
            yield self._text(
                f"#{index}", cell(index, min(servers.values()) - 1.95 * font), theme.muted
            )
        for lane, y in servers.items():
            log = shown_log(now.state.hosts[lane])
            for index, look in log_tiles(now, lane, columns, harm, font).items():
                yield from tile(cell(index, y), look, theme, self._sizes.typeface)
            if covered := len(range(columns[0], min(log.snapshot_index, columns[-1]) + 1)):
                box = cell(columns[0], y)._replace(w=covered * wide * font - 2)
                yield Figure(rounded(box, 3), Stroke(theme.muted, 1.5), theme.raised)
                yield self._text("snapshot" if covered > 1 else "snap.", box, theme.text)
            for x, is_folded in (
                (left, columns[0] > 1 and log.last_index),
                (cell(columns.stop, y).x - 1, log.last_index > columns[-1]),
            ):
                if is_folded:
                    yield self._text(
                        "…", Box(x, y - font, FOLD_WIDTH * font, 2 * font), theme.muted
                    )
        if self._panel is self._sheet.panels[-1] and now.secrecy.shows_known_commits:
            yield from self._key()

    def _key(self) -> Drawing:
        font, x = self._font, self._sheet.width - 4
        for commit, text in _KEY.items():
            label = self._text(
                text, Box(0, self._sheet.height - 1.1 * font, x, 1.1 * font), self._theme.muted, 1
            )
            sample = Box(
                label.x - 1.8 * font, self._sheet.height - 1.1 * font, 1.5 * font, 1.1 * font
            )
            yield label
            yield from tile(
                sample,
                TileLook(1, has_term=False, commit=commit, is_sample=True),
                self._theme,
                self._sizes.typeface,
            )
            x = sample.x - font
