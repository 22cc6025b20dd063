"""The part of a branch that an animation shows."""

import pytest

from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.ui.teaching.export.model import AnimationError, animation_times, suggested_range_ms


@pytest.fixture
def session() -> Session:
    session = Session.of_settings(Settings(seed=4))
    session.advance_to(ms(1_500))
    return session


def test_the_last_second_is_suggested_for_an_animation(session: Session) -> None:
    assert suggested_range_ms(session) == (500, 1_500)


def test_the_suggested_period_begins_just_before_its_first_action(session: Session) -> None:
    session.dispatch(acts.Crash(1))
    session.advance_to(ms(1_800))
    session.dispatch(acts.Restart(1))
    session.advance_to(ms(2_000))
    assert suggested_range_ms(session) == (1_450, 2_000)


def test_an_animation_from_time_zero_begins_with_the_first_event(session: Session) -> None:
    assert animation_times(session, 0, 500)[0] == session.branch[0].time_us


def test_an_animation_ends_no_later_than_the_branch(session: Session) -> None:
    assert animation_times(session, 1_400, 9_000)[-1] == ms(1_500)


def test_an_empty_period_is_rejected(session: Session) -> None:
    with pytest.raises(AnimationError, match="nothing happens between 700 ms and 600 ms"):
        animation_times(session, 700, 600)


def test_an_animation_longer_than_two_minutes_is_rejected(session: Session) -> None:
    while session.time_us < ms(30_000):
        session.advance_to(ms(30_000))
    with pytest.raises(AnimationError, match="more than 2 minutes to play; choose a shorter time"):
        animation_times(session, 0, 30_000)
