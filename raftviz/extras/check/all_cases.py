"""The list of the situations of all kinds."""

from functools import partial

import attrs

from raftviz.extras.check.case import CheckCase
from raftviz.extras.check.cluster.lab_cluster import run_script
from raftviz.extras.check.cluster.lab_interface_checks import service_cases
from raftviz.extras.check.cluster.random_faults import play_random_faults
from raftviz.extras.check.dialect.dialect import Dialect
from raftviz.extras.check.maelstrom.clients import client_cases
from raftviz.extras.check.program import Ability, Program
from raftviz.extras.check.report import LabPart, Severity
from raftviz.extras.check.situations.catalog import Situation, all_situations
from raftviz.extras.check.situations.outcome import SituationOutcome
from raftviz.extras.check.situations.runner import run_situation
from raftviz.extras.check.situations.situation_network import Pace
from raftviz.extras.check.situations.steps import RaftPart
from raftviz.extras.check.snapshots.cases import run_trial, snapshot_cases
from raftviz.extras.check.snapshots.situation_steps import SnapshotTrial


def all_cases(program: Program) -> list[CheckCase]:
    """Return the cases for this kind of program, in the order of the report."""
    return [*map(case_of, all_situations()), *cases_with_copies(program)]


def cases_with_copies(program: Program) -> list[CheckCase]:
    """Return the cases in which raftviz writes no messages."""
    fixed = [*service_cases(program), *client_cases(program), *snapshot_cases(program)]
    if Ability.SERVICE not in program.abilities:
        return fixed
    others = [
        situation.id for situation in all_situations() if situation.severity is Severity.SAFETY
    ]
    others += [case.id for case in fixed]
    plain = CheckCase(
        "random-faults",
        "A random run with lost and delayed messages and slow applyCh readers",
        "apply",
        Severity.SAFETY,
        LabPart.LOG,
        _run_random_faults,
        frozenset({*RaftPart, Ability.EXACT_TIME}),
        waits=10,
        relies_on=others,
    )
    with_snapshots = attrs.evolve(
        plain,
        id="random-faults-with-snapshots",
        title="A random run with snapshots, restarts, lost and delayed messages, and slow readers",
        part=LabPart.SNAPSHOTS,
        run=partial(run_trial, _play_with_snapshots),
        relies_on=[*others, plain.id],
    )
    return [*fixed, plain, with_snapshots]


def _run_random_faults(program: Program, dialect: Dialect, pace: Pace) -> SituationOutcome:
    script = partial(play_random_faults, pace=pace, takes_snapshots=False)
    return run_script(script, program, dialect, pace)


def _play_with_snapshots(trial: SnapshotTrial) -> None:
    trial.step("In a random run with snapshots")
    play_random_faults(trial.cluster, trial.pace, takes_snapshots=True)


def case_of(situation: Situation) -> CheckCase:
    """Return the case for a situation of the catalog."""
    return CheckCase(
        situation.id,
        situation.title,
        situation.rule,
        situation.severity,
        situation.part,
        partial(run_situation, situation),
        situation.needs,
        sum(step.waits for step in situation.steps),
        situation.relies_on,
        situation.variant,
        situation.remark,
        situation.harmless_without,
        situation.harmless_with,
    )
