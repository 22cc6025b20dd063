"""Tests of the menus: their size, and that the keyboard opens them, whichever widget has the focus."""

import re
from collections import Counter
from collections.abc import Iterator
from itertools import chain
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QAction, QKeySequence
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QMenu

from raftviz.ui.base.qt.menu_keys import _LETTERS, MENUS
from raftviz.ui.home.entrances import ENTRANCES, MORE, TEACH
from raftviz.ui.shell.command_table import COMMANDS
from raftviz.ui.shell.main_window import MainWindow
from tests.ui.user import Person

MOST_ENTRIES = 45

PATH = re.compile(r"(\w+) › (?=([^›]{,60}))")
"""The path of a menu entry in a text, such as *File › Open…*."""


def press(key: Qt.Key, modifiers: Qt.KeyboardModifier = Qt.KeyboardModifier.NoModifier) -> None:
    """Press a key in the focused widget."""
    focused = QApplication.focusWidget()
    assert focused is not None
    QTest.keyClick(focused, key, modifiers)


def opened() -> str:
    """Return the title of the open menu, or an empty text."""
    menu = QApplication.activePopupWidget()
    return menu.title().replace("&", "") if isinstance(menu, QMenu) else ""


@pytest.mark.slow
def test_alt_and_a_letter_open_a_menu(person: Person) -> None:
    press(Qt.Key.Key_F, Qt.KeyboardModifier.AltModifier)
    assert opened() == "File"


@pytest.mark.slow
def test_f10_opens_the_first_menu(person: Person) -> None:
    press(Qt.Key.Key_F10)
    assert opened() == "File"


def test_the_alt_key_moves_the_focus_to_the_menu_bar(person: Person) -> None:
    press(Qt.Key.Key_Alt, Qt.KeyboardModifier.AltModifier)
    press(Qt.Key.Key_Right)
    press(Qt.Key.Key_Down)
    assert opened() == "Edit"


@pytest.mark.slow
def test_a_letter_after_alt_runs_no_command(person: Person) -> None:
    person.press("1")
    press(Qt.Key.Key_Alt, Qt.KeyboardModifier.AltModifier)
    press(Qt.Key.Key_H)
    assert opened() == "Help"
    assert person.session.count == 0


def test_no_command_uses_the_shortcut_of_a_menu() -> None:
    assert len(_LETTERS) == len(MENUS)
    keys = {QKeySequence(key).toString() for command in COMMANDS for key in command.active_keys}
    assert not keys & {f"Alt+{letter}" for letter in _LETTERS}


@pytest.mark.slow
def test_all_menus_fit_a_low_screen_with_large_text(person: Person) -> None:
    person.window.looks.preferences.text_scale = 1.5
    person.window.looks.wear(person.window.theme)
    menus = person.window.findChildren(QMenu)
    assert {
        menu.title(): menu.sizeHint().height() for menu in menus if menu.sizeHint().height() > 720
    } == {}


def entries(window: MainWindow, menu: QMenu) -> Iterator[QAction]:
    """Yield the entries of a menu and its submenus, without the list of recent files."""
    for action in menu.actions():
        if not action.isSeparator():
            yield action
            submenu = action.menu()
            if isinstance(submenu, QMenu) and submenu is not window.recent:
                yield from entries(window, submenu)


@pytest.fixture
def menus(person: Person) -> dict[str, list[QAction]]:
    """Return the entries of each menu."""
    found = {}
    for action in person.window.menu_bar.actions():
        menu = action.menu()
        assert isinstance(menu, QMenu)
        found[action.text().replace("&", "")] = list(entries(person.window, menu))
    return found


@pytest.mark.slow
def test_the_menus_have_at_most_45_entries(menus: dict[str, list[QAction]]) -> None:
    assert sum(map(len, menus.values())) <= MOST_ENTRIES


def test_nothing_is_twice_in_the_menus(menus: dict[str, list[QAction]]) -> None:
    texts = Counter(action.text() for menu in menus.values() for action in menu)
    assert [text for text, count in texts.items() if count > 1] == []


def test_the_group_of_a_command_is_its_menu(menus: dict[str, list[QAction]]) -> None:
    groups = {command.id: command.group for command in COMMANDS}
    for title, menu in menus.items():
        found = {groups.get(action.objectName(), title) for action in menu}
        assert found - {"Time", "Branch"} == {title}


@pytest.mark.long
def test_texts_name_existing_menu_entries(menus: dict[str, list[QAction]], clone: Path) -> None:
    titles = {command.id: command.title for command in COMMANDS}
    folders = ("docs/**/*.md", "lessons/**/*.md", "raftviz/**/*.py", "*.md")
    paths = {
        path
        for folder in folders
        for file in clone.glob(folder)
        for path in PATH.findall(" ".join(file.read_text(encoding="utf-8").split()))
    }
    known = {
        title: tuple(titles.get(a.objectName(), a.text()) for a in menu)
        for title, menu in menus.items()
    }
    known["Home"] = tuple(entrance.title for id_, entrance in ENTRANCES.items() if id_ != MORE)
    known[ENTRANCES[TEACH].title] = (ENTRANCES[MORE].title,)
    for entrance in ENTRANCES.values():
        commands = chain.from_iterable(entrance.sections.values())
        word = entrance.title.split()[-1]
        known[word] = (*known.get(word, ()), *(titles[command] for command in commands))
    paths = {
        path for path in paths if path[0] not in ("Settings", "Preferences")
    }  # System Settings of macOS
    assert paths
    assert [path for path in paths if not path[1].startswith(known.get(path[0], ()))] == []


@pytest.mark.slow
def test_the_menu_cluster_leads_to_seven_servers(
    person: Person, menus: dict[str, list[QAction]]
) -> None:
    menus["Cluster"][0].trigger()
    QApplication.activeModalWidget().presets[7].click()
    assert len(person.state.hosts) == 7


@pytest.mark.slow
def test_the_view_menu_offers_the_dark_theme(person: Person) -> None:
    press(Qt.Key.Key_V, Qt.KeyboardModifier.AltModifier)
    assert person.window.command_actions["theme"] in QApplication.activePopupWidget().actions()
