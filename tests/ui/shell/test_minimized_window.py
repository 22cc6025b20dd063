"""The simulation waits while no window shows it."""

from collections.abc import Iterator
from fractions import Fraction
from math import inf

import pytest
from PySide6.QtGui import QWindow

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from tests.ui.minimized import minimized, time_of_frame_us
from tests.ui.user import Person, SharedWindow

pytestmark = pytest.mark.slow


@pytest.fixture
def person(shared_window: SharedWindow) -> Iterator[Person]:
    person = shared_window.open(Session.of_settings(Settings(servers=3)))
    person.session.playback.speed = Fraction(1)
    person.window.controller.play()
    yield person
    person.window.controller.pause()


def test_the_simulation_waits_in_a_minimized_window(person: Person) -> None:
    with minimized(person.window):
        assert time_of_frame_us(person) == 0


def test_a_run_that_is_shown_aside_also_waits(person: Person) -> None:
    with minimized(person.window):
        person.window.controller.show_aside(Session.of_settings(Settings()))
        person.window.controller.play()
        assert time_of_frame_us(person) == 0


def test_the_simulation_continues_without_a_jump(person: Person) -> None:
    usual_us = time_of_frame_us(person)
    with minimized(person.window):
        time_of_frame_us(person)
        person.clock.now_s += 60
    time_of_frame_us(person)
    assert time_of_frame_us(person) == usual_us
    assert person.session.time_us <= 3 * usual_us


def test_waiting_does_not_end_a_hold(person: Person) -> None:
    person.window.controller.hold(inf)
    with minimized(person.window):
        time_of_frame_us(person)
    assert [time_of_frame_us(person) for _ in range(2)] == [0, 0]


@pytest.mark.parametrize("is_active", [False, True])
def test_a_window_that_is_not_exposed_plays_only_if_it_is_active(
    person: Person, monkeypatch: pytest.MonkeyPatch, is_active: bool
) -> None:
    monkeypatch.setattr(QWindow, "isExposed", lambda _: False)
    monkeypatch.setattr(type(person.window), "isActiveWindow", lambda _: is_active)
    assert (time_of_frame_us(person) > 0) == is_active
