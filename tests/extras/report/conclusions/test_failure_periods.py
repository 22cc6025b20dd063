"""When the report says that a server failed, and which lines it names for this."""

import pytest

from tests.extras.report import sample_logs

START = "initial configuration: index=1 servers=[]"

FOLLOWS = 'entering follower state: follower="Node at {}:1 [Follower]" leader-address= leader-id='


def refused(server):
    return f'failed to heartbeat to: peer={server}:1 error="dial tcp: connect: connection refused"'


def wins(at, server, term):
    return [
        (at, f'entering candidate state: node="Node at {server}:1 [Candidate]" term={term}'),
        (at + 0.1, f"election won: term={term} tally=2"),
        (at + 0.1, f'entering leader state: leader="Node at {server}:1 [Leader]"'),
    ]


@pytest.fixture
def report(tmp_path):
    def read(**logs):
        texts = {
            name: "".join(
                f"2026-05-06T07:00:{at:06.3f}Z [INFO]  raft: {text}\n" for at, text in lines
            )
            for name, lines in logs.items()
        }
        for name, text in texts.items():
            (tmp_path / f"{name}.log").write_text(text, encoding="utf-8")
        return sample_logs.report(*sorted(tmp_path.iterdir()))

    return read


def periods(report):
    return sorted([line.line for line in problem.lines] for problem in report.problems())


def statement(report, words):
    (found,) = [sentence for sentence in report.sentences() if words in sentence.text]
    return found


@pytest.mark.parametrize(
    "sign", ['pipelining replication: peer="{Voter n2 n2:1}"', "vote granted: from=n2:1 term=3"]
)
def test_a_response_separates_two_failures(report, sign):
    lines = [refused("n2"), refused("n2"), sign, refused("n2"), refused("n2")]
    assert periods(report(n1=enumerate(lines))) == [[1, 2], [4, 5]]


def test_a_short_silence_separates_two_failures(report):
    silent = "failed to contact: server-id=n2 time={}s".format
    lines = [(1, silent(1)), (2, silent(2)), (20, silent(1)), (21, silent(2))]
    assert periods(report(n1=lines)) == [[1, 2], [3, 4]]


@pytest.mark.parametrize(("at", "count"), [(0, 1), (5, 2)])
def test_a_line_of_the_server_separates_the_failures_of_two_writers(report, at, count):
    n2 = [(at, FOLLOWS.format("n2"))]
    assert len(periods(report(n1=[(1, refused("n2"))], n2=n2, n3=[(9, refused("n2"))]))) == count


def test_many_periods_are_counted(report):
    lines = ["vote granted: from=n2:1 term=3", refused("n2")] * 5
    found = report(n1=enumerate(lines))
    assert periods(found) == [[6], [8], [10]]
    assert any("2 earlier periods" in problem.text for problem in found.problems())


def test_an_end_is_at_the_first_failed_connection(report):
    n1 = [(0, START), *wins(1, "n1", 2), (2, "other work"), (20, START)]
    closed = 'failed to heartbeat to: peer=n1:1 error="EOF"'
    found = report(n1=n1, n2=[(5, refused("n1")), (8, closed)])
    end = statement(found, "before its next start")
    assert [(line.file, line.line) for line in end.lines] == [
        ("n2.log", 1), ("n1.log", 5), ("n1.log", 4), ("n1.log", 6),
    ]  # fmt: skip


SILENT = [*wins(1, "n1", 2), (3, "other work"), (20, "other work"), (21, FOLLOWS.format("n1"))]


def test_a_silent_leader_is_not_said_to_be_paused(report):
    found = report(n1=SILENT, n2=wins(9, "n2", 3))
    assert {told.basis for told in found.sentences()} <= {"seen", "concluded"}


def test_one_line_has_no_span(report):
    assert "the same time (2026-05-06, 07:00:01.000 UTC)" in report(n1=[(1, START)]).summary()[0]


def test_a_name_of_one_letter_is_no_article(report):
    assert statement(report(a=[(1, START)]), "started").text == "Server a started."


def test_a_known_leader_without_its_election_is_not_denied(report):
    found = report(n1=[(1, 'entering leader state: leader="Node at n1:1 [Leader]"')])
    assert "didn't find an election" in found.unchecked()
