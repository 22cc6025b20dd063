"""Asks who is at the computer: when homework opens, before a test, and before handing in.

Entering a name never renames anyone, and work without a name goes only to a student who claims it.
"""

from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path

from PySide6.QtWidgets import QFormLayout, QLineEdit, QRadioButton

from raftviz.system.plurals import counted, ordinal
from raftviz.system.text_rules import id_fault, name_fault, normal_id
from raftviz.teaching.homework.assignment import Assignment, AssignmentItem
from raftviz.teaching.homework.hand_in import expected_score, submission_of, write_submission
from raftviz.teaching.homework.submission import SUFFIX, Submission, SubmissionError
from raftviz.teaching.lessons.progress.student_progress import StudentNameError, is_unnamed
from raftviz.ui.base.files.controller import DocumentController, nothing
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.buttons import WrappingButton, link_button, push_button
from raftviz.ui.base.widgets.dialog import ScrollingDialog
from raftviz.ui.base.widgets.labels import field_label, text_label
from raftviz.ui.base.widgets.layouts import order_focus
from raftviz.ui.base.widgets.plain_text import as_sentence
from raftviz.ui.teaching.homework.model import ItemState, differences, summary
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.menus.students import Students, visible_name

CORRECT_TEXT = "Correct name or ID…"
_CHECK_ID = "The questions you get depend on your ID, so make sure it's right."


class _NameDialog(ScrollingDialog):
    """Has fields for a name and an id. Once a subclass has stored them, it calls ``then``."""

    def __init__(
        self, context: AppContext, title: str, about: str, word: str, then: Callable[[], object]
    ) -> None:
        super().__init__(title, context.window, width=480)
        self._then = then
        self._lessons, self._students = context.get(LessonController), context.get(Students)
        self._store = store = self._lessons.progress.store
        self.needs_id = True
        name = "" if is_unnamed(store.student) else store.student
        self.name = QLineEdit(name)
        self.student_id = QLineEdit(store.student_id())
        self._form = form = QFormLayout()
        form.addRow(field_label("Name", self.name), self.name)
        form.addRow(field_label("Student ID", self.student_id), self.student_id)
        self.error = text_label(tone="broken")
        self.go_on = push_button(word, partial(self._finish, self._submit))
        self.go_on.setProperty("primary", "true")
        self.go_on.setDefault(True)
        self.cancel = push_button("Cancel", self.reject)
        self.fill(text_label(about), form, self.error, foot=(None, self.cancel, self.go_on))
        (self.student_id if name else self.name).setFocus()

    def _finish(self, find_student: Callable[[], str]) -> None:
        """Go on as the student that the function returns, or show its error."""
        try:
            student = find_student()
        except StudentNameError as error:
            self.error.setText(as_sentence(str(error)))
            return
        self.accept()
        self._students.choose(student)
        self._then()

    def _submit(self) -> str:
        name, student_id = self.name.text().strip(), normal_id(self.student_id.text())
        if self.needs_id and (fault := name_fault(name) or id_fault(student_id)):
            raise StudentNameError(fault)
        return self._save(name, student_id)

    def _save(self, name: str, student_id: str) -> str:
        """Store the name and the id, and return the stored name. Raises StudentNameError."""
        raise NotImplementedError


class CorrectionDialog(_NameDialog):
    """Fixes a typo in the current student's name or id."""

    def __init__(self, context: AppContext, then: Callable[[], object]) -> None:
        about = (
            "Fix a typo in your name or ID. You'll keep your answers, but a new ID may give you different "
            "questions in tests and practice rounds."
        )
        super().__init__(context, "Correct your name or ID", about, "Save", then)
        self.needs_id = bool(self._store.student_id())

    def _save(self, name: str, student_id: str) -> str:
        old_id = self._store.student_id()
        student = self._store.correct_student(name, student_id)
        if old_id not in ("", student_id):
            self._lessons.leave_to_next_student()  # An open test belongs to the old id.
        return student


class IdentityDialog(_NameDialog):
    """Switches to the student who enters a name and an id, and asks whose the work without a name is."""

    def __init__(
        self, context: AppContext, title: str, about: str, word: str, then: Callable[[], object]
    ) -> None:
        super().__init__(context, title, about, word, then)
        self.claims: dict[str | None, QRadioButton] = {}
        """A button for each student without a name. The key None claims nothing."""
        work = self._store.unnamed_work()
        for number, (student, answers) in enumerate(work.items(), 1):
            who = f"I was the {ordinal(number)} person to start" if len(work) > 1 else "that was me"
            self.claims[student] = QRadioButton(f"Yes, {who} ({counted(answers, 'answer')})")
        if self.claims:
            self.claims[None] = QRadioButton("No, that was someone else")
            question = "Someone worked on this computer without entering a name. Was that you?"
            for widget in (text_label(question), *self.claims.values()):
                self._form.addRow(widget)
            if self._students.is_chosen and self._store.student_id():
                self.claims[None].setChecked(True)

    def _claimed(self) -> str | None:
        """Return whose work the user claims. Either guess could cost someone points, so the user must say."""
        checked = [student for student, button in self.claims.items() if button.isChecked()]
        if self.claims and not checked:
            raise StudentNameError(
                "choose Yes or No above, so raftviz knows whether that work is yours"
            )
        return checked[0] if checked else None

    def _save(self, name: str, student_id: str) -> str:
        student, claimed = self._store.find_student(name, student_id), self._claimed()
        if self._store.student not in (student, claimed):
            self._lessons.leave_to_next_student()
        return self._store.identify(name, student_id, claimed=claimed)


class WhoDialog(IdentityDialog):
    """Asks a user who may not be the last one, so nothing is filled in. A teacher can go on without a name."""

    def __init__(
        self, context: AppContext, assignment: Assignment | None, then: Callable[[], object]
    ) -> None:
        about = "Several students use this computer. Enter your name and, if you have one, your student ID."
        if assignment is not None:
            about = f"Enter your name and student ID for “{assignment.title}”."
            if any(item.is_personal_test for item in assignment.items):
                about += f" {_CHECK_ID}"
        super().__init__(context, "Who are you?", about, "Start", then)
        self.needs_id = assignment is not None
        self.name.clear()
        self.student_id.clear()
        self.known: dict[str, WrappingButton] = {}
        for student in self._store.students():
            if not is_unnamed(student):
                label = visible_name(student, self._store.student_id(student))
                button = self.known[student] = WrappingButton(f"Continue as {label}")
                button.setProperty("choice", "true")
                button.setAutoDefault(False)
                button.clicked.connect(partial(self._continue_as, student))
                self.column.addWidget(button)
        without_name = partial(self._finish, self._stay_unnamed)
        self.later = push_button(
            "Later", without_name, tip="Start working now and enter your name later."
        )
        self.foot.insertWidget(0, self.later)
        order_focus(self)
        self.name.setFocus()

    def _continue_as(self, student: str) -> None:
        self._finish(lambda: student)

    def _stay_unnamed(self) -> str:
        claimed = self._claimed()
        if claimed is None and "" in self.claims:
            self._lessons.leave_to_next_student()
            self._store.set_unnamed_work_aside()
        return claimed or ""


def ask_before_test(context: AppContext, item: AssignmentItem, then: Callable[[], object]) -> None:
    """Ask for the name and the id. Then call ``then``."""
    context.open_dialog(IdentityDialog(context, item.kind_title, _CHECK_ID, "Start", then))


def ask_to_hand_in(
    context: AppContext,
    show_list: Callable[[], None],
    assignment: Assignment,
    states: Sequence[ItemState],
) -> None:
    """Ask for the name, the id and a file. Then write the student's work to this file.

    If the file has another student's work or other points than the dialog has shown, ask first.
    """
    store, ask = context.get(LessonController).progress.store, context.get(DocumentController).ask
    shown_student = store.student
    shown_name = visible_name(shown_student, store.student_id())

    def check() -> None:
        submission = submission_of(store, assignment, store.student, store.student_id())
        graded = expected_score(assignment, submission)
        notes = differences(states, graded)
        if not is_unnamed(shown_student) and store.student != shown_student:
            name = visible_name(store.student, store.student_id())
            notes = [
                (
                    f"You're handing in this homework as {name}. {shown_name} is a different student, so their "
                    "answers aren't included."
                )
            ]
        if store.file.lacks_stored_rows:
            notes.append(
                f"raftviz can't read your earlier work, so it won't be in the file. {store.problem}"
            )
        save = partial(_ask_for_file, context, submission)
        if not notes:
            save()
            return
        ask(
            f"Hand in your homework with {graded.total:g} of {counted(assignment.points, 'point')}?",
            "\n\n".join(notes),
            ("list", "Back to homework", show_list),
            ("save", "Save file…", save),
            ("close", "Close", nothing),
        )

    def correct() -> None:
        dialog.reject()
        context.open_dialog(CorrectionDialog(context, show_list))

    about = f"{summary(states)}\n\n{assignment.file_rule}"
    dialog = IdentityDialog(context, "Hand in", about, "Save file…", check)
    if not is_unnamed(shown_student):
        dialog.foot.insertWidget(0, link_button(CORRECT_TEXT, correct))
    context.open_dialog(dialog)


def _ask_for_file(context: AppContext, submission: Submission) -> None:
    ask = context.get(DocumentController).ask

    def save(path: Path) -> None:
        try:
            write_submission(submission, path)
        except (OSError, SubmissionError) as error:
            ask(
                f"Couldn't save “{path.name}”.",
                as_sentence(str(getattr(error, "strerror", None) or error)),
                ("save-elsewhere", "Save as…", lambda: _ask_for_file(context, submission)),
                ("close", "Close", nothing),
            )
            return
        context.controller.show_saved_file(path)
        details = (
            "Your teacher doesn't have it yet. Upload this file to your course site, or send it to your "
            f"teacher:\n\n{path}"
        )
        ask("Your homework is saved.", details, ("close", "Close", nothing))

    context.ask_for_new_file("Hand in", f"Homework (*{SUFFIX})", submission.file_name, save)
