"""Helpers and samples that `test_run.py` shares with other tests."""

from pathlib import Path

from click.testing import CliRunner, Result

from raftviz.cli import commands as cli


def raftviz(*args: str | Path) -> Result:
    """Run the command with these arguments. Raise every exception except ``SystemExit``."""
    result = CliRunner().invoke(cli.main, [str(arg) for arg in args])
    if result.exception is not None and not isinstance(result.exception, SystemExit):
        raise result.exception
    return result
