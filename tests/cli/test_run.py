"""Tests of ``raftviz run`` and of other commands that open no window."""

import importlib.util
import json
import re
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import click
import pytest
from click.testing import CliRunner, Result

from raftviz import __version__
from raftviz.cli import commands as cli
from raftviz.cli import open_files, runs
from raftviz.core.properties.properties import ELECTION_SAFETY, Violation
from raftviz.core.scenario.action_grammar import example_of, usage_of
from raftviz.core.scenario.report import NO_VIOLATION
from raftviz.core.scenario.runner import REPLAYS_DIFFERENTLY
from raftviz.core.sim.actions.network import NO_CUT_LINK
from raftviz.core.sim.actions.types import ACTIONS
from raftviz.files.scenario_files import shipped_scenarios
from raftviz.resources import asset_path
from raftviz.system.text_file import NOT_TEXT
from tests.cli.command_line import raftviz

NAMES = tuple(shipped_scenarios())
VIOLATING = ("lost-entry", "stale-read")
"""Scenarios that show a violation on purpose."""

Command = Callable[..., Result]


@pytest.fixture
def scenario(tmp_path: Path) -> Callable[[str], Path]:
    """Return a function that writes a scenario with three servers."""

    def write(text: str) -> Path:
        file = tmp_path / "mine.raft"
        file.write_text(f"raft 1\ncluster 3 seed=5\n{text}\n", encoding="utf-8")
        return file

    return write


Write = Callable[[str], Path]


def as_json(*args: str | Path) -> dict[str, Any]:
    found: dict[str, Any] = json.loads(raftviz("run", "--json", *args).stdout)
    return found


# Text output


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_each_built_in_scenario_ends_with_the_expected_exit_code(name: str) -> None:
    result = raftviz("run", name)
    assert result.exit_code == (name in VIOLATING)
    assert (NO_VIOLATION in result.output) == (name not in VIOLATING)
    assert result.stderr == ""


def test_the_summary_has_a_line_for_each_server() -> None:
    lines = raftviz("run", "figure-7").output.splitlines()
    assert lines[0].startswith("The paper's Figure 7: ")
    assert [line.split()[0] for line in lines[1:8]] == [f"S{n}" for n in range(1, 8)]


def test_the_summary_shows_branches_notes_and_failed_conditions(scenario: Write) -> None:
    file = scenario('bookmark "a"\nheal\nbranch "b" from "a"\nrun 1s\nexpect S1.term == 99')
    output = raftviz("run", file).output
    assert "branch “b”: " in output
    assert f"no effect: {NO_CUT_LINK}" in output
    assert "FAILED on line 7 at 1,000.0 ms: the condition “S1.term == 99” isn't true" in output


def test_the_output_contains_no_control_characters_from_a_file(scenario: Write) -> None:
    output = raftviz("run", scenario('until leader\nrequest "x=\x1b[2J"\nrun 1s')).output
    assert "x= [2J" in output
    assert "\x1b" not in raftviz("run", scenario('"\x1b[2J"')).stderr


# JSON output


def keys_in(value: Any, *path: str) -> Iterator[str]:
    """Yield the keys of all JSON objects, such as ``servers.log``. The keys of a state machine are data."""
    if isinstance(value, list):
        for item in value:
            yield from keys_in(item, *path)
    elif isinstance(value, dict) and path[-1:] != ("state_machine",):
        for key, item in value.items():
            yield ".".join((*path, key))
            yield from keys_in(item, *path, key)


def test_the_guide_describes_each_key_of_the_json_output(clone: Path, scenario: Write) -> None:
    guide = (clone / "docs" / "commands.md").read_text(encoding="utf-8")
    section = guide.partition("## Results as JSON\n")[2].partition("\n## ")[0]
    first_cells = re.findall(r"^\| (.+?) \|", section, re.MULTILINE)
    documented = set(re.findall(r"`([a-z_.]+)`", " ".join(first_cells)))
    file = scenario('heal\nrequest get\nexpect leader\nbookmark "a"\nbranch "b" from "a"')
    found = {
        *keys_in(as_json("stale-read")),
        *keys_in(as_json(file, "--variant", "commit_any_term")),
        *keys_in(as_json(asset_path("traces") / "two-leaders.jsonl")),
    }
    found = {key.replace("other_branches.servers.", "servers.") for key in found}
    assert found == documented


def test_the_json_output_contains_the_lines_without_effect(scenario: Write) -> None:
    (line,) = as_json(scenario("run 1ms\nheal"))["no_effect"]
    assert line["line"] == 4
    assert NO_CUT_LINK in line["explanation"]


def test_the_json_output_contains_the_state_of_each_branch(scenario: Write) -> None:
    result = as_json(scenario('bookmark "a"\nbranch "b" from "a"\ncrash S2\nrun 1s\ncrash S1'))
    (branch,) = result["other_branches"]
    assert (branch["name"], branch["parent"], branch["time_ms"]) == ("b", "main", 1000.0)
    assert [server["role"] for server in branch["servers"]][:2] == ["crashed", "crashed"]
    assert [server["role"] for server in result["servers"]] == ["follower"] * 3


def test_the_json_output_contains_the_final_state_of_the_servers() -> None:
    result = as_json("figure-7")
    leader = result["servers"][0]
    assert (leader["id"], leader["role"], leader["current_term"]) == (1, "leader", 8)
    assert leader["voted_for"] == 1
    assert leader["log"][0] == [1, 1, "x=1"]
    assert leader["log"][-1] == [11, 8, None]
    assert leader["state_machine"] == {"x": "10"}
    assert {server["commit_index"] for server in result["servers"]} == {11}


def test_the_json_output_contains_crashed_servers_and_missing_votes(scenario: Write) -> None:
    result = as_json(scenario("crash S2"))
    assert [server["role"] for server in result["servers"]] == ["follower", "crashed", "follower"]
    assert [server["voted_for"] for server in result["servers"]] == [None] * 3
    assert (result["events"], result["time_ms"]) == (1, 0.0)


def test_the_json_output_contains_the_simulated_time(scenario: Write) -> None:
    assert as_json(scenario("run 1234ms"))["time_ms"] == 1234.0


def test_the_json_output_counts_the_events_of_all_branches(scenario: Write) -> None:
    assert as_json(scenario('bookmark "a"\nheal\nbranch "b" from "a"\nheal\nheal'))["events"] == 3


def test_the_json_output_contains_failed_conditions_with_their_line(scenario: Write) -> None:
    (failure,) = as_json(scenario("run 1ms\nexpect leader"))["failures"]
    assert failure == {
        "line": 4,
        "time_ms": 1.0,
        "explanation": "the condition “leader” isn't true",
    }


def test_the_json_output_contains_violations(
    monkeypatch: pytest.MonkeyPatch, scenario: Write
) -> None:
    add_violation(monkeypatch)
    (violation,) = as_json(scenario("run 1s"))["violations"]
    assert violation == {
        "property": "election_safety",
        "branch": "main",
        "event": 7,
        "time_ms": 3.0,
        "explanation": "Two leaders.",
    }


def test_the_summary_names_the_branch_of_a_violation(
    monkeypatch: pytest.MonkeyPatch, scenario: Write
) -> None:
    add_violation(monkeypatch, branch=1)
    output = raftviz("run", scenario('bookmark "a"\nbranch "b" from "a"')).output
    assert "VIOLATED at 3.0 ms on branch “b”: " in output


def add_violation(monkeypatch: pytest.MonkeyPatch, branch: int = 0) -> None:
    """Add a violation of Election Safety to the result of each scenario."""
    violation = Violation(ELECTION_SAFETY, branch, 7, 3_000, "Two leaders.", frozenset({1}))
    play = runs.play_scenario

    def broken(*arguments: Any) -> object:
        player, checker = play(*arguments)
        checker.violations.append(violation)
        return player, checker

    monkeypatch.setattr(runs, "play_scenario", broken)


def test_an_unknown_command_causes_a_warning_but_no_failure(scenario: Write) -> None:
    file = scenario("until leader\nrequest what?")
    result = raftviz("run", file)
    assert result.exit_code == 0
    assert "Warning on line 4: " in result.output
    (warning,) = as_json(file)["warnings"]
    assert warning["line"] == 4
    assert "“what?”" in warning["explanation"]


# Exit codes


def test_a_true_condition_leads_to_exit_code_0(scenario: Write) -> None:
    assert raftviz("run", scenario("until leader")).exit_code == 0


def test_a_false_expectation_leads_to_exit_code_1(scenario: Write) -> None:
    assert raftviz("run", scenario("expect leader")).exit_code == 1


def test_a_violation_leads_to_exit_code_1(monkeypatch: pytest.MonkeyPatch, scenario: Write) -> None:
    add_violation(monkeypatch)
    result = raftviz("run", scenario("run 1s"))
    assert result.exit_code == 1
    assert "VIOLATED at 3.0 ms: Election Safety: Two leaders." in result.output


@pytest.mark.parametrize(
    "text",
    [
        "crsh S1",
        "crash S9",
        "run 2s\nat 1s crash S1",
        "cluster 3",
        'crash "S1',
        "expect crashed(3)",
    ],
)
def test_an_invalid_scenario_leads_to_exit_code_2_and_a_single_error_line(
    scenario: Write, text: str
) -> None:
    result = raftviz("run", scenario(text))
    assert result.exit_code == 2
    assert result.stdout == ""
    (line,) = result.stderr.splitlines()
    assert line.startswith("raftviz: ")
    assert "mine.raft: line " in line


def test_a_binary_file_is_rejected(tmp_path: Path) -> None:
    file = tmp_path / "picture.raft"
    file.write_bytes(b"\x89PNG\r\n\x1a\n\x00\x00\x00")
    result = raftviz("run", file)
    assert result.exit_code == 2
    assert result.stderr.endswith(f"{NOT_TEXT}\n")


@pytest.mark.slow
@pytest.mark.parametrize("name", ["nothing-like-it.raft", "x" * 5_000, "."])
def test_an_unreadable_file_leads_to_a_single_error_line(name: str) -> None:
    result = raftviz("run", name)
    assert result.exit_code == 2
    assert len(result.stderr.splitlines()) == 1


def test_the_error_for_a_misspelt_scenario_suggests_the_correct_name() -> None:
    result = raftviz("run", "leader-crash")
    assert result.exit_code == 2
    assert "Did you mean “leader-crashes”?" in result.stderr


# Options


def test_a_different_seed_gives_a_different_simulation() -> None:
    own, other = (as_json("quiet-cluster", *seed) for seed in ([], ["--seed", "77"]))
    assert own["trace_hash"] != other["trace_hash"]
    assert as_json("quiet-cluster", "--seed", "4") == own


@pytest.mark.parametrize("seed", ["-1", "x", "1.5", "9" * 30])
def test_an_invalid_seed_is_rejected(seed: str) -> None:
    result = raftviz("run", "quiet-cluster", "--seed", seed)
    assert result.exit_code == 2
    assert "Traceback" not in result.stderr


def test_a_text_trace_contains_actions_and_sections_of_the_paper(tmp_path: Path) -> None:
    trace = tmp_path / "trace.txt"
    assert raftviz("run", "split-vote", "--trace", trace).exit_code == 0
    text = trace.read_text("utf-8")
    assert text.startswith("branch “main” from event 0\n")
    assert " action timeout S5\n" in text
    assert "§5.2: " in text


def test_a_text_trace_contains_every_branch(tmp_path: Path, scenario: Write) -> None:
    trace = tmp_path / "trace.txt"
    raftviz("run", scenario('bookmark "a"\nheal\nbranch "b" from "a"\nheal'), "--trace", trace)
    assert "branch “b” from event 0\n" in trace.read_text("utf-8")


@pytest.mark.parametrize("place", [".", "no/such/folder/trace.txt"])
def test_a_trace_file_that_cannot_be_written_is_reported(place: str) -> None:
    result = raftviz("run", "quiet-cluster", "--trace", place)
    assert result.exit_code == 2
    assert "Traceback" not in result.stderr


# Saved sessions

SAVED = "tests/data/version-1/one-acknowledgement.raft"


def test_a_saved_session_can_be_replayed(clone: Path) -> None:
    result = raftviz("run", clone / SAVED)
    assert result.exit_code == 0
    assert "branch “one is lost”: 137 events" in result.output


def test_a_saved_session_that_replays_differently_says_so_but_is_not_a_failure(
    clone: Path, tmp_path: Path
) -> None:
    other = tmp_path / "other.raft"
    text = (clone / SAVED).read_text("utf-8")
    other.write_text(text.replace("drop AppendEntriesResponse S2", "drop AppendEntriesResponse S3"))
    result = raftviz("run", other)
    assert result.exit_code == 0
    assert REPLAYS_DIFFERENTLY in result.output
    assert "branch “one is lost”" in as_json(other)["replay_difference"]


def test_a_saved_session_with_a_different_seed_is_not_compared_with_the_file(clone: Path) -> None:
    assert raftviz("run", clone / SAVED, "--seed", "77").exit_code == 0


# Commands


def test_the_error_for_a_misspelt_command_suggests_the_correct_name() -> None:
    result = raftviz("rnu")
    assert result.exit_code == 2
    assert result.stderr == (
        "raftviz: there's no command, file, or scenario named “rnu”. Did you mean “run”?\n"
    )


@pytest.mark.parametrize("word", ["x" * 5_000, "a\0b", "xyzzy"])
def test_an_unknown_command_leads_to_a_single_error_line(word: str) -> None:
    result = raftviz(word)
    assert result.exit_code == 2
    assert len(result.stderr.splitlines()) == 1


def test_the_version_option_prints_the_version() -> None:
    assert raftviz("--version").output.strip().endswith(__version__)


@pytest.mark.parametrize("name", cli.main.list_commands(click.Context(cli.main)))
def test_every_command_has_help(name: str) -> None:
    command = cli.main.get_command(click.Context(cli.main), name)
    assert isinstance(command, click.Command)
    assert command.help
    assert raftviz(name, "--help").exit_code == 0


@pytest.mark.parametrize("name", cli.main.list_commands(click.Context(cli.main)))
def test_no_help_shows_a_missing_limit(name):
    assert "=None" not in raftviz(name, "--help").output


def test_actions_prints_all_statements() -> None:
    output = raftviz("actions").output
    for kind in ACTIONS:
        assert usage_of(kind) in output
        assert kind.meaning() in output
        assert example_of(kind) in output
    assert "until CONDITION [within DURATION]" in output


def test_an_unknown_benchmark_is_rejected_with_a_suggestion() -> None:
    result = raftviz("bench", "--only", "simulatoin")
    assert result.exit_code == 2
    assert "Did you mean “simulation”?" in result.stderr


def test_the_live_benchmark_names_the_package_that_must_be_installed(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(importlib.util, "find_spec", lambda name: None)
    result = CliRunner().invoke(cli.main, ["bench", "--only", "live"])
    assert result.exit_code == 2
    assert "raftviz[benchmark]" in result.stderr


def test_the_path_of_a_lesson_opens_the_window(monkeypatch: pytest.MonkeyPatch) -> None:
    opened: list[str | None] = []
    monkeypatch.setattr(open_files, "open_window", lambda name, **_: opened.append(name))
    CliRunner().invoke(cli.main, ["my-lesson.md"])
    assert opened == ["my-lesson.md"]


def test_the_name_of_a_command_can_be_in_capitals():
    assert raftviz("RUN", "--help").output == raftviz("run", "--help").output
