"""No closed panel, dialog or popup keeps the servers of an earlier run."""

import sys

import pytest
from PySide6.QtWidgets import QApplication, QDialog, QWidget

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from tests.ui.user import Person

pytestmark = pytest.mark.long

POPUPS = (
    "type-request", "request-to", "load", "partition", "act", "go-to", "until", "bookmark",
    "describe-branch", "cluster-size", "server-variants", "futures", "compare", "analyze", "palette", "share",
    "export-dialog", "new", "spotlight", "legend", "present",
)  # fmt: skip
"""The commands that open a popup, a dialog or a mode about the open run."""

LOOKS = ("theme-dark", "larger")


@pytest.fixture
def errors(monkeypatch: pytest.MonkeyPatch) -> list[BaseException]:
    """Collect the exceptions in slots and event handlers."""
    found: list[BaseException] = []
    monkeypatch.setattr(sys, "excepthook", lambda _kind, error, _trace: found.append(error))
    return found


def run(user: Person, *commands: str) -> None:
    for command in commands:
        user.window.update_actions()
        action = user.window.command_actions[command]
        assert action.isEnabled(), command
        action.trigger()
        QApplication.processEvents()


def select_last_server(user: Person) -> None:
    if user.selected_server() != 5:
        run(user, "select-5")


def open_smaller_cluster_and_change_the_looks(user: Person) -> None:
    window = user.window
    window.controller.open(Session.of_settings(Settings(servers=3)))
    run(user, *LOOKS)
    window.resize(window.width() - 1, window.height())
    user.elect()
    for widget in window.findChildren(QWidget):
        if not widget.isVisible() and type(widget).__module__.startswith("raftviz"):
            widget.grab()  # A hidden widget paints only if it is asked for a picture.


@pytest.mark.parametrize("command", POPUPS)
def test_a_closed_popup_or_dialog_forgets_the_servers(
    person: Person, errors: list[BaseException], command: str
) -> None:
    """Each popup has its own test, because Qt lays out a hidden widget only at the first change."""
    person.elect()
    run(person, "open-branch", "step")
    select_last_server(person)
    run(person, command)
    for dialog in person.window.findChildren(QDialog):
        dialog.close()
    person.return_to_window()
    person.press("Esc")
    open_smaller_cluster_and_change_the_looks(person)
    assert errors == []


@pytest.mark.parametrize("mode", [(), ("whiteboard",)], ids=["clock", "whiteboard"])
def test_closed_panels_forget_the_servers(
    person_with_own_window: Person, errors: list[BaseException], mode: tuple[str, ...]
) -> None:
    user = person_with_own_window
    context = user.window.context
    user.elect()
    run(user, *mode)
    for name in context.panel_widgets:
        select_last_server(user)
        context.show_panel(name)
        QApplication.processEvents()
        context.hide_panel(name)
    open_smaller_cluster_and_change_the_looks(user)
    for name in context.panel_widgets:
        context.show_panel(name)
        QApplication.processEvents()
    assert errors == []
