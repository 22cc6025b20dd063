"""The buttons of a presentation without slides, in which the toolbar is hidden."""

from PySide6.QtCore import Qt

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.widgets.buttons import small_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.shell.window_parts import WindowParts
from raftviz.ui.teaching.classes.plans import ClassPlans
from raftviz.ui.teaching.lessons.control.controller import LessonController

_SCALE = 1.5
"""The buttons are as large as the sentence above them."""

_TEXTS = {
    "request": "Write",
    "crash-leader": "Crash leader",
    "partition": "Partition",
    "heal": "Heal",
    "compare": "Compare branches",
}
"""The commands that have a button, with their texts."""


class DemoBar(FlowRow):
    """Stands below the play bar while the presenter mode shows neither a plan nor a lesson."""

    def __init__(self, window: WindowParts) -> None:
        context, actions = window.context, window.context.actions
        buttons = {
            command: small_button(
                f"demo-{command}", text, actions[command].trigger, actions[command].statusTip()
            )
            for command, text in _TEXTS.items()
        }
        super().__init__(*buttons.values(), spacing=4)
        self.buttons, self._window, self._context = buttons, window, context
        self._plans, self._lessons = context.get(ClassPlans), context.get(LessonController)
        for command, button in buttons.items():
            button.setFocusPolicy(Qt.FocusPolicy.NoFocus)
            actions[command].enabledChanged.connect(self._follow)
        for signal in (
            self._plans.changed,
            self._plans.slide_shown,
            self._lessons.changed,
            context.controller.state_changed,
            context.controller.session_changed,
            context.controller.comparing.changed,
        ):
            signal.connect(self._follow)
        window.places.add_footer(self)
        self._follow()

    @guarded
    def _follow(self, *_: object) -> None:
        plans, actions, session = (
            self._plans,
            self._context.actions,
            self._context.controller.session,
        )
        self.setVisible(plans.is_presenting and plans.show is None and self._lessons.run is None)
        if self.isHidden():
            return
        sheet = f"QPushButton {{ font-size: {_SCALE * self._window.font().pointSizeF()}pt; }}"
        if sheet != self.styleSheet():
            self.setStyleSheet(sheet)
        unwanted = {"partition" if actions["heal"].isEnabled() else "heal"}
        if len(session.history.branches) < 2 or self._context.controller.comparing.beside:
            unwanted.add("compare")
        for command, button in self.buttons.items():
            button.setEnabled(actions[command].isEnabled())
            button.setHidden(command in unwanted)
