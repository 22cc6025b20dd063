"""Two students share a computer, and each finds their own work in *Write Raft* as edition 16 stored it."""

import shutil
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest
from PySide6.QtCore import QSettings

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.write_raft import rule_search
from raftviz.ui.base.preferences import Preferences
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.shell.main_window import MainWindow
from tests.compat.stored_editions import unpacked
from tests.ui.conftest import empty_documents
from tests.ui.teaching.write_raft.trial_panel import Trial
from tests.ui.user import ManualClock

__all__ = ["empty_documents"]  # a fixture

pytestmark = pytest.mark.slow

STORED_DOCUMENTS = "/home/bea/Documents/"

FILES = {"Bea": "my_raft.py", "Carl": "my_raft_2.py"}
SOLVED = {"Bea": {"may_vote"}, "Carl": {"accepts_leader"}}
CODE = {
    "Bea": {
        "accepts_leader": "",
        "may_vote": "return voted_for in (0, candidate_id)",
        "vote_in_term": "if new_term > current_term\n    return 0  # später",
    },
    "Carl": {
        "accepts_leader": "return leader_term >= current_term",
        "may_vote": "return voted_for in (0,",
        "vote_in_term": "",
    },
}
"""Each student's unsolved function has a syntax error, so it's a draft that isn't in their file."""


@pytest.fixture
def home(tmp_path: Path, tmp_path_factory) -> Path:
    """A copy of the stored files, with paths that lead into the copy."""
    home = shutil.copytree(unpacked(16, "work", tmp_path_factory), tmp_path / "home")
    settings = QSettings(str(home / "raftviz.ini"), QSettings.Format.IniFormat)
    moved = {
        old: str((home / "Documents" / old.removeprefix(STORED_DOCUMENTS)).resolve())
        for old in settings.value("lab/own_code")
    }
    settings.setValue("lab/own_code", [*moved.values()])
    settings.sync()
    with closing(sqlite3.connect(home / "progress.sqlite")) as base, base:
        base.executemany("UPDATE code SET rule = replace(rule, ?, ?)", moved.items())
    return home


def assert_work_is_back(qtbot, home: Path, students: list[str]) -> None:
    """Start raftviz, and let the students take turns in *Write Raft*."""
    preferences = Preferences(QSettings(str(home / "raftviz.ini"), QSettings.Format.IniFormat))
    progress = ProgressStore(home / "progress.sqlite", preferences.student)
    controller = SessionController(Session.of_settings(Settings()), clock=ManualClock())
    window = MainWindow(controller, preferences=preferences, progress=progress)
    qtbot.addWidget(window)
    lab = window.lab
    try:
        for student in students:
            window.students.choose(student)
            lab.open_exercise("may_vote")
            assert lab.path == (home / "Documents" / FILES[student]).resolve()
            assert {rule: lab.file.code(rule) for rule in CODE[student]} == CODE[student]
            assert lab.solved == SOLVED[student]
    finally:
        window.filing.let_go()
        window.close()


def test_each_student_gets_their_file_drafts_and_solved_exercises(qtbot, monkeypatch, home) -> None:
    monkeypatch.setattr(rule_search, "RuleProcess", Trial)  # No new verdict can hide a lost one.
    assert_work_is_back(qtbot, home, ["Bea", "Carl"])
    assert_work_is_back(qtbot, home, ["Carl", "Bea"])  # The first start may have converted files.
