"""A slide begins at the moment at which the teacher added it, also in logs."""

import json
from pathlib import Path

import pytest

from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Crash
from raftviz.teaching.lessons.slides.class_plan import read_plan
from tests.ui.teaching.classes.test_class import dialog_of, person, press
from tests.ui.user import Person

pytestmark = pytest.mark.slow

__all__ = ["person"]

LINES = (
    (0, 1, "became follower at term 1"),
    (0, 2, "became follower at term 1"),
    (0, 3, "became follower at term 1"),
    (2, 1, "became candidate at term 2"),
    (3, 1, "became leader at term 2"),
    (30, 1, "became follower at term 3"),
    (30, 2, "became candidate at term 3"),
    (30, 3, "became follower at term 3"),
    (31, 2, "became leader at term 3"),
    (50, 2, "became follower at term 4"),
)


@pytest.fixture
def logs(person: Person, tmp_path: Path) -> Session:
    for second, server, words in LINES:
        line = {"level": "info", "ts": f"2026-03-04T10:00:{second:02}.000000Z", "logger": "raft"}
        with (tmp_path / f"n{server}.log").open("a") as file:
            line["msg"] = f"{f'a{server}' * 8} {words}"
            print(json.dumps(line, separators=(",", ":")), file=file)
    person.window.opener.open_paths(sorted(map(str, tmp_path.glob("*.log"))))
    assert person.session.branch.time_at(len(LINES)) == 50_000_000
    return person.session


def shown(person: Person) -> object:
    servers = [host.server for host in person.state.hosts.values()]
    return person.session.time_us, [(type(server.role), server.current_term) for server in servers]


def add_and_open(person: Person) -> None:
    before = person.session
    press(person, "add-slide")
    dialog_of(person).submit()
    person.window.filing.let_go()
    person.window.class_plans.show.open(0)
    assert person.session is not before


@pytest.mark.parametrize("count", [0, 4, 6, 7, 9, 10])
def test_a_slide_begins_after_the_same_event(person: Person, logs: Session, count: int) -> None:
    logs.seek_event(count - 1)
    before = shown(person)
    add_and_open(person)
    assert shown(person) == before


def test_a_slide_begins_in_a_long_silence(person: Person, logs: Session) -> None:
    logs.seek(10_000_000)
    before = shown(person)
    add_and_open(person)
    assert shown(person) == before


def test_a_slide_ends_at_the_next_leader_of_the_logs(person: Person, logs: Session) -> None:
    logs.seek_event(6)
    add_and_open(person)
    assert person.window.class_plans.show.shown.stops[-1].cursor.time_us == 31_000_000


def test_a_time_before_the_recording_counts_from_its_start(person: Person, logs: Session) -> None:
    logs.seek(30_500_000)
    add_and_open(person)
    plans = person.window.class_plans
    text = plans.plan.text.replace("30500ms", "200ms").replace("term > 0", "term > 2")
    plans.change(read_plan(text.encode()).slides, 0)
    plans.show.open(0)
    assert person.session.time_us == person.session.branch.begins_us + 200_000 > 200_000


def test_a_slide_begins_between_simultaneous_actions(person: Person) -> None:
    person.elect()
    for server in (1, 2):
        person.window.controller.dispatch(Crash(server))
    person.session.step_back()
    add_and_open(person)
    assert [person.state.hosts[server].is_up for server in (1, 2)] == [False, True]
