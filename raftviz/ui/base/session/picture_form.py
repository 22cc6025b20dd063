"""The form of a question that students answer with marks on the stage."""

from collections.abc import Callable, Mapping
from functools import partial

import attrs
from PySide6.QtCore import Qt, QTimer, Signal
from PySide6.QtGui import QFocusEvent
from PySide6.QtWidgets import QLabel, QWidget
from shiboken6 import isValid

from raftviz.core.session.selection import Picked
from raftviz.ui.base.qt.announcements import name_in_parts
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.picture_question import PictureQuestion, Reach
from raftviz.ui.base.session.selector import SessionSelector
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.widgets.answer_forms import AnswerForm, SelectedAnswer


@attrs.frozen
class PictureAnswers:
    """The objects that a student can mark, with their values, and a function that returns an answer's text.

    If the student can mark ``several`` objects, the answer is the sum of their values, which are powers of two.
    If the student can choose none of them, ``none`` is the value of this answer.
    """

    values: Mapping[Picked, float]
    words: Callable[[float], str]
    several: bool = False
    none: float | None = None
    reach: Reach = "one"

    def objects(self, answer: float | None) -> frozenset[Picked]:
        """Return the objects that are marked in an answer."""
        if answer is None:
            return frozenset()
        return frozenset(
            picked
            for picked, own in self.values.items()
            if (int(own) & int(answer) if self.several else own == answer)
        )


class StageLease:
    """Keeps a question on the stage until it is withdrawn, or until the widget ``owner`` is deleted."""

    def __init__(self, controller: SessionSelector, owner: QWidget) -> None:
        self._controller = controller
        self._asked: PictureQuestion | None = None
        owner.destroyed.connect(partial(StageLease._withdraw_soon, self))

    def ask(self, question: PictureQuestion) -> None:
        """Put a question on the stage."""
        self._asked = question
        self._controller.ask_on_picture(question)

    def withdraw(self) -> None:
        """Remove the question, unless another one has replaced it."""
        if self._controller.picture_question is self._asked:
            self._controller.ask_on_picture(None)

    def _withdraw_soon(self, *_: object) -> None:
        if isValid(self._controller):  # The whole window can be deleted with the owner.
            QTimer.singleShot(0, self._controller, partial(StageLease.withdraw, self))


MARKING_KEYS = (
    "Press Tab to get there. Move with the arrow keys and press Space to mark your answer. Then press Tab to "
    "reach the button that confirms it."
)


class _Instruction(QLabel):
    """Says what to click. In the order of Tab, it stands for the objects on the stage."""

    reached = Signal()

    def __init__(self, text: str) -> None:
        super().__init__(text, wordWrap=True, textFormat=Qt.TextFormat.PlainText)
        name_in_parts(self, text, MARKING_KEYS)
        self.setProperty("tone", "muted")
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)

    @guarded
    def focusInEvent(self, event: QFocusEvent) -> None:
        """Pass the focus on to the stage."""
        if event.reason() in (Qt.FocusReason.TabFocusReason, Qt.FocusReason.BacktabFocusReason):
            self.reached.emit()


class PictureForm(AnswerForm):
    """An instruction and the button that confirms. A click on a marked object removes its mark."""

    def __init__(
        self,
        controller: SessionSelector,
        answers: PictureAnswers,
        instruction: str,
        selected: SelectedAnswer,
        on_answer: Callable[[float], object],
    ) -> None:
        super().__init__(selected, answers.words, on_answer, answers.none)
        self.answers, self.lease = answers, StageLease(controller, self)
        self.instruction = _Instruction(instruction)
        self.instruction.reached.connect(controller.picture_focus_wanted)
        self._question = PictureQuestion(
            frozenset(answers.values), self._toggle, reach=answers.reach, leave=self._take_focus
        )
        self._arrange(self.instruction)
        if self.none_button:  # Dashed like the objects. A plain row would look like a filled field.
            set_style_property(self.none_button, "candidate", "true")

    def rule_out(self, answer: float) -> None:
        """Mark an answer as tried. If several objects make up an answer, each stays available."""
        super().rule_out(answer)
        if not self.answers.several:
            tried = self._question.tried | self.answers.objects(answer)
            self._question = attrs.evolve(self._question, tried=tried)
        self._show_selected()

    def _toggle(self, picked: Picked) -> None:
        own = self.answers.values[picked]
        if self.answers.several:
            self.select(float(int(self.value or 0) ^ int(own)) or None)
        else:
            self.select(None if own == self.value else own)

    def _take_focus(self, forward: bool) -> None:  # noqa: FBT001 - the direction of Tab
        """Continue the order of Tab from the instruction. If an answer is selected, go straight to its button."""
        if forward and self.value is not None:
            self.confirm.setFocus(Qt.FocusReason.TabFocusReason)
            return
        self.instruction.setFocus(Qt.FocusReason.OtherFocusReason)
        self.instruction.focusNextPrevChild(forward)

    def _show_selected(self) -> None:
        super()._show_selected()
        self.lease.ask(attrs.evolve(self._question, marked=self.answers.objects(self.value)))
