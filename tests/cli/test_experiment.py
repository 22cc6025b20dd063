"""Tests of ``raftviz experiment``."""

import json
from pathlib import Path

import pytest
from click.testing import CliRunner, Result

from raftviz.cli import commands as cli
from raftviz.cli.experiment import ONE_SEED
from raftviz.tools.futures.paper import PARAMETERS
from raftviz.tools.futures.paper_trial import FailoverTrial, TimeoutRange
from tests.tools.experiments.trace_counts import count_trace


def failover(*arguments: str) -> Result:
    return CliRunner().invoke(cli.main, ["experiment", "failover", "--jobs", "1", *arguments])


def test_results_are_printed_as_json() -> None:
    result = failover("--trials", "3", "--timeouts", "150-155,12-24", "--json")
    assert result.exit_code == 0, result.output
    first, second = json.loads(result.stdout)["results"]

    assert first["election_timeout_ms"] == [150, 155]
    assert first["published"] == {"median": 287}
    assert second["election_timeout_ms"] == [12, 24]
    assert len(second["times_ms"]) == 3
    assert second["times_ms"][1] == second["median_ms"]


def test_the_table_shows_the_numbers_of_the_paper_and_the_chosen_parameters() -> None:
    result = failover("--trials", "2", "--timeouts", "12-24")

    assert "152 ms" in result.stdout
    assert PARAMETERS in " ".join(result.stdout.split())


@pytest.fixture
def one_unfinished(monkeypatch: pytest.MonkeyPatch) -> str:
    """Return the table of two trials, of which one takes 300 ms and the other never ends."""

    def trial(timeouts: TimeoutRange, seed: int) -> FailoverTrial:
        return FailoverTrial(timeouts, seed, 0, 300_000 if seed % 2 else None)

    monkeypatch.setattr("raftviz.tools.futures.paper_trial.run_trial", trial)
    return failover("--trials", "2", "--timeouts", "150-151").stdout


def test_the_table_shows_no_mean_if_an_election_has_not_finished(one_unfinished: str) -> None:
    assert one_unfinished.count("more than 10,000 ms") == 1


@pytest.mark.parametrize("timeouts", ["150", "a-b", "300-150", "1-2", "150-155,", "150-99999"])
def test_impossible_timeouts_are_rejected(timeouts: str) -> None:
    assert failover("--timeouts", timeouts).exit_code == 2


def sweep(*arguments: str) -> Result:
    return CliRunner().invoke(cli.main, ["experiment", "sweep", *arguments])


def test_sweep_agrees_with_the_trace_of_each_value(tmp_path: Path) -> None:
    text = "raft 1\ncluster 3 duplication=20% {}\ntimeout S1\nat 90ms request x=1\nrequest y=1\nrun 200ms"
    file, trace = tmp_path / "a.raft", tmp_path / "a.jsonl"
    file.write_text(text.format(""), encoding="utf-8")
    results = json.loads(sweep(str(file), "--set", "pipeline=1,4", "--json").stdout)

    for value, result in zip((1, 4), results, strict=True):
        file.write_text(text.format(f"pipeline={value}"), encoding="utf-8")
        CliRunner().invoke(cli.main, ["trace", str(file), str(trace)])
        counted = count_trace(trace.read_text(encoding="utf-8").splitlines(), 0, 290_000)
        assert result["value"] == value
        assert round(result["last_response_ms"] * 1000) == counted["tickets"]
        assert (result["messages"], result["elections"]) == (
            counted["messages"],
            counted["elections"],
        )


def test_sweep_of_a_study_moves_its_first_slider() -> None:
    assert [line.split()[0] for line in sweep("pre-vote").stdout.splitlines()] == [
        "pre_vote",
        "off",
        "on",
    ]


def test_setting_for_all_servers_replaces_the_sliders_of_single_servers() -> None:
    fast, slow = json.loads(sweep("slow-disk", "--set", "disk=0ms,10ms", "--json").stdout)
    assert slow["last_response_ms"] - fast["last_response_ms"] == 20


@pytest.mark.parametrize(
    ("options", "place"),
    [
        ("--set pipline=1", "column 1"),
        ("--set pipeline=1,0", "column 12"),
        ("--set pipeline=1 --set batch=2", "--set"),
        ("", "--set"),
    ],
)
def test_sweep_rejects_wrong_settings(options: str, place: str) -> None:
    result = sweep("quiet-cluster", *options.split())
    assert result.exit_code == 2
    assert place in result.stderr


@pytest.mark.parametrize(
    ("values", "heading"), [("disk=0ms for S3", "disk on S3"), ("disk=0ms", "disk on all servers")]
)
def test_the_heading_says_whose_setting_changes(values, heading):
    assert sweep("slow-disk", "--set", values).stdout.startswith(heading)


@pytest.mark.parametrize(("values", "note"), [("latency=9ms", ONE_SEED.format(14)), ("seed=2", "")])
def test_a_sweep_names_its_only_seed(values, note):
    assert sweep("latency", "--set", values).stderr.strip() == note


@pytest.mark.parametrize(
    ("values", "advice"),
    [
        ("seed=1..100", ["seed=1..100 by 1"]),
        ("seed=5..500", ["seed=5..104 by 1"]),
        ("heartbeat=10..90ms for S2", ["heartbeat=10ms..90ms by 5ms for S2"]),
        ("seed=1..3", []),
        ("seed=1..100 by 50", []),
    ],
)
def test_a_range_that_skips_values_suggests_a_step(tmp_path, values, advice):
    file = tmp_path / "a.raft"
    file.write_text("raft 1\ncluster 3\n", encoding="utf-8")
    assert sweep(str(file), "--set", values).stderr.split('"')[1::2] == advice


def test_the_mean_is_a_bound_if_an_election_has_not_finished(one_unfinished: str) -> None:
    assert "more than 5,150 ms" in one_unfinished


def test_a_sweep_has_no_last_response_while_a_client_waits(tmp_path: Path) -> None:
    file = tmp_path / "a.raft"
    lines = "timeout S1\nat 90ms request x=1 to S1\nat 200ms loss 100%\nrequest y=1\nat 300ms"
    file.write_text(f"raft 1\ncluster 3\n{lines}", encoding="utf-8")
    words = str(file), "--set", "seed=1,2"
    assert "more than 300.0 ms" in sweep(*words).stdout
    assert json.loads(sweep(*words, "--json").stdout)[0]["last_response_ms"] is None


def test_a_sweep_has_no_counts_for_a_run_that_stopped(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("raftviz.cli.experiment._SWEEP_EVENTS", 50)
    row = json.loads(sweep("pre-vote", "--json").stdout)[0]
    assert (row["messages"], row["elections"]) == (None, None)
