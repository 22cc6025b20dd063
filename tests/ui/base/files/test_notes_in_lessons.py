"""A lesson's run isn't kept as unsaved work, unless the user has written a note in it."""

import pytest

from raftviz.core.session.edits import add_bookmark
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Crash
from raftviz.core.sim.settings import Settings
from raftviz.ui.base.files.autosave import AutosaveController
from tests.ui.user import open_window

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("note", ["Ask about this", ""])
def test_leaving_a_lesson_keeps_a_copy_only_for_a_note(qtbot, tmp_path, note):
    with open_window(qtbot, Session.of_settings(Settings())) as person:
        window, folder = person.window, tmp_path / "copies"
        parts = window.context, window.filing, window.opener
        window.filing.autosave = AutosaveController(*parts, folder)
        window.lessons.open("a-leader-falls")
        window.controller.actions.dispatch(Crash(2))
        window.controller.edits.apply(lambda: add_bookmark(person.session, "", note))
        window.lessons.ask_to_open("why-agree")
        copies = [path.read_text("utf-8") for path in folder.rglob("*.raft")]
    assert [f"note {note}" in text for text in copies] == ([True] if note else [])
