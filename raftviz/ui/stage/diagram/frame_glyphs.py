"""Draw what surrounds the lanes of a diagram."""

from functools import partial
from itertools import pairwise

from raftviz.core.sim.units import duration_words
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
from raftviz.ui.stage.diagram import symbols
from raftviz.ui.stage.diagram.layout import (
    LINE_HEIGHT,
    TITLE_SCALE,
    text_start,
)
from raftviz.ui.stage.diagram.panel_drawing import PanelDrawing
from raftviz.ui.stage.ring import glyphs


class FrameDrawing(PanelDrawing):
    """Draws the title bar, the ruler, and the columns of the sentences."""

    def title(self) -> Drawing:
        """Draw the title bar, with the text of the ending."""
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
        ruler, area = self._panel.ruler, self._area
        scope, theme, font = self._scope, self._theme, self._font
        edges, taken = [area.x, *self._sheet.borders], list[Box]()
        told = [at for at in self._places.xs if scope.section_of(at) == 1]
        if told and min(told) == scope.focus:
            edges[1] = self._places.xs[min(told)]  # The past lasts until the decision.
        for section, (left, right) in enumerate(pairwise(edges) if scope.stops else ()):
            if right - left < 1:
                continue
            column = Box(left, ruler.y, right - left, ruler.h + area.h)
            if not section or section == marked:
                fill = theme.accent_soft if section else blend(theme.surface, theme.muted, 0.07)
                yield Figure(rounded(column, 3), fill=fill)
            if section:
                yield Figure(segment(column.at(0, 0), column.at(0, 1)), Stroke(theme.edge))
            if section and self._panel is self._sheet.panels[0]:
                number = scope.numbers[section - 1] if scope.numbers else str(section)
                half = max(0.7 * font, self._sizes.words(number).w / 2 + 2)
                x = (left + right) / 2
                focus = scope.focus
                if (
                    focus is not None
                    and focus in self._places.xs
                    and scope.section_of(focus) == section
                ):
                    # The flag of the focus needs the room on the left of its line.
                    beside = self._places.xs[focus] + half + 0.4 * font
                    x = max(x, min(beside, right - half))
                box = Box.around(x, ruler.y + ruler.h / 2, half, 0.7 * font)
                if number and not any(map(box.touches, taken)):
                    taken.append(box)
                    yield from symbols.pill(
                        box, number, theme.surface, theme.text, self._sizes, theme.muted
                    )
        yield from self._focus(taken)
        if not self._sheet.is_narrow and all(box.x >= area.x - font / 2 for box in taken):
            yield self._text("time →", Box(0.4 * font, ruler.y, area.x, ruler.h), theme.muted, -1)

    def _focus(self, taken: list[Box]) -> Drawing:
        scope, theme, font = self._scope, self._theme, self._font
        area, xs = self._area, dict(self._past)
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
            waited_us = branch[scope.awaited].time_us - branch[scope.focus].time_us
            words = scope.delay_words or duration_words(waited_us)
            corners = (x, y - 0.6 * font), (x, y), (end, y), (end, y - 0.6 * font)
            yield Figure(polylines(corners), round_stroke(theme.text, 1.3))
            box = self._sizes.pill(words)
            middle = (x + end) / 2 if end - x > box.w + font else end + box.w / 2 + 2
            yield from symbols.pill(
                box.moved(middle, y), words, theme.surface, theme.text, self._sizes
            )
