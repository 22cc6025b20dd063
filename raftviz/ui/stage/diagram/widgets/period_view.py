"""The diagram of the drawer. Keys turn its pages, and the user can choose a period by dragging or with keys."""

from collections.abc import Mapping

from PySide6.QtCore import QRect, Qt, Signal
from PySide6.QtGui import QKeyEvent, QMouseEvent
from PySide6.QtWidgets import QApplication, QGraphicsOpacityEffect, QRubberBand

from raftviz.system.platforms.keyboard import native_keys
from raftviz.ui.base.qt.key_events import original_key
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.diagram.layout.hits import DiagramTarget
from raftviz.ui.stage.diagram.layout.placement import PlacedMark
from raftviz.ui.stage.diagram.widgets.moves_view import MovesView

_Key = Qt.Key
_STEPS: dict[int, int] = {_Key.Key_Down: 1, _Key.Key_Right: 1, _Key.Key_Up: -1, _Key.Key_Left: -1}
_TURNS: dict[int, int] = {_Key.Key_PageDown: 1, _Key.Key_PageUp: -1}

_ZOOM_HINT = native_keys(
    "To zoom in, drag over a time range, or select one with Shift+Left or Shift+Right and press Enter."
)


class PeriodView(MovesView):
    """A diagram that draws a rubber band over the events that the user is choosing."""

    period_chosen = Signal(object)
    """Emitted with the range of the events in the band."""

    page_turned = Signal(int)
    """Emitted with 1 for the next page, or with -1 for the previous page."""

    def __init__(self, theme: Theme) -> None:
        super().__init__(theme)
        self.can_choose = False
        self._band = QRubberBand(QRubberBand.Shape.Rectangle, self)
        self._band.setGraphicsEffect(QGraphicsOpacityEffect(self, opacity=0.45))
        self._band.hide()
        self._anchor = 0.0
        """The x position at which the rubber band began."""

    @property
    def row_text(self) -> str:
        """The reason for the selection, or what the user can do."""
        text = super().row_text
        if self.can_choose and not (self.selected or self.scrolls) and self.targets:
            return f"{text} {_ZOOM_HINT}".strip()
        return text

    def select(self, target: DiagramTarget | None) -> None:
        """Select a mark or an arrow, and remove the band."""
        self._band.hide()
        super().select(target)

    @property
    def _xs(self) -> Mapping[int, float]:
        """The position of each drawn event in the widget."""
        xs = sheet.panels[0].places.xs if (sheet := self.sheet) and sheet.panels else {}
        return {number: x - self._offset.x() for number, x in xs.items()}

    def _x_of(self, target: DiagramTarget) -> float:
        item = target.item
        number = item.mark.number if isinstance(item, PlacedMark) else item.arrow.origin
        return self._xs.get(number, item.box.x - self._offset.x())

    def _show_band(self, x: float, margin: int = 0) -> None:
        left, right = sorted((round(self._anchor), round(x)))
        area = QRect(left, 0, right - left + 1, int(self._row_top))
        self._band.setGeometry(area.adjusted(-margin, 0, margin, 0))
        self._band.show()

    def _choose_band(self) -> None:
        band = self._band.geometry()
        numbers = [number for number, x in self._xs.items() if band.left() <= x <= band.right()]
        self.select(None)
        if numbers:
            self.period_chosen.emit(range(min(numbers), max(numbers) + 1))

    @guarded
    def mousePressEvent(self, event: QMouseEvent) -> None:
        super().mousePressEvent(event)
        self._anchor = event.position().x()
        if self.can_choose:
            event.accept()

    @guarded
    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        super().mouseMoveEvent(event)
        x = event.position().x()
        if self.can_choose and event.buttons() == Qt.MouseButton.LeftButton:
            self._show_band(x)
            self._band.setVisible(abs(x - self._anchor) >= QApplication.startDragDistance())

    @guarded
    def mouseReleaseEvent(self, _: QMouseEvent) -> None:
        if self._band.isVisible():
            self._choose_band()

    def _extends_band(self, event: QKeyEvent) -> bool:
        key, modifiers = original_key(event)
        has_shift = modifiers == Qt.KeyboardModifier.ShiftModifier
        return self.can_choose and has_shift and key in _STEPS and bool(self.targets)

    def _turns_page(self, event: QKeyEvent) -> bool:
        """In the drawer, these keys need a selection, because they also scroll a lesson or continue a talk."""
        key, modifiers = original_key(event)
        is_wanted = self.can_choose or self.selected is not None
        return key in _TURNS and not modifiers and is_wanted and len(self.page_scopes) > 1

    def _uses_key(self, event: QKeyEvent) -> bool:
        return self._extends_band(event) or self._turns_page(event) or super()._uses_key(event)

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        key = original_key(event)[0]
        if self._turns_page(event):
            had_selection = self.selected is not None
            self.page_turned.emit(_TURNS[key])
            if had_selection and not self.selected and self.targets:
                self.select(self.targets[0])
        elif self._extends_band(event):
            targets, step = self.targets, _STEPS[key]
            old = self.selected or targets[0 if step > 0 else -1]
            if self._band.isHidden():
                self._anchor = self._x_of(old)
            ahead = targets[[target.key for target in targets].index(old.key) :: step]
            margin = self._sizes.font // 2  # The signs of a comb share one column.
            beyond = (it for it in ahead if (self._x_of(it) - self._x_of(old)) * step > margin)
            new = next((it for it in beyond if isinstance(it.item, PlacedMark)), old)
            self.select(new)
            self._show_band(self._x_of(new), margin)
        elif key in (_Key.Key_Return, _Key.Key_Enter) and self._band.isVisible():
            self._choose_band()
        else:
            super().keyPressEvent(event)
