"""A student's functions for terms, the election timer and a follower's indexes decide what servers do."""

from collections.abc import Callable, Mapping
from typing import Any

import pytest

from raftviz.core.sim.host import Status
from raftviz.core.sim.message_rules import MESSAGE_RULES, indexes_after_success_reply
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World, new_history
from raftviz.raft.cluster import Options
from tests.core.sim.worlds import do, run, wait


def led_by_s1(own: Mapping[str, Callable[..., Any]], options: Options | None = None) -> World:
    history = new_history(Settings(3, seed=1, options=options or Options(), disk_us=(ms(2), ms(2))))
    history.own_rules = own
    world = World.at(history)
    do(world, "timeout S1")
    wait(world, "leader == S1 and S2.commit_index > 0 and S3.commit_index > 0")
    return world


@pytest.mark.parametrize(
    "options", [Options(), Options(pipeline=4, max_entries=1), Options(pre_vote=True)]
)
def test_the_correct_functions_leave_every_event_as_it_is(options: Options) -> None:
    worlds = led_by_s1({}, options), led_by_s1(MESSAGE_RULES, options)
    for world in worlds:
        do(world, "duplication 30%", "reordering 30%", "requests every 20ms", "partition S1")
        run(world, 700)
        do(world, "heal")
        run(world, 500)
    assert [*worlds[0].branch.records()] == [*worlds[1].branch.records()]


def test_a_late_response_comes_with_the_request_that_it_answers() -> None:
    calls = []

    def noted(*arguments: int) -> tuple[int, int]:
        calls.append(arguments)
        return indexes_after_success_reply(*arguments)

    world = led_by_s1({"indexes_after_success_reply": noted})
    do(world, "crash S3", "request x=1 to S1")
    wait(world, "S2.last_log_index == 2")
    do(world, "finish-write S2", "hold AppendEntriesResponse S2 -> S1", "request x=2 to S1")
    run(world, 300)
    calls.clear()
    do(world, "deliver AppendEntriesResponse S2 -> S1")
    assert calls == [(3, 4, 3, 1, 1)]


def test_a_follower_that_ignores_heartbeats_starts_an_election() -> None:
    world = led_by_s1({"restarts_election_timer": lambda *_: False})
    run(world, 400)
    assert world.hosts[2].server.current_term > 1


def test_a_leader_that_ignores_higher_terms_stays_in_its_term() -> None:
    def ignored_by_leaders(term: int, vote: int, role: str, *message: Any) -> Any:
        if role == "leader":
            return term, vote, role
        return MESSAGE_RULES["state_after_seeing_term"](term, vote, role, *message)

    world = led_by_s1({"state_after_seeing_term": ignored_by_leaders})
    do(world, "timeout S2")
    run(world, 200)
    assert [host.server.current_term for host in world.hosts.values()] == [1, 2, 2]


def test_a_server_stops_if_it_gets_an_impossible_role() -> None:
    history = new_history(Settings(3, seed=1))
    history.own_rules = {"state_after_seeing_term": lambda *_: (1, 0, "king")}
    world = World.at(history)
    do(world, "timeout S1")
    run(world, 50)
    assert world.hosts[2].status is Status.CRASHED
