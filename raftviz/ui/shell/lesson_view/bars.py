"""The row above a lesson, and the row below its stage."""

from PySide6.QtCore import QSize, Qt
from PySide6.QtWidgets import QFrame, QGridLayout, QToolButton, QWidget

from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.widgets.buttons import action_button, link_button
from raftviz.ui.base.widgets.labels import ElidedLabel
from raftviz.ui.base.widgets.layouts import Item, StretchedItem, row_layout
from raftviz.ui.stage.playback.time_slider import TimeSlider
from raftviz.ui.stage.playback.toolbar import ActionButtons
from raftviz.ui.teaching.lessons.controller import LessonController

_ICON_SIZE = QSize(20, 20)


class LessonBar(QFrame):
    """The way to the home page, the title of the lesson, and the way to all tools."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self.setObjectName("lesson-bar")
        actions, lessons = context.actions, context.get(LessonController)
        self.course = link_button(lessons.up_text, lessons.go_up)
        tools = actions["lesson-tools"]
        self.tools = link_button("Show all tools", tools.trigger, tip=tools.statusTip())
        self.title = ElidedLabel()
        self.title.setAlignment(Qt.AlignmentFlag.AlignCenter)
        font = changed_font(self.title.font(), 1.15)
        font.setBold(True)
        self.title.setFont(font)
        grid = QGridLayout(self)
        grid.setContentsMargins(12, 5, 12, 5)
        grid.addWidget(self.course, 0, 0, Qt.AlignmentFlag.AlignLeft)
        grid.addWidget(self.title, 0, 1)
        grid.addWidget(self.tools, 0, 2, Qt.AlignmentFlag.AlignRight)
        for column, stretch in enumerate((1, 3, 1)):
            grid.setColumnStretch(column, stretch)


class TimeRow(QWidget):
    """*Play*, the step buttons, the slider for the time, and the buttons that the current step needs."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self.setObjectName("time-row")
        self._actions = context.actions
        self.play = action_button(self._actions["play"])
        self.play.setProperty("primary", "true")
        self.steps = [
            action_button(self._actions[command]) for command in ("step-back-by", "step-by")
        ]
        for button in (self.play, *self.steps):
            button.setIconSize(_ICON_SIZE)
        self.slider = TimeSlider(context.session)
        self._tools: ActionButtons | None = None
        self.commands: tuple[str, ...] = ()
        """The ids of the commands that have a button, except those for playback."""
        parts: tuple[Item | StretchedItem, ...] = self.play, *self.steps, (self.slider, 1)
        self._row = row_layout(self, *parts, margins=(4, 0, 4, 0), spacing=6)

    @property
    def first_tool(self) -> QWidget | None:
        """The first button that the current step has added and that the student can press."""
        added = self._tools.findChildren(QToolButton) if self._tools else []
        return next((button for button in added if button.isVisible() and button.isEnabled()), None)

    def show_tools(self, commands: tuple[str, ...]) -> None:
        """Show a button for each of the commands with these ids."""
        if commands == self.commands:
            return
        self.commands = commands
        if self._tools is not None:
            self._tools.hide()
            self._tools.deleteLater()
        buttons = [action_button(self._actions[command]) for command in commands]
        self._tools = ActionButtons(buttons) if buttons else None
        if self._tools is not None:
            self._row.addWidget(self._tools)
            for before, button in zip((self.slider, *buttons), buttons, strict=False):
                button.setIconSize(_ICON_SIZE)
                self.setTabOrder(before, button)
