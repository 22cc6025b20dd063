"""The sentences about the time without a leader."""

import pytest

from raftviz.core.explain.events.outcomes import silence
from raftviz.core.sim.history import Moment
from raftviz.core.sim.world import World
from raftviz.raft.addresses import name
from raftviz.raft.server import Candidate
from tests.core.sim.worlds import do, led_by, run, wait


def moment_of(world: World) -> Moment:
    return Moment(world.history, world.branch, len(world.branch), world.time_us)


@pytest.mark.parametrize("seed", range(5))
def test_the_announced_server_starts_the_next_election(seed: int) -> None:
    world = led_by(1, seed=seed)
    run(world, 200)
    do(world, "crash S1")
    wait(world, "messages == 0")
    announced = silence(moment_of(world))
    while not any(
        isinstance(h.server.role, Candidate) for h in moment_of(world).state.hosts.values()
    ):
        world.step()
    assert f"{name(world.branch[len(world.branch) - 1].part)} will time" in announced


def test_heartbeats_in_flight_can_still_reset_the_timers() -> None:
    world = led_by(1)
    while not moment_of(world).state.flights:
        world.step()
    do(world, "crash S1")
    assert silence(moment_of(world)) == ""


def test_a_working_leader_is_not_silent() -> None:
    assert silence(moment_of(led_by(1))) == ""
