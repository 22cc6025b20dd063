"""A problem that spans or directly precedes an election is named as its cause."""

import pytest

from raftviz.extras.report.log_report import LogReport
from raftviz.extras.report.sentences.cause_sentences import POSSIBLE
from tests.extras.report.conclusions.log_lines import closed, etcd, start, victory
from tests.extras.report.log_accounts import account_of, at

ELECTIONS = [*victory(1, "A", 5, "B"), *victory(20, "B", 6, "C")]

PANIC = (
    "tocommit(5) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?"
)


def write(end, server, seconds):
    return end, server, f"wal: sync duration of {seconds}s, expected less than 1s"


def heartbeat(end, delay):
    return (
        end,
        "A",
        f"failed to send out heartbeat on time (exceeded the 100ms timeout for {delay})",
    )


def cause(report):
    return report.as_json()["elections"][-1]["cause"]


LIKELY = {
    "a write that spans it": [write(80, "A", 62)],
    "a write just before it": [write(19, "A", 3)],
    "one of several writes": [write(5, "A", 1), write(21, "A", 3), write(50, "A", 9)],
    "a late heartbeat": [heartbeat(22, "3.2s")],
    "an error": [(18, "A", PANIC)],
    "a closed connection": [closed(18, "B", "A")],
}


@pytest.mark.parametrize("problems", LIKELY.values(), ids=LIKELY)
def test_a_problem_of_the_leader_is_the_likely_cause(tmp_path, problems):
    report = etcd(tmp_path, *ELECTIONS, *problems)
    (outage,) = [statement for statement in report.headlines() if "term 6." in statement.text]
    assert "Likely cause" in cause(report)
    assert "Likely cause" in outage.text


@pytest.mark.parametrize("problem", [write(21, "C", 3), heartbeat(19, "20ms")])
def test_a_stall_of_a_follower_or_a_brief_one_is_only_possible(tmp_path, problem):
    assert POSSIBLE in cause(etcd(tmp_path, *ELECTIONS, problem))


@pytest.mark.parametrize("problem", [write(5, "A", 2), write(50, "A", 9), closed(18, "B", "C")])
def test_a_problem_at_another_time_or_place_is_no_cause(tmp_path, problem):
    assert "cause" not in cause(etcd(tmp_path, *ELECTIONS, problem))


def test_the_cause_says_when_the_write_began(tmp_path):
    assert "07:08:18.000" in cause(etcd(tmp_path, *ELECTIONS, write(80, "A", 62)))


def test_an_error_is_the_cause_of_a_restart_before_the_election(tmp_path):
    lines = *start(0, "A", 4), (12, "A", PANIC), *start(15, "A", 5)
    assert "exited with an error" in cause(etcd(tmp_path, *ELECTIONS, *lines))


def test_a_write_of_an_unknown_server_is_a_possible_cause_without_a_name(tmp_path):
    lines = (
        at(20, "b2 became candidate at term 8"),
        at(20, "a1 became follower at term 8"),
        at(20.1, "b2 became leader at term 8"),
        at(75, "sync duration of 1m, expected less than 1s", "wal"),
    )
    began = LogReport(account_of(tmp_path, "etcd", *lines)).sentences()[0]
    assert f"{POSSIBLE}a disk write on a server" in began.text
