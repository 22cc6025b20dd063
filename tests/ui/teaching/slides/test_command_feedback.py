"""During a talk, each command acts visibly, or says why it does not."""

from pathlib import Path

import pytest
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from raftviz.core.session import event_search
from raftviz.ui.base.activities import Activities, Activity
from raftviz.ui.base.session.command_type import has_server
from raftviz.ui.shell.command_table import COMMANDS
from raftviz.ui.shell.presenter.command_feedback import (
    COVERS_SLIDE,
    NO_CHANGE,
    NO_CLUSTER,
    ONLY_ON_PROJECTOR,
    CommandFeedback,
)
from tests.ui.teaching.slides.class_window import one_screen, person, press
from tests.ui.teaching.slides.what_if_bar import offered
from tests.ui.user import Person

pytestmark = pytest.mark.long

__all__ = ["one_screen", "person"]

PLAN = """---
title: A talk
---

- 1 min: **A cluster**

  ```{moment}
  at: 30 ms
  ```

  ```{session}
  raft 1
  cluster 3
  timeout S1
  run 60ms
  ```

- 1 min: Only a title.
"""

TITLES = {command.id: command.title.removesuffix("…") for command in COMMANDS}


@pytest.fixture
def talk(person: Person, tmp_path: Path) -> Person:
    (path := tmp_path / "talk.plan.md").write_text(PLAN, encoding="utf-8")
    person.window.class_plans.open(str(path))
    press(person, "present")
    QApplication.processEvents()
    return person


def said(person: Person) -> str:
    return person.window.presenter.prompt.text


def seen(person: Person) -> object:
    windows = {widget for widget in QApplication.topLevelWidgets() if widget.isVisible()}
    return windows, person.session.playback.playing, person.window.grab().toImage()


def return_to_slide(person: Person) -> None:
    window = person.window
    while (mode := window.context.modes.innermost) and not said(person):
        mode.leave()
    window.filing.let_go()
    window.context.get(Activities).resume(Activity.CLASS)
    window.context.show_panel("cluster")
    if not window.presenter.showing:
        press(person, "present")
    window.class_plans.show.open(0)
    QApplication.processEvents()


@pytest.mark.usefixtures("one_screen")
class TestOneScreen:
    @pytest.mark.usefixtures("discards_window")
    def test_no_command_is_silent(self, talk: Person, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.setattr(event_search, "MAX_NEW_EVENTS", 100)
        window, silent = talk.window, []
        for command in COMMANDS:
            if command.id == "quit":
                continue
            window.presenter.prompt.hide()
            is_enabled = window.command_actions[command.id].isEnabled()
            before = seen(talk) if is_enabled else None
            window.context.get(CommandFeedback).run(command)
            QApplication.processEvents()
            if dialog := QApplication.activePopupWidget() or QApplication.activeModalWidget():
                dialog.close()
            elif not said(talk):
                if before in (None, seen(talk)):
                    silent.append(command.id)
                return_to_slide(talk)
        assert silent == []

    def test_a_key_without_an_effect_gets_its_reason(self, talk: Person) -> None:
        for key, reason in {
            "Alt+Shift+G": has_server.hint,
            "Ctrl+Shift+G": COVERS_SLIDE.format(TITLES["guides"]),
            "F": NO_CHANGE.format(TITLES["fit"]),
        }.items():
            talk.press(key)
            assert said(talk) == reason

    def test_a_visible_effect_needs_no_words(self, talk: Person) -> None:
        for key in ("1", "Ctrl+6", "Space", "F1"):
            talk.press(key)
            assert said(talk) == "", key

    def test_no_action_reaches_the_run_behind_a_title(self, talk: Person) -> None:
        talk.window.class_plans.show.open(1)
        before = talk.session.cursor
        talk.press("C")
        assert said(talk) == NO_CLUSTER.format(TITLES["request"])
        assert talk.session.cursor == before


def test_the_screen_of_the_teacher_answers_keys_that_it_lacks(talk: Person) -> None:
    console = talk.window.presenter.console
    QTest.keySequence(console, "F8")
    assert said(talk) == ONLY_ON_PROJECTOR.format(TITLES["legend"])
    QTest.keySequence(console, "F2")
    assert offered(console)
