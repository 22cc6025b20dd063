"""Tests that the work for simultaneous requests grows with the number of events."""

import sys

import pytest

from raftviz.core.scenario.report import ScenarioResult, summary
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.next_event_time import NextEventTime
from raftviz.core.sim.pending_events import pending_events
from raftviz.core.sim.units import NEVER
from raftviz.files.session_file import SessionLoader
from raftviz.tools.search.random.campaign import run_seed
from tests.core.sim.worlds import do, led_by, run
from tests.random_runs import runs


def lines_per_event(requests: int, request: str) -> float:
    """Count the executed lines of code that simulate, check, report and save the requests."""
    count = 0

    def trace(*_):
        nonlocal count
        count += 1
        return trace

    lines = "".join(request.format(number) + "\n" for number in range(requests))
    loader = SessionLoader(
        f"raft 1\ncluster 3\ntimeout S1\nuntil leader == S1\n{lines}run 200ms\nexpect waiting == 0"
    )
    before = sys.gettrace()
    sys.settrace(trace)
    try:
        list(loader.working())
        history = loader.session.history
        list(summary(ScenarioResult.of_recording(history, ""), []))
    finally:
        sys.settrace(before)
    assert not loader.notice
    return count / len(history.root)


@pytest.mark.long
@pytest.mark.parametrize("request_line", ["request k{}=1", "request k{}=1 to S1"])
def test_more_requests_need_no_more_work_for_each_event(request_line: str) -> None:
    few, many = (lines_per_event(requests, request_line) for requests in (100, 600))
    assert many < 1.2 * few


def test_a_request_uses_the_first_idle_client_and_the_first_known_leader() -> None:
    world = led_by(1, loss=0.2)
    do(world, "request a=1 from C4", "requests every 70ms")
    for number in range(200):
        clients = (world.clients.get(-n, Client(-n)) for n in range(1, 300))
        idle = next(
            client for client in clients if client.operation is None and not client.every_us
        )
        known = next((client.leader for client in world.clients.values() if client.leader), 0)
        assert world.client_index.known_leader() == known
        assert do(world, f"request x={number}").part == idle.id
        run(world, number % 3 * 20)
        if number % 50 == 49:
            do(world, "timeout follower")


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(runs(4, 100)))
def test_following_a_branch_gives_the_same_next_event_as_its_states(seed: int) -> None:
    history = run_seed(seed, 500).history
    times = NextEventTime(history)
    for count in range(500):
        pending = pending_events(history.state_at(history.root, count))
        assert times.after(history.root, count) == (pending[0].due_us if pending else NEVER)
