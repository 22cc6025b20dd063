"""The report names a server only if the lines prove it."""

import re

import pytest

from raftviz.extras.report.attribution.writers import UNKNOWN_WRITERS
from raftviz.extras.report.sentences.leader_sentences import (
    MAY_BE_OVER,
    RIVAL,
    UNKNOWN_LOSS,
    UNKNOWN_WINNER,
)
from raftviz.extras.report.sentences.line_sentences import WRITER_UNKNOWN
from raftviz.extras.report.window.rows import ReportRows
from tests.extras.report.attribution.log_lines import campaign, follower, hclog
from tests.extras.report.sample_logs import opened, report

WAITS = "W | etcdserver: waiting for ReadIndex response took too long, retrying"

LINES = (
    ("oak", "raft 2025/06/03 14:20:08 INFO: a1a1a1a1a1a1a1a1 became follower at term 4"),
    ("oak", f"2025-06-03 14:20:09.100000 {WAITS}"),
    ("oak", "raft 2025/06/03 14:20:10 INFO: a1a1a1a1a1a1a1a1 no leader at term 4; dropping index reading msg"),
    ("elm", f"2025-06-03 14:20:10.200000 {WAITS}"),
)  # fmt: skip

PREFIXES = {
    "compose": "{name}  | ",
    "goreman and foreman": "14:20:11 {name} | ",
    "goreman in colors": "\x1b[32m14:20:11  {name} | \x1b[m",
    "pm2": "0|{name}   | ",
    "kubectl": "[pod/{name}/etcd] ",
    "journald": "Jun 03 14:20:11 {name} etcd[{pid}]: ",
    "tests of etcd": "({name}) ({pid}): ",
    "tests of etcd with the program": "../bin/etcd ({name}) ({pid}): ",
}


def report_about(folder, text, file="all.log"):
    (folder / file).write_text(text, encoding="utf-8")
    return report(folder / file)


def waits(folder, prefix):
    """Return the report about ``LINES``, and its statements about reads by their first lines."""
    pids = {"oak": 501, "elm": 502}
    text = "".join(f"{prefix.format(name=name, pid=pids[name])}{line}\n" for name, line in LINES)
    found = report_about(folder, text)
    statements = [*found.headlines(), *found.problems()]
    return found, {told.lines[0].line: told for told in statements if "reads" in told.text}


@pytest.mark.parametrize("prefix", PREFIXES.values(), ids=PREFIXES)
def test_a_prefix_proves_the_writer_and_hides_no_time(tmp_path, prefix):
    found, statements = waits(tmp_path, prefix)
    assert {
        line: (told.text.split()[0], told.basis, found.time_of(told))
        for line, told in statements.items()
    } == {2: ("oak", "seen", "14:20:09.100"), 4: ("elm", "seen", "14:20:10.200")}


@pytest.mark.parametrize("prefix", ["", "<<{name}>> "], ids=["no prefix", "unknown prefix"])
def test_a_line_next_to_a_named_line_has_no_writer(tmp_path, prefix):
    found, statements = waits(tmp_path, prefix)
    assert [(told.server, WRITER_UNKNOWN in told.text) for told in statements.values()] == [
        (0, True)
    ]
    assert UNKNOWN_WRITERS.format(file="all.log") in found.notes


def test_the_only_candidate_in_an_excerpt_need_not_be_the_winner(tmp_path):
    text = hclog(follower(0, "b:1"), *campaign(1, "a:1", 2)[:2])
    found = report_about(tmp_path, text)
    assert found.as_json()["elections"][0]["leader"] is None
    assert UNKNOWN_WINNER.format(2) in [told.text for told in found.sentences()]


def test_a_line_of_another_server_does_not_hand_a_timeout_to_the_wrong_candidate(tmp_path):
    timeouts = [
        (1, f"heartbeat timeout reached, starting election: last-leader={name}:1") for name in "xy"
    ]
    asks = (campaign(1, name, 2)[0] for name in ("a:1", "b:1"))
    text = hclog(timeouts[0], follower(1, "c:1"), timeouts[1], *asks)
    assert not [*report_about(tmp_path, text).account.log.sights(frozenset({"event"}))]


@pytest.mark.parametrize(
    "line", ["failed to contact quorum of nodes, stepping down", "election won: term=3 tally=2"]
)
def test_a_leader_is_in_doubt_after_an_unknown_server_steps_down_or_wins(tmp_path, line):
    text = hclog(*campaign(1, "a:1", 2), (2, line))
    found = report_about(tmp_path, text)
    assert found.as_json()["state"]["leader"] is None
    assert UNKNOWN_LOSS in found.headlines()[0].text


@pytest.mark.parametrize(
    "line",
    [
        'entering follower state: follower="Node at [::]:8201 [Follower]" leader=c:1',
        "updating configuration: command=RemoveServer server-id=c:1 server-addr= servers=[]",
    ],
)
def test_what_an_unknown_writer_says_about_another_server_is_reported(tmp_path, line):
    found = report_about(tmp_path, hclog(follower(0, "a:1"), follower(1, "b:1"), (5, line)))
    assert any(re.search(f"c:1.*{WRITER_UNKNOWN}", told.text) for told in found.problems())


def test_unchecked_clocks_do_not_choose_between_two_leaders_without_terms(tmp_path):
    for second, name in enumerate(("n1", "n2")):
        (tmp_path / f"{name}.log").write_text(hclog(campaign(5 * second, f"{name}:1", 2)[2]))
    found = report(*sorted(tmp_path.iterdir()))
    assert found.as_json()["state"]["leader"] is None
    assert RIVAL.format("n1") in found.headlines()[0].text


def test_one_heading_proves_the_writer(tmp_path):
    text = "# n1\n" + "".join(f"{line}\n" for _, line in LINES[:3])
    assert report_about(tmp_path, text).problems()[0].text.startswith("n1 waited")


STOP = "==> Vault shutdown triggered"

SHARED_HOSTS = {
    "a later process comes first": [(7, (9, STOP)), (8, follower(1, "b:1"))],
    "no restart is so quick": [(8, follower(1, "b:1")), (7, (1.05, STOP))],
    "two processes run at once": [
        (6, follower(1, "[::]:8201")),
        (8, follower(2, "b:1")),
        (6, follower(3, "[::]:8201")),
        (7, (9, STOP)),
    ],
}


@pytest.mark.parametrize("lines", SHARED_HOSTS.values(), ids=SHARED_HOSTS)
def test_a_host_with_several_servers_does_not_join_its_processes(tmp_path, lines):
    text = "".join(
        f"May 06 07:08:0{int(line[0])} box vault[{pid}]: {hclog(line)}" for pid, line in lines
    )
    events = report_about(tmp_path, text).as_json()["events"]
    assert [event["server"] for event in events] == ["box[7]"]


def test_a_leader_without_a_name_or_a_term_is_reported(tmp_path):
    text = hclog(follower(0, "a:1"), follower(1, "b:1"), campaign(5, "[::]:8201", 2)[2])
    (told,) = report_about(tmp_path, text).problems()
    assert (told.server, told.lines[0].line) == (0, 3)


def test_the_window_quotes_a_line_without_a_writer(tmp_path):
    _, statements = waits(tmp_path, "")
    opening = opened(tmp_path / "all.log")
    rows = ReportRows(opening.report, opening.session.branch).lines(statements[2])
    assert WAITS in next(rows).text


def test_the_report_does_not_guess_that_a_server_still_has_no_leader(tmp_path):
    lines = LINES[0][1], LINES[2][1], f"2025-06-03 14:20:10.100000 {WAITS}"
    headlines = report_about(tmp_path, "\n".join(lines), "n1.log").headlines()
    assert MAY_BE_OVER in headlines[0].text
    assert {told.basis for told in headlines} == {"concluded"}
