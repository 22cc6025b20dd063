"""A cross, an arrow or a label must not seem to belong to another event."""

from itertools import pairwise
from pathlib import Path

import pytest

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.stage.diagram.events.model import NETWORK
from raftviz.ui.stage.diagram.events.page_nouns import page_nouns
from raftviz.ui.stage.diagram.events.silences import TimedDraft
from raftviz.ui.stage.diagram.layout.counted_lines import route_to
from raftviz.ui.stage.diagram.layout.fitting import lay_out
from raftviz.ui.stage.diagram.layout.sizes import DiagramSizes
from tests.ui.fixed_typeface import FixedTypeface
from tests.ui.stage.diagram.drafts import draft_after, words_of
from tests.ui.stage.diagram.sheets import after_script, scope_of


def places_of(draft, width=2400):
    return lay_out([draft], width, 600, DiagramSizes(FixedTypeface(), 13)).panels[0].places


def draft_named(name):
    path = Path(__file__).parent / "runs" / f"{name}.raft"
    return TimedDraft(scope_of(after_script(path.read_text(encoding="utf-8"))))


@pytest.mark.parametrize("name", ["cross-on-vote", "cross-on-heartbeat"])
@pytest.mark.parametrize("width", [1600, 2400])
def test_no_cross_lies_on_a_message_that_arrives(name, width):
    arrows = places_of(draft_named(name), width).arrows
    crosses = [Box.around(*it.path[-1], 3, 3) for it in arrows if it.arrow.fate == "lost"]
    lines = [line for it in arrows if it.arrow.fate == "arrived" for line in pairwise(it.path)]
    assert crosses
    assert not [box for box in crosses for line in lines if box.meets(*line)]


def test_a_counted_response_turns_clear_of_a_later_sign_of_its_sender():
    origin, later, token = Box(0, -10, 80, 20), Box(100, -10, 20, 20), Box(20, 11, 85, 18)
    route = route_to((160, 90), origin, [later, token], 13, 37, is_tight=True)
    assert route[2][0] > later.x + later.w + 6


def test_a_request_on_its_way_has_no_sign_and_stands_beside_none():
    marks = places_of(draft_named("request-on-its-way")).marks
    request = next(it for it in marks if it.mark.kind is Kind.REQUEST)
    strip = request.notes[0][1].grown(0, 30)
    own = (it for it in marks if it.mark.lane == request.mark.lane)
    assert not [sign for it in own for sign, box in it.signs if box.touches(strip)]


def test_the_last_heartbeat_of_a_leader_that_is_cut_off_is_drawn():
    draft = draft_after("cut S1 <-> S2\ncut S1 <-> S3\nrun 900ms")
    last = max(it.flight.sent_us for it in draft.arrows if it.flight.source == 1)
    assert draft.scope.end.time_us - last < 100_000


def test_a_gap_says_that_a_leader_sends_in_vain():
    draft = draft_after("partition S1 | S2 | S3\nrun 900ms")
    assert "S1 keeps sending, but no message arrived for T" in words_of(draft)


def test_a_gap_names_only_the_server_at_which_all_lossy_links_meet():
    draft = draft_after("cut S2 -> S1\ncut S3 -> S1\nrun 900ms")
    assert "heartbeats for T, with messages lost to S1" in words_of(draft)


def test_a_session_is_named_after_its_client():
    draft = draft_after("request a=1 to S1 from C2\nrun 200ms", "3 sessions=4")
    assert {"C2 asks for a session", "C2 has a session"} <= {*words_of(draft)}
    assert "C2's session" in page_nouns(draft.scope)


@pytest.mark.parametrize("pair", [(1, 2), (4, 5), (2, 3)])
def test_the_label_of_a_cut_stands_at_one_of_its_servers(pair):
    places = places_of(draft_after("cut S{} <-> S{}\nrun 20ms".format(*pair), "5"))
    _, y = next(it for it in places.marks if it.mark.lane == NETWORK).notes[0][1].at(0, 0.5)
    assert min(places.ys, key=lambda lane: abs(places.ys[lane] - y)) in pair
