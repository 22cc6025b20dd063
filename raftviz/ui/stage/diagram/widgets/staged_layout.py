"""Lays out an author's diagram for its last stop, so that nothing moves while it grows.

An earlier stop takes the place of the last one if the whole diagram would lose its beginning.
"""

from bisect import bisect_left
from collections.abc import Iterable
from functools import lru_cache

import attrs
from PySide6.QtGui import QPainter

from raftviz.core.properties.properties import Violation
from raftviz.core.session.staged_diagram import DiagramStop, LeaderChain, StagedDiagram, diagram_of
from raftviz.core.sim.history import Moment
from raftviz.ui.base.theme.primitive_painter import QtTypeface, paint_primitives
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.diagram.drawing.glyphs import sheet_drawing
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.diagram.events.scope import DiagramFilter, DiagramScope
from raftviz.ui.stage.diagram.layout.chain import fit_chain
from raftviz.ui.stage.diagram.layout.fitting import lay_out
from raftviz.ui.stage.diagram.layout.sheet import DiagramSheet
from raftviz.ui.stage.diagram.layout.sizes import SLIDE_FONT_PX, DiagramSizes

_COMPARED_EVENTS = 50
"""A copy of a run counts as the same run if this number of the latest events are equal."""


class GrowingDiagram:
    """Makes the sheets for one size, and remembers the latest ones."""

    def __init__(self, width: float, height: float, family: str, font_px: int) -> None:
        self._size, self._typeface, self._font_px = (width, height), QtTypeface(family), font_px
        self._laid_out = lru_cache(maxsize=16)(self._lay_out)
        self._chain_sheet = lru_cache(maxsize=2)(self._lay_out_chain)

    def sheet_at(self, now: Moment, violations: Iterable[Violation] = ()) -> DiagramSheet | None:
        """Return the sheet to draw with ``now`` as its present, or None if the moment shows the stage."""
        if (diagram := diagram_of(now)) is None:
            return None
        if diagram.chain:
            return self._chain_sheet(diagram.chain)
        stops = [stop for stop in diagram.stops if _leads_to(now, stop.moment)]
        nearest, *later = stops or [DiagramStop(now, tuple(violations))]
        stops = [nearest]
        for stop in later:  # Of several continuations, the first one counts.
            if _leads_to(stops[-1].moment, stop.moment):
                stops.append(stop)
        sheet = self._laid_out(diagram, stops[-1])
        if sheet.is_cut:
            # The sheet of a later question has no places for what this question hides.
            stops = [nearest, *(stop for stop in stops[1:] if stop.moment.secrecy == now.secrecy)]
            whole = bisect_left(stops, 1, key=lambda stop: self._laid_out(diagram, stop).is_cut)
            sheet = self._laid_out(diagram, stops[max(0, whole - 1)])
        return sheet if sheet.panels else None

    def _lay_out_chain(self, chain: LeaderChain) -> DiagramSheet:
        layout = fit_chain(chain, *self._size, DiagramSizes(self._typeface, self._font_px))
        return DiagramSheet((), (), (), self._size[0], layout.height, layout.sizes, layout)

    def _lay_out(self, diagram: StagedDiagram, stop: DiagramStop) -> DiagramSheet:
        end = stop.moment
        chosen = DiagramFilter(diagram.servers, diagram.entry_until(end), diagram.has_combs)
        disks = end.secrecy.shows("disks")
        scope = DiagramScope(
            end, diagram.first, stop.violations, shows_disks=disks, is_staged=True, filter=chosen
        )
        drafts, height = [DiagramDraft(scope)], self._size[1]
        sheet = lay_out(drafts, *self._size, DiagramSizes(self._typeface, self._font_px))
        if sheet.is_cut and scope.deciding_entries:  # The author's own events come first.
            drafts = [
                DiagramDraft(attrs.evolve(scope, filter=attrs.evolve(chosen, is_strict=True)))
            ]
            sheet = lay_out(drafts, *self._size, DiagramSizes(self._typeface, self._font_px))
        if sheet.is_cut and self._font_px > SLIDE_FONT_PX:  # A large screen has enlarged the text.
            whole = lay_out(drafts, *self._size, DiagramSizes(self._typeface, SLIDE_FONT_PX))
            sheet = sheet if whole.is_cut else whole
        if sheet.height <= height:
            return sheet
        # Slides and paper cannot scroll, so this is the only way to show all lanes of a large cluster.
        smaller = max(1, int(sheet.sizes.font * height / sheet.height))
        return lay_out(drafts, *self._size, DiagramSizes(self._typeface, smaller))


def paint_sheet(painter: QPainter, sheet: DiagramSheet, now: Moment, theme: Theme) -> None:
    """Paint a sheet as it is at a moment."""
    painter.setRenderHint(QPainter.RenderHint.Antialiasing)
    paint_primitives(painter, sheet_drawing(sheet, theme, now))


def _leads_to(now: Moment, later: Moment) -> bool:
    if now.count > later.count:
        return False
    if now.history is later.history:
        return now.count <= now.branch.shared_with(later.branch)
    latest = range(now.count)[-_COMPARED_EVENTS:]
    return all(now.branch[at].event == later.branch[at].event for at in latest)
