"""Asks for an assignment and for the files of the students, and grades them."""

from collections.abc import Callable, Generator, Iterator, Sequence
from contextlib import closing
from pathlib import Path

from PySide6.QtWidgets import QFileDialog

from raftviz.files.document_kind import DocumentKind, kind_of_file
from raftviz.system.input_errors import ScriptError
from raftviz.system.plurals import counted
from raftviz.teaching.homework.assignment import Assignment, ItemKind, read_assignment
from raftviz.teaching.homework.gradebook import Gradebook, GradingProgress
from raftviz.teaching.homework.grading import GradingError, grade_files
from raftviz.teaching.homework.submission import SUFFIX
from raftviz.teaching.lessons.slides.class_plan import ENDING, read_plan_bytes
from raftviz.ui.base.files.controller import DocumentController, nothing
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.buttons import push_button
from raftviz.ui.base.widgets.dialog import ScrollingDialog
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import row_layout
from raftviz.ui.base.widgets.plain_text import as_sentence, with_full_stop
from raftviz.ui.teaching.classes.plans import ClassPlans
from raftviz.ui.teaching.homework.grades_dialog import GradesDialog


class GradingDialog(ScrollingDialog):
    """Suggests the assignment that the teacher used last.

    It never looks for the assignment among the students' files, because a student could add one.
    """

    def __init__(self, context: AppContext, files: Sequence[str]) -> None:
        super().__init__("Grade homework", context.window, width=560)
        self._context = context
        self.assignment: Assignment | None = None
        self._files: list[Path] = []
        self._assignment_label = text_label("Choose the file that you gave to your students.")
        self._files_label = text_label("Choose a folder, a zip archive or several files.")
        self.error = text_label(tone="broken")
        self.start = push_button("Grade", self._start)
        self.start.setProperty("primary", "true")
        self.start.setDefault(True)
        mode = QFileDialog.FileMode
        plans, homework = f"Assignments (*{ENDING} *.md)", f"Homework (*.zip *{SUFFIX})"
        self.fill(
            text_label("Assignment", bold=True),
            row_layout(
                None,
                (self._assignment_label, 1),
                push_button(
                    "Choose…",
                    lambda: self._ask(mode.ExistingFile, plans, lambda names: self.choose(*names)),
                ),
            ),
            6,
            text_label("Files of the students", bold=True),
            row_layout(
                None,
                (self._files_label, 1),
                push_button("Folder…", lambda: self._ask(mode.Directory, "", self.take_files)),
                push_button(
                    "Zip or files…",
                    lambda: self._ask(mode.ExistingFiles, homework, self.take_files),
                ),
            ),
            self.error,
            foot=(None, push_button("Cancel", self.reject), self.start),
        )
        any(self.choose(name) for name in _known_plans(context))
        self.error.clear()
        self.take_files(files)

    def _ask(
        self, mode: QFileDialog.FileMode, kinds: str, take: Callable[[list[str]], object]
    ) -> None:
        folder = self._context.get(DocumentController).folder
        dialog = QFileDialog(self, self.windowTitle(), folder, kinds and f"{kinds};;All files (*)")
        dialog.setFileMode(mode)
        dialog.filesSelected.connect(take)
        self._context.open_dialog(dialog)

    def choose(self, name: str) -> bool:
        """Use the assignment in this file. If the file has an error, show the error and return False."""
        path = Path(name)
        try:
            self.assignment = found = read_assignment(read_plan_bytes(path))
        except (OSError, ScriptError) as error:
            reason = getattr(error, "strerror", None) or error
            self.error.setText(with_full_stop(f"{path.name}: {reason}"))
            return False
        self.error.clear()
        self._assignment_label.setText(
            f"{found.title}, {counted(found.points, 'point')}\n{path.name}"
        )
        self._assignment_label.setToolTip(name)
        self.start.setEnabled(bool(self._files))
        return True

    def take_files(self, names: Sequence[str]) -> None:
        """Use these files, folders and archives."""
        self._files = [*map(Path, names)]
        if names:
            words = self._files[0].name if len(names) == 1 else counted(len(names), "file")
            self._files_label.setText(words)
        self.start.setEnabled(bool(names) and self.assignment is not None)

    def _start(self) -> None:
        context, assignment, files = self._context, self.assignment, self._files
        assert assignment is not None
        self.accept()
        if all(item.kind is not ItemKind.EXERCISE for item in assignment.items):
            _grade(context, assignment, files, runs_code=False)
            return
        context.get(DocumentController).ask(
            "Run the code of your students?",
            "To grade the exercises, raftviz must run the Python code in the students' files. It limits this "
            "code, but code that is written to get around the limits could read or change your files.",
            (
                "skip-code",
                "Grade without code",
                lambda: _grade(context, assignment, files, runs_code=False),
            ),
            (
                "run-code",
                "Run the code",
                lambda: _grade(context, assignment, files, runs_code=True),
            ),
            ("cancel", "Cancel", nothing),
        )


def _known_plans(context: AppContext) -> Iterator[str]:
    """Yield the class plans that the user has opened or saved, the latest first."""
    preferences, edited = context.preferences, context.get(ClassPlans).path
    for name in (*preferences.recent, preferences.homework, str(edited or "")):
        if name and kind_of_file(name) is DocumentKind.CLASS_PLAN:
            yield name


def _grade(
    context: AppContext, assignment: Assignment, files: Sequence[Path], *, runs_code: bool
) -> None:
    """Grade the files with a progress dialog, and then show the grades."""
    books: list[Gradebook] = []
    progress = GradingProgress(0, 0)

    def steps() -> Generator[None, None, None]:
        nonlocal progress
        with closing(grade_files(assignment, files, runs_code=runs_code)) as grading:
            for news in grading:
                if isinstance(news, Gradebook):
                    books.append(news)
                else:
                    progress = news
                yield

    def cancel() -> None:
        working.close()  # The worker processes end after the few files that they already have.
        context.session.show_status("You canceled the grading.")

    def fail(error: Exception) -> None:
        ask = context.get(DocumentController).ask
        ask("The homework was not graded.", as_sentence(str(error)), ("close", "Close", nothing))

    working = steps()
    context.run_task(
        "Grading the homework …",
        working,
        done=lambda: context.open_dialog(GradesDialog(context, books[0])),
        cancelled=cancel,
        failed=fail,
        failures=(GradingError,),
        progress=lambda: progress.done / max(1, progress.total),
    )
