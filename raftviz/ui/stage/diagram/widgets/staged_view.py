"""Covers the stage with the diagram that a lesson or a slide asks for."""

from functools import lru_cache

from PySide6.QtCore import Qt

from raftviz.core.properties.properties import Violation
from raftviz.core.sim.history import Moment
from raftviz.ui.base.qt.accessibility import Thing
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import Drawing
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.bug_badge import BADGE_LINE, RulesMark, draw_rules_mark, rules_mark
from raftviz.ui.stage.diagram.drawing.words import sheet_description
from raftviz.ui.stage.diagram.layout.sheet import DiagramSheet
from raftviz.ui.stage.diagram.layout.sizes import FONT_PX, SLIDE_FONT_PX
from raftviz.ui.stage.diagram.widgets.staged_layout import GrowingDiagram
from raftviz.ui.stage.diagram.widgets.view import DiagramView


class StagedDiagramView(DiagramView):
    """Takes its scope from the moment. It never scrolls, because a class must see all lanes."""

    _names_rules = False

    def __init__(self, theme: Theme) -> None:
        super().__init__(theme)
        self.empty_text, self.has_buttons = "", False
        self.bug_words: tuple[str, ...] = ()
        """The texts for the badge of the covered ring."""
        self._violations: tuple[Violation, ...] = ()
        self._growing = lru_cache(maxsize=1)(GrowingDiagram)

    def show_moment(
        self, moment: Moment, violations: tuple[Violation, ...], slide_zoom: float | None
    ) -> None:
        """Show the diagram of a moment. On a slide, all keys belong to the talk."""
        self._violations = violations
        self.font_px = round(SLIDE_FONT_PX * slide_zoom) if slide_zoom else FONT_PX
        self.setFocusPolicy(
            Qt.FocusPolicy.NoFocus if moment.staging.is_slide else Qt.FocusPolicy.TabFocus
        )
        self.show_scopes((), moment)

    @property
    def sheet(self) -> DiagramSheet | None:
        """The diagram in the widget's present size."""
        growing = self._growing(self.width(), self._row_top, self.font().family(), self._sizes.font)
        return growing.sheet_at(self._present, self._violations) if self._present else None

    def accessible_things(self) -> list[Thing]:
        """Describe the marks and arrows, or a chain of leaders as a whole."""
        if (sheet := self.sheet) and sheet.chain:
            box = Box(0, 0, sheet.width, sheet.height)
            return [Thing("chain", sheet_description(sheet), box, self.setFocus)]
        return super().accessible_things()

    @property
    def badge(self) -> RulesMark | None:
        """The badge, in the same corner as on the ring. It gives way to the reason for a selected event."""
        font = self._sizes.font
        high = (0.6 + BADGE_LINE) * font
        room = Box(0, self.height() - high, self.width(), high - 2).grown(-5, 0)
        return None if self.selected else rules_mark(room, font, self.bug_words)

    def _row_drawing(self, margin: int) -> Drawing:
        yield from super()._row_drawing(margin)
        if badge := self.badge:
            center = badge.box.at(0.5, 0.5)
            yield from draw_rules_mark(badge, self._theme, self._sizes.typeface, center)
