"""The texts and states of the exercises in the *Write Raft* panel."""

from collections.abc import Collection, Mapping
from collections.abc import Set as AbstractSet

import attrs

from raftviz.core.properties.properties import PROPERTIES
from raftviz.system.plurals import counted
from raftviz.teaching.write_raft.exercises import (
    ERROR,
    EXERCISES,
    NOT_CHECKED,
    NOT_WRITTEN,
    SURVIVED,
    TRYING,
    UNTRIED,
    exercise_of,
)
from raftviz.teaching.write_raft.rule_search import RuleResult

_PROPERTY_TITLES = {raft_property.name: raft_property.title for raft_property in PROPERTIES}


@attrs.frozen
class RuleRow:
    """A row of the panel: a rule, the question that it answers, and the result of the student's function.

    ``state`` is a key of ``MARKS``. ``message`` is a longer text about the result.
    """

    rule: str
    title: str
    state: str
    text: str
    message: str = ""
    can_be_watched: bool = False


def rule_rows(
    in_file: Collection[str], results: Mapping[str, RuleResult], runs: Mapping[str, int]
) -> tuple[RuleRow, ...]:
    """Return a row for each exercise, and for each other rule in the student's file.

    ``runs`` contains the number of runs so far for each rule that is being tried.
    """
    others = [rule for rule in in_file if rule not in EXERCISES]
    return tuple(_row(rule, results.get(rule), runs.get(rule)) for rule in (*EXERCISES, *others))


def _row(rule: str, result: RuleResult | None, runs: int | None) -> RuleRow:
    title = exercise_of(rule).title
    if result is None and runs is not None:
        text = f"testing: {counted(runs, 'run')} so far" if runs else "testing…"
        return RuleRow(rule, title, TRYING, text)
    if result is None or result.message == NOT_WRITTEN:
        return RuleRow(rule, title, UNTRIED, "not written yet")
    return RuleRow(
        rule,
        title,
        result.verdict,
        _result_text(result),
        # If a rule survived all runs, its message only repeats the number of runs.
        "" if result.verdict == SURVIVED else result.message,
        bool(result.session),
    )


def _result_text(result: RuleResult) -> str:
    if result.verdict == ERROR:
        return f"error on line {result.line}"
    if result.verdict == NOT_CHECKED:
        return NOT_CHECKED
    if result.verdict == SURVIVED:
        return f"survived {counted(result.runs, 'run')}"
    title = _PROPERTY_TITLES.get(result.property, result.property)
    return f"violates {title} after {counted(result.actions, 'action')}"


def summary(rows: Collection[RuleRow], used: AbstractSet[str]) -> str:
    """Return how many rules survived all test runs, and how many rules the cluster uses.

    ``used`` contains the names of the student's rules that the cluster uses.
    """
    exercises = [row for row in rows if row.rule in EXERCISES]
    survived = [row for row in exercises if row.state == SURVIVED]
    if len(survived) == len(exercises) and used >= EXERCISES.keys():
        return (
            "All your rules survived every test run. The cluster now runs entirely on your rules."
        )
    text = f"{len(survived)} of {counted(len(exercises), 'rule')} survived every test run."
    if used:
        text += f" The cluster is using {len(used)} of your rules."
    return text
