"""Combine the attacks on a function with its random runs and its examples into one verdict."""

import time
from collections.abc import Callable, Generator

import attrs

from raftviz.core.properties.properties import LIVENESS
from raftviz.teaching.write_raft.attack import Attacker
from raftviz.teaching.write_raft.attack_run import AttackRun, recording_of
from raftviz.teaching.write_raft.exercises import SURVIVED
from raftviz.teaching.write_raft.value_text import NamedValues
from raftviz.tools.search.results import Search, SearchFinding, SearchProgress
from raftviz.tools.search.run_plan import NO_VARIANT
from raftviz.tools.search.search_process import SearchFailed

NO_HARM = "No attack hurt a passenger, but your function isn't right yet."

_FIRST_STEPS, _LATER_STEPS = 300, 2000
"""The steps of the search for new attacks, before and after the random runs."""

_FIRST_RUNS = 16
"""After the attacks and this many random runs, a function gets its first verdict."""

_SHRINKING_STEPS = 40
"""How long to shorten a random run that does no harm."""

RuleSearch = Generator[SearchProgress, None, SearchFinding | SearchFailed]


@attrs.frozen
class RuleFinding(SearchFinding):
    """The result of the attacks. ``run`` is the harm, or else the attack ``won`` failing."""

    run: AttackRun | None = None
    caveat: str = ""


@attrs.frozen
class RuleFailed(SearchFailed):
    """An error in a call with these ``arguments``, or a wrong example with the attack ``won`` failing."""

    arguments: NamedValues = ()
    run: AttackRun | None = None
    is_wrong_example: bool = False
    caveat: str = ""


def search_with_attacks(
    attacker: Attacker, search: Callable[[str], Search], wrong: str, line: int
) -> Generator[SearchProgress, None, RuleFinding | RuleFailed]:
    """Attack a function, and then make the random runs of ``search(wrong)``.

    ``wrong`` tells of a wrong example. After the first runs, each progress has the phase ``SURVIVED``,
    and its ``best`` is the verdict so far.
    """
    began_s, runs = time.monotonic(), 0
    harm = attacker.replay_attacks() or attacker.search(_FIRST_STEPS)
    if harm is None:
        wrong = wrong or attacker.wrong_call
        finding = yield from _random_runs(attacker, search(wrong), may_survive=not wrong)
        runs = finding.runs
        if finding.found:
            harm = attacker.follow_up(finding)
        elif not wrong:
            harm = attacker.search(_LATER_STEPS)
        if harm is None:
            return _verdict_without_harm(attacker, finding, wrong, line)
    seconds = round(time.monotonic() - began_s, 3)
    return attrs.evolve(finding_of_run(harm), runs=runs, seconds=seconds)


def _random_runs(attacker: Attacker, search: Search, *, may_survive: bool) -> Search:
    shrinking_steps = 0
    while True:
        try:
            progress = next(search)
        except StopIteration as end:
            finding: SearchFinding = end.value
            return finding
        if progress.best:
            shrinking_steps += 1
            # Each attempt to shorten a stuck run waits for seconds of simulated time.
            is_stuck = progress.best.property == LIVENESS.name
            if is_stuck or progress.best.minimal or shrinking_steps == _SHRINKING_STEPS:
                search.close()
                return progress.best
        elif may_survive and progress.runs >= _FIRST_RUNS:
            so_far = SearchFinding(found=False, variant=NO_VARIANT, runs=progress.runs)
            yield attrs.evolve(
                progress, phase=SURVIVED, best=_told(attacker, so_far, attacker.praise)
            )
        else:
            yield progress


def _verdict_without_harm(
    attacker: Attacker, finding: SearchFinding, wrong: str, line: int
) -> RuleFinding | RuleFailed:
    if not (finding.found or wrong):
        return _told(attacker, finding, attacker.praise)
    says = " ".join(filter(None, (NO_HARM, wrong, attacker.flaw, attacker.cost)))
    if finding.found:
        return _told(attacker, finding, says)
    return RuleFailed(says, line, run=attacker.repelled, is_wrong_example=True)


def _told(attacker: Attacker, finding: SearchFinding, says: str) -> RuleFinding:
    return RuleFinding(**attrs.asdict(attrs.evolve(finding, says=says)), run=attacker.repelled)


def finding_of_run(run: AttackRun) -> RuleFinding:
    """Return the result of an attack or of the storm. A harm comes with a recording."""
    return RuleFinding(
        found=run.is_harm,
        variant=NO_VARIANT,
        property=run.violated,
        acts=run.actions,
        servers=run.script.story.settings.servers,
        session=recording_of(run) if run.is_harm else "",
        says=run.ending,
        run=run,
    )
