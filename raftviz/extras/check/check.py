"""Check a program: start it, learn its dialect, and put it into each situation."""

import threading
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor, as_completed
from contextlib import AbstractContextManager
from pathlib import Path

import attrs

from raftviz.extras.check.all_cases import all_cases, case_of, cases_with_copies
from raftviz.extras.check.case import CheckCase
from raftviz.extras.check.conversations.campaign import CONVERSATIONS, converse
from raftviz.extras.check.dialect.dialect import Dialect
from raftviz.extras.check.dialect.learning import DialectError, learn
from raftviz.extras.check.dialect.mapping_file import mapping_text
from raftviz.extras.check.go_lab import built_lab, seeded
from raftviz.extras.check.go_lab.races import find_races
from raftviz.extras.check.judgement import BLOCKED, Judgement, is_failure
from raftviz.extras.check.maelstrom import maelstrom_program
from raftviz.extras.check.maelstrom.clients import client_cases
from raftviz.extras.check.program import Ability, Program, ProgramError, Trouble
from raftviz.extras.check.redundant_failures import relevant
from raftviz.extras.check.report import CheckProgress, CheckVerdict, LabPart, Problem, Report
from raftviz.extras.check.situations.catalog import Situation, all_situations, situation_named
from raftviz.extras.check.situations.outcome import Result, SituationOutcome
from raftviz.extras.check.situations.runner import run_situation
from raftviz.extras.check.situations.situation_network import Pace
from raftviz.extras.check.situations.steps import Need, RaftPart
from raftviz.extras.check.transcript import EventKind

Outcomes = dict[CheckCase, list[SituationOutcome]]

_RUNS = 3
"""The highest number of runs of a situation."""

_MANY_EVENTS = 10_000
"""A run with more events is too slow to repeat, unless it shows a mistake."""

_USUAL_TIMEOUTS_S = (0.15, 3.0)

_MEASUREMENTS = 5

_MISSING: dict[Need, str] = {
    RaftPart.HEARTBEATS: "The program isn't finished: its leaders don't send any heartbeats that raftviz understands.",
    RaftPart.ENTRIES: "The program isn't finished: its leaders don't send any commands that raftviz understands.",
    Ability.RESTART: "The Maelstrom protocol doesn't support restarts.",
    Ability.APPLY: "The program doesn't report what its followers apply.",
    Ability.READ: "This situation only applies to Maelstrom, where clients can read a value.",
    Ability.DUPLICATE: "This situation only applies to Maelstrom, because a call in Go returns only once.",
    Ability.EXACT_TIME: "These situations need virtual time, but your program ran in real time.",
}
"""Why a situation cannot run."""

_NO_TIME = "When your program runs in real time, use “raftviz check --longer” to include random conversations."


def check(
    target: Path | Sequence[str],
    mapping: str = "",
    on_progress: Callable[[CheckProgress], None] = lambda _: None,
    cancelled: threading.Event | None = None,
    *,
    folder: Path | None = None,
    longer_s: float = 0,
    detects_races: bool = False,
) -> Report:
    """Check a Go lab in a folder, or a command that runs in ``folder``. Raises CheckCancelledError.

    ``mapping`` is the TOML text with which the user corrects the names of the fields. ``longer_s`` is
    the additional time for random conversations. ``detects_races`` works only for a Go lab.
    """
    cancelled = cancelled or threading.Event()
    opened: AbstractContextManager[Program]

    def races() -> Outcomes:
        if not (detects_races and isinstance(target, Path)):
            return {}
        on_progress(CheckProgress("Running the race detector"))
        return find_races(target, cancelled)

    try:
        if isinstance(target, Path):
            on_progress(CheckProgress("Building the program"))
            opened = built_lab(target, cancelled)
        else:
            opened = maelstrom_program(target, folder, cancelled, longer_s=longer_s)
        with opened as program:
            return check_program(
                program, mapping, on_progress, cancelled, longer_s=longer_s, run_last=races
            )
    except ProgramError as error:
        return _refusal(error)


def check_program(
    program: Program,
    mapping: str = "",
    on_progress: Callable[[CheckProgress], None] = lambda _: None,
    cancelled: threading.Event | None = None,
    *,
    longer_s: float = 0,
    run_last: Callable[[], Outcomes] = dict,
) -> Report:
    """Check a program that is ready to run. Setting ``cancelled`` must end its groups."""
    on_progress(CheckProgress("Learning the program's message format"))
    try:
        dialect = _learn_until_sure(program, mapping)
    except ProgramError as error:
        if error.is_diagnosed:
            judgement = Judgement(program.abilities, frozenset())
            judgement.add_first_hang(error, LabPart.ELECTIONS)
            return judgement.report("")
        return _with_copies(error, program, on_progress, cancelled or threading.Event())
    return judge(program, dialect, on_progress, cancelled, longer_s=longer_s, run_last=run_last)


def _learn_until_sure(program: Program, mapping: str) -> Dialect:
    """Learn again after a diagnosed hang, because a finding must repeat."""
    try:
        dialect = learn(program, mapping)
        if not (dialect.failure and dialect.failure.is_diagnosed):
            return dialect
    except ProgramError as error:
        if not error.is_diagnosed:
            raise
    return learn(program, mapping)


def judge(
    program: Program,
    dialect: Dialect,
    on_progress: Callable[[CheckProgress], None] = lambda _: None,
    cancelled: threading.Event | None = None,
    *,
    longer_s: float = 0,
    run_last: Callable[[], Outcomes] = dict,
) -> Report:
    """Put a program whose dialect is known into each situation. ``run_last`` adds other outcomes."""
    has: dict[Need, bool] = dict.fromkeys(program.abilities, True)
    has |= {RaftPart.HEARTBEATS: dialect.has_heartbeats, RaftPart.ENTRIES: dialect.has_entries}
    lacking = [need for need in _MISSING if not has.get(need)]
    cases = all_cases(program)
    possible = [case for case in cases if case.needs.isdisjoint(lacking)]
    pace = pace_of(program, dialect)
    outcomes = _run_all(
        possible, program, dialect, pace, on_progress, cancelled or threading.Event()
    )
    traits = frozenset(trait for runs in outcomes.values() for run in runs for trait in run.traits)
    judgement = Judgement(program.abilities, traits)
    judgement.add_all(relevant(outcomes))
    failure = None
    if lacking and isinstance(lacking[0], RaftPart):
        failure = dialect.failure or ProgramError(Trouble.UNFINISHED, _MISSING[lacking[0]])
        if failure.is_diagnosed:
            part = LabPart.LOG if dialect.has_heartbeats else LabPart.ELECTIONS
            judgement.add_first_hang(failure, part)
        else:
            judgement.add_problem(failure)
    elif judgement.has_faults:  # A conversation would show the same mistake again.
        judgement.omit(CONVERSATIONS, BLOCKED)
    elif conversations := converse(program, dialect, pace, longer_s, on_progress):
        judgement.add_all(conversations)
    else:
        judgement.omit(CONVERSATIONS, _NO_TIME)
    for case in (*cases, CONVERSATIONS):
        missing = [need for need in lacking if need in case.needs]
        abilities = [need for need in missing if isinstance(need, Ability)]
        if abilities == [Ability.EXACT_TIME] and Ability.SERVICE in program.abilities:
            judgement.omit(case, _MISSING[Ability.EXACT_TIME])  # A lab in Go can have virtual time.
        elif abilities:
            judgement.exclude(case, _MISSING[abilities[0]])
        elif missing and failure:
            judgement.omit_after(case, failure)
    judgement.add_all(run_last())
    for remark in program.remarks():
        judgement.add_problem(remark)
    return judgement.report(mapping_text(dialect))


def _refusal(*errors: ProgramError) -> Report:
    problems = {str(error): Problem(error.trouble, str(error), error.lines) for error in errors}
    mapping = errors[0].mapping if isinstance(errors[0], DialectError) else ""
    return Report(CheckVerdict.NOT_UNDERSTOOD, problems=tuple(problems.values()), mapping=mapping)


def _with_copies(
    error: ProgramError,
    program: Program,
    on_progress: Callable[[CheckProgress], None],
    cancelled: threading.Event,
) -> Report:
    """Copies understand each other, so they can show a fault even if raftviz cannot write their messages."""
    refusal = _refusal(error, *program.remarks())
    dialect = (error.guess if isinstance(error, DialectError) else None) or Dialect({})
    cases = client_cases(program)
    if dialect.has_entries and Ability.EXACT_TIME in program.abilities:
        cases = cases_with_copies(program)
    if not cases or error.trouble is not Trouble.NOT_UNDERSTOOD:
        return refusal
    timeouts_s = dialect.election_timeouts_s or _USUAL_TIMEOUTS_S
    pace = _pace(min(timeouts_s), max(timeouts_s), is_exact=Ability.EXACT_TIME in program.abilities)
    judgement = Judgement(program.abilities, frozenset())
    judgement.add_all(_run_all(cases, program, dialect, pace, on_progress, cancelled))
    if not judgement.has_faults:
        return refusal
    for situation in all_situations():
        judgement.omit_after(case_of(situation), error)
    return attrs.evolve(judgement.report(refusal.mapping), problems=refusal.problems)


def pace_of(program: Program, dialect: Dialect) -> Pace:
    """Return how long raftviz waits for a program. If it refuses a first vote, it may protect its leader."""
    timeouts_s = dialect.election_timeouts_s or _USUAL_TIMEOUTS_S
    is_exact = Ability.EXACT_TIME in program.abilities
    pace = _pace(min(timeouts_s), max(timeouts_s), is_exact=is_exact)
    # A server can time out sooner at its start than after a heartbeat. Virtual time is free, so measure.
    if (
        is_exact
        and dialect.has_heartbeats
        and (measured_s := _follower_timeouts_s(program, dialect, pace))
    ):
        pace = _pace(min(measured_s), max(*measured_s, *timeouts_s), is_exact=True)
    # On a busy computer, the protection can end before the request arrives.
    first_vote = situation_named("vote-for-equal-log")
    runs = (run_situation(first_vote, program, dialect, pace) for _ in range(_RUNS))
    return attrs.evolve(pace, protects_leader=any(run.result is Result.FAILED for run in runs))


def _pace(shortest_s: float, longest_s: float, *, is_exact: bool) -> Pace:
    wait_limit_s = 8 * longest_s if is_exact else 2 * longest_s + 2
    return Pace(max(shortest_s, longest_s / 10), longest_s, wait_limit_s, is_exact)


def _follower_timeouts_s(program: Program, dialect: Dialect, pace: Pace) -> list[float]:
    """Return some times between a leader's last request and the server's election."""
    timeouts_s = []
    for _ in range(_MEASUREMENTS):
        run = run_situation(situation_named("election-after-timeout"), program, dialect, pace)
        if run.result is not Result.PASSED:
            break
        events = [event for event in run.transcript.events if event.server == run.transcript.tested]
        heard_s = max(
            (event.time_s for event in events if event.kind is EventKind.DELIVER), default=0
        )
        timeouts_s.append(events[-1].time_s - heard_s)
    return timeouts_s


def _run_all(
    situations: Sequence[CheckCase],
    program: Program,
    dialect: Dialect,
    pace: Pace,
    on_progress: Callable[[CheckProgress], None],
    cancelled: threading.Event,
) -> Outcomes:
    # The situations that wait longest begin first.
    order = sorted(situations, key=lambda case: -case.waits)
    with ThreadPoolExecutor(program.parallel) as pool:
        futures = {
            case: pool.submit(run_until_sure, case, program, dialect, pace) for case in order
        }
        try:
            for done, future in enumerate(as_completed(futures.values()), 1):
                future.result()
                on_progress(CheckProgress("Testing situations", done, len(futures)))
        except BaseException:
            cancelled.set()
            pool.shutdown(cancel_futures=True)
            raise
    return {case: futures[case].result() for case in situations}


def run_until_sure(
    situation: CheckCase | Situation, program: Program, dialect: Dialect, pace: Pace
) -> list[SituationOutcome]:
    """Run a situation until the server passes it at once, or fails it twice.

    In real time, each further run waits longer, because the computer may be busy.
    """
    case = situation if isinstance(situation, CheckCase) else case_of(situation)
    program, outcomes = seeded(program, case.id), list[SituationOutcome]()
    for _ in range(_RUNS):
        outcome = case.run(program, dialect, pace)
        outcomes.append(outcome)
        failures = sum(map(is_failure, outcomes))
        error = outcome.error
        is_hopeless = error and error.trouble is not Trouble.CRASH and not error.is_diagnosed
        is_hopeless = is_hopeless or (
            not failures and len(outcome.transcript.events) > _MANY_EVENTS
        )
        if failures > 1 or is_hopeless or (outcome.result is Result.PASSED and not failures):
            break
        if outcome.result is Result.PASSED and not pace.is_exact:
            break  # The first failure may be due to the load.
        if not failures and not pace.is_exact and _is_repetition(outcomes):
            break
        if failures and not pace.is_exact:
            pace = attrs.evolve(pace, wait_limit_s=1.5 * pace.wait_limit_s)
    return outcomes


def _is_repetition(outcomes: Sequence[SituationOutcome]) -> bool:
    return len(outcomes) > 1 and outcomes[-1].sentence == outcomes[-2].sentence
