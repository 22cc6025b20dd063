"""Asks for a student's name and id, when homework opens, before a test, and before handing in."""

from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path

from PySide6.QtWidgets import QFormLayout, QLineEdit

from raftviz.system.plurals import counted
from raftviz.system.text_rules import LONGEST_NAME
from raftviz.teaching.homework.assignment import Assignment, AssignmentItem
from raftviz.teaching.homework.hand_in import expected_score, submission_of, write_submission
from raftviz.teaching.homework.submission import SUFFIX, Submission, SubmissionError
from raftviz.teaching.lessons.progress.student_progress import StudentNameError
from raftviz.ui.base.files.controller import DocumentController, nothing
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.buttons import CheckBox, push_button
from raftviz.ui.base.widgets.dialog import ScrollingDialog
from raftviz.ui.base.widgets.labels import field_label, text_label
from raftviz.ui.base.widgets.plain_text import as_sentence
from raftviz.ui.teaching.homework.model import ItemState, differences, summary
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.menus.students import Students

_OWN_WORK = (
    "Count my answers so far",
    (
        "Turn this off only if another student has given these answers on this computer. Your file then tells "
        "your teacher how many wrong answers were left out."
    ),
)
_OTHER_WORK = (
    "Also count the other answers on this computer",
    "These answers were given before a name was entered. Turn this on only if they are yours.",
)
_CHECK_ID = "Your id determines your questions, so check it now."
_OTHER_ID = (
    "The id “{new}” gives other questions in tests and rounds than “{old}”. If “{new}” is your id, go back "
    "and answer these questions. If “{old}” is your id, hand in with it again: your answers are still saved."
)


class IdentityDialog(ScrollingDialog):
    """Stores the name and the id with the student's progress, and then calls ``then``."""

    def __init__(
        self, context: AppContext, title: str, about: str, word: str, then: Callable[[], object]
    ) -> None:
        super().__init__(title, context.window, width=480)
        self._context, self._then = context, then
        self._store = store = context.get(LessonController).progress.store
        self.name = QLineEdit(store.student, maxLength=LONGEST_NAME)
        self.student_id = QLineEdit(store.student_id(), maxLength=LONGEST_NAME)
        form = QFormLayout()
        form.addRow(field_label("Name", self.name), self.name)
        form.addRow(field_label("Student id", self.student_id), self.student_id)
        offer, advice = _OTHER_WORK if store.student else _OWN_WORK
        self.takes_over, explanation = CheckBox(offer), text_label(advice, tone="muted")
        # On a shared computer, the work without a name can be that of another student.
        self.takes_over.setChecked(not store.student)
        self.error = text_label(tone="broken")
        self.go_on = push_button(word, self._identify)
        self.go_on.setProperty("primary", "true")
        self.go_on.setDefault(True)
        self.cancel = push_button("Cancel", self.reject)
        self.fill(
            text_label(about),
            form,
            self.takes_over,
            explanation,
            self.error,
            foot=(None, self.cancel, self.go_on),
        )
        for widget in (self.takes_over, explanation):
            widget.setVisible("" in store.students())
        (self.student_id if store.student else self.name).setFocus()

    def _identify(self) -> None:
        takes_over = self.takes_over.isChecked()
        keeps_work, old_id = takes_over or bool(self._store.student), self._store.student_id()
        try:
            name = self._store.identify(
                self.name.text(), self.student_id.text(), takes_unnamed_work=takes_over
            )
        except StudentNameError as error:
            self.error.setText(as_sentence(str(error)))
            return
        self.accept()
        if not keeps_work or old_id not in ("", self._store.student_id()):
            self._context.get(LessonController).leave_to_next_student()
        self._context.get(Students).choose(name)
        self._then()


def ask_at_start(context: AppContext, assignment: Assignment, then: Callable[[], object]) -> None:
    """Ask for the name and the id. Call ``then`` also without them, because a teacher has no id."""
    about = f"Enter your name and your student id for “{assignment.title}”."
    if any(item.is_personal_test for item in assignment.items):
        about += f" {_CHECK_ID}"
    dialog = IdentityDialog(context, "Who are you?", about, "Begin", then)
    dialog.cancel.setText("Later")
    dialog.rejected.connect(then)
    context.open_dialog(dialog)


def ask_before_test(context: AppContext, item: AssignmentItem, then: Callable[[], object]) -> None:
    """Ask for the name and the id. Then call ``then``."""
    context.open_dialog(IdentityDialog(context, item.kind_title, _CHECK_ID, "Begin", then))


def ask_to_hand_in(
    context: AppContext,
    show_list: Callable[[], None],
    assignment: Assignment,
    states: Sequence[ItemState],
) -> None:
    """Ask for the name, the id and a file. Then write the student's work to this file.

    If the file gives other points than the dialog has shown, ask first.
    """
    store, ask = context.get(LessonController).progress.store, context.get(DocumentController).ask
    about, old_id = summary(states), store.student_id()
    begun = [state.item for state in states if state.item.is_personal_test and state.score.answers]
    if begun:
        about += f" Your answers in tests and rounds count only with the student id “{old_id}”."
    about += f"\n\n{assignment.file_rule}"

    def check() -> None:
        new_id = store.student_id()
        submission = submission_of(store, assignment, store.student, new_id)
        graded = expected_score(assignment, submission)
        notes = differences(states, graded)
        if any(item.test_number(old_id) != item.test_number(new_id) for item in begun):
            notes.append(_OTHER_ID.format(old=old_id, new=new_id))
        if store.file.lacks_stored_rows:
            notes.append(f"Your earlier work cannot be read, so the file lacks it. {store.problem}")
        save = partial(_ask_for_file, context, submission)
        if not notes:
            save()
            return
        ask(
            f"Hand in with {graded.total:g} of {counted(assignment.points, 'point')}?",
            "\n\n".join(notes),
            ("list", "Back to homework", show_list),
            ("save", "Save file…", save),
            ("close", "Close", nothing),
        )

    context.open_dialog(IdentityDialog(context, "Hand in", about, "Save file…", check))


def _ask_for_file(context: AppContext, submission: Submission) -> None:
    ask = context.get(DocumentController).ask

    def save(path: Path) -> None:
        try:
            write_submission(submission, path)
        except (OSError, SubmissionError) as error:
            ask(
                f"“{path.name}” could not be saved.",
                as_sentence(str(getattr(error, "strerror", None) or error)),
                ("save-elsewhere", "Save as…", lambda: _ask_for_file(context, submission)),
                ("close", "Close", nothing),
            )
            return
        context.controller.show_saved_file(path)
        details = f"raftviz sends nothing. Upload this file to your course, or send it to your teacher:\n\n{path}"
        ask("Your homework was saved.", details, ("close", "Close", nothing))

    context.ask_for_new_file("Hand in", f"Homework (*{SUFFIX})", submission.file_name, save)
