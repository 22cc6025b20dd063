"""Checks of a real program in real time. ``python_campaign.py`` tries all switches in all situations."""

import threading

import attrs
import pytest

from raftviz.extras.check.check import check, run_until_sure
from raftviz.extras.check.dialect.learning import learn
from raftviz.extras.check.judgement import is_failure
from raftviz.extras.check.maelstrom import maelstrom_program
from raftviz.extras.check.program import Trouble
from raftviz.extras.check.report import CheckVerdict
from raftviz.extras.check.situations.catalog import all_situations, situation_named
from raftviz.extras.check.situations.outcome import Result
from raftviz.extras.check.situations.situation_network import Pace
from raftviz.system.platforms.python_command import python_command
from tests.extras.check import python_raft

PATIENT = Pace(600, 1200, 120, is_exact=False)
WORDS = ("--other-names", "--first-index", "0")


def opened(*switches):
    command = python_command(python_raft.__file__, *switches)
    return maelstrom_program(command, None, threading.Event())


@pytest.fixture(scope="module")
def dialect():
    with opened(*WORDS, "--timeout", "0.4") as program:
        return learn(program)


def runs_of(situation, dialect, *switches):
    """The server never times out, so a busy computer cannot change what it does."""
    with opened(*WORDS, "--timeout", "600", *switches) as program:
        return run_until_sure(situation_named(situation), program, dialect, PATIENT)


@pytest.mark.long
@pytest.mark.parametrize(
    ("bug", "situation"), [("vote-twice", "vote-twice"), ("accept-old-leader", "old-leader")]
)
def test_a_situation_fails_only_with_its_bug(dialect, bug, situation):
    assert [run.result for run in runs_of(situation, dialect)] == [Result.PASSED]
    assert [*map(is_failure, runs_of(situation, dialect, "--bug", bug))] == [True, True]


@pytest.mark.slow
def test_elections_before_init_do_not_disturb_a_situation(dialect):
    raised = attrs.evolve(dialect, term_offset=100)
    assert runs_of("old-leader", raised, "--early-terms", "9")[0].result is Result.PASSED


@pytest.mark.slow
def test_a_crash_in_a_situation_is_a_failure_with_the_last_lines(dialect):
    runs = runs_of("gap", dialect, "--misbehave", "crash-at-gap")
    assert [*map(is_failure, runs)] == [True, True]
    assert "IndexError" in runs[0].error.lines[-1]


@pytest.mark.slow
def test_a_program_that_cannot_start_is_not_judged():
    report = check(python_command(python_raft.__file__, "--no-such-switch"))
    assert report.verdict is CheckVerdict.NOT_UNDERSTOOD
    (problem,) = report.problems
    assert problem.trouble is Trouble.CRASH
    assert "--no-such-switch" in problem.lines[-1]


def test_each_bug_breaks_a_rule_that_a_situation_tests():
    rules_of_clients = {"answer-committed", "read-index"}
    assert {*python_raft.BUGS.values()} - rules_of_clients <= {
        situation.rule for situation in all_situations()
    }
