"""A leader that no longer works does not prevent elections (dissertation §4.2.3)."""

import pytest

from raftviz.core.properties.checker import Checker
from raftviz.core.properties.liveness import check_liveness, heal_all
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.sim.keyed_random import KeyedRandom
from raftviz.core.sim.links.partition import partition_sides
from raftviz.files.session_writer import SessionWriter, outline_of
from raftviz.raft.cluster import Options
from raftviz.raft.messages import RequestVoteRequest
from raftviz.tools.search.random.bare_majority import keep_bare_majority
from raftviz.tools.search.random.random_user import RandomSource
from tests.core.sim.worlds import a_world, do, run, wait
from tests.raft.extensions.clusters import cluster_with, leaders, violations

ALONE = 3, "S1", "S1 S2 S4", "S2 S3"
WITH_FOLLOWER = 5, "S1 S5", "S1 S2 S3 S5 S6", "S2 S3 S4"
REMOVED_WITH_FOLLOWER = 5, "S1 S5", "S2 S5 S6", "S2 S3 S4"
"""The number of old voters, the side of the old leader S1, the new voters, and the servers that crash."""


def after_replacement(case, *, limits_protection=True, **options):
    """Return a cluster that has added a voter while its old leader was cut off."""
    size, side, voters, _ = case
    world = a_world(
        size + 1, members=size - 1, limits_protection=limits_protection, options=Options(**options)
    )
    world.watcher = Checker(world.history)
    old = " ".join(f"S{server}" for server in range(1, size + 1))
    for action in ("timeout S1", f"members {old}", f"partition {side}"):
        do(world, action)
        run(world, 1_000)
    for action in ("transfer S2", f"members {voters}"):
        do(world, action)
        run(world, 500)
    return world


def reconnected(case, **settings):
    world = after_replacement(case, **settings)
    do(world, *(f"crash {server}" for server in case[-1].split()))
    run(world, 50)
    do(world, "heal", "request x=1")
    return world


each_case = pytest.mark.parametrize("case", [ALONE, WITH_FOLLOWER, REMOVED_WITH_FOLLOWER])


@pytest.mark.slow
@each_case
@pytest.mark.parametrize("pre_vote", [False, True])
@pytest.mark.parametrize("reads", ["log", "lease"])
def test_a_majority_answers_although_its_old_leader_does_not_know_the_candidate(
    case, pre_vote, reads
):
    world = reconnected(case, pre_vote=pre_vote, reads=reads)
    wait(world, "answered == 1", within_ms=5_000)
    assert not violations(world)


@each_case
def test_without_the_setting_the_old_leader_prevents_all_elections(case):
    world = reconnected(case, limits_protection=False)
    run(world, 5_000)
    assert leaders(world) == [1]


@pytest.mark.parametrize(("side", "is_protected"), [("S1 S2", False), ("S1 S2 S3", True)])
def test_a_leader_protects_itself_only_while_a_majority_responds(side, is_protected):
    world = cluster_with(5, reads="lease")
    do(world, f"partition {side}")
    run(world, 200)
    request = RequestVoteRequest(9, 5, 1, 1)
    assert world.believes_in_leader(world.hosts[1], request) is is_protected


@pytest.mark.parametrize("limits", [False, True])
def test_the_side_with_the_old_leader_can_commit_only_with_the_setting(limits):
    world = after_replacement(WITH_FOLLOWER)
    do(world, "partition S1 S5 S6")
    side, _ = partition_sides(world.hosts, world.network, world.cluster, limits_protection=limits)
    assert side.can_commit is limits


def test_a_cut_off_leader_still_believes_that_it_leads():
    assert leaders(after_replacement(ALONE)) == [1, 2]


@pytest.mark.parametrize("limits", [False, True])
def test_a_saved_run_names_the_setting_only_if_it_is_on(limits):
    session = Session.of_scenario(
        parse_scenario(f"raft 1\ncluster 3 limit_protection={'on' if limits else 'off'}\nrun 1ms")
    )
    saved = SessionWriter(session.history).write(outline_of(session))
    assert ("limit_protection" in saved) is limits
    assert parse_scenario(saved).settings.limits_protection is limits


@pytest.mark.slow
@pytest.mark.parametrize("limits", [False, True])
def test_the_bare_majority_of_a_campaign_is_stuck_only_without_the_setting(limits):
    def is_stuck(seed):
        world = after_replacement(ALONE, limits_protection=limits)
        do(world, "crash S2", "crash S3")
        run(world, 50)
        heal_all(world)
        keep_bare_majority(RandomSource(KeyedRandom(seed), 0), world)
        return check_liveness(world) is not None

    assert any(map(is_stuck, range(6))) is not limits


@pytest.mark.parametrize("seed", range(4))
def test_a_bare_majority_has_both_halves_of_a_joint_configuration(seed):
    world = cluster_with(6, members=3)
    do(world, "members S4 S5 S6")
    while not world.hosts[1].server.log.configuration.outgoing:
        world.step()
    keep_bare_majority(RandomSource(KeyedRandom(seed), 0), world)
    running = {host.id for host in world.hosts.values() if host.is_up}
    assert len(running & {1, 2, 3}) == len(running & {4, 5, 6}) == 2


@pytest.mark.slow
@pytest.mark.parametrize("reads", ["log", "lease"])
@pytest.mark.parametrize("fault", ["disk 250ms for {}", "cut {} -> S1", "pause {}"])
@pytest.mark.parametrize("ignores", [True, False])
def test_a_removed_server_deposes_a_waiting_leader_only_without_the_setting(reads, fault, ignores):
    world = a_world(4, ignores_removed=ignores, options=Options(reads=reads))
    for action in ("timeout S1", "members S1 S2 S3"):
        do(world, action)
        run(world, 500)
    do(world, fault.format("S2"), fault.format("S3"))
    for _ in range(4):
        do(world, "request x=1")
        run(world, 500)
    assert (world.hosts[1].server.current_term == 1) is ignores


@pytest.mark.parametrize(("last", "is_ignored"), [((0, 0), True), ((1, 1), True), ((1, 2), False)])
def test_a_leader_without_a_majority_hears_a_stranger_only_if_its_log_is_newer(last, is_ignored):
    world = cluster_with(4, members=3, reads="lease")
    do(world, "crash S2", "crash S3")
    run(world, 300)
    request = RequestVoteRequest(9, 4, *last)
    assert world.believes_in_leader(world.hosts[1], request) is is_ignored
