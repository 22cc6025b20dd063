"""Tests of ``raftviz experiment``."""

import json

import pytest
from click.testing import CliRunner, Result

from raftviz.cli import commands as cli
from raftviz.cli.experiment import _lines
from raftviz.tools.experiments.failover import PARAMETERS, Elections
from raftviz.tools.experiments.failover_trial import FailoverTrial, TimeoutRange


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


def test_the_table_shows_no_mean_if_an_election_has_not_finished() -> None:
    timeouts = TimeoutRange(150, 151)
    finished, unfinished = (
        FailoverTrial(timeouts, 1, 0, 300_000),
        FailoverTrial(timeouts, 2, 0, None),
    )
    table = "\n".join(_lines([Elections(timeouts, [finished, unfinished])]))
    assert table.count(unfinished.downtime_text) == 1


@pytest.mark.parametrize("timeouts", ["150", "a-b", "300-150", "1-2", "150-155,", "150-99999"])
def test_impossible_timeouts_are_rejected(timeouts: str) -> None:
    assert failover("--timeouts", timeouts).exit_code == 2
