"""What real programs log in several versions, levels and forms, and what it means."""

from pathlib import Path

import pytest

from raftviz.extras.report.log_report import LogReport
from raftviz.extras.report.sentences.cause_sentences import LEADER_CRASHED, STEPPED_DOWN
from tests.extras.report.sample_logs import report


def told(folder: Path, lines: str, name: str = "n1") -> LogReport:
    """Return the report about a log. Each line begins with the seconds after 07:08."""
    path = folder / f"{name}.log"
    path.write_text(lines)
    return report(path)


def hclog(*lines: tuple[float, str]) -> str:
    """Return lines as Consul, Nomad and Vault write them."""
    return "".join(f"2026-05-06T07:08:{at:06.3f}Z [INFO]  {text}\n" for at, text in lines)


def hclog_json(*lines: tuple[float, str, str, str]) -> str:
    """Return lines as Consul, Nomad and Vault write them with the option for JSON."""
    return "".join(
        f'{{"@level":"info","@message":"{text}","@module":"{module}",'
        f'"@timestamp":"2026-05-06T07:08:{at:06.3f}000Z"{more}}}\n'
        for at, module, text, more in lines
    )


START = 'nomad.raft: initial configuration: index=0 servers="[]"'
CANDIDATE = 'nomad.raft: entering candidate state: node="Node at 10.0.0.1:1 [Candidate]" term={}'
WON_PRE_VOTE = (
    "nomad.raft: pre-vote successful, starting election: term={} tally=2 refused=0 votesNeeded=2"
)
LEADER = 'nomad.raft: entering leader state: leader="Node at 10.0.0.1:1 [Leader]"'


def test_a_lost_pre_vote_is_no_election(tmp_path):
    lines = hclog(
        (1, CANDIDATE.format(7)),
        (1.1, WON_PRE_VOTE.format(7)),
        (1.2, LEADER),
        (5, CANDIDATE.format(8)),
    )
    assert [election.term for election in told(tmp_path, lines).account.elections] == [7]


def test_versions_without_pre_votes_keep_their_elections(tmp_path):
    lines = hclog((1, CANDIDATE.format(7)), (3, CANDIDATE.format(8)), (3.2, LEADER))
    assert [election.term for election in told(tmp_path, lines).account.elections] == [7, 8]


def test_a_pre_vote_is_no_vote(tmp_path):
    lines = hclog(
        (1, CANDIDATE.format(7)),
        (1.1, "nomad.raft: pre-vote granted: from=b term=7 tally=2"),
        (1.2, "nomad.raft: vote granted: from=c term=7 tally=2"),
        (1.3, LEADER),
    )
    assert len(told(tmp_path, lines).account.elections[0].voters) == 2


def test_a_single_request_without_a_candidate_says_nothing_about_clocks(tmp_path):
    (tmp_path / "n2.log").write_text(
        hclog(
            (30, "nomad.raft: lost leadership because received a requestVote with a newer term"),
            (
                31,
                LEADER.replace("leader", "follower").replace("0.1:1 [Leader]", "0.2:1 [Follower]"),
            ),
        )
    )
    (tmp_path / "n1.log").write_text(
        hclog(
            (1, CANDIDATE.format(7)),
            (1.1, "nomad.raft: vote granted: from=10.0.0.2:1 term=7 tally=2"),
        )
    )
    assert report(*sorted(tmp_path.iterdir())).as_json()["clocks"] == {}


def outages(folder: Path, lines: str) -> list[tuple[str, int]]:
    """Return why the servers stopped, and the second of the last sign of life."""
    account = told(folder, lines).account
    return [
        (event.kind, event.first.time_us // 1_000_000 % 60)
        for event in account.events
        if event.kind != "started"
    ]


@pytest.mark.parametrize("text", ["agent: Requesting shutdown", "nomad: Caught signal: terminated"])
def test_a_server_that_is_shut_down(tmp_path, text):
    assert outages(tmp_path, hclog((1, CANDIDATE.format(7)), (2, text))) == [("stopped", 2)]


def test_reading_the_settings_again_is_no_shutdown(tmp_path):
    lines = hclog((1, CANDIDATE.format(7)), (2, "agent: Caught signal: hangup"))
    assert outages(tmp_path, lines) == []


def test_vault_restarts_raft_without_a_restart_of_the_server(tmp_path):
    text = START.replace("nomad", "storage")
    assert outages(tmp_path, hclog((1, text), (2, CANDIDATE.format(7)), (3, text))) == []


RESTARTS = {
    "Nomad": hclog_json(
        (1, "nomad.raft", "entering candidate state", ',"node":{},"term":7'),
        (9, "agent", "Loaded configuration from n1.json", ""),
        (9.1, "nomad.raft", "initial configuration", ',"index":1'),
    ),
    "Consul": hclog_json(
        (1, "agent.server.raft", "entering candidate state", ',"node":{},"term":7'),
        (9, "agent.tlsutil", "Update", ',"version":1'),
        (9.1, "agent.server.raft", "initial configuration", ',"index":1'),
    ),
    "etcd, text": "raft2026/05/06 07:08:01 INFO: a1 became candidate at term 7\n"
    "2026-05-06 07:08:09.100000 I | etcdmain: etcd Version: 3.4.5\n"
    "2026-05-06 07:08:09.200000 I | etcdserver: starting member a1 in cluster c0\n",
    "etcd, console": "2026-05-06T07:08:01.000Z\tINFO\traft\traft.go:1\ta1 became candidate at term 7\n"
    '2026-05-06T07:08:09.100Z\tINFO\tetcdmain/etcd.go:1\tRunning: \t{"args": ["etcd"]}\n'
    '2026-05-06T07:08:09.200Z\tINFO\tetcdserver/raft.go:1\tstarting local member\t{"local-member-id": "a1", '
    '"cluster-id": "c0"}\n',
    "etcd, JSON": '{"level":"info","ts":"2026-05-06T07:08:01.000Z","msg":"a1 became candidate at term 7"}\n'
    '{"level":"info","ts":"2026-05-06T07:08:09.100Z","msg":"configuring peer listeners"}\n'
    '{"level":"info","ts":"2026-05-06T07:08:09.200Z","msg":"starting local member","local-member-id":"a1",'
    '"cluster-id":"c0"}\n',
}


@pytest.mark.parametrize("lines", RESTARTS.values(), ids=RESTARTS)
def test_the_first_line_after_a_crash_belongs_to_the_restart(tmp_path, lines):
    assert outages(tmp_path, lines) == [("ended", 1)]


def test_json_without_the_names_of_nodes(tmp_path):
    lines = hclog_json(
        (1, "nomad.raft", "entering candidate state", ',"node":{},"term":7'),
        (2, "nomad.raft", "entering leader state", ',"leader":{}'),
    )
    assert told(tmp_path, lines).as_json()["elections"][0]["leader"] == "n1"


NAMES = {
    "Consul, JSON": hclog_json(
        (1, "agent.server", "Adding LAN server", ',"server":"s2 (Addr: tcp/10.0.0.2:1) (DC: a)"'),
        (2, "agent.server.raft", "pipelining replication", ',"peer":{"Suffrage":0,"ID":"b2b2b2b2","Address":"10.0.0.2:1"}'),
    ),
    "Nomad": hclog(
        (1, 'nomad: adding server: server="s2.global (Addr: 10.0.0.2:1) (DC: a)"'),
        (2, 'nomad.raft: pipelining replication: peer="{Voter b2b2b2b2 10.0.0.2:1}"'),
    ),
}  # fmt: skip


@pytest.mark.parametrize("lines", NAMES.values(), ids=NAMES)
def test_a_peer_has_one_name(tmp_path, lines):
    assert told(tmp_path, lines).as_json()["servers"] == ["n1", "s2"]


def test_a_log_names_its_own_server(tmp_path):
    lines = hclog((1, 'storage.raft: creating Raft: config="{LocalID:\\"s1\\"}"'), (2, START))
    assert told(tmp_path, lines, "vault").as_json()["servers"] == ["s1"]


def test_a_log_names_the_address_of_its_own_server(tmp_path):
    lines = "  Advertise Addrs: HTTP: 10.0.0.1:2; RPC: 10.0.0.1:1; Serf: 10.0.0.1:3\n"
    lines += hclog((1, 'nomad: adding server: server="s1.global (Addr: 10.0.0.1:1) (DC: a)"'))
    assert told(tmp_path, lines, "nomad").as_json()["servers"] == ["s1"]


def test_a_server_can_replace_itself_as_the_leader(tmp_path):
    lines = hclog(
        (1, CANDIDATE.format(7)),
        (1.2, LEADER),
        (2, LEADER.replace("leader", "follower").replace("Leader", "Follower")),
        (3, CANDIDATE.format(8)),
        (3.2, LEADER),
    )
    assert told(tmp_path, lines).as_json()["elections"][1]["cause"] == STEPPED_DOWN.format("n1")


@pytest.mark.parametrize(
    "text",
    [
        LEADER.replace("leader", "follower").replace("Leader", "Follower"),
        "nomad.raft: heartbeat timeout reached, starting election: last-leader-addr=10.0.0.2:1",
        "nomad.raft: vote granted: from=b term=7 tally=1",
    ],
)
def test_votes_for_a_server_that_is_no_candidate(tmp_path, text):
    vote = "nomad.raft: vote granted: from=c term=7 tally=2"
    assert told(tmp_path, hclog((1, text), (2, vote))).violations == []


def test_a_request_that_a_server_ignores_belongs_to_another_term(tmp_path):
    line = (
        "2026-05-06 07:08:01.1 I | raft: a1 [logterm: 6, index: 3, vote: 0] ignored MsgVote from a2 "
        "[logterm: 6, index: 3] at term 6: lease is not expired (remaining ticks: 4)\n"
        "2026-05-06 07:08:01.2 I | raft: a1 became follower at term 7\n"
    )
    assert told(tmp_path, line).account.elections == []


# etcd 3.4 writes the time of lines about Raft in seconds, if the logger is capnslog.

SECONDS = {
    "n1": "2026-05-06 07:08:00.500000 I | etcdserver: starting member a1a1a1a1 in cluster c0\n"
    "raft2026/05/06 07:08:01 INFO: a1a1a1a1 became candidate at term 2\n"
    "raft2026/05/06 07:08:01 INFO: a1a1a1a1 received MsgVoteResp from a2a2a2a2 at term 2\n"
    "raft2026/05/06 07:08:01 INFO: a1a1a1a1 became leader at term 2\n",
    "n2": "2026-05-06 07:08:01.300000 I | etcdserver: starting member a2a2a2a2 in cluster c0\n"
    "raft2026/05/06 07:08:01 INFO: a2a2a2a2 [logterm: 1, index: 3, vote: 0] cast MsgVote for a1a1a1a1 [logterm: 1, index: 3] "
    "at term 2\n"
    "2026-05-06 07:08:04.200000 E | rafthttp: failed to read a1a1a1a1 on stream MsgApp v2 (unexpected EOF)\n"
    "raft2026/05/06 07:08:05 INFO: a2a2a2a2 became candidate at term 3\n"
    "raft 2026/05/06 07:08:05 INFO: a2a2a2a2 became leader at term 3\n",
    "n3": "2026-05-06 07:08:01.300000 I | etcdserver: starting member a3a3a3a3 in cluster c0\n"
    "2026-05-06 07:08:04.201000 E | rafthttp: failed to read a1a1a1a1 on stream MsgApp v2 (unexpected EOF)\n",
}


@pytest.fixture
def in_seconds(tmp_path) -> LogReport:
    for name, lines in SECONDS.items():
        (tmp_path / f"{name}.log").write_text(lines)
    return report(*sorted(tmp_path.iterdir()))


def test_times_in_seconds_are_no_difference_of_clocks(in_seconds):
    assert in_seconds.as_json()["clocks"] == {}


def test_a_closed_connection_does_not_prove_that_the_leader_crashed(in_seconds):
    assert in_seconds.as_json()["elections"][1]["cause"] != LEADER_CRASHED.format("n1")


def test_times_in_seconds_make_the_time_without_a_leader_less_exact(in_seconds):
    (outage,) = in_seconds.as_json()["outages"]
    assert outage["min_ms"] == 0
    assert 1_800 <= outage["max_ms"] <= 3_000
