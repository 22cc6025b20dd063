"""The report names the main event of a short excerpt."""

import pytest

from tests.extras.report.sample_logs import report

KAFKA = "[2026-05-06 07:{},000] INFO [RaftManager id=2] {}\n"
NATS = "[9] 2026/05/06 07:{}.000000 {}\n"
PLAIN = "2026/05/06 07:{} {}\n"

FROM_LEADER = " from Leader(localId=2, epoch=41, epochStartOffset=5)"
FOLLOWS = "Completed transition to FollowerState(epoch=42, leaderId=3, voters=[1, 2, 3])"
NO_VOTERS = "Completed transition to Unattached(epoch=4, voters=[], electionTimeoutMs=5) from null"


@pytest.fixture
def read(tmp_path):
    def report_about(form, lines, file="paste.txt"):
        """``lines`` has the texts by their times in seconds."""
        texts = (form.format(f"{at // 60:02}:{at % 60:02}", text) for at, text in lines.items())
        (tmp_path / file).write_text("".join(texts))
        return report(tmp_path / file)

    return report_about


@pytest.mark.parametrize(
    ("cause", "why"),
    [
        ("Beginning graceful shutdown", "stop"),
        ("Did not receive fetch request from the majority of the voters", "no-majority"),
    ],
)
def test_a_resignation_has_its_term_and_its_cause(read, cause, why):
    resigns = f"Completed transition to ResignedState(localId=2, epoch=41){FROM_LEADER}"
    leaderships = read(KAFKA, {1: cause, 2: resigns}).account.leaderships
    assert [(led.term, led.why) for led in leaderships] == [(41, why)]


def test_the_line_of_a_replaced_leader_does_not_limit_the_outage(read):
    outages = read(KAFKA, {1: FOLLOWS + FROM_LEADER}).as_json()["outages"]
    assert [outage["max_ms"] for outage in outages] == [None]


def test_a_server_without_voters_is_listed(read):
    assert len(read(KAFKA, {1: NO_VOTERS}).problems()) == 1


def test_a_server_that_learns_the_voters_is_not_listed(read):
    assert not read(KAFKA, {1: NO_VOTERS, 2: FOLLOWS}).problems()


def test_a_rise_of_the_term_ends_before_the_term_with_a_leader(read):
    rise = {term: f"Completed transition to Unattached(epoch={term})" for term in (40, 41, 42)}
    (problem,) = read(KAFKA, rise | {43: FOLLOWS}).problems()
    assert "40 to 41" in problem.text


def test_a_candidate_had_begun_to_leave(read):
    candidate = "[INFO] raft: Node at 10.0.0.1:4647 [Candidate] entering Candidate state in term 8"
    lines = {1: "[INFO] nomad: server starting leave", 8: candidate}
    (problem,) = read(PLAIN, lines, "n1.log").problems()
    assert "7 s" in problem.text


@pytest.mark.parametrize(("applied", "trend"), [(50, "stayed at 50"), (55, "from 50 to 55")])
def test_the_trend_of_the_applied_index_is_told(read, applied, trend):
    line = "[WRN] RAFT [Ab1Cd - S-R3F-x] Falling behind in health check, commit 70 != applied {}"
    assert trend in read(NATS, {1: line.format(50), 9: line.format(applied)}).headlines()[0].text


@pytest.mark.parametrize(("attempt", "failures"), [(1, 2), (20, 1)])
def test_a_first_attempt_begins_another_failure(read, attempt, failures):
    line = "[ERR] Error trying to connect to route (attempt {}): dial tcp 10.0.0.2:6222: refused"
    assert len(read(NATS, {1: line.format(1), 20: line.format(attempt)}).problems()) == failures


TWO_SERIES = {
    **{term: f"INFO: b2b2b2 became candidate at term {term}" for term in (2, 3, 4)},
    200: "INFO: a1a1a1 became candidate at term 2",
    201: "INFO: a1a1a1 became leader at term 2",
}


def test_servers_that_begin_again_minutes_later_are_another_cluster(read):
    lines = {190: "INFO: b2b2b2 became follower at term 1"} | TWO_SERIES
    assert len(read(PLAIN, dict(sorted(lines.items()))).earlier) == 1


def test_a_much_earlier_candidate_does_not_hide_the_leader(read):
    assert read(PLAIN, TWO_SERIES).as_json()["state"]["leader"] == "a1a1a1"


def test_a_much_later_candidate_did_not_start_the_election(read):
    assert "a1a1a1" not in read(PLAIN, TWO_SERIES).sentences()[0].text
