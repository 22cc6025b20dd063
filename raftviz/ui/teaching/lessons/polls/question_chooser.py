"""Lets a teacher choose a question about a moment of a run, or write one."""

from collections.abc import Sequence

from PySide6.QtWidgets import QLineEdit, QWidget

from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.core.sim.history import Moment
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.markup.escapes import one_line
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.sharing.shared_run import ShareError, suggested_questions, yes_or_no
from raftviz.ui.base.widgets.combo_box import ComboBox
from raftviz.ui.base.widgets.labels import field_label
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.teaching.lessons.polls.answers_form import AnswersForm

_OWN, _ANSWERS = "own", "answers"


class QuestionChooser(QWidget):
    """A list of questions that fit a moment, and fields for the teacher's own question.

    If there is a ``current`` question, it is selected. Without a moment, no question can have a condition.
    ``others`` follow the usual suggestions.
    """

    def __init__(
        self,
        moment: Moment | None,
        current: Question | None = None,
        others: Sequence[Question] = (),
    ) -> None:
        super().__init__()
        self._servers = len(moment.state.hosts) if moment else 0
        marked = current if current and current.is_marked else None
        listed = [*suggested_questions(moment)] if moment else []
        known = {
            question.question: question
            for question in (*listed, *others, current)
            if question and question is not marked
        }
        self._questions = known
        items = [
            ("No question", ""),
            *((text, f"?{text}") for text in known),
            ("My own question and answers…", _ANSWERS),
            *([("My own question with a condition…", _OWN)] if moment else []),
        ]
        chosen = ""
        if marked:
            chosen = _ANSWERS
        elif current:
            chosen = f"?{current.question}"
        self.list = ComboBox("Question", items, chosen)
        self.form = AnswersForm(marked)
        self.list.setSizeAdjustPolicy(
            ComboBox.SizeAdjustPolicy.AdjustToMinimumContentsLengthWithIcon
        )
        self.text = QLineEdit(placeholderText="Will S2 become leader?")
        self.condition = QLineEdit(placeholderText="leader == S2")
        self.condition.setToolTip("The “Scenario language” guide explains how to write conditions.")
        self._own = QWidget(self)
        column_layout(
            self._own,
            field_label("Yes-or-no question", self.text),
            self.text,
            field_label("The answer is yes if this condition becomes true", self.condition),
            self.condition,
            margins=0,
        )
        self.column = column_layout(self, self.list, self.form, self._own, margins=0)
        self.setFocusProxy(self.list)
        self._show_fields()
        self.list.currentIndexChanged.connect(self._show_fields)

    def choose_own_answers(self) -> None:
        """Show the fields for a question with the teacher's own answers."""
        self.list.setCurrentIndex(self.list.findData(_ANSWERS))

    def _show_fields(self) -> None:
        self._own.setVisible(self.list.currentData() == _OWN)
        self.form.setVisible(self.list.currentData() == _ANSWERS)

    def question(self) -> Question | None:
        """Return the chosen question, or None. Raises ShareError if the user's own question is incomplete."""
        if self.list.currentData() == _ANSWERS:
            return self.form.question()
        if self.list.currentData() != _OWN:
            return self._questions.get(self.list.currentData()[1:])
        text, condition = one_line(self.text.text()), self.condition.text().strip()
        if not text or not condition:
            raise ShareError("enter a question and the condition that makes the answer yes")
        try:
            return yes_or_no(text, parse_condition(condition, self._servers))
        except ScriptError as error:
            raise ShareError(error.message) from error
