"""The situations for snapshots, with our own Raft in Go. The whole check shows that it passes them."""

import threading

import pytest

from raftviz.core.reference.rulebook import RULES
from raftviz.extras.check import check
from raftviz.extras.check.all_cases import cases_with_copies
from raftviz.extras.check.dialect.dialect import Field, Meaning, MessageFormat
from raftviz.extras.check.dialect.learning import learn
from raftviz.extras.check.go_lab import built_lab
from raftviz.extras.check.program import Trouble
from raftviz.extras.check.report import Severity
from raftviz.extras.check.situations.outcome import Result
from raftviz.extras.check.snapshots.cases import snapshot_cases
from raftviz.extras.check.snapshots.stall_diagnosis import diagnose_rejections, hint_text
from tests.extras.check.go_labs import GO_RAFT, SWITCH, require_go

pytestmark = pytest.mark.slow

SAFETY, LIVENESS, NOTE = Severity

BUGS = {
    "commit-kept-conflicts": ("commit-after-conflict", "install", SAFETY),
    "compact-everything": ("trim-log", "snapshot", LIVENESS),
    "compact-not-saved": ("save-snapshot", "persist-first", NOTE),
    "compact-nothing": ("trim-log", "compact", LIVENESS),
    "compact-with-current-term": ("last-included-term", "send-entries", LIVENESS),
    "install-applied-snapshot": ("applied-snapshot", "snapshot-known", SAFETY),
    "install-deletes-log": ("keep-later-entries", "install", SAFETY),
    "install-from-old-leader": ("snapshot-of-old-leader", "refuse-old-leader", NOTE),
    "install-ignores-term": ("term-from-snapshot", "step-down", SAFETY),
    "install-keeps-conflicts": ("delete-conflicting-entries", "install", NOTE),
    "install-keeps-next-index": ("catch-up", "next-index", LIVENESS),
    "install-keeps-timer": ("timer-after-snapshot", "hear-leader", LIVENESS),
    "install-matches-log": ("snapshot-confirms-no-entries", "count-copies", SAFETY),
    "install-not-saved": ("restart-after-install", "persist-first", NOTE),
    "install-saves-old-snapshot": ("restart-after-install", "persist-first", SAFETY),
    "install-old-snapshot": ("older-snapshot", "snapshot-known", SAFETY),
    "install-reply-ignores-term": ("term-in-snapshot-response", "step-down", NOTE),
    "last-index-without-snapshot": ("elect-with-snapshots", "snapshot", LIVENESS),
    "previous-term-without-snapshot": ("trim-log", "send-entries", LIVENESS),
    "save-erases-snapshot": ("trim-log", "persist-first", SAFETY),
    "second-snapshot-forgotten": ("two-waiting-snapshots", "apply", SAFETY),
    "send-current-term": ("last-included-term", "snapshot", LIVENESS),
    "skip-after-snapshot": ("catch-up", "install", SAFETY),
    "skip-entry-40": ("random-faults-with-snapshots", "apply", SAFETY),
    "snapshot-index-not-restored": ("restart-with-snapshot", "snapshot", LIVENESS),
    "snapshot-never-sent": ("catch-up", "send-chunks", LIVENESS),
    "snapshot-not-read": ("restart-with-snapshot", "persist-first", SAFETY),
    "snapshot-overtakes-entries": ("order-on-apply-channel", "apply", SAFETY),
    "start-index-in-trimmed-log": ("trim-log", "take-command", SAFETY),
    "vote-without-snapshot": ("elect-with-snapshots", "up-to-date", SAFETY),
}
CRASHES = {
    "back-up-reads-snapshot": "conflict-inside-snapshot",
    "late-response-reads-log": "late-responses",
    "compact-old-index": "snapshot-with-old-index",
    "entries-below-snapshot": "entries-below-snapshot",
}


@pytest.fixture(scope="module")
def lab():
    require_go()
    with built_lab(GO_RAFT, threading.Event()) as program:
        dialect = learn(program)
        yield program, dialect, check.pace_of(program, dialect)


@pytest.fixture
def run(lab, monkeypatch):
    def run_case(switch, id_):
        monkeypatch.setenv(SWITCH, switch)
        [case] = [case for case in cases_with_copies(lab[0]) if case.id == id_]
        return case, case.run(*lab)

    return run_case


@pytest.mark.long
@pytest.mark.parametrize("switch", BUGS)
def test_a_bug_is_named_with_its_rule(run, switch):
    id_, rule, severity = BUGS[switch]
    case, outcome = run(switch, id_)
    assert outcome.result is Result.FAILED
    assert (outcome.rule or case.rule, outcome.severity) == (rule, severity)
    assert case.remark or severity is not NOTE


@pytest.mark.long
@pytest.mark.parametrize(("switch", "id_"), CRASHES.items())
def test_an_index_inside_the_snapshot_crashes_in_its_situation(run, switch, id_):
    _, outcome = run(switch, id_)
    assert (outcome.error.trouble, outcome.has_begun) == (Trouble.CRASH, True)


@pytest.mark.long
def test_a_lock_during_the_send_on_apply_ch_blocks_the_readers_snapshot(run):
    _, outcome = run("apply-with-mutex", "snapshot-from-reader")
    assert (outcome.error.trouble, outcome.error.is_diagnosed) == (Trouble.HANG, True)


@pytest.mark.long
@pytest.mark.parametrize("switch", ["no-snapshots", "nothing-saved"])
def test_a_lab_without_snapshots_has_not_begun_them(run, switch):
    _, outcome = run(switch, "catch-up")
    assert outcome.error.trouble is Trouble.UNFINISHED


@pytest.mark.long
def test_each_situation_has_a_rule_of_the_rule_book(lab):
    assert {case.rule for case in snapshot_cases(lab[0])} <= RULES.keys()


@pytest.mark.parametrize(
    ("index", "server", "rule", "severity"),
    [
        (6, 2, "entries-match", LIVENESS),
        (9, 2, "store-entries", SAFETY),
        (10, 1, "back-off", LIVENESS),
    ],
)
def test_endless_rejections_blame_the_server_that_can_end_them(index, server, rule, severity):
    found = diagnose_rejections(2, 1, index, applied=6, confirmed=9)
    assert (found.server, found.rule, found.severity) == (server, rule, severity)


@pytest.mark.parametrize("index", [6, 9, 10])
def test_endless_rejections_show_their_hint(index):
    layout = MessageFormat(fields={"Term": Field(Meaning.TERM)})
    hint = hint_text(layout, {"Term": 3, "Success": False, "XIndex": 11})
    assert hint == "XIndex = 11"
    assert hint in diagnose_rejections(2, 1, index, applied=6, confirmed=9, hint=hint).text
