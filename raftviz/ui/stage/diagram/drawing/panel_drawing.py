"""The base of the classes that draw the parts of one diagram."""

from functools import cache

import attrs

from raftviz.core.sim.history import Moment
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import (
    Label,
)
from raftviz.ui.base.theme.theme import TermColor, Theme, blend
from raftviz.ui.stage.diagram.layout.growth import lanes_at
from raftviz.ui.stage.diagram.layout.sheet import DiagramPanel, DiagramSheet


@cache
def grayed(theme: Theme) -> Theme:
    """Return the gray theme for parts that both branches have. Harm stays red."""
    fill, solid = (blend(theme.raised, theme.muted, part) for part in (0, 0.32))
    gray = TermColor(fill, solid, theme.muted, on_fill=theme.muted, on_solid=theme.text)
    return attrs.evolve(
        theme,
        text=theme.muted,
        terms=(gray,) * len(theme.terms),
        gold=theme.text,
        gold_edge=solid,
        ticket=fill,
        ticket_edge=theme.muted,
        on_ticket=theme.muted,
    )


class PanelDrawing:
    """Knows the lanes and events of a panel that exist at the moment ``now``."""

    def __init__(self, sheet: DiagramSheet, panel: DiagramPanel, theme: Theme, now: Moment) -> None:
        self._sheet, self._panel, self._theme, self.now = sheet, panel, theme, now
        self._places, self._scope = panel.places, panel.places.diagram.scope
        self._sizes, self._font, self._area = sheet.sizes, sheet.sizes.font, panel.places.area
        others = (it.places.diagram for it in sheet.panels if panel.shared and it is not panel)
        self._other = next(others, None)
        """The diagram of the other branch, if two branches are compared."""
        self._ys = lanes_at(panel.places, now)
        self._past = sorted((at, x) for at, x in self._places.xs.items() if at < now.count)
        coming = [x for at, x in self._places.xs.items() if at >= now.count]
        last = max((x for _, x in self._past), default=self._places.edge)
        self._now_x = max(last, (last + min(coming)) / 2) if coming else self._area.x + self._area.w

    def _colors(self, *, is_shared: bool) -> Theme:
        return grayed(self._theme) if is_shared else self._theme

    def _text(
        self, text: str, box: Box, color: str, align: int = 0, *, bold: bool = False
    ) -> Label:
        return self._sizes.typeface.in_box(text, box, self._font, color, bold=bold, align=align)
