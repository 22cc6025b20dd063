"""The fields in which a teacher writes a question with any answers."""

import attrs
from PySide6.QtWidgets import QLineEdit, QRadioButton, QWidget

from raftviz.teaching.lessons.markup.escapes import escaped, one_line, unescaped
from raftviz.teaching.lessons.model.ids import id_from
from raftviz.teaching.lessons.model.questions import Option, Question
from raftviz.teaching.lessons.parsing.question_parser import ALWAYS, MOST_ANSWERS
from raftviz.teaching.lessons.sharing.shared_run import ShareError
from raftviz.ui.base.widgets.labels import field_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout

_FIRST_ROWS = 3


class AnswersForm(QWidget):
    """Fields for a question, its answers and an explanation. They begin with ``current``, if it is given.

    When the user fills the last answer, another field appears.
    """

    def __init__(self, current: Question | None = None) -> None:
        super().__init__()
        self._current = current
        self.text = QLineEdit(placeholderText="Why are election timeouts random?")
        self.because = QLineEdit(placeholderText="The class sees this along with the right answer.")
        self.answers = [QLineEdit() for _ in range(MOST_ANSWERS)]
        self.marks = [QRadioButton() for _ in self.answers]
        rows = []
        for number, (mark, answer) in enumerate(zip(self.marks, self.answers, strict=True), 1):
            mark.setAccessibleName(f"Answer {number} is right")
            answer.setAccessibleName(f"Answer {number}")
            answer.setPlaceholderText(f"Answer {number}")
            rows.append(row_layout(None, mark, (answer, 1), margins=0))
        column_layout(
            self,
            field_label("Question", self.text),
            self.text,
            field_label("Answers (mark the right one)", self.answers[0]),
            *rows,
            field_label("Explanation (optional)", self.because),
            self.because,
            margins=0,
        )
        if current is not None:
            self._fill(current)
        self._rows = _FIRST_ROWS
        self._show_rows()
        for answer in self.answers:
            answer.textChanged.connect(self._show_rows)
        self._unchanged = self._values

    def _fill(self, question: Question) -> None:
        self.text.setText(question.question)
        self.because.setText(question.because if self._has_markup else unescaped(question.because))
        for mark, answer, option in zip(self.marks, self.answers, question.options, strict=False):
            answer.setText(option.text)
            mark.setChecked(option.condition is ALWAYS)
        for field in (self.text, self.because, *self.answers):
            field.setCursorPosition(0)

    @property
    def _has_markup(self) -> bool:
        """Whether the explanation was written in Markdown, so that the teacher edits it as Markdown."""
        because = self._current.because if self._current else ""
        return escaped(unescaped(because)) != because

    def _show_rows(self) -> None:
        filled = [at + 2 for at, answer in enumerate(self.answers) if answer.text()]
        self._rows = max([self._rows, *filled])
        for at, (mark, answer) in enumerate(zip(self.marks, self.answers, strict=True)):
            mark.setVisible(at < self._rows)
            answer.setVisible(at < self._rows)

    @property
    def _values(self) -> tuple[list[str], list[bool]]:
        texts = [one_line(field.text()) for field in (self.text, self.because, *self.answers)]
        return texts, [mark.isChecked() for mark in self.marks]

    def question(self) -> Question:
        """Return the question. If nothing has changed, this is ``current``. Raises ShareError."""
        old = self._current
        if old is not None and self._values == self._unchanged:
            return old
        (text, because, *answers), marks = self._values
        options = [
            self._option(at, answer, is_right=marks[at])
            for at, answer in enumerate(answers)
            if answer
        ]
        if not text or len(options) < 2:
            raise ShareError("enter a question and at least two answers")
        if len({option.text for option in options}) < len(options):
            raise ShareError("two answers are the same; change or delete one of them")
        if not any(option.condition is ALWAYS for option in options):
            raise ShareError("mark the right answer by clicking the circle next to it")
        because = because if self._has_markup else escaped(because)
        if old is None:
            return Question(0, text, "", tuple(options), because, is_shuffled=False, is_marked=True)
        own_id = "" if old.id == id_from(old.question) else old.id
        was = old.was if text == old.question else None
        return attrs.evolve(
            old, question=text, id=own_id, options=tuple(options), because=because, was=was
        )

    def _option(self, at: int, text: str, *, is_right: bool) -> Option:
        """Return an answer. A wrong answer keeps the bug and the explanation that the file gives it."""
        old = self._current.options if self._current else ()
        # The form can't tell whether a changed text means the same, so only an unchanged one keeps its identity.
        was = next((option.was for option in old if option.text == text), "")
        if is_right:
            return Option(text, ALWAYS, 0, was=was)
        return attrs.evolve(
            old[at] if at < len(old) else Option("", ALWAYS, 0),
            text=text,
            condition=ALWAYS.negated,
            was=was,
        )
