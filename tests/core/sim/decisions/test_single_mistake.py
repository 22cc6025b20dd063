"""A wrong answer has only the effects that it names, and only a risky answer is called unsafe."""

import pytest

from raftviz.core.explain.rule_checks.decision_text import answer_text, question_text
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.sim.decisions.decision import NO, YES, OpenDecision
from raftviz.core.sim.decisions.open_decisions import open_decisions
from raftviz.core.sim.decisions.safe_commits import safe_for_follower
from raftviz.core.sim.world import World
from raftviz.files.session_writer import SessionWriter, outline_of
from raftviz.raft.messages import AppendEntriesRequest
from raftviz.raft.server import Leader, Server
from raftviz.system.generators import result_of
from raftviz.tools.consequences.consequence import find_consequence

HEAD = "raft 1\ncluster 3 latency=10ms disk=0ms election_timeout=3s..5s heartbeat=400ms no_op=off client_timeout=9s\n"

STORED = "timeout S1\nrun 50ms\ncrash S2\nrequest y=7 to S1\nrun 25ms\n"
NO_COMMIT = "decide AppendEntriesResponse S3 -> S1 with commit 0\n"
IN_TERM_6 = "server S1 term=6\nserver S2 term=6\nserver S3 term=6\n"
TWO_LEADERS = IN_TERM_6 + "timeout S1\nrun 50ms\npartition S1\ntimeout S2\nrun 50ms\nheal\n"


def played(script: str) -> Session:
    session = Session.of_scenario(parse_scenario(HEAD + script))
    session.seek(session.end_of(session.branch))
    return session


def first_server(session: Session) -> Server:
    return session.moment.state.hosts[1].server


def decision_of(session: Session, source: int, target: int, name: str) -> OpenDecision:
    world = World.at(session.history)
    flights = {(flight.source, flight.target): flight for flight in world.flights.values()}
    return open_decisions(world, flights[source, target])[name]


def test_a_leader_makes_up_for_a_commit_at_the_next_response() -> None:
    script = f"{STORED}{NO_COMMIT}until in_flight(AppendEntriesResponse) == 1 within 1s\n"
    assert first_server(played(script)).commit_index == 0
    assert first_server(played(script + "run 10ms")).commit_index == 1


def test_a_leader_without_responses_makes_up_for_a_commit_at_its_heartbeat() -> None:
    unanswered = "hold AppendEntriesResponse S3 -> S1\ncrash S3\nrequest z=8 to S1\nrun 50ms\n"
    session = played(f"{STORED}{unanswered}{NO_COMMIT}run 400ms")
    assert first_server(session).commit_index == 1


def test_a_candidate_with_a_majority_leads_at_the_next_response_even_if_it_refuses() -> None:
    session = played(
        "server S3 term=1 log=1\nserver S1 term=1\ntimeout S1\nrun 15ms\n"
        "decide RequestVoteResponse S2 -> S1 with lead no\nrun 10ms"
    )
    assert isinstance(first_server(session).role, Leader)


def test_a_session_that_was_saved_without_the_second_check_keeps_its_events() -> None:
    script = f"{HEAD.rstrip()} recheck=off\n{STORED}{NO_COMMIT}run 1s"
    session = Session.of_scenario(parse_scenario(script))
    session.go_to_end()
    text = SessionWriter(session.history).write(outline_of(session))
    assert "recheck" not in text
    assert first_server(Session.of_scenario(parse_scenario(text))).commit_index == 0


def test_staying_the_leader_names_the_higher_term() -> None:
    decision = decision_of(played(TWO_LEADERS + "timeout S2"), 2, 1, "step-down")
    assert "8" in str(question_text(decision))
    assert "8" in str(question_text(decision, "Do you give up?"))
    assert "8" in str(answer_text(decision, NO))
    assert "8" in str(decision.deed(NO))


@pytest.mark.parametrize(
    ("script", "name"), [(TWO_LEADERS, "accept"), ("server S1 term=6\nserver S3 term=9\n", "vote")]
)
def test_agreeing_to_a_stale_request_names_the_term_of_the_response(script: str, name: str) -> None:
    decision = decision_of(played(script + "timeout S1\nrun 1ms"), 1, 3, name)
    assert "7" in str(answer_text(decision, YES))
    assert "7" in str(decision.deed(YES))


def with_old_entry(leader_term: int, then: str = "") -> Session:
    """All servers have an entry of term 2. Their confirmations are on the way to the new leader."""
    servers = "".join(f"server S{number} term={leader_term - 1} log=2\n" for number in (1, 2, 3))
    return played(f"{servers}timeout S1\nrun 35ms\n{then}")


def test_committing_an_old_entry_that_all_servers_confirmed_is_wrong_but_safe() -> None:
    session = with_old_entry(5, "deliver AppendEntriesResponse S2 -> S1")
    decision = decision_of(session, 3, 1, "commit")
    assert not decision.is_right(1)
    assert not decision.is_unsafe(1)
    found = result_of(find_consequence(session.checker, session.cursor, decision, 1))
    assert str(decision.why_harmless(1)) in str(found.yours.ending)


@pytest.mark.parametrize(("leader_term", "is_unsafe"), [(3, False), (4, True)])
def test_an_old_entry_on_a_majority_is_unsafe_if_a_term_lies_between(
    leader_term, is_unsafe
) -> None:
    assert decision_of(with_old_entry(leader_term), 3, 1, "commit").is_unsafe(1) == is_unsafe


@pytest.mark.parametrize(("last_term", "index"), [(4, 2), (3, None)])
def test_a_follower_knows_that_a_log_of_the_leader_s_term_matches(last_term, index) -> None:
    follower = first_server(played(f"server S1 term=4 log=1,3,{last_term}"))
    request = AppendEntriesRequest(
        term=4, leader_id=2, prev_log_index=1, prev_log_term=1, entries=(), leader_commit=2
    )
    safe = safe_for_follower(follower, request)
    assert (safe and safe.index) == index


def test_the_reason_for_a_vote_names_the_last_terms_with_the_lengths() -> None:
    session = played("server S1 term=1 log=1\nserver S2 term=1 log=1,1\ntimeout S1\nrun 5ms\n")
    clause = str(decision_of(session, 1, 2, "vote").clause)
    assert "it ended at index 1 and your log ended at index 2, both in term 1" in clause


@pytest.mark.parametrize(("log", "is_needed"), [("1", False), ("1,1", True), ("2", True)])
def test_only_a_vote_on_a_different_log_needs_the_word_up_to_date(log, is_needed) -> None:
    session = played(f"server S1 term=2 log={log}\nserver S2 term=2 log=1\ntimeout S1\nrun 5ms\n")
    assert ("up-to-date" in str(decision_of(session, 1, 2, "vote").clause)) == is_needed
