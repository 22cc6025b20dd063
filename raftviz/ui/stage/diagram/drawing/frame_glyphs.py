"""Draw what surrounds the lanes of a diagram."""

from functools import partial
from itertools import pairwise

from raftviz.core.sim.units import duration_words
from raftviz.ui.base.theme import cluster_symbols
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
from raftviz.ui.base.theme.theme import blend
from raftviz.ui.stage.diagram.drawing import symbols
from raftviz.ui.stage.diagram.drawing.panel_drawing import PanelDrawing
from raftviz.ui.stage.diagram.layout.frame import LINE_HEIGHT, TITLE_SCALE, text_start

_TIME = "time →"
IN_BOTH = "gray: in both runs"


class FrameDrawing(PanelDrawing):
    """Draws the title bar, the ruler, and the columns of the sentences."""

    def title(self) -> Drawing:
        """Draw the title bar, with the text of the ending."""
        box, scope, theme, font = self._panel.frame.title, self._scope, self._theme, self._font
        if not box.h:
            return
        color = {"broken": theme.broken, "good": theme.good}.get(scope.heading.tone, theme.text)
        tint = theme.raised if color == theme.text else blend(theme.surface, color, 0.08)
        yield Figure(rounded(box.grown(0, -1), 0.6 * font), fill=tint)
        row = Box(
            2 * font if scope.heading.tone else font, box.y + 0.22 * font, box.w, LINE_HEIGHT * font
        )
        if scope.heading.tone:
            at = font, row.y + row.h / 2
            sign = (
                cluster_symbols.tick(0.7 * font, at)
                if scope.heading.tone == "good"
                else cluster_symbols.cross(0.3 * font, at)
            )
            yield Figure(sign, round_stroke(color, 0.16 * font))
        write = partial(self._sizes.typeface.in_box, size=font * TITLE_SCALE, bold=True, align=-1)
        yield write(scope.heading.title, row, color=theme.text)
        for number, line in enumerate(self._panel.frame.lines):
            x = row.x if number else text_start(scope, self._sizes)
            yield write(line, row._replace(x=x).moved(0, number * row.h), color=color, bold=True)

    def sections(self, marked: int) -> Drawing:
        """Draw the past, the columns of the sentences, the line at the focus, and the bracket of a delay."""
        ruler, area, theme = self._panel.frame.ruler, self._area, self._theme
        for section, (left, right) in self._columns().items():
            column = Box(left, ruler.y, right - left, ruler.h + area.h)
            if not section or section == marked:
                fill = theme.accent_soft if section else theme.floor
                yield Figure(rounded(column, 0.6 * self._font), fill=fill)
            if section:
                yield Figure(segment(column.at(0, 0), column.at(0, 1)), Stroke(theme.edge))
        if self._focus_x is not None:
            yield from self._focus(self._focus_x)
        if ruler.h:
            yield from self._ruler()

    @property
    def _focus_x(self) -> float | None:
        """Where the line at the focus stands in both diagrams, or None if it is not drawn."""
        focus, fork = self._scope.focus, self._scope.fork
        if fork is not None and not self.now.secrecy.hides_marks:
            return self._fork_x(fork)
        if focus is None or focus >= self.now.count or self.now.secrecy.hides_marks:
            return None
        return min(
            (panel.places.xs[focus] for panel in self._sheet.panels if focus in panel.places.xs),
            default=None,
        )

    def _fork_x(self, fork: int) -> float | None:
        """Return the place before the first drawn event that two branches do not share."""
        places = [panel.places for panel in self._sheet.panels]
        if any(it.diagram.is_cut or it.diagram.scope.first > fork for it in places):
            return None
        later = (x for it in places for number, x in it.xs.items() if number >= fork)
        last = max((x for it in places for x in it.xs.values()), default=self._places.edge)
        has_parted = any(it.diagram.scope.end.count > fork for it in places)
        after = min(last + 3 * self._font, self._area.x + self._area.w) if has_parted else None
        return min((x - 1.1 * self._font for x in later), default=after)

    def _columns(self) -> dict[int, tuple[float, float]]:
        """Return where the past and each visible sentence begin and end."""
        scope, edges = self._scope, [self._area.x, *self._sheet.borders]
        told = [at for at in self._places.xs if scope.story.section_of(at) == 1]
        if told and min(told) == scope.focus and self._focus_x:
            edges[1] = self._focus_x  # The past lasts until the decision.
        spans = enumerate(pairwise(edges) if scope.story.stops else ())
        return {section: (left, right) for section, (left, right) in spans if right - left >= 1}

    def _ruler(self) -> Drawing:
        """Draw the flag of the focus where it leaves room for most numbers, and these numbers."""
        theme, sizes, words, x = self._theme, self._sizes, self._scope.focus_words, self._focus_x
        y, flag = self._panel.frame.ruler.at(0, 0.5)[1], sizes.pill(words)
        shifted = (flag.moved(x + shift * flag.w, y) for shift in (-0.48, 0, 0.48) if x and words)
        choices = [[box] for box in shifted if 0 <= box.x <= self._area.x + self._area.w - box.w]
        taken = max(choices, key=lambda flags: len(self._numbers(flags, y)), default=[])
        for box in taken:
            yield from symbols.pill(box, words, theme.accent, theme.on_accent, sizes)
        numbers = self._numbers(taken, y)
        for box, number in numbers.items():
            yield from symbols.pill(box, number, theme.surface, theme.text, sizes, theme.muted)
        heading = sizes.words(_TIME).moved(0, y)._replace(x=0.4 * self._font)
        notes = (box for placed in self._places.marks for _, box in placed.notes)
        if not any(map(heading.touches, (*taken, *numbers, *notes))):
            yield self._text(_TIME, heading, theme.muted, -1)
        if self._other and not any(map(self._sheet.gray_key.touches, taken)):
            yield self._text(IN_BOTH, self._sheet.gray_key, theme.muted, 1)
        has_clock = self.now.history.times.is_known and not self.now.network.is_whiteboard
        if has_clock and (self._scope.changes or self._scope.fork is not None):
            yield from self._times(max((heading, *taken), key=lambda box: box.x + box.w), y)

    def _times(self, last: Box, y: float) -> Drawing:
        """Draw the time of each broadcast that has room to the right of the ``last`` text."""
        xs, now = dict(self._past), self.now
        notes = [box for placed in self._places.marks for _, box in placed.notes]
        notes += [self._sheet.gray_key] if self._other else []
        for number in sorted(xs.keys() & {it.broadcast for it in self._places.diagram.arrows}):
            text = now.history.times.text(now.branch[number].time_us, 0)
            box = self._sizes.pill(text).moved(xs[number], y)
            if last.x + last.w < box.x < self._sheet.width - box.w and not any(
                map(box.touches, notes)
            ):
                yield self._text(text, box, self._theme.muted)
                last = box

    def _numbers(self, flags: list[Box], y: float) -> dict[Box, str]:
        """Return the numbers of the sentences, each in the middle of its column or else at an edge."""
        numbers, radius = dict[Box, str](), 0.7 * self._font
        for section, (left, right) in self._columns().items():
            number = (
                self._scope.story.numbers[section - 1]
                if self._scope.story.numbers
                else str(section)
            )
            half = max(radius, self._sizes.words(number).w / 2 + 2)
            places = (
                Box.around(x, y, half, radius)
                for x in ((left + right) / 2, right - half, left + half + 4)
            )
            free = (box for box in places if not any(map(box.touches, (*flags, *numbers))))
            if section and number and (box := next(free, None)):
                numbers[box] = number
        return numbers

    def _focus(self, x: float) -> Drawing:
        scope, theme, font, area = self._scope, self._theme, self._font, self._area
        xs, bottom = dict(self._past), area.y + area.h
        yield Figure(segment((x, area.y - 2), (x, bottom)), Stroke(theme.accent, 1.3, (3, 2.5)))
        if (
            scope.focus is not None
            and scope.story.awaited is not None
            and scope.story.awaited in xs
        ):
            branch, end, y = self.now.branch, xs[scope.story.awaited], bottom + 0.6 * font
            waited_us = branch[scope.story.awaited].time_us - branch[scope.focus].time_us
            words = scope.story.delay_words or duration_words(waited_us)
            corners = (x, y - 0.6 * font), (x, y), (end, y), (end, y - 0.6 * font)
            yield Figure(polylines(corners), round_stroke(theme.text, 1.3))
            box = self._sizes.pill(words)
            middle = (x + end) / 2 if end - x > box.w + font else end + box.w / 2 + 2
            yield from symbols.pill(
                box.moved(middle, y), words, theme.surface, theme.text, self._sizes
            )
