"""Tests of searches on a real Dask cluster."""

import os
import signal
import socket
import time
from collections import deque
from collections.abc import Iterator
from itertools import count
from pathlib import Path
from typing import Any

import pytest

pytest.importorskip("distributed", reason="raftviz[distributed] is not installed")

import dask
from click.testing import CliRunner
from distributed import LocalCluster
from distributed.utils import get_mp_context

from raftviz.cli import commands as cli
from raftviz.system import dask_pool as far_away
from raftviz.system import worker_pools
from raftviz.system.dask_pool import DaskPool
from raftviz.system.platforms import IS_WINDOWS
from raftviz.system.worker_pools import TaskDispatcher, WorkerPoolError
from raftviz.tools.futures.computation import Futures
from raftviz.tools.futures.question import FuturesQuestion
from raftviz.tools.search.random import search as exploring
from raftviz.tools.search.random.search import search_randomly
from raftviz.tools.search.run_plan import SearchGoal
from tests.conftest import use_fork_server
from tests.system.dying_worker import killed_once
from tests.tools.futures.moments import CRASH, SITES, outcomes_of, session_at_end, summary_of
from tests.tools.search.search_runner import run_to_end, search_for, stopped_clock

pytestmark = pytest.mark.not_in_wine("Dask is too slow under Wine")

LOCAL_CLUSTER: dict[str, Any] = {
    "threads_per_worker": 1,
    "processes": True,
    "dashboard_address": ":0",
    "host": "127.0.0.1",
    "silence_logs": 50,
}
"""Options for a Dask cluster whose workers are processes on this computer."""


@pytest.fixture(autouse=True)
def patience(monkeypatch: pytest.MonkeyPatch) -> None:
    """Wait longer for workers, because a busy computer needs more time to start them."""
    monkeypatch.setattr(far_away, "CONNECT_S", 300)


@pytest.fixture(scope="module", autouse=True)
def quick_workers() -> Iterator[None]:
    """Start the workers with the same fork server as other processes of the tests. Windows has none."""
    if IS_WINDOWS:
        yield
        return
    with dask.config.set({"distributed.worker.multiprocessing-method": "forkserver"}):
        get_mp_context()  # Dask chooses modules for the fork server. The next line replaces them.
        use_fork_server()
        yield


@pytest.fixture(scope="module")
def cluster() -> Iterator[LocalCluster]:
    """A cluster with two workers, which no test kills."""
    with LocalCluster(n_workers=2, **LOCAL_CLUSTER) as shared:
        yield shared


@pytest.fixture
def own_cluster() -> Iterator[LocalCluster]:
    """A cluster for one test that kills workers. Dask does not always replace them."""
    with LocalCluster(n_workers=2, **LOCAL_CLUSTER) as own:
        yield own


def raise_missing_module(number: int) -> int:
    """Raise the error of a worker on which a module is missing."""
    raise ModuleNotFoundError(f"no module for {number}")


def kill_worker(number: int) -> int:
    """Kill the worker that runs the task 1."""
    if number == 1:
        os._exit(1)
    return number


@pytest.mark.long
def test_a_search_on_dask_gives_the_same_result_as_a_local_search(cluster: LocalCluster) -> None:
    here = search_for("commit_min_log_len")
    there = search_for("commit_min_log_len", pool=DaskPool(cluster.scheduler_address))
    assert here.seed >= 16, (
        "the first range of seeds, which is never sent to a worker, contains the result"
    )
    assert (there.seed, there.session) == (here.seed, here.session)


@pytest.mark.long
def test_a_search_completes_all_runs_after_a_worker_was_killed(own_cluster: LocalCluster) -> None:
    goal = SearchGoal("none", "election_safety")
    search = search_randomly(
        goal, runs=240, pool=DaskPool(own_cluster.scheduler_address), clock=stopped_clock
    )
    while next(search).runs < 32:
        pass
    os.kill(
        next(iter(own_cluster.workers.values())).pid,
        signal.SIGTERM if IS_WINDOWS else signal.SIGKILL,
    )
    finding, reports = run_to_end(search)

    assert finding.runs == 240
    assert reports[0].runs < 240


@pytest.fixture
def strict_cluster(own_cluster: LocalCluster, monkeypatch: pytest.MonkeyPatch) -> LocalCluster:
    """A cluster that gives up a task as soon as the worker that runs it has died."""
    monkeypatch.setattr(own_cluster.scheduler, "allowed_failures", 0)
    return own_cluster


@pytest.mark.slow
def test_a_task_that_dask_has_given_up_is_repeated(
    strict_cluster: LocalCluster, tmp_path: Path
) -> None:
    pool = DaskPool(strict_cluster.scheduler_address)
    parts = [str(tmp_path / name) for name in ("one.harmless", "two.lethal", "zero.harmless")]
    dispatcher = TaskDispatcher(pool, killed_once, iter(parts))
    done = sorted(path for path in dispatcher.results() if path is not None)
    pool.close()

    assert done == parts


@pytest.mark.long
def test_a_task_that_kills_every_worker_is_reported(
    strict_cluster: LocalCluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(worker_pools, "_LOSSES", 1)
    pool = DaskPool(strict_cluster.scheduler_address)
    dispatcher = TaskDispatcher(pool, kill_worker, count())
    with pytest.raises(WorkerPoolError, match="2 worker processes"):
        deque(dispatcher.results(), maxlen=0)
    pool.close()


@pytest.mark.slow
def test_a_search_on_dask_can_be_stopped(cluster: LocalCluster) -> None:
    search = search_randomly(
        SearchGoal("none"), pool=DaskPool(cluster.scheduler_address), clock=stopped_clock
    )
    assert [next(search).runs for _ in range(3)]
    search.close()


@pytest.mark.slow
def test_workers_with_a_different_version_are_rejected(
    cluster: LocalCluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(exploring, "code_version", lambda _: "9.9.9 (of tomorrow)")
    pool = DaskPool(cluster.scheduler_address)
    with pytest.raises(
        WorkerPoolError, match=r"a worker has raftviz .*, but this machine has 9\.9\.9"
    ):
        run_to_end(search_randomly(SearchGoal("none"), pool=pool, clock=stopped_clock))


@pytest.mark.slow
def test_the_workers_count_the_same_futures(cluster: LocalCluster) -> None:
    session = session_at_end(CRASH)
    futures = Futures(session.moment, session.checker, FuturesQuestion(8))
    futures.use_pool(DaskPool(cluster.scheduler_address))
    while not futures.is_complete:
        futures.poll(slice_s=0)
        time.sleep(0.01)
    assert futures.summary == summary_of(session, 8)


@pytest.mark.long
def test_the_workers_measure_the_same_rows(cluster: LocalCluster) -> None:
    far, near = (
        outcomes_of(f"{SITES}crash Oslo", "leader", "Oslo, Rome", runs=3) for _ in range(2)
    )
    far.use_pool(DaskPool(cluster.scheduler_address))
    while not far.is_complete:
        far.poll(slice_s=0)
        time.sleep(0.01)
    near.complete()
    assert [row.outcomes for row in far.rows] == [row.outcomes for row in near.rows]


@pytest.mark.slow
def test_a_module_that_is_missing_on_the_workers_is_reported(cluster: LocalCluster) -> None:
    pool = DaskPool(cluster.scheduler_address)
    dispatcher = TaskDispatcher(pool, raise_missing_module, iter(range(3)))
    with pytest.raises(WorkerPoolError, match="Install this version of raftviz"):
        list(dispatcher.results())
    pool.close()


@pytest.mark.slow
def test_a_scheduler_that_stops_during_the_search_is_reported() -> None:
    with LocalCluster(n_workers=1, **LOCAL_CLUSTER) as cluster:
        search = search_randomly(
            SearchGoal("none"), pool=DaskPool(cluster.scheduler_address), clock=stopped_clock
        )
        while next(search).runs < 32:
            pass
    with pytest.raises(WorkerPoolError, match=r"lost the connection.* [0-9]+ runs"):
        run_to_end(search)


@pytest.mark.slow
def test_the_search_command_uses_the_scheduler_at_the_given_address(cluster: LocalCluster) -> None:
    arguments = ["search", "--variant", "no_log_check", "--scheduler", cluster.scheduler_address]
    result = CliRunner().invoke(cli.main, arguments)
    assert result.exit_code == 0, result.output
    assert "Leader Completeness is violated" in result.output


@pytest.mark.slow
def test_an_unreachable_scheduler_is_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(far_away, "CONNECT_S", 0.3)
    with socket.socket() as unused:
        unused.bind(("127.0.0.1", 0))  # reserves a port, but accepts no connections
        address = f"tcp://127.0.0.1:{unused.getsockname()[1]}"
        arguments = ["search", "--variant", "none", "--scheduler", address]
        result = CliRunner().invoke(cli.main, arguments)
    assert result.exit_code == 2
    assert f"can't connect to a Dask scheduler at {address}" in result.output


@pytest.mark.slow
def test_a_scheduler_without_workers_is_reported() -> None:
    with (
        LocalCluster(n_workers=0, **LOCAL_CLUSTER) as empty,
        pytest.raises(WorkerPoolError, match="has no workers"),
    ):
        DaskPool(empty.scheduler_address)
