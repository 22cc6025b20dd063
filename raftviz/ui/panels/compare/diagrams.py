"""The diagrams of two compared branches, above each other."""

from collections.abc import Callable, Sequence

import attrs
from PySide6.QtCore import QTimer, Signal

from raftviz.core.sim.history import Moment
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.diagram.events.branches import are_too_long, within_width
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.layout.fitting import lay_out, needed_width
from raftviz.ui.stage.diagram.layout.hits import DiagramTarget, found_boxes
from raftviz.ui.stage.diagram.layout.sheet import DiagramSheet
from raftviz.ui.stage.diagram.layout.sizes import FONT_PX, DiagramSizes
from raftviz.ui.stage.diagram.widgets.view import WIDER, DiagramView

_HOLD_MS = 500
"""During playback, the diagrams stand still for this time, so that they can be read."""

# These heights are multiples of the text size. The frame has the titles, the ruler and the reason.
_LANE_HEIGHT, _FRAME_HEIGHT = 2.8, 12

_LEAST_SHARE = 0.75
"""Enlarged text keeps at least this share of its size."""


class BranchDiagrams(DiagramView):
    """Asks for its ``scopes`` only when it draws them, so hidden diagrams cost nothing."""

    selection_changed = Signal(bool)
    """Emitted with whether a mark or an arrow is selected."""

    def __init__(self, scopes: Callable[[], Sequence[DiagramScope]]) -> None:
        super().__init__(LIGHT)
        self._current_scopes = scopes
        self._is_outdated = self._follows_end = False
        self._found: Sequence[Moment] = ()
        self._hold = QTimer(self, singleShot=True, interval=_HOLD_MS)
        self._hold.timeout.connect(self.redraw)

    def redraw(self, *, is_playing: bool = False) -> None:
        """Draw the current scopes at once, or during playback after a short time."""
        if not is_playing:
            self._hold.stop()
            self._is_outdated = True
            self.update()
        elif not self._hold.isActive():
            self._follows_end = True
            self._hold.start()

    def outline(self, found: Sequence[Moment]) -> None:
        """Outline the last event of each moment, until its diagram ends at another event."""
        self._found = found
        self.redraw()

    def _with_found(self, scope: DiagramScope) -> DiagramScope:
        end = scope.end
        is_found = any(it.branch is end.branch and it.count == end.count for it in self._found)
        return attrs.evolve(scope, step=(end.count - 1,)) if is_found else scope

    @property
    def sheet(self) -> DiagramSheet | None:
        """The diagrams of both branches."""
        if self._is_outdated:
            self._is_outdated = False
            self.show_scopes([*map(self._with_found, self._current_scopes())])
            self._scroll_to_news(super().sheet)
        return super().sheet

    def _sheet_in(self, width: int, height: float, bar_width: int) -> DiagramSheet:
        """Return a sheet that begins at the fork if it can, or else one with the latest events."""
        scopes, sizes, most = self._scopes, self._sizes, WIDER[-1] * width
        latest = within_width(scopes, width / sizes.font)
        if latest is scopes or not are_too_long(scopes, most / sizes.font):
            least = 0 if latest is scopes else needed_width(self._drafts, most, height, sizes)
            if sheet := self._whole_sheet(width, height, bar_width, least):
                return sheet
        drafts = self._drafts if latest is scopes else [*map(DiagramDraft, latest)]
        return lay_out(drafts, width, height, sizes)

    def _scroll_to_news(self, sheet: DiagramSheet | None) -> None:
        """Bring the outlined difference into view, or the latest events during playback."""
        if self._follows_end:
            self._follows_end = False
            self._side_bar.setValue(self._side_bar.maximum())
        for panel in sheet.panels if sheet else ():
            for box in found_boxes(panel.places):
                self._scroll_to(box.grown(box.h, box.h))

    @property
    def _sizes(self) -> DiagramSizes:
        """Enlarged text gives way a little if both outcomes are then visible at once."""
        sizes = super()._sizes
        lanes = 2 * max((len(scope.end.servers) for scope in self._scopes), default=0)
        font = int(self.height() / (lanes * _LANE_HEIGHT + _FRAME_HEIGHT))
        helps = max(FONT_PX, _LEAST_SHARE * sizes.font) <= font < sizes.font
        return DiagramSizes(sizes.typeface, font) if helps else sizes

    def select(self, target: DiagramTarget | None) -> None:
        """Select a mark or an arrow, or clear the selection."""
        super().select(target)
        self.selection_changed.emit(target is not None)
