"""Tests of the order in which the rules of a file are tried."""

from collections.abc import Iterator

import pytest
from PySide6.QtCore import QObject
from pytestqt.qtbot import QtBot

from raftviz.teaching.write_raft.exercises import ERROR, SURVIVED, VIOLATES
from raftviz.teaching.write_raft.rule_file import WrittenRule
from raftviz.teaching.write_raft.rule_search import RuleRequest
from raftviz.tools.search.results import SHRINKING, SearchFinding, SearchProgress
from raftviz.tools.search.search_process import News, SearchFailed
from raftviz.ui.teaching.write_raft.trials import AT_A_TIME, FIRST_S, RuleTrials

RULES = tuple(WrittenRule(name, 1, is_written=True) for name in ("may_vote", "quorum", "back_off"))


class Trials:
    """Rules that are tried. A test chooses the time and the reports."""

    def __init__(self) -> None:
        self.now_s = 0.0
        self.begun: list[str] = []
        self.running: dict[str, list[News]] = {}
        self.owner = QObject()
        self.all = RuleTrials(self.owner, self.begin, lambda: self.now_s)

    def begin(self, request: RuleRequest) -> "Trial":
        self.begun.append(request.rule)
        return Trial(self.running, request.rule)

    def report(self, rule: str, news: News) -> None:
        self.running[rule].append(news)
        for job in self.all._jobs:
            job.look()


class Trial:
    """One rule that is being tried."""

    def __init__(self, running: dict[str, list[News]], rule: str) -> None:
        self._running, self._rule = running, rule
        running[rule] = []

    def poll(self) -> News | None:
        news = self._running[self._rule]
        return news.pop(0) if news else None

    def stop(self) -> None:
        del self._running[self._rule]


@pytest.fixture
def trials(qtbot: QtBot) -> Iterator[Trials]:
    made = Trials()
    yield made
    made.all.stop()


def test_two_rules_are_tried_at_a_time(trials: Trials) -> None:
    trials.all.begin("", "raft.py", RULES)
    assert trials.begun == ["may_vote", "quorum"]
    assert len(trials.running) == AT_A_TIME
    trials.report("quorum", SearchFinding(found=False, variant="none", runs=5000))
    assert trials.begun == ["may_vote", "quorum", "back_off"]
    assert trials.all.results["quorum"].verdict == SURVIVED


def test_a_rule_waits_while_another_rule_has_no_result(trials: Trials) -> None:
    trials.all.begin("", "raft.py", RULES)
    trials.now_s = FIRST_S + 1
    trials.report("may_vote", SearchProgress(runs=300))
    assert set(trials.running) == {"quorum", "back_off"}
    assert trials.all.runs["may_vote"] == 300
    trials.report("quorum", SearchFinding(found=False, variant="none", runs=5000))
    assert set(trials.running) == {"may_vote", "back_off"}


def test_a_changed_rule_does_not_wait_for_rules_with_a_result(trials: Trials) -> None:
    trials.all.begin("", "raft.py", RULES[2:])
    best = SearchFinding(found=True, variant="none", acts=20, session="{}")
    trials.report("back_off", SearchProgress(SHRINKING, best=best))
    trials.all.stop()
    trials.all.begin("", "raft.py", RULES, {"back_off"})
    trials.now_s = FIRST_S + 1
    trials.report("may_vote", SearchProgress(runs=300))
    assert set(trials.running) == {"may_vote", "quorum"}


def test_a_violation_is_a_result_before_the_run_is_short(trials: Trials) -> None:
    trials.all.begin("", "raft.py", RULES)
    for actions in (20, 8, 12):
        best = SearchFinding(found=True, variant="none", acts=actions, session="{}")
        trials.report("quorum", SearchProgress(SHRINKING, best=best))
    assert trials.all.results["quorum"].verdict == VIOLATES
    assert trials.all.results["quorum"].actions == 8


def test_unchanged_rules_are_not_tested_again(trials: Trials) -> None:
    trials.all.begin("old", "raft.py", RULES)
    trials.report("quorum", SearchFinding(found=False, variant="none", runs=5000))
    trials.begun.clear()
    moved = [WrittenRule(rule.name, 9, is_written=True) for rule in RULES]
    trials.all.begin("new", "raft.py", moved, {"may_vote", "quorum"})
    assert trials.begun == ["back_off"]
    assert trials.all.results["quorum"].line == 9


def test_the_test_of_an_unchanged_rule_continues(trials: Trials) -> None:
    trials.all.begin("old", "raft.py", RULES)
    trials.report("may_vote", SearchProgress(runs=300))
    trials.all.begin("new", "raft.py", RULES, {"may_vote"})
    assert trials.begun.count("may_vote") == 1
    assert trials.all.runs["may_vote"] == 300
    trials.report("may_vote", SearchFinding(found=False, variant="none", runs=5000))
    assert trials.all.results["may_vote"].verdict == SURVIVED


def test_an_error_in_an_old_version_of_the_file_is_tested_again(trials: Trials) -> None:
    trials.all.begin("old", "raft.py", RULES[:1])
    trials.all.begin("new", "raft.py", RULES[:1], {"may_vote"})
    trials.report("may_vote", SearchFailed("it failed", 5))
    assert trials.begun == ["may_vote", "may_vote"]
    trials.report("may_vote", SearchFailed("it failed", 6))
    assert trials.all.results["may_vote"].verdict == ERROR
    assert trials.all.results["may_vote"].line == 6


def test_the_selected_rule_is_tested_first_and_without_interruption(trials: Trials) -> None:
    trials.all.prefer("back_off")
    trials.all.begin("", "raft.py", RULES)
    assert trials.begun == ["back_off", "may_vote"]
    trials.now_s = FIRST_S + 1
    trials.report("back_off", SearchProgress(runs=300))
    trials.report("may_vote", SearchProgress(runs=300))
    assert set(trials.running) == {"back_off", "quorum"}
