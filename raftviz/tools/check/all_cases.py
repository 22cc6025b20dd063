"""The list of the fixed situations of all kinds."""

from functools import partial

from raftviz.tools.check.case import Case
from raftviz.tools.check.cluster.service_checks import service_cases
from raftviz.tools.check.maelstrom.clients import client_cases
from raftviz.tools.check.program import Program
from raftviz.tools.check.situations.catalog import Situation, all_situations
from raftviz.tools.check.situations.runner import run_situation
from raftviz.tools.check.snapshots.cases import snapshot_cases


def all_cases(program: Program) -> list[Case]:
    """Return the cases for this kind of program, in the order of the report."""
    return [
        *map(case_of, all_situations()),
        *service_cases(program),
        *client_cases(program),
        *snapshot_cases(program),
    ]


def case_of(situation: Situation) -> Case:
    """Return the case for a situation of the catalog."""
    return Case(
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
