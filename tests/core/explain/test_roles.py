"""The sentences about the role of a server, and about the time without a leader."""

import pytest

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.outcomes import silence
from raftviz.core.explain.role_text import role_sentence
from raftviz.core.sim.history import Moment
from raftviz.core.sim.world import World
from raftviz.files.trace_files import open_recording
from raftviz.raft.addresses import name, names
from raftviz.raft.server import Candidate
from raftviz.resources import asset_path
from tests.core.sim.worlds import a_world, do, led_by, run, wait


def moment_of(world: World) -> Moment:
    return Moment(world.history, world.branch, len(world.branch), world.time_us)


def role_of(world: World, server: int) -> str:
    causality = CausalityIndex(world.history, world.branch)
    causality.extend()
    return str(role_sentence(causality, moment_of(world), server))


def test_the_sentence_about_a_leader_names_the_servers_whose_votes_it_received() -> None:
    world = a_world()
    do(world, "timeout S1", "cut S1 <-> S2", "cut S1 <-> S3")
    wait(world, "leader == S1")
    assert names((4, 5)) in role_of(world, 1)


def test_a_follower_waits_for_the_heartbeats_of_a_crashed_leader() -> None:
    world = led_by(4)
    do(world, "crash S4")
    assert "waits for a heartbeat from S4" in role_of(world, 2)


def test_the_sentence_about_a_crashed_leader_names_its_votes() -> None:
    world = led_by(1, 3)
    do(world, "crash S1")
    assert "leader of term 1 with the votes of" in role_of(world, 1)


def test_the_role_of_a_server_can_be_missing_from_a_recording() -> None:
    session = open_recording(str(asset_path("traces") / "two-leaders.jsonl"))
    causality = CausalityIndex(session.history, session.branch)
    causality.extend()
    start = Moment(session.history, session.branch, 0, 0)
    assert "recording does not say" in str(role_sentence(causality, start, 1))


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
    assert f"{name(world.branch[len(world.branch) - 1].part)}'s timer" in announced


def test_heartbeats_in_flight_can_still_reset_the_timers() -> None:
    world = led_by(1)
    while not moment_of(world).state.flights:
        world.step()
    do(world, "crash S1")
    assert silence(moment_of(world)) == ""


def test_a_working_leader_is_not_silent() -> None:
    assert silence(moment_of(led_by(1))) == ""
