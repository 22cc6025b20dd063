"""Which sites a cluster can lose and how long a write takes, and whether the simulator agrees."""

from collections.abc import Iterator
from random import Random

import attrs
import pytest

from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.links import placement
from raftviz.core.sim.links.placement import LeaderPlace, PlacementAnswers, placement_answers
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World
from tests.core.sim.placements import (
    THREE_SITES,
    TWO_SITES,
    placed,
    random_fault,
    random_placement,
)
from tests.core.sim.worlds import do, run, wait


def survivable(world: World) -> list[str]:
    return [loss.site for loss in placement_answers(world.moment).losses if loss.survives]


def leader_in(site: str, *actions: str) -> LeaderPlace:
    world = placed()
    for action in actions:
        do(world, action)
    return next(place for place in placement_answers(world.moment).leaders if place.site == site)


def exactly(milliseconds: float) -> tuple[int, int]:
    return ms(milliseconds), ms(milliseconds)


def test_two_sites_cannot_lose_the_larger_one() -> None:
    assert survivable(placed(TWO_SITES)) == ["Rome"]


def test_three_sites_can_lose_any_one() -> None:
    assert survivable(placed()) == ["Oslo", "Paris", "Rome"]


@pytest.mark.parametrize("fault", ["crash S1", "pause S1", "fill-disk S1", "isolate S1"])
def test_a_server_that_cannot_help_does_not_count(fault: str) -> None:
    world = placed()
    do(world, fault)
    assert survivable(world) == ["Oslo", "Rome"]


def test_a_learner_does_not_count() -> None:
    world = placed(leader=1)
    do(world, "learners S5")
    run(world, 600)
    assert survivable(world) == ["Rome"]


def test_a_joint_configuration_needs_both_majorities() -> None:
    world = placed(leader=1)
    do(world, "members S1 S2 S5")
    answers = placement_answers(world.moment)
    assert placement.MEMBERS_STAY in answers.assumptions
    assert survivable(world) == ["Paris", "Rome"]


def test_a_site_is_needed_if_only_its_servers_start_elections() -> None:
    world = placed()
    do(world, "option campaign off", "option campaign on for S5")
    assert survivable(world) == ["Oslo", "Paris"]


def test_other_quorums_change_what_can_be_lost() -> None:
    assert survivable(placed(THREE_SITES + 'variant "wins: votes >= 4"')) == ["Rome"]


def test_a_write_takes_the_way_to_the_leader_two_disks_and_the_nearest_majority() -> None:
    place = leader_in("Oslo")
    assert place.commit_us == exactly(34)
    assert place.write_us == {"Oslo": exactly(36), "Paris": exactly(64), "Rome": exactly(84)}


def test_a_commit_waits_for_the_next_site_after_a_crash() -> None:
    assert leader_in("Oslo", "crash Paris").commit_us == exactly(54)


def test_a_loss_keeps_the_leader_if_it_can_and_otherwise_covers_each_heir() -> None:
    oslo, paris, _ = placement_answers(placed(leader=1).moment).losses
    assert (paris.leaders, paris.write_us) == ((1,), (ms(56), ms(104)))
    assert oslo.leaders == (3, 4, 5)


def test_a_varied_setting_is_no_assumption() -> None:
    moment = placed().moment
    usual, varied = ({*placement.cluster_assumptions(moment, key)} for key in ("", "pre_vote"))
    assert usual - varied == {"PreVote is off"}


def test_clients_that_are_cut_off_have_no_latency() -> None:
    assert leader_in("Oslo", "isolate Rome").write_us["Rome"] is None


def test_a_leader_without_a_majority_has_no_latency() -> None:
    place = leader_in("Rome", "isolate Rome")
    assert (place.commit_us, {*place.write_us.values()}) == (None, {None})


def test_random_losses_are_named_as_an_assumption() -> None:
    world = placed()
    assert placement.NO_BAD_LUCK not in placement_answers(world.moment).assumptions
    do(world, "loss 5%")
    assert placement.NO_BAD_LUCK in placement_answers(world.moment).assumptions


# Compare with the simulator


def disturbed(seed: int) -> World:
    """Return a random cluster with equal logs and up to three faults."""
    chance = Random(seed)
    world = placed(random_placement(chance), leader=1)
    voters = world.settings.configuration.voters
    if chance.random() < 0.3:
        do(world, f"learners S{voters[-1]}")
    run(world, 1000)
    for _ in range(chance.randint(0, 3)):
        do(world, random_fault(chance, world))
    return world


def client_near(world: World, server: int) -> int:
    sites = world.network.sites
    return 1 + sites.names.index(sites.site_of(server))


def led_by(world: World, server: int) -> World | None:
    """Return a future in which a server leads and has committed an entry, or None if it can't."""
    future = World.aside(world.moment)
    old = leader_of(future.hosts)
    do(future, "option campaign off")
    if old and old.id != server:
        do(future, f"crash S{old.id}", f"restart S{old.id}")
    do(future, f"option campaign on for S{server}")
    if old and old.id == server:
        do(future, f"request x=1 to S{server} from C{client_near(world, server)}")
    for _ in range(40):
        run(future, 250)
        own, leader = future.hosts[server].server, leader_of(future.hosts)
        is_done = own.commit_index == own.log.last_index > world.hosts[server].server.commit_index
        if leader and leader.id == server and is_done and own.log.last_term == own.current_term:
            return future
    return None


def write_us(world: World, leader: int, client: int) -> int | None:
    """Return how long a client's write takes in the simulator, or None without a response."""
    future = World.aside(world.moment)
    run(future, 400 + 37 * client)
    start_us = future.time_us
    do(future, f"request y=2 to S{leader} from C{client} wait")
    while future.next_us() < start_us + ms(1000):
        future.step()
        if future.clients[-client].operation is None:
            return future.time_us - start_us
    return None


def wrong_times(world: World, answers: PlacementAnswers) -> Iterator[str]:
    for place in answers.leaders:
        for server in place.servers[:1]:
            if (future := led_by(world, server)) is None:
                yield f"S{server} can't lead"
                continue
            for client, site in enumerate(world.network.sites.names, 1):
                span, took_us = place.write_us[site], write_us(future, server, client)
                is_right = span[0] <= took_us <= span[1] if span and took_us else span == took_us
                if not is_right:
                    yield f"a write from {site} to S{server} took {took_us}, not {span}"


def commits_without(world: World, site: str) -> bool:
    future = World.aside(world.moment)
    do(future, f"crash {site}")
    run(future, 300)
    known = max(host.server.log.last_index for host in future.hosts.values())
    for _ in range(40):
        if leader := leader_of(future.hosts):
            do(future, f"request x=1 to S{leader.id} from C{client_near(world, leader.id)} wait")
        run(future, 500)
        if any(host.server.commit_index > known for host in future.hosts.values()):
            return True
    return False


def wrong_losses(world: World, answers: PlacementAnswers) -> list[str]:
    return [it.site for it in answers.losses if it.survives != commits_without(world, it.site)]


@pytest.mark.long
@pytest.mark.parametrize("seed", range(12))
def test_the_simulator_agrees_with_the_time_after_a_loss(seed: int) -> None:
    world = disturbed(seed)
    for loss in placement_answers(world.moment).losses:
        for server in loss.leaders[-1:]:
            crashed = World.aside(world.moment)
            do(crashed, f"crash {loss.site}")
            future = led_by(crashed, server)
            assert future is not None
            clients = range(1, len(world.network.sites.names) + 1)
            for took_us in filter(None, (write_us(future, server, it) for it in clients)):
                assert loss.write_us is not None
                assert loss.write_us[0] <= took_us <= loss.write_us[1]


@pytest.mark.long
@pytest.mark.parametrize("seed", range(40))
def test_the_simulator_agrees_with_both_answers(seed: int) -> None:
    world = disturbed(seed)
    answers = placement_answers(world.moment)
    assert [*wrong_times(world, answers)] == []
    assert wrong_losses(world, answers) == []


def test_the_comparison_notices_answers_that_ignore_a_fault() -> None:
    world = placed(leader=1)
    wait(world, "S5.commit_index == 1")
    outdated = placement_answers(world.moment)
    do(world, "crash Paris")
    in_oslo = attrs.evolve(outdated, leaders=outdated.leaders[:1], losses=outdated.losses[:1])
    assert len([*wrong_times(world, in_oslo)]) == 3
    assert wrong_losses(world, in_oslo) == ["Oslo"]
