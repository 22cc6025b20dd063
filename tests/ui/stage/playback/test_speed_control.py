"""Tests of choosing the playback speed in the play bar and with the keyboard."""

from fractions import Fraction

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from raftviz.core.session.playback import SPEEDS, speed_text
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from tests.ui.user import Person, SharedWindow


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    person = shared_window.open(Session.of_settings(Settings(seed=4)))
    person.window.controller.set_speed(None)
    return person


def shown(person: Person) -> str:
    """Return the speed beside the slider, after “Auto” if that button is on."""
    control = person.window.play_bar.speed
    return ("Auto " if control.auto.isChecked() else "") + control.label.text()


def choose(person: Person, speed: str) -> None:
    control = person.window.play_bar.speed
    if speed == "Auto":
        control.auto.click()
    else:
        control.slider.setValue([*map(speed_text, SPEEDS)].index(speed))


@pytest.mark.slow
def test_the_play_bar_shows_the_current_automatic_speed(person: Person) -> None:
    person.press("Space")
    person.wait(3.0, frames=30)  # during an election
    assert shown(person) == "Auto 1/100×"
    person.wait(10.0, frames=100)
    assert shown(person) == "Auto 1/10×"


@pytest.mark.slow
def test_a_selected_speed_stays_until_the_user_selects_auto(person: Person) -> None:
    choose(person, "1/200×")
    person.press("Space")
    person.wait(1.0)
    assert person.session.time_us == pytest.approx(5_000, abs=1)
    assert shown(person) == "1/200×"
    choose(person, "Auto")
    assert person.session.playback.speed is None


def test_shortcuts_select_a_fixed_speed_and_the_automatic_speed(person: Person) -> None:
    person.press("[")
    assert shown(person) == "1/20×"
    person.press("Shift+Space")
    assert shown(person).startswith("Auto")


def test_a_selected_speed_is_kept_in_the_next_session(person: Person) -> None:
    choose(person, "2×")
    person.window.controller.open(Session.of_settings(Settings()))
    assert shown(person) == "2×"


def test_a_lesson_sets_the_speed_unless_the_user_chose_one(person: Person) -> None:
    controller = person.window.controller
    controller.suggest_speed(Fraction(1, 50))
    assert shown(person) == "1/50×"
    choose(person, "1/200×")
    controller.suggest_speed(Fraction(1, 50))
    assert shown(person) == "1/200×"
    controller.open(Session.of_settings(Settings()))
    choose(person, "Auto")
    controller.suggest_speed(Fraction(1, 50))
    controller.open(Session.of_settings(Settings()))
    assert shown(person).startswith("Auto")


def test_turning_auto_off_keeps_the_current_speed(person: Person) -> None:
    current = person.session.playback.current_speed
    person.window.play_bar.speed.auto.click()
    assert person.session.playback.speed == current


def test_a_click_on_the_handle_turns_auto_off(person: Person) -> None:
    slider = person.window.play_bar.speed.slider
    QTest.mouseClick(slider, Qt.MouseButton.LeftButton)
    person.session.playback.auto_speed = float(speed := person.session.playback.speed)
    choose(person, "Auto")
    QTest.mouseClick(slider, Qt.MouseButton.LeftButton)
    assert person.session.playback.speed == speed


def test_the_arrow_keys_move_the_focused_slider(person: Person) -> None:
    slider = person.window.play_bar.speed.slider
    slider.setFocus()
    QTest.keyClick(slider, Qt.Key.Key_Right)
    slider.clearFocus()
    assert (shown(person), person.session.time_us) == ("1/5×", 0)


def test_a_screen_reader_gets_the_speed(person: Person) -> None:
    slider = person.window.play_bar.speed.slider
    assert slider.accessibleDescription() == "Auto, now 1/10×"
    choose(person, "2×")
    assert slider.accessibleDescription() == "2×"


@pytest.mark.slow
def test_dragging_reaches_every_speed_in_a_small_window_with_large_text(person: Person) -> None:
    person.window.looks.choose_text_scale(1.5)
    person.window.resize(1024, 700)
    for _ in range(3):
        QApplication.processEvents()
    control, reached = person.window.play_bar.speed, set()
    assert control.label.isVisible()
    QTest.mousePress(control.slider, Qt.MouseButton.LeftButton)
    for x in range(control.slider.width()):
        QTest.mouseMove(control.slider, QPoint(x, 5))
        reached.add(person.session.playback.speed)
    QTest.mouseRelease(control.slider, Qt.MouseButton.LeftButton)
    assert reached == set(SPEEDS)
