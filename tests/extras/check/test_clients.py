"""Clients of three copies of a program for Maelstrom, and the time limit of its check."""

import threading

import pytest

from raftviz.extras.check.maelstrom import clients, maelstrom_program
from raftviz.extras.check.maelstrom.clock import TimeLimit
from raftviz.extras.check.maelstrom.group import WaitLimits
from raftviz.extras.check.program import ProgramError
from raftviz.extras.check.report import Severity
from raftviz.extras.check.situations.outcome import Result
from raftviz.system.platforms.process_tree import ProcessorUse
from raftviz.system.platforms.python_command import python_command
from tests.extras.check import python_raft

CONCURRENT, OLD_LEADER = 0, 1


def opened(*switches, wait_limits=None):
    command = python_command(python_raft.__file__, "--timeout", "0.2", *switches)
    return maelstrom_program(command, None, threading.Event(), wait_limits or WaitLimits())


def outcomes_of(case, *switches):
    """Yield the outcomes of several runs, because a busy computer can hide a mistake in one of them."""
    with opened(*switches) as program:
        for _ in range(5):
            yield clients.client_cases(program)[case].run(program, None, None)


@pytest.mark.slow
def test_a_correct_program_serves_the_clients_of_an_old_leader():
    results = (outcome.result for outcome in outcomes_of(OLD_LEADER, "--no-op", "--one-way"))
    assert next(result for result in results if result is not Result.NOT_REACHED) is Result.PASSED


@pytest.mark.long
@pytest.mark.parametrize(
    ("bug", "case", "severity"),
    [
        ("wait-in-handler", CONCURRENT, Severity.LIVENESS),
        ("answer-by-index", OLD_LEADER, Severity.SAFETY),
    ],
)
def test_the_clients_notice_a_bug(monkeypatch, bug, case, severity):
    monkeypatch.setattr(clients, "_TRYING_S", 0)
    failure = next(
        outcome for outcome in outcomes_of(case, "--bug", bug) if outcome.result is Result.FAILED
    )
    assert (failure.rule, failure.severity) == (python_raft.BUGS[bug], severity)


def test_no_copy_starts_after_the_time_limit():
    with pytest.raises(ProgramError), opened(wait_limits=WaitLimits(check_s=0)):
        pass


@pytest.mark.parametrize(
    ("use", "has_passed"),
    [(ProcessorUse(1, 0), True), (ProcessorUse(200, 900), True), (ProcessorUse(20, 900), False)],
    ids=["idle", "own load", "foreign load"],
)
def test_only_foreign_load_extends_the_time_limit(use, has_passed):
    now_s = [0.0]
    limit = TimeLimit(90, cores=2, real_time=lambda: now_s[0])
    limit.add(ProcessorUse(), use)
    now_s[0] = 100
    assert limit.has_passed() is has_passed
