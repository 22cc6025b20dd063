"""Runs the command ``raftviz`` in the process of the test."""

from pathlib import Path

from click.testing import CliRunner, Result

from raftviz.cli import commands as cli
from raftviz.cli.lessons import lessons


def raftviz(*args: str | Path) -> Result:
    """Run the command with these arguments. Raise every exception except ``SystemExit``."""
    result = CliRunner().invoke(cli.main, [str(arg) for arg in args])
    if result.exception is not None and not isinstance(result.exception, SystemExit):
        raise result.exception
    return result


def run(*arguments: str) -> tuple[int, str]:
    result = CliRunner().invoke(lessons, list(arguments))
    return result.exit_code, result.output
