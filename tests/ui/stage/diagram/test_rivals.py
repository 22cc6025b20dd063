"""Among rival candidates, only the messages that decide have arrows."""

from itertools import pairwise

import attrs
import pytest

from raftviz.compat.quotes import read_quote
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.sim.secrecy.rules import OPEN_QUESTION
from raftviz.raft.messages import AppendEntriesResponse, RequestVoteRequest
from raftviz.ui.stage.diagram.events.marks import meanings_of
from raftviz.ui.stage.diagram.events.model import SHORTFALL
from raftviz.ui.stage.diagram.layout.growth import shown_items, signs_without_arrows
from raftviz.ui.stage.diagram.layout.placement import PlacedArrow
from tests.ui.stage.diagram import oracle
from tests.ui.stage.diagram.sheets import after_script, moment_at, scope_of, sheet_of

THREE = "timeout S1; timeout S3; timeout S5"
SPLIT = "crash S1; timeout S2; timeout S5; timeout S3"


def places_after(lines, options="", width=2500):
    script = f"raft 1; cluster 5 seed=1 latency=10ms disk=0ms {options}; {lines}"
    sheet = sheet_of(scope_of(after_script(script.replace("; ", "\n"))), width=width)
    oracle.check_sheet(sheet)
    return sheet.panels[0].places


def vote_requests(items):
    arrows = (it.arrow for it in items if isinstance(it, PlacedArrow))
    return [it for it in arrows if isinstance(it.flight.message, RequestVoteRequest)]


def answers(places, lane):
    signs = (sign for it in places.marks if it.mark.lane == lane for sign in it.mark.signs)
    return [sign.shown_text for sign in signs if sign.form in ("yes", "no")]


def counts(places):
    return {it.mark.lane: it.mark.words for it in places.marks if it.mark.kind is SHORTFALL}


def test_only_granted_requests_have_arrows():
    arrows = places_after(f"{THREE}; run 25ms").arrows
    assert {it.lanes for it in vote_requests(arrows)} == {(1, 2), (1, 4)}


def test_one_pill_names_all_candidates_that_it_refuses_for_one_reason():
    assert answers(places_after(f"{THREE}; run 25ms"), 2) == [
        "yes to S1",
        "no to S3, S5: voted for S1",
    ]


def test_the_answer_to_a_pre_vote_names_its_candidate():
    places = places_after("timeout S1; timeout S3; run 15ms", "pre_vote=on")
    assert answers(places, 2) == ["would vote for S1", "would vote for S3"]


def test_a_single_candidate_keeps_the_arrow_of_a_refused_request():
    places = places_after("crash S5; timeout S1; run 50ms; restart S5; timeout S5; run 15ms")
    assert [it.lanes[0] for it in vote_requests(places.arrows)].count(5) == 4


def test_a_lost_request_keeps_its_arrow():
    requests = vote_requests(places_after(f"{SPLIT}; run 25ms").arrows)
    assert {it.lanes for it in requests if it.fate == "lost"} == {(2, 1), (3, 1), (5, 1)}


def test_a_loser_ends_with_its_count():
    assert counts(places_after(f"{SPLIT}; run 25ms")) == {
        2: "2 votes, needs 3",
        3: "1 vote, needs 3",
        5: "1 vote, needs 3",
    }


def test_a_loser_has_its_count_even_if_it_gives_up_before_the_last_response():
    places = places_after(
        f"{THREE}; run 15ms; delay RequestVoteResponse S2 -> S3 by 20ms; run 50ms"
    )
    assert counts(places)[3] == "1 vote, needs 3"


def test_an_open_election_says_how_many_votes_it_has_so_far():
    assert counts(places_after("timeout S1; timeout S3; run 1ms; crash S5")) == dict.fromkeys(
        (1, 3), "1 vote so far"
    )


def test_the_request_that_deposes_a_leader_keeps_its_arrow_although_it_is_refused():
    lines = "crash S4; crash S5; timeout S1; run 50ms; restart S4; restart S5"
    places = places_after(f"{lines}; timeout S4; timeout S5; timeout S4; timeout S5; run 15ms")
    (deposed,) = (it.mark for it in places.marks if it.mark.kind is Kind.STEP_DOWN)
    assert [it.lanes for it in vote_requests(places.arrows) if it.goal == deposed.spot] == [(4, 1)]


@pytest.mark.parametrize("width", [900, 2500])
def test_the_response_to_a_heartbeat_keeps_its_arrow_if_it_deposes_the_leader(width):
    lines = "timeout S1; run 80ms; partition S5; timeout S5; run 15ms; heal; run 70ms"
    places = places_after(lines, width=width)
    (deposed,) = (it.mark for it in places.marks if it.mark.kind is Kind.STEP_DOWN)
    (arrow,) = (it.arrow for it in places.arrows if it.arrow.goal == deposed.spot)
    assert isinstance(arrow.flight.message, AppendEntriesResponse)


def test_the_requests_of_a_rival_pass_no_sign_of_another_server():
    places = places_after(f"{THREE}; run 25ms")
    requests = vote_requests(places.arrows)
    for placed in (it for it in places.arrows if it.arrow in requests):
        others = (it.box for it in places.marks if it.mark.lane not in placed.arrow.lanes)
        assert not any(box.meets(*line) for box in others for line in pairwise(placed.path))


def test_no_arrow_tells_of_a_vote_before_the_request_arrives():
    places = places_after(f"{THREE}; run 25ms")
    first = min(it.end for it in vote_requests(places.arrows))
    assert not vote_requests(shown_items(places, moment_at(places.diagram.scope.end, first)))


def test_no_arrow_tells_of_a_vote_that_a_question_hides():
    places = places_after(f"{THREE}; run 25ms")
    secrecy = attrs.evolve(
        OPEN_QUESTION.without({"votes", "voted_for"}), withheld_by_step=frozenset({"votes"})
    )
    asked = attrs.evolve(places.diagram.scope.end, secrecy=secrecy)
    assert not vote_requests(shown_items(places, asked))


def test_the_timeout_of_a_rival_stands_for_its_requests_without_arrows():
    places = places_after(f"{THREE}; run 25ms")
    timeout = next(it for it in places.marks if it.mark.lane == 3)
    signs = signs_without_arrows(places, places.diagram.scope.end)
    boxes = [box for it, box in signs if it.source == 3 and type(it.message) is RequestVoteRequest]
    assert boxes == [timeout.box] * 4


def test_a_lesson_can_quote_an_answer_as_earlier_releases_drew_it():
    places = places_after(f"{THREE}; run 25ms")
    _, refusal = (it.mark for it in places.marks if it.mark.lane == 2)
    meanings = {*meanings_of(refusal, places.diagram.scope.end)}
    assert meanings & {*read_quote("text", "no: voted S1").wordings}
    assert answers(places, 2)[0] in read_quote("text", "yes S1").wordings


@pytest.mark.parametrize("width", range(500, 1000, 100))
def test_no_token_covers_the_trunk_of_another_broadcast(width):
    lines = "timeout S1; run 50ms; request x=1 to S1; run 45ms; request x=2 to S1; run 90ms"
    places = places_after(lines, width=width)
    for placed in places.arrows:
        trunks = (
            it.path[:2] for it in places.arrows if it.is_branch and it.path[0] != placed.path[0]
        )
        assert not any(box.meets(*trunk) for trunk in trunks for _, box in placed.notes)


@pytest.mark.parametrize("width", [700, 2500])
def test_a_timeout_stands_before_the_votes_that_follow_it(width):
    lines = "crash S2; timeout S1; run 3ms; timeout S5; run 25ms"
    marks = places_after(lines, width=width).marks
    timeouts = [it.signs[0][1].at(0.5, 0)[0] for it in marks if it.mark.kind is Kind.ELECTION]
    votes = [it.signs[0][1].x for it in marks if it.mark.kind is Kind.VOTE]
    assert max(timeouts) <= min(votes)


def test_the_count_of_a_loser_stands_where_its_last_vote_has_arrived():
    script = "raft 1\ncluster 5 seed=5545 disk=0ms\nuntil leader\nrun 41ms"
    places = sheet_of(scope_of(after_script(script)), width=2500).panels[0].places
    (count,) = (it.mark for it in places.marks if it.mark.kind is SHORTFALL)
    assert count.counted == ((count.number, 1),)
