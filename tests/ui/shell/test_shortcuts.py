"""Tests that the shortcuts work on each system, and that all texts show them as the system does."""

import ast
import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtGui import QAction, QKeySequence
from PySide6.QtWidgets import QLabel, QMainWindow, QMenu
from pytestqt.qtbot import QtBot

import raftviz
from raftviz.resources import docs_path
from raftviz.system.platforms import keyboard
from raftviz.system.platforms.keyboard import SHORTCUT_IN_TEXT, native_keys
from raftviz.teaching.lessons.library.catalog import shipped_folder
from raftviz.ui.base.qt.menu_keys import MENUS
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.base.widgets.markdown import rich_text
from raftviz.ui.shell.command_actions import create_actions
from raftviz.ui.shell.command_search import matches_shortcut
from raftviz.ui.shell.command_table import COMMANDS
from tests.ui.user import Person

NEEDS_FN = r"(.*\+)?(F\d+|PgUp|PgDown|Home|End|Delete|Insert)"
TAKEN = {
    "linux": [r"(Ctrl|Alt)\+F\d+", r"Ctrl\+Alt\+([ADKLRTX]|Left|Right|Up|Down)", r".*Meta.*"],
    "windows": [
        r".*Ctrl\+Alt.*",  # AltGr
        r"Alt\+(F4|Space|Tab|Esc)|Ctrl\+(Shift\+)?Esc|.*Meta.*",
    ],
    "macos": [
        NEEDS_FN,
        r"Alt\+(Shift\+)?.",  # types a character
        r"Ctrl\+([HMQW`.]|Tab)|.*(Ctrl|Meta)\+.*Space",
        r"Ctrl\+Alt\+([DHMW8=-]|Esc)|Ctrl\+(Alt\+)?Shift\+[Q3-6/`]",
        r"Meta\+Ctrl\+[DFQ]|Meta\+Ctrl\+Shift\+[3-6]|Meta\+(Shift\+)?(\d|Left|Right|Up|Down)",
    ],
}
"""The shortcuts that do not reach a program on each system. The list for macOS follows Apple's guidelines."""


@pytest.fixture(params=TAKEN)
def system(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> str:
    monkeypatch.setattr(keyboard, "SYSTEM", request.param)
    return str(request.param)


@pytest.fixture
def macos(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(keyboard, "SYSTEM", "macos")


@pytest.fixture
def window(qtbot: QtBot) -> QMainWindow:
    window = QMainWindow()
    qtbot.addWidget(window)
    return window


def test_every_command_with_a_shortcut_shows_one(system: str) -> None:
    hidden = [command.id for command in COMMANDS if command.keys and not command.shown_keys]
    assert hidden == [], system


def test_only_these_commands_have_no_shortcut() -> None:
    assert {command.id for command in COMMANDS if not command.keys} == {
        *("home-page", "cluster-size", "export-dialog", "read-from", "take-over", "exam"),
        *("ask-again", "try-a-setting", "copy-diagram", "save-diagram", "enlarge-diagram"),
        *("lesson-start-again", "lesson-tools", "my-lessons", "new-whiteboard"),
        *("analyze", "answers", "select-machine", "cut-link", "restore-link", "sites"),
        *("add-server", "change-members", "finish-apply", "play-from-start", "copy-for-tutor"),
        *("compact", "fill-disk", "fail-write", "duplicate", "hold", "delay", "repeat-later"),
        *("new-demo", "compare-outcomes", "crash-a-site", "move-a-server"),
        *("settle", "new-chapter", "edit-chapters"),
    }


def test_all_shown_shortcuts_work_on_the_system(system: str) -> None:
    taken = [
        key
        for command in COMMANDS
        for key in command.shown_keys
        if re.fullmatch("|".join(TAKEN[system]), QKeySequence(key).toString())
        or re.fullmatch("|".join(TAKEN[system]), key)
    ]
    assert taken == (["Ctrl+Q"] if system == "macos" else [])  # Quit has the shortcut of macOS.


def test_shortcuts_are_valid_and_do_not_collide(system: str) -> None:
    keys = [QKeySequence(key) for command in COMMANDS for key in command.active_keys]
    keys += [QKeySequence(f"Alt+{title.partition('&')[2][0]}") for title in MENUS.values()]
    assert all(key.toString() for key in keys), system
    assert [key.toString() for key in keys if keys.count(key) > 1] == []


def test_menus_show_the_working_shortcut_and_keep_the_others(
    system: str, window: QMainWindow
) -> None:
    actions = create_actions(window)
    for command in COMMANDS:
        keys = actions[command.id].shortcuts()
        assert keys[:1] == [QKeySequence(key) for key in command.shown_keys[:1]], system
        assert all(QKeySequence(key) in keys for key in command.keys)


def test_only_three_commands_move_to_the_application_menu(window: QMainWindow) -> None:
    roles = {name: action.menuRole() for name, action in create_actions(window).items()}
    assert {name: role for name, role in roles.items() if role != QAction.MenuRole.NoRole} == {
        "settings": QAction.MenuRole.PreferencesRole,
        "about": QAction.MenuRole.AboutRole,
        "quit": QAction.MenuRole.QuitRole,
    }


def test_tooltips_show_the_keys_of_the_system(system: str, window: QMainWindow) -> None:
    shown = "⌘Z" if system == "macos" else "Ctrl+Z"
    assert shown in create_actions(window)["undo"].toolTip()


@pytest.mark.slow
def test_a_popup_replaces_the_menu_bar_of_macos(
    person: Person, monkeypatch: pytest.MonkeyPatch
) -> None:
    bar = person.window.menu_bar
    monkeypatch.setattr(bar, "isNativeMenuBar", lambda: True)
    bar.open_first()
    (popup,) = [menu for menu in person.window.findChildren(QMenu) if menu.isVisible()]
    assert popup.actions() == bar.actions()
    popup.close()


@pytest.mark.usefixtures("macos")
@pytest.mark.parametrize(
    ("written", "shown"),
    [
        ("Press Ctrl+Shift+Z.", "Press ⇧⌘Z."),
        ("Ctrl++, Ctrl+- or Ctrl+,", "⌘+, ⌘- or ⌘,"),
        ("Ctrl+click, or hold Shift", "⌘-click, or hold ⇧"),
        ("Back   Alt+Left", "Back   ⌥←"),
        ("Present   F11", "Present   ⇧⌘↩"),
        ("press End or Page Down", "press ⇧⌘→ or ⇧↓"),
        ("Stop the server with Ctrl+C", "Stop the server with ⌃C"),
        ("End the poll. F1 is a follower.", "End the poll. F1 is a follower."),
    ],
)
def test_texts_on_macos(written: str, shown: str) -> None:
    assert native_keys(written) == shown


def test_texts_on_windows_avoid_altgr(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(keyboard, "SYSTEM", "windows")
    assert native_keys("Ctrl+Alt+N or Ctrl+P") == "Ctrl+Shift+J or Ctrl+P"


@pytest.mark.usefixtures("macos")
def test_the_list_of_shortcuts_finds_symbols() -> None:
    assert [command.id for command in COMMANDS if matches_shortcut("⇧⌘z", command)] == ["redo"]


@pytest.mark.usefixtures("macos")
@pytest.mark.usefixtures("shipped")
def test_lessons_and_guides_show_the_keys_of_macos() -> None:
    for path in [*shipped_folder().rglob("*.md"), *docs_path().glob("*.md")]:
        lines = path.read_text("utf-8").splitlines()
        for line in filter(re.compile("Ctrl|Alt|Shift|Pg|`F").search, lines):
            html = rich_text(line.strip("` ") if line.startswith("```") else line, LIGHT, {})
            assert not re.search(r"\b(Ctrl|Alt|Shift|PgUp|PgDown|F\d+)\b", html), path.name


@pytest.mark.slow
@pytest.mark.usefixtures("macos")
def test_the_hints_of_a_lesson_show_the_keys_of_macos(person_with_own_window: Person) -> None:
    person = person_with_own_window  # A shared window would keep these keys in its tooltips.
    person.window.lessons.open(
        str(shipped_folder() / "further" / "changing-members-and-leaders.md")
    )
    person.window.lessons.steps.go(6)
    person.window.lessons.tasks.open_hint()
    person.window.lessons.tasks.open_hint()
    texts = " ".join(label.text() for label in person.window.findChildren(QLabel))
    assert "⇧U" in texts
    assert "Shift+U" not in texts


def unconverted(node: ast.AST) -> Iterator[ast.Constant]:
    """Yield the texts that name a shortcut and are no arguments of ``native_keys``."""
    if isinstance(node, ast.Constant):
        if isinstance(node.value, str) and SHORTCUT_IN_TEXT.search(node.value):
            yield node
        return
    is_docstring = isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant)
    is_converted = isinstance(node, ast.Call) and getattr(node.func, "id", "") == "native_keys"
    if not is_docstring and not is_converted:
        for child in ast.iter_child_nodes(node):
            yield from unconverted(child)


@pytest.mark.long
def test_no_text_of_the_window_bypasses_the_conversion() -> None:
    package, found = Path(raftviz.__file__).parent, []
    for path in package.rglob("*.py"):
        source = path.read_text("utf-8")
        is_for_terminal = path.relative_to(package).parts[0] in ("cli", "system", "bootstrap.py")
        if not is_for_terminal and SHORTCUT_IN_TEXT.search(source):
            is_table = path.name.endswith(("commands.py", "command_table.py"))
            found += [
                f"{path.name}:{text.lineno}"
                for text in unconverted(ast.parse(source))
                if not is_table or " " in str(text.value)
            ]
    assert found == []
