"""The buttons of a presentation without slides, in which the toolbar is hidden."""

from PySide6.QtCore import Qt
from PySide6.QtGui import QAction
from PySide6.QtWidgets import QPushButton

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.widgets.buttons import small_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.panels.compare.controller import CompareController
from raftviz.ui.shell.window_parts import WindowParts
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.slides.plans import ClassPlans
from raftviz.ui.teaching.slides.switches import SWITCHES, SwitchButton

_SCALE = 1.5
"""The buttons are as large as the sentence above them."""

_COMMANDS = ("request", "crash-leader", "partition", "heal")


def _button(command: str, action: QAction) -> QPushButton:
    return small_button(f"demo-{command}", action.iconText(), action.trigger, action.statusTip())


class DemoBar(FlowRow):
    """Stands below the play bar while the presenter mode shows neither a plan nor a lesson."""

    def __init__(self, window: WindowParts) -> None:
        context, actions = window.context, window.context.actions
        buttons = {command: _button(command, actions[command]) for command in _COMMANDS}
        switches = {id_: SwitchButton(id_, actions[id_]) for id_ in SWITCHES}
        super().__init__(*buttons.values(), *switches.values(), spacing=4)
        self.switches = switches
        self.buttons, self._window, self._context = buttons, window, context
        self._plans, self._lessons = context.get(ClassPlans), context.get(LessonController)
        for command, button in buttons.items():
            button.setFocusPolicy(Qt.FocusPolicy.NoFocus)
            actions[command].enabledChanged.connect(self._follow)
        for signal in (self._plans.changed, self._plans.slide_shown, self._lessons.changed):
            signal.connect(self._follow)
        self._compare = context.get(CompareController)
        self._compare.opened.connect(self._watch_comparison)
        self._compare.closed.connect(self._follow)
        self._is_watching = False
        window.places.add_footer(self)
        self._watch_comparison()

    def _watch_comparison(self) -> None:
        if self._compare.view and not self._is_watching:
            self._is_watching = True
            self._compare.view.switched.connect(self._follow)
        self._follow()

    @guarded
    def _follow(self, *_: object) -> None:
        plans, actions = self._plans, self._context.actions
        is_demo = plans.is_presenting and plans.show is None and self._lessons.run is None
        page = self._compare.view if self._compare.showing else None
        # Two diagrams need the whole height.
        self.setVisible(is_demo and (page is None or page.has_stages))
        if self.isHidden():
            return
        sheet = f"QPushButton {{ font-size: {_SCALE * self._window.font().pointSizeF()}pt; }}"
        if sheet != self.styleSheet():
            self.setStyleSheet(sheet)
        unwanted = "partition" if actions["heal"].isEnabled() else "heal"
        for command, button in self.buttons.items():
            button.setEnabled(actions[command].isEnabled())
            button.setHidden(command == unwanted)
