"""Words follow the recorded reason, and not the change of state that it resembles."""

import pytest

from raftviz.core.explain.events.outcomes import headline
from raftviz.core.reason_words.table import reason_sentence
from raftviz.core.sim.reason_forms.restarts import unless_restarted
from raftviz.raft.extensions.reasons import IGNORE_VOTE_REQUEST
from raftviz.raft.reasons import explain
from raftviz.ui.stage.diagram.events.marks import MarkMaker
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from tests.core.reason_words.told_runs import RUNS, play, texts_of

pytestmark = pytest.mark.slow


def places_of(words, texts):
    return {place for place, text in texts if words in str(text)}


@pytest.mark.parametrize(
    ("options", "places"),
    [("", {"caption", "card", "diagram", "title", "Why?"}), ("pre_vote=on", {"caption", "token"})],
)
def test_a_restarted_server_does_not_claim_to_have_a_leader(options, places):
    statements = (
        "timeout S1; run 90ms; crash S1; crash S3; run 200ms; restart S1; timeout S2; run 40ms"
    )
    texts = [*texts_of(play(f"reads=lease {options}", statements))]
    assert places_of("just restarted", texts) >= places
    assert not places_of("has a leader", texts) | places_of("have a leader", texts)


def test_a_server_that_has_forgotten_its_leader_in_a_higher_term_has_not_restarted():
    session = play("check_quorum=on", "timeout S1; run 60ms")
    because = explain(IGNORE_VOTE_REQUEST, 2, other=3, leader=0)
    (told,) = unless_restarted(
        because, session.moment.state.hosts[2], session.branch.records_before(len(session.branch))
    )
    assert reason_sentence(told).endswith("because there might still be a working leader.")


def test_a_leader_that_keeps_its_role_has_not_won_an_election():
    session = play(*RUNS["leader in a higher term"])
    texts = [*texts_of(session)]
    assert not places_of("S1 won the election for term 3", texts)
    assert "Why?" in places_of("S1 stayed leader in term 3", texts)
    (violation,) = (it for it in session.violations if "term 3" in str(it.explanation))
    assert str(violation.explanation).startswith("S1 stayed leader")


def test_an_appointed_leader_has_not_won_an_election():
    assert not places_of("the election", texts_of(play(*RUNS["given leader"])))


@pytest.mark.parametrize(("run", "is_own"), [("own snapshots", True), ("sent snapshot", False)])
def test_a_diagram_tells_an_own_snapshot_from_a_received_one(run, is_own):
    session = play(*RUNS[run])
    maker = MarkMaker(DiagramScope(session.moment))
    marks = filter(None, map(maker.mark, range(len(session.branch))))
    signs = [sign for mark in marks if mark.lane == 3 for sign in mark.signs]
    assert {it.text.startswith("own") for it in signs if it.form == "snapshot"} == {is_own}


def test_why_names_the_majority_that_has_confirmed_a_leader_for_a_read():
    texts = [*texts_of(play(*RUNS["read index"]))]
    answers = [str(text) for place, text in texts if place == "Why?" and "answered" in str(text)]
    assert any("a majority (S1 and S2) had confirmed" in answer for answer in answers)
    assert not any("anything new" in answer for answer in answers)


def test_a_leader_sends_a_read_index_and_the_follower_answers_the_read():
    session = play("reads=index", "timeout S1; run 85ms; request get x to S2; run 80ms")
    told = [headline(it, session.history.naming).sentence for it in session.branch.records()]
    assert "S1 sent the read index to S2." in told
    assert [it for it in told if "answered" in it] == ["S2 answered a read request."]
