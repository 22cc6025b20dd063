"""The report uses what a single line says about a candidate, a disk, a silence or a newer term."""

import pytest

from raftviz.extras.report.log_report import LogReport
from tests.extras.report.log_accounts import account_of

SILENT = "10:00:00 [WARN] raft: Failed to contact b:8300 in 48h10m0.5s"


def report(folder, *lines):
    return "\n".join(LogReport(account_of(folder, "hashicorp-raft", *lines)).as_text())


def test_the_report_says_how_long_a_server_has_not_responded(tmp_path):
    assert "with b:8300 for at least 48 h 10 min" in report(tmp_path, f"2026/01/06 {SILENT}")


@pytest.mark.parametrize(
    ("day", "since"), [("2026/01/06 ", "at Jan 04 09:49:54"), ("", "48 h 11 min before 10:00:00")]
)
def test_the_advice_begins_before_the_last_response(tmp_path, day, since):
    assert f"b:8300, starting {since}" in report(tmp_path, day + SILENT)


def test_a_time_of_syslog_without_a_host_hides_no_time(tmp_path):
    assert account_of(tmp_path, "hashicorp-raft", f"Jan 06 10:00:00 2026/01/06 {SILENT}").has_dates


def test_a_request_for_a_vote_shows_an_election(tmp_path):
    line = (
        "2026/01/06 10:00:00 INFO: a1 [logterm: 1, index: 2] sent MsgVote request to b2 at term 7"
    )
    assert [election.term for election in account_of(tmp_path, "etcd", line).elections] == [7]


def test_a_slow_sync_is_a_slow_disk_with_any_prefix(tmp_path):
    line = "2026/01/06 10:00:00 disk.go:1: Warning: sync duration of 1m2s, expected less than 1s"
    events = account_of(tmp_path, "etcd", line).events
    assert [(event.kind, event.longest_us) for event in events] == [("slow_disk", 62_000_000)]


@pytest.mark.parametrize(
    "text",
    [
        "peer b:8300 has newer term, stopping replication",
        "peer {Voter b:8300 b:8300} has newer term, stopping replication",
        'peer has newer term, stopping replication: peer="{Voter b:8300 b:8300}"',
    ],
)
def test_the_history_names_the_server_with_a_newer_term(tmp_path, text):
    told = report(tmp_path, f"2026/01/06 10:00:00 [ERR] raft: {text}")
    assert "couldn't stay leader because b:8300 had a higher term" in told


def test_a_brief_candidate_of_a_version_without_pre_votes_shows_an_election(tmp_path):
    line = "2026/01/06 10:00:00 [INFO] raft: Node at a:8300 [{0}] entering {0} state{1}".format
    lines = line("Candidate", " in term 7"), line("Follower", ' (Leader: "b:8300")')
    assert [
        election.term for election in account_of(tmp_path, "hashicorp-raft", *lines).elections
    ] == [7]
