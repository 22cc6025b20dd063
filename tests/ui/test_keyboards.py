"""Uses the window with the key events of macOS, and of German and French keyboards.

The events for X11 are those that Qt delivers with these layouts. All others are assumed.
"""

from string import ascii_uppercase, digits

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QKeySequence
from PySide6.QtTest import QSignalSpy, QTest
from PySide6.QtWidgets import QApplication, QLineEdit, QListWidget

from raftviz.system.platforms import keyboard
from raftviz.ui.base.qt.key_events import ALTGR_SYMBOLS
from raftviz.ui.base.session.command_type import obstacle_of
from raftviz.ui.shell.command_table import COMMANDS
from raftviz.ui.shell.presenter.talk_keys import RUNNING
from raftviz.ui.stage.playback.time_slider import TimeSlider
from tests.ui.teaching.slides.class_window import begin, one_screen, person
from tests.ui.user import Person, SharedWindow, quiet_session

pytestmark = pytest.mark.slow

__all__ = ["one_screen", "person"]

Key, Modifier = Qt.Key, Qt.KeyboardModifier
ARROWS = (Key.Key_Left, Key.Key_Right, Key.Key_Up, Key.Key_Down)
BRACKETS = {
    "linux": (Key.Key_BracketLeft, Modifier.GroupSwitchModifier),
    "windows": (Key.Key_BracketLeft, Modifier.ControlModifier | Modifier.AltModifier),
    "macos": (Key.Key_5, Modifier.AltModifier),
}
"""How each system reports the “[” of a German keyboard."""


def send(key: Qt.Key, modifiers: Qt.KeyboardModifier, text: str = "") -> None:
    QApplication.processEvents()
    focus = QApplication.focusWidget() or QApplication.activeWindow()
    QTest.sendKeyEvent(QTest.KeyAction.Click, focus, key, text, modifiers)
    QApplication.processEvents()


def press_on_mac(person: Person, written: str) -> None:
    """After a rest, press the key that the guides show on macOS."""
    person.clock.now_s += 2
    pressed = QKeySequence(*keyboard.shown_keys([written]))[0]
    keypad = Modifier.KeypadModifier if pressed.key() in ARROWS else Modifier.NoModifier
    send(pressed.key(), pressed.keyboardModifiers() | keypad)


@pytest.fixture
def macos(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(keyboard, "SYSTEM", "macos")


@pytest.fixture
def user(shared_window: SharedWindow) -> Person:
    return shared_window.open(quiet_session())


def test_german_and_french_keyboards_can_type_each_shortcut() -> None:
    without_altgr = ascii_uppercase + digits + "!\"$%&'()*+,-./:;<=>?_"
    for key in {key for command in COMMANDS for key in command.keys} - ALTGR_SYMBOLS:
        assert key[-1].upper() in without_altgr, key


@pytest.mark.parametrize("system", BRACKETS)
@pytest.mark.parametrize("kind", [QListWidget, QLineEdit])
def test_a_symbol_with_altgr_runs_its_command_except_in_a_text_field(
    user: Person, monkeypatch: pytest.MonkeyPatch, system: str, kind: type
) -> None:
    monkeypatch.setattr(keyboard, "SYSTEM", system)
    slower, widget = QSignalSpy(user.window.context.actions["slower"].triggered), kind(user.window)
    widget.show()
    widget.setFocus()
    send(*BRACKETS[system], "[")
    widget.deleteLater()
    expected = (0, "[") if kind is QLineEdit else (1, None)
    assert (slower.count(), widget.property("text")) == expected


def test_a_disabled_command_says_why_if_its_symbol_needs_shift(user: Person) -> None:
    send(Key.Key_Slash, Modifier.ShiftModifier, "/")
    assert obstacle_of(user.window.context.actions["what-if"]) in user.status != ""


@pytest.mark.usefixtures("macos")
def test_on_macos_a_slider_with_the_focus_keeps_the_arrows(user: Person) -> None:
    (command,) = (command for command in COMMANDS if "Left" in command.keys)
    steps = QSignalSpy(user.window.context.actions[command.id].triggered)
    before = user.session.time_us
    user.window.play_bar.findChild(TimeSlider).setFocus()
    press_on_mac(user, "Left")
    assert (steps.count(), user.session.time_us < before) == (0, True)


@pytest.mark.long
@pytest.mark.usefixtures("macos", "one_screen")
def test_on_macos_the_keys_of_the_guide_give_a_talk(person: Person) -> None:
    show, presenter = begin(person), person.window.presenter
    show.open(1)
    press_on_mac(person, "Shift+F5")
    assert (presenter.showing, show.number) == (True, 1)
    press_on_mac(person, "F5")
    assert presenter.prompt.text == RUNNING
    for key in ("Home", "B", "PgDown"):
        press_on_mac(person, key)
    assert (presenter.blank.isVisible(), show.number) == (False, 0)
    for key in ("Esc", "Esc"):
        person.press(key)
    person.return_to_window()
    show.open(1)
    press_on_mac(person, "F5")
    assert (presenter.showing, show.number) == (True, 0)
