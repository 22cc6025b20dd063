"""The student's list of the items of an assignment."""

from collections.abc import Callable, Sequence
from functools import partial

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QGridLayout, QPushButton

from raftviz.teaching.homework.assignment import PAGE_RULES, Assignment, AssignmentItem
from raftviz.teaching.lessons.progress.student_progress import is_unnamed
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.buttons import WrappingButton, link_button, push_button
from raftviz.ui.base.widgets.dialog import ScrollingDialog
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.teaching.homework.identity_dialog import CORRECT_TEXT, CorrectionDialog
from raftviz.ui.teaching.homework.model import ItemState, summary
from raftviz.ui.teaching.lessons.control.controller import LessonController

_RULES = (
    "Click an item to work on it. Only your first answer to each question counts. If you click “Show me” or "
    "skip a step, you won't earn points for its unfinished questions and tasks."
)


class ItemList(ScrollingDialog):
    """Shows each item with its points and with what is left to do. ``buttons`` open the items."""

    def __init__(
        self,
        context: AppContext,
        open_item: Callable[[AssignmentItem], object],
        hand_in: Callable[[], object],
        change_student: Callable[[], object],
        assignment: Assignment,
        states: Sequence[ItemState],
    ) -> None:
        super().__init__("Homework", context.window, width=700)
        store = context.get(LessonController).progress.store
        self.states = states
        self.buttons: dict[str, QPushButton] = {}
        grid = QGridLayout()
        grid.setColumnStretch(0, 1)
        grid.setHorizontalSpacing(16)
        grid.setVerticalSpacing(6)
        for state in states:
            item, row = state.item, grid.rowCount() if self.buttons else 0
            points, left = f"{state.score.points:g} of {item.points}", state.left or "✓ finished"
            button = self.buttons[item.id] = WrappingButton(item.list_title)
            button.setProperty("choice", "true")
            button.setAccessibleName(f"{button.text()}, {left}, points: {points}")
            button.clicked.connect(self._closing(partial(open_item, item)))
            grid.addWidget(button, row, 0)
            grid.addWidget(
                text_label(left, tone="" if state.left else "muted", wraps=False), row, 1
            )
            grid.addWidget(
                text_label(points, bold=True, wraps=False),
                row,
                2,
                Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter,
            )
            if state.reason:
                button.setAccessibleDescription(state.reason)
                reason = text_label(state.reason, tone="muted")
                reason.setContentsMargins(13, 0, 0, 8)  # It belongs to the button above it.
                grid.addWidget(reason, row + 1, 0, 1, 3)
        self.hand_in = push_button("Hand in…", self._closing(hand_in))
        self.hand_in.setProperty("primary", "true")
        self.change_student = link_button("Change student…", self._closing(change_student))
        show_again = context.actions["homework"].trigger
        correct = self._closing(lambda: context.open_dialog(CorrectionDialog(context, show_again)))
        self.correct = link_button(CORRECT_TEXT, correct)
        who = " ".join(filter(None, (store.student, store.student_id())))
        self.summary = text_label(f"{who}: {summary(states)}" if who else summary(states))
        rules = PAGE_RULES if assignment.is_page else _RULES
        self.fill(
            text_label(assignment.title, scale=1.3, bold=True),
            self.summary,
            grid,
            text_label(f"{rules}\n{assignment.file_rule}", tone="muted"),
            *([text_label(store.problem, tone="broken")] if store.problem else []),
            None,
            foot=(
                self.change_student,
                self.correct,
                None,
                push_button("Close", self.reject),
                self.hand_in,
            ),
        )
        self.correct.setHidden(is_unnamed(store.student))
        next(
            (self.buttons[state.item.id] for state in states if state.left), self.hand_in
        ).setFocus()

    def _closing(self, do: Callable[[], object]) -> Callable[[], None]:
        """Return a function that closes the list first, because ``do`` can open another dialog."""

        def run() -> None:
            self.accept()
            do()

        return run
