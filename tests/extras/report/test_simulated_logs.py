"""The report says nothing false about simulated runs, and it finds most of what happened."""

import copy
from collections import Counter

import pytest

from raftviz.extras.report.cluster_log import CLOCKS_BY_TERMS
from raftviz.extras.report.sentences.cause_sentences import NO_LEADER_YET
from tests.extras.report.simulated_logs.campaign import logs_of, report_about, trials
from tests.extras.report.simulated_logs.claims import CLAIMS
from tests.extras.report.simulated_logs.oracle import Oracle
from tests.extras.report.simulated_logs.random_run import RandomRun
from tests.unmatched_patterns import unmatched


@pytest.fixture(scope="module")
def all_trials():
    with_lost_data, with_a_slow_write = trials(8, [0]), trials(28, [0])
    usual = (trial for seed in range(6) for trial in trials(seed))
    return [*usual, *with_lost_data, *with_a_slow_write]


@pytest.mark.long
def test_no_statement_is_false(all_trials):
    assert {trial.name: trial.falsehoods for trial in all_trials if trial.falsehoods} == {}


@pytest.mark.slow
def test_each_expression_of_a_claim_matches_a_checked_statement(all_trials):
    reports = [trial.report for trial in all_trials if trial.report]
    texts = [statement["text"] for report in reports for statement in report["statements"]]
    # The simulated servers start in term 1, so a true report never has the sentence about a first election.
    assert unmatched(CLAIMS, [*texts, NO_LEADER_YET]) == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("is_clean", "what", "least"),
    [
        (True, "elections", 1),
        (True, "outages", 0.9),
        (False, "elections", 0.6),
        (False, "outages", 0.6),
    ],
)
def test_the_report_finds_most_of_the_truth(all_trials, is_clean, what, least):
    counts = sum((trial.counts for trial in all_trials if trial.is_clean == is_clean), Counter())
    assert counts[f"{what} found"] >= least * counts[what] > 0


@pytest.mark.long
@pytest.mark.parametrize(
    "name",
    [
        "1025.5",
        "1091.4",
        "1093.0",
        "1154.3",
        "1168.2",
        "1256.1",
        "1276.0",
        "1350.3",
        "1331.4",
        "1263.4",
        "1436.2",
        "1505.4",
        "1704.2",
        "2022.3",
        "3054.5",
        "3272.4",
        "3294.0",
        "3276.5",
        "3508.5",
        "3578.5",
        "3800.1",
        "1335.4",
        "3038.4",
        "3322.4",
        "3548.2",
        "20426.31",
        "20559.56",
        "23012.11",
        "26042.12",
        "27025.11",
        "35078.5",
        "35350.4",
        "50464.5",
        "50810.2",
        "50994.2",
        "60285.4",
        "60559.4",
        "1192.5",
        "1350.4",
        "60833.5",
        "61368.1",
        "61524.1",
        "62919.2",
        "62919.3",
        "70845.3",
        "70985.1",
    ],
)
def test_no_statement_about_hard_logs_is_false(name):
    seed, number = map(int, name.split("."))
    assert next(trials(seed, [number])).falsehoods == []


@pytest.mark.slow
def test_a_clock_that_only_terms_contradict_has_a_note_about_lost_data():
    assert CLOCKS_BY_TERMS in next(trials(61524, [5])).report["notes"]


@pytest.fixture(scope="module")
def failover():
    """An oracle and a true report: the leader of term 2 crashes, and another server wins term 3."""
    run = RandomRun(6)
    logs = logs_of(run, 6, 0)
    return Oracle(run, logs), report_about(logs)


def _old_leader(report):
    return report["elections"][0]["leader"]


def _new_leader(report):
    return report["elections"][1]["leader"]


def _say(report, text):
    report["statements"].append(report["statements"][0] | {"text": text, "basis": "seen"})


LIES = {
    "server invented": lambda report: report["servers"].append("stranger"),
    "server listed twice": lambda report: report["servers"].append(report["servers"][0]),
    "violation": lambda report: report["violations"].append({}),
    "wrong clock": lambda report: report["clocks"].update({_old_leader(report): 700}),
    "election invented": lambda report: report["elections"][1].update(term=40),
    "election: wrong leader": lambda report: report["elections"][1].update(leader=_old_leader(report)),
    "election: wrong votes": lambda report: report["elections"][1]["votes"].append(_old_leader(report)),
    "election: not failed": lambda report: report["elections"][1].update(outcome="failed"),
    "election: wrong kind": lambda report: report["elections"][1].update(kind="transfer"),
    "election: too early": lambda report: report["elections"][1].update(time=report["elections"][0]["time"]),
    "election: time without a leader too short": lambda report: report["elections"][1].update(without_leader_ms=7),
    "outage: empty interval": lambda report: report["outages"][0].update(min_ms=810, max_ms=7),
    "outage: maximum too short": lambda report: report["outages"][0].update(min_ms=0, max_ms=7),
    "outage: minimum too long": lambda report: report["outages"][0].update(min_ms=9_000, max_ms=None),
    "outage: has ended": lambda report: report["outages"][0].update(to=None, lasts=True),
    "outage: wrong time": lambda report: report["outages"][0].update(to="2030-01-01T00:00:00Z"),
    "event invented: lost_data": lambda report: report["events"][0].update(kind="lost_data"),
    "event at a wrong time: started": lambda report: report["events"][0].update(time="2030-01-01T00:00:00Z"),
    "event: irrelevant lines: started": lambda report: report["events"][0].update(lines=[]),
    "state: wrong leader": lambda report: report["state"].update(leader=_new_leader(report), term=2),
    "state: replaced leader": lambda report: report["state"].update(leader=_old_leader(report), term=2),
    "cited line does not exist": lambda report: report["elections"][0]["lines"][0].update(line=9_999),
    "statement without lines": lambda report: report["statements"][0].update(lines=[], basis="seen"),
    "text: X lost data": lambda report: _say(report, f"{_new_leader(report)} lost data it had stored."),
    "text: Nobody won the term T election": lambda report: _say(report, "Nobody won the term 2 election."),
}  # fmt: skip


@pytest.mark.parametrize("kind", LIES)
def test_the_oracle_rejects_a_planted_false_statement(failover, kind):
    oracle, report = failover[0], copy.deepcopy(failover[1])
    assert oracle.falsehoods(report) == []
    LIES[kind](report)
    assert kind in {falsehood.kind for falsehood in oracle.falsehoods(report)}
