"""The report states no order, time or count beyond what the lines show."""

import pytest

from raftviz.extras.report.log_report import LogReport
from tests.extras.report.log_accounts import account_of


@pytest.fixture
def report(tmp_path):
    def text(kind, *lines, file="one.log"):
        return "\n".join(LogReport(account_of(tmp_path, kind, *lines, file=file)).as_text())

    return text


def rough(second, text):
    return f"2026/01/06 10:00:{second:02} {text}"


def test_a_gap_within_one_rough_second_is_not_before_it(report):
    texts = "a1 lost leader a1 at term 4", "a1 elected leader b2 at term 4"
    text = report("etcd", *(rough(9, f"raft.node: {text}") for text in texts))
    assert "Around 10:00:09, a1 had no leader." in text


def test_an_unseen_election_can_be_in_the_second_of_its_first_line(report):
    text = report(
        "etcd",
        rough(1, "raft.node: a1 elected leader b2 at term 4"),
        rough(9, "raft.node: a1 changed leader from b2 to c3 at term 7"),
    )
    assert "Before" not in text


def test_a_series_of_elections_includes_the_last_term_that_began(report):
    vote = "raft: a1 [logterm: 1, index: 2, vote: 0] voted for b2 [logterm: 1, index: 2] at term"
    votes = (rough(term, f"{vote} {term}") for term in (5, 6, 7))
    text = report("etcd", *votes, rough(8, "raft: a1 became follower at term 8"))
    assert "At least 3 more elections followed (terms 6 to 8)" in text


def candidate(second, term):
    text = f"Node at 10.0.0.1:8300 [Candidate] entering Candidate state in term {term}"
    return f"Jan 06 10:00:{second:02} one consul[1]: raft: {text}"


def test_the_count_of_elections_mentions_doubtful_attempts(report):
    asks = '[INFO]  raft: entering candidate state: node="Node at a:8300 [Candidate]" term='
    text = report("hashicorp-raft", rough(1, f"{asks}5"), rough(3, f"{asks}6"))
    assert "1 attempt that could be either an election or a pre-vote." in text


def test_a_voter_that_has_a_leader_is_named(report):
    refusal = "Rejecting vote request from 10.0.0.1:8300 since we have a leader: 10.0.0.3:8300"
    lines = candidate(2, 5), f"Jan 06 10:00:02 two consul[2]: raft: {refusal}", candidate(4, 6)
    text = report("hashicorp-raft", *lines)
    assert "That's only what one saw. two saw 10.0.0.3:8300 as the leader at 10:00:02." in text


GIVES_UP = rough(40, "[WARN] raft: Failed to contact quorum of nodes, stepping down")


def test_a_leader_that_gives_up_has_had_none_since_that_moment(report):
    assert "hasn't had one since 10:00:40. " in report("hashicorp-raft", GIVES_UP)


def test_the_advice_begins_before_the_first_trouble_with_the_server(report):
    failure = rough(20, "[ERR] raft: Failed to heartbeat to 10.0.0.2:8300: i/o timeout")
    assert "10.0.0.2:8300, starting at 10:00:15" in report("hashicorp-raft", failure, GIVES_UP)


def test_the_history_shows_that_a_leader_without_a_term_stepped_down(report):
    text = report(
        "hashicorp-raft",
        rough(1, "[INFO] raft: Node at 10.0.0.1:8300 [Leader] entering Leader state"),
        rough(7, "[ERR] raft: peer 10.0.0.2:8300 has newer term, stopping replication"),
        file="n1.log",
    )
    assert any("10:00:07" in line and "no longer the leader" in line for line in text.splitlines())


def test_the_search_of_an_editor_hides_no_time(report):
    text = "[WRN] JetStream has not established contact with a meta leader"
    assert "10:00:01.250" in report("nats", f"\tLine   12: [7] 2026/01/06 10:00:01.250000 {text}")


def test_processes_that_follow_each_other_in_a_file_are_one_server(tmp_path):
    text = "[WRN] JetStream has not established contact with a meta leader"
    lines = (f"[{day}] 2026/01/0{day} 10:00:01.250000 {text}" for day in (1, 2, 3, 4))
    assert len(account_of(tmp_path, "nats", *lines).log.servers) == 1


def test_the_first_time_and_the_advice_name_the_zone(report):
    line = (
        '{"level":"info","ts":"2026-01-06T12:00:09.000+0200","msg":"a1 became candidate at term 5"}'
    )
    text = report("etcd", line)
    assert "since 10:00:09.000 UTC" in text
    assert "get their logs, starting at 10:00:04 UTC" in text


WAITING = "[WRN] JetStream has not established contact with a meta leader"
WON = "[INF] Self is new JetStream cluster metadata leader"
FOLLOWS = "[INF] JetStream cluster new metadata leader: n2/east"


def waits_s(tmp_path, texts):
    lines = (f"[7] 2026/01/06 10:{time}.000000 {text}" for time, text in texts.items())
    outages = account_of(tmp_path, "nats", *lines).outages
    return [outage.duration.min_us / 1e6 for outage in outages]


@pytest.mark.parametrize("end", [{"05:00": WON}, {"05:00": FOLLOWS}, {"40:00": WON}])
def test_a_long_wait_for_the_first_leader_is_an_outage(tmp_path, end):
    assert waits_s(tmp_path, {"00:00": WAITING, "04:00": WAITING, **end}) == [240]


def test_a_short_wait_for_the_first_leader_is_no_outage(tmp_path):
    assert waits_s(tmp_path, {"00:00": WAITING, "00:03": WON}) == []


def test_a_log_of_warnings_can_hide_a_leader_between_them(tmp_path):
    assert waits_s(tmp_path, {"00:00": WAITING, "04:00": WAITING}) == [0]


def test_a_new_cluster_that_needs_many_elections_has_an_outage(tmp_path):
    lines = [rough(5 * term, f"INFO: a1 became candidate at term {term}") for term in range(2, 10)]
    won = rough(46, "INFO: a1 became leader at term 9")
    assert len(account_of(tmp_path, "etcd", *lines, won).outages) == 1
