"""What the report says about a few lines from the middle of a log."""

import pytest

from raftviz.extras.report.log_choice import known_programs
from raftviz.extras.report.log_report import LogReport
from raftviz.extras.report.sentences.advice import LEVEL_HIDES
from raftviz.extras.report.sentences.leader_sentences import LONGER_VIEW
from tests.extras.report.log_accounts import account_of
from tests.extras.report.sample_logs import _patterns


@pytest.mark.parametrize(
    "state",
    ["Unattached(epoch=8, voters=[1, 2, 3])", "Voted(epoch=8, votedId=2, voters=[1, 2, 3])"],
)
def test_a_state_of_kafka_without_a_leader_does_not_end_an_outage(tmp_path, state):
    line = "[2026-01-06 10:00:0{},000] INFO [RaftManager id=1] Completed transition to {}".format
    lines = line(1, "CandidateState(localId=1, epoch=7, retries=1)"), line(2, state)
    (outage,) = account_of(tmp_path, "kafka-kraft", *lines).outages
    assert (outage.first.line, outage.end) == (1, None)


@pytest.mark.parametrize(("level", "hides"), [("DEBUG", False), ("INFO", False), ("WARN", True)])
def test_only_a_log_without_detailed_lines_can_have_the_wrong_level(tmp_path, level, hides):
    line = f"2026-01-06T10:00:01.000Z [{level}] raft: failed to contact: server-id=b time=2s"
    advice = LogReport(account_of(tmp_path, "hashicorp-raft", line)).advice()
    assert any(sentence.startswith(LEVEL_HIDES.split("{}")[0]) for sentence in advice) == hides


@pytest.mark.parametrize("error", ["no route to host", "network is unreachable"])
def test_a_missing_route_is_a_way_to_fail(error):
    line = f'raft: failed to heartbeat to: peer=b:1 error="connect: {error}"'
    ((_, facts),) = _patterns()["hashicorp-raft"].facts_in([line.encode()])
    assert facts[0]["how"] == "route"


JUST_WON = [
    f"09:00:00.{at}00000 [INFO] raft: Node at {server}:1 [{role}] entering {role} state"
    for at, (server, role) in enumerate(
        [("c", "Follower"), ("a", "Candidate"), ("a", "Leader"), ("b", "Candidate")]
    )
]


def test_a_time_of_day_is_read_without_a_date(tmp_path):
    account = account_of(tmp_path, "hashicorp-raft", *JUST_WON)
    assert account.end_us - account.start_us == 300_000


def test_the_silence_of_a_server_that_has_just_won_is_no_sign_of_an_outage(tmp_path):
    report = LogReport(account_of(tmp_path, "hashicorp-raft", *JUST_WON))
    assert "the cluster had no leader" not in " ".join(report.as_text())


@pytest.mark.parametrize("action", ["aborting pipeline", "pipelining"])
def test_a_peer_that_has_only_an_address_is_a_server(tmp_path, action):
    line = f"09:00:01 [INFO] raft: {action} replication to peer c:1"
    account = account_of(tmp_path, "hashicorp-raft", JUST_WON[2], line)
    assert len(account.log.servers) == 2


def account_after_step_down(folder, timeout="Heartbeat timeout reached"):
    lines = (
        "09:00:04 [WARN] raft: Failed to contact quorum of nodes, stepping down",
        "09:00:04 [INFO] raft: Node at a:1 [Follower] entering Follower state",
        f"09:00:06 [WARN] raft: {timeout}, starting election",
        "09:00:06 [INFO] raft: Node at a:1 [Candidate] entering Candidate state",
        "09:00:08 [WARN] raft: Election timeout reached, restarting election",
    )
    return account_of(folder, "hashicorp-raft", *lines, file="a.log")


def test_the_time_as_a_silent_follower_is_not_proved_to_be_without_a_leader(tmp_path):
    assert account_after_step_down(tmp_path).outages[-1].duration.min_us == 1_000_000


@pytest.mark.parametrize(
    ("timeout", "is_counted"),
    [("Heartbeat timeout reached", True), ('Heartbeat timeout from "b:1" reached', False)],
)
def test_an_outage_is_also_counted_from_the_step_down_unless_a_leader_is_named(
    tmp_path, timeout, is_counted
):
    text = " ".join(LogReport(account_after_step_down(tmp_path, timeout)).as_text())
    assert (LONGER_VIEW.format("a:1", " at 09:00:04", "at least 3 s") in text) == is_counted


def test_the_list_of_programs_says_which_part_of_nats_is_read():
    assert f"({_patterns()['nats'].scope})" in known_programs()


def old_etcd_account(folder, *texts):
    lines = (f"2020-03-02 09:00:0{at}.000000 I | {text}" for at, text in enumerate(texts))
    return account_of(folder, "etcd", *lines, file="a1.log")


@pytest.mark.parametrize(
    ("tally", "has_lost"),
    [
        ("[quorum:2] has received 1 votes and 2", True),
        ("[q:3] has received 2 votes and 3", True),
        ("[quorum:2] has received 1 MsgVoteResp votes and 2", True),
        ("[quorum:3] has received 1 votes and 2", False),
    ],
)
def test_a_candidate_of_etcd_loses_when_a_majority_refuses(tally, has_lost):
    found = _patterns()["etcd"].facts_in([f"raft: a1 {tally} vote rejections".encode()])
    assert [facts[0]["event"] for _, facts in found] == ["election-failed"] * has_lost


def test_a_rejection_in_etcd_shows_a_candidacy_that_the_next_role_ends(tmp_path):
    (election,) = old_etcd_account(
        tmp_path,
        "raft: a1 received vote rejection from b2 at term 4",
        "raft: a1 became follower at term 4",
    ).elections
    assert [candidacy.loss.line for candidacy in election.candidates.values()] == [2]


def test_an_active_connection_of_old_etcd_ends_its_failure(tmp_path):
    (event,) = old_etcd_account(
        tmp_path,
        "raft: a1 became follower at term 4",
        "rafthttp: failed to read c3 on stream Message (unexpected EOF)",
        "rafthttp: the connection with c3 became active",
    ).events
    assert event.is_over
