"""Plays each shipped lesson once in a light window of 1280×720 pixels. ``-k NAME`` selects a lesson.

Each visible link must be true of the picture. With ``--hypothesis-profile=campaign``, this is also checked
after wrong answers and unexpected moves.
"""

import pytest

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.library.catalog import find_lesson
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.ui.lesson_check.resting_pictures import versions_of
from raftviz.ui.lesson_check.step_height import find_long_steps
from tests.course import shipped_lessons
from tests.ui.shell.lesson_layout import view_of
from tests.ui.teaching.lessons.walk.lesson_walk import LessonWalk
from tests.ui.teaching.lessons.walk.walk_checks import CHECKS

pytestmark = [
    pytest.mark.slow,
    pytest.mark.usefixtures("shipped"),
    pytest.mark.parametrize("found", shipped_lessons(), ids=lambda found: found.name),
]


@pytest.mark.long
@pytest.mark.usefixtures("shared_plots")
def test_a_lesson_passes_all_checks_on_the_way_to_its_end(shared_window, found):
    person, faults = shared_window.open(Session.of_settings(Settings())), []
    for name, text in versions_of(LessonText.read(find_lesson(found.name))).items():
        view_of(person, shipped_lessons()[0].name)
        walk = LessonWalk(person.window, text)
        faults += (": ".join((name, *fault)) for fault in walk.faults(CHECKS))
    assert not faults, "\n".join(faults)


@pytest.mark.long
def test_no_step_is_estimated_to_need_scrolling(found):
    assert find_long_steps(found.lesson) == []
