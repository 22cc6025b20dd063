"""Trying the order of the log first gives the verdicts of the search alone."""

import random

import pytest

from raftviz.core.properties import log_order
from raftviz.core.properties.branch_facts import BranchFacts
from raftviz.core.properties.checker import Checker
from raftviz.core.properties.client_operations import check_operations, note_if_checkable
from raftviz.core.properties.linearizability import ResponseVerdict
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World
from raftviz.raft.cluster import Options
from tests.core.properties.client_requests import request
from tests.core.properties.forged_records import watched_with_leader
from tests.core.sim.worlds import a_world, do, led_by, run
from tests.random_runs import runs

FINE, BROKEN, UNKNOWN = ResponseVerdict
COMMANDS = {
    "map": ("x=1", "x=2", "y=1", "get x", "get x", "append x 1", "cas x 1 2"),
    "counter": ("+1", "+2", "get"),
    "lock": ("lock a", "lock b", "unlock a", "unlock b"),
    "seats": ("book Ann", "book Bob", "get"),
}
BUGS = ("", "no_sessions", "ack_before_commit", "no_log_check", "read_unconfirmed")


def verdicts(world: World) -> dict[int, ResponseVerdict]:
    """Return the verdict about each checked response, by its event."""
    facts = BranchFacts(world.history, world.branch, None, {}, world.history.start.network)
    note_if_checkable(facts, -1)
    return {
        number: checked.verdict
        for number, record in enumerate(world.branch.records())
        if record.part < 0 and (checked := check_operations(facts, number, record))
    }


def random_run(seed: int) -> World:
    """Return a run with four clients, lost messages, partitions and usually a bug."""
    choice = random.Random(seed).choice
    machine, bug = choice(sorted(COMMANDS)), BUGS[seed % len(BUGS)]
    reads, sessions = choice(("log", "index", "lease", "local")), choice((0, 0, 3))
    options = Options(machine=machine, reads=reads, sessions=sessions)
    world = a_world(3, seed=seed, loss=0.05, duplicate=0.1, options=options)
    run(world, 400)
    if bug:
        do(world, f"variant-on {bug}")
    for _ in range(5):
        do(world, choice(("heal", "heal", "partition S1", "partition S2", "timeout S3")))
        for _ in range(8):
            command = choice(COMMANDS[machine])
            do(world, f"request {command} to S{choice('123')} from C{choice('1234')}")
            run(world, choice((0, 5, 150)))
    return world


@pytest.mark.slow
def test_random_runs_get_the_verdicts_of_the_search_alone(monkeypatch: pytest.MonkeyPatch) -> None:
    seen = set()
    for seed in range(runs(25, 2_000)):
        world = random_run(seed)
        found = verdicts(world)
        with monkeypatch.context() as patch:
            patch.setattr(log_order.LogOrder, "with_return", lambda *_: None)
            searched = verdicts(world)
        if UNKNOWN in searched.values():  # the order of the log can decide more responses
            searched = {at: verdict for at, verdict in searched.items() if verdict is not UNKNOWN}
            found = {at: found[at] for at in searched}
        assert found == searched, seed
        seen.update(found.values())

    assert seen == {FINE, BROKEN}


@pytest.mark.parametrize("machine", COMMANDS)
def test_twenty_waiting_clients_need_no_search(
    machine: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delattr(log_order.DeferredSearch, "result")
    world, commands = led_by(1, 3, options=Options(machine=machine)), COMMANDS[machine]
    do(world, *(f"request {commands[n % len(commands)]} to S1 from C{n + 1}" for n in range(20)))
    run(world, 300)

    assert list(verdicts(world).values()) == [FINE] * 20


@pytest.mark.parametrize(("value", "verdict"), [("1", FINE), ("2", FINE), ("3", BROKEN)])
def test_another_order_than_that_of_the_log_can_explain_a_result(
    value: str, verdict: ResponseVerdict
) -> None:
    it = watched_with_leader()
    do(it.world, "request y=1 to S1 from C2", "request y=2 to S1 from C3")
    run(it.world, 150)
    request(it, "get y", value)

    assert verdicts(it.world).popitem()[1] is verdict


def test_a_write_that_takes_effect_after_its_deadline_needs_no_search(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.delattr(log_order.DeferredSearch, "result")
    world = led_by(1, 3, options=Options(machine="counter"))
    do(world, "load 100 deadline 5ms")
    run(world, 100)
    do(world, "load 100 deadline 1s")
    run(world, 200)

    assert set(verdicts(world).values()) == {FINE}


@pytest.mark.slow
def test_a_check_that_gave_up_says_so(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(log_order.LogOrder, "with_return", lambda *_: None)
    world = a_world(3, load=200, deadline_us=ms(100), options=Options(machine="counter"))
    world.watcher = checker = Checker(world.history)
    run(world, 500)

    assert checker.has_given_up(world.branch)
