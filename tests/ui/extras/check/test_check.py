"""Tests of *Check my implementation*, as students use it."""

import sys
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import attrs
import pytest
from PySide6.QtGui import QDesktopServices
from PySide6.QtWidgets import QApplication, QLabel, QPushButton, QTextBrowser
from pytestqt.qtbot import QtBot

from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Timeout
from raftviz.core.sim.settings import Settings
from raftviz.extras.check.check import check_program
from raftviz.extras.check.program import Trouble
from raftviz.extras.check.report import CheckProgress, CheckVerdict, Problem, Report
from raftviz.extras.check.report_text import rule_section, rule_text
from raftviz.extras.check.transcript import Transcript
from raftviz.extras.check.window.controller import CheckController
from raftviz.extras.check.window.dialog import TargetDialog
from raftviz.extras.check.window.process import CheckProcess
from raftviz.extras.check.window.target import CheckTarget
from raftviz.raft.cluster import Options
from raftviz.raft.variants import variant_rules
from raftviz.system.platforms.processes import memory_of
from raftviz.ui.base.files import editor
from tests.extras.check.simulated_program import SimulatedProgram
from tests.ui.teaching.write_raft.trial_panel import Trial, choose, click, panel, pick
from tests.ui.user import Person, open_window

PATIENCE_MS = 120_000
UNCLEAR = Report(
    CheckVerdict.NOT_UNDERSTOOD,
    problems=(Problem(Trouble.NOT_UNDERSTOOD, "A field is unclear.", ("<b>panic</b>",)),),
    mapping="first_index = 1\n",
)


@cache
def faults() -> Report:
    return check_program(SimulatedProgram(Options(), variant_rules("no_log_check")))


class Check(Trial):
    """A check whose reports a test chooses."""

    has_ended = False

    def stop(self) -> None:
        self.has_ended = True

    def wait(self) -> None:
        pass


class Student:
    """A user with a program in a folder. ``begun`` contains the checks that the window has started."""

    def __init__(self, person: Person, folder: Path) -> None:
        self.person, self.folder, self.begun = person, folder, list[Check]()
        self.source = folder / "raft.py"
        self.source.write_text("", encoding="utf-8")

    @property
    def checks(self) -> CheckController:
        return self.person.window.lab.checks

    def open_dialog(self) -> TargetDialog:
        self.person.press("Alt+0")
        self.checks.runs.start_process = self._start
        return next(d for d in self.person.window.findChildren(TargetDialog) if d.isVisible())

    def _start(self, target: CheckTarget) -> Check:
        self.begun.append(Check(target))
        return self.begun[-1]

    def enter(self, command: str = "python raft.py") -> TargetDialog:
        dialog = self.open_dialog()
        dialog.is_command.click()
        dialog.command.setText(command)
        dialog.folder.setText(str(self.folder))
        dialog.check_button.click()
        return dialog

    def check(self, report: object = None, command: str = "python raft.py") -> None:
        self.enter(command)
        self.person.answer("run-code")
        if report is not None:
            self.receive(report)

    def receive(self, news: object) -> None:
        self.begun[-1].reports.append(news)
        self.checks.runs._job.look()
        QApplication.processEvents()

    def save(self, path: Path) -> None:
        """Save a longer file, as editors do that rename a new file."""
        new = path.with_suffix(".new")
        new.write_bytes(path.read_bytes() + b"\n")
        new.replace(path)

    @property
    def shown(self) -> str:
        labels = panel(self.person).findChildren(QLabel)
        return "\n".join(label.text() for label in labels if label.isVisible())


@pytest.fixture
def student(qtbot: QtBot, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Student]:
    monkeypatch.setattr(QDesktopServices, "openUrl", lambda _: True)
    monkeypatch.setattr(editor, "open_text_editor", lambda *_: True)
    with open_window(qtbot, Session.of_settings(Settings(seed=7))) as person:
        yield Student(person, tmp_path.resolve())


def test_a_program_does_not_run_unless_the_user_confirms_it(student: Student) -> None:
    student.enter()
    student.person.answer("cancel")
    assert not student.begun
    assert not student.person.window.context.preferences.own_programs


@pytest.mark.slow
def test_the_home_page_does_not_cover_a_check(student: Student) -> None:
    window = student.person.window
    window.context.actions["write-raft"].trigger()
    window.context.actions["welcome"].trigger()
    pick(student.person, "file-menu", "Check my implementation")
    assert not window.home.is_shown


@pytest.mark.slow
def test_the_last_program_is_suggested_and_runs_after_one_click(student: Student) -> None:
    student.check()
    click(student.person, "close-check")
    dialog = student.open_dialog()
    assert len(student.begun) == 1
    dialog.check_button.click()
    assert [check.request for check in student.begun] == 2 * [
        CheckTarget(student.folder, "python raft.py")
    ]


@pytest.mark.slow
@pytest.mark.parametrize("command", ["", 'python "raft.py'])
def test_an_incomplete_command_keeps_the_dialog_open(student: Student, command: str) -> None:
    dialog = student.enter(command)
    assert dialog.fault.isVisible()
    dialog.reject()


@pytest.mark.slow
def test_another_program_needs_a_confirmation_and_cancels_the_check(student: Student) -> None:
    student.check()
    student.check(command="ruby raft.rb")
    assert [check.has_ended for check in student.begun] == [True, False]


@pytest.mark.slow
def test_the_panel_shows_the_progress_until_the_user_cancels(student: Student) -> None:
    student.check([CheckProgress("Trying", 3, 40)])
    bar = panel(student.person).check_page.bar
    assert (bar.isVisible(), bar.value(), bar.maximum()) == (True, 3, 40)
    click(student.person, "run-check")
    assert student.begun[0].has_ended
    assert not bar.isVisible()


@pytest.mark.long
def test_a_finding_has_its_sentence_its_rule_and_its_section(student: Student) -> None:
    student.check(faults())
    finding = faults().findings[0]
    for text in (finding.sentence, rule_text(finding), rule_section(finding)):
        assert text in student.shown
    click(student.person, "show-rule")
    assert student.person.window.panels["rules"].view.isVisible()


@pytest.mark.slow
def test_a_finding_leads_to_the_rounds_for_its_rule(student: Student, qtbot: QtBot) -> None:
    student.check(faults())
    click(student.person, "practice-rule")
    practice = student.person.window.home.practice
    qtbot.waitUntil(lambda: practice.text is not None, timeout=PATIENCE_MS)


@pytest.mark.slow
def test_a_finding_without_messages_has_no_buttons(student: Student) -> None:
    finding = attrs.evolve(faults().findings[0], transcript=Transcript(3, 1, 0, ()))
    student.check(Report(CheckVerdict.FAULTS, (finding,)))
    [card] = panel(student.person).check_page.cards
    assert not any(button.isVisible() for button in card.findChildren(QPushButton))


@pytest.mark.slow
def test_watch_plays_the_recording_beside_the_findings(student: Student) -> None:
    student.check(faults())
    before = student.person.session
    click(student.person, "watch-finding")
    student.person.wait(1)
    assert student.person.session is not before
    assert student.person.session.count > 0
    assert faults().findings[0].sentence in student.shown


@pytest.mark.slow
def test_watch_does_not_discard_unsaved_work(student: Student) -> None:
    student.check(faults())
    student.person.window.controller.leave_aside()  # The calm cluster is only for watching.
    student.person.window.controller.actions.dispatch(Timeout(1))
    before = student.person.session
    click(student.person, "watch-finding")
    student.person.answer("cancel")
    assert student.person.session is before


def ask_for_effect(student: Student, variant: str) -> None:
    finding = attrs.evolve(faults().findings[0], variant=variant)
    student.check(attrs.evolve(faults(), findings=(finding,)))
    click(student.person, "show-effect")
    student.person.wait(0.1)


@pytest.mark.slow
def test_the_counterexample_of_the_same_mistake_plays(student: Student) -> None:
    ask_for_effect(student, "no_log_check")
    assert student.person.session.moment.named_variants == ("no_log_check",)


@pytest.mark.slow
def test_a_mistake_without_a_counterexample_is_explained(student: Student) -> None:
    student.person.window.lab.show()
    before, name = student.person.session, "timer_reset_by_anyone"
    ask_for_effect(student, name)
    assert student.person.session is before
    assert student.checks.effects[name] in student.shown


@pytest.mark.slow
def test_a_mistake_that_can_break_safety_is_not_called_only_slow(student: Student) -> None:
    name = "vote_despite_leader"
    ask_for_effect(student, name)
    assert "only slows" not in student.checks.effects[name]
    assert student.person.session.moment.named_variants == (name,)


@pytest.mark.slow
def test_the_last_lines_of_a_program_stay_text(student: Student) -> None:
    student.check(UNCLEAR)
    page = panel(student.person).check_page.findChild(QTextBrowser)
    assert page.toPlainText() == "<b>panic</b>"


@pytest.mark.slow
def test_a_saved_mapping_is_used_after_the_user_corrects_it(student: Student, qtbot: QtBot) -> None:
    student.check(UNCLEAR)
    path = student.folder / "names.toml"
    click(student.person, "edit-mapping")
    choose(student.person, path)
    assert path.read_text(encoding="utf-8") == UNCLEAR.mapping
    student.save(path)
    qtbot.waitUntil(lambda: len(student.begun) == 2, timeout=PATIENCE_MS)
    assert student.begun[1].request.mapping == path


@pytest.mark.slow
def test_each_save_starts_a_check(student: Student, qtbot: QtBot) -> None:
    student.check(UNCLEAR)
    for count in (2, 3):
        student.save(student.source)
        qtbot.waitUntil(lambda count=count: len(student.begun) == count, timeout=PATIENCE_MS)
    assert student.begun[1].has_ended


@pytest.mark.slow
def test_a_program_that_writes_its_own_source_is_not_checked_forever(student: Student) -> None:
    student.check()
    for _ in range(10):
        if student.checks.runs.progress is not None:
            student.save(student.source)
            student.receive(UNCLEAR)
    assert student.checks.runs.progress is None
    assert student.checks.runs.is_outdated


@pytest.mark.slow
def test_nothing_runs_after_the_user_returns_to_the_exercises(student: Student) -> None:
    student.check(UNCLEAR)
    click(student.person, "close-check")
    student.save(student.source)
    student.checks.runs._watcher.changed.emit()
    assert len(student.begun) == 1
    assert panel(student.person).workbench.isVisible()


@pytest.mark.slow
def test_closing_the_window_ends_a_program_that_hangs(student: Student, qtbot: QtBot) -> None:
    student.source.write_text(
        "import os, time\nopen(f'{__file__}.{os.getpid()}', 'w').close()\ntime.sleep(600)\n",
        encoding="utf-8",
    )
    student.enter(f'"{sys.executable}" raft.py')
    student.checks.runs.start_process = CheckProcess
    student.person.answer("run-code")
    qtbot.waitUntil(lambda: any(student.folder.glob("raft.py.*")), timeout=PATIENCE_MS)
    student.person.window.close()
    assert not any(memory_of(int(path.suffix[1:])) for path in student.folder.glob("raft.py.*"))


@pytest.mark.slow
def test_a_mapping_that_cannot_be_read_is_reported(tmp_path: Path, qtbot: QtBot) -> None:
    process = CheckProcess(CheckTarget(tmp_path, mapping=tmp_path / "gone.toml"))
    qtbot.waitUntil(lambda: process.has_ended, timeout=PATIENCE_MS)
    assert "gone.toml" in process.poll().problems[0].sentence
    process.stop()
