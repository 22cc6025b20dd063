"""Tests of the hint that says how to continue the playback."""

import pytest
from PySide6.QtWidgets import QApplication

from raftviz.core.sim.units import ms
from raftviz.ui.shell.mode_hint import PAUSED
from tests.ui.user import Person


@pytest.fixture(autouse=True)
def no_hint_was_shown(person: Person, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(person.window.mode_hint, "_has_shown_paused", False)


def crash(person: Person, server: int) -> None:
    person.press(str(server))
    person.press("K")


@pytest.mark.slow
def test_only_the_first_action_during_a_pause_shows_how_to_continue(person: Person) -> None:
    hint = person.window.mode_hint
    crash(person, 2)
    assert hint.isVisible()
    assert hint.text() == PAUSED

    hint.hide()
    crash(person, 3)
    assert not hint.isVisible()


@pytest.mark.slow
def test_an_action_during_playback_shows_no_hint(person: Person) -> None:
    person.press("Space")
    crash(person, 2)
    assert not person.window.mode_hint.isVisible()


@pytest.mark.slow
def test_the_hint_disappears_when_playback_continues(person: Person) -> None:
    crash(person, 2)
    person.press("Space")
    assert not person.window.mode_hint.isVisible()


@pytest.mark.slow
def test_an_action_in_the_past_shows_both_hints(person: Person) -> None:
    person.session.advance_to(ms(500))
    person.window.controller.seek(ms(300))
    crash(person, 2)
    text = person.window.mode_hint.text()
    assert text.endswith(PAUSED)
    assert text != PAUSED

    person.press("Space")
    assert person.window.mode_hint.isVisible()
    assert PAUSED not in person.window.mode_hint.text()


@pytest.mark.slow
@pytest.mark.parametrize("size", [(1024, 768), (1280, 720), (1366, 768)])
def test_the_hint_does_not_cover_the_stage(person: Person, size: tuple[int, int]) -> None:
    window = person.window
    window.resize(*size)
    QApplication.processEvents()
    crash(person, 2)
    assert window.mode_hint.isVisible()
    assert not window.mode_hint.geometry().intersects(window.cluster_dock.geometry())
