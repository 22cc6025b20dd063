"""Covers the stage with the diagram that a lesson or a slide asks for."""

from functools import lru_cache

import attrs
from PySide6.QtCore import Qt
from PySide6.QtGui import QResizeEvent

from raftviz.core.properties.properties import Violation
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.sim.history import Moment
from raftviz.ui.base.qt.accessibility import Thing
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import Drawing
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.bug_badge import BADGE_LINE, RulesMark, draw_rules_mark, rules_mark
from raftviz.ui.stage.diagram.drawing.words import sheet_description
from raftviz.ui.stage.diagram.events.page_nouns import page_nouns
from raftviz.ui.stage.diagram.layout.hits import DiagramTarget
from raftviz.ui.stage.diagram.layout.sheet import DiagramSheet
from raftviz.ui.stage.diagram.layout.sizes import FONT_PX, SLIDE_FONT_PX
from raftviz.ui.stage.diagram.widgets.page_tabs import PageTabs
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
        self._now: Moment | None = None
        self._turned_back = 0
        """The number of pages between the shown one and that of the present."""
        self.tabs = PageTabs()
        self.tabs.setParent(self)
        self.tabs.hide()
        self.tabs.page_chosen.connect(self._choose_page)

    def show_moment(
        self, moment: Moment, violations: tuple[Violation, ...], slide_zoom: float | None
    ) -> None:
        """Show the diagram of a moment. On a slide, all keys belong to the talk."""
        self._violations = violations
        self.font_px = round(SLIDE_FONT_PX * slide_zoom) if slide_zoom else FONT_PX
        self.setFocusPolicy(
            Qt.FocusPolicy.NoFocus if moment.staging.is_slide else Qt.FocusPolicy.TabFocus
        )
        self.tabs.setFocusPolicy(self.focusPolicy())
        if self._now is None or self._now.count != moment.count:
            self._turned_back = 0
        self._now = self._present = moment
        self._show_page()

    def page_ends(self, moment: Moment) -> list[int]:
        """Return the number of events at the end of each page before that of a moment."""
        return [it.panels[0].places.diagram.scope.end.count for it in self._pages_at(moment)[:-1]]

    def _pages_at(self, moment: Moment) -> list[DiagramSheet]:
        growing = self._growing(self.width(), self._row_top, self.font().family(), self._sizes.font)
        return growing.pages_at(moment, self._violations)

    @property
    def _pages(self) -> list[DiagramSheet]:
        return self._pages_at(self._now) if self._now else []

    @property
    def sheet(self) -> DiagramSheet | None:
        """The shown page in the widget's present size."""
        pages = self._pages
        return pages[max(0, len(pages) - 1 - self._turned_back)] if pages else None

    def _choose_page(self, page: int) -> None:
        self._turned_back = self.tabs.page_count - 1 - page
        self.select(None)
        self._show_page()

    def _show_page(self) -> None:
        """Draw the shown page up to its end. Its tabs stand in the row below the lanes."""
        now, pages = self._now, self._pages
        self.tabs.setVisible(len(pages) > 1 and not self.selected)
        if now and pages[1:]:
            scopes = [
                attrs.evolve(
                    it.scope,
                    first=it.since,
                    end=moment_after(now, min(now.count, it.scope.end.count)),
                )
                for it in (sheet.panels[0].places.diagram for sheet in pages)
            ]
            page = max(0, len(pages) - 1 - self._turned_back)
            self.tabs.setStyleSheet(f"font-size: {self._sizes.font}px")
            height, badge = self.tabs.sizeHint().height(), self.badge
            left = round(badge.box.at(1, 0)[0] + self._sizes.font) if badge else 0
            self.tabs.setGeometry(left, self.height() - height, self.width() - left, height)
            self.tabs.show_pages(page, len(pages), lambda at: page_nouns(scopes[at]))
            now = scopes[page].end
        self.show_scopes((), now)

    def select(self, target: DiagramTarget | None) -> None:
        """Select a mark or an arrow. Its reason takes the place of the tabs."""
        super().select(target)
        self.tabs.setVisible(target is None and len(self._pages) > 1)

    @property
    def row_text(self) -> str:
        """The text below the diagram. A hint gives way to the tabs."""
        return "" if self.tabs.isVisible() else super().row_text

    @guarded
    def resizeEvent(self, _: QResizeEvent) -> None:
        self._show_page()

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
