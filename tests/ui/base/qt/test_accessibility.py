"""Tests that the window can be used with a screen reader and with the keyboard alone."""

import subprocess
import sys
from itertools import chain
from pathlib import Path

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtGui import QAccessible, QAccessibleInterface
from PySide6.QtTest import QTest
from PySide6.QtWidgets import (
    QAbstractButton,
    QAbstractItemView,
    QAbstractSlider,
    QAbstractSpinBox,
    QComboBox,
    QLineEdit,
    QMenuBar,
    QScrollBar,
    QTabBar,
    QTableView,
    QTextEdit,
    QToolButton,
    QWidget,
)
from pytestqt.qtbot import QtBot
from shiboken6 import Shiboken

from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Hold, Partition
from raftviz.core.sim.host import Status
from raftviz.core.sim.links.network import HeldFlight
from raftviz.core.sim.units import ms
from raftviz.files.scenario_files import read_scenario
from raftviz.ui.base.qt.accessibility import Thing, install
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.panels.rules.line import LineView
from tests.ui.user import Person, SharedWindow, open_window

NAME, MORE = QAccessible.Text.Name, QAccessible.Text.Description


@pytest.fixture
def session() -> Session:
    session = Session.of_scenario(read_scenario("leader-crashes"))
    session.seek(ms(1290))
    return session


@pytest.fixture
def person(shared_window: SharedWindow, session: Session) -> Person:
    return shared_window.open(session)


def spoken(view: QWidget) -> list[QAccessibleInterface]:
    """Return the objects of a widget as a screen reader receives them."""
    access = QAccessible.queryAccessibleInterface(view)
    assert access is not None
    return [access.child(at) for at in range(access.childCount())]


def thing(person: Person, begins: str) -> QAccessibleInterface:
    found = [
        interface
        for interface in spoken(person.window.canvas)
        if interface.text(NAME).startswith(begins)
    ]
    assert found, [interface.text(NAME) for interface in spoken(person.window.canvas)]
    return found[0]


@pytest.mark.slow
def test_the_description_of_a_server_contains_role_term_and_commit_index(
    person: Person,
) -> None:
    names = [interface.text(NAME) for interface in spoken(person.window.canvas)]
    assert "S4, leader, term 2" in names
    assert "commitIndex 3" in thing(person, "S4").text(MORE)
    assert "S2, crashed, term 1" in names
    assert "3 entries" in thing(person, "S4").text(MORE)


@pytest.mark.slow
def test_messages_and_clients_are_accessible_objects(person: Person) -> None:
    flights = person.state.flights
    names = [interface.text(NAME) for interface in spoken(person.window.canvas)]
    assert len(names) == 5 + len(person.state.clients) + len(flights)
    assert any(name.startswith("AppendEntries from S4 to S2, term 2") for name in names)


def interfaces_of(item: QAccessibleInterface) -> list[str]:
    """Return the names of an object's interfaces. These methods call ``interface_cast`` from C++."""
    names = [name for name in dir(QAccessibleInterface) if name.endswith("Interface")]
    assert "textInterface" in names
    return [name for name in names if getattr(item, name)() is not None]


def test_painted_objects_have_actions_and_no_other_interface(person: Person) -> None:
    person.window.context.show_panel("timeline")
    widgets = person.window.findChildren(QWidget)
    items = {view: spoken(view) for view in widgets if hasattr(view, "accessible_things")}
    for view in (person.window.canvas, person.window.logs, person.window.timeline):
        assert items[view]
    for item in chain(*items.values()):
        assert interfaces_of(item) == ["actionInterface"]
        # PySide has no method for some of these types.
        assert all(item.interface_cast(kind) is not None for kind in QAccessible.InterfaceType)


def test_a_painted_object_has_no_interface_after_an_exception(
    person: Person, qtbot: QtBot, monkeypatch: pytest.MonkeyPatch
) -> None:
    server = thing(person, "S3")
    monkeypatch.delattr(server, "_actions")
    with qtbot.capture_exceptions() as exceptions:
        assert interfaces_of(server) == []
    assert len(exceptions) == 1


def test_the_press_action_selects_a_server(person: Person) -> None:
    interface = thing(person, "S3")
    actions = interface.actionInterface()
    assert actions is not None
    actions.doAction(actions.pressAction())
    assert person.selected_server() == 3
    assert bool(thing(person, "S3").state().selected)


def test_the_accessible_actions_of_a_server_depend_on_its_state(person: Person) -> None:
    actions = thing(person, "S2").actionInterface()
    assert actions is not None
    assert "Restart" in actions.actionNames()
    actions.doAction("Restart")
    assert person.state.hosts[2].status is Status.UP
    again = thing(person, "S2").actionInterface()
    assert again is not None
    assert "Crash" in again.actionNames()


@pytest.mark.slow
def test_an_accessible_action_runs_the_command_of_the_menu(person: Person) -> None:
    person.window.controller.actions.dispatch(Partition(((1, 2), (3, 4, 5))))
    actions = thing(person, "S3").actionInterface()
    assert actions is not None
    actions.doAction("Isolate")

    assert set(person.state.network.groups) == {
        frozenset({1, 2}),
        frozenset({3}),
        frozenset({4, 5}),
    }


@pytest.mark.slow
def test_the_accessible_name_of_a_message_changes_when_it_is_held(person: Person) -> None:
    interface = thing(person, "AppendEntries from S4")
    actions = interface.actionInterface()
    assert actions is not None
    actions.doAction("Hold")
    assert any(isinstance(flight, HeldFlight) for flight in person.state.flights.values())
    assert any(", held" in interface.text(NAME) for interface in spoken(person.window.canvas))
    assert isinstance(
        person.session.history.branches[-1][person.session.count - 1].event.act, Hold
    )  # an act was the last event


@pytest.mark.slow
def test_accessible_objects_are_reused_until_their_server_or_message_disappears(
    person: Person,
) -> None:
    server, message = thing(person, "S3"), thing(person, "AppendEntries from S4")
    person.press("End")
    assert thing(person, "S3") is server
    spoken(person.window.canvas)
    assert server.isValid()
    assert not message.isValid()


@pytest.mark.slow
def test_the_id_of_a_deleted_accessible_object_is_invalid(clone: Path) -> None:
    # Use a separate process: without the fix, Qt reads freed memory.
    script = """
from PySide6.QtGui import QAccessible
from PySide6.QtWidgets import QApplication, QWidget
from shiboken6 import Shiboken
from raftviz.ui.base.qt.accessibility import Thing, install
from raftviz.ui.base.theme.geometry import Box

class View(QWidget):
    shown = ["S1", "S2"]

    def accessible_things(self):
        return [Thing(name, name, Box(0, 0, 0, 0), lambda: None) for name in self.shown]

def ids(view):
    access = QAccessible.queryAccessibleInterface(view)
    return [QAccessible.uniqueId(access.child(at)) for at in range(access.childCount())]

application = QApplication([])
install()
view = View()
stays, goes = ids(view)
view.shown = ["S1"]
assert ids(view) == [stays]
print(QAccessible.accessibleInterface(stays) is None, QAccessible.accessibleInterface(goes))
Shiboken.delete(view)
print(QAccessible.accessibleInterface(stays))
"""
    command = [sys.executable, "-c", script]
    done = subprocess.run(
        command, cwd=clone, capture_output=True, text=True, check=False, timeout=300
    )
    assert done.returncode == 0, done.stderr
    assert done.stdout.splitlines() == ["False None", "None"]


def test_a_widget_stays_readable_if_qt_asks_for_a_second_interface(qtbot: QtBot) -> None:
    class View(QWidget):
        def accessible_things(self) -> list[Thing]:
            return [Thing(1, "S1", Box(0, 0, 0, 0), lambda: None)]

    install()
    view = View()
    first = QAccessible.uniqueId(QAccessible.queryAccessibleInterface(view))
    # PySide adds a slot to the class, so Qt no longer finds the first interface.
    view.windowTitleChanged.connect(view.accessible_things)
    second = QAccessible.uniqueId(QAccessible.queryAccessibleInterface(view))
    counts = [QAccessible.accessibleInterface(key).childCount() for key in (first, second)]
    Shiboken.delete(view)
    assert counts == [1, 1]


def test_accessible_objects_have_the_positions_of_the_painted_servers(person: Person) -> None:
    access = QAccessible.queryAccessibleInterface(person.window.canvas)
    assert access is not None
    place = person.window.canvas.mapToGlobal(person.server_at(5))
    found = access.childAt(place.x(), place.y())
    assert found is not None
    assert found.text(NAME).startswith("S5")
    assert found.rect().contains(place)
    assert access.childAt(*(place + QPoint(0, 5000)).toTuple()) is None


def test_each_accessible_object_has_the_cluster_as_its_parent(person: Person) -> None:
    access = QAccessible.queryAccessibleInterface(person.window.canvas)
    assert access is not None
    for at, child in enumerate(spoken(person.window.canvas)):
        assert access.indexOfChild(child) == at
        parent = child.parent()
        assert parent is not None
        assert parent.text(NAME) == "Cluster"


def test_log_entries_have_accessible_names(person: Person) -> None:
    names = [interface.text(NAME) for interface in spoken(person.window.logs)]
    assert "S3: Entry 2, term 1, x=1" in names
    entry = next(
        interface
        for interface in spoken(person.window.logs)
        if interface.text(NAME).startswith("S2: Entry 3")
    )
    assert "Not committed" in entry.text(MORE)
    assert entry.role() is QAccessible.Role.Cell


_CONTROLS = (
    QAbstractButton,
    QAbstractItemView,
    QAbstractSlider,
    QAbstractSpinBox,
    QComboBox,
    QLineEdit,
    QTextEdit,
)


_OF_QT = (QTabBar, QMenuBar, QTableView)
"""Qt widgets whose buttons have their own keyboard control."""


def nameless(person: Person) -> list[str]:
    """Return the visible controls without a name for screen readers."""
    found = []
    for kind in _CONTROLS:
        for widget in person.window.findChildren(kind):
            is_ours = not widget.objectName().startswith("qt_")  # parts of Qt's own controls
            inside = isinstance(widget.parent(), (QAbstractSpinBox, QComboBox, QAbstractItemView))
            if widget.isVisible() and is_ours and not inside and not isinstance(widget, QScrollBar):
                access = QAccessible.queryAccessibleInterface(widget)
                if not access.text(NAME):
                    found.append(f"{widget} in {widget.parent()}")
    return found


def test_every_visible_control_has_an_accessible_name(person: Person) -> None:
    assert not nameless(person)


def reached_by_down_key(person: Person) -> set[QWidget]:
    """Return the lines of Figure 2 that the Down key reaches from a line where Tab stops."""
    reached = set()
    for line in person.window.findChildren(LineView):
        if line.isVisible() and line.focusPolicy() & Qt.FocusPolicy.TabFocus:
            line.setFocus()
            while (focused := person.window.focusWidget()) not in reached:
                reached.add(focused)
                QTest.keyClick(focused, Qt.Key.Key_Down)
    return reached


def unreachable(person: Person) -> list[str]:
    """Return the visible buttons that neither Tab, the Down key nor a shortcut reaches."""
    found, by_down_key = [], reached_by_down_key(person)
    for button in person.window.findChildren(QAbstractButton):
        if not button.isVisible() or isinstance(button.parent(), _OF_QT):
            continue
        commanded = isinstance(button, QToolButton) and button.defaultAction() is not None
        by_tab = bool(button.focusPolicy() & Qt.FocusPolicy.TabFocus)
        if not (by_tab or commanded or button in by_down_key):
            found.append(f"{button.text()!r} in {button.parent()}")
    return found


@pytest.mark.long
def test_all_controls_in_all_panels_have_names_and_are_reachable_by_keyboard(
    qtbot: QtBot, session: Session
) -> None:
    with open_window(qtbot, session) as person:
        for title in person.window.context.panel_widgets:
            person.window.context.show_panel(title)
            assert not nameless(person), title
            assert not unreachable(person), title
        person.window.lessons.open("a-leader-falls")
        for number in range(6):
            person.window.lessons.steps.go(number)
            assert not nameless(person), number
