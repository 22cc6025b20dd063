"""Tests that the command palette finds and runs commands."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest

from raftviz.ui.base.session.command_type import always
from raftviz.ui.shell.command_table import COMMANDS
from raftviz.ui.shell.palette.dialog import CommandPalette
from tests.ui.shell.palette_rows import rows
from tests.ui.user import Person

TITLES = {command.id: command.title for command in COMMANDS}


def palette(person: Person, typed: str = "") -> CommandPalette:
    person.press("Ctrl+P")
    opened = person.window.findChildren(CommandPalette)[-1]
    QTest.keyClicks(opened.line, typed)
    return opened


def selected(opened: CommandPalette) -> str:
    return "" if opened.current is None else opened.current.title


@pytest.mark.slow
def test_enter_runs_the_selected_command(person: Person) -> None:
    opened = palette(person, TITLES["step"])
    QTest.keyClick(opened.line, Qt.Key.Key_Return)
    assert person.session.count == 1
    assert not opened.isVisible()


@pytest.mark.slow
def test_a_click_runs_a_command(person: Person) -> None:
    opened = palette(person, TITLES["step"])
    place = opened.rows.visualItemRect(rows(opened)[0]).center()
    QTest.mouseClick(opened.rows.viewport(), Qt.MouseButton.LeftButton, pos=place)
    assert person.session.count == 1


@pytest.mark.slow
def test_arrow_keys_wrap_around_the_list(person: Person) -> None:
    opened = palette(person, "event")
    first = selected(opened)
    QTest.keyClick(opened.line, Qt.Key.Key_Up)
    assert opened.current == opened.results[-1]
    QTest.keyClick(opened.line, Qt.Key.Key_Down)
    assert selected(opened) == first
    opened.close()


@pytest.mark.slow
def test_a_command_that_cannot_run_is_left_out(person: Person) -> None:
    opened = palette(person, TITLES["restart"])
    assert TITLES["restart"] not in [row.text(0) for row in rows(opened)]
    opened.close()


def test_every_command_that_cannot_always_run_says_what_is_missing() -> None:
    conditional = [command for command in COMMANDS if command.can is not always]
    assert [command.id for command in conditional if not command.hint] == []


@pytest.mark.slow
def test_commands_that_were_run_last_come_first(person: Person) -> None:
    for command in ("step-back", "step"):
        QTest.keyClick(palette(person, TITLES[command]).line, Qt.Key.Key_Return)
    opened = palette(person)
    titles = [row.text(0) for row in rows(opened)[:2]]
    assert titles == [TITLES["step"], TITLES["step-back"]]
    opened.close()


@pytest.mark.long
def test_enter_does_nothing_if_no_command_matches(person: Person) -> None:
    opened = palette(person, "qqqq")
    assert rows(opened) == []
    QTest.keyClick(opened.line, Qt.Key.Key_Return)
    assert opened.isVisible()
    opened.close()
