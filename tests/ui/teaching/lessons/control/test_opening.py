"""Opening a lesson: how often it is parsed, and what the settings remember."""

import pytest

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.library import source
from raftviz.teaching.lessons.library.catalog import all_lessons
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.ui.teaching.lessons.control.progress_recorder import ProgressRecorder

pytestmark = pytest.mark.slow


@pytest.fixture
def window(shared_window, tmp_path):
    window = shared_window.open(Session.of_settings(Settings(seed=4))).window
    window.lessons.progress.store = ProgressStore(tmp_path / "progress.sqlite")
    return window


@pytest.fixture
def hunt(tmp_path, monkeypatch):
    """A file with a lesson that hides the second of its bugs."""
    monkeypatch.setattr(ProgressRecorder, "draw_number", lambda *_: 1)
    shipped = next(
        lesson_file for lesson_file in all_lessons() if len(lesson_file.lesson.candidates) > 1
    )
    path = tmp_path / "my-hunt.md"
    path.write_bytes(shipped.path.read_bytes())
    return path


def test_a_lesson_with_a_hidden_bug_is_parsed_once(window, hunt, monkeypatch):
    names, decode = [], source.decode_lesson

    def counting(data, name, *rest):
        names.append(name)
        return decode(data, name, *rest)

    monkeypatch.setattr(source, "decode_lesson", counting)
    window.lessons.load(str(hunt))
    assert names.count(hunt.stem) == 1


def test_a_changed_file_hides_the_same_bug(window, hunt):
    window.lessons.load(str(hunt))
    before = window.lessons.run
    hunt.write_bytes(hunt.read_bytes() + b"\n")
    window.lessons.reloader.reload()
    assert window.lessons.run is not before
    assert window.lessons.run.lesson.hidden_variant == before.lesson.candidates[1]


def test_a_generated_lesson_is_remembered_by_its_name_and_is_no_recent_file(window):
    preferences, name = window.context.preferences, "bug-of-the-week-2027-05"
    recent = preferences.recent
    window.lessons.load(name)
    assert (preferences.last_opened, preferences.recent) == (name, recent)


@pytest.mark.long
def test_the_home_page_continues_the_last_final_test(window):
    window.context.preferences.last_opened = "final-test-12"
    window.home.show()
    window.home.page.sheet.main_button.click()
    assert window.lessons.run.lesson.name == "final-test-12"
