"""What a teacher does without thinking must work: accept a default, type votes, press a key twice."""

import pytest

from raftviz.core.sim.actions.types import Crash
from tests.ui.teaching.classes.test_class import dialog_of, person, press
from tests.ui.user import Person

pytestmark = pytest.mark.slow

__all__ = ["person"]


@pytest.mark.parametrize("has_leader", [False, True])
def test_the_default_slide_needs_no_majority(person: Person, *, has_leader: bool) -> None:
    leader = person.elect() if has_leader else 0
    for server in [one for one in person.state.hosts if one != leader][:3]:
        person.window.controller.dispatch(Crash(server))
    press(person, "request")
    session, events = person.session, len(person.session.branch)
    press(person, "add-slide")
    dialog_of(person).submit()
    assert person.window.class_plans.plan is not None
    assert len(session.branch) == events
