"""A report begins with the error that stopped the Raft of a server, and names its reason."""

import pytest

from tests.extras.report.sample_logs import report, write_etcd_logs

NATS = "[9] 2026/05/06 07:08:{:02}.000000 {}".format
KAFKA = "[2026-05-06 07:08:{:02},000] {}".format
PLAIN = "2026-05-06T07:08:{:02}.000Z {}".format

NATS_OUTAGE = NATS(1, "[INF] JetStream cluster no metadata leader")
WRITE_ERROR = "[ERR] RAFT [Ab1Cd - S-R3F-x] Critical write error: quota exceeded"
DISABLED = "[ERR] JetStream out of File resources, will be DISABLED"
KAFKA_OUTAGE = KAFKA(
    1, "INFO [RaftManager id=2] Completed transition to Unattached(epoch=4, voters=[1, 2])"
)
CONSUL_OUTAGE = PLAIN(1, "[WARN]  agent.server.raft: heartbeat timeout reached, starting election")
ETCD_OUTAGE = PLAIN(1, "\tinfo\traft/raft.go:1\ta1a1a1 became candidate at term 2")


@pytest.fixture
def read(tmp_path):
    def report_about(*lines):
        (tmp_path / "paste.txt").write_text("".join(f"{line}\n" for line in lines))
        return report(tmp_path / "paste.txt")

    return report_about


@pytest.mark.parametrize(
    ("before", "line"),
    [
        (NATS_OUTAGE, NATS(5, WRITE_ERROR)),
        (NATS_OUTAGE, NATS(5, "[ERR] JetStream cluster meta group critical write error: quota exceeded")),
        (NATS_OUTAGE, NATS(5, "[ERR] File system quota exceeded while writing, disabling JetStream")),
        (NATS_OUTAGE, NATS(5, "[FTL] Can't start JetStream: quota exceeded")),
        (KAFKA_OUTAGE, KAFKA(5, "ERROR Encountered fatal fault: quota exceeded (org.apache.kafka.Handler)")),
        (KAFKA_OUTAGE, KAFKA(5, "ERROR Shutdown broker because quota exceeded (kafka.log.LogManager)")),
        (CONSUL_OUTAGE, PLAIN(5, '[ERROR] agent: Error starting agent: error="Failed to start Raft: quota exceeded"')),
        (CONSUL_OUTAGE, "panic: quota exceeded"),
        (ETCD_OUTAGE, PLAIN(5, '\tfatal\tetcdserver/raft.go:9\tfailed to save\t{"error": "quota exceeded"}')),
        (
            PLAIN(1, " INFO openraft::engine: become leader id=1 server_state_handler"),
            PLAIN(5, "ERROR openraft::core::raft_core: quit RaftCore::main on error error=quota exceeded"),
        ),
    ],
)  # fmt: skip
def test_a_fatal_error_comes_first_with_its_reason(read, before, line):
    found = read(before, line)
    assert "quota exceeded" in found.headlines()[0].text
    assert not any("quota exceeded" in problem.text for problem in found.problems())


def test_a_fatal_error_comes_before_the_elections_of_a_whole_cluster(tmp_path):
    paths = write_etcd_logs(tmp_path)
    line = '{"level":"fatal","ts":"2026-05-06T07:08:03.000Z","caller":"etcdserver/raft.go:1","msg":"cannot save","error":"quota exceeded"}\n'
    paths[0].write_text(paths[0].read_text() + line)
    assert "“cannot save: quota exceeded”" in report(*paths).headlines()[0].text


@pytest.mark.parametrize(("seconds", "has_reason"), [(5, True), (30, False)])
def test_a_consequence_has_only_the_reason_just_before_it(read, seconds, has_reason):
    first = read(NATS(5, WRITE_ERROR), NATS(seconds, DISABLED)).headlines()[0]
    assert "disabled JetStream" in first.text
    assert ("quota exceeded" in first.text) is has_reason


def test_a_failed_write_has_its_reason(read):
    line = PLAIN(1, '[ERROR] agent.server.raft: failed to commit logs: error="quota exceeded"')
    assert "“quota exceeded”" in read(line).headlines()[0].text


def test_a_vote_that_was_meant_for_another_disk_is_quoted(read):
    text = (
        "Candidate sent a voter key (Optional[ReplicaKey(id=2, directoryId=Optional[0123456789012345678901])]) in the "
        "VOTE request that doesn't match the local key (OptionalInt[2], abcdefghijabcdefghijab); rejecting the vote"
    )
    line = KAFKA(1, f"INFO [RaftManager id=2] {text} (org.apache.kafka.raft.KafkaRaftClient)")
    assert f"“{text}”" in read(line).headlines()[0].text
