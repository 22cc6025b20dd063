"""Selecting a state machine, reading from it, and choosing how servers answer reads."""

import pytest
from PySide6.QtCore import QPointF, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.session.selection import PickedMachine
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.staging import Permissions, Staging
from raftviz.core.sim.units import ms
from raftviz.files.startup_document import FIRST_CLUSTER
from raftviz.raft.cluster import Options
from raftviz.ui.stage.logs.marks import box_of
from raftviz.ui.stage.widget import Stage
from tests.ui.user import Person, SharedWindow, selection_buttons

pytestmark = pytest.mark.slow


def click_machine(person: Person, server: int) -> None:
    QApplication.processEvents()
    logs = person.window.context.get(Stage).logs
    middle = box_of(PickedMachine(server), logs.table, logs.grid).at(0.5, 0.5)
    QTest.mouseClick(logs.viewport(), Qt.MouseButton.LeftButton, pos=QPointF(*middle).toPoint())


def marked(person: Person) -> list[str]:
    buttons = person.inspector.read_methods.buttons
    return [method for method, button in buttons.items() if button.isChecked()]


def with_deposed_leader(*, has_clock: bool) -> Session:
    """Return a run in which S1 still acts as the leader, although another leader has sold a seat."""
    session = (Session.of_settings if has_clock else Session.of_whiteboard)(FIRST_CLUSTER)
    timed = "timeout S1", "partition S1 | S2 S3 S4 S5", "request book Ann to S2"
    moves = (
        "elect S1 with S2 S3",
        "elect S2 with S3 S4",
        "request book Ann to S2",
        "copy S2 -> S3 S4",
    )
    for text in timed if has_clock else moves:
        session.dispatch(act_from_text(text, 5, "seats"))
        if has_clock:
            session.advance_to(session.time_us + ms(500))
    return session


@pytest.mark.long
@pytest.mark.parametrize("has_clock", [True, False])
@pytest.mark.parametrize("method", ["local", "index"])
def test_a_deposed_leader_does_harm_only_if_it_answers_at_once(
    shared_window: SharedWindow, method: str, *, has_clock: bool
) -> None:
    person = shared_window.open(with_deposed_leader(has_clock=has_clock))
    person.press("End")
    click_machine(person, 1)
    person.inspector.read_methods.buttons[method].click()
    person.click_offer("read-from")
    person.window.controller.play()
    person.wait(8, frames=32)
    harmed = person.window.context.get(Stage).logs.table.harm.values
    assert (1 in harmed) == (method == "local")


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_whiteboard(FIRST_CLUSTER))


def test_a_click_on_the_values_only_selects(shared_window: SharedWindow) -> None:
    person = shared_window.open(Session.of_whiteboard(Settings(options=Options(reads="local"))))
    click_machine(person, 2)
    assert (person.window.controller.selected, person.state.clients) == (PickedMachine(2), {})


def test_the_keyboard_reaches_a_state_machine_without_its_card(person: Person) -> None:
    person.press("3")
    assert "select-machine" in person.offered()
    selection_buttons(person.window)["select-machine"].setFocus()
    QTest.keyClick(QApplication.focusWidget(), Qt.Key.Key_Return)
    assert person.window.controller.selected == PickedMachine(3)
    assert QApplication.focusWidget().text() == "Read"


def test_a_lease_needs_the_clock(person: Person) -> None:
    click_machine(person, 1)
    lease = person.inspector.read_methods.buttons["lease"]
    assert not lease.isEnabled()
    assert "no clock" in lease.toolTip()


def test_the_choice_can_be_undone_even_after_a_second_click(person: Person) -> None:
    click_machine(person, 1)
    for _ in range(2):
        person.inspector.read_methods.buttons["local"].click()
        assert marked(person) == ["local"]
    person.press("Ctrl+Z")
    assert marked(person) == ["log"]


def test_a_crashed_server_offers_no_read(person: Person) -> None:
    click_machine(person, 1)
    person.press("K")
    assert person.offered() == []


def test_a_challenge_can_forbid_the_choice(person: Person, monkeypatch: pytest.MonkeyPatch) -> None:
    staging = Staging(permissions=Permissions("", frozenset({"option"}), "forbidden"))
    monkeypatch.setattr(person.session.spoilers, "staged", lambda: staging)
    click_machine(person, 1)
    assert person.inspector.read_methods.isHidden()


def test_a_lock_has_no_reads(shared_window: SharedWindow) -> None:
    person = shared_window.open(Session.of_settings(Settings(options=Options(machine="lock"))))
    click_machine(person, 1)
    assert (person.offered(), person.inspector.read_methods.isHidden()) == ([], True)


def test_a_new_whiteboard_sells_seats_to_clients_that_ask(shared_window: SharedWindow) -> None:
    person = shared_window.open(Session.of_settings(Settings()))
    person.window.context.actions["new-whiteboard"].trigger()
    settings = person.session.history.settings
    assert (settings.options.machine, settings.answers_only_asked) == ("seats", True)
