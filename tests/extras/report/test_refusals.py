"""When the report tells that one or two servers have refused a vote."""

import pytest

from raftviz.extras.report.log_report import LogReport
from tests.extras.report.log_accounts import account_of

LEADER, CANDIDATE = "10.0.0.9:8300", "10.0.0.1:8300"
REFUSAL = f"Rejecting vote request from {CANDIDATE} since we have a leader: {LEADER}"
ELECTION = f"Node at {CANDIDATE} [Candidate] entering Candidate state in term 4"
VICTORY = f"Node at {LEADER} [Leader] entering Leader state"


def line(second, host, text):
    return f"Jun  3 09:15:{second:02} {host} consul[7]: raft: {text}"


REFUSALS = line(10, "b", REFUSAL), line(10, "c", REFUSAL)


@pytest.fixture
def refusals(tmp_path):
    def find(*lines):
        problems = LogReport(account_of(tmp_path, "hashicorp-raft", *lines)).problems()
        return [statement for statement in problems if "denied" in statement.text]

    return find


@pytest.mark.parametrize(
    "lines",
    [
        REFUSALS,
        [line(10, "a", ELECTION), *REFUSALS, line(12, "a", ELECTION.replace("term 4", "term 5"))],
        [line(1, "e", VICTORY), *REFUSALS],
    ],
    ids=["alone", "the candidate goes on", "the leader is known"],
)
def test_two_refusals_because_of_a_leader_are_both_told(refusals, lines):
    (statement,) = refusals(*lines)
    assert statement.text.startswith("Server b and Server c denied")


def test_the_statement_names_the_leader_of_the_voters(refusals):
    (statement,) = refusals(*REFUSALS)
    assert LEADER in statement.text


def test_the_statement_cites_both_refusals(refusals):
    (statement,) = refusals(*REFUSALS)
    assert {cited.line for cited in statement.lines} == {1, 2}


def test_single_refusals_before_a_victory_are_no_problem(refusals):
    victory = VICTORY.replace(LEADER, CANDIDATE)
    assert not refusals(*REFUSALS, line(11, "a", ELECTION), line(12, "a", victory))
