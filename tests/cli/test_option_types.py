"""Tests of options as people type them or copy them from a web page."""

import click
import pytest
from click.testing import CliRunner

from raftviz.cli.option_types import FloatRange, IntRange, TimeRange, TypedGroup, typed_name
from raftviz.cli.pictures import _Size
from raftviz.core.scenario.typed_text import keyword


@click.group(cls=TypedGroup, context_settings={"token_normalize_func": keyword})
def program() -> None:
    """A program with one command."""


@program.command()
@click.argument("words", nargs=-1)
@click.option("--count", type=IntRange(0, 9_999))
@click.option("--limit", type=FloatRange(0, 9_999))
@click.option("--at", type=TimeRange(0, 9_999))
@click.option("--size", type=_Size())
@click.option("--name", type=typed_name)
@click.option("--theme", type=click.Choice(["dark", "light"]))
def show(words: tuple[str, ...], **options: object) -> None:
    click.echo(repr((words, *(value for value in options.values() if value is not None))))


def run(*arguments: str) -> str:
    return CliRunner().invoke(program, ["show", *arguments]).output.strip()


@pytest.mark.parametrize(
    ("option", "typed", "value"),
    [
        ("--count", "1,500", "1500"),
        ("--count", "１２", "12"),
        ("--limit", "0,5", "0.5"),
        ("--limit", "1e3", "1000.0"),
        ("--at", "0,9 s", "900.0"),
        ("--at", "250.5", "250.5"),
        ("--size", "1600×1000", "(1600, 1000)"),
        ("--size", "1600 X 1000", "(1600, 1000)"),
        ("--name", "“No_Log_Check”", "'no_log_check'"),
        ("--theme", "Dark", "'dark'"),
        ("—theme", "dark", "'dark'"),
        ("–-Theme", "dark", "'dark'"),
    ],
)
def test_an_option_accepts_the_forms_that_people_type(option: str, typed: str, value: str) -> None:
    assert run(option, typed) == f"((), {value})"


@pytest.mark.parametrize(
    ("option", "typed", "words"),
    [
        ("--limit", "1,500", "1.5 or 1500"),
        ("--at", "1,500 s", "1.5s or 1500s"),
        ("--count", "1.500", "not a valid integer"),
        ("--size", "1600", "such as 1600x1000"),
    ],
)
def test_an_option_reports_an_ambiguous_or_wrong_number(
    option: str, typed: str, words: str
) -> None:
    assert words in run(option, typed)


def test_other_words_keep_their_dashes() -> None:
    assert run("–5", "—x", "--", "—theme") == "(('–5', '—x', '—theme'),)"
