"""The tour of the window."""

import pytest
from PySide6.QtCore import QRect, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QFrame

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.ui.teaching.help.tour import STOPS, Tour
from tests.ui.user import Person, SharedWindow


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_settings(Settings(seed=4)))


@pytest.fixture
def tour(person: Person) -> Tour:
    person.press("F4")
    assert person.window.help.tour is not None
    return person.window.help.tour


def bubble(tour: Tour) -> QRect:
    return tour.findChildren(QFrame)[0].geometry()


@pytest.mark.slow
def test_the_tour_visits_all_stops_and_ends(person: Person, tour: Tour) -> None:
    seen = []
    while tour.isVisible():
        seen.append(tour.title.text())
        QTest.mouseClick(tour.on, Qt.MouseButton.LeftButton)
    assert seen == [stop.title for stop in STOPS]
    assert person.window.focusWidget() is person.window.canvas


@pytest.mark.slow
def test_arrow_keys_navigate_the_tour_instead_of_time(person: Person, tour: Tour) -> None:
    QTest.keyClick(tour, Qt.Key.Key_Right)
    QTest.keyClick(tour, Qt.Key.Key_Right)
    QTest.keyClick(tour, Qt.Key.Key_Left)
    assert tour.at == 1
    assert person.session.count == 0
    QTest.keyClick(tour, Qt.Key.Key_Escape)
    assert not tour.isVisible()


def test_the_text_of_the_tour_does_not_cover_the_highlighted_widget(
    person: Person, tour: Tour
) -> None:
    window = person.window.rect()
    for at in range(len(STOPS)):
        tour.go(at)
        assert window.contains(tour.hole().center())
        assert window.contains(bubble(tour))
        if tour.hole().width() < 800 or tour.hole().height() < 400:
            assert not bubble(tour).intersects(tour.hole())


def test_the_text_of_a_stop_has_enough_room_after_a_change_of_the_text_size(
    person: Person, tour: Tour
) -> None:
    person.window.looks.choose_text_scale(1.5)
    QApplication.processEvents()
    frame = tour.findChildren(QFrame)[0]
    assert frame.height() >= frame.heightForWidth(frame.width())
    assert tour.rect().contains(frame.geometry())


def test_the_tour_can_be_closed_and_repeated(person: Person, tour: Tour) -> None:
    tour.go(3)
    QTest.mouseClick(tour.skip, Qt.MouseButton.LeftButton)
    assert not tour.isVisible()
    person.press("F4")
    assert tour.isVisible()
    assert tour.at == 0


def test_playback_pauses_during_the_tour(person: Person) -> None:
    person.press("Space")
    person.press("F4")
    assert not person.session.playback.playing
