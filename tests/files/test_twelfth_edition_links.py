"""The links of the kind ``text:`` in a teacher's lessons still find what they quote if the picture is reworded.

The lessons in ``own-lessons.zip`` are copies of all lessons of the release 0ecc9d418 that have such links. Each copy
ends with its last such link, and has no other links. ``raftviz lessons check`` of this release reports neither an
error nor a warning for them. ``links.json`` lists the links of each step. Never change these files.
"""

import json
import shutil
from itertools import takewhile
from pathlib import Path

import pytest

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.model.pointers import read_pointer
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.screenshot import dispose, still_window
from raftviz.ui.shell.lesson_view.pointer_check import PointerCheck
from raftviz.ui.shell.lesson_view.resting_pictures import WindowStudent
from raftviz.ui.teaching.lessons.pointers.pointed_places import pointed_places

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

FILES = Path(__file__).parent / "homework-12"
LINKS = json.loads((FILES / "links.json").read_text(encoding="utf-8"))


@pytest.fixture(scope="module")
def work(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("work")
    shutil.unpack_archive(FILES / "own-lessons.zip", folder)
    return folder


@pytest.fixture(scope="module")
def window(qapp):
    """A window of the size that ``raftviz lessons check`` uses."""
    window = still_window(Session.of_settings(Settings()), LIGHT, (1280, 720))
    window.setProperty("shared", True)
    window.setUpdatesEnabled(False)
    yield window
    dispose(window)


@pytest.mark.parametrize(("name", "step"), [(name, step) for name in LINKS for step in LINKS[name]])
def test_each_link_finds_its_place_while_its_words_are_shown(work, window, name, step):
    text = LessonText.read(work / f"{name}.md")
    lesson, check = text.parse(), PointerCheck(window, text)
    pointers = {link: read_pointer(link, lesson.servers) for link in LINKS[name][step]}
    pictures = WindowStudent(window).resting_pictures(text, lesson.ids.step_index(step) + 1)
    faults, found = [], set()
    for picture in takewhile(lambda picture: picture.is_direct, pictures):
        faults += check.faults_at(picture)
        found.update(link for link in pointers if pointed_places(pointers[link], window.stage))
    assert (faults, found) == ([], {*pointers})
