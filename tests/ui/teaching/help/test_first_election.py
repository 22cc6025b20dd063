"""The first election that a user sees, and the buttons that follow it."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest

from raftviz.core.session.session import Session
from raftviz.core.sim.actions.targets import leader_of
from raftviz.files.startup_document import FIRST_CLUSTER
from raftviz.ui.teaching.help.first_election import FirstElection
from tests.ui.user import Person, SharedWindow


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    person = shared_window.open(Session.of_settings(FIRST_CLUSTER), new_panel="why")
    person.window.context.preferences.has_seen_election = False
    person.window.controller.set_speed(None)
    person.window.help.explore()
    return person


def play(person: Person) -> float:
    """Play until the playback pauses. Return how many seconds this takes."""
    begun_s = person.clock.now_s
    while person.session.playback.playing:
        person.wait(0.016, frames=1)
    return person.clock.now_s - begun_s


def card(person: Person) -> FirstElection:
    assert person.window.help.first_election is not None
    return person.window.help.first_election


@pytest.mark.slow
def test_playback_pauses_at_the_first_leader(person: Person) -> None:
    assert 7 < play(person) < 10
    assert card(person).isVisible()
    assert card(person).text.text() == "S1 is the leader of term 1."
    assert person.selected_server() == person.leader().id == 1


@pytest.mark.slow
def test_playback_pauses_only_once(person: Person) -> None:
    play(person)
    person.window.controller.open(Session.of_settings(FIRST_CLUSTER))
    person.window.help.explore()
    person.wait(20, frames=1_000)
    assert person.leader()
    assert person.session.playback.playing


@pytest.mark.slow
def test_the_leader_crashes_on_the_same_branch_and_a_new_leader_follows(person: Person) -> None:
    play(person)
    QTest.mouseClick(card(person).crash, Qt.MouseButton.LeftButton)
    assert not card(person).isVisible()
    person.wait(20, frames=1_000)
    assert person.leader().id != 1
    assert len(person.session.history.branches) == 1


@pytest.mark.slow
def test_the_second_election_is_slow_and_later_ones_are_not(person: Person) -> None:
    play(person)
    QTest.mouseClick(card(person).crash, Qt.MouseButton.LeftButton)
    begun_s = person.clock.now_s
    while leader_of(person.state.hosts) is None:
        assert person.session.playback.pace < 1
        person.wait(0.016, frames=1)
    assert 8 < person.clock.now_s - begun_s < 12
    assert person.session.playback.pace == 1


@pytest.mark.slow
def test_the_election_can_be_watched_again(person: Person) -> None:
    play(person)
    QTest.mouseClick(card(person).again, Qt.MouseButton.LeftButton)
    assert person.session.count == 0
    assert 7 < play(person) < 10
    assert card(person).isVisible()


@pytest.mark.slow
def test_why_explains_the_election(person: Person) -> None:
    play(person)
    QTest.mouseClick(card(person).why, Qt.MouseButton.LeftButton)
    page = person.window.panels["why"].view.page
    assert page.event == person.session.count - 1


@pytest.mark.slow
def test_the_card_disappears_when_the_user_goes_to_another_time(person: Person) -> None:
    play(person)
    person.press("Left")
    assert not card(person).isVisible()


@pytest.mark.slow
def test_the_card_of_another_session_does_not_appear(person: Person) -> None:
    person.window.controller.open(Session.of_settings(FIRST_CLUSTER))
    assert not card(person).isVisible()
