"""The pattern for free text in the logs of students says only what a line clearly says."""

import pytest

from raftviz.extras.report.patterns.log_facts import role_in
from raftviz.extras.report.patterns.log_pattern import shipped_patterns

LINES = {
    "becomes leader in T2": "role=leader term=2",
    "becoming leader T:2": "role=leader term=2",
    "become a leader in term 2!": "role=leader term=2",
    "be leader at term 2 at time 15:35:50": "role=leader term=2",
    "is Leader(3) for T2": "role=leader term=2",
    "Achieved Majority for T2 (3), converting to Leader": "role=leader term=2",
    "becomes Leader, gets 3 votes, at term 2": "role=leader term=2",
    "Leader, elected as leader, 2th term. 3 servers agree": "role=leader term=2",
    "got vote from S2, became the leader (term=2)": "role=leader term=2",
    "candidate -> leader, currentTerm: 2": "role=leader term=2",
    "T2 changes from candidate to leader": "role=leader term=2",
    "won the election for term 2": "role=leader term=2",
    "elected at T2": "role=leader term=2",
    "become leader, last log 5(T1)": "role=leader",
    "become new leader, nextIndex:[3 3 3]": "role=leader",
    "Leader, checking heartbeats": "role=leader",
    "ELT expired, becoming candidate T:2": "role=candidate term=2",
    "-> CANDIDATE T2 (from follower, T1)": "role=candidate term=2",
    "(T2) start an election, last log 4(T1)": "role=candidate term=2",
    "--> Follower at Term 2": "role=follower term=2",
    "becomes Follower, term: 1 --> 2": "role=follower term=2",
    "T1 got higher T2, stepping down to follower": "role=follower",
    "Granting Vote to S2 at T2": "term=2 voted_for=S2",
    "Leader, voting for S2, 2th term.": "term=2 voted_for=S2",
    "<- S2 Got vote": "voter=S2",
    "-> S2 Asking for vote T:2": "message=RequestVote message_term=2 to=S2",
    "-> S2 Sending PLI: 0 PLT: 0": "message=AppendEntries to=S2",
    "Saved State T:2 VF:1": "term=2",
    "updated term from 1 to 2 due to append entries": "term=2",
    "commit index 3 T1": "commit=3",
    "Saved log at T1 length 3": "index=3 log_term=1",
}

UNCLEAR = (
    "is not leader T2",
    "is no longer the leader in term 2",
    "isn't leader T2",
    "checks if leader in T2",
    "checks if it is leader in T2",
    "is leader? false T2",
    "failed to become leader in T2",
    "did not become leader in T2",
    "did not win the election in T2",
    "will become leader in T2 with one more vote",
    "sees that S2 is the leader of T2",
    "learns S2 won the election in T2",
    "is leader at previous term 1",
    "Resetting timer due to leader heartbeat T:1",
    "sends reply to leader T2",
    "reply -> leader T2",
    "applied log[4] = (cmd 7, T 1)",
    "log T1 index 1",
    "received heartbeat from S2 of Term:1",
    "starts election timer T2",
    "reject votes for S2 args.Term: 1 rf.currentTerm 2",
    "already voted for S2 in T2",
    "<- S2 Received request vote reply at T2.",
    "-> S2 sending append reply",
)


@pytest.fixture(scope="module")
def said():
    (lab,) = (pattern for pattern in shipped_patterns() if pattern.name == "lab")

    def facts_of(text: str) -> str:
        ((_, (found,)),) = lab.facts_in([f"000100 INFO S1 {text}".encode()])
        facts = {key: role_in(fact) if key == "role" else fact for key, fact in found.items()}
        assert facts.pop("server") == "S1"
        return " ".join(f"{key}={fact}" for key, fact in sorted(facts.items()))

    return facts_of


def test_clear_lines_are_understood(said):
    assert {text: said(text) for text in LINES} == LINES


def test_unclear_lines_name_only_their_server(said):
    assert {text: said(text) for text in UNCLEAR if said(text)} == {}
