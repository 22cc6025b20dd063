"""The cluster on the teacher's screen."""

from PySide6.QtWidgets import QWidget

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.stage.ring.touch.controller import connect_pointer
from raftviz.ui.stage.widget import Stage

ACTIONS = (
    "request", "crash-leader", "restart", "crash", "timeout", "request-to", "read-from", "rejoin",
    "isolate", "resume-server", "pause-server", "compact", "add-member", "remove-member",
    "ask-again", "wake", "drop", "hold", "deliver", "cut-link", "restore-link", "heal", "play",
    "delay", "duplicate", "undo",
)  # fmt: skip
"""The commands of the teacher's screen that change the cluster. None of them opens a dialog or a panel."""


class ConsoleStage(QWidget):
    """Shows the same cluster as the projector. The teacher selects objects and acts on them here."""

    def __init__(self, context: AppContext, theme: Theme) -> None:
        super().__init__()
        self._context, controller = context, context.controller
        self.stage = stage = Stage()
        stage.motion.source = context.get(Stage).motion.source
        stage.set_theme(theme)
        stage.set_reduced_motion(reduced=context.preferences.reduced_motion)
        column_layout(self, stage, margins=0)
        connect_pointer(controller, stage.canvas)
        stage.canvas.pointer.draws_partitions = False
        stage.logs.picked.connect(controller.select)
        context.get(Stage).pointing_changed.connect(self._show_pointing)
        controller.add_view(self)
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

    def _show_pointing(self) -> None:
        self.stage.set_pointing(pointing=self._context.get(Stage).is_pointing)

    @guarded
    def _show_playback(self) -> None:
        is_playing = self._context.controller.session.playback.playing
        self.stage.set_playing(playing=is_playing)

    @guarded
    def _show_subject(self) -> None:
        self.stage.set_subject(self._context.controller.caption.subject)

    @guarded
    def _show_question(self) -> None:
        self.stage.set_question(self._context.controller.stage_question)

    @guarded
    def _show_time(self) -> None:
        self.stage.show_moment(self._context.controller.session.moment)

    @guarded
    def _show_state(self) -> None:
        controller = self._context.controller
        session = controller.session
        self.stage.set_violations(session.staged_violations)
        self.stage.set_selected(controller.selected)
        self._show_time()
