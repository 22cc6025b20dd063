"""Which tests a command selects."""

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
    config = SimpleNamespace(option=SimpleNamespace(**usual | given))
    pytest_configure(config)
    assert config.option.markexpr == marks
