"""Grades the files of a class, and leads from the grades to the assignment and to a student's run."""

from collections.abc import Sequence
from functools import partial
from pathlib import Path

import attrs
from PySide6.QtCore import QObject

from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.session.undo import Cursor
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.homework.grading import GradingError, Replays
from raftviz.teaching.homework.student_work import TaskRun
from raftviz.ui.base.files.controller import DocumentController, nothing
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.modes import Mode
from raftviz.ui.base.widgets.plain_text import as_sentence
from raftviz.ui.teaching.homework.bar import RunBar
from raftviz.ui.teaching.homework.grades_dialog import GradesDialog
from raftviz.ui.teaching.homework.grading_dialog import GradingDialog
from raftviz.ui.teaching.homework.grading_job import GivenFiles, GradingJob
from raftviz.ui.teaching.slides.assignment_dialog import AssignmentDialog


class GradingController(QObject):
    """Keeps the results of all replays until the window closes, so that grading again is quick."""

    def __init__(self, context: AppContext) -> None:
        super().__init__(context.window)
        self._context, self._filing = context, context.get(DocumentController)
        self._replays = Replays()
        self._roster: Path | None = None
        """A roster that the teacher has dropped before the files."""
        self.dialog: GradesDialog | None = None
        """The grades. They are hidden while the window shows a student's run."""
        self.bar = RunBar(context, self.show_grades)
        context.controller.session_changed.connect(partial(self.bar.title.show_text, ""))

    def open(self, names: Sequence[str]) -> None:
        """Ask what to grade, and suggest these files. If grades are open, a roster applies to them."""
        given = GivenFiles.of(names)
        if self.dialog is not None and given.roster and not (given.plan or given.work):
            self.show_grades()
            self.dialog.use_roster(given.roster)
            return
        self._roster = given.roster or self._roster
        given = attrs.evolve(given, roster=self._roster)
        self._context.open_dialog(GradingDialog(self._context, given, self.grade))

    def grade(self, job: GradingJob) -> None:
        """Grade the files with a progress dialog, and then show the grades."""
        self._roster = None

        def cancel() -> None:
            self._close_grades()
            self._context.controller.show_status("Grading canceled.")

        self._context.run_task(
            "Grading the homework…",
            job.grading(self._replays),
            done=partial(self._show_job, job),
            cancelled=cancel,
            failed=self._fail,
            failures=(GradingError, ScriptError),
            progress=lambda: job.progress,
        )

    def _fail(self, error: Exception) -> None:
        self._close_grades()
        reason = as_sentence(str(getattr(error, "strerror", None) or error))
        self._filing.ask("Couldn't grade the homework.", reason, ("close", "Close", nothing))

    def _show_job(self, job: GradingJob) -> None:
        if self.dialog is None:
            dialog = self.dialog = GradesDialog(self._context, job)
            dialog.finished.connect(self._close_grades)
            dialog.files_dropped.connect(self.open)
            dialog.correction_wanted.connect(lambda: self._correct(dialog.job))
            dialog.work.play_wanted.connect(self._play)
        else:
            self.dialog.show_job(job)
        self.show_grades()

    def show_grades(self) -> None:
        """Show the grades as the teacher has left them."""
        self._context.controller.pause()
        self.bar.show_run("")
        if self.dialog is not None and not self.dialog.isVisible():
            self.dialog.open()

    def _close_grades(self) -> None:
        """Also call this if the grades are outdated, so that the teacher cannot save them."""
        dialog, self.dialog = self.dialog, None
        self.bar.show_run("")
        if dialog is not None:
            dialog.hide()
            dialog.deleteLater()

    def _correct(self, job: GradingJob) -> None:
        editor = AssignmentDialog(self._context)
        editor.load(job.path)
        editor.saved.connect(partial(self._grade_again, job))
        self._context.open_dialog(editor)

    def _grade_again(self, old: GradingJob, path: Path) -> None:
        try:
            job = old.corrected(path)
        except (OSError, ScriptError) as error:
            self._fail(error)
        else:
            if job is not None:
                self.grade(job)

    def _play(self, name: str, run: TaskRun) -> None:
        """Play a run in the window. No lesson is open meanwhile, so nothing counts as progress."""
        context, session, start, end = self._context, run.session, run.start, run.end
        if self.dialog is None or session is None or start is None or end is None:
            return

        def show() -> None:
            assert self.dialog is not None
            self.dialog.hide()
            session.title = f"{name}'s run"
            session.restore_cursor(Cursor(end.branch, start.count, start.time_us))
            session.pause_at(end.branch, end.count)
            context.controller.open(session)
            self._filing.let_go()  # The student's file contains the run, so it needs no automatic copy.
            context.show_panel(PanelId.CLUSTER)
            self.bar.show_run(f"{name}: {run.task}")
            mode = Mode("Back to grades", self.bar.isVisible, self.show_grades)
            context.modes.enter(mode, has_hint=True)
            if end.count > start.count:
                context.controller.play()

        self._filing.keep_before(show)
