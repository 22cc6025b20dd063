"""Findings of simulated programs, for the tests of reports and recordings."""

from functools import cache

import attrs

from raftviz.extras.check.check import pace_of
from raftviz.extras.check.dialect.learning import learn
from raftviz.extras.check.judgement import is_failure
from raftviz.extras.check.report import Finding
from raftviz.extras.check.situations.catalog import situation_named
from raftviz.extras.check.situations.runner import run_situation
from tests.extras.check.correct_programs import PLAIN
from tests.extras.check.wrong_programs import wrong_program

_plain_dialect = cache(lambda: learn(PLAIN))


@cache
def _setting(program):
    dialect = attrs.evolve(_plain_dialect(), election_timeouts_s=program.timeouts_s)
    return dialect, pace_of(program, dialect)


def run_as_finding(situation, program) -> Finding:
    """Return a run as a finding, even if the program has passed. Then it does not claim the broken rule."""
    outcome = run_situation(situation, program, *_setting(program))
    return Finding(
        situation.rule if is_failure(outcome) else "log",
        situation.severity,
        outcome.sentence or "S3 passed.",
        situation.id,
        situation.title,
        outcome.transcript,
        situation.variant,
        situation.remark,
    )


@cache
def finding_in(name: str) -> Finding:
    """Return the finding of the program that fails the situation with this id."""
    situation = situation_named(name)
    return run_as_finding(situation, wrong_program(situation))
