"""A student who opens the window first, and receives an assignment later."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from pytestqt.qtbot import QtBot

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.ui.shell import main_window
from raftviz.ui.teaching.homework.item_list import ItemList
from tests.ui.teaching.homework.homework_window import postpone_name, shown
from tests.ui.user import Person, open_window


@pytest.fixture
def person(qtbot: QtBot, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Person]:
    store = ProgressStore(tmp_path / "progress.sqlite")
    monkeypatch.setattr(main_window, "ProgressStore", lambda: store)
    with open_window(qtbot, Session.of_settings(Settings())) as student:
        yield student


def receive(person: Person, folder: Path, title: str = "Week") -> None:
    path = folder / f"{title}.plan.md"
    item = "- 1 point: [A](lesson:a-leader-falls#do-you-remember)"
    path.write_text(f"---\ntitle: {title}\n---\n\n{item}\n", encoding="utf-8")
    person.drop(path)
    postpone_name(person)
    shown(person, ItemList).reject()
