"""The dialog for a file that cannot be opened."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from pytestqt.qtbot import QtBot

from tests.ui.user import Person, open_window, quiet_session

pytestmark = pytest.mark.slow

DAMAGED = {
    "bad.raft": b"raft 1\ncluster 3\ncrsh S1\n",
    "bad.jsonl": b'{"schema": "raftviz-trace", "version": 1, "servers": 3}\n{"kind": 1}\n',
    "bad.md": b"---\ntitle: Bad\nservers: many\n---\n\n# Step\n",
    "bad.plan.md": b"---\ntitle: Bad\n---\n\n- soon\n",
    "bad.png": b"\x89PNG\r\n\x1a\n\0\0\0",
}


@pytest.fixture
def person(qtbot: QtBot) -> Iterator[Person]:
    with open_window(qtbot, quiet_session()) as opened:
        yield opened


@pytest.mark.long
@pytest.mark.parametrize("name", DAMAGED)
def test_a_dialog_names_a_damaged_file_that_was_dropped_on_the_home_page(
    person: Person, tmp_path: Path, name: str
) -> None:
    (tmp_path / name).write_bytes(DAMAGED[name])
    person.home()
    person.drop(tmp_path / name)
    assert name in person.question().details


def test_a_dialog_names_a_missing_file_during_a_lesson(person: Person, tmp_path: Path) -> None:
    person.window.lessons.open("split-votes")
    person.window.opener.open_paths([str(tmp_path / "gone.raft")])
    assert "gone.raft" in person.question().details
