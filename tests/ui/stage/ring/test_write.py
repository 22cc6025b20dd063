"""In free play, one click on *Write* is one booking."""

import pytest
from PySide6.QtWidgets import QApplication

from raftviz.core.explain.findings.receipts import is_rejected
from raftviz.core.explain.pages.waiting_clients import waiting_note
from raftviz.core.offers.clients import NO_RUNNING_SERVER
from raftviz.core.session.session import Session
from raftviz.core.sim.staging import Staging
from raftviz.core.sim.units import ms
from raftviz.files.startup_document import FIRST_CLUSTER
from tests.core.sim.whiteboards import play

pytestmark = pytest.mark.long


def run(person, actions="", time_ms=600):
    session = play(person.session, actions)
    person.window.controller.travel(lambda: session.advance_to(session.time_us + ms(time_ms)))


@pytest.fixture
def person(shared_window):
    person = shared_window.open(Session.of_settings(FIRST_CLUSTER))
    run(person)
    return person


@pytest.fixture
def cut_off(person):
    """Return the user after a write to a leader that is cut off, and after the election of another one."""
    run(person, "partition S1 S2", 0)
    person.click_button("request")
    run(person)
    return person


def test_a_cut_off_leader_gets_the_booking_once(cut_off):
    logs = [host.server.log for host in cut_off.state.hosts.values()]
    assert [sum(bool(entry.command) for entry in log) for log in logs] == [1, 1, 0, 0, 0]


def test_the_caption_says_why_the_passenger_waits(cut_off):
    note = waiting_note(cut_off.session.moment)
    assert note
    assert note in cut_off.window.caption_widget.accessibleDescription()


def test_a_step_without_a_significant_event_says_why_the_passenger_waits(cut_off):
    run(cut_off, "heal", 0)
    before = None
    while before != cut_off.session.cursor:
        before = cut_off.session.cursor
        cut_off.window.controller.step_whole()
    assert cut_off.window.caption_widget.sentence == waiting_note(cut_off.session.moment) != ""


def test_an_old_caption_gives_way_to_the_waiting_passenger(cut_off):
    run(cut_off)
    assert cut_off.window.caption_widget.sentence == waiting_note(cut_off.session.moment) != ""


def test_a_narrow_passenger_names_the_server(cut_off):
    (sign,) = cut_off.window.canvas.picture.clients
    assert "S1" in min(sign.client.statuses, key=len)


def test_with_two_leaders_the_user_chooses(cut_off):
    cut_off.press("C")
    menu = QApplication.activePopupWidget()
    _, older = menu.actions()
    older.trigger()
    menu.close()
    operation = cut_off.state.clients[-2].operation
    assert (operation.asked, operation.waits) == (1, True)


def test_without_a_leader_the_whiteboard_refuses_the_move(shared_window):
    person = shared_window.open(Session.of_whiteboard(FIRST_CLUSTER))
    person.press("C")
    assert ("leader" in person.status, person.state.clients) == (True, {})


def test_without_a_leader_a_running_server_rejects_the_passenger(shared_window):
    person = shared_window.open(play(Session.of_settings(FIRST_CLUSTER), "crash S1"))
    person.press("C")
    run(person)
    client = person.state.clients[-1]
    assert is_rejected(person.session.moment, client)
    assert (client.operation.asked, client.operation.attempts) == (2, 1)


def test_without_a_running_server_the_write_is_refused(person):
    run(person, "; ".join(f"crash S{server}" for server in person.state.hosts))
    person.press("C")
    assert NO_RUNNING_SERVER in person.status


def test_a_passenger_who_can_expect_a_ticket_has_no_button(person):
    person.press("C")
    run(person, time_ms=20)
    assert [sign.offers_retry for sign in person.window.canvas.picture.clients] == [False]


@pytest.mark.parametrize("staging", [Staging(is_lesson=True), Staging(is_slide=True)])
def test_in_lessons_and_on_slides_the_client_searches(person, staging):
    person.session.spoilers.staged = lambda: staging
    person.press("C")
    assert person.state.clients[-1].retries
