"""The rows at the top of the window that lead back to the homework or to the grades."""

from collections.abc import Callable

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QPushButton, QSizePolicy, QToolBar, QWidget

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.buttons import link_button, push_button
from raftviz.ui.base.widgets.labels import ElidedLabel
from raftviz.ui.base.widgets.layouts import row_layout
from raftviz.ui.base.widgets.plain_text import literal
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.menus.students import Students, visible_name
from raftviz.ui.teaching.slides.plans import ClassPlans

_NAME_PX = 200


class _Bar(QToolBar):
    """A title between buttons. It is a toolbar, so that it stays when the panels change."""

    def __init__(self, context: AppContext, name: str) -> None:
        super().__init__(name, context.window, movable=False)
        self._context = context
        self.setObjectName(name.lower())
        self.setStyleSheet("QToolBar { border: none; }")
        self.title = ElidedLabel()

    def _fill(self, back: QPushButton, *others: QPushButton) -> None:
        back.setProperty("primary", "true")
        for button in (back, *others):
            button.setProperty("small", "true")
        row = QWidget()
        row.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Preferred)
        row_layout(row, back, (self.title, 1), *others, margins=(6, 0, 6, 0), spacing=10)
        self.addWidget(row)
        self._context.window.addToolBar(Qt.ToolBarArea.TopToolBarArea, self)


class HomeworkBar(_Bar):
    """Names the open homework and the student who is working on it."""

    def __init__(
        self, context: AppContext, close: Callable[[], object], change_student: Callable[[], object]
    ) -> None:
        super().__init__(context, "Homework")
        self.is_replaced = False
        """Whether the ``RunBar`` has taken its place."""
        listing, handing = context.actions["homework"], context.actions["hand-in"]
        self.list = push_button("‹ Homework", listing.trigger, tip=listing.statusTip())
        self.hand_in = push_button("Hand in…", handing.trigger, tip=handing.statusTip())
        self.closing = link_button(
            "Close homework", close, tip="Your work will still be here when you come back."
        )
        self.student = link_button("", change_student, tip="Switch to another student.")
        self._fill(self.list, self.student, self.hand_in, self.closing)
        context.get(ClassPlans).changed.connect(self.show)
        context.get(LessonController).changed.connect(self._show_student)
        self._show_student()

    def _show_student(self) -> None:
        students = self._context.get(Students)
        name = visible_name(students.progress.student)
        name = literal(self.fontMetrics().elidedText(name, Qt.TextElideMode.ElideRight, _NAME_PX))
        self.student.setText(f"Student: {name}" if students.is_chosen else "Choose student…")

    @guarded
    def setVisible(self, visible: bool) -> None:  # noqa: ARG002, FBT001 - a method of Qt
        """Ignore saved layouts. Show the row if there is homework, except during a presentation."""
        context = self._context
        is_covered = self.is_replaced or context.get(ClassPlans).is_presenting
        super().setVisible(bool(context.preferences.homework) and not is_covered)


class RunBar(_Bar):
    """Names the student and the task while the window shows a student's run."""

    _is_wanted = False

    def __init__(self, context: AppContext, go_back: Callable[[], object]) -> None:
        super().__init__(context, "Grades")
        self.back = push_button(
            "‹ Back to grades", go_back, tip="Go back to the student's work (Esc)."
        )
        self._fill(self.back)
        self.hide()

    def show_run(self, title: str) -> None:
        """Show the row with this title. If the title is empty, hide the row."""
        self._is_wanted = bool(title)
        self.title.show_text(title)
        for other in self._context.window.findChildren(HomeworkBar):
            other.is_replaced = self._is_wanted
            other.show()
        self.show()

    @guarded
    def setVisible(self, visible: bool) -> None:  # noqa: ARG002, FBT001 - a method of Qt
        """Ignore saved layouts."""
        super().setVisible(self._is_wanted)
