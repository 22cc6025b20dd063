"""Tests of the search in the list of keyboard shortcuts."""

from collections.abc import Iterator

import pytest
from PySide6.QtTest import QTest

from raftviz.ui.shell.command_search import ShortcutsDialog
from raftviz.ui.shell.command_table import COMMANDS
from tests.ui.user import Person

pytestmark = pytest.mark.slow


@pytest.fixture
def shortcuts(person: Person) -> Iterator[ShortcutsDialog]:
    person.press("F1")
    (dialog,) = person.window.findChildren(ShortcutsDialog)
    yield dialog
    dialog.close()


def shown_groups(shortcuts: ShortcutsDialog) -> list[str]:
    return [group for group, heading in shortcuts._headings.items() if heading.isVisible()]


def test_all_commands_are_listed_by_group(shortcuts: ShortcutsDialog) -> None:
    assert set(shortcuts.shown) == set(COMMANDS)
    assert set(shown_groups(shortcuts)) == {command.group for command in COMMANDS}


def test_a_search_shows_only_matching_commands_and_their_groups(shortcuts: ShortcutsDialog) -> None:
    QTest.keyClicks(shortcuts.search, "ctrl+shift+z")
    assert [command.id for command in shortcuts.shown] == ["redo"]
    assert shown_groups(shortcuts) == ["Edit"]
