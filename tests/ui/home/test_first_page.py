"""The home page at the start of raftviz."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtWidgets import QAbstractButton, QApplication
from pytestqt.qtbot import QtBot

from raftviz.files.backups import SessionBackup
from raftviz.ui import startup
from tests.ui.user import Person, open_window, quiet_session

pytestmark = pytest.mark.slow


@pytest.fixture
def person(qtbot: QtBot) -> Iterator[Person]:
    with open_window(qtbot, quiet_session()) as opened:
        yield opened


def test_the_first_page_offers_the_unsaved_cluster_of_the_last_start(
    person: Person, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    backup = SessionBackup(tmp_path / "copies")
    backup.keep("raft 1\ncluster 7\n", None)
    backup.close()
    monkeypatch.setattr(startup, "data_folder", lambda: tmp_path)
    monkeypatch.setattr(startup, "_RECOVERY_MS", 0)
    person.home()
    startup._show(person.window)
    QApplication.processEvents()
    person.window.home.page.sheet.findChild(QAbstractButton, "unsaved").click()
    assert len(person.state.hosts) == 7
