"""Only two lines that prove it make a violation. The window shows the violations of the report and no others."""

from pathlib import Path

import pytest

from raftviz.core.recordings.writer import recording_lines
from raftviz.core.sim.host import Status
from raftviz.extras.report.conclusions import proofs
from raftviz.extras.report.log_files import LogOpening
from raftviz.extras.report.patterns.log_pattern import read_pattern
from raftviz.files.trace_files import RecordingOpening
from tests.extras.report.sample_logs import opened

PATTERN = r"""
[[line]]
expression = '(?P<server>S\d) (?P<event>start|stop|lost-data)'

[[line]]
expression = '''(?x) (?P<server>S\d) (?:\ (?P<role>[a-z]{5,}))? (?:\ T(?P<term>\d+))? (?:\ V(?P<voted_for>\S+))?
  (?:\ G(?P<voter>\S+))? (?:\ I(?P<index>\d+))? (?:\ C(?P<commit>\d+))? (?:\ X(?P<gone>\S+))?'''
"""


def read(folder: Path, lines: str, rules: str = "", pattern: str = PATTERN) -> LogOpening:
    """Open a log whose lines are separated by commas."""
    path = folder / "test.log"
    path.write_text("".join(f"{line}\n" for line in lines.split(", ")))
    opening = LogOpening([str(path)], read_pattern(f"{rules}\n{pattern}", "own"))
    for _ in opening.working():
        pass
    return opening


PROVED = {
    "S1 leader T2, S2 leader T2": "election_safety",
    "S1 leader T2, S2 start, S2 leader T2": "election_safety",
    "S1 leader T2, S1 start, S2 start, S2 leader T2": "election_safety",
    "S1 T2 VS2, S1 T2 VS3": "vote_once",
    "S1 T2 VS2, S1 T2 V-1": "vote_once",
    "S1 T2 VS2, S2 T2 GS1, S1 start, S1 T2 VS3": "vote_once",
    "S1 leader T2, S1 follower T1": "monotonic_term",
    "S1 C5, S1 C3": "monotonic_commit_index",
    "S1 leader T2 C5, S1 leader T2 C0": "monotonic_commit_index",
    "S1 I2 C3": "ordering",
    "S1 C5, S1 I3": "committed_entries_kept",
    "S1 leader T2 I5, S1 leader T2 I4": "leader_append_only",
    "S1 T2 C5, S2 leader T3 I4": "leader_completeness",
}


@pytest.mark.parametrize(("lines", "name"), PROVED.items())
def test_a_proof_is_the_same_in_the_report_and_in_the_window(tmp_path, lines, name):
    opening = read(tmp_path, lines)
    (found,), (shown,) = opening.report.as_json()["violations"], opening.session.checker.violations
    assert (found["property"], shown.property.name) == (name, name)
    assert found["explanation"] == shown.explanation
    assert max(line["line"] for line in found["lines"]) == lines.count(",") + 1


SUSPICIOUS = {
    "S1 leader T2, S2 candidate T2, S2 leader": proofs.EARLIER_TERM,
    "S1 T5, S1 start, S1 T1": proofs.UNSTORED,
    "S1 T5, S1 T0": proofs.UNSEEN_START,
    "S1 T2 VS2, S1 start, S1 T2 VS3": proofs.UNSTORED,
    "S1 leader T2, S3 lost-data, S2 leader T2": proofs.LOST_DATA,
    "S1 T2 VS2, S1 candidate T2": proofs.IMPLIED_VOTE,
}


@pytest.mark.parametrize(("lines", "doubt"), SUSPICIOUS.items())
def test_a_suspicion_is_no_violation(tmp_path, lines, doubt):
    opening = read(tmp_path, lines)
    assert [finding.doubt for finding in opening.report.account.suspicions] == [doubt]
    assert opening.report.violations == opening.session.checker.violations == []


def test_a_term_that_was_not_stored_does_not_excuse_two_leaders(tmp_path):
    account = read(tmp_path, "S1 leader T2, S2 T2, S2 start, S2 T0, S2 leader T2").report.account
    assert [finding.property.name for finding in account.violations] == ["election_safety"]


@pytest.mark.parametrize(("between", "count"), [("the test restarts a server", 1), ("...", 0)])
def test_only_a_mark_interrupts_a_log_with_an_own_pattern(tmp_path, between, count):
    lines = f"1.5 S1 leader T2, {between}, 900.5 S2 leader T2"
    assert len(read(tmp_path, lines, r"time = '^(?P<time>[\d.]+)'").report.violations) == count


def test_a_restart_of_all_servers_is_no_new_cluster_if_one_keeps_its_term(tmp_path):
    texts = "S1 leader T1", "S1 start", "S1 follower T1", "S2 start", "S2 leader T1"
    lines = ", ".join(f"2026-05-06T07:08:0{at} {text}" for at, text in enumerate(texts))
    assert len(read(tmp_path, lines, r"time = '^(?P<time>\S+)'").report.violations) == 1


CLEAN = {
    "S1 leader T1, S2 T1, S1 follower T2, S2 leader": "",
    "S1 I1, S1 C2": "",
    "S1 T2 V-1, S1 T2 VS2": "",
    "S1 C5, S1 start, S1 C3": "",
    "S1 T2 C5, S1 T2 C0": "",
    "S1 T2 C5, S2 leader T2 I4": "",
    "S2 T1 I2 C0, S1 leader T3 I3 C3, S5 leader T2 I1, S2 T2 I1 C0": "",
    "S1 T2 VS1, S1 leader T2, S1 follower T2 VS2, S2 leader T2": "vote_can_move = true",
    "S1 candidate T3, S1 follower T2": "candidate_may_pre_vote = true",
}


@pytest.mark.parametrize(("lines", "rules"), CLEAN.items())
def test_correct_lines_are_not_even_suspicious(tmp_path, lines, rules):
    opening = read(tmp_path, lines, rules)
    account = opening.report.account
    assert account.violations == account.suspicions == opening.session.checker.violations == []


def test_a_saved_recording_keeps_exactly_its_violations(tmp_path):
    session = read(tmp_path, "S1 T5, S1 T0, S2 leader T7, S3 leader T7").session
    again = RecordingOpening("x", "\n".join(recording_lines(session.history)))
    for _ in again.working():
        pass
    assert again.session.checker.violations == session.checker.violations
    assert [violation.servers for violation in session.checker.violations] == [{2, 3}]


def test_a_filtered_log_can_hide_a_start(tmp_path):
    path = tmp_path / "n1.log"
    path.write_text(
        "2026-05-06 07:08:01.1 I | raft: a1 became leader at term 7\n"
        "2026-05-06 07:08:09.2 I | raft: a1 became follower at term 4\n"
    )
    assert [finding.doubt for finding in opened(path).report.account.suspicions] == [
        proofs.UNSEEN_START
    ]


LAB = (
    "000100 LEAD S0 becomes leader in T1 (3 votes)\n000200 LEAD S2 becomes leader in T1 (2 votes)\n"
)


@pytest.fixture
def lab(tmp_path):
    (tmp_path / "lab.log").write_text(LAB)
    return opened(tmp_path / "lab.log").report


def test_free_text_is_quoted_and_proves_nothing(lab):
    text = "\n".join(lab.as_text())
    assert not lab.violations
    assert all(line in text for line in LAB.splitlines())


def test_the_suggested_pattern_turns_free_text_into_a_proof(lab, tmp_path):
    again = read(tmp_path, ", ".join(LAB.splitlines()), pattern=lab.as_json()["pattern_draft"])
    assert len(again.report.violations) == 1


def test_each_test_of_a_lab_has_its_own_cluster(tmp_path):
    (tmp_path / "lab.log").write_text(
        "".join(f"Test (3A): x ...\n{line}" for line in LAB.splitlines(True))
    )
    found = opened(tmp_path / "lab.log").report.as_json()
    assert [cluster["suspicions"] for cluster in found["clusters"]] == [[], []]


def last_state(folder: Path, lines: str):
    session = read(folder, lines).session
    return session.history.host_at(session.branch, 1, len(session.branch))


@pytest.mark.parametrize(
    ("lines", "field"),
    [
        ("S1 C2, S1 T1", "commit_index"),
        ("S1 leader T1, S1 T2", "role"),
        ("S1 leader T1, S1 follower", "current_term"),
        ("S1 leader T1, S2 leader T2", "role"),
        ("S1 leader T1, S2 XS1", "status"),
    ],
)
def test_an_outdated_value_becomes_unknown(tmp_path, lines, field):
    assert field in last_state(tmp_path, lines).unknown


def test_a_quiet_server_has_not_crashed(tmp_path):
    assert last_state(tmp_path, "S1 leader T1, S2 XS1, S2 leader T2").status is not Status.CRASHED


def test_a_shutdown_is_no_crash(tmp_path):
    assert last_state(tmp_path, "S1 leader T1, S1 stop, S1 follower T1").status_word == "stopped"
