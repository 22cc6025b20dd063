"""The dialog in which a teacher writes a question for homework."""

from collections.abc import Callable

import attrs
from PySide6.QtWidgets import QDialogButtonBox, QLineEdit, QWidget

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.homework.own_question import WrittenAnswer, WrittenQuestion, read_question
from raftviz.teaching.lessons.sharing.shared_run import ShareError
from raftviz.teaching.slides.class_plan import Slide
from raftviz.ui.base.widgets.buttons import CheckBox
from raftviz.ui.base.widgets.dialog import ScrollingDialog
from raftviz.ui.base.widgets.labels import field_label, text_label
from raftviz.ui.base.widgets.plain_text import as_sentence, literal
from raftviz.ui.teaching.lessons.polls.answers_form import AnswersForm


class OwnQuestionDialog(ScrollingDialog):
    """Shows the same form as the dialog of a slide. Calls ``save`` with the changed slide.

    Homework also needs a misconception for each wrong answer, which the grades show.
    """

    def __init__(
        self, parent: QWidget, slide: Slide, old: WrittenQuestion, save: Callable[[Slide], object]
    ) -> None:
        """Fill the form from the question of ``slide``, and the misconceptions from ``old``."""
        super().__init__("Your own question", parent, width=600)
        self._slide, self._old, self._save = slide, old, save
        self.form = AnswersForm(read_question(slide))
        self.shuffle = CheckBox("Shuffle the answers")
        self.shuffle.setChecked(old.is_shuffled)
        self.misconceptions = [
            QLineEdit(placeholderText="What's wrong with this answer? (optional)")
            for _ in self.form.answers
        ]
        self._labels = [field_label("", field) for field in self.misconceptions]
        for field, answer in zip(self.misconceptions, old.answers, strict=False):
            field.setText(answer.misconception)
        self.note = text_label(
            "Students who pick a wrong answer will see its misconception exactly as you write it.",
            tone="muted",
        )
        self.fault = text_label(tone="broken")
        self.fault.hide()
        buttons = QDialogButtonBox(QDialogButtonBox.StandardButton.Cancel)
        buttons.addButton("OK", QDialogButtonBox.ButtonRole.AcceptRole).setDefault(True)
        buttons.accepted.connect(self.submit)
        buttons.rejected.connect(self.reject)
        fields = (
            widget for row in zip(self._labels, self.misconceptions, strict=True) for widget in row
        )
        self.fill(self.form, self.shuffle, *fields, self.note, None, foot=(buttons,))
        self.add_above_foot(self.fault)
        for answer_field, mark in zip(self.form.answers, self.form.marks, strict=True):
            answer_field.textChanged.connect(self._show_misconceptions)
            mark.toggled.connect(self._show_misconceptions)
        self._show_misconceptions()
        self.form.text.setFocus()

    def _show_misconceptions(self) -> None:
        """When the correct answer is marked, show a field for each wrong answer."""
        is_marked = any(mark.isChecked() for mark in self.form.marks)
        for at, (label, field) in enumerate(zip(self._labels, self.misconceptions, strict=True)):
            text = self.form.answers[at].text().strip()
            quote = f"{text[:50]}…" if len(text) > 50 else text
            name = f"Misconception behind “{quote}”"
            label.setText(literal(name))
            field.setAccessibleName(name)
            for widget in (label, field):
                widget.setVisible(is_marked and bool(text) and not self.form.marks[at].isChecked())

    def _written(self) -> WrittenQuestion:
        """Return the question in the fields. Raises ShareError."""
        question = self.form.question()
        filled = [at for at, field in enumerate(self.form.answers) if field.text().strip()]
        answers = tuple(
            WrittenAnswer(
                option.text,
                self.form.marks[at].isChecked(),
                self.misconceptions[at].text(),
                option.belief,
                option.was,
            )
            for at, option in zip(filled, question.options, strict=True)
        )
        return WrittenQuestion(
            question.question,
            answers,
            question.because,
            self.shuffle.isChecked(),
            self._old.id,
            question.was,
        )

    def submit(self) -> None:
        """Save the question and close the dialog, or say what is missing."""
        try:
            written, title = self._written(), self._slide.title
            title = written.text[:200] if title == self._old.text[:200] else title
            run = (directive for directive in self._slide.directives if directive.name != "predict")
            directives = (*run, written.directive())
            slide = attrs.evolve(self._slide, title=title, directives=directives, source="")
            read_question(slide)
        except (ScriptError, ShareError) as error:
            self.fault.setText(as_sentence(getattr(error, "message", str(error))))
            self.fault.show()
            return
        self.accept()
        self._save(slide)
