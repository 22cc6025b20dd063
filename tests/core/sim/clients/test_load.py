"""A load begins writes at a fixed rate, whatever happens."""

from collections import Counter

import pytest

from raftviz.core.compare.write_counts import BranchWrites
from raftviz.core.properties.checker import Checker
from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.scenario.fingerprint import trace_hash
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.sim.clients.client import ASK, RETRY
from raftviz.core.sim.links.sites import RoundTrip, Site, Sites
from raftviz.core.sim.next_event_time import NextEventTime
from raftviz.core.sim.pending_events import pending_events
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World
from raftviz.system.input_errors import ScriptError
from tests.core.sim.worlds import HEAD, a_world, do, led_by, replay_actions, run
from tests.work_counter import work_of


def write_times(world: World) -> list[int]:
    return [record.time_us for record in world.branch.records() if record.has(ASK)]


def two_sites(round_trip_ms: int) -> Sites:
    sites = Site("Oslo", (1, 2)), Site("Rome", (3,))
    return Sites(sites, (RoundTrip("Oslo", "Rome", ms(round_trip_ms)),))


def test_the_rate_is_exact_even_if_no_server_runs() -> None:
    world = a_world(1, load=30)
    do(world, "crash S1")
    run(world, 2_000)

    assert (len(write_times(world)), write_times(world)[-1]) == (60, ms(2_000))


def test_the_action_starts_changes_and_stops_the_load() -> None:
    world = a_world(3)
    for action in ("load 10", "load 20", "load off"):
        do(world, action)
        run(world, 200)

    assert write_times(world) == [*map(ms, (100, 200, 250, 300, 350, 400))]


def test_the_load_rests_on_the_whiteboard() -> None:
    world = a_world(3, load=10)
    do(world, "whiteboard on")
    run(world, 1_000)
    do(world, "whiteboard off")
    run(world, 150)

    assert write_times(world) == [ms(1_100)]


def test_a_branch_without_an_action_repeats_its_parent() -> None:
    world = a_world(3, load=100, deadline_us=ms(200), sites=two_sites(30), loss=0.1)
    run(world, 700)
    for count in range(20, len(world.branch), 97):
        other = World.at(world.history, world.branch, count=count)
        other.run_until(world.time_us)

        assert other.clients == world.clients


def test_every_way_to_find_the_next_event_knows_the_load() -> None:
    world = a_world(3)
    times = NextEventTime(world.history)
    do(world, "load 100")
    for _ in range(100):
        pending = pending_events(world.moment.state)

        assert world.next_us() == times.after(*world.place) == pending[0].due_us
        world.step()


def test_the_load_comes_evenly_from_the_sites() -> None:
    world = a_world(3, load=50, sites=two_sites(80))
    run(world, 1_000)
    senders = (record.part for record in world.branch.records() if record.has(ASK))

    assert Counter(map(world.network.sites.site_of, senders)) == {"Oslo": 25, "Rome": 25}


def test_a_new_client_asks_the_leader_that_the_others_know() -> None:
    world = led_by(2)
    do(world, "load 5")
    run(world, 500)
    first = len(world.branch)
    do(world, "load 500")
    run(world, 50)
    asked = {it.flights[0].target for it in world.branch.records(first) if it.has(ASK)}

    assert asked == {2}


@pytest.mark.parametrize(("timeout_ms", "retries"), [(300, False), (301, True)])
def test_clients_wait_for_a_distant_leader_unless_a_timeout_is_set(
    timeout_ms: int, *, retries: bool
) -> None:
    timers = {"election_timeout_us": (ms(3_000), ms(4_000)), "client_timeout_us": ms(timeout_ms)}
    world = a_world(3, sites=two_sites(400), deadline_us=ms(5_000), **timers)
    do(world, "timeout S3")
    run(world, 1_000)
    do(world, "load 10")
    run(world, 2_000)

    assert any(record.has(RETRY) for record in world.branch.records()) is retries


@pytest.mark.parametrize(
    "text", ["load 1001", "load -1", "load 5 deadline 0ms", "load 5 deadline 61s"]
)
def test_an_action_past_the_limits_is_refused(text: str) -> None:
    with pytest.raises(ScriptError):
        act_from_text(text, 3)


def test_a_setting_past_the_limit_is_refused() -> None:
    with pytest.raises(ScriptError, match="1,000"):
        parse_scenario(f"{HEAD}cluster 3 load=1001\n")


@pytest.mark.long
@pytest.mark.parametrize("crashes", [(), ("crash S1", "crash S2")])
def test_ten_times_the_load_costs_at_most_twelve_times_as_much(crashes: tuple[str, ...]) -> None:
    def simulate(load: int) -> None:
        world = a_world(3, load=load)
        world.watcher = Checker(world.history)
        run(world, 500)
        for crash in crashes:
            do(world, crash)
        run(world, 1_500)
        BranchWrites().counts(world.moment)

    assert work_of(lambda: simulate(400)) <= 12 * work_of(lambda: simulate(40))


def test_actions_on_the_load_and_its_messages_replay_from_their_texts() -> None:
    world = a_world(3)
    do(world, "load 50 deadline 100ms")
    run(world, 21)
    do(world, "drop ClientRequest L1 -> *")
    run(world, 200)
    do(world, "load off")

    assert trace_hash(replay_actions(world.branch, world.history)) == trace_hash(world.history)
