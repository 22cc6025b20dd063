"""Opens the file in which a student writes rules, and tries the rules each time the file is saved.

raftviz runs only code from files that the user has confirmed as their own.
"""

from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject, QStandardPaths, Signal
from PySide6.QtWidgets import QFileDialog

from raftviz import extras_loader
from raftviz.core.compare.event_differences import ComparedBranch, Comparison
from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.session.session import Session
from raftviz.core.sim.units import ms
from raftviz.teaching.write_raft.duel import read_duel
from raftviz.teaching.write_raft.rule_file import (
    RuleFileError,
    WrittenRule,
    changed_rules,
    read_rules,
)
from raftviz.ui.base.activities import (
    WRITE_RAFT,
    Activities,
    Activity,
)
from raftviz.ui.base.files.controller import DocumentController, nothing
from raftviz.ui.base.files.editor import edit_file
from raftviz.ui.base.files.session_opener import SessionOpener
from raftviz.ui.base.files.trust import ask_to_run
from raftviz.ui.base.qt.file_watcher import FileWatcher, version_of
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.modes import Mode
from raftviz.ui.base.widgets.dialog import Answer, ConfirmDialog
from raftviz.ui.base.widgets.save_dialog import SaveDialog
from raftviz.ui.teaching.write_raft.cluster import OwnRulesCluster
from raftviz.ui.teaching.write_raft.duel_controller import DuelController

if TYPE_CHECKING:
    from raftviz.core.session.session import Session
    from raftviz.teaching.write_raft.rule_search import RuleResult
    from raftviz.ui.teaching.write_raft.trials import RuleTrials

# Imports inside functions make the window open faster.
# ruff: noqa: PLC0415

Then = Callable[[], object]

_KIND = "Python files (*.py)"

_NAME = "my_raft.py"
"""The suggested name of a new file."""


class LabController(QObject):
    """Follows the file with the student's rules, and stores their results."""

    changed = Signal()
    """Emitted when the file or the result of a rule has changed."""

    def __init__(
        self, context: AppContext, filing: DocumentController, opener: SessionOpener
    ) -> None:
        super().__init__(context.window)
        self._context = context
        self._controller = context.controller
        self._filing = filing
        self._opener = opener
        self._activities = context.get(Activities)
        self.path: Path | None = None
        """The student's file, or None. The user has confirmed that raftviz can run it."""
        self.rules: dict[str, WrittenRule] = {}
        """The rules that the student's file defines, by the name of the rule."""
        self.fault = ""
        """The reason why the file cannot be read, or an empty text."""
        self.editor_note = ""
        """How to open the file without raftviz, from a click on *Edit* until the file is saved."""
        self.cluster = OwnRulesCluster(context, self)
        self.duels = DuelController(context, self.cluster, self)
        for cluster in (self.cluster, self.duels.cluster):
            cluster.changed.connect(self.changed)
            cluster.opened.connect(self._raise_panel)
        self.checks: extras_loader.CheckController | None = None
        """Checks the user's own implementation. It is None until the user asks for a check."""
        self.is_others_code: Callable[[str], bool] = lambda _text: False
        """Returns whether the text of a file is the work of another student on this computer."""
        self._watched: Session | None = None
        self._last_verdict: RuleResult | None = None
        """The last result of the watched rule that the user has seen."""
        self.changed.connect(self._tell_verdict)
        self._origin = Activity.EXERCISE
        """The activity in which the user has opened the last counterexample."""
        self._trials: RuleTrials | None = None
        self._preferred = ""
        self._text = ""
        self._version: object = None
        self._file_watcher = FileWatcher(self)
        self._file_watcher.changed.connect(self._read_if_saved)

    @property
    def results(self) -> "Mapping[str, RuleResult]":
        """The latest result of each rule in the student's file, by the name of the rule."""
        return {} if self._trials is None else self._trials.results

    @property
    def text(self) -> str:
        """The text of the student's file to which ``results`` belong."""
        return self._text

    @property
    def runs(self) -> "Mapping[str, int]":
        """The number of runs so far for each rule that is being tried, by the name of the rule."""
        return {} if self._trials is None else self._trials.runs

    @property
    def last_file(self) -> Path | None:
        """The file that the user opened last, if it still exists. Other students' files are skipped."""
        known = (Path(name) for name in self._context.preferences.own_code)
        return next((path for path in known if path.is_file() and self.is_own(path)), None)

    def is_own(self, path: Path) -> bool:
        """Return False if another student on this computer has earned points with this file."""
        try:
            return not self.is_others_code(read_rules(path))
        except RuleFileError:
            return True  # Opening the file reports the error.

    def show(self) -> None:
        """Begin *Write Raft*, and show its panel."""
        self._activities.begin_exercise()
        self._context.show_panel(PanelId.WRITE_RAFT)

    def open_exercise(self, rule: str) -> None:
        """Begin *Write Raft*, and show the exercise for a rule."""
        self.show()
        self._context.show_in_panel(PanelId.WRITE_RAFT, rule)

    def _raise_panel(self) -> None:
        """Show the panel, because the end of a lesson or of a comparison can have changed the layout."""
        self.close_check()
        self._context.arrangement.open(PanelId.WRITE_RAFT)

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

    # Choose the file

    # The argument ``then`` of these methods is a function to call when the file is open. By default,
    # the window then shows the student's cluster.

    def ask_new_file(self, then: Then | None = None) -> None:
        """Ask for a file name, and create a file with all exercises."""
        kinds = {_KIND: lambda path: self.create_file(path, then)}
        SaveDialog(self._context.window, "New file", kinds).open(self._folder / _NAME)

    def create_file(self, path: Path, then: Then | None = None) -> None:
        """Create a file with all exercises, and open the file."""
        from raftviz.teaching.write_raft.starting_code import starting_file

        if self._write(path, starting_file(path.name).encode()):
            self._take(path, then)

    def ask_file(self, then: Then | None = None) -> None:
        """Ask for a Python file, and open the file."""
        dialog = QFileDialog(self._context.window, "Open file", str(self._folder), _KIND)
        dialog.setFileMode(QFileDialog.FileMode.ExistingFile)
        dialog.fileSelected.connect(lambda name: self.open_file(Path(name), then))
        self._context.open_dialog(dialog)

    @property
    def _folder(self) -> Path:
        known = self._context.preferences.own_code
        documents = QStandardPaths.StandardLocation.DocumentsLocation
        return Path(known[0]).parent if known else Path(QStandardPaths.writableLocation(documents))

    def open_file(self, path: Path, then: Then | None = None) -> None:
        """Open a Python file.

        If the user has not confirmed this file yet, first ask whether raftviz can run the file. For a
        duel, always ask, because another student may have changed the file.
        """
        path, duel, window = path.resolve(), None, self._context.window
        with suppress(RuleFileError):  # ``_take`` reports the error
            duel = read_duel(read_rules(path)) if path.is_file() else None
        if duel is not None:
            what = "the code in this duel, which can do anything on your computer"
            ask_to_run(
                window, path.name, path, what, lambda: self.duels.begin(duel), "Run the code"
            )
        elif str(path) in self._context.preferences.own_code:
            self._take(path, then)
        else:
            what = "this file now and every time you save it"
            ask_to_run(window, path.name, path, what, lambda: self._take(path, then))

    def _take(self, path: Path, then: Then | None) -> None:
        """Open a file that the user has confirmed, and run its code."""
        self.close_check()
        self.path = path = path.resolve()
        self._context.preferences.add_own_code(str(path))
        self._text, self._version = "", None
        self._read_if_saved()
        if then is not None:
            then()
        elif self._filing.lesson_session is None:  # otherwise, keep the lesson open
            self.cluster.show()

    def close_file(self) -> None:
        """Stop following the student's file, and forget its results."""
        if self.path is not None:
            self._try_rules("", ())
            self._file_watcher.watch(None)
            self.path, self.fault, self.editor_note = None, "", ""
            self.changed.emit()

    # Write and edit rules

    def write_rule(self, rule: str, variant: str = "") -> None:
        """Add the starting code of a rule to the student's file, and open the file in the editor.

        With a variant, the starting code contains the bug of this variant. If the file already contains
        the code, only open the editor. If there is no file yet, first ask for one.
        """

        def add() -> None:
            self._add_rule(rule, variant)

        if self.path is not None:
            add()
        elif self.last_file is not None:
            self._take(self.last_file, add)
        else:
            self._ask(
                "Which file do you want to write your code in?",
                "You'll write Raft's rules in a Python file, using your own editor.",
                ("new-file", "New file…", lambda: self.ask_new_file(add)),
                ("open-file", "Open file…", lambda: self.ask_file(add)),
                ("cancel", "Cancel", nothing),
            )

    def _add_rule(self, rule: str, variant: str) -> None:
        from raftviz.teaching.write_raft.starting_code import with_starting_code

        assert self.path is not None
        try:
            before = read_rules(self.path)
        except RuleFileError as error:
            self._controller.show_status(f"Couldn't add the rule: {error}.")
            return
        after = with_starting_code(before, rule, variant)
        if after == before or self._write(self.path, after.encode()):
            self._read_if_saved()
            self.edit()

    def edit(self) -> None:
        """Open the student's file in the user's editor."""
        if self.path is not None:
            self.editor_note = edit_file(self.path)
            self._controller.show_status(self.editor_note)
            self.changed.emit()

    def _write(self, path: Path, data: bytes) -> bool:
        from raftviz.system.atomic_write import write_atomically

        try:
            write_atomically(path, data)
        except OSError as error:
            self._controller.show_status(f"Can't write {path.name}: {error.strerror or error}.")
            return False
        return True

    # Read the file again after the user has saved it

    @guarded
    def _read_if_saved(self) -> None:
        """If the file was saved since it was last read, read it and try its rules."""
        from raftviz.teaching.write_raft.rule_file import RuleFileError, find_rules, read_rules

        path = self.path
        if path is None:
            return
        self._file_watcher.watch(path)
        version = version_of(path)
        if version == self._version and version is not None:
            return
        self._version, self.editor_note = version, ""
        try:
            text = read_rules(path)
            rules = find_rules(text, path.name)
        except RuleFileError as error:
            self.fault = str(error)
            self._stop_trials()
            self.changed.emit()
            return
        self.fault = ""
        self._try_rules(text, rules)

    def _try_rules(self, text: str, rules: Iterable[WrittenRule]) -> None:
        """Test the rules in the student's file that have changed, or whose test has not ended."""
        from raftviz.ui.teaching.write_raft.trials import RuleTrials

        if self._trials is None:
            self._trials = RuleTrials(self)
            self._trials.changed.connect(self.changed)
        self.rules = {rule.name: rule for rule in rules}
        unchanged = self.rules.keys() - changed_rules(self._text, text, self.rules)
        self._text = text
        assert self.path is not None
        rules = tuple(self.rules.values())
        self.cluster.set_rules(text, self.path.name, rules)
        self._trials.prefer(self._preferred)
        self._trials.begin(text, self.path.name, rules, unchanged)

    def prefer(self, rule: str) -> None:
        """Test this rule before the other rules, because the user has selected it."""
        self._preferred = rule
        if self._trials is not None:
            self._trials.prefer(rule)

    def _stop_trials(self) -> None:
        if self._trials is not None:
            self._trials.stop()

    def let_go(self) -> None:
        """Stop all processes, because the window closes."""
        self._file_watcher.watch(None)
        self._stop_trials()
        self.cluster.stop()
        self.duels.cluster.stop()
        if self.checks is not None:
            self.checks.let_go()

    def offer_duel(self, rule: str) -> None:
        """Begin a duel with a rule of the student's file."""
        self.duels.offer(self._text, rule)

    # Watch a counterexample

    def watch(self, rule: str) -> None:
        """Play the run in which a rule violates a property, beside the same run with the correct rule."""
        result = self.results.get(rule)
        if result is not None and result.session:
            self.watch_result(result)

    def watch_result(self, result: "RuleResult") -> None:
        """Play the run of a result in the same way as ``watch``."""
        from raftviz.files.trace_files import RecordingOpening

        self._last_verdict = result
        opening = RecordingOpening(result.name, result.session)
        self._filing.keep_before(
            lambda: self._opener.read(
                opening,
                "the counterexample",
                lambda: self._show_counterexample(opening.session),
            )
        )

    def _show_counterexample(self, session: "Session") -> None:
        from raftviz.files.session_file import SessionFile

        _compare_before_divergence(session)
        if not self.is_watching:
            is_in_lesson = self._filing.lesson_session is not None
            self._origin = self._activities.current if is_in_lesson else Activity.EXERCISE
        self._watched = session
        with self._activities.within(WRITE_RAFT):
            # The first Esc closes the comparison, and the next Esc closes the run.
            mode = Mode(self.way_back_title, lambda: self.is_watching, self.go_back)
            self._context.modes.enter(mode, has_hint=True)
            self._filing.take(SessionFile(session))
        if self._is_in_lesson:
            self._controller.comparing.way_back = self.go_back
        self._context.update_actions()
        self._controller.play_to_violation()

    def _tell_verdict(self) -> None:
        """If the watched rule has a new result, show it, because a comparison hides the panel."""
        last = self._last_verdict
        if last is None or not self.is_watching or last.name in self.runs:
            return
        result = self.results.get(last.name, last)
        if (result.verdict, result.message) != (last.verdict, last.message):
            self._last_verdict = result
            self._controller.show_status(f"New result for {result.name}: {result.message}")

    @property
    def is_watching(self) -> bool:
        """Whether the window shows a counterexample."""
        return self._watched is not None and self._controller.session is self._watched

    @property
    def _is_in_lesson(self) -> bool:
        """Whether the counterexample has suspended a lesson."""
        return self._origin is not Activity.EXERCISE and self._activities.can_resume(self._origin)

    @property
    def way_back_title(self) -> str:
        """The title of the command that leaves the counterexample."""
        return "Return to the lesson" if self._is_in_lesson else "Return to your cluster"

    def go_back(self) -> None:
        """Leave the counterexample, and show the lesson or the student's cluster."""
        if self._is_in_lesson:
            self._activities.resume(self._origin)
            self._activities.forget(Activity.EXERCISE)
        else:
            self.cluster.show()

    def _ask(self, question: str, details: str, *answers: Answer) -> None:
        ConfirmDialog(question, details, answers, self._context.window).open()


_BEFORE_US = ms(10)
"""The time in µs between the displayed time and the first difference, so that users see what leads to it."""


def _compare_before_divergence(session: "Session") -> None:
    """Compare the run with the student's rule with the same run with the correct rule.

    Show the time shortly before the first difference between the two runs. ``session`` is the
    recording of a ``RuleResult``.
    """
    from raftviz.tools.search.counterexample_session import CORRECT, OWN

    branches = {branch.name: branch for branch in session.history.visible}
    own, correct = branches[OWN], branches[CORRECT]
    session.branch, history = own, session.history
    comparison = Comparison(ComparedBranch(history, own), ComparedBranch(history, correct))
    comparison.read(max(branch.time_at(len(branch)) for branch in (own, correct)))
    first_us = comparison.time_us(0) if len(comparison) else 0
    session.seek(max(0, first_us - _BEFORE_US))
    session.compared = session.second_cursor()
    session.compared.switch_to_branch(correct)
