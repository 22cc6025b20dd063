"""A window for writing lessons, which checks them without another process."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from pytestqt.qtbot import QtBot

from raftviz.teaching.lessons.authoring.remarks import remarks_on
from raftviz.ui.teaching.lessons.writing.editor import editor_of
from tests.teaching.lessons.sample_lessons import CRASH, HEAD, PREDICTION
from tests.ui.user import Person, open_window, quiet_session

TEXT = HEAD + CRASH + PREDICTION


class DirectCheck:
    """Checks a lesson when the test asks for the result, without a process."""

    def __init__(self, path: Path) -> None:
        self.poll = lambda: remarks_on(path)
        self.stop = lambda: None


@pytest.fixture
def person(qtbot: QtBot, tmp_path: Path) -> Iterator[Person]:
    with open_window(qtbot, quiet_session()) as user:
        user.window.context.preferences.lesson_folder = str(tmp_path)
        yield user
        editor_of(user.window.context).text.document().setModified(False)
