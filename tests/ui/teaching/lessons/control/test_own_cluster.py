"""A student opens lessons, and returns to the cluster from before."""

from pathlib import Path

import pytest

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.ui.base.activities import (
    Activity,
)
from raftviz.ui.base.files.autosave import AutosaveController
from raftviz.ui.teaching.lessons.column.panel import LessonPanel
from tests.ui.user import Person, SharedWindow

pytestmark = pytest.mark.slow


@pytest.fixture
def person(shared_window: SharedWindow, tmp_path: Path) -> Person:
    """A person who has crashed S2 in a cluster, and then opened two lessons."""
    person = shared_window.open(Session.of_settings(Settings(seed=4)))
    window = person.window
    window.filing.autosave = AutosaveController(
        window.context, window.filing, window.opener, tmp_path / "copies"
    )
    person.press("2")
    person.press("K")
    window.lessons.ask_to_open("why-agree")
    window.lessons.ask_to_open("a-leader-falls")
    return person


def panel(person: Person) -> LessonPanel:
    view = person.window.panels["lessons"].view
    assert isinstance(view, LessonPanel)
    return view


def test_one_click_leads_back_to_the_cluster(person: Person) -> None:
    person.window.lessons.close()
    panel(person).leave.click()
    assert not person.state.hosts[2].is_up
    assert person.window.isWindowModified()
    assert not panel(person).leave.isVisible()


def test_the_cluster_keeps_a_single_copy(person: Person, tmp_path: Path) -> None:
    panel(person).leave.click()
    assert len([*tmp_path.glob("copies/*/session.raft")]) == 1
    assert person.window.lessons.run is None


def test_the_link_appears_at_the_end_of_a_lesson(person: Person) -> None:
    assert not panel(person).leave.isVisible()
    run = person.window.lessons.run
    assert run is not None
    person.window.lessons.steps.go(len(run.lesson.steps) - 1)
    person.window.lessons.steps.show_me()
    while not run.is_finished:
        person.wait(1)
        if run.current.question is not None:
            person.window.lessons.steps.answer(run.current.question.answer)
    assert panel(person).leave.isVisible()


def test_an_untouched_cluster_gets_no_link(shared_window: SharedWindow) -> None:
    window = shared_window.open(Session.of_settings(Settings())).window
    window.lessons.open("why-agree")
    assert not window.activities.can_resume(Activity.RUN)
