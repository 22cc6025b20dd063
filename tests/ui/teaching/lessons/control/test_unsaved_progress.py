"""Work that is done while the progress file is locked reaches the file later."""

import sqlite3
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest
from pytestqt.qtbot import QtBot

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.progress.review_store import Review
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.ui.shell import main_window
from tests.teaching.lessons.progress.student import NO, TWO_STEPS, Student
from tests.ui.user import Person, open_window

pytestmark = pytest.mark.slow

ALL_ROWS = {"answer": 1, "attempt": 2, "review": 1, "code": 1}


@pytest.fixture(params=["EXCLUSIVE", "IMMEDIATE"])
def lock(tmp_path: Path, request: pytest.FixtureRequest) -> Iterator[sqlite3.Connection]:
    ProgressStore(tmp_path / "progress.sqlite").add_student("Ada")
    with closing(sqlite3.connect(tmp_path / "progress.sqlite")) as base:
        base.execute(f"BEGIN {request.param}")
        yield base


@pytest.fixture
def person(qtbot: QtBot, tmp_path: Path, monkeypatch, lock) -> Iterator[Person]:
    """A student who has finished a task, a question, a round and an exercise during the lock."""
    store = ProgressStore(tmp_path / "progress.sqlite")
    monkeypatch.setattr(main_window, "ProgressStore", lambda: store)
    with open_window(qtbot, Session.of_settings(Settings())) as user:
        student = Student(TWO_STEPS, store)
        student.crash(1)
        student.run.next()
        student.answer(NO)
        store.reviews.add(Review("terms", is_right=True, time_s=1))
        store.evidence.set_code("may_vote", "pass")
        yield user
        lock.rollback()


def rows(base: sqlite3.Connection) -> dict[str, int]:
    return {table: len(base.execute(f"SELECT * FROM {table}").fetchall()) for table in ALL_ROWS}


@pytest.mark.long
def test_work_is_written_without_a_further_action(person, lock, qtbot) -> None:
    lock.rollback()
    qtbot.waitUntil(lambda: rows(lock) == ALL_ROWS, timeout=10_000)


def test_work_is_written_at_closing(person, lock) -> None:
    lock.rollback()
    person.window.close()
    assert rows(lock) == ALL_ROWS


def test_closing_can_wait_for_the_end_of_the_lock(person, lock) -> None:
    person.window.close()
    person.answer("retry")
    lock.rollback()
    person.answer("retry")
    assert (rows(lock), person.window.isVisible()) == (ALL_ROWS, False)


def test_the_window_can_close_during_the_lock(person) -> None:
    person.window.close()
    person.answer("discard")
    assert not person.window.isVisible()
