"""Tests of finding and reading scenarios."""

from pathlib import Path

import pytest

from raftviz.files.scenario_files import (
    UnreadableError,
    file_name_for,
    read_scenario,
    shipped_scenarios,
)
from raftviz.system.platforms import IS_WINDOWS
from tests.system.unicode_samples import SINHALA


def test_a_built_in_scenario_is_found_by_its_name() -> None:
    assert read_scenario("split-vote").title == "A split vote"


def test_a_built_in_scenario_is_found_by_its_file_name() -> None:
    assert read_scenario("split-vote.raft").title == "A split vote"


def test_a_file_is_read_from_its_path(tmp_path: Path) -> None:
    file = tmp_path / "mine.raft"
    file.write_text('raft 1\ntitle "Mine"\ncluster 3\n')
    assert read_scenario(str(file)).title == "Mine"


def test_a_file_takes_precedence_over_a_built_in_scenario_with_the_same_name(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    Path("split-vote").write_text('raft 1\ntitle "Mine"\ncluster 3\n')
    assert read_scenario("split-vote").title == "Mine"


@pytest.mark.parametrize(
    ("title", "name"),
    [
        ("A leader's crash", "a-leader-s-crash"),
        ("हिन्दी: 2", "हिन्दी-2"),
        (SINHALA, SINHALA.replace("\u200d", "")),
        ("?", "session"),
    ],
)
def test_a_file_name_contains_the_words_of_the_title(title: str, name: str) -> None:
    assert file_name_for(title) == name


def test_built_in_scenarios_are_in_alphabetical_order() -> None:
    assert list(shipped_scenarios()) == sorted(shipped_scenarios())


@pytest.mark.parametrize(
    ("name", "words"),
    [
        ("split-vot", "there's no file or scenario named “split-vot”. Did you mean “split-vote”?"),
        ("no/such/file.raft", "there's no file or scenario named “no/such/file.raft”"),
        pytest.param(
            "x" * 5_000,
            "no file or scenario named" if IS_WINDOWS else ": File name too long",
            id="long",
        ),
        ("a\0b", "can't read a"),
        (".", "can't read .: Is a directory"),
    ],
)
def test_missing_and_unreadable_scenarios_are_reported(name: str, words: str) -> None:
    with pytest.raises(UnreadableError) as caught:
        read_scenario(name)
    assert words in str(caught.value)
    assert "\n" not in str(caught.value)


def test_a_syntax_error_is_reported_with_its_file_line_and_column(tmp_path: Path) -> None:
    file = tmp_path / "mine.raft"
    file.write_text("raft 1\ncluster 3\ncrsh S1\n")
    with pytest.raises(UnreadableError, match=r"mine\.raft: line 3, column 1: .*“crash”"):
        read_scenario(str(file))
