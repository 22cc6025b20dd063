"""Tests that students can complete the shipped lessons with the keyboard and the mouse."""

import pytest
from PySide6.QtCore import QUrl

from raftviz.core.session.selection import PickedMessage
from raftviz.core.session.session import Session
from raftviz.core.sim.links.network import HeldFlight
from raftviz.core.sim.settings import Settings
from raftviz.raft.messages import AppendEntriesRequest
from raftviz.ui.stage.model.frame import still_frame
from raftviz.ui.stage.ring.frames import cluster_picture
from tests.ui.stage.logs.tables import table_at
from tests.ui.teaching.lessons.student import Student
from tests.ui.user import Person, SharedWindow

pytestmark = pytest.mark.slow


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_settings(Settings()))


def release(person: Person, *, is_heartbeat: bool = False) -> None:
    """Select a held request with or without entries, and release it."""
    held = next(
        flight
        for flight in person.state.flights.values()
        if isinstance(flight, HeldFlight)
        and isinstance(flight.message, AppendEntriesRequest)
        and is_heartbeat is not bool(flight.message.entries)
    )
    person.window.controller.select(PickedMessage(held.id))
    person.window.context.arrangement.open("inspector")  # as after a click
    person.click_offer("hold")


@pytest.mark.long
def test_a_link_in_a_lesson_leads_to_the_mistake(person: Person) -> None:
    Student(person, "off-by-one")
    person.window.lessons.follow_link("variant:no_sessions")
    person.window.panels["glossary"].view.page.anchorClicked.emit(QUrl("variant:no_sessions"))
    assert person.window.panels["rules"].view.changes == ("no_sessions",)


@pytest.mark.long
@pytest.mark.parametrize(
    ("lesson", "step", "keys"),
    [
        ("off-by-one", "why-they-refuse", "2 T"),
        ("off-by-one", "the-fix", "3 K 1 R 3 R"),
        ("election-timer", "when-to-reset-the-election-timer", "3 T T"),
        ("sent-and-stored", "try-to-break-it", "1 K"),
        ("four-servers", "more-than-half", "H"),
    ],
)
def test_a_task_can_be_done_with_these_keys(
    person: Person, lesson: str, step: str, keys: str
) -> None:
    student = Student(person, lesson)
    student.go_to(step)
    student.press(*keys.split())
    if not student.is_done:
        student.wait()
    assert student.is_done


def test_a_held_request_is_released_by_hand(person: Person) -> None:
    student = Student(person, "late-copies")
    student.go_to("try-it-whole")
    release(person)
    student.wait()
    assert student.is_done


def test_only_the_heartbeat_makes_a_server_execute_an_unchecked_entry(person: Person) -> None:
    student = Student(person, "unchecked-entries")
    student.go_to("which-message-is-the-cause")
    release(person, is_heartbeat=True)
    student.wait()
    assert student.is_done


def test_a_link_to_a_step_of_a_split_lesson_opens_this_step(person: Person) -> None:
    person.window.lessons.follow_link("lesson:reads#clocks-that-drift")
    assert Student(person).run.current.step.id == "a-safety-margin"


@pytest.mark.long
def test_the_stage_of_the_first_lesson_shows_no_terms_and_no_indexes(person: Person) -> None:
    Student(person, "why-agree").go_to("three-copies")
    person.press("C")
    while person.state.hosts[2].server.log.last_index < 2:
        person.press("Alt+Shift+Right")
    moment = person.session.moment
    ring = cluster_picture(still_frame(moment), (500.0, 400.0))
    table = table_at(moment, selected=2)
    assert not any(server.face.lines for server in ring.servers)
    assert not any("term" in token.face.words for token in ring.tokens)
    assert not table.has_terms
    assert not any(row.pointers for row in table.rows)
    assert table.focus.checks == ()
