"""What a teacher's own lesson and plan of edition 16 point at is still there, however the stage is drawn.

``pointers.json`` has the owners of what each link outlined: the band of committed entries, a ticket, a card's text and
a state machine. A server's things must stay that server's. The band and the ticket can move, but must be outlined.
"""

import pytest

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.model.panel_names import panel_id
from raftviz.teaching.lessons.model.pointers import read_pointer
from tests.compat.stored_editions import stored, unpacked
from tests.compat.stored_outlines import CLUSTER, outlined_owners
from tests.ui.conftest import shared_window
from tests.ui.user import Person

__all__ = ["shared_window"]  # a fixture

pytestmark = pytest.mark.slow

EDITION = 16
LAYOUT_ROUNDS = 3


@pytest.fixture
def person(shared_window):
    yield shared_window.open(Session.of_settings(Settings()))
    shared_window.end_class()


@pytest.fixture
def show(person: Person, qtbot, qapp, tmp_path_factory):
    """Show a step of the lesson or a slide of the plan. In both, 0 is about the stage and 1 about *Trace*."""
    folder, window = unpacked(EDITION, "plans", tmp_path_factory), person.window

    def show(kind: str, number: int) -> None:
        if kind == "lesson":
            window.lessons.active.start(LessonText.read(folder / "my-lesson.md"), number)
        else:
            window.class_plans.open(str(folder / "my-class.plan.md"))
            slides = window.class_plans.show
            slides.open(number + 1)  # A story comes first.
            qtbot.waitUntil(lambda: slides.number == number + 1 and slides.is_visible)
        for _ in range(LAYOUT_ROUNDS):
            qapp.processEvents()

    return show


@pytest.mark.parametrize("kind", ["lesson", "slide"])
def test_each_pointer_outlines_its_thing(person, show, kind):
    show(kind, 0)
    for link, expected in stored(EDITION, "pointers")[kind].items():
        owners = outlined_owners(read_pointer(link, 3), person.window.stage)
        if expected == [CLUSTER]:
            assert owners, link
        else:
            assert [owner.removeprefix("whole ") for owner in owners] == expected, link


@pytest.mark.parametrize("kind", ["lesson", "slide"])
def test_the_trace_or_its_successor_opens(person, show, kind):
    show(kind, 1)
    assert panel_id("trace") in person.open_panels()


@pytest.mark.parametrize("panel", ["trace", "figure 2"])
def test_a_link_opens_its_panel_or_the_successor(person, show, panel):
    show("lesson", 0)
    before = person.open_panels()
    person.window.lessons.follow_link(f"view:{panel}")
    assert panel_id(panel) in person.open_panels() - before
