"""The cluster on the teacher's screen, with buttons that change it."""

from PySide6.QtCore import QPoint, Qt
from PySide6.QtWidgets import QMenu, QPushButton, QWidget

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.buttons import push_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.stage.widget import Stage

_BUTTONS = {
    "play": "Play", "request": "Request", "crash": "Crash", "restart": "Restart",
    "timeout": "Time out", "isolate": "Isolate", "heal": "Heal", "drop": "Drop",
}  # fmt: skip
"""The commands that have a button, with short texts."""

ACTIONS = (
    *_BUTTONS,
    "pause-server",
    "resume-server",
    "request-to",
    "delay",
    "hold",
    "deliver",
    "undo",
)
"""The commands of the teacher's screen that change the cluster. None of them opens a dialog or a panel."""


class ConsoleStage(QWidget):
    """Shows the same cluster as the projector. The teacher selects objects and acts on them here."""

    def __init__(self, context: AppContext, theme: Theme) -> None:
        super().__init__()
        self._context, controller = context, context.session
        self.stage = stage = Stage()
        stage.set_theme(theme)
        self.buttons: dict[str, QPushButton] = {}
        for command, text in _BUTTONS.items():
            action = context.actions[command]
            button = self.buttons[command] = push_button(
                text, action.trigger, tip=action.statusTip()
            )
            button.setEnabled(action.isEnabled())
            action.enabledChanged.connect(button.setEnabled)
            button.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.menu = QMenu(self)
        row = FlowRow(*self.buttons.values(), spacing=4)
        column_layout(self, (stage, 1), row, margins=0, spacing=4)
        stage.canvas.acted.connect(controller.dispatch)
        for part in (stage.canvas, stage.logs):
            part.picked.connect(controller.select)
            part.context_wanted.connect(self._show_menu)
        controller.time_advanced.connect(self._show_time)
        for signal in (controller.state_changed, controller.selection_changed):
            signal.connect(self._show_state)
        controller.playback_changed.connect(self._show_playback)
        self._show_state()

    @guarded
    def _show_playback(self) -> None:
        is_playing = self._context.session.session.playback.playing
        self.buttons["play"].setText("Pause" if is_playing else _BUTTONS["play"])

    @guarded
    def _show_time(self) -> None:
        self.stage.show_moment(self._context.session.session.moment)

    @guarded
    def _show_state(self) -> None:
        controller = self._context.session
        self.stage.set_violations(controller.session.violations)
        self.stage.set_selected(controller.selected)
        self._show_time()

    @guarded
    def _show_menu(self, picked: object, at: QPoint) -> None:
        self.stage.canvas.picked.emit(picked)
        self.menu.clear()
        actions = (self._context.actions[command] for command in ACTIONS)
        self.menu.addActions([action for action in actions if action.isEnabled()])
        self.menu.popup(at)
