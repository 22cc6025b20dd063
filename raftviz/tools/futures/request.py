"""Start the futures that a command or a Python program asks for."""

from raftviz.core.session.session import Session
from raftviz.core.sim.history import Moment
from raftviz.core.sim.units import instant_text
from raftviz.tools.futures.computation import Futures
from raftviz.tools.futures.question import FuturesError, FuturesQuestion, why_no_futures


def futures_of(
    session: Session, at_us: int | None, question: FuturesQuestion, jobs: int, scheduler: str | None
) -> Futures:
    """Prepare the futures of a time in the current branch. If ``at_us`` is None, they begin at its end.

    ``jobs`` includes the calling process. Raises FuturesError, and WorkerPoolError for a ``scheduler``.
    """
    if obstacle := why_no_futures(session.history):
        raise FuturesError(obstacle)
    branch = session.branch
    end_us = session.end_of(branch)
    time_us = end_us if at_us is None else at_us
    if not 0 <= time_us <= end_us:
        raise FuturesError(
            f"the futures must start during the run, between 0ms and {instant_text(end_us)}"
        )
    moment = Moment(session.history, branch, branch.count_at(time_us), time_us)
    futures = Futures(moment, session.checker, question, jobs=jobs - 1)
    if scheduler is not None:
        from raftviz.system.dask_pool import DaskPool  # noqa: PLC0415 - Dask is optional and slow to import

        futures.use_pool(DaskPool(scheduler))
    return futures
