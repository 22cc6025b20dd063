"""Search for runs in which a student's rules violate a property, in protected processes."""

import os
import time
from collections.abc import Generator, Iterable, Iterator, Sequence
from contextlib import closing
from functools import partial
from multiprocessing.connection import Connection

import attrs

from raftviz.system.platforms.processes import Watchdog, crash_pipe, read_crash_pipe, report_crashes
from raftviz.teaching.write_raft import own_rule
from raftviz.teaching.write_raft.attack import Attacker
from raftviz.teaching.write_raft.attack_run import AttackRun, AttackScript
from raftviz.teaching.write_raft.attack_search import (
    RuleFailed,
    RuleFinding,
    RuleSearch,
    finding_of_run,
    search_with_attacks,
)
from raftviz.teaching.write_raft.caveats import caveat_for
from raftviz.teaching.write_raft.confinement import confine_to
from raftviz.teaching.write_raft.exercises import (
    ERROR,
    EXERCISES,
    NOT_CHECKED,
    NOT_WRITTEN,
    STORM,
    SURVIVED,
    VIOLATES,
    wrong_example,
)
from raftviz.teaching.write_raft.rule_file import RuleError, WrittenRule, find_rules, load_rule
from raftviz.teaching.write_raft.storm import run_storm
from raftviz.teaching.write_raft.value_text import NamedValues, named_arguments
from raftviz.tools.search.random.search import search_randomly
from raftviz.tools.search.results import Search, SearchFinding, SearchProgress
from raftviz.tools.search.run_plan import ANY_PROPERTY, NO_VARIANT, SearchGoal
from raftviz.tools.search.search_process import (
    PROCESS_LOST,
    News,
    SearchFailed,
    SearchProcess,
    report_search,
)

RUNS = 5000
"""The default number of random runs in which a rule is tried."""

LIMIT_S = 30.0
"""The default time limit for the random runs of a rule, in seconds."""

RUNS_AFTER_WRONG_EXAMPLE = 96
"""The maximum number of random runs for a rule that is wrong for an example. Such a rule may
violate no property, so a longer search could be useless.
"""

CALL_S = 1.0
"""The maximum time of one call in seconds. Correct rules need a few microseconds."""

ENDLESS = "this code never finishes. It may have an infinite loop"
CRASHED = "this code crashes Python"
VANISHED = "this code exits the program"
TOO_MUCH_MEMORY = "this rule uses too much memory"

_CONTROL_RUNS = 32

_STARTED = "started;"

_EXITED = "exited;"

INTERNAL = "internal error in raftviz: "

INTERRUPTED = (
    "the test process was killed or suspended, possibly because the computer ran out of memory"
)


@attrs.frozen
class RuleRequest:
    """A function to try in random runs, and the text and name of the file that contains the function.

    ``seed`` is the seed of the search, as in ``search_randomly``. If a call of the function takes
    longer than ``call_s`` seconds, the search ends. If the call even prevents this measurement, the
    search ends after ``blocked_s`` seconds. If there is a ``folder``, the code can write only there.

    Without ``attacks``, only the examples and the random runs count. ``won`` is an attack that beat an
    earlier version of the function. It's replayed first.
    """

    text: str
    file_name: str
    rule: str
    line: int = 1
    runs: int = RUNS
    limit_s: float = LIMIT_S
    seed: int = 0
    call_s: float = CALL_S
    blocked_s: float = own_rule.BLOCKED_S
    folder: str = ""
    attacks: bool = True
    won: AttackScript | None = None


@attrs.frozen
class StormRequest(RuleRequest):
    """A request to run all written functions of a file together through the storm."""

    rule: str = STORM


class RuleProcess(SearchProcess):
    """A process that tries a student's rule. It sends reports of its progress, and then the result."""

    def __init__(self, request: RuleRequest) -> None:
        self.request = request
        self.has_died = False
        """Whether the process has ended without a result."""
        self._crash, theirs = crash_pipe()
        super().__init__((request, theirs), _work)
        theirs.close()
        self._watchdog = Watchdog(self._process, self._process.pid or 0, own_rule.MEMORY)

    def poll(self) -> News | None:
        """Return the latest report, or None if nothing is new."""
        news = super().poll()
        self.has_died = news == PROCESS_LOST
        return self._reason_of_end() if self.has_died else news

    def stop(self) -> None:
        """End the search if it is still running, and free its resources."""
        self._watchdog.stop()
        super().stop()
        self._crash.close()

    def _reason_of_end(self) -> SearchFailed:
        """Return why the process ended without a report. Blame the student's code only with evidence."""
        _, has_started, text = read_crash_pipe(self._crash).partition(_STARTED)
        if not has_started:
            return _internal_error("the process ended before it ran the rule")
        own_line = own_rule.line_of_crash(text, self.request.file_name)
        line = own_line or self.request.line
        if self._watchdog.exceeded_memory:
            return SearchFailed(TOO_MUCH_MEMORY, line)
        if text.startswith(_EXITED):
            return SearchFailed(VANISHED, line)
        if not own_line and text.startswith(("Fatal", "Windows fatal")):
            return _internal_error(text.splitlines()[0])
        # These words begin the report of a process that another program has terminated.
        if not own_line or text.startswith(("Current thread", "Thread", "Stack")):
            return SearchFailed(INTERRUPTED, cause="computer")
        return SearchFailed(ENDLESS if text.startswith("Timeout") else CRASHED, line)


def search_with_rule(request: RuleRequest, clock: own_rule.CallClock) -> RuleSearch:
    """Search for harm or a violation with the student's rule. If it cannot be used, return SearchFailed.

    The result is also SearchFailed if the rule does neither but is wrong for an example.
    """
    name, line = request.rule, request.line
    try:
        return (yield from _try_rule(request, clock))
    except RuleError as error:
        return RuleFailed(str(error), error.line, arguments=_latest_arguments(request, clock))
    except MemoryError:
        return SearchFailed(TOO_MUCH_MEMORY, line)
    except Exception as error:  # noqa: BLE001 - a wrong result can cause any exception in the algorithm
        yield from _search_without_rule(request)
        if isinstance(error, AssertionError):
            # The search repeats each run that violates a property. This error means that the second run
            # was different. So the rule is not repeatable, although ``OwnRule`` did not notice this.
            return SearchFailed(f"{name} {own_rule.NOT_REPEATABLE}", line)
        reason = f"{type(error).__name__}: {error}"
        return SearchFailed(
            f"{name} returned a value that caused an error in the algorithm: {reason}", line
        )


def _try_rule(request: RuleRequest, clock: own_rule.CallClock) -> RuleSearch:
    name, line = request.rule, request.line
    if isinstance(request, StormRequest):
        return _storm(request, clock)
    rule = _loaded(request, name, line, clock)
    wrong = wrong_example(name, rule, request.text, tells_answer=not request.attacks)

    def random_runs(wrong: str) -> Search:
        runs = min(request.runs, RUNS_AFTER_WRONG_EXAMPLE) if wrong else request.runs
        goal = SearchGoal(NO_VARIANT, ANY_PROPERTY, {name: rule})
        return search_randomly(goal, seed=request.seed, limit_s=request.limit_s, runs=runs)

    # The attacks keep the promises of the exercises, such as complete logs. Other rules have none.
    if request.attacks and name in EXERCISES:
        attacker = Attacker(name, rule, request.won, request.text)
        verdict = yield from search_with_attacks(attacker, random_runs, wrong, line)
        return attrs.evolve(verdict, caveat=caveat_for(name, rule))
    finding = yield from random_runs(wrong)
    if wrong and not finding.found:
        return RuleFailed(wrong, line, is_wrong_example=True)
    return attrs.evolve(finding, says=f"{finding.says} {wrong}".rstrip())


def _loaded(
    request: RuleRequest, name: str, line: int, clock: own_rule.CallClock
) -> own_rule.OwnRule:
    clock.begin()
    function = load_rule(request.text, request.file_name, name, line)
    clock.end()
    return own_rule.OwnRule(name, line, function, request.file_name, clock)


def _latest_arguments(request: RuleRequest, clock: own_rule.CallClock) -> NamedValues:
    return named_arguments(*clock.latest, request.text) if clock.latest else ()


def _storm(request: StormRequest, clock: own_rule.CallClock) -> RuleFinding:
    rules = {
        rule.name: _loaded(request, rule.name, rule.line, clock)
        for rule in find_rules(request.text, request.file_name)
        if rule.is_written and rule.name in EXERCISES
    }
    return finding_of_run(run_storm(rules, request.text))


def _search_without_rule(request: RuleRequest) -> Iterator[SearchProgress]:
    """Repeat the first runs with the correct rules. An exception in these runs is a bug in raftviz."""
    runs = min(request.runs, _CONTROL_RUNS)
    goal = SearchGoal(NO_VARIANT, ANY_PROPERTY, {})
    try:
        yield from search_randomly(goal, seed=request.seed, limit_s=request.limit_s, runs=runs)
    except ValueError as error:  # ``report_search`` would report it as a mistake in the request
        raise RuntimeError(repr(error)) from error


def _work(news: Connection, order: tuple[RuleRequest, Connection]) -> None:
    """Run the search with limits on time and memory. This function runs in the new process."""
    request, crash = order
    clock = own_rule.CallClock()

    def report(line: int) -> None:
        news.send(RuleFailed(ENDLESS, line, arguments=_latest_arguments(request, clock)))

    try:
        pipe = report_crashes(crash)
        own_rule.protect_process(
            request.file_name, clock, request.call_s, report, pipe, request.blocked_s
        )
        if request.folder:
            confine_to(request.folder)
        _report_exits(pipe)
        os.write(pipe, _STARTED.encode())  # From now on, the student's code can end the process.
        report_search(news, request, partial(search_with_rule, clock=clock))
    except Exception as error:  # noqa: BLE001 - ``search_with_rule`` reports all errors of the student's code
        news.send(_internal_error(repr(error)))


def _internal_error(reason: str) -> SearchFailed:
    return SearchFailed(f"{INTERNAL}{reason}", cause="raftviz")


def _report_exits(pipe: int) -> None:
    """Make ``os._exit`` leave a mark. Without it, the end looks as if the system had killed the process.

    This affects only the process that runs the student's code. Python has no hook for ``os._exit``, and on
    Windows the exit code does not show whether a process was killed.
    """
    end = os._exit

    def marked_exit(code: int) -> None:
        os.write(pipe, _EXITED.encode())
        end(code)

    os._exit = marked_exit  # type: ignore[assignment]


_LOOK_S = 0.01


@attrs.frozen
class RuleResult:
    """What happened when raftviz tried a student's rule. JSON output has the keys up to ``harm``.

    - ``verdict``: ``VIOLATES`` if a run does harm or violates a property, ``SURVIVED`` if none does,
      ``ERROR`` if the rule cannot be used or only ``is_wrong_example``, or ``NOT_CHECKED``.
    - ``property`` and ``actions``: the violated property, and the number of actions in the shortest run.
    - ``runs`` and ``seconds``: the number of random runs, and how long they took.
    - ``message`` and ``line``: a sentence for the student, and a line in the file.
    - ``session``: a recording of the shortest run. It opens without the student's code.
    - ``harm``: how an attack ended, such as “Ann loses her seat.” If it violates no property, ``property``
      is None.
    - ``run``: the run with the harm, or else the attack ``won`` failing against this code.
    - ``arguments``: the arguments of the call that caused an error.
    - ``caveat``: why code that follows the paper literally, or that's right elsewhere, is wrong here.
    """

    name: str
    verdict: str
    property: str | None = ""
    actions: int = 0
    runs: int = 0
    seconds: float = 0.0
    message: str = ""
    line: int = 0
    session: str = ""
    harm: str | None = None
    run: AttackRun | None = None
    arguments: NamedValues = ()
    is_wrong_example: bool = False
    caveat: str = ""

    def as_json(self) -> dict[str, object]:
        """Return what ``lab check --json`` prints for this rule."""
        return attrs.asdict(
            self, filter=attrs.filters.exclude("run", "arguments", "is_wrong_example", "caveat")
        )


def result_of(name: str, line: int, news: SearchFinding | SearchFailed) -> RuleResult:
    """Convert the result of a search with a student's rule to a ``RuleResult``."""
    if isinstance(news, SearchFailed):
        verdict = ERROR if news.cause == "input" else NOT_CHECKED
        result = RuleResult(name, verdict, line=news.line or line, message=news.sentence)
        if not isinstance(news, RuleFailed):
            return result
        return attrs.evolve(
            result,
            run=news.run,
            arguments=news.arguments,
            is_wrong_example=news.is_wrong_example,
            caveat=news.caveat,
        )
    verdict = VIOLATES if news.found else SURVIVED
    run = news.run if isinstance(news, RuleFinding) else None
    harm = run.ending if run and run.is_harm else None
    return RuleResult(
        name,
        verdict,
        None if harm and not news.property else news.property,
        news.acts,
        news.runs,
        news.seconds,
        news.says,
        line,
        news.session,
        harm,
        run,
        caveat=news.caveat if isinstance(news, RuleFinding) else "",
    )


def trying_rules(
    requests: Iterable[RuleRequest], jobs: int = 1
) -> Generator[tuple[RuleRequest, SearchFinding | SearchFailed] | None, None, None]:
    """Yield each request with its result. While no test ends, regularly yield None.

    ``jobs`` processes run at the same time, and closing the generator ends them. If a process dies, its
    rule gets a second test, because a busy computer can also be the cause.
    """
    waiting = iter(requests)
    running: dict[RuleProcess, bool] = {}  # whether this is the second test
    try:
        while True:
            while len(running) < jobs and (request := next(waiting, None)):
                running[RuleProcess(request)] = False
            if not running:
                return
            for process in [*running]:
                news, request = process.poll(), process.request
                if news is None or isinstance(news, SearchProgress):
                    continue
                process.stop()
                if not running.pop(process) and process.has_died:
                    running[RuleProcess(request)] = True
                else:
                    yield request, news
            time.sleep(_LOOK_S)
            yield None
    finally:
        for process in running:
            process.stop()


def check_rules(
    text: str,
    file_name: str,
    rules: Sequence[WrittenRule],
    *,
    runs: int = RUNS,
    limit_s: float = LIMIT_S,
    jobs: int = 1,
) -> Iterator[RuleResult]:
    """Try several rules of a student's file, and yield the results in the order of ``rules``."""
    written = (rule for rule in rules if rule.is_written)
    requests = (
        RuleRequest(text, file_name, rule.name, rule.line, runs, limit_s) for rule in written
    )
    results: dict[tuple[str, int], SearchFinding | SearchFailed] = {}
    with closing(trying_rules(requests, jobs)) as trying:
        for rule in rules:
            if not rule.is_written:
                yield RuleResult(rule.name, ERROR, line=rule.line, message=NOT_WRITTEN)
                continue
            while (result := results.get((rule.name, rule.line))) is None:
                if ended := next(trying):
                    results[ended[0].rule, ended[0].line] = ended[1]
            if isinstance(result, SearchFailed) and result.cause == "raftviz":
                raise RuntimeError(result.sentence)
            yield result_of(rule.name, rule.line, result)
