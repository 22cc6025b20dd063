"""The bug of the week in the window: the command, the list of lessons and the progress."""

import re
from datetime import date
from pathlib import Path

import pytest
from PySide6.QtWidgets import QPushButton

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.model import weekly_bug
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.ui.teaching.lessons.cards.against_raft_cards import AGAINST_RAFT
from tests.ui.teaching.lessons.lesson_panel import click, panel
from tests.ui.user import Person, SharedWindow

pytestmark = pytest.mark.slow


@pytest.fixture
def person(shared_window: SharedWindow, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Person:
    monkeypatch.setattr(weekly_bug, "today", lambda: date(2027, 2, 3))
    user = shared_window.open(Session.of_settings(Settings(seed=4)))
    user.window.lessons.progress.store = ProgressStore(tmp_path / "progress.sqlite")
    return user


def button(person: Person, name: str) -> QPushButton:
    return person.home("tests")[name]


def test_the_command_opens_this_week_and_hides_the_bug(person: Person) -> None:
    person.window.context.actions["weekly-bug"].trigger()
    run = person.window.lessons.run
    assert run is not None
    assert run.lesson.name == "bug-of-the-week-2027-05"
    assert run.session.history.hidden_variants == {run.lesson.hidden_variant}


def test_the_list_shows_the_progress_of_the_current_week(
    person: Person, monkeypatch: pytest.MonkeyPatch
) -> None:
    lessons, name = person.window.lessons, "bug-of-the-week-2027-05"
    button(person, name).click()
    assert lessons.run is not None
    for step in lessons.run.lesson.steps:
        lessons.progress.store.step_done(name, step.id)
    lessons.close()
    finished = button(person, name).accessibleDescription()
    assert not re.search(r"\d", finished)  # No steps and no minutes are left.
    monkeypatch.setattr(weekly_bug, "today", lambda: date(2027, 2, 8))
    following = button(person, "bug-of-the-week-2027-06")
    assert re.findall(r"\d+", following.accessibleDescription()) == ["10"]


@pytest.mark.long
@pytest.mark.parametrize("week", range(1, len(weekly_bug.hunt_files()) + 1))
def test_the_comparison_shows_an_effect_of_each_bug(person: Person, week: int) -> None:
    lessons = person.window.lessons
    assert lessons.open(f"bug-of-the-week-2027-{week}")
    lessons.steps.begin_at(4)
    click(panel(person).findChild(QPushButton, AGAINST_RAFT))
    assert lessons.side_trips.player.story.turning_texts
