"""The window stores a student's work, except while it replays or skips steps."""

from contextlib import nullcontext

import pytest

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from tests.teaching.lessons.progress.student import TWO_STEPS, Student
from tests.ui.user import open_window


@pytest.mark.slow
@pytest.mark.parametrize("is_paused", [False, True])
def test_a_paused_recorder_finishes_no_step(qtbot, tmp_path, is_paused):
    student = Student(TWO_STEPS, ProgressStore(tmp_path / "elsewhere.sqlite"))
    student.crash(1)
    with open_window(qtbot, Session.of_settings(Settings())) as person:
        recorder = person.window.lessons.progress
        with recorder.paused() if is_paused else nullcontext():
            recorder.save(student.run, ())
        assert recorder.store.first_unfinished_step(student.run.lesson.ids) == (
            0 if is_paused else 1
        )
