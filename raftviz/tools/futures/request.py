"""Start the futures that the window, a command or a Python program asks for."""

from math import ceil

import attrs

from raftviz.core.session.session import Session
from raftviz.core.sim.history import Moment
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import US_PER_S, instant_text
from raftviz.tools.futures.computation import Futures
from raftviz.tools.futures.failure import failure_before
from raftviz.tools.futures.plan import plans_of, start_of
from raftviz.tools.futures.question import (
    MAX_DURATION_US,
    MAX_EVENTS,
    FuturesError,
    FuturesQuestion,
    why_no_futures,
)
from raftviz.tools.futures.variation import varied_setting

OUTCOME_RUNS = 30
"""The default number of runs in a row."""

LOAD = 20
"""The writes per second for a cluster that has no load."""

_SHORTEST_WATCH_S = 5
_TIMEOUTS_PER_WATCH = 6
"""The watched time has room for a few split votes before its last quarter."""
_EVENTS_PER_MESSAGE = 4
"""Its arrival, a disk write, applying it, and the response."""


def outcomes_question(
    moment: Moment,
    varied: str = "",
    values: str = "",
    *,
    runs: int = OUTCOME_RUNS,
    duration_us: int | None = None,
) -> FuturesQuestion:
    """Ask how writes fare in the failure before this moment, with each of the typed values of a setting.

    Without ``values``, it takes the suggested ones. Without ``duration_us``, it watches long enough for the
    longest timeout. Raises FuturesError.
    """
    if obstacle := why_no_futures(moment.history):
        raise FuturesError(obstacle)
    if varied:
        setting = varied_setting(moment, varied)
        varied, values = setting.key, values.strip() or setting.suggested
    load = moment.network.load
    question = FuturesQuestion(
        runs,
        failure=failure_before(moment),
        varied=varied,
        values=values,
        load=load.rate or LOAD,
        deadline_us=load.deadline_us,
    )
    plans = plans_of(start_of(moment, question), question)
    if duration_us is None:
        clusters = [plan.settings for plan in plans]
        seconds = min(max(map(_wanted_s, clusters)), *map(_affordable_s, clusters))
        duration_us = min(max(_SHORTEST_WATCH_S, seconds) * US_PER_S, MAX_DURATION_US)
    return attrs.evolve(question, duration_us=duration_us)


def _wanted_s(settings: Settings) -> int:
    """Return a watched time that suits the timeouts. No client waits beyond its deadline."""
    client_us = min(settings.client_timeout_us, settings.deadline_us)
    return ceil(_TIMEOUTS_PER_WATCH * max(settings.election_timeout_us[1], client_us) / US_PER_S)


def _affordable_s(settings: Settings) -> int:
    """Return a watched time in which a run stays below its limit of events."""
    broadcasts_per_s = settings.load + US_PER_S / settings.heartbeat_us
    return int(MAX_EVENTS / (broadcasts_per_s * _EVENTS_PER_MESSAGE * (settings.servers + 1)))


def moment_at(session: Session, at_us: int | None) -> Moment:
    """Return a time in the current branch, or its end for None. Raises FuturesError if it has no futures."""
    if obstacle := why_no_futures(session.history):
        raise FuturesError(obstacle)
    branch = session.branch
    end_us = session.end_of(branch)
    time_us = end_us if at_us is None else at_us
    if not 0 <= time_us <= end_us:
        raise FuturesError(
            f"the futures must start during the run, between 0ms and {instant_text(end_us)}"
        )
    return Moment(session.history, branch, branch.count_at(time_us), time_us)


def futures_of(
    session: Session, at_us: int | None, question: FuturesQuestion, jobs: int, scheduler: str | None
) -> Futures:
    """Prepare the futures of the moment ``at_us``.

    ``jobs`` includes the calling process. Raises FuturesError, and WorkerPoolError for a ``scheduler``.
    """
    futures = Futures(moment_at(session, at_us), session.checker, question, jobs=jobs - 1)
    if scheduler is not None:
        from raftviz.system.dask_pool import DaskPool  # noqa: PLC0415 - Dask is optional and slow to import

        futures.use_pool(DaskPool(scheduler))
    return futures
