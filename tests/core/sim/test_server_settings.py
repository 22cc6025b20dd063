"""Tests of the settings that actions change while a cluster runs, for all servers or for one server."""

import pytest

from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.sim import fault_reasons as faults
from raftviz.core.sim.apply_delay import MOST_PENDING
from raftviz.core.sim.events import Applied, TimedOut, Wrote
from raftviz.core.sim.members import has_lease
from raftviz.core.sim.server_settings import differences, settings_of, timing_warning
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.server import Follower
from raftviz.system.input_errors import ScriptError
from tests.core.sim.worlds import a_world, do, events_of_kind, led_by, note_of, run, wait


def timer_us(world, server):
    return world.hosts[server].timer_us - world.hosts[server].timer_from_us


def own(world, server):
    return settings_of(world.settings, world.network, server)


def reasons(world, first=0):
    return [
        explanation.reason
        for record in world.branch.records(first)
        for explanation in record.because
    ]


def test_a_running_timer_keeps_its_end_and_the_next_one_has_the_new_timeout():
    world = led_by(1, 3)
    end_us = world.hosts[2].timer_us
    do(world, "election-timeout 100..110ms for S2")
    assert world.hosts[2].timer_us == end_us
    run(world, 100)
    assert ms(100) <= timer_us(world, 2) <= ms(110) < timer_us(world, 3)


def test_a_heartbeat_interval_for_the_leader_stays_with_that_server():
    world = led_by(1, 3)
    do(world, "heartbeat 80ms for leader")
    run(world, 100)
    assert (timer_us(world, 1), own(world, 2).heartbeat_us) == (ms(80), ms(50))


def test_a_fast_clock_shortens_the_timers_of_its_server():
    world = led_by(1, 3, election_timeout_us=(ms(300), ms(300)))
    do(world, "clock 125% for S1", "clock 200% for S2")
    run(world, 100)
    assert [timer_us(world, server) for server in (1, 2, 3)] == [ms(40), ms(150), ms(300)]


@pytest.mark.parametrize("usual_us", [(0, 0), (ms(1), ms(1))])
def test_only_the_slow_disk_is_slow(usual_us):
    world = led_by(1, 3, disk_us=usual_us)
    first = len(world.branch)
    do(world, "disk 500ms for S2", "request x=1 to S1")
    run(world, 700)
    took = {
        record.part: record.time_us - world.branch[record.cause].time_us
        for record in events_of_kind(world.branch, Wrote, first)
    }
    assert (took[2], took.get(3, 0)) == (ms(500), usual_us[0])


def test_a_setting_for_all_servers_removes_only_the_exceptions_of_this_setting():
    world = a_world(3)
    do(world, "disk 500ms for S2", "clock 120% for S2", "disk 1..2ms")
    assert [difference.setting for difference in differences(world.settings, world.network, 2)] == [
        "clock"
    ]


@pytest.mark.parametrize(
    "lines",
    [
        ("heartbeat 50ms",),
        ("apply 0ms for S2",),
        ("clock 120% for S2", "clock 120% for S2"),
        ("disk 5ms for leader",),
        ("option sessions 4 for S2",),
        ("variant-off commit_any_term for S2",),
        ("variant-on commit_any_term", "variant-on commit_any_term for S2"),
        ("finish-apply S1",),
    ],
)
def test_an_action_that_changes_nothing_says_why(lines):
    assert note_of(do(a_world(3), *lines))


def test_only_the_server_with_an_option_uses_it():
    world = a_world(3)
    do(world, "option pre_vote on for S2", "timeout S2", "timeout S3")
    assert [host.server.current_term for host in world.hosts.values()] == [0, 0, 1]


def test_only_the_server_with_a_bug_follows_its_rule():
    world = a_world(3)
    do(world, "variant-on commit_any_term for S2")
    rules = [world.cluster_of(server).rules.leader_commit_index for server in (1, 2, 3)]
    assert rules[0] is rules[2] is not rules[1]


def test_a_bug_can_be_disabled_on_one_server_and_then_on_all():
    world = a_world(3)
    do(world, "variant-on commit_any_term", "variant-off commit_any_term for S2")
    assert [len(own(world, server).variants) for server in (1, 2, 3)] == [1, 0, 1]
    do(world, "variant-off commit_any_term")
    assert world.network == world.history.start.network


def test_a_leader_derives_its_lease_from_its_own_timers():
    world = a_world(3)
    do(world, "heartbeat 10ms for S2")
    assert [world.cluster_of(server).lease_beats for server in (1, 2)] == [2, 12]


@pytest.mark.parametrize(("line", "keeps"), [("heartbeat 120ms", False), ("clock 50%", True)])
def test_a_leader_gives_up_its_lease_only_if_it_knows_of_the_change(line, keeps):
    world = led_by(1, 3, heartbeat_us=ms(10), latency_us=(ms(1), ms(1)))
    do(world, "option reads lease")
    run(world, 50)
    do(world, line)
    assert has_lease(world.hosts[1], world.cluster.options) is keeps


# Servers that never start an election


@pytest.mark.parametrize("pre_vote", ["on", "off"])
def test_a_server_without_campaign_votes_but_starts_no_election(pre_vote):
    world = a_world(2)
    do(world, f"option pre_vote {pre_vote}", "option campaign off for S2")
    record = do(world, "timeout S2")
    assert [explanation.reason for explanation in record.because] == [extensions.DOES_NOT_CAMPAIGN]
    assert not record.flights
    wait(world, "leader == S1")


def test_a_server_without_campaign_refuses_a_transfer():
    world = led_by(1, 3)
    do(world, "option campaign off for S2", "transfer S2")
    run(world, 500)
    assert extensions.DOES_NOT_CAMPAIGN in reasons(world)
    assert world.hosts[2].server.current_term == 1


def test_a_candidate_without_campaign_gives_up_at_its_next_timeout():
    world = a_world(3)
    do(world, "partition S2", "timeout S2", "option campaign off for S2", "timeout S2")
    assert isinstance(world.hosts[2].server.role, Follower)


# Slow state machines


def committed_slowly(*lines):
    world = led_by(1, 3)
    do(world, "apply 200ms for S1", *lines, "request x=1 to S1 from C1")
    wait(world, "S1.commit_index == 2")
    return world


def test_a_slow_leader_responds_when_it_applies_the_entry():
    world = committed_slowly()
    committed_us = world.time_us
    wait(world, "S1.last_applied == 2")
    record = world.branch[len(world.branch) - 1]
    assert (record.event, record.time_us) == (Applied(1), committed_us + ms(200))
    assert [flight.target for flight in record.flights] == [-1]
    assert world.clients[-1].answered == 0


@pytest.mark.parametrize("reads", ["index", "lease"])
def test_a_read_waits_for_the_slow_state_machine(reads):
    world = committed_slowly(f"option reads {reads}")
    do(world, "request get x to S1 from C2")
    run(world, 190)
    assert world.clients[-2].answered == 0
    run(world, 50)
    assert world.clients[-2].last_result == "1"


@pytest.mark.parametrize(
    "lines", [("apply 0ms",), ("fail-apply S1",), ("pause S1", "resume S1"), ("finish-apply S1",)]
)
def test_waiting_entries_are_applied_after_other_actions(lines):
    world = committed_slowly()
    do(world, lines[0])
    run(world, 250)
    if lines[1:]:
        do(world, *lines[1:])
    wait(world, "S1.last_applied >= 2", 250)


def test_a_long_delay_keeps_the_number_of_waiting_commits_small():
    world = led_by(1, 3, latency_us=(ms(1), ms(1)))
    do(world, "apply 60s for S2", "requests every 10ms")
    run(world, 1500)
    assert len(world.hosts[2].applies) == MOST_PENDING


def test_a_branch_in_the_past_continues_with_the_same_events():
    world = committed_slowly("clock 120% for S3", "disk 30ms for S2")
    count = len(world.branch)
    run(world, 600)
    twin = World.at(world.history, count=count)
    twin.run_until(world.time_us)
    assert list(twin.branch.records(count)) == list(world.branch.records(count))


# Warnings and errors


@pytest.mark.parametrize(
    ("line", "server"),
    [("heartbeat 400ms", 0), ("clock 400% for S2", 2), ("disk 500ms for S2", 2), ("disk 90ms", 0)],
)
def test_settings_that_break_the_timing_requirement_are_explained(line, server):
    world = a_world(3)
    assert not timing_warning(world.settings, world.network, server)
    assert faults.BAD_TIMING in [explanation.reason for explanation in do(world, line).because]


def test_followers_time_out_if_the_heartbeat_is_longer_than_the_election_timeout():
    world = led_by(1, 3)
    first = len(world.branch)
    do(world, "heartbeat 400ms")
    run(world, 400)
    assert {record.part for record in events_of_kind(world.branch, TimedOut, first)} - {1}


@pytest.mark.parametrize(
    ("line", "wrong"),
    [
        ("election-timeout 0..100ms", "0..100ms"),
        ("election-timeout 200..100ms", "200..100ms"),
        ("election-timeout 9999999s", "9999999s"),
        ("heartbeat 0ms", "0ms"),
        ("heartbeat 1us", "1us"),
        ("heartbeat 10..20ms", "10ms"),
        ("disk -5ms", "-5ms"),
        ("apply -1s for S2", "-1s"),
        ("clock 0%", "0%"),
        ("clock -20%", "-20%"),
        ("clock 120", "120"),
        ("clock 100000%", "100000%"),
        ("disk 5ms for S9", "S9"),
        ("variant-on commit_any_term for S4", "S4"),
    ],
)
def test_the_error_names_the_wrong_value(line, wrong):
    with pytest.raises(ScriptError) as caught:
        act_from_text(line, 3)
    assert wrong in caught.value.message
