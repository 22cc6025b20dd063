"""Helpers and samples that `test_lessons.py` shares with other tests."""

from click.testing import CliRunner

from raftviz.cli.lessons import lessons


def run(*arguments: str) -> tuple[int, str]:
    result = CliRunner().invoke(lessons, list(arguments))
    return result.exit_code, result.output
