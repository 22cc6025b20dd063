"""Tests of file names in commands on Windows, whose terminals expand nothing."""

from pathlib import Path

import click
import pytest

from raftviz.cli.commands import main
from raftviz.cli.live import put
from raftviz.files.scenario_files import file_name_for
from raftviz.system.platforms import terminal
from tests.cli.command_line import raftviz


@pytest.fixture(autouse=True)
def windows(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(terminal, "IS_WINDOWS", True)
    monkeypatch.chdir(tmp_path)
    for variable in ("HOME", "USERPROFILE"):
        monkeypatch.setenv(variable, "home")
    for name in ("b.log", "a.log", "[1].txt", "1.txt"):
        Path(name).touch()


def received(line: str) -> str:
    """Return the words that the command receives."""
    return " ".join(main.resolve_command(click.Context(main), line.split())[2])


@pytest.mark.parametrize(
    ("line", "words"),
    [
        ("report *.log", "a.log b.log"),
        ("report --json ?.log", "--json a.log b.log"),
        ("report -- *.log", "-- a.log b.log"),
        ("report [1].*", "[1].txt"),
        ("report *.gz", "*.gz"),
        ("report --pattern=~/p.toml -", "--pattern home/p.toml -"),
        ("*.log", "a.log b.log"),
        ("run ~/a.raft ~a.raft", "home/a.raft ~a.raft"),
        ("export *.log ~/a.html --title *", "a.log b.log home/a.html --title *"),
        ("screenshot a.png --session *.log", "a.png --session a.log --session b.log"),
        ("lessons check a.*", "check a.log"),
        ("put ~ *.log --dir ~/cluster", "~ *.log --dir home/cluster"),
        ("variants *", "*"),
    ],
)
def test_only_file_names_are_expanded(line: str, words: str) -> None:
    assert received(line) == words


def test_click_expands_no_value(monkeypatch: pytest.MonkeyPatch) -> None:
    values = []
    monkeypatch.setattr(put, "callback", lambda value, **_: values.append(value))
    monkeypatch.setattr("sys.argv", ["raftviz", "put", "key", "*.log", "--dir", "cluster"])

    main.main(prog_name="raftviz", standalone_mode=False)

    assert values == ["*.log"]


def test_a_wildcard_without_a_match_is_bad_input() -> None:
    result = raftviz("report", "*.gz")

    assert result.exit_code == 2
    assert "*.gz" in result.output


@pytest.mark.parametrize("name", ["run 10:30.py", "what?.py", "aux.py"])
def test_a_name_that_windows_cannot_store_is_refused(name: str) -> None:
    before = {*Path().iterdir()}

    assert raftviz("lab", "new", name).exit_code == 2
    assert {*Path().iterdir()} == before


@pytest.mark.parametrize("title", ["Con", "NUL", "COM1", "10:30: why?"])
def test_windows_can_store_each_suggested_name(title: str) -> None:
    assert terminal.file_name_fault(f"{file_name_for(title)}.raft") == ""
