"""Sites in the simulator: their latencies, their crashes and their isolation."""

import pytest

from raftviz.core.properties.liveness import check_liveness, heal_all
from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.action import ActionError
from raftviz.core.sim.actions.apply import perform, play_move
from raftviz.core.sim.links.partition import groups_of
from raftviz.core.sim.server_settings import timing_warning
from raftviz.core.sim.settling import longest_silence_us
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World
from tests.core.sim.links.site_campaign import session_with_sites
from tests.core.sim.move_campaign import faults_of
from tests.core.sim.placements import THREE_SITES, TWO_SITES, placed, sites_of
from tests.core.sim.worlds import do, note_of, run

FAR_APART = TWO_SITES.replace("30ms", "900ms")


def after(*actions: str) -> World:
    world = placed()
    do(world, *actions)
    return world


def sides(world: World) -> tuple[tuple[int, ...], ...]:
    return groups_of(tuple(world.hosts), world.network)


def one_way_ms(world: World, source: int, target: int) -> float:
    low, high = world.network.quality_of(source, target).latency_us
    assert low == high
    return low / 1000


@pytest.mark.parametrize(
    ("actions", "link", "expected_ms"),
    [
        ((), (1, 2), 1),
        ((), (1, 3), 15),
        ((), (-3, 1), 25),
        (("latency 2ms",), (1, 2), 2),
        (("latency 2ms",), (1, 3), 15),
        (("latency 1ms on S1 <-> S3",), (1, 3), 1),
        (("loss 5% for S1",), (1, 3), 15),
        (("loss 5% for S1", "latency 2ms"), (1, 3), 15),
        (("loss 5% for S1", "place S1 in Rome"), (1, 3), 10),
        (("loss 5% for S1", "new-server"), (1, 6), 25),
        (("latency 70ms for S1", "place S1 in Rome"), (1, 3), 70),
    ],
)
def test_the_latency_of_a_link(
    actions: tuple[str, ...], link: tuple[int, int], expected_ms: float
) -> None:
    assert one_way_ms(after(*actions) if actions else placed(), *link) == expected_ms


def test_clients_are_spread_over_the_sites_with_servers_and_stay_there() -> None:
    world = placed(TWO_SITES + "site Bern\nround-trip Bern Oslo 9ms\nround-trip Bern Rome 9ms")
    do(world, "place S1 in Bern")
    assert [*map(world.network.sites.site_of, (-1, -2, -3))] == ["Oslo", "Rome", "Oslo"]


def test_a_new_server_goes_to_the_site_with_the_fewest_servers() -> None:
    sites = after("new-server", "new-server").network.sites
    assert (sites.site_of(6), sites.site_of(7)) == ("Rome", "Oslo")


@pytest.mark.parametrize("servers", [1, 4, 8])
def test_a_cluster_of_another_size_has_valid_sites(servers: int) -> None:
    assert placed().settings.with_size(servers).sites.fault(servers) == ""


def test_the_crash_of_a_site_is_one_action_that_crashes_its_servers() -> None:
    world = after("crash Oslo")
    assert [server for server, host in world.hosts.items() if not host.is_up] == [1, 2]
    assert [*world.branch.act_numbers(0, len(world.branch))] == [0]


def test_the_restart_of_a_site_leaves_its_running_servers_alone() -> None:
    world = after("crash S1", "restart Oslo")
    assert [record.part for record in world.branch.records() if record.is_part] == [1]


def test_no_branch_begins_in_the_middle_of_a_sites_crash() -> None:
    world = after("crash Oslo", "crash S5")
    assert World.at(world.history, count=2).branch.fork == 3


@pytest.mark.parametrize(
    ("condition", "action"),
    [("did(crash) == 2", "crash Oslo"), ("did(isolate) == 1", "isolate Oslo")],
)
def test_conditions_count_actions_on_sites(condition: str, action: str) -> None:
    assert parse_condition(condition, 5).holds(after(action))


@pytest.mark.parametrize("action", ["crash Oslo", "isolate Oslo", "isolate S1", "place S1 in Rome"])
def test_a_repeated_action_has_no_effect(action: str) -> None:
    assert note_of(do(after(action), action))


def test_an_unknown_site_is_an_error() -> None:
    with pytest.raises(ActionError, match="Oslo"):
        perform(placed(), acts.CrashSite("Olso"))


@pytest.mark.parametrize(
    ("actions", "expected"),
    [
        (("isolate S3",), ((1, 2, 4, 5), (3,))),
        (("isolate Oslo", "isolate Rome"), ((1, 2), (3, 4), (5,))),
        (("isolate Oslo", "isolate S1"), ((1,), (2,), (3, 4, 5))),
        (("partition S1 S3", "isolate Oslo"), ((1,), (2,), (3,), (4, 5))),
        (("isolate Oslo", "place S3 in Oslo"), ((1, 2, 3), (4, 5))),
        (("isolate Oslo", "place S1 in Rome"), ((1, 3, 4, 5), (2,))),
        (("isolate Oslo", "isolate S3", "heal"), ()),
    ],
)
def test_isolations_add_up(actions: tuple[str, ...], expected: object) -> None:
    assert sides(after(*actions)) == expected


@pytest.mark.parametrize(
    ("actions", "reached"),
    [
        (("isolate Oslo",), [1, 2]),
        (("isolate Paris",), [1, 2, 5]),
        (("isolate S1",), [1, 2, 3, 4, 5]),
        (("crash Oslo",), [1, 2, 3, 4, 5]),
        (("isolate Oslo", "partition S1 S2 | S3"), [1, 2]),
        (("isolate Oslo", "partition S1 S3"), [1, 2, 3, 4, 5]),
        (("isolate Oslo", "heal"), [1, 2, 3, 4, 5]),
    ],
)
def test_the_servers_that_a_client_in_oslo_has_a_link_to(
    actions: tuple[str, ...], reached: list[int]
) -> None:
    world = after(*actions)
    assert [server for server in world.hosts if not world.network.is_cut(-1, server)] == reached


def test_a_site_with_only_clients_can_be_isolated_and_healed() -> None:
    world = placed("cluster 3 latency=1ms\nsite A S1 S2 S3\nsite B clients\nround-trip A B 9ms")
    do(world, "isolate B", "request x=1")
    run(world, 600)
    assert not world.clients[-1].answered
    do(world, "heal")
    run(world, 900)
    assert world.clients[-1].answered


def test_an_isolation_stops_a_clients_request_on_its_way() -> None:
    world = after("request x=1 to S5 from C1", "isolate Oslo")
    assert [flight.lost_why for flight in world.flights.values()] == ["cut"]


@pytest.mark.parametrize("fault", [acts.CrashSite("Paris"), acts.IsolateSite("Paris")])
def test_on_the_whiteboard_a_move_cannot_reach_a_lost_site(fault: acts.Action) -> None:
    world = placed()
    for move in (
        acts.Whiteboard(is_on=True),
        fault,
        acts.Elect(1, receivers=(2, 3, 5)),
        acts.Elect(1, receivers=(2, 5)),
    ):
        play_move(world, move)
    assert [host.server.voted_for for host in world.hosts.values()] == [1, 1, 0, 0, 1]


def test_a_site_that_restarts_on_the_whiteboard_has_no_timers() -> None:
    assert after("whiteboard on", "crash Oslo", "restart Oslo").is_resting


def test_check_quorum_waits_for_the_farthest_site() -> None:
    assert placed(FAR_APART).settings.quorum_timeout_us > ms(900)


def test_a_long_round_trip_gets_a_warning() -> None:
    world = placed(FAR_APART)
    assert "902 ms" in timing_warning(world.settings, world.network)


def test_a_cluster_with_a_long_round_trip_never_counts_as_settled() -> None:
    assert longest_silence_us(placed(TWO_SITES).moment)
    assert longest_silence_us(placed(FAR_APART).moment) is None


@pytest.mark.long
def test_sites_too_far_apart_for_an_election_are_no_violation_of_liveness() -> None:
    world = placed(THREE_SITES.replace("0ms", "000ms"))
    heal_all(world)
    assert check_liveness(world) is None


def test_a_round_trip_can_be_varied() -> None:
    sites = sites_of(THREE_SITES).with_round_trip("Rome", "Oslo", ms(7))
    assert (sites.round_trip_us("Oslo", "Rome"), len(sites.round_trips)) == (ms(7), 3)


@pytest.mark.long
@pytest.mark.parametrize("seed", range(8))
def test_random_faults_of_sites_under_a_load_do_no_harm(seed):
    assert [*faults_of(session_with_sites(seed))] == []
