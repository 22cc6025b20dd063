"""Pasted logs of several servers: headings name the servers, and lines without a writer are still reported."""

import pytest

from raftviz.extras.report.sentences.line_sentences import WRITER_UNKNOWN
from tests.extras.report.sample_logs import report

TIMEOUT = (
    "2026-02-03T08:00:{:02}.000Z [WARN]  raft: heartbeat timeout reached, starting election".format
)
GIVES_UP = "2026-02-03T08:00:01.000Z [WARN]  raft: failed to contact quorum of nodes, stepping down"
ELECTION = [
    "2026-02-03 08:00:01.000000 I | raft: a1 became follower at term 4",
    "2026-02-03 08:00:01.100000 I | raft: b2 became leader at term 4",
]


@pytest.fixture
def pasted(tmp_path):
    def read(*lines):
        (tmp_path / "paste.txt").write_text("\n".join(lines) + "\n", encoding="utf-8")
        return report(tmp_path / "paste.txt")

    return read


def writers(found):
    log = found.account.log
    return {sight.line: log.servers[sight.server - 1] for sight in log.sights()}


@pytest.mark.parametrize(
    "form",
    [
        "{}", "{}:", "### {}", "**{}**", "=== {} ===", "----- {}.log -----", "[{}]", "`{}` logs:", "1. {}",
        "Here are the logs from {} (the old leader):", "<details><summary>{}</summary>", "> **Node {}:**",
        "$ kubectl -n prod logs -c vault {} --tail 20", "docker logs {}", "[root@{} ~]# journalctl -o cat",
        "$ cat /var/log/{}.log", "## {} - follower", "Leader ({}):", "{} / 10.0.0.7",
        "This is the log from {}, which had restarted:", "{}'s logs after the restart",
    ],
)  # fmt: skip
def test_a_heading_names_the_server_of_the_lines_below_it(pasted, form):
    found = pasted(form.format("db-1"), "```text", GIVES_UP, "```", form.format("db-2"), TIMEOUT(5))
    assert writers(found) == {3: "db-1", 6: "db-2"}


def test_a_plain_word_is_a_name_if_the_logs_cover_the_same_time(pasted):
    found = pasted("# oak", TIMEOUT(1), TIMEOUT(5), "# elm", TIMEOUT(3))
    assert writers(found) == {2: "oak", 3: "oak", 5: "elm"}


@pytest.mark.parametrize(
    "headings",
    [
        ("**Before**", "**After**"),
        ("Monday:", "Tuesday:"),
        ("# v1.14.2", "# v1.15.0"),
        ("Run 1:", "Run 2:"),
    ],
)
def test_other_headings_name_no_server(pasted, headings):
    found = pasted(headings[0], TIMEOUT(1), headings[1], TIMEOUT(5))
    assert set(writers(found).values()) == {"paste"}


def test_a_sentence_ends_the_lines_of_a_server(pasted):
    found = pasted(
        "n1:", TIMEOUT(1), "n2:", TIMEOUT(2), "At the same time, another one logs", TIMEOUT(3)
    )
    assert writers(found).get(6) != "n2"


def test_a_server_that_a_sentence_only_mentions_is_no_writer(pasted):
    found = pasted("After I stopped n1:", TIMEOUT(1), "Logs after I started n2:", TIMEOUT(2))
    assert set(writers(found).values()) == {"paste"}


def test_a_remark_can_stand_between_a_heading_and_its_log(pasted):
    found = pasted("# n1", "It was very slow, and logged this:", TIMEOUT(1), "# n2", TIMEOUT(2))
    assert writers(found) == {3: "n1", 5: "n2"}


def test_roles_tell_the_logs_of_one_time_apart(pasted):
    found = pasted("Leader logs:", GIVES_UP, "Follower logs:", TIMEOUT(0), TIMEOUT(5))
    assert writers(found) == {2: "“Leader”", 4: "“Follower”", 5: "“Follower”"}


def test_a_prefix_wins_over_a_heading(pasted):
    found = pasted("n1:", f"web | {TIMEOUT(1)}", "n2:", TIMEOUT(2))
    assert writers(found) == {2: "web", 4: "n2"}


def test_an_address_on_the_host_of_a_server_means_this_server(pasted):
    line = "2026-02-03T08:00:01.000Z [WARN]  raft: {}".format
    found = pasted(
        line("failed to contact: server-id=elm time=2s"),
        line("rejecting vote request since we have a leader: from=elm:8300 leader="),
    )
    assert "elm:8300" not in found.account.log.servers


@pytest.mark.parametrize(
    ("line", "value"),
    [
        ("2026-02-03 08:01:30.000000 W | wal: sync duration of 42.5s, expected less than 1s", "42.5 s"),
        ("2026-02-03 08:01:30.000000 C | mvcc: cannot commit tx (disk full)", "disk full"),
        ('2026-02-03T08:01:30.000Z\tfatal\tetcdmain/etcd.go:9\tdiscovery failed\t{"a": 1}', "discovery failed"),
        ("panic: runtime error: index out of range", "index out of range"),
        ("panic: tocommit(9) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?", "tocommit(9)"),
    ],
)  # fmt: skip
def test_a_problem_is_reported_although_its_server_is_unknown(pasted, line, value):
    found = pasted(*ELECTION, line)
    texts = [statement.text for statement in (found.headlines()[0], *found.problems())]
    assert any(value in text and WRITER_UNKNOWN in text for text in texts)


def test_a_panic_that_go_repeats_counts_once(pasted):
    error = "tocommit(9) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?"
    logged = f"2026-02-03 08:00:01.001000 C | raft: {error}"
    found = pasted("# n1", ELECTION[0], logged, f"panic: {error}")
    assert [event.count for event in found.account.events if event.kind == "panic"] == [1]
