"""Tests of the hint that says how to continue the playback."""

import pytest
from PySide6.QtWidgets import QApplication

from raftviz.core.sim.units import ms
from raftviz.ui.shell.mode_hint import NEW_BRANCH, PAUSED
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
    assert person.window.caption_widget.hint.isVisible()
    assert hint.text() == PAUSED

    hint.hide()
    crash(person, 3)
    assert not person.window.caption_widget.hint.isVisible()


@pytest.mark.slow
def test_an_action_during_playback_shows_no_hint(person: Person) -> None:
    person.press("Space")
    crash(person, 2)
    assert not person.window.caption_widget.hint.isVisible()


@pytest.mark.slow
def test_the_hint_disappears_when_playback_continues(person: Person) -> None:
    crash(person, 2)
    person.press("Space")
    assert not person.window.caption_widget.hint.isVisible()


@pytest.mark.slow
def test_an_action_in_the_past_shows_one_hint_after_the_other(person: Person) -> None:
    person.session.advance_to(ms(500))
    person.window.controller.seek(ms(300))
    crash(person, 2)
    assert person.window.caption_widget.hint.text() == NEW_BRANCH
    assert not person.status
    person.window.mode_hint._timer.timeout.emit()
    assert person.window.caption_widget.hint.text() == PAUSED


@pytest.mark.slow
@pytest.mark.parametrize("size", [(1024, 700), (1366, 768)])
def test_the_hint_neither_covers_nor_moves_the_stage(person: Person, size: tuple[int, int]) -> None:
    window = person.window
    window.resize(*size)
    QApplication.processEvents()
    before = window.stage.geometry()
    crash(person, 2)
    QApplication.processEvents()
    assert window.caption_widget.hint.isVisible()
    assert window.caption_widget.rect().contains(window.caption_widget.hint.geometry())
    assert window.stage.geometry() == before


@pytest.mark.slow
def test_a_comparison_shows_hints_in_the_status_bar(person: Person) -> None:
    person.session.advance_to(ms(500))
    person.window.controller.seek(ms(300))
    crash(person, 2)
    person.press("=")
    person.window.mode_hint._has_shown_paused = False
    crash(person, 3)
    assert person.status == PAUSED
    person.press("Space")
    assert person.status != PAUSED
