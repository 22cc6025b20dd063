"""The row above a lesson."""

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QFrame, QGridLayout

from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.widgets.buttons import link_button
from raftviz.ui.base.widgets.labels import ElidedLabel
from raftviz.ui.teaching.lessons.control.controller import LessonController


class LessonBar(QFrame):
    """The way back, the title of the lesson, and the way to all tools."""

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
