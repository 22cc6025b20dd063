"""What single lines of known programs say, according to the sources of these programs."""

import pytest

from raftviz.extras.report.patterns.log_facts import EVENTS
from raftviz.extras.report.patterns.log_pattern import read_pattern, shipped_patterns
from raftviz.resources import asset_path
from tests.extras.report.patterns.line_facts import KAFKA, META, facts_of

A, B = "10.0.0.1:1", "10.0.0.2:1"
METRICS = "report_metrics: Metrics{id:1, Follower, term:3, vote:%s, last_log:7, %s, membership:{%s"
TRACE = (
    '{"event":{"name":"X","nid":"1","state":{"term":2,"vote":"1","commit":2},"role":"StateLeader","log":3,'
    '"conf":[[],[]],"msg":{"type":"%s","term":2,"from":"%s","to":"%s","entries":0,"logTerm":%d,"index":3,'
)
VOTE = "Vote request VoteRequestData(clusterId='x', topics=[TopicData(partitions=[PartitionData(%s)])]) "

# Each line, with facts that it states. None: it must not state this fact.
LINES = {
    "etcd": [
        ("a switched to configuration voters=(10 11) learners=(12)", {"members": "a b"}),
        ("raft.node: a lost leader b at term 8", {"last_leader": "b", "term": "8", "leader": None}),
        ("a no leader at term 4; dropping index reading msg", {"event": "no-leader"}),
        ("a received MsgPreVoteResp from b at term 4", {"pre_voter": "b", "voter": None}),
        ("a received MsgPreVoteResp rejection from b at term 4", {"pre_refuser": "b"}),
        ("a [logterm: 2, index: 6, vote: 0] cast MsgPreVote for b [logterm: 2, index: 6] at term 2", {"voted_for": None, "alive": "b"}),
        ("a [logterm: 2, index: 10, vote: 0] rejected MsgVote from b [logterm: 2, index: 9] at term 3", {"refused": "b", "why": "log"}),
        ("a [logterm: 2, index: 6, vote: c] rejected MsgVote from b [logterm: 3, index: 4] at term 4", {"why": "voted"}),
        ("a [logterm: 2, index: 6, vote: 0] rejected MsgPreVote from b [logterm: 2, index: 6] at term 4", {"pre_refused": "b", "why": None}),
        ("a [logterm: 2, index: 6, vote: c] ignored MsgVote from b [logterm: 2, index: 6] at term 2: lease is not expired", {"why": "leader", "term": None}),
        ("a [term: 1] received a MsgHeartbeat message with higher term from b [term: 6]", {"leader": "b", "term": "6"}),
        ("a [term: 1] received a MsgAppResp message with higher term from b [term: 6]", {"leader": None, "term": "6"}),
        ("a [term 2] starts to transfer leadership to b", {"event": "hand-over", "to_server": "b"}),
        ("b [term 2] received MsgTimeoutNow from a and starts an election to get leadership.", {"event": "transfer"}),
        ('"msg":"slow fdatasync","took":"1m3.5s"', {"event": "slow-disk", "duration": "63500ms"}),
        ("W | wal: sync duration of 1.25s, expected less than 1s", {"duration": "1250ms"}),
        ("etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 250µs, to b)", {"duration": "0.25ms"}),
        ("tocommit(9) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?", {"event": "lost-data"}),
        ('prober detected unhealthy status\t{"remote-peer-id": "b", "error": "x509: certificate has expired"}', {"unreachable": "b", "how": "tls"}),
        ("health check for peer b could not connect: dial tcp: lookup n2 on 10.0.0.9:53: no such host", {"how": "name"}),
        ("rafthttp: failed to dial b on stream Message (dial tcp 10.0.0.2:1: i/o timeout)", {"unreachable": "b", "how": "timeout"}),
        ('"msg":"removed member","local-member-id":"a","removed-remote-peer-id":"b"', {"removed": "b"}),
        ('"msg":"added member","added-peer-id":"b","added-peer-peer-urls":["http://h:1"]', {"added": "b http://h:1"}),
        ("membership: added member b [http://h:1] to cluster c from store", {"added": None, "other_name": "b http://h:1"}),
        ('"msg":"server error","error":"the member has been permanently removed from the cluster"', {"event": "removed-self"}),
    ],
    "hashicorp-raft": [
        (f"raft: heartbeat timeout reached, starting election: last-leader-addr={B} last-leader-id=b", {"last_leader": f"{B} b", "leader": None}),
        ("raft: heartbeat timeout reached, starting election: last-leader-addr= last-leader-id=", {"last_leader": None}),
        (f'raft: Heartbeat timeout from "{B}" reached, starting election', {"last_leader": B}),
        ("raft: pre-vote campaign failed, waiting for election timeout: term=3 tally=1", {"event": "pre-vote-failed", "term": None}),
        ("raft: pre-vote granted: from=b term=4 tally=2", {"pre_voter": "b", "term": None}),
        ('"@message":"election won","@module":"raft","tally":2,"term":3}', {"role": "leader", "term": "3"}),
        ('raft: entering follower state: follower="Node at [::]:8201 [Follower]" leader-address=[::]:8201 leader-id=b', {"address": None, "leader": "b"}),
        (f"raft: rejecting pre-vote request since our last term is greater: candidate={B} last-term=3", {"pre_refused": B, "why": "log", "refused": None}),
        (f"raft: Rejecting vote request from {B} since we have a leader: {A}", {"refused": B, "leader": A}),
        (f'raft: failed to make requestVote RPC: target="{{Voter b {B}}}" error="connect: connection refused" term=4', {"unreachable": f"b {B}", "how": "refused", "term": None}),
        (f"raft: Failed to AppendEntries to {{Voter b {B}}}: EOF", {"unreachable": f"b {B}", "how": "closed"}),
        ('"@message":"failed to contact","server-id":"b","time":500000000}', {"unreachable": "b", "duration": "500ms"}),
        ('"@message":"updating configuration","command":3,"server-addr":"","server-id":"b"', {"removed": "b", "added": None}),
        (f"raft: updating configuration: command=AddNonvoter server-id=b server-addr={B}", {"added": f"b {B}"}),
        (f'raft: initial configuration: index=1 servers="[{{Suffrage:Voter ID:a Address:{A}}} {{Suffrage:Nonvoter ID:b Address:{B}}}]"', {"members": "a", "other_name": f"a {A}"}),
        ('"@message":"adding server","addr":{"IP":"10.0.0.2","Port":1,"Zone":""},"name":"b.global"', {"other_name": f"b {B}"}),
        ("agent: Caught: signal=terminated", {"event": "stop"}),
    ],
    "openraft": [
        (METRICS % ("T3-N2:uncommitted", "last_applied:T1-N1-7, leader:None(since_last_ack:None ms)", ""), {"voted_for": "2", "log_term": "1", "leader": "-"}),
        (METRICS % ("<T3-N2:Q>", "local_committed:T1-N1.5, cluster_committed:T1-N1.6, last_applied:T1-N1.5, leader:2", ""), {"voted_for": None, "commit": "5", "log_term": None}),
        (METRICS % ("<T3-N2:Q>", "last_applied:None, leader:2", 'voters:[{1:Node { addr: "h:1", x: 2 },2:EmptyNode}], learners:[3:{}]'), {"members": "1 2"}),
        ("vote_handler: vote is changing from T2-N1:committed to T3-N2:committed", {"leader": "2", "term": "3"}),
    ],
    "etcd-raft-trace": [
        (TRACE % ("MsgAppResp", 2, 1, 0), {"index": "3", "log_term": None}),
        (TRACE % ("MsgApp", 2, 1, 1), {"index": "3", "log_term": None}),
        (TRACE % ("MsgApp", 1, 2, 2), {"log_term": "2"}),
    ],
    "nats": [
        (META + "Sending out voteRequest {term:3 lastTerm:2 lastIndex:5 candidate:aaaa reply:}", {"role": "candidate", "term": "3"}),
        (META + "Received a voteResponse &{term:2 peer:bbbb granted:true empty:false}", {"voter": "bbbb", "term": None}),
        ("[INF] JetStream cluster new metadata leader: n2/east", {"leader": "n2"}),
    ],
    "kafka-kraft": [
        (KAFKA + "Completed transition to Leader(localReplicaKey=ReplicaKey(id=1, directoryId=x), epoch=4, epochStartOffset=0) from CandidateState(epoch=4)", {"role": "Leader", "term": "4"}),
        (KAFKA + "Completed transition to FollowerState(fetchTimeoutMs=2000, epoch=5, leader=2, voters=[1, 2, 3]) from Leader(epoch=4)", {"leader": "2", "term": "5", "members": "1, 2, 3"}),
        (KAFKA + "Completed transition to ProspectiveState(epoch=4, leaderId=OptionalInt[2])", {"role": "pre-candidate", "leader": None}),
        (KAFKA + "Completed transition to Voted(epoch=5, votedId=2, voters=[1, 2, 3])", {"voted_for": "2"}),
        (KAFKA + "Completed transition to Unattached(epoch=6, votedKey=null) from Voted(epoch=5, votedId=2)", {"term": "6", "voted_for": None, "event": "no-leader"}),
        (KAFKA + VOTE % "candidateEpoch=5, candidateId=12" + "with epoch 5 is rejected", {"refused": "12", "term": "5"}),
        (KAFKA + VOTE % "replicaEpoch=5, replicaId=2, preVote=true" + "with epoch 5 is granted", {"voted_for": None, "alive": "2"}),
        (KAFKA + "Connection to node 2 (k2/10.0.0.2:9093) could not be established.", {"unreachable": "2"}),
    ],
}  # fmt: skip

SILENT = [
    ("etcd", '"msg":"peer became inactive","peer-id":"b","error":"failed to read b (context canceled)"'),
    ("etcd", '"msg":"rejected Raft message from removed member","removed-member-id":"b"'),
    ("etcd", '"msg":"ignore already added member","added-peer-id":"b"'),
    ("hashicorp-raft", "raft: added peer, starting replication: peer=b"),
    ("hashicorp-raft", "raft: pre-vote denied: from=b term=3 tally=1"),
    ("hashicorp-raft", "agent: Caught: signal=hangup"),
    ("nats", "[DBG] RAFT [aaaa - S-R3F-abcd] Switching to leader"),
    ("kafka-kraft", KAFKA + "Attempting durable transition to Leader(localId=1, epoch=4)"),
]  # fmt: skip


@pytest.fixture(scope="module")
def patterns():
    return {pattern.name: pattern for pattern in shipped_patterns()}


@pytest.mark.parametrize(
    ("name", "line", "expected"), [(name, *line) for name, lines in LINES.items() for line in lines]
)
def test_a_line_says_what_the_program_means(patterns, name, line, expected):
    told = {
        key: value for fact in facts_of(patterns[name], line)[::-1] for key, value in fact.items()
    }
    assert {key: told.get(key) for key in expected} == expected


@pytest.mark.parametrize(("name", "line"), SILENT)
def test_a_line_that_only_resembles_an_event_says_nothing(patterns, name, line):
    assert facts_of(patterns[name], line) == []


def test_shipped_patterns_use_only_known_events(patterns):
    lines = [
        line_pattern
        for pattern in patterns.values()
        for _, row in pattern.lines
        for line_pattern in row
    ]
    events = {
        line_pattern.constants.get("event") for line in lines for line_pattern in (line, *line.also)
    }
    assert events - {None} <= EVENTS.keys()


@pytest.mark.parametrize("name", LINES)
def test_the_time_grows_linearly_with_a_line(name):
    """An expression whose time grows with the square of the length needs far longer than the limit."""
    text = (asset_path("log-patterns") / f"{name}.toml").read_text(encoding="utf-8")
    pattern = read_pattern(text, name, limit_s=5)
    starts = " ".join(line[: len(line) * 2 // 3] for line, _ in LINES[name])
    for line in (starts * (100_000 // len(starts)), "a" * 100_000 + " " + starts):
        assert len(facts_of(pattern, line)) < len(line)
