"""The diagram above an explanation, and a dialog that shows it with more room."""

from collections.abc import Sequence
from math import ceil

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QMouseEvent
from PySide6.QtWidgets import QDialogButtonBox

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import word_scale
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.base.widgets.dialog import ScrollingDialog
from raftviz.ui.stage.diagram.causes import fitting_sheet
from raftviz.ui.stage.diagram.hits import DiagramTarget
from raftviz.ui.stage.diagram.layout import DiagramSheet
from raftviz.ui.stage.diagram.model import DiagramScope
from raftviz.ui.stage.diagram.sizes import DiagramSizes
from raftviz.ui.stage.diagram.widget import DiagramView

_DIALOG_WIDTH, _LARGE_HEIGHT = 980, 420

_REASON_HEIGHT = 7
"""The room for the reason of a selected mark, as a multiple of the text size."""


class CauseDiagram(DiagramView):
    """Shows the fullest of several ``choices`` that fits into the side column."""

    height_changed = Signal()

    def __init__(self) -> None:
        super().__init__(LIGHT)
        self.choices: list[DiagramScope] = []
        self._fitted_for: object = None
        self._fitted: DiagramSheet | None = None

    def offer(self, scopes: Sequence[DiagramScope]) -> None:
        """Set the scopes to choose from, the fullest first."""
        if [*scopes] != self.choices:
            self.choices, self._fitted_for = [*scopes], None

    def fit(self, width: int) -> int:
        """Take this width, and return the resulting height. It is 0 if there is nothing to show."""
        width, sizes = max(0, width), super()._sizes
        if (width, sizes) != self._fitted_for:
            self._fitted_for = width, sizes
            self._fitted = fitting_sheet(self.choices, width, sizes)
            panels = self._fitted.panels if self._fitted else ()
            self.show_scopes([panel.places.diagram.scope for panel in panels])
            self.setVisible(bool(panels))
        reason = _REASON_HEIGHT * self._sizes.font if self._selected_key else 0
        self.resize(width, ceil(self._row_top) + reason)
        return self.height()

    @property
    def _row_top(self) -> float:
        return self._fitted.height if self._fitted else 0

    @property
    def _sizes(self) -> DiagramSizes:
        return self._fitted.sizes if self._fitted else super()._sizes

    def _lay_out(self) -> None:
        self._sheet = self._fitted

    def select(self, target: DiagramTarget | None) -> None:
        """Select a mark or an arrow. The column is low, so only now does its reason get room."""
        had_reason = self._selected_key is not None
        super().select(target)
        if had_reason != (target is not None):
            self.height_changed.emit()

    @guarded
    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Keep a click from the list, which would go to the time of the explained event."""
        event.accept()

    def enlarge(self, title: str) -> None:
        """Show all causes in a dialog."""
        dialog = ScrollingDialog(title, self.window(), width=_DIALOG_WIDTH)
        dialog.setObjectName("causes")
        dialog.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        view = DiagramView(self._theme)
        view.show_scopes(self.choices[:1])
        view.setMinimumHeight(round(_LARGE_HEIGHT * word_scale()))
        buttons = QDialogButtonBox(QDialogButtonBox.StandardButton.Close)
        buttons.rejected.connect(dialog.reject)
        dialog.fill(view, foot=(buttons,))
        dialog.open()
