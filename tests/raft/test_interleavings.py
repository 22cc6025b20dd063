"""Tests that the properties of Figure 3 hold with reordered, lost and duplicate messages and crashes."""

import attrs
import pytest
from hypothesis import settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, precondition, rule

from raftviz.raft import reasons as why
from raftviz.raft.cluster import Cluster, Options
from raftviz.raft.rules import RULES, Rules
from raftviz.raft.server import Leader, Server
from raftviz.raft.transition import Transition
from tests.raft.builders import PLAIN, request
from tests.raft.figure_3_checker import PropertyChecker, PropertyError
from tests.raft.manual_network import ManualNetwork
from tests.raft.random_interleavings import play
from tests.random_runs import runs


class Chaos(RuleBasedStateMachine):
    """Three servers with slow disks. Hypothesis chooses the events and simplifies failing examples."""

    options = Options()

    def __init__(self) -> None:
        """Create three new servers."""
        super().__init__()
        watch = PropertyChecker(self.options.blank, machines_fail=True)
        self.net = ManualNetwork.of(
            Cluster.of_size(3, self.options), slow_disks=True, watcher=watch
        )
        self.serial = 0

    @rule(who=st.integers(1, 3))
    def fire(self, who: int) -> None:
        """Let a timer expire."""
        if who in self.net.up:
            self.net.fire(who)

    @rule(who=st.integers(1, 3), again=st.booleans())
    def ask(self, who: int, again: bool) -> None:
        """Let a client send a new command or repeat its last command."""
        if who in self.net.up:
            self.serial += not again
            self.net.ask(who, request(f"x={self.serial}", -1, self.serial))

    @precondition(lambda self: self.net.in_flight)
    @rule(number=st.integers(0, 30), copy=st.booleans())
    def deliver(self, number: int, copy: bool) -> None:
        """Deliver a message. A copy of it can stay in flight."""
        number %= len(self.net.in_flight)
        if copy:
            self.net.in_flight.append(self.net.in_flight[number])
        self.net.deliver(number)

    @precondition(lambda self: self.net.in_flight)
    @rule(number=st.integers(0, 30))
    def lose(self, number: int) -> None:
        """Drop a message."""
        self.net.in_flight.pop(number % len(self.net.in_flight))

    @rule(who=st.integers(1, 3))
    def flush(self, who: int) -> None:
        """Complete the oldest write of a server."""
        if self.net.writes.get(who):
            self.net.flush(who)

    @rule(who=st.integers(1, 3))
    def crash_or_restart(self, who: int) -> None:
        """Crash or restart a server."""
        (self.net.crash if who in self.net.up else self.net.restart)(who)


class OptimisedChaos(Chaos):
    """The same servers with all optimizations."""

    options = Options(batch=2, pipeline=3, max_entries=2, snapshot_every=2, chunk=15)

    @rule(who=st.integers(1, 3))
    def batch_due(self, who: int) -> None:
        """Let a batch timer expire."""
        if who in self.net.incomplete_batches:
            self.net.batch_due(who)

    @rule(who=st.integers(1, 3))
    def compact(self, who: int) -> None:
        """Let a server take a snapshot."""
        if who in self.net.up:
            self.net.compact(who)

    @rule(who=st.integers(1, 3))
    def fail(self, who: int) -> None:
        """Make the next command of a server fail once."""
        if who in self.net.up:
            up = self.net.up[who]
            self.net.up[who] = attrs.evolve(up, replica=attrs.evolve(up.replica, fails=True))


TestChaos = pytest.mark.slow(Chaos.TestCase)
TestOptimisedChaos = pytest.mark.slow(OptimisedChaos.TestCase)
TestChaos.settings = TestOptimisedChaos.settings = settings(stateful_step_count=80)


RUNS = runs(10, 500)
"""The number of simulations of each cluster."""


@pytest.mark.parametrize("size", [1, 2, 3, 4, 5])
@pytest.mark.parametrize("no_op", [True, False])
def test_the_properties_of_figure_3_hold_in_random_simulations(size: int, no_op: bool) -> None:
    """The clusters have an odd or even number of servers, with and without a no-op."""
    committed = 0
    for seed in range(RUNS):
        net = play(Cluster.of_size(size, Options(no_op=no_op)), seed, 300)
        committed += max((s.commit_index for s in net.up.values()), default=0)
    assert committed > RUNS / 2, "the simulations committed too few entries to test the properties"


MANY_OPTIONS = {
    "all optimizations": Options(
        batch=3, pipeline=4, max_entries=2, snapshot_every=3, chunk=9, skip_terms=True
    ),
    "all optimizations, without skipping terms": Options(
        batch=2, pipeline=3, max_entries=1, snapshot_every=4, chunk=25, skip_terms=False
    ),
    "a snapshot of every entry": Options(snapshot_every=1, chunk=11),
    "pipelining": Options(pipeline=5, max_entries=1),
    "pipelining without a no-op": Options(no_op=False, pipeline=3, max_entries=2, skip_terms=False),
    "batching": Options(batch=4),
    "without skipping terms": Options(skip_terms=False),
    "large chunks": Options(snapshot_every=2, chunk=10_000, pipeline=2),
}


@pytest.mark.slow
@pytest.mark.parametrize("options", MANY_OPTIONS.values(), ids=MANY_OPTIONS)
@pytest.mark.parametrize("size", [3, 4, 5])
def test_the_properties_of_figure_3_hold_with_optimizations(size: int, options: Options) -> None:
    committed = 0
    for seed in range(RUNS):
        net = play(Cluster.of_size(size, options), seed, 400)
        committed += max((s.commit_index for s in net.up.values()), default=0)
    assert committed > RUNS / 2, "the simulations committed too few entries to test the properties"


@pytest.mark.slow
def test_simulations_with_all_optimizations_use_batches_snapshots_and_back_off() -> None:
    reasons: set[str] = set()

    def look(_: Server, transition: Transition) -> None:
        reasons.update(because.reason.id for because in transition.because)

    for seed in range(60):
        play(Cluster.of_size(3, MANY_OPTIONS["all optimizations"]), seed, 400, look)
    for wanted in (
        why.GATHER,
        why.SEND_BATCH,
        why.COMPACT,
        why.STORE_CHUNK,
        why.NEXT_CHUNK,
        why.INSTALL,
        why.SNAPSHOT_KNOWN,
        why.BACK_OFF,
    ):
        assert wanted.id in reasons, wanted


@pytest.mark.parametrize("options", MANY_OPTIONS.values(), ids=MANY_OPTIONS)
@pytest.mark.parametrize("seed", range(runs(3, 50)))
def test_servers_with_optimizations_reach_the_same_log_after_random_failures(
    seed: int, options: Options
) -> None:
    net = play(Cluster.of_size(5, options), seed, 300)
    net.restart(*({1, 2, 3, 4, 5} - net.up.keys()))
    net.settle()
    best = max(net.up.values(), key=lambda s: (s.log.last_term, s.log.last_index))
    while not isinstance(net.up[best.id].role, Leader):
        net.fire(best.id)
        net.settle()
    net.ask(best.id, request("y=1", -9, 1))
    # Repeat lost messages, commit, retry a failed command, and send the commit index.
    for _ in range(5):
        net.fire(best.id)
        net.settle()
    for server in net.up.values():
        assert server.log.last_index == server.commit_index == server.last_applied
        assert server.log.last_term == net.up[best.id].log.last_term
        assert server.log.last_common_index(net.up[best.id].log) == server.log.last_index
        assert server.replica == net.up[best.id].replica
        assert server.replica.values["y"] == "1"


@pytest.mark.parametrize("seed", range(runs(8, 500)))
def test_servers_reach_the_same_log_after_random_failures(
    seed: int,
) -> None:
    """No earlier failure may stop replication for ever."""
    net = play(Cluster.of_size(5), seed, 250)
    net.restart(*({1, 2, 3, 4, 5} - net.up.keys()))
    net.settle()
    best = max(net.up.values(), key=lambda s: (s.log.last_term, s.log.last_index))
    while not isinstance(net.up[best.id].role, Leader):
        net.fire(best.id)
        net.settle()
    # The second heartbeat repeats lost entries. The third contains the commit index.
    for _ in range(3):
        net.fire(best.id)
        net.settle()
    for server in net.up.values():
        assert server.log == net.up[best.id].log
        assert server.commit_index == server.log.last_index
        assert server.replica == net.up[best.id].replica


def play_many(cluster: Cluster, runs: int) -> None:
    for seed in range(runs):
        play(cluster, seed, 300)


def _persists_only_terms(before: Server, after: Server) -> bool:
    return after.current_term != before.current_term


@pytest.mark.parametrize(
    "rules",
    [
        attrs.evolve(RULES, may_vote=lambda voted_for, candidate: True),
        attrs.evolve(RULES, log_is_up_to_date=lambda log, index, term: True),
        attrs.evolve(RULES, must_persist=_persists_only_terms),
        attrs.evolve(RULES, quorum=lambda voters, configuration: len(voters) >= 2),
        attrs.evolve(RULES, wins_at_once=lambda voters, configuration: True),
        attrs.evolve(
            RULES,
            merge_entries=lambda log, new: log.append(
                tuple(e for e in new if e.index > log.last_index)
            ),
        ),
    ],
    ids=["may_vote", "up_to_date", "persist", "quorum", "wins_at_once", "merge"],
)
def test_random_simulations_find_incorrect_rules(rules: Rules) -> None:
    """Otherwise, the simulations above could miss a violated property."""
    cluster = Cluster.of_size(4, PLAIN, rules)
    with pytest.raises((PropertyError, ValueError)):
        play_many(cluster, 50)
