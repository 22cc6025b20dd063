"""Opening a slide on the full screen, when the changes to the open run can't be copied automatically."""

import pytest

from raftviz.core.sim.actions.types import Crash
from tests.ui.teaching.slides.class_window import begin, person

__all__ = ["person"]

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("full_disk")]


@pytest.fixture
def full_disk(person, monkeypatch):
    monkeypatch.setattr(person.window, "isFullScreen", lambda: True)
    monkeypatch.setattr(person.window.filing.autosave, "save_now", lambda: False)


def test_the_teachers_own_run_is_not_discarded_without_a_question(person):
    person.window.controller.actions.dispatch(Crash(1))
    begin(person)
    assert person.is_asked()
    person.answer("discard")


def test_actions_on_a_slide_cause_no_question(person):
    show = begin(person)
    person.window.controller.actions.dispatch(Crash(1))
    show.open(1)
    assert (person.is_asked(), show.number) == (False, 1)
