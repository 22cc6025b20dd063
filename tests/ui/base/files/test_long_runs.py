"""Each way to open a long run, and the export of its page, shows progress and can be cancelled."""

import pytest
from PySide6.QtWidgets import QApplication, QProgressDialog, QPushButton

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.files import trace_files
from raftviz.files.startup_document import open_session
from raftviz.teaching.lessons.sharing.shared_run import shared_session
from raftviz.ui.base.files.controller import EXPORT_CANCELED
from raftviz.ui.base.files.session_opener import CANCELLED
from raftviz.ui.teaching.export.saving import save_page
from tests.ui.base.files.file_dialogs import FastClock, choose_file

pytestmark = pytest.mark.long


@pytest.fixture
def person(shared_window):
    session = Session.of_settings(Settings(seed=4))
    session.advance_to(ms(8_000))
    return shared_window.open(session)


def write(person, path):
    if path.suffix == ".html":
        save_page(person.window.context, "Run", [shared_session([person.session], "Run")])
    elif path.suffix == ".jsonl":
        person.window.filing.export()
    else:
        person.window.filing.save_as()
    choose_file(person, path)
    return str(path)


def cancel_after_some_progress(person):
    (box,) = person.window.findChildren(QProgressDialog)
    while box.isVisible() and box.value() <= 0:
        QApplication.processEvents()
    box.findChild(QPushButton).click()


@pytest.mark.parametrize("name", ["a.raft", "a.jsonl", "a.html"])
def test_a_cancelled_opening_keeps_the_open_run(person, tmp_path, name):
    before, path = person.session, write(person, tmp_path / name)
    person.window.controller.clock = FastClock()
    person.window.opener.open_path(path)
    cancel_after_some_progress(person)
    assert CANCELLED in person.status
    assert person.session is before


def test_a_comparison_with_a_file_can_be_cancelled(person, tmp_path):
    path = write(person, tmp_path / "a.raft")
    person.window.controller.clock = FastClock()
    person.window.compare.compare_with_file(path)
    cancel_after_some_progress(person)
    assert CANCELLED in person.status
    assert not person.window.compare.showing


@pytest.mark.parametrize("name", ["a.html", "a.jsonl"])
def test_a_cancelled_export_changes_no_file(person, tmp_path, name):
    (tmp_path / name).write_bytes(b"earlier")
    person.window.controller.clock = FastClock()
    write(person, tmp_path / name)
    cancel_after_some_progress(person)
    assert person.status == EXPORT_CANCELED
    assert [file.read_bytes() for file in tmp_path.iterdir()] == [b"earlier"]


def test_a_recording_shows_its_progress_in_the_terminal(person, tmp_path, monkeypatch):
    shown = []

    def show_progress(_words, work):
        shown.extend(work.progress for _ in work.working())

    monkeypatch.setattr(trace_files, "run_with_progress", show_progress)
    open_session(write(person, tmp_path / "a.jsonl"))
    assert any(0 < part < 1 for part in shown)
