"""The diagram above an explanation, and a dialog that shows it with more room."""

from math import ceil

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QMouseEvent
from PySide6.QtWidgets import QDialogButtonBox

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import word_scale
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.base.widgets.dialog import ScrollingDialog
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.layout.fitting import lay_out
from raftviz.ui.stage.diagram.layout.hits import DiagramTarget
from raftviz.ui.stage.diagram.layout.sheet import DiagramSheet
from raftviz.ui.stage.diagram.widgets.view import DiagramView

_DIALOG_WIDTH, _LARGE_HEIGHT = 980, 420

_REASON_HEIGHT = 7
"""The room for the reason of a selected mark, as a multiple of the text size."""


class CauseDiagram(DiagramView):
    """Shows as much of the end of its ``scope`` as fits into the side column."""

    height_changed = Signal()

    def __init__(self) -> None:
        super().__init__(LIGHT)
        self.scope: DiagramScope | None = None
        self._fitted_for: object = None
        self._fitted: DiagramSheet | None = None

    def offer(self, scope: DiagramScope | None) -> None:
        """Set what to show."""
        if scope != self.scope:
            self.scope, self._fitted_for = scope, None
            self.show_scopes([scope] if scope else [])

    def fit(self, width: int) -> int:
        """Take this width, and return the resulting height. It is 0 if there is nothing to show."""
        width, sizes = max(0, width), self._sizes
        if (width, sizes) != self._fitted_for:
            self._fitted_for = width, sizes
            self._fitted = lay_out(self._drafts, width, 0, sizes) if self._drafts else None
            self.setVisible(bool(self._fitted and self._fitted.panels))
        reason = _REASON_HEIGHT * self._sizes.font if self._selected_key else 0
        self.resize(width, ceil(self._row_top) + reason)
        return self.height()

    @property
    def _row_top(self) -> float:
        return self._fitted.height if self._fitted else 0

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
        view.show_scopes([draft.scope for draft in self._drafts])
        view.setMinimumHeight(round(_LARGE_HEIGHT * word_scale()))
        buttons = QDialogButtonBox(QDialogButtonBox.StandardButton.Close)
        buttons.rejected.connect(dialog.reject)
        dialog.fill(view, foot=(buttons,))
        dialog.open()
