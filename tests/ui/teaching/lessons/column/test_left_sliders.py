"""Each step with sliders in the included lessons returns as the student has left it."""

import pytest

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.library.catalog import shipped_folder
from raftviz.ui.base.activities import Activity
from tests.ui.shell.occupations import USES
from tests.ui.teaching.lessons.lesson_panel import panel, reopen
from tests.ui.user import open_window

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("shipped")]


def state(person):
    session, step = person.session, person.window.lessons.run.number
    positions = panel(person).sliders.controller.positions
    return step, positions, session.count, session.time_us, len(session.branch)


def leave_and_return(person):
    """Move a slider while the run has later events. Return the states before and after each absence."""
    session, sliders = person.session, panel(person).sliders.controller
    shown = session.cursor
    session.advance_to(session.time_us + 100_000)
    session.restore_cursor(shown)
    sliders.move(0, 0 if sliders.positions[0] else 1)
    sliders.finish()
    left = state(person)
    USES["summary"].from_home(person)
    person.window.activities.resume(Activity.LESSON)
    from_home = state(person)
    reopen(person.window.lessons)
    return left, from_home, state(person)


def test_each_step_with_sliders_returns_as_it_was_left(qtbot):
    paths = [path for path in shipped_folder().rglob("*.md") if ".plan" not in path.suffixes]
    states = {}
    with open_window(qtbot, Session.of_settings(Settings())) as person:
        lessons = person.window.lessons
        for path in (path for path in paths if b"{sliders}" in path.read_bytes()):
            lessons.load(str(path))
            for number in range(len(lessons.run.lesson.steps)):
                lessons.steps.begin_at(number)
                if lessons.run.current.study:
                    states[path.name, number] = leave_and_return(person)
    assert states
    assert {step: seen for step, seen in states.items() if len(set(seen)) > 1} == {}
