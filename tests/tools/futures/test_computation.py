"""Tests of futures in slices and in other processes."""

import pickle
import time
from itertools import count
from types import SimpleNamespace

import attrs
import pytest

from raftviz.system.worker_pools import InlinePool, ProcessPool
from raftviz.tools.futures import computation
from raftviz.tools.futures.batches import Batch, packed_past, run_batch, version_of_futures
from raftviz.tools.futures.computation import Futures
from raftviz.tools.futures.question import FollowedCommand, FuturesError, FuturesQuestion
from tests.tools.futures.moments import BUSY, CRASH, FORGETFUL, session_at_end, start_of, summary_of

ODD = "cluster 3\ndisk 90ms for S2\nclock 150% for S3\nrun 1s\nreseed 4 fresh-timers\ncrash leader"
SHORT = {"duration_us": 400_000, "fresh_timers": True}


def past_of(start):
    return packed_past(start.moment, start.question)


def futures_of(session, runs, **options):
    return Futures(session.moment, session.checker, FuturesQuestion(runs, **SHORT), **options)


@pytest.mark.parametrize("text", [BUSY, FORGETFUL, ODD], ids=["busy", "bug", "odd"])
def test_a_worker_simulates_the_same_futures(text):
    question = {**SHORT, "condition": "term > 2", "followed": FollowedCommand("x=1")}
    start = start_of(session_at_end(text), **question)
    outcomes = run_batch(Batch(past_of(start), [(0, 1), (0, 2), (0, 3)], version_of_futures()))
    assert pickle.loads(pickle.dumps(outcomes)) == [start.outcome(n) for n in range(1, 4)]


def test_the_task_of_a_worker_does_not_grow_with_the_commands_of_the_past():
    short, long = (
        len(past_of(start_of(session_at_end(f"cluster 1 requests=30ms\nrun {seconds}s"))))
        for seconds in (1, 3)
    )
    assert long < short + 10


@pytest.mark.slow
def test_the_summary_does_not_depend_on_the_processes():
    session = session_at_end(CRASH)
    futures = futures_of(session, 12)
    futures.use_pool(ProcessPool(2))
    while not futures.is_complete:
        futures.poll(slice_s=0)
        time.sleep(0.01)
    assert futures.summary == summary_of(session, 12, **SHORT)


def test_another_seed_gives_other_futures():
    assert summary_of(CRASH, 5).median != summary_of(CRASH, 5, seed=1).median


@pytest.fixture
def slow_computer(monkeypatch):
    """Let a second pass whenever the computation reads its clock, so that each slice has one step."""
    monkeypatch.setattr(computation, "time", SimpleNamespace(monotonic=count().__next__))


@pytest.mark.usefixtures("slow_computer")
def test_the_shortest_slice_interrupts_a_future_and_results_grow():
    futures, seen = futures_of(session_at_end(CRASH), 3, jobs=0), []
    while not futures.is_complete:
        rows = futures.poll(slice_s=1)
        seen.append(rows and len(rows[0].outcomes))
    assert seen[0] is None
    assert list(filter(None, seen)) == [1, 2, 3]


@pytest.mark.slow
@pytest.mark.usefixtures("slow_computer")
def test_stopped_futures_keep_their_results():
    futures = futures_of(session_at_end(CRASH), 50, jobs=0)
    while (rows := futures.poll(slice_s=1)) is None:
        pass
    futures.stop()
    assert (futures.poll(), futures.rows) == (None, rows)


def test_workers_get_no_futures_of_a_cluster_with_the_rules_of_a_user():
    session = session_at_end(CRASH)
    session.set_own_rules({"may_vote": lambda *_: False})
    futures = futures_of(session, 2)
    futures.use_pool(InlinePool())
    assert futures.poll(slice_s=0) is None


def test_a_worker_with_other_code_is_refused(monkeypatch):
    monkeypatch.setattr(computation, "version_of_futures", lambda: "9.9.9")
    futures = futures_of(session_at_end(CRASH), 2)
    futures.use_pool(InlinePool())
    with pytest.raises(FuturesError, match=r"9\.9\.9"):
        futures.poll(slice_s=0)


@pytest.mark.parametrize(
    "wrong", [{"runs": 0}, {"runs": 10**9}, {"duration_us": 0}, {"seed": -1}, {"condition": "S9"}]
)
def test_a_wrong_question_is_refused_at_once(wrong):
    session = session_at_end("cluster 3")
    with pytest.raises(FuturesError):
        Futures(session.moment, session.checker, attrs.evolve(FuturesQuestion(), **wrong))
