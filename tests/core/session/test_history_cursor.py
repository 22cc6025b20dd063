"""Tests of several cursors in one history."""

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms


def test_a_second_cursor_moves_independently_and_shares_the_simulation() -> None:
    session = Session.of_settings(Settings(seed=4))
    session.advance_to(ms(300))
    here = session.cursor
    second = session.second_cursor()
    assert second.cursor == here
    second.advance_to(ms(600))
    assert session.cursor == here
    assert session.end_of(session.branch) == second.time_us == ms(600)


def test_simulating_does_not_move_the_cursor() -> None:
    session = Session.of_settings(Settings(seed=4))
    assert session.simulate_until(ms(600)) == ms(600)
    assert session.time_us == session.count == 0
    assert session.end_of(session.branch) == ms(600)
