"""Lays out an author's diagram for its last stop, so that nothing moves while it grows.

An earlier stop takes the place of the last one if the whole diagram would lose its beginning. If it
still does, the window has the beginning on earlier pages. A slide has the same pages at all its stops.
"""

from bisect import bisect_left
from collections.abc import Iterable, Sequence
from functools import lru_cache

import attrs
from PySide6.QtGui import QPainter

from raftviz.core.properties.properties import Violation
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.staged_diagram import DiagramStop, LeaderChain, StagedDiagram, diagram_of
from raftviz.core.sim.history import Moment
from raftviz.ui.base.theme.primitive_painter import QtTypeface, paint_primitives
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.diagram.drawing.glyphs import sheet_drawing
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.diagram.events.scope import DiagramFilter, DiagramScope, StoryOutline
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
        self._pages = lru_cache(maxsize=2)(self._cut_pages)
        self._slide_pages = lru_cache(maxsize=2)(self._cut_at_stops)
        self._chain_sheet = lru_cache(maxsize=2)(self._lay_out_chain)

    def sheet_at(self, now: Moment, violations: Iterable[Violation] = ()) -> DiagramSheet | None:
        """Return the sheet to draw with ``now`` as its present, or None if the moment shows the stage."""
        if (diagram := diagram_of(now)) is None:
            return None
        if diagram.chain:
            return self._chain_sheet(diagram.chain)
        stops = [stop for stop in diagram.stops if _leads_to(now, stop.moment)]
        nearest, *later = stops or [DiagramStop(now, tuple(violations))]
        stops = _one_line([nearest, *later])
        sheet = self._laid_out(diagram, stops[-1])
        if sheet.is_cut:
            # The sheet of a later question has no places for what this question hides.
            stops = [nearest, *(stop for stop in stops[1:] if stop.moment.secrecy == now.secrecy)]
            whole = bisect_left(stops, 1, key=lambda stop: self._laid_out(diagram, stop).is_cut)
            sheet = self._laid_out(diagram, stops[max(0, whole - 1)])
        return sheet if sheet.panels else None

    def pages_at(self, now: Moment, violations: Iterable[Violation] = ()) -> list[DiagramSheet]:
        """Return the pages that have begun at a moment.

        A run that has left the author's stops has one page, because its cuts would move with each event.
        """
        diagram = diagram_of(now)
        if diagram and now.staging.is_slide and not diagram.chain:
            coming = _one_line([it for it in diagram.stops if _leads_to(now, it.moment)])
            passed = (
                it
                for it in diagram.stops
                if it.moment.count < now.count and _leads_to(it.moment, now)
            )
            if coming and (pages := self._slide_pages(diagram, (*passed, *coming))):
                return _begun(pages, now)
        sheet = self.sheet_at(now, violations)
        if not (diagram and sheet and sheet.is_cut):
            return [sheet] if sheet else []
        scope = sheet.panels[0].places.diagram.scope
        if all(stop.moment != scope.end for stop in diagram.stops):
            return [sheet]
        return _begun(self._pages(diagram, DiagramStop(scope.end, scope.violations)), now)

    def _cut_at_stops(
        self, diagram: StagedDiagram, stops: Sequence[DiagramStop]
    ) -> list[DiagramSheet]:
        """Fill a slide's pages from the start. Each ends at a stop, unless one stop needs several pages."""
        secrecy = stops[-1].moment.secrecy
        ends = [attrs.evolve(it, moment=attrs.evolve(it.moment, secrecy=secrecy)) for it in stops]
        pages, first = list[DiagramSheet](), diagram.first
        while ends := [it for it in ends if it.moment.count > first]:
            fitting = (it for it in ends[:0:-1] if _is_legible(self._laid_out(diagram, it, first)))
            end = next(fitting, ends[0])
            pages += self._cut_pages(diagram, end, first)
            first = end.moment.count
        return pages if all(page.panels for page in pages) else []

    def _cut_pages(
        self, diagram: StagedDiagram, stop: DiagramStop, first: int | None = None
    ) -> list[DiagramSheet]:
        """Fill the pages from the end, so that the page with the author's point has most of its causes."""
        pages, end = [self._laid_out(diagram, stop, first)], stop.moment
        while pages[0].is_cut and (since := pages[0].panels[0].places.diagram.since) < end.count:
            end = moment_after(end, since)
            violations = tuple(it for it in stop.violations if it.event < since)
            if not (earlier := self._lay_out(diagram, DiagramStop(end, violations), first)).panels:
                break
            pages[:1] = earlier, attrs.evolve(pages[0], has_earlier_page=True)
        return pages

    def _lay_out_chain(self, chain: LeaderChain) -> DiagramSheet:
        layout = fit_chain(chain, *self._size, DiagramSizes(self._typeface, self._font_px))
        return DiagramSheet((), (), (), self._size[0], layout.height, layout.sizes, layout)

    def _lay_out(
        self, diagram: StagedDiagram, stop: DiagramStop, first: int | None = None
    ) -> DiagramSheet:
        end, first = stop.moment, first or diagram.first
        chosen = DiagramFilter(diagram.servers, diagram.entry_until(end), diagram.has_combs)
        disks = end.secrecy.shows("disks")
        scope = DiagramScope(
            end, first, stop.violations, shows_disks=disks, is_staged=True, filter=chosen
        )
        scope = attrs.evolve(scope, story=StoryOutline(is_staged=True))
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


def _is_legible(sheet: DiagramSheet) -> bool:
    return sheet.is_whole and not sheet.panels[0].places.diagram.is_crowded


def _begun(pages: Sequence[DiagramSheet], now: Moment) -> list[DiagramSheet]:
    first, *later = pages
    return [first, *(it for it in later if it.panels[0].places.diagram.since < now.count)]


def _one_line(stops: Sequence[DiagramStop]) -> list[DiagramStop]:
    """Return the stops that follow from the first one. Of several continuations, the first one counts."""
    line = [*stops[:1]]
    for stop in stops[1:]:
        if _leads_to(line[-1].moment, stop.moment):
            line.append(stop)
    return line


def _leads_to(now: Moment, later: Moment) -> bool:
    if now.count > later.count:
        return False
    if now.history is later.history:
        return now.count <= now.branch.shared_with(later.branch)
    latest = range(now.count)[-_COMPARED_EVENTS:]
    return all(now.branch[at].event == later.branch[at].event for at in latest)
