"""Opens the exercises of *Write Raft*, and passes the student's code on to everything that runs it."""

from collections.abc import Mapping
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject, Signal

from raftviz import extras_loader
from raftviz.core.reference.panel_titles import PanelId
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.write_raft.code_history import ATTACKED, SOLVED
from raftviz.teaching.write_raft.exercises import ERROR, EXERCISES, VIOLATES
from raftviz.teaching.write_raft.solved import solved_exercises, update_solved
from raftviz.ui.base.activities import LESSON_ACTIVITIES, Activities, Activity, Resume, Suspension
from raftviz.ui.base.files.editor import edit_file
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.teaching.write_raft.attacks import Attacks
from raftviz.ui.teaching.write_raft.cluster import OwnRulesCluster
from raftviz.ui.teaching.write_raft.duel_controller import DuelController
from raftviz.ui.teaching.write_raft.file_choice import RuleFileChooser
from raftviz.ui.teaching.write_raft.file_keeper import FileKeeper

if TYPE_CHECKING:
    from raftviz.teaching.write_raft.rule_search import RuleResult
    from raftviz.teaching.write_raft.student_file import StudentFile

# Imports inside functions make the window open faster.
# ruff: noqa: PLC0415


class LabController(QObject):
    """Knows the shown exercise, the student's file, and the verdicts on its functions."""

    changed = Signal()
    """Emitted when the exercise, the file or a verdict has changed."""

    def __init__(self, context: AppContext, progress: ProgressStore) -> None:
        super().__init__(context.window)
        self._context, self._progress = context, progress
        self._activities = context.get(Activities)
        self.rule = ""
        """The rule of the shown exercise, or an empty text until the student has a file."""
        self.editor_note = ""
        """How to open the file without raftviz, until the student's own editor has saved it."""
        self.attacks = Attacks(context, self)
        self.cluster = OwnRulesCluster(context, self)
        self.duels = DuelController(context, self.cluster, self)
        self.files = RuleFileChooser(context, progress, self._take, self.duels.begin)
        self.keeper = FileKeeper(context, progress, self)
        self.checks: extras_loader.CheckController | None = None
        """Checks the user's own implementation. It is None until the user asks for a check."""
        self._student = progress.student
        self._survivors: set[str] = set()
        """The rules whose present code the history knows as solved."""
        self._origin: Suspension | None = None
        self._bug: tuple[str, str] | None = None
        """The rule and the variant that a lesson has asked for. It waits if the student has to sign in first."""
        self.keeper.text_changed.connect(self._use_code)
        self.keeper.changed.connect(self.changed)
        self.attacks.changed.connect(self._store_verdicts)
        for cluster in (self.cluster, self.duels.cluster):
            cluster.changed.connect(self.changed)
            cluster.opened.connect(self._raise_panel)
        self._activities.add_part(self._suspend)

    @property
    def file(self) -> "StudentFile | None":
        """The open file. The user has confirmed it, or it doesn't exist yet."""
        return self.keeper.file

    @property
    def path(self) -> Path | None:
        """The path of the open file."""
        return self.file.path if self.file else None

    @property
    def text(self) -> str:
        """The text of the student's file to which ``results`` belong."""
        return self.file.text if self.file else ""

    @property
    def results(self) -> "Mapping[str, RuleResult]":
        """The verdicts on the present code that count for lessons and homework, by rule."""
        return self.attacks.results if self.file else {}

    @property
    def solved(self) -> frozenset[str]:
        """The rules whose present code has survived its attacks."""
        return solved_exercises(self._progress)

    # Show an exercise

    def show(self, *, leads_back: bool = False, file: Path | None = None) -> None:
        """Begin *Write Raft* with the student's file, and then ask to open ``file``.

        If it ``leads_back``, offer to return to a lesson.
        """
        activities = self._activities
        left = activities.current
        activities.begin_exercise()
        if left is not Activity.EXERCISE:
            is_detour = leads_back and left in LESSON_ACTIVITIES
            self._origin = activities.last(left) if is_detour else None
        self._context.show_panel(PanelId.WRITE_RAFT)
        self.files.with_student(partial(self._open_files, file))
        self.changed.emit()

    def open_exercise(self, rule: str, variant: str = "") -> None:
        """Show the exercise for a rule. With a variant, the student gets its bug to repair."""
        self.close_check()
        self.choose(rule)
        self._bug = (rule, variant) if variant else None
        self.show(leads_back=True)
        if self.duels.cluster.is_shown:
            self.duels.end()

    def choose(self, rule: str) -> None:
        """Switch to another exercise."""
        self.keeper.save()
        self.rule, self._bug = rule, None
        self.changed.emit()

    @property
    def origin(self) -> Activity | None:
        """The lesson or similar activity that the student came from, if they can still return to it."""
        origin = self._origin
        is_waiting = origin is not None and origin in self._activities.suspended
        return origin.occupation.activity if origin and is_waiting else None

    def go_back(self) -> None:
        """Return to the ``origin``."""
        if self._origin is not None and self.origin is not None:
            self._bug = None
            self._activities.return_to(self._origin)
            self.changed.emit()  # The lesson hasn't seen the verdicts yet.

    def _suspend(self) -> Resume | None:
        """Save the code. When the exercises return, they may be another student's."""
        self.keeper.save()
        if self._activities.occupation.activity is not Activity.EXERCISE:
            return None
        return lambda: None if self.file else self.files.with_student(self._open_files)

    def _raise_panel(self) -> None:
        """Show the panel, because the end of a lesson or of a comparison can have changed the layout."""
        self.close_check()
        self._context.arrangement.open(PanelId.WRITE_RAFT)

    # Open and close the file

    def _open_files(self, other: Path | None = None) -> None:
        """Open the student's own file, unless one is open or they would have to confirm it."""
        if self.file is None and not self.files.needs_confirmation(path := self.files.usual_file):
            self._take(path)
        if self.file and self._bug:
            self.keeper.add_bug(*self._bug)
        if other is not None:
            self.files.open(other)

    def create_file(self, path: Path) -> None:
        """Create a file with all exercises, and open it."""
        from raftviz.teaching.write_raft.starting_code import starting_file

        self.files.with_student(partial(self.files.create, path, starting_file(path.name)))

    def save_copy(self, path: Path) -> None:
        """Continue in a copy of the open file, with its drafts."""
        if (old := self.file) and self.files.create(path, old.text):
            for rule, code in old.drafts.items():
                self.keeper.edit(rule, code)
            self.keeper.save()

    def bring_back(self, bodies: Mapping[str, str]) -> None:
        """Return to earlier bodies of some functions, by rule."""
        for rule, code in bodies.items():
            self.keeper.bring_back(rule, code)
        self._update_cluster()

    def _take(self, path: Path) -> None:
        """Open a file that the user has confirmed."""
        self.close_file()
        self._student = self._progress.student
        if not self.rule:
            unsolved = (rule for rule in EXERCISES if rule not in self.solved)
            self.rule = next(unsolved, [*EXERCISES][-1])
        self.keeper.open(path)

    def close_file(self) -> None:
        """Save and close the student's file, and forget its results."""
        if self.file is not None:
            self.keeper.close()
            self.editor_note = ""
            self.cluster.set_rules("", "", ())
            self.attacks.forget()

    def follow_student(self) -> None:
        """If another student has taken over while the exercises are open, open their file."""
        if self._student != self._progress.student:
            self._student = self._progress.student
            if self._activities.occupation.activity is Activity.EXERCISE:
                self.files.with_student(self._open_files)

    def open_own_editor(self) -> None:
        """Open the student's file in their own editor."""
        self.keeper.create()
        if self.path is not None and self.path.exists():
            self.editor_note = edit_file(self.path)
            self.changed.emit()

    def let_go(self) -> None:
        """Save the drafts and stop all processes, because the window closes."""
        self.keeper.close()
        self.attacks.stop()
        self.cluster.stop()
        self.duels.cluster.stop()
        if self.checks is not None:
            self.checks.let_go()

    # Run the student's code

    def _use_code(self, is_typed: bool) -> None:  # noqa: FBT001 - a slot
        assert self.file is not None
        file = self.file
        self.attacks.set_code(file.text, file.path.name, file.rules.values(), is_typed=is_typed)
        if not is_typed:
            self.editor_note = ""
            self._update_cluster()

    def _update_cluster(self) -> None:
        if file := self.file:
            self.cluster.set_rules(file.text, file.path.name, tuple(file.rules.values()))

    def save(self) -> None:
        """Save at once, and let the student's cluster use the code. It never gets half-typed code."""
        self.keeper.save()
        self._update_cluster()

    def attack(self) -> None:
        """Attack the shown function, if the file has the code that the student sees."""
        self.save()
        if self.file and not self.file.fault and self.rule not in self.file.drafts:
            self.file.set_verdict(self.rule, ATTACKED)
            self.attacks.attack(self.rule)

    def _store_verdicts(self) -> None:
        survivors = self.attacks.survivors
        if self.file and self.text:
            from raftviz.teaching.write_raft.fingerprint import fingerprint

            failures = [
                rule for rule, result in self.results.items() if result.verdict in (VIOLATES, ERROR)
            ]
            survived = dict.fromkeys(failures, False) | dict.fromkeys(survivors, True)
            update_solved(self._progress, partial(fingerprint, self.text), survived)
            for rule in survivors - self._survivors:
                self.file.set_verdict(rule, SOLVED, instead_of=ATTACKED)
            for rule in self._survivors.intersection(self.attacks.late_failures):
                self.file.set_verdict(rule, ATTACKED, instead_of=SOLVED)
        self._survivors = survivors
        self.changed.emit()

    def show_cluster(self) -> None:
        """Show a cluster that runs freely on the student's functions. If it's shown already, restart it."""
        self.save()
        (self.cluster.restart if self.cluster.is_shown else self.cluster.show)()

    def offer_duel(self) -> None:
        """Begin a duel with the shown function."""
        self.save()
        self.duels.offer(self.text, self.rule)

    # Check a whole implementation

    def ask_for_check(self) -> None:
        """Ask which implementation of Raft to check."""
        if self.checks is None:
            self.checks = extras_loader.check_controller_class()(self._context, self)
            self.checks.runs.target_changed.connect(self.changed)
        self.checks.ask_for_target()

    def close_check(self) -> None:
        """Stop checking an implementation, so that the panel shows the exercises."""
        if self.checks is not None:
            self.checks.close()
