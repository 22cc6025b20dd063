"""Test the output, the files and the exit codes of ``raftviz lab``."""

import json
from pathlib import Path

import pytest
from click.testing import CliRunner, Result

from raftviz.cli import commands as cli
from raftviz.files.trace_files import open_recording
from raftviz.teaching.write_raft import caveats
from raftviz.teaching.write_raft.exercises import EXERCISES
from raftviz.teaching.write_raft.rule_file import find_rules
from raftviz.tools.search.counterexample_session import CORRECT, OWN

pytestmark = pytest.mark.usefixtures("quick_processes")

VOTES = "def may_vote(voted_for, candidate_id):\n    return {}\n"
WRONG, RIGHT = VOTES.format("True"), VOTES.format("voted_for in (0, candidate_id)")

KEYS = [
    "name", "verdict", "property", "actions", "runs", "seconds", "message", "line", "session", "harm",
]  # fmt: skip
"""The keys of a result in JSON. Other programs read them, so their names must not change."""


def lab(*arguments: object) -> Result:
    return CliRunner().invoke(cli.main, ["lab", *map(str, arguments)])


def check(file: Path, text: str, *options: object) -> Result:
    file.write_text(text, encoding="utf-8")
    return lab("check", file, "--runs", 16, *options)


@pytest.fixture
def file(tmp_path: Path) -> Path:
    return tmp_path / "my_raft.py"


def test_a_new_file_contains_all_exercises(file: Path) -> None:
    assert lab("new", file).exit_code == 0
    rules = find_rules(file.read_text(encoding="utf-8"), file.name)
    assert [rule.name for rule in rules] == [*EXERCISES]
    assert not any(rule.is_written for rule in rules)


def test_an_existing_file_is_never_replaced(file: Path) -> None:
    file.write_text("mine")
    assert lab("new", file).exit_code == 2
    assert file.read_text() == "mine"


def test_a_new_file_needs_an_existing_folder(file: Path) -> None:
    assert lab("new", file / "in" / "no_folder.py").exit_code == 2


def test_a_new_file_is_not_finished(file: Path) -> None:
    lab("new", file)
    result = lab("check", file)
    assert result.exit_code == 1
    assert all(rule in result.output for rule in EXERCISES)


@pytest.mark.slow
def test_the_exit_code_is_0_if_all_rules_survive(file: Path) -> None:
    result = check(file, RIGHT)
    assert result.exit_code == 0
    assert "may_vote" in result.output


@pytest.mark.slow
def test_a_rule_that_is_wrong_only_for_an_example_does_not_pass(file: Path) -> None:
    result = check(file, VOTES.format("voted_for == 0"))
    assert result.exit_code == 1
    assert "✓" not in result.output


@pytest.mark.slow
def test_the_json_output_for_a_wrong_rule_contains_a_recording(file: Path) -> None:
    result = check(file, WRONG, "--json")
    assert result.exit_code == 1
    (told,) = json.loads(result.stdout)["functions"]
    assert [*told] == KEYS
    assert (told["name"], told["verdict"], told["line"]) == ("may_vote", "violates", 1)
    assert told["property"] == "election_safety"
    assert told["harm"] == "S1 and S3 are both leaders in the same term."
    assert told["actions"] > 0
    recording = file.with_suffix(".jsonl")
    recording.write_text(told["session"], encoding="utf-8")
    branches = open_recording(str(recording)).history.branches
    assert [branch.name for branch in branches] == [OWN, CORRECT]


@pytest.mark.slow
def test_a_wrong_rule_gets_its_harm_and_the_call_that_caused_it(file: Path) -> None:
    output = check(file, WRONG).output
    assert "S1 and S3 are both leaders in the same term." in output
    assert "S1 called may_vote(voted_for=1, candidate_id=3), which returned True." in output


@pytest.mark.slow
@pytest.mark.parametrize(
    "formula",
    [
        "min(r.leader_commit, r.last_new_index) if r.leader_commit > commit else commit",
        "max(commit, r.leader_commit)",
    ],
    ids=["figure 2", "whole tail"],
)
def test_a_followers_commit_is_told_of_the_gap_and_the_cap(file: Path, formula: str) -> None:
    output = check(file, f"def commit_index_from(r, log, commit): return {formula}").output
    assert caveats._GAP in output
    assert caveats._CAP in output


@pytest.mark.slow
def test_the_json_output_has_the_same_keys_for_each_verdict(file: Path) -> None:
    rules = RIGHT + "def quorum(v, c):\n    return c.x\ndef last_log(log): pass\n"
    result = check(file, rules, "--json")
    assert result.exit_code == 1
    survived, failed, unwritten = json.loads(result.stdout)["functions"]
    assert [*survived] == [*failed] == [*unwritten] == KEYS
    assert (survived["verdict"], survived["runs"]) == ("survived", 16)
    assert (failed["verdict"], failed["line"]) == ("error", 4)
    assert (unwritten["verdict"], unwritten["line"]) == ("error", 5)


@pytest.mark.slow
def test_only_the_chosen_rules_are_tried(file: Path) -> None:
    other = "def quorum(v, c): return c.x\n"
    assert check(file, RIGHT + other, "--rule", "may_vote").exit_code == 0


@pytest.mark.slow
def test_counterexamples_are_saved_in_a_folder(file: Path) -> None:
    folder = file.parent / "runs" / "today"
    check(file, WRONG + "def quorum(v, c): return c.x\n", "--save", folder)
    assert [path.name for path in folder.iterdir()] == ["may_vote.jsonl"]


@pytest.mark.parametrize(
    "arguments",
    [
        ("missing.py",),
        (".",),
        ("{file}", "--runs", "0"),
        ("{file}", "--jobs", "none"),
        ("{file}", "--rule", "quorum"),
        ("{file}", "--unknown"),
        (),
    ],
)
def test_invalid_input_has_the_exit_code_2(file: Path, arguments: tuple[str, ...]) -> None:
    file.write_text(RIGHT)
    result = lab("check", *(argument.format(file=file) for argument in arguments))
    assert result.exit_code == 2
    assert not result.stdout
    assert result.stderr


def test_invalid_python_has_the_exit_code_2(file: Path) -> None:
    result = check(file, "def may_vote(", "--json")
    assert result.exit_code == 2
    assert not result.stdout
    assert f"{file}, line 1" in result.stderr


@pytest.mark.slow
def test_a_rule_that_was_tested_less_than_requested_is_marked(file: Path) -> None:
    assert "--limit" not in check(file, RIGHT).output
    result = lab("check", file, "--runs", 10**7, "--limit", 0.1)
    assert result.exit_code == 0
    assert "--limit" in result.output
