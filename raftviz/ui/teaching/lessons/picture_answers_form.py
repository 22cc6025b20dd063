"""The answers of a question about servers, entries or messages: as buttons in its card, and on the stage."""

from collections.abc import Mapping
from functools import partial

from PySide6.QtCore import QTimer
from PySide6.QtGui import QIcon
from PySide6.QtWidgets import QGridLayout, QWidget
from shiboken6 import isValid

from raftviz.core.session.selection import Picked
from raftviz.core.session.state_cursor import StateCursor
from raftviz.raft.addresses import name
from raftviz.teaching.lessons.answers import answer_words
from raftviz.teaching.lessons.pointing import (
    IN_A_ROW,
    NONE,
    EntryTarget,
    MessageTarget,
    Target,
    button_rows,
    dragged_follower,
    targets_of,
)
from raftviz.teaching.lessons.questions import Question
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.base.session.picture_question import PictureQuestion, Verdict
from raftviz.ui.base.theme.answer_mark import answer_badge
from raftviz.ui.base.theme.icons import painted_icon
from raftviz.ui.base.theme.primitive_painter import paint_primitives
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.buttons import OptionButton, WrappingButton, option_button
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.plain_text import literal
from raftviz.ui.teaching.lessons.controller import LessonController
from raftviz.ui.teaching.lessons.entry_commands import entry_commands

_ICON_PX = 20

_VERDICTS: dict[tuple[bool, bool], Verdict] = {
    (True, True): "right",
    (True, False): "wrong",
    (False, True): "missed",
}
"""The verdict about an object, by whether it is marked and whether it is correct."""


class PointForm(QWidget):
    """Shows a button for each object that students can click on the stage. Both show the same marks.

    ``at`` is the index of the question in the current step.
    """

    def __init__(
        self, question: Question, at: int, lessons: LessonController, *, is_open: bool
    ) -> None:
        super().__init__()
        assert lessons.run is not None
        self._run: LessonRun = lessons.run
        self._question, self._at, self._lessons, self._is_open = question, at, lessons, is_open
        self._answer = answer = self._run.current.answers.get(at)
        is_judged = answer is not None and answer.is_revealed and answer.departure is None
        self._correct = answer.correct.value if answer and is_judged else None
        self._targets = targets_of(question, self._run.lesson.settings.servers)
        has_scene = is_open or answer is not None
        self._commands = entry_commands(self._targets.values(), self._scene()) if has_scene else {}
        self._controller: SessionController | None = None
        self._shown_count = self._run.session.count
        self._asked: list[PictureQuestion] = []
        """The question that this form has put on the stage. The list outlives the form."""
        self.buttons = {
            value: self._button(value, target) for value, target in self._targets.items()
        }
        self.summary = text_label()
        self.none = option_button(NONE, self._choose_none)
        self.none.setProperty("target", "true")
        self.none.setCheckable(True)
        self.confirm = option_button("Answer", lambda: lessons.steps.answer(self._marks or 0))
        self.confirm.setProperty("primary", "true")
        grid = _grid({self._targets[value]: button for value, button in self.buttons.items()})
        grid.addWidget(self.none, grid.rowCount(), 1, 1, IN_A_ROW)
        foot = row_layout(None, self.confirm, None, margins=0)
        column_layout(self, grid, self.summary, foot, margins=0, spacing=8)
        for button in (self.none, self.confirm):
            button.setVisible(self._collects_marks)
        self._show_marks()

    @property
    def _collects_marks(self) -> bool:
        """Whether the student marks several objects on this screen, and then confirms them."""
        is_several = self._question.kind == "several"
        return is_several and self._is_open and not self._lessons.audience.votes_elsewhere

    @property
    def _marks(self) -> float | None:
        """The student's answer, or the marks so far. None if the student has not given an answer."""
        if self._answer is None:
            return self._run.current.marks.get(self._at) if self._collects_marks else None
        return self._answer.value if self._answer.is_own else None

    def _values_in(self, answer: float | None) -> list[float]:
        return [value for value in self._targets if self._question.is_part_of(value, answer)]

    def _scene(self) -> StateCursor:
        """Return the cluster at the time of the question."""
        asked = self._answer.asked_at if self._answer else self._run.current.position
        return StateCursor(self._run.session.history, asked.branch, asked.count)

    def _entry_text(self, target: EntryTarget) -> str:
        """Return the index of an entry, and its command if the rows have room for it."""
        command = self._commands.get(target)
        return literal(f"{target.index}: {command}") if command else str(target.index)

    def _button(self, value: float, target: Target) -> OptionButton:
        text = self._entry_text(target) if isinstance(target, EntryTarget) else target.text()
        button = WrappingButton(text) if isinstance(target, MessageTarget) else OptionButton(text)
        button.setAccessibleName(target.text())
        button.setAccessibleDescription(self._question.question)
        button.setProperty("target", "true")
        button.setProperty("waits", self._answer is None and not self._is_open)
        button.setCheckable(self._collects_marks)
        button.setEnabled(self._is_open)
        button.clicked.connect(lambda: self._choose(value))
        return button

    def _choose(self, value: float) -> None:
        if self._question.kind != "several":
            self._lessons.steps.answer(value)
            return
        self._mark((int(self._marks or 0) ^ int(value)) or None)

    def _choose_none(self) -> None:
        self._mark(None if self._marks == 0 else 0)

    def _mark(self, marks: int | None) -> None:
        """Store the marks. 0 is the choice “None of them”, and None is no choice."""
        if marks is None:
            del self._run.current.marks[self._at]
        else:
            self._run.current.marks[self._at] = marks
        self._show_marks()
        self._ask()

    def _show_marks(self) -> None:
        marks = self._marks
        for value, button in self.buttons.items():
            button.setChecked(value in self._values_in(marks))
        words = answer_words(self._question, marks) if marks else "none"
        is_answered = marks is not None and not self._collects_marks
        self.summary.setText(f"Marked: {words}")
        self.summary.setVisible(is_answered and self._question.kind == "several")
        self.none.setChecked(marks == 0)
        self.confirm.setEnabled(marks is not None)
        self.confirm.setAccessibleDescription(self.summary.text())

    def show_result(self, theme: Theme) -> None:
        """After the answer, show which objects are marked, and then which are right, wrong and missed."""
        marked, correct = self._values_in(self._marks), self._values_in(self._correct)
        names: dict[str, list[str]] = {word: [] for word in _VERDICTS.values()}
        for value, button in self.buttons.items():
            # Without an own answer, nothing is missed.
            is_marked = value in (correct if self._marks is None else marked)
            button.setProperty("chosen", is_marked)
            word = _VERDICTS.get((is_marked, value in correct))
            if word and self._correct is not None:
                names[word].append(self._targets[value].text())
                button.setProperty(word, "true")
                button.setAccessibleName(f"{names[word][-1]}, {word}")
                button.setIcon(verdict_icon(word, theme))
        if self._correct is not None:
            lines = [
                f"{word.title()}: {', '.join(found)}"
                for word, found in names.items()
                if found and word != "right"
            ]
            self.summary.setText("\n".join(lines))
            self.summary.setVisible(bool(lines) and self._question.kind == "several")

    # The stage

    def use_stage(self, controller: SessionController) -> None:
        """Let the stage take the answer and show the result, unless the step has continued with other work."""
        step = self._run.current
        is_last = self._at == max(step.answers, default=None) and step.question is None
        is_result = is_last and self._correct is not None and not step.current_tasks
        if not (self._is_open or is_result):
            return
        self._controller = controller
        self._ask()
        self.destroyed.connect(partial(_withdraw_soon, controller, self._asked))
        if is_result:
            controller.state_changed.connect(self._end_result)

    def _end_result(self) -> None:
        """The result is about one moment. At other moments, students can select objects again."""
        if self._controller and self._run.session.count != self._shown_count:
            _withdraw(self._controller, self._asked)

    def _ask(self) -> None:
        if self._controller is None:
            return
        scene = self._scene()
        values = {target.picked(scene): value for value, target in self._targets.items()}

        def objects(answer: float | None) -> frozenset[Picked]:
            parts = self._values_in(answer)
            return frozenset(
                picked for picked, value in values.items() if picked and value in parts
            )

        def describe(picked: Picked) -> str:
            verb = "Unmark" if picked in objects(self._marks) else "Mark"
            verb = verb if self._question.kind == "several" else "Answer with"
            return f"{verb} {self._targets[values[picked]].text()}"

        question = PictureQuestion(
            candidates=frozenset(filter(None, values)),
            choose=lambda picked: self.buttons[values[picked]].click(),
            marked=objects(self._correct if self._marks is None else self._marks),
            correct=None if self._is_open else objects(self._correct),
            describe=describe,
            next_index_of=dragged_follower(self._question),
        )
        self._asked[:] = [question]
        self._controller.ask_on_picture(question)


def verdict_icon(verdict: Verdict, theme: Theme) -> QIcon:
    """Return the sign that the stage has for a verdict. It keeps its colors on disabled buttons."""
    badge = tuple(answer_badge((_ICON_PX / 2, _ICON_PX / 2), verdict, theme))
    icon = painted_icon(_ICON_PX, lambda painter: paint_primitives(painter, iter(badge)))
    for size in icon.availableSizes():
        icon.addPixmap(icon.pixmap(size, 1.0), QIcon.Mode.Disabled)
    return icon


def _withdraw(controller: SessionController, asked: list[PictureQuestion]) -> None:
    if any(controller.picture_question is question for question in asked):
        controller.ask_on_picture(None)


def _withdraw_soon(controller: SessionController, asked: list[PictureQuestion], *_: object) -> None:
    """Withdraw the question of a deleted form, unless the whole window is deleted with the form."""
    if isValid(controller):
        QTimer.singleShot(0, controller, partial(_withdraw, controller, asked))


def _grid(buttons: Mapping[Target, OptionButton]) -> QGridLayout:
    """Arrange the buttons. A row of entries begins with the name of their server."""
    grid = QGridLayout()
    grid.setSpacing(4)
    for row, targets in enumerate(button_rows(buttons)):
        if isinstance(first := targets[0], EntryTarget):
            grid.addWidget(text_label(name(first.server), bold=True, wraps=False), row, 0)
        span = IN_A_ROW if isinstance(first, MessageTarget) else 1
        for column, target in enumerate(targets, 1):
            grid.addWidget(buttons[target], row, column, 1, span)
    for column in range(1, IN_A_ROW + 1):
        grid.setColumnStretch(column, 1)
    return grid
