"""Tests of ``raftviz verdict`` and ``raftviz.verdict``."""

import json
from pathlib import Path

import pytest

import raftviz
from tests.cli.command_line import raftviz as command

TWO_VOTES = "wins: votes >= 2"


def test_an_unsafe_bug_prints_its_story_and_exits_with_1() -> None:
    result = command("verdict", "--variant", "half_of_votes_wins")
    assert result.exit_code == 1
    assert result.stdout.startswith("Unsafe: ")
    assert "1. S1 wins term 1" in result.stdout


@pytest.mark.parametrize("words", [(), ("--variant", "commit_needs_all")])
def test_safe_rules_exit_with_0_even_if_they_are_stuck(words: tuple[str, ...]) -> None:
    result = command("verdict", *words, "--json")
    assert (result.exit_code, json.loads(result.stdout)["safety"]) == (0, "safe")


def test_python_gives_the_same_as_the_command() -> None:
    printed = json.loads(command("verdict", "--rule", TWO_VOTES, "--json").stdout)
    assert printed == raftviz.verdict(rules=TWO_VOTES)
    assert {"safety", "progress", "reason", "moves"} <= set(printed)


def test_the_moves_do_the_same_harm_in_a_simulation() -> None:
    simulation = raftviz.Simulation(servers=4, variants=["half_of_votes_wins"])
    simulation.do("\n".join(["whiteboard on", *raftviz.verdict("half_of_votes_wins")["moves"]]))
    assert "election_safety" in {violation.property for violation in simulation.violations}


def test_a_saved_story_replays_to_its_violation(tmp_path: Path) -> None:
    path = str(tmp_path / "run.raft")
    for _ in range(2):
        assert command("verdict", "--rule", TWO_VOTES, "--save", path).exit_code == 1
    replayed = json.loads(command("run", path, "--json").stdout)
    assert replayed["variants"] == [TWO_VOTES]
    assert replayed["replay_difference"] is None
    assert "election_safety" in {violation["property"] for violation in replayed["violations"]}


def test_saving_replaces_no_other_file(tmp_path: Path) -> None:
    path = tmp_path / "notes.raft"
    path.write_text("my notes")
    assert command("verdict", "--rule", TWO_VOTES, "--save", str(path)).exit_code == 2
    assert path.read_text() == "my notes"


def test_a_verdict_without_a_story_says_that_it_saves_nothing(tmp_path: Path) -> None:
    result = command("verdict", "--save", str(tmp_path / "run.raft"))
    assert (result.exit_code, [*tmp_path.iterdir()]) == (0, [])
    assert "wasn't written" in result.stderr


@pytest.mark.parametrize(
    ("words", "named"),
    [
        (("--variant", "no_log_chek"), "no_log_check"),
        (("--rule", "votes >= 3"), "up_to_date"),
        (("--rule", "loses: votes >= 3"), "up_to_date"),
        (("--rule", "wins:"), "condition"),
        (("--rule", "wins: votes >= term"), "character 10"),
        (("--rule", "wins: votes + 1"), "servers"),
        (("--rule", TWO_VOTES, "--variant", "half_of_votes_wins"), "same rule"),
    ],
)
def test_bad_input_gets_one_message_and_exits_with_2(words: tuple[str, ...], named: str) -> None:
    result = command("verdict", *words)
    assert (result.exit_code, result.stdout) == (2, "")
    assert named in result.stderr
    assert len(result.stderr.splitlines()) == 1


@pytest.mark.parametrize("arguments", [{"variants": "nope"}, {"rules": ["wins"]}, {"variants": 3}])
def test_bad_input_in_python_raises_an_error_of_raftviz(arguments: dict[str, object]) -> None:
    with pytest.raises(raftviz.Error):
        raftviz.verdict(**arguments)


@pytest.mark.slow
@pytest.mark.parametrize(("servers", "safety", "code"), [(5, "safe", 0), (7, "unsafe", 1)])
def test_a_verdict_can_be_about_one_size(servers: int, safety: str, code: int) -> None:
    result = command("verdict", "--rule", "wins: votes >= 3", "--servers", str(servers), "--json")
    printed = json.loads(result.stdout)
    assert (printed["basic_safety"], result.exit_code) == (safety, code)
    assert printed == raftviz.verdict(rules="wins: votes >= 3", servers=servers)


@pytest.mark.parametrize("servers", [0, 1000, "five"])
def test_an_impossible_size_is_refused(servers: object) -> None:
    assert command("verdict", "--servers", str(servers)).exit_code == 2
    with pytest.raises(raftviz.Error, match="servers"):
        raftviz.verdict(servers=servers)


@pytest.mark.parametrize("words", [("verdict",), ("search",), ("run", "lost-entry")])
def test_no_command_merges_two_names_of_a_condition(words: tuple[str, ...]) -> None:
    result = command(*words, "--variant", "follows: Term >= term")
    assert "“Term” and “term”" in result.stderr


def test_python_warns_of_two_names_that_become_one() -> None:
    with pytest.warns(UserWarning, match="“Term” and “term”"):
        raftviz.Simulation(3, variants="follows: Term >= term")
