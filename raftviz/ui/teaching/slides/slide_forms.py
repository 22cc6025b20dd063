"""The small forms of a class plan: for its title, for a slide without stops, and for a question."""

from collections.abc import Callable

import attrs
from PySide6.QtCore import Signal
from PySide6.QtWidgets import QDialogButtonBox, QFormLayout, QPlainTextEdit, QWidget

from raftviz.system.generators import result_of
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.parsing.outline import LONGEST_TITLE
from raftviz.teaching.lessons.sharing.shared_run import ShareError
from raftviz.teaching.slides import slide_runs
from raftviz.teaching.slides.class_plan import LONGEST_SLIDE_TITLE, Slide
from raftviz.teaching.slides.preparation import preparing
from raftviz.teaching.slides.prepared_slide import SlideError
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.dialog import ScrollingDialog
from raftviz.ui.base.widgets.input_guard import LimitedField, check_fields
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.number_input import SpinBox
from raftviz.ui.base.widgets.plain_text import as_sentence
from raftviz.ui.teaching.lessons.polls.question_chooser import QuestionChooser
from raftviz.ui.teaching.slides.plans import ClassPlans


class _FormDialog(ScrollingDialog):
    def __init__(self, title: str, parent: QWidget, button: str) -> None:
        super().__init__(title, parent, width=540)
        self.form, self.fault = QFormLayout(), text_label(tone="broken")
        self.fault.hide()
        self.buttons = QDialogButtonBox(QDialogButtonBox.StandardButton.Cancel)
        self.buttons.addButton(button, QDialogButtonBox.ButtonRole.AcceptRole)
        self.buttons.rejected.connect(self.reject)
        self.fill(self.form, None, foot=(self.buttons,))
        self.add_above_foot(self.fault)

    def show_fault(self, error: Exception | str) -> None:
        """Say what is wrong."""
        self.fault.setText(as_sentence(str(error)))
        self.fault.show()

    def finish(self, fault: str) -> None:
        """Close the dialog, or show why its contents were refused."""
        if fault:
            self.show_fault(fault)
        else:
            self.accept()


class TitleDialog(_FormDialog):
    """Asks for the title of the class plan."""

    def __init__(self, context: AppContext, plans: ClassPlans) -> None:
        super().__init__("Rename class", context.window, "Rename")
        plan, show = plans.plan, plans.show
        assert plan is not None
        assert show is not None
        self.title = LimitedField(LONGEST_TITLE, plan.title)
        self.title.selectAll()
        self.form.addRow("Title", self.title)

        def rename() -> None:
            if check_fields(self):
                self.finish(plans.change(show.slides, show.number, self.title.text().strip()))

        self.buttons.accepted.connect(rename)


class StepQuestionDialog(_FormDialog):
    """Asks for the question at a step. It stays open until the story has accepted the question."""

    chosen = Signal(object)

    def __init__(self, parent: QWidget, chooser: QuestionChooser, current: Question | None) -> None:
        super().__init__("Question for this step", parent, "OK")
        self.question, self._current, self._is_submitted = chooser, current, False
        self.form.addRow("Ask", chooser)
        self.buttons.accepted.connect(self.submit)

    def submit(self) -> None:
        """Pass the question on, or say what is missing."""
        try:
            question = self.question.question()
        except ShareError as error:
            self.show_fault(error)
            return
        self._is_submitted = True
        if question is self._current:
            self.accept()
        else:
            self.chosen.emit(question)

    def finish(self, fault: str) -> None:
        """Close the dialog, or show why the story has refused the question."""
        if fault or self._is_submitted:
            super().finish(fault)


class TextSlideDialog(_FormDialog):
    """Asks for the texts of a slide without stops, and calls ``save`` with the changed slide.

    If ``save`` returns a refusal, the dialog stays open.
    """

    def __init__(
        self,
        context: AppContext,
        slide: Slide,
        save: Callable[[Slide], str],
        question: Question | None = None,
    ) -> None:
        title, button = ("Edit slide", "Save") if slide.source else ("Add a slide", "Add slide")
        super().__init__(title, context.window, button)
        self._slide, self._save, self._question = slide, save, question
        self.title = LimitedField(LONGEST_SLIDE_TITLE, slide.title)
        self.title.setPlaceholderText(slide.title or "What the class will see")
        self.note = QPlainTextEdit(slide.note, tabChangesFocus=True)
        self.note.setPlaceholderText("Only you can see these notes.")
        self.note.setFixedHeight(5 * self.fontMetrics().lineSpacing())
        self.minutes = SpinBox(0, 999, slide.minutes)
        self.form.addRow("Title", self.title)
        self.form.addRow("Notes", self.note)
        self.form.addRow("Minutes", self.minutes)
        self.question = QuestionChooser(None, question)
        if is_text_slide(slide) and (question or not slide.directives):
            self.form.addRow("Ask", self.question)
        self.buttons.accepted.connect(self.submit)
        self.title.setFocus()

    def _written(self) -> Slide:
        """Return the slide with the teacher's texts. Raises ShareError and SlideError."""
        slide, question = self._slide, self.question.question()
        title = self.title.text().strip() or slide.title or (question.question if question else "")
        if not title:
            raise ShareError("enter the text you want the class to see")
        minutes, note = self.minutes.value(), self.note.toPlainText()
        slide = attrs.evolve(slide, minutes=minutes, title=title, note=note, source="")
        if question is not self._question:
            asked = (slide_runs.question_directive(question),) if question else ()
            slide = attrs.evolve(slide, directives=asked)
            result_of(preparing(slide, None, ()))
        return slide

    def submit(self) -> None:
        """Save the slide and close the dialog, or say what is wrong."""
        if not check_fields(self):
            return
        try:
            slide = self._written()
        except (ShareError, SlideError) as error:
            self.show_fault(error)
        else:
            self.finish(self._save(slide))


def is_text_slide(slide: Slide) -> bool:
    """Return whether a slide has only a text or a picture, and perhaps a question."""
    is_linked = slide.lesson or slide.activity or (slide.picture and slide.points)
    return not is_linked and all(directive.name == "predict" for directive in slide.directives)
