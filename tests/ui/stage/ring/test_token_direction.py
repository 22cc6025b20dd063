"""A token gives way by waiting or hurrying, and never by moving backwards."""

from itertools import pairwise
from unittest.mock import Mock

import pytest
from msgspec.structs import replace

from raftviz.ui.stage.ring import course_search
from raftviz.ui.stage.ring.course_search import best_course
from raftviz.ui.stage.ring.frames import RingPictures
from raftviz.ui.stage.ring.message_data import Pairs
from raftviz.ui.stage.ring.token_courses import continued, with_courses
from tests.core.sim.worlds import played
from tests.ui.worlds import frame_at, now


def trajectories_after(actions):
    """Return the undisturbed trajectories of the tokens in a narrow ring, and the time."""
    seen = played(actions).world
    tokens = RingPictures().picture(frame_at(now(seen)), (240.0, 395.0)).tokens
    return [replace(token.trajectory, course=()) for token in tokens], seen.time_us


def crowded_election(seed):
    return trajectories_after(f"cluster 5 seed={seed}\ntimeout S1\ntimeout S2\ntimeout S4\nrun 3ms")


def backward_moves(trajectories):
    assert any(trajectory.course for trajectory in trajectories), "No token had to give way."
    return [
        (old, new)
        for trajectory in trajectories
        for old, new in pairwise(trajectory.course)
        if new < old
    ]


@pytest.mark.parametrize("seed", range(4))
def test_no_course_of_a_new_token_leads_backwards(seed):
    trajectories, time_us = crowded_election(seed)
    assert not backward_moves(with_courses(trajectories, {}, time_us, best_course))


@pytest.mark.parametrize("progress", [0.2, 0.5])
def test_a_held_token_that_gave_way_moves_forwards_after_its_release(progress):
    trajectories, time_us = trajectories_after("cluster 3 seed=1\ntimeout S1\nrun 3ms")
    held = [
        replace(trajectories[0], flight_id=number, progress=progress, rate=0.0)
        for number in range(3)
    ]
    assert not backward_moves(with_courses(held, {}, time_us, best_course))


def test_a_token_that_is_ahead_of_its_new_course_does_not_return_to_it():
    trajectories, time_us = trajectories_after("cluster 3 seed=1\ntimeout S1\nrun 3ms")
    ahead = replace(trajectories[0], since_us=time_us, progress=0.25, course=(0.7, 0.8))
    changed = continued(replace(ahead, course=(0.1, 0.9)), ahead, time_us)
    places = [changed.place_at(percent / 100) for percent in range(25, 101)]
    assert min(places) == pytest.approx(ahead.place(time_us))


def test_a_token_keeps_its_lead_while_its_new_course_waits():
    trajectories, time_us = trajectories_after("cluster 3 seed=1\ntimeout S1\nrun 3ms")
    ahead = replace(trajectories[0], since_us=time_us, progress=0.0, course=(0.2, 1.0))
    waiting = replace(ahead, course=(0.0, *[0.3] * 30, 1.0))
    assert not backward_moves([continued(waiting, ahead, time_us)])


def test_another_turn_among_the_same_tokens_does_not_look_for_them_again(monkeypatch):
    (trajectory, *others), time_us = crowded_election(1)
    best_course(trajectory, others, None, time_us, Pairs())
    monkeypatch.setattr(course_search, "_taken_with_swerves", looks := Mock(return_value={}))
    best_course(trajectory, others, None, time_us, Pairs())
    assert not looks.called
