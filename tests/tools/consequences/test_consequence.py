"""Tests of the search for what a wrong decision causes."""

import re

from raftviz.core.sim.decisions.decision import NO, YES
from raftviz.system.generators import result_of
from raftviz.tools.consequences.consequence import NO_DELAY_FOUND, find_consequence
from raftviz.tools.consequences.result_text import NO_HARM_FOUND, RECOVERS
from tests.tools.consequences.campaign import session_after
from tests.tools.consequences.decisions import HEAD, consequence, decisions_in

OUTDATED = """timeout S1\nrun 50ms\npartition S1 S2\nrequest x=1 to S1\nrun 50ms
partition S2 S3\ntimeout S3\nrun 5ms"""
"""S1 has committed x=1 with S2, and S3 asks S2 for its vote."""


def test_a_vote_for_an_outdated_log_loses_the_confirmed_command() -> None:
    _, found = consequence(OUTDATED, YES)
    assert found.kind == "harm"
    assert "x=1" in str(found.yours.ending)


def test_on_a_flight_a_passenger_loses_a_seat() -> None:
    head = HEAD.replace("no_op=off", "no_op=off machine=seats")
    _, found = consequence(OUTDATED.replace("x=1", "book Ann"), YES, head=head)
    endings = found.yours.ending, found.rafts.ending
    rafts = "Ann keeps her seat. Bob doesn't have a ticket because S3 isn't the leader."
    assert endings == ("Ann loses her seat.", rafts)
    assert any(text.startswith("Bob asks S3") for text in found.yours.texts)


def test_raft_s_answer_gets_the_same_actions() -> None:
    _, found = consequence(OUTDATED, YES)
    yours, rafts = (
        [scene.act for scene in continuation.scenes] for continuation in (found.yours, found.rafts)
    )
    assert yours[1:] == rafts[1:] != []
    assert (yours[0].answer, rafts[0].answer) == (YES, NO)


def test_the_search_does_not_change_the_history() -> None:
    session, _ = consequence(OUTDATED, YES)
    assert (len(session.history.branches), session.checker.violations) == (1, [])


def test_a_search_without_a_result_says_that_it_found_none() -> None:
    _, found = consequence(OUTDATED, YES, most=1)
    assert found.yours.ending == NO_HARM_FOUND


def test_a_refused_vote_that_was_needed_delays_the_leader_by_a_timeout() -> None:
    session, found = consequence("partition S1 S2\ntimeout S1\nrun 5ms", NO)
    assert found.kind == "delay"
    assert re.fullmatch(
        rf"The cluster only has a leader after another [2-9]\.\d seconds, when you win a new election in term 3\. {RECOVERS}",
        found.yours.ending,
    )
    assert found.yours.open(session.checker, session.cursor, "yours")[-1].count > session.count


def test_a_refused_vote_that_was_not_needed_is_not_called_a_delay() -> None:
    _, found = consequence("timeout S1\nrun 5ms", NO)
    assert found.yours.ending == NO_DELAY_FOUND


def test_an_unsafe_answer_that_only_delays_says_why_it_is_unsafe() -> None:
    script = "timeout S1\nrun 50ms\nrequest x=1 to S1\nrun 50ms\nrequest x=2 to S1\nrun 15ms"
    _, found = consequence(script, 1, most=1, name="delete")
    assert found.kind == "delay"
    assert "Entry 1 didn't conflict, so deleting it is risky." in found.yours.ending


LATE_VOTE = """timeout S1\nrun 50ms\nlatency 100ms for S2\ntimeout S2\nrun 105ms
drop RequestVoteResponse S1 -> S2\ntimeout S1\ntimeout S2\nrun 96ms"""
"""S1 has won term 3, and S3's vote for term 2 has just reached S2, which is a candidate in term 3."""


def test_raft_s_ending_says_if_a_candidate_has_since_become_a_follower() -> None:
    session = session_after(HEAD + LATE_VOTE)
    *_, (start, decision) = decisions_in(session)
    found = result_of(find_consequence(session.checker, start, decision, YES))
    assert found.rafts.ending.endswith("one leader. You didn't become a follower until later.")
