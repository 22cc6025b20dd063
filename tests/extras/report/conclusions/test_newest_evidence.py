"""The newest lines decide the state at the end, and a leader between two failures keeps them apart."""

import pytest

from raftviz.extras.report.log_report import LogReport
from raftviz.raft.server import Follower
from tests.extras.report.conclusions.log_lines import etcd, pre_vote
from tests.extras.report.log_accounts import account_of, at
from tests.extras.report.sample_logs import opened

LEADS = "Self is new JetStream cluster metadata leader"

NONE = "JetStream cluster no metadata leader"

FOLLOWS = "JetStream cluster new metadata leader: {}/c".format


def nats(folder, *texts):
    """Return the account of lines that are 10 s apart."""
    lines = (f"[1] 2026/01/06 10:00:{step}0.000000 [INF] {text}" for step, text in enumerate(texts))
    return account_of(folder, "nats", *lines)


@pytest.mark.parametrize("first", [LEADS, FOLLOWS("n2")])
@pytest.mark.parametrize("rest", [[NONE, NONE], ["other work", "other work"]])
def test_a_server_of_nats_has_no_leader_until_it_names_one(tmp_path, first, rest):
    state = LogReport(nats(tmp_path, first, NONE, *rest)).as_json()["state"]
    assert (state["leader"], state["since"]) == (None, "2026-01-06T10:00:10.000")
    assert state["basis"] == "concluded"


def test_a_leader_of_consul_that_knows_no_leader_has_lost_its_role(tmp_path):
    lines = (
        '2026-01-06T10:00:00.000Z [INFO]  raft: entering leader state: leader="Node at a:1 [Leader]"',
        "2026-01-06T10:00:20.000Z [ERROR] agent: No cluster leader",
        '2026-01-06T10:00:22.000Z [INFO]  raft: aborting pipeline replication: peer="{Voter b b:1}"',
    )
    assert account_of(tmp_path, "hashicorp-raft", *lines).state.leader is None


def test_a_leader_that_returns_is_the_last_one(tmp_path):
    account = nats(tmp_path, FOLLOWS("n2"), FOLLOWS("n3"), FOLLOWS("n2"))
    assert account.name(account.state.leader.leader) == "n2"


@pytest.mark.parametrize("leader", [LEADS, FOLLOWS("n2")])
def test_the_same_leader_between_two_failures_keeps_them_apart(tmp_path, leader):
    account = nats(tmp_path, leader, NONE, leader, NONE, leader)
    assert [(outage.first.line, outage.end.line) for outage in account.outages] == [(2, 3), (4, 5)]


def test_a_server_that_loses_its_leader_twice_has_had_one_in_between(tmp_path):
    lines = (at(term, f"raft.node: a1 lost leader b2 at term {term}") for term in (5, 25))
    assert account_of(tmp_path, "etcd", *lines).state.outage.first.line == 2


def test_two_slow_writes_that_are_far_apart_are_two_problems(tmp_path):
    lines = (at(time, "sync duration of 2s, expected less than 1s", "wal") for time in (1, 900))
    assert len(LogReport(account_of(tmp_path, "etcd", *lines)).problems()) == 2


def test_the_return_of_the_same_leader_separates_two_failed_connections(tmp_path):
    follows = "Completed transition to FollowerState(epoch={}, leaderId=2, voters=[1, 2, 3])".format
    failure = "Connection to node 2 (h/10.0.0.2:9093) could not be established."
    texts = follows(4), failure, "Completed transition to CandidateState(epoch=5, retries=1)"
    lines = (
        f"[2026-01-06 10:00:0{step},000] INFO [RaftManager id=1] {text}"
        for step, text in enumerate((*texts, follows(6), failure))
    )
    assert len(LogReport(account_of(tmp_path, "kafka-kraft", *lines)).problems()) == 2


def test_a_series_of_elections_ends_at_a_long_pause(tmp_path):
    times = enumerate((1, 3, 5, 900, 902, 904), 5)
    lines = (at(time, f"a1 became candidate at term {term}") for term, time in times)
    told = LogReport(account_of(tmp_path, "etcd", *lines)).sentences()
    assert [statement.lines[0].line for statement in told if "followed" in statement.text] == [2, 5]


def test_the_window_shows_no_leader_that_knows_none(tmp_path):
    nats(tmp_path, LEADS, NONE)
    session = opened(tmp_path / "one.log").session
    host = session.history.host_at(session.branch, 1, len(session.branch))
    assert isinstance(host.server.role, Follower)


def test_a_log_that_ends_without_a_leader_does_not_begin_a_much_later_outage(tmp_path):
    later = (1800, "B", "B became candidate at term 9"), (1801, "B", "B became leader at term 9")
    account = etcd(tmp_path, (1, "A", "A became candidate at term 5"), *later).account
    assert [outage.first.server for outage in account.outages] == [2]


@pytest.mark.parametrize(("last_line", "leads"), [(11, False), (49, True)])
def test_a_leader_counts_only_if_its_log_is_as_new_as_the_failure(tmp_path, last_line, leads):
    leader = (1, "A", "A became leader at term 5"), (last_line, "A", "other work")
    attempts = (line for time in (10, 30, 50) for line in pre_vote(time, "B", 5))
    assert bool(etcd(tmp_path, *leader, *attempts).account.state.leader) is leads


def test_a_later_follower_outweighs_a_log_that_ends_without_a_leader(tmp_path):
    follower = (100, "C", "raft.node: C elected leader A at term 5")
    lines = (1, "B", "raft.node: B elected leader A at term 5"), *pre_vote(10, "B", 5), follower
    assert etcd(tmp_path, *lines).account.state.leader.term == 5


def test_a_loss_of_contact_after_the_last_sign_makes_a_leader_doubtful(tmp_path):
    lines = (
        "2026-01-06T10:00:00.000Z [INFO]  agent.server: New leader elected: payload=b",
        "2026-01-06T10:00:20.000Z [WARN]  raft: heartbeat timeout reached, starting election",
        "2026-01-06T10:00:59.000Z [WARN]  raft: failed to heartbeat to: peer=c:1 error=EOF",
    )
    assert account_of(tmp_path, "hashicorp-raft", *lines).state.leader is None


def test_a_later_timeout_of_an_unknown_server_makes_a_leader_doubtful(tmp_path):
    line = '2026-01-06T10:00:0{0}.000Z [INFO]  raft: entering {2} state: {2}="Node at {1}:1 [x]"'.format
    lines = line(0, "b", "follower"), line(1, "a", "leader"), line(2, "c", "follower")
    timeout = "2026-01-06T10:00:40.000Z [WARN]  raft: heartbeat timeout reached, starting election"
    assert account_of(tmp_path, "hashicorp-raft", *lines, timeout).state.leader is None
