"""The cluster on the teacher's screen, with buttons that change it."""

from PySide6.QtCore import QPoint, Qt
from PySide6.QtWidgets import QMenu, QPushButton, QWidget

from raftviz.core.session.selection import Picked
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.buttons import push_button
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.panels.selection.action_row import ActionRow
from raftviz.ui.stage.ring.touch.controller import connect_pointer
from raftviz.ui.stage.ring.touch.offers import OFFERS
from raftviz.ui.stage.widget import Stage
from raftviz.ui.teaching.classes.what_if.bar import WhatIfBar
from raftviz.ui.teaching.classes.what_if.detours import Detours

_BUTTONS = {"request": "Write", "crash-leader": "Crash leader"}
"""The commands that have a button below the stage, with short texts."""

_OFFERS = tuple(offer for offer in OFFERS if offer.command != "take-over")

ACTIONS = (
    *_BUTTONS,
    *dict.fromkeys(offer.command for offer in _OFFERS),
    "heal",
    "play",
    "delay",
    "duplicate",
    "undo",
)
"""The commands of the teacher's screen that change the cluster. None of them opens a dialog or a panel."""


class ConsoleStage(QWidget):
    """Shows the same cluster as the projector. The teacher selects objects and acts on them here."""

    def __init__(self, context: AppContext, detours: Detours, theme: Theme) -> None:
        super().__init__()
        self._context, controller = context, context.session
        self.stage = stage = Stage()
        stage.rests_slowly = context.get(Stage).rests_slowly
        stage.set_theme(theme)
        stage.set_reduced_motion(reduced=context.preferences.reduced_motion)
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
        self.bar = WhatIfBar(context, detours, stage, *self.buttons.values())
        self.actions_row = row = ActionRow(context, _OFFERS)
        row.setMinimumHeight(row.more.sizeHint().height())  # The stage keeps its size.
        row.more_wanted.connect(lambda at: self._show_menu(controller.selected, at))
        stage.canvas.buttons_wanted.connect(row.take_focus)
        column_layout(self, (stage, 1), row, self.bar, margins=0, spacing=4)
        connect_pointer(controller, stage.canvas)
        stage.logs.picked.connect(controller.select)
        stage.logs.offers_moves = True
        stage.logs.moves.move_wanted.connect(controller.dispatch)
        stage.logs.moves.skip_wanted.connect(controller.finish_move)
        for part in (stage.canvas, stage.logs):
            part.context_wanted.connect(self._show_menu)
        controller.time_advanced.connect(self._show_time)
        for signal in (controller.state_changed, controller.selection_changed):
            signal.connect(self._show_state)
        controller.playback_changed.connect(self._show_playback)
        controller.explained_moment_changed.connect(self._show_subject)
        controller.picture_question_changed.connect(self._show_question)
        for show in (
            self._show_question,
            self._show_state,
            self._show_subject,
            self._show_playback,
        ):
            show()

    def show_stage(self, *, shown: bool) -> None:
        """Show or hide the cluster and its buttons. *What if…* stays, because it also works with sliders."""
        for part in (self.stage, self.actions_row, *self.buttons.values()):
            part.setVisible(shown)

    @guarded
    def _show_playback(self) -> None:
        is_playing = self._context.session.session.playback.playing
        self.stage.set_playing(playing=is_playing)

    @guarded
    def _show_subject(self) -> None:
        self.stage.set_subject(self._context.session.point.subject)

    @guarded
    def _show_question(self) -> None:
        self.stage.set_question(self._context.session.stage_question)

    @guarded
    def _show_time(self) -> None:
        self.stage.show_moment(self._context.session.session.moment)

    @guarded
    def _show_state(self) -> None:
        controller = self._context.session
        session = controller.session
        self.stage.set_violations(session.violations)
        self.stage.set_selected(controller.selected)
        self._show_time()

    @guarded
    def _show_menu(self, picked: Picked | None, at: QPoint) -> None:
        self._context.session.select(picked)
        self.menu.clear()
        actions = (self._context.actions[command] for command in ACTIONS)
        self.menu.addActions([action for action in actions if action.isEnabled()])
        self.menu.popup(at)
