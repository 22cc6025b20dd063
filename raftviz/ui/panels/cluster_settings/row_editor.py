"""The widgets of one row of the form: a title, a slider, a text field and a reset button."""

from PySide6.QtCore import QObject, QSize, Qt, Signal
from PySide6.QtWidgets import QWidget

from raftviz.system.input_errors import ScriptError
from raftviz.system.text_rules import without_control_characters
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.command_type import obstacle_text
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.widgets.buttons import OptionButton
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.number_input import SelectingInput
from raftviz.ui.base.widgets.plain_text import with_full_stop
from raftviz.ui.panels.cluster_settings.model import RowState
from raftviz.ui.panels.cluster_settings.rows import SettingRow, Span
from raftviz.ui.panels.cluster_settings.slider import ScaleSlider

_ENDS = (", shortest", ", longest")
"""The names of the two handles of a range, for screen readers."""


class RowEditor(QObject):
    """Shows the value of a row, and lets the user choose another value."""

    chosen = Signal(object)
    """Emitted once for each gesture, typed value or reset, with the ``Span``."""
    previewed = Signal()
    """Emitted when ``planned`` has changed."""
    failed = Signal(str)
    """Emitted with a sentence about an invalid typed value."""

    def __init__(self, row: SettingRow, parent: QWidget) -> None:
        super().__init__(parent)
        self.row = row
        self._state: RowState | None = None
        self.title = text_label(row.title)
        self.title.setProperty("value", "true")
        self.slider = ScaleSlider(row.scale, row.handles)
        self.field = _ValueField()
        self.field.setAccessibleName(row.title)
        self.reset = OptionButton("")
        self.reset.setProperty("bare", "true")
        policy = self.reset.sizePolicy()
        policy.setRetainSizeWhenHidden(True)
        self.reset.setSizePolicy(policy)
        self.slider.moved.connect(self._preview)
        self.slider.cancelled.connect(self._preview)
        self.slider.finished.connect(lambda: self._choose(self._dragged))
        self.field.editingFinished.connect(self._take_text)
        self.reset.clicked.connect(self._reset)

    @property
    def _dragged(self) -> Span:
        """The value of the slider. At the mark of the default, this is the default with its range."""
        span = self.row.dragged(self.slider.values[0], self.slider.values[-1])
        state = self._state
        is_at_mark = state is not None and self.row.handles == 1 and span[0] == state.default[0]
        return state.default if state is not None and is_at_mark else span

    @property
    def planned(self) -> Span | None:
        """The value to which the user is moving the slider, or None."""
        return self._dragged if self.slider.is_moving else None

    def show_state(self, state: RowState) -> None:
        """Show the value at the displayed time, unless the user is changing the value."""
        if state != self._state:
            self._state = state
            self._show()

    def finish(self) -> bool:
        """If the user is changing the value, end this change now. Return False if the typed text is refused."""
        self.slider.finish()
        self._take_text()
        return not self.field.isModified()

    def cancel(self) -> None:
        """If the user is changing the value, discard this change."""
        self.field.setModified(False)
        self.slider.cancel()
        self._show()

    def _preview(self) -> None:
        self.field.setModified(False)
        self._show()
        self.previewed.emit()

    def _show(self) -> None:
        state, row = self._state, self.row
        if state is None:
            return
        span = self.planned or state.span
        text = row.text(span) if state.is_known else "–"
        if not self.slider.is_moving:
            self.slider.show_values(span, state.default[0])
        if not self.field.isModified():
            self.field.setText(text)
            set_style_property(self.field, "wrong", None)
        tip = obstacle_text(state.obstacle) if state.obstacle else row.about
        for widget in (self.title, self.slider, self.field):
            widget.setEnabled(not state.obstacle)
            widget.setToolTip(tip)
        for handle in self.slider.handles:
            end = _ENDS[handle.place] if row.handles > 1 else ""
            handle.setAccessibleName(f"{row.title}{end}: {text}")
            handle.setAccessibleDescription(tip)
            handle.setVisible(state.is_known)
        differs = span != state.default and not state.obstacle
        set_style_property(self.field, "changed", "true" if differs else "false")
        words = f"Reset to {row.text(state.default)}"
        self.reset.setToolTip(words)
        self.reset.setAccessibleName(f"{row.title}: {words}")
        self.reset.setVisible(differs)

    def _choose(self, span: Span) -> None:
        self.field.setModified(False)
        if self._state is not None and span != self._state.span:
            self.chosen.emit(span)
        self._preview()

    def _take_text(self) -> None:
        if not self.field.isModified():
            return
        try:
            span = self.row.parse(without_control_characters(self.field.text()))
        except ScriptError as error:
            set_style_property(self.field, "wrong", "true")
            if not (self.field.hasFocus() or self.field.text()):
                self.cancel()
            self.failed.emit(with_full_stop(f"{self.row.title}: {error.message}"))
        else:
            self._choose(span)
            if self.field.hasFocus():  # so that keys such as Space control the window again
                self.slider.handles[0].setFocus()

    def _reset(self) -> None:
        assert self._state is not None
        self.slider.handles[0].setFocus()
        self._choose(self._state.default)


class _ValueField(SelectingInput):
    """A text field that is as wide as a typical range."""

    def __init__(self) -> None:
        super().__init__()
        self.setProperty("value", "true")
        self.setAlignment(Qt.AlignmentFlag.AlignRight)

    @guarded(default=QSize())
    def sizeHint(self) -> QSize:
        width = self.fontMetrics().horizontalAdvance("1000–1500 ms") + 18
        return QSize(width, super().sizeHint().height())

    @guarded(default=QSize())
    def minimumSizeHint(self) -> QSize:
        return self.sizeHint()
