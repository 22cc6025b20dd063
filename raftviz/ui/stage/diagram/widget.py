"""Shows one diagram, or two above each other."""

from collections.abc import Sequence

from PySide6.QtCore import Signal
from PySide6.QtGui import QColor, QPainter, QPaintEvent
from PySide6.QtWidgets import QWidget

from raftviz.core.sim.history import Moment
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.primitive_painter import QtTypeface, paint_primitives
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.diagram.glyphs import sheet_drawing
from raftviz.ui.stage.diagram.layout import DiagramSheet, lay_out
from raftviz.ui.stage.diagram.model import DiagramScope
from raftviz.ui.stage.diagram.selection import DiagramDraft
from raftviz.ui.stage.diagram.sizes import FONT_PX, DiagramSizes


class DiagramView(QWidget):
    """Lays its diagrams out when they are first needed in a size. ``font_px`` is the size of their text."""

    section_pointed = Signal(int)
    """Emitted with the number of the sentence in whose column the pointer or the selection is, or with 0."""
    event_selected = Signal(int)
    """Emitted with the number of the event whose mark or arrow the user has selected."""

    def __init__(self, theme: Theme, font_px: int = FONT_PX) -> None:
        super().__init__()
        self._theme, self.font_px = theme, font_px
        self._drafts: list[DiagramDraft] = []
        self._present: Moment | None = None
        self._sheet: DiagramSheet | None = None
        self._laid_out_for: object = None
        self._marked_section = 0

    def set_theme(self, theme: Theme) -> None:
        """Use the colors of a theme."""
        self._theme = theme
        self.update()

    def show_scopes(self, scopes: Sequence[DiagramScope], present: Moment | None = None) -> None:
        """Show the diagrams of one or two scopes. If only ``present`` changes, the diagram grows and nothing moves."""
        if [*scopes] != [draft.scope for draft in self._drafts]:
            self._drafts, self._sheet = [*map(DiagramDraft, scopes)], None
        self._present = present
        self.update()

    def mark_section(self, number: int) -> None:
        """Tint the column of the sentence with this number, or none for 0."""
        self._marked_section = number
        self.update()

    @property
    def sheet(self) -> DiagramSheet | None:
        """The diagrams in the widget's present size, or None if it has none."""
        room = (
            self.width(),
            self.height(),
            DiagramSizes(QtTypeface(self.font().family()), self.font_px),
        )
        if self._drafts and (self._sheet is None or room != self._laid_out_for):
            self._sheet, self._laid_out_for = lay_out(self._drafts, *room), room
        return self._sheet

    @guarded
    def paintEvent(self, _: QPaintEvent) -> None:
        with QPainter(self) as painter:
            painter.fillRect(self.rect(), QColor(self._theme.surface))
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            if sheet := self.sheet:
                paint_primitives(
                    painter,
                    sheet_drawing(sheet, self._theme, self._present, None, self._marked_section),
                )
