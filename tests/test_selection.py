"""Which tests a command selects."""

import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace

import pytest

from tests.conftest import pytest_configure


@pytest.mark.parametrize(
    ("given", "marks"),
    [
        ({}, "not slow"),
        ({"slow": True}, "slow"),
        ({"slow": True, "markexpr": "posix"}, "slow and (posix)"),
        ({"file_or_dir": ["tests/raft"]}, ""),
        ({"keyword": "election"}, ""),
        ({"hypothesis_profile": "campaign"}, ""),
    ],
)
def test_only_a_command_without_a_selection_omits_slow_tests(given: dict, marks: str) -> None:
    usual = dict.fromkeys(("slow", "markexpr", "file_or_dir", "keyword", "hypothesis_profile"), "")
    config = SimpleNamespace(option=SimpleNamespace(help=False, **usual | given))
    pytest_configure(config)
    assert config.option.markexpr == marks


@pytest.mark.long
def test_the_help_names_the_option_for_slow_tests(clone: Path) -> None:
    command = [sys.executable, "-m", "pytest", "--help"]
    done = subprocess.run(command, cwd=clone, capture_output=True, check=True)
    assert b"--slow" in done.stdout


@pytest.mark.long
def test_a_long_test_is_also_slow(request: pytest.FixtureRequest) -> None:
    assert request.node.get_closest_marker("slow")


@pytest.mark.parametrize(
    "pattern",
    [
        "raft/**/*.py",
        "core/properties/*.py",
        "compat/*.py",
        "**/test_*edition*.py",
        "teaching/homework/test_stored_work.py",
    ],
)
def test_each_change_runs_the_tests_of_raft_and_of_earlier_releases(
    clone: Path, pattern: str
) -> None:
    # These replay every lesson, which takes minutes. Each change runs only a part of their tests.
    sampled = (
        "stored_editions",
        "test_rebuilt_lessons",
        "test_reworded_work",
        "test_stored_links",
    )
    files = [file for file in (clone / "tests").glob(pattern) if file.stem not in sampled]
    assert files
    assert [file for file in files if b"mark.long" in file.read_bytes()] == []
