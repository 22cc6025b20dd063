"""Tests that only a found mistake leads to the exit code 1."""

import errno
import os
import subprocess
import sys
from collections.abc import Iterator

import click
import pytest

from raftviz.cli import commands, entry_point
from raftviz.cli.exit_codes import BAD_INPUT, CLOSED_PIPE, INTERNAL_ERROR, INTERRUPTED
from raftviz.teaching.write_raft import rule_search
from raftviz.tools.search.random import campaign
from tests.cli.command_line import raftviz

ERRORS = [
    (KeyError("bug"), INTERNAL_ERROR),
    (AssertionError(), INTERNAL_ERROR),
    (RecursionError(), INTERNAL_ERROR),
    (MemoryError(), INTERNAL_ERROR),
    (EOFError(), INTERNAL_ERROR),
    (click.Abort(), INTERNAL_ERROR),
    (PermissionError(), INTERNAL_ERROR),
    (OSError(errno.ENOSPC, "full"), BAD_INPUT),
    (BrokenPipeError(errno.EPIPE, "closed"), CLOSED_PIPE),
    (KeyboardInterrupt(), INTERRUPTED),
]


def all_commands(group: click.Group = commands.main) -> Iterator[tuple[str, click.Command]]:
    context = click.Context(group)
    for name in group.list_commands(context):
        command = group.get_command(context, name)
        if isinstance(command, click.Group):
            yield from ((f"{name} {last}", command) for last, command in all_commands(command))
        else:
            yield name, command


COMMANDS = dict(all_commands())


def raising(error: BaseException):
    def fail(*_: object, **__: object) -> None:
        raise error

    return fail


@pytest.fixture
def start(monkeypatch: pytest.MonkeyPatch):
    """Return a function that starts raftviz as a terminal does, and returns the exit code."""
    monkeypatch.setattr(entry_point.bootstrap, "prepare", lambda _: None)
    monkeypatch.setattr(entry_point, "relax_gc", lambda: None)

    def run(*arguments: str) -> object:
        monkeypatch.setattr("sys.argv", ["raftviz", *arguments])
        with pytest.raises(SystemExit) as end:
            entry_point.main()
        return end.value.code

    return run


@pytest.mark.long
@pytest.mark.parametrize(
    "name", [name for name in COMMANDS if not name.startswith("desktop") or sys.platform == "linux"]
)
def test_no_error_in_a_command_leads_to_exit_code_1(name, start, monkeypatch) -> None:
    if " " not in name:  # The main group would return a new copy of the command.
        monkeypatch.setattr(commands.main, "get_command", lambda *_: COMMANDS[name])
    monkeypatch.setattr(COMMANDS[name], "params", [])
    for error, code in ERRORS:
        monkeypatch.setattr(COMMANDS[name], "callback", raising(error))
        assert start(*name.split()) == code, error


@pytest.mark.parametrize(("error", "code"), ERRORS)
@pytest.mark.parametrize("place", ["raftviz.ui.startup.show", "raftviz.bootstrap.prepare"])
def test_no_error_during_the_start_leads_to_exit_code_1(place, error, code, start, monkeypatch):
    monkeypatch.setattr(place, raising(error))
    assert start() == code


def test_an_internal_error_is_printed(start, monkeypatch, capsys) -> None:
    monkeypatch.setattr("raftviz.ui.startup.show", raising(KeyError("the cause")))
    start()
    assert "KeyError: 'the cause'" in capsys.readouterr().err


def test_an_error_that_qt_has_caught_changes_the_exit_code(start, monkeypatch) -> None:
    def show(*_: object, **__: object) -> int:
        sys.excepthook(KeyError, KeyError(), None)
        return 1

    monkeypatch.setattr("sys.excepthook", lambda *_: None)
    monkeypatch.setattr("raftviz.ui.startup.show", show)
    assert start() == INTERNAL_ERROR


def fail_in_worker(*_: object, **__: object) -> None:
    raise EOFError


@pytest.mark.slow
@pytest.mark.usefixtures("quick_processes")
def test_an_error_in_a_worker_is_no_violation(monkeypatch) -> None:
    monkeypatch.setattr(campaign, "outcome_of", fail_in_worker)
    assert raftviz("campaign", "--seeds", "2", "--jobs", "2").exit_code == INTERNAL_ERROR


def work_with_a_bug(*arguments) -> None:
    rule_search.report_search = fail_in_worker  # this changes only the worker process
    rule_search._work(*arguments)


def work_that_cannot_start(*_) -> None:
    os._exit(1)


def work_that_crashes(*arguments) -> None:
    rule_search.search_randomly = lambda *_, **__: os.abort()
    rule_search._work(*arguments)


def work_with_a_bug_in_the_search(*arguments) -> None:
    rule_search.search_randomly = lambda *_, **__: int("bug")
    rule_search._work(*arguments)


@pytest.mark.long
@pytest.mark.usefixtures("quick_processes")
@pytest.mark.parametrize(
    "work",
    [work_with_a_bug, work_that_cannot_start, work_that_crashes, work_with_a_bug_in_the_search],
)
def test_an_error_of_raftviz_is_no_mistake_of_the_student(tmp_path, monkeypatch, work) -> None:
    rules = tmp_path / "rules.py"
    rules.write_text("def may_vote(v, c):\n    return v in (0, c)\n")
    monkeypatch.setattr(rule_search, "_work", work)
    assert raftviz("lab", "check", rules).exit_code == INTERNAL_ERROR


@pytest.mark.long
def test_a_closed_pipe_ends_a_command_quietly() -> None:
    reader, writer = os.pipe()
    os.close(reader)
    command = [sys.executable, "-m", "raftviz", "run", "quiet-cluster", "--json"]
    ended = subprocess.run(command, stdout=writer, stderr=subprocess.PIPE, check=False)
    os.close(writer)
    assert (ended.returncode, ended.stderr) == (CLOSED_PIPE, b"")
