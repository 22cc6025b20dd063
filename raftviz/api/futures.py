"""The possible futures of a simulation, and its table of outcomes."""

from collections.abc import Iterable

import attrs

from raftviz.api import arguments
from raftviz.api.errors import as_error
from raftviz.api.results import FuturesResult
from raftviz.core.session.session import Session
from raftviz.system.worker_pools import WorkerPoolError
from raftviz.tools.futures.computation import Futures
from raftviz.tools.futures.question import MAX_RUNS, MAX_SEED, FuturesError, FuturesQuestion
from raftviz.tools.futures.request import futures_of, moment_at, outcomes_question
from raftviz.tools.futures.table import table_as_json


@attrs.frozen
class FuturesCall:
    """The arguments that ``Simulation.futures`` and ``Simulation.outcomes`` share, not yet checked."""

    session: Session
    runs: int
    at_ms: float | None
    condition: str | None
    seed: int
    jobs: int
    scheduler: str | None

    @as_error(FuturesError, WorkerPoolError)
    def futures(self, for_ms: float, *, fresh_timers: bool) -> FuturesResult:
        """Return what ``raftviz futures --json`` prints."""
        question = FuturesQuestion(
            duration_us=arguments.duration_us(for_ms), fresh_timers=bool(fresh_timers)
        )
        return FuturesResult(self._start(question).complete().as_json())

    @as_error(FuturesError, WorkerPoolError)
    def outcomes(self, setting: str | None, values: object, for_ms: float | None) -> FuturesResult:
        """Return what ``raftviz experiment outcomes --json`` prints."""
        if setting is None and values is not None:
            raise FuturesError("the values need a setting, such as “election_timeout”")
        question = outcomes_question(
            moment_at(self.session, self._at_us),
            "" if setting is None else arguments.text_of(setting, "a setting as a string"),
            _typed(values),
            duration_us=None if for_ms is None else arguments.duration_us(for_ms),
        )
        futures = self._start(question)
        return FuturesResult(table_as_json(futures.question, futures.finish()))

    @property
    def _at_us(self) -> int | None:
        return None if self.at_ms is None else arguments.duration_us(self.at_ms)

    def _start(self, question: FuturesQuestion) -> Futures:
        condition = "" if self.condition is None else self.condition
        question = attrs.evolve(
            question,
            runs=arguments.number_of("runs", self.runs, 1, MAX_RUNS),
            condition=arguments.text_of(condition, "a condition as a string"),
            seed=arguments.number_of("seed", self.seed, 0, MAX_SEED),
        )
        jobs = arguments.number_of("jobs", self.jobs, 1, 512)
        return futures_of(self.session, self._at_us, question, jobs, self.scheduler)


def _typed(values: object) -> str:
    """Return one value or several as a person would type them."""
    if values is None:
        return ""
    several = values if isinstance(values, Iterable) and not isinstance(values, str) else [values]
    return ", ".join(arguments.setting_text(value, "") for value in several)
