"""Tests of the failover experiment, which repeats Figure 16 of the Raft paper (§9.3)."""

from concurrent.futures import Executor, Future

import pytest

from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.events import ActionPerformed
from raftviz.files.session_file import SessionLoader
from raftviz.system.worker_pools import InlinePool
from raftviz.tools.futures.computation import PaperRuns
from raftviz.tools.futures.paper import MOST_TRIALS, PaperQuestion, statistics
from raftviz.tools.futures.paper_trial import (
    LIMIT_US,
    FailoverTrial,
    TimeoutRange,
    run_trial,
    session_text,
)
from raftviz.tools.futures.rows import OutcomeRow

FIVE_MS = TimeoutRange(150, 155)
SHORT = TimeoutRange(12, 24)
EQUAL = TimeoutRange(150, 150)


def elections(timeouts: TimeoutRange, trials: int) -> OutcomeRow:
    return PaperRuns(PaperQuestion((timeouts,), trials), jobs=0).finish()[0]


def opened(trial: FailoverTrial) -> Session:
    opening = SessionLoader(session_text(trial))
    for _ in opening.working():
        pass
    assert opening.notice == ""
    return opening.session


@pytest.mark.slow
def test_the_median_downtime_with_5_ms_of_randomness_is_as_in_the_paper() -> None:
    median = elections(FIVE_MS, 100).typical_stall

    assert median is not None
    assert median.exact == pytest.approx(287_000, rel=0.1)


@pytest.mark.slow
def test_the_mean_downtime_with_timeouts_of_12_to_24_ms_is_as_in_the_paper() -> None:
    assert statistics(elections(SHORT, 100).outcomes)["mean"].exact == pytest.approx(
        35_000, rel=0.1
    )


def test_without_randomness_no_leader_is_elected_within_the_limit() -> None:
    done = elections(EQUAL, 10)

    assert (done.recovered.count, done.recovered.total, done.typical_stall) == (0, 1, None)
    assert statistics(done.outcomes)["mean"].exact is None


def test_a_seed_gives_the_same_trial_on_every_computer() -> None:
    assert run_trial(FIVE_MS, 10_000) == FailoverTrial(FIVE_MS, 10_000, 101_479, 299_206)


def test_the_order_in_which_workers_finish_has_no_effect() -> None:
    runs = PaperRuns(PaperQuestion((SHORT,), 5))
    runs.use_pool(InlinePool())  # a worker counts up, and this process counts down
    while not runs.is_complete:
        runs.poll(slice_s=0)

    assert runs.rows == (elections(SHORT, 5),)


def test_each_trial_of_an_experiment_has_its_own_seed() -> None:
    random, equal = PaperQuestion((SHORT, EQUAL), 35, seed=2).starts()

    assert (random.runs, equal.runs) == (35, 4)
    assert [random.trial(number).seed - 2 * MOST_TRIALS for number in (1, 35)] == [0, 34]


def test_the_session_of_a_trial_has_the_same_crash_and_election_times() -> None:
    trial = run_trial(FIVE_MS, 10_000)
    session = opened(trial)
    last = session.moment.last
    assert trial.downtime_us is not None

    assert session.time_us == trial.crash_us
    assert last is not None
    assert last.event == ActionPerformed(acts.Crash(1))

    def leaders() -> set[int]:
        hosts = session.moment.state.hosts
        return {hosts[server].server.leader_id for server in (2, 3, 4, 5)}

    session.seek(trial.crash_us + trial.downtime_us - 1)
    assert len(leaders()) > 1
    session.seek(trial.crash_us + trial.downtime_us)
    assert leaders() in ({2}, {3})


def test_two_of_the_four_remaining_servers_lack_entries_and_cannot_win() -> None:
    hosts = opened(run_trial(SHORT, 1)).moment.state.hosts

    assert [hosts[server].server.log.last_index for server in (2, 3, 4, 5)] == [3, 3, 1, 1]


def test_the_leader_crashes_within_one_heartbeat_interval() -> None:
    crashes = [run_trial(SHORT, seed).crash_us for seed in range(20)]

    # S1 needs 4 to 9 ms to win its election. Its heartbeat interval is 6 ms.
    assert 10_000 <= min(crashes) < max(crashes) <= 21_000


def test_a_session_without_a_leader_ends_at_the_limit() -> None:
    trial = FailoverTrial(EQUAL, 1, 100_000, None)

    assert f"at {(LIMIT_US + 100_000) // 1000}ms bookmark" in session_text(trial)


class _Busy(InlinePool):
    """A pool whose workers never finish a task."""

    class _Executor(Executor):
        def submit(self, fn, /, *args, **kwargs):
            return Future[object]()

    def __init__(self) -> None:
        self.executor: Executor = self._Executor()


def test_the_caller_can_stop_while_no_trial_has_finished() -> None:
    runs = PaperRuns(PaperQuestion((SHORT,)))
    runs.use_pool(_Busy())

    assert runs.poll(slice_s=0) is None
