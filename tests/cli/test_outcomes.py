"""Tests of ``raftviz experiment outcomes``, and of the same table in Python."""

import json

import pytest
from click.testing import CliRunner

import raftviz
from raftviz.cli import commands as cli
from raftviz.tools.futures.computation import RowRuns
from raftviz.tools.futures.table import NO_RECOVERY
from tests.tools.futures.moments import SITES

PLACEMENTS = "--set", "servers_per_site=1+1+1,2+1"


@pytest.fixture
def file(tmp_path):
    path = tmp_path / "sites.raft"
    path.write_text(f"raft 2\n{SITES}crash Oslo\n", encoding="utf-8")
    return str(path)


def outcomes(file, *words):
    usual = "experiment", "outcomes", file, "--jobs", "1", "--runs", "1", "--for", "1.5s"
    return CliRunner().invoke(cli.main, [*usual, *words])


def test_the_table_says_which_value_never_recovers(file):
    lines = outcomes(file, *PLACEMENTS).stdout.splitlines()
    assert [line.split()[0] for line in lines if NO_RECOVERY in line] == ["2+1+0"]


def test_a_stall_without_an_end_is_an_empty_cell(file):
    titles, *rows = (
        it.split(",") for it in outcomes(file, *PLACEMENTS, "--csv").stdout.splitlines()
    )
    assert [bool(row[titles.index("worst_stall_ms")]) for row in rows] == [True, False]


def test_python_returns_what_the_command_prints(file):
    printed = outcomes(file, "--set", "election_timeout=100-150,0.2s", "--json").stdout
    result = raftviz.open(file).outcomes("election_timeout", [(100, 150), 200], runs=1, for_ms=1500)
    assert result == json.loads(printed)


def test_a_condition_is_counted(file):
    printed = outcomes(file, "--condition", "term > 1", "--json").stdout
    assert json.loads(printed)["rows"][0]["condition"] == 1


def test_ctrl_c_prints_the_results_so_far(file, monkeypatch):
    def interrupt(*_):
        raise KeyboardInterrupt

    monkeypatch.setattr(RowRuns, "_advance", interrupt)
    result = outcomes(file, "--json")
    assert (result.exit_code, json.loads(result.stdout)["rows"][0]["runs"]) == (130, 0)


@pytest.mark.parametrize(
    "words",
    [
        ("--set", "color=red"),
        ("--set", "loss=1", "--set", "pipeline=2"),
        ("--set", "loss=1,2", "--runs", "100000"),
        ("--json", "--csv"),
        ("--for", "0"),
        ("--at", "1min"),
    ],
)
def test_wrong_options_are_refused(file, words):
    assert outcomes(file, *words).exit_code == 2


def test_python_refuses_values_without_a_setting(file):
    with pytest.raises(raftviz.Error):
        raftviz.open(file).outcomes(values=[1, 2])
