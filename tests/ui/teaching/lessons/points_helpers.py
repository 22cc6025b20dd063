"""Helpers and samples that `test_points.py` shares with other tests."""

from raftviz.core.sim.actions.types import Crash
from raftviz.teaching.lessons.editions import work_keys
from raftviz.ui.teaching.lessons.controller import LessonController


def crash_leader(lessons: LessonController) -> None:
    lessons.run.session.dispatch(Crash(1))
    lessons.run.observe()
    lessons.active.update()


def earned(lessons: LessonController) -> int:
    return len(lessons.progress.store.evidence.attempts(work_keys(lessons.run.lesson)))
