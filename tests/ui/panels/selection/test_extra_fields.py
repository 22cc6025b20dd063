"""Wherever a message's fields are listed, those that Figure 2 doesn't have are marked."""

import pytest

from raftviz.core.reference.rulebook.differences import EXTRA_MARK
from raftviz.core.session.selection import PickedMessage
from raftviz.core.session.session import Session
from raftviz.core.sim.history import Moment
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.settings import Settings
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse
from raftviz.ui.panels.selection.inspection import EXTRA_FOOTNOTE
from raftviz.ui.panels.selection.model import inspect
from raftviz.ui.teaching.lessons.handouts.handout_blocks import message_contents
from raftviz.ui.teaching.slides.what_if.message_fields import field_cells
from tests.core.sim.worlds import played
from tests.ui.worlds import now


def first_flight(kind: type) -> tuple[Moment, Flight]:
    session = Session.of_settings(Settings(servers=3, seed=7))
    while True:
        session.step()
        for flight in session.moment.state.flights.values():
            if isinstance(flight.message, kind):
                return session.moment, flight


def starred_titles(kind: type) -> list[str]:
    moment, flight = first_flight(kind)
    return [row.title for row in inspect(moment, PickedMessage(flight.id)).rows if "*" in row.title]


def test_selection_stars_only_the_extra_fields() -> None:
    extra = ["matchIndex*", "conflictIndex*", "conflictTerm*", EXTRA_FOOTNOTE]
    assert starred_titles(AppendEntriesResponse) == extra
    assert starred_titles(AppendEntriesRequest) == []


def test_a_slide_explains_its_star() -> None:
    cells = field_cells(*first_flight(AppendEntriesResponse))
    assert cells[-2:] == [("matchIndex*", "1"), (EXTRA_FOOTNOTE, "")]


@pytest.mark.parametrize(("skip_terms", "hints"), [("on", ["conflictIndex*"]), ("off", [])])
def test_a_slide_shows_a_rejections_hint_only_if_leaders_follow_it(skip_terms, hints) -> None:
    start = f"cluster 3 seed=1 skip_terms={skip_terms}\nserver S1 term=1 log=1\ntimeout S1"
    moment = now(played(f"{start}\nuntil in_flight(AppendEntriesResponse) == 1").world)
    flights = moment.state.flights.values()
    (rejection,) = (it for it in flights if isinstance(it.message, AppendEntriesResponse))
    titles = [title for title, _ in field_cells(moment, rejection)]
    assert [title for title in titles if title.startswith("conflict")] == hints


def test_a_handout_explains_its_star() -> None:
    moment, _ = first_flight(AppendEntriesResponse)
    assert any(f"{EXTRA_MARK};" in fields for _, fields in message_contents(moment))
