"""What the report says about lines of a known program that are not about elections, and its caveats."""

import pytest

from raftviz.extras.report.attribution.writers import UNKNOWN_WRITERS
from raftviz.extras.report.log_files import LogOpening
from raftviz.extras.report.patterns.log_pattern import read_pattern
from raftviz.extras.report.sentences.cause_sentences import UNKNOWN_CAUSE
from raftviz.extras.report.sentences.leader_sentences import UNKNOWN_CAUSES
from raftviz.files.scenario_files import UnreadableError
from raftviz.system.input_errors import ScriptError
from tests.extras.report.sample_logs import _patterns, report

KAFKA = "[2026-02-03 08:00:01,000] WARN {}".format
NATS = "[1] 2026/02/03 08:00:{:02}.000000 [WRN] {}".format
VAULT = "2026-02-03T08:00:01.000Z [INFO]  {}".format


@pytest.fixture
def log(tmp_path):
    def write(*lines, name="one.log"):
        (tmp_path / name).write_text("\n".join(lines) + "\n", encoding="utf-8")
        return tmp_path / name

    return write


def refusal(path):
    opening = LogOpening([str(path)])
    with pytest.raises(UnreadableError) as raised:
        list(opening.working())
    return str(raised.value), opening.unknown is not None


@pytest.mark.parametrize(
    ("program", "line", "part"),
    [
        ("kafka-kraft", KAFKA("Deleted segment 7 (kafka.log.LocalLog)"), "LocalLog"),
        ("hashicorp-raft", VAULT("storage.raft: compacting logs: from=1 to=9"), "storage.raft"),
        ("hashicorp-raft", VAULT("core: vault is unsealed"), "core"),
        ("etcd", "2026-02-03 08:00:01.000000 I | etcdmain: stopping listening", "etcdmain"),
        ("etcd", '{"level":"info","ts":"2026-02-03T08:00:01Z","caller":"mvcc/index.go:1","msg":"compact"}', "compact"),
        ("hashicorp-raft", "Feb 03 08:00:01 db vault[7]: Error initializing listener", ""),
        ("nats", NATS(1, "JetStream out of resources"), "out of resources"),
        ("openraft", "2026-02-03T08:00:01.000Z INFO openraft::core::sm: building", "openraft::core::sm"),
    ],
)  # fmt: skip
def test_a_known_program_is_told_which_lines_to_fetch(log, program, line, part):
    text, asks_for_pattern = refusal(log(line))
    assert _patterns()[program].fetch.removesuffix(".") in text
    assert part in text
    assert not asks_for_pattern


@pytest.mark.parametrize("line", ["2026/02/03 08:00:01 [INFO] raft: hello", "panic: no such key"])
def test_another_program_is_no_known_one(log, line):
    assert refusal(log(line))[1]


@pytest.mark.parametrize(
    ("line", "value"),
    [
        (KAFKA("[QuorumController id=7] write: failed with TimeoutException. Renouncing leadership"), "Server 7"),
        (VAULT("storage.raft: snapshot restore progress: id=2-9 percent-complete=3%"), "snapshot"),
        (NATS(1, "10.1.1.1:6222 - rid:9 - Readloop processing time: 1m3s"), "1 min 3 s"),
        (NATS(1, "JetStream cluster stream 'A > Orders' has NO quorum, stalled"), "A > Orders"),
    ],
)  # fmt: skip
def test_a_report_begins_with_what_the_lines_are_about(log, line, value):
    found = report(log(line))
    assert value in found.headlines()[0].text
    assert found.account.log.files[0].pattern.fetch in found.advice()


def test_a_topic_does_not_hide_an_outage(log):
    stream = "JetStream cluster stream 'A > B' has NO quorum, stalled"
    found = report(log(NATS(1, "JetStream cluster no metadata leader"), NATS(2, stream)))
    assert [statement.lines[0].line for statement in (found.headlines()[0], *found.problems())] == [
        1,
        2,
    ]


def test_a_panic_of_a_known_program_is_reported(log):
    found = report(log(VAULT("core: vault is unsealed"), "panic: invalid page"))
    assert "invalid page" in found.headlines()[0].text


def test_a_topic_needs_a_sentence():
    with pytest.raises(ScriptError, match="says"):
        read_pattern("[[line]]\ncontains = 'a'\n[[topic]]\ncontains = 'b'", "mine")


def test_kafka_can_leave_out_the_space_before_the_epoch(log):
    line = KAFKA("[RaftManager id=1] Completed transition to CandidateState(localId=1, localDirectoryId=x,epoch=9, retries=1)")  # fmt: skip
    assert [election.term for election in report(log(line)).account.elections] == [9]


def test_a_caveat_about_several_files_stands_once(log):
    paths = [log(f"{at} became follower at term 2", name=f"n{at}.log") for at in (1, 2, 3)]
    (note,) = report(*paths).notes
    assert all(path.name in note for path in paths)


def test_the_caveats_of_several_clusters_stand_once_at_the_end(log):
    test = ["=== RUN TestElection", "1 became leader at term 2"]
    found = report(log(*test, *test))
    lines = [line.strip() for line in found.as_text()]
    assert lines[-1] == found.unchecked()
    assert {lines.count(note) for note in (*found.notes, found.unchecked())} == {1}


def test_an_unknown_cause_is_one_caveat_for_all_elections(log):
    found = report(
        log(
            *(f"2026-02-03 08:00:0{at} I | raft: a1 became candidate at term {at}" for at in (3, 7))
        )
    )
    assert UNKNOWN_CAUSE not in " ".join(statement.text for statement in found.sentences())
    assert UNKNOWN_CAUSES.format("2 elections") in found.summary()


def test_a_client_that_only_quotes_an_error_is_no_server(log):
    server = log("2026-02-03 08:00:01 I | raft: a1 became follower at term 2", name="n1.log")
    client = log("2026-02-03 08:00:02 get failed: etcdserver: request timed out", name="api.log")
    found = report(server, client)
    assert list(found.account.log.servers) == ["a1"]
    assert found.notes == [UNKNOWN_WRITERS.format(file="api.log")]
    assert "request timed out" in found.headlines()[0].text
