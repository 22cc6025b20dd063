"""A resumed lesson also has the events after the displayed time."""

import pytest

from raftviz.core.sim.actions.types import Crash
from raftviz.teaching.lessons.progress.place import LessonPlace
from raftviz.teaching.lessons.progress.resuming import place_of
from tests.teaching.lessons.progress.student import after_restart
from tests.teaching.lessons.sample_lessons import CRASH, PREDICTION, start_lesson


def events(run):
    branch = run.session.branch
    return [(branch[at].time_us, type(branch[at].event)) for at in range(len(branch))]


@pytest.fixture
def rewound():
    """A run in which the student has crashed a follower, and has gone back to the time before."""
    run = start_lesson(CRASH + PREDICTION)
    session = run.session
    session.advance_to(session.time_us + 60_000)
    shown = session.cursor
    session.advance_to(session.time_us + 60_000)
    session.dispatch(Crash(3))
    session.advance_to(session.time_us + 60_000)
    session.restore_cursor(shown)
    return run


def test_the_later_events_return(rewound):
    assert events(after_restart(rewound)) == events(rewound)


def test_the_displayed_time_stays(rewound):
    left, resumed = rewound.session, after_restart(rewound).session
    assert (resumed.count, resumed.time_us) == (left.count, left.time_us)


def test_an_unwatched_solution_does_not_become_the_future_of_the_student():
    run = start_lesson(CRASH + PREDICTION)
    before = events(run)
    run.show_solution(pauses=True)
    assert events(after_restart(run)) == before


def test_a_place_with_a_damaged_future_is_ignored(rewound):
    place = place_of(rewound)
    damaged = place._replace(future=(place.future[0]._replace(events=-1),))
    assert LessonPlace.from_json(damaged.to_json()) is None
