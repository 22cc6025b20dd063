"""Asks for an assignment, for the files of the students and for a roster."""

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from pathlib import Path

from PySide6.QtWidgets import QFileDialog

from raftviz.files.document_kind import DocumentKind, is_assignment_page, kind_of_file
from raftviz.system.input_errors import ScriptError
from raftviz.system.plurals import counted
from raftviz.teaching.homework.assignment import ItemKind
from raftviz.teaching.homework.submission import SUFFIX
from raftviz.teaching.slides.class_plan import ENDING
from raftviz.ui.base.files.controller import DocumentController, nothing
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.buttons import link_button, push_button
from raftviz.ui.base.widgets.dialog import ScrollingDialog
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import row_layout
from raftviz.ui.base.widgets.plain_text import with_full_stop
from raftviz.ui.teaching.homework.file_choosers import FileDrops, Take, ask_for_files
from raftviz.ui.teaching.homework.grading_job import ROSTER_KINDS, GivenFiles, GradingJob
from raftviz.ui.teaching.slides.plans import ClassPlans


class GradingDialog(ScrollingDialog):
    """Suggests the assignment that the teacher used last, with its files and its roster. Calls ``grade``.

    It never looks for the assignment among the students' files, because a student could add one.
    """

    def __init__(
        self, context: AppContext, given: GivenFiles, grade: Callable[[GradingJob], object]
    ) -> None:
        super().__init__("Grade", context.window, width=580)
        self._context, self._grade = context, grade
        self.job: GradingJob | None = None
        self._files: list[Path] = []
        self._roster: Path | None = None
        self._assignment_label, self._files_label = text_label(), text_label()
        self._roster_label, self.error = text_label(), text_label(tone="broken")
        self.start = push_button("Grade", self._start)
        self.start.setProperty("primary", "true")
        self.start.setDefault(True)
        self._no_roster = link_button("Remove", partial(self._use_roster, None))
        mode = QFileDialog.FileMode
        plan = partial(
            self._ask,
            "Choose the assignment",
            f"Assignments (*{ENDING} *.md *.html)",
            self._choose_plan,
        )
        roster = partial(self._ask, "Choose a roster", ROSTER_KINDS, self._choose_roster)
        work = partial(self._ask, "Choose the students' files", take=self.take_files)
        archive = partial(work, f"Homework (*.zip *{SUFFIX})", mode=mode.ExistingFiles)
        self.fill(
            text_label("Assignment", bold=True),
            row_layout(None, (self._assignment_label, 1), push_button("Choose…", plan)),
            6,
            text_label("Students' files", bold=True),
            row_layout(
                None,
                (self._files_label, 1),
                push_button("Folder…", partial(work, "", mode=mode.Directory)),
                push_button("Zip or files…", archive),
            ),
            6,
            text_label("Roster", bold=True),
            row_layout(
                None, (self._roster_label, 1), self._no_roster, push_button("Roster…", roster)
            ),
            self.error,
            foot=(
                text_label("You can also drag files here.", tone="muted", wraps=False),
                None,
                push_button("Cancel", self.reject),
                self.start,
            ),
        )
        FileDrops(self, self.take_files)
        any(self.choose(Path(name)) for name in _known_plans(context))
        self._take(given)
        if self.start.isEnabled():
            self.start.setFocus()

    def _ask(
        self,
        title: str,
        kinds: str,
        take: Take,
        mode: QFileDialog.FileMode = QFileDialog.FileMode.ExistingFile,
    ) -> None:
        near = [*self._files, *filter(None, (self._roster, self.job.path if self.job else None))]
        folder = near[0].parent if near else self._context.get(DocumentController).folder
        ask_for_files(self._context, self, title, folder, kinds, take, mode)

    def _choose_plan(self, names: Sequence[str]) -> None:
        self.choose(Path(names[0]))

    def _choose_roster(self, names: Sequence[str]) -> None:
        self._use_roster(Path(names[0]))

    def choose(self, path: Path) -> bool:
        """Use the assignment in this file. If the file has an error, show the error and return False."""
        try:
            self.job = GradingJob(self._context.preferences, path)
        except (OSError, ScriptError) as error:
            self._show(with_full_stop(f"{path.name}: {getattr(error, 'strerror', None) or error}"))
            return False
        if self._roster:
            self.job.use_roster(self._roster)
        self._show()
        return True

    def take_files(self, names: Sequence[str]) -> None:
        """Use these files, folders and archives. An assignment and a roster can be among them."""
        self._take(GivenFiles.of(names))

    def _take(self, given: GivenFiles) -> None:
        self._files = given.work or self._files
        self._roster = given.roster or self._roster
        if given.plan:
            self.choose(given.plan)
        elif given.roster:
            self._use_roster(given.roster)
        else:
            self._show()

    def _use_roster(self, path: Path | None) -> None:
        self._roster = path
        if self.job:
            self.job.use_roster(path)
        self._show()

    def _show(self, error: str = "") -> None:
        job, files = self.job, self._files
        plan = f"Choose the file you saved from “Assign homework…”. Its name ends in {ENDING}."
        roster = self._roster and self._roster.name
        if job:
            points = counted(job.assignment.points, "point")
            plan = f"{job.assignment.title}, {points}\n{job.path.name}"
            files = job.files = files or job.files
            roster, error = job.roster_text, error or job.roster_fault
            self._assignment_label.setToolTip(str(job.path))
        work = files[0].name if len(files) == 1 else counted(len(files), "file")
        self._assignment_label.setText(plan)
        self._files_label.setText(
            work if files else "Choose a folder, a zip file or several homework files."
        )
        self._roster_label.setText(
            roster or "Optional: a CSV list of your students from Moodle or Canvas."
        )
        self._no_roster.setVisible(bool(roster or (job and job.roster_fault)))
        self.error.setText(error)
        self.error.setVisible(bool(error))
        self.start.setEnabled(bool(job and files))

    def _start(self) -> None:
        job, grade = self.job, self._grade
        assert job is not None
        self._context.preferences.add_recent(str(job.path))
        self.accept()

        def run_code() -> None:
            job.runs_code = True
            grade(job)

        if all(item.kind is not ItemKind.EXERCISE for item in job.assignment.items):
            grade(job)
            return
        self._context.get(DocumentController).ask(
            "Run your students' code?",
            "To grade the exercises, raftviz has to run the Python code in your students' files. It limits "
            "what that code can do, but code written to get around those limits could read or change your "
            "files.",
            ("skip-code", "Grade without code", partial(grade, job)),
            ("run-code", "Run the code", run_code),
            ("cancel", "Cancel", nothing),
        )


def _known_plans(context: AppContext) -> Iterator[str]:
    """Yield the class plans that the user has opened or saved, the latest first. A page can be outdated."""
    preferences, edited = context.preferences, context.get(ClassPlans).path
    for name in (*preferences.recent, preferences.homework, str(edited or "")):
        if name and kind_of_file(name) is DocumentKind.CLASS_PLAN and not is_assignment_page(name):
            yield name
