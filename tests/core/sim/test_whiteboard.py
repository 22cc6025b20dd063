"""Moves on the whiteboard, and the switch."""

import pytest

import raftviz
from raftviz.core.scenario.fingerprint import trace_hash
from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.action import ActionError
from raftviz.core.sim.decisions.open_decisions import open_decisions
from raftviz.core.sim.events import Delivered, Lost
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import NEVER, ms
from raftviz.core.sim.world import World
from raftviz.system.generators import result_of
from raftviz.tools.consequences.consequence import find_consequence
from tests.core.sim.move_campaign import any_move, faults_of, random_session, reopened
from tests.core.sim.whiteboards import COMMITTED, FIGURE_8_D, WRITTEN, board, logs, play, server

IN_FLIGHT = "5\ntimeout S1\nrun 5ms"


def test_nothing_happens_between_two_moves():
    assert board(WRITTEN).next_us == NEVER


def test_a_new_whiteboard_has_no_no_ops():
    assert logs(play(Session.of_whiteboard(), "elect S1 with S2 S3")) == "- - - - -"


def test_a_vote_request_reaches_only_the_named_servers():
    session = board("elect S1 with S2; reach S1 -> S4")
    assert [server(session, number).voted_for for number in range(1, 6)] == [1, 1, 0, 1, 0]


@pytest.mark.parametrize(
    ("moves", "expected"),
    [
        (WRITTEN, "1 - - - -"),
        (f"{WRITTEN}; request x=B; copy leader->S2, S3; copy S1 -> S4 up to 1", "11 11 11 1 -"),
        (f"{WRITTEN}; request x=B; copy S1 -> S4 up to 1; copy S1 -> S4", "11 - - 11 -"),
        (f"{WRITTEN}; copy S1 -> S2 but hold request", "1 - - - -"),
        (
            f"{WRITTEN}; copy S1 -> S2 but hold request; crash S1; release message S1 -> S2",
            "1 1 - - -",
        ),
        (f"{WRITTEN}; copy S1 -> S2 but hold write; crash S2", "1 - - - -"),
        (f"{WRITTEN}; copy S1 -> S2 but hold write; finish-write S2; crash S2", "1 1 - - -"),
        (f"{COMMITTED}; crash S2; wipe S2; restart S2; copy S1 -> S2", "1 1 1 - -"),
        (f"{WRITTEN}; elect S3 with S4 S5; copy S1 -> S3 S2", "1 1 - - -"),
        (FIGURE_8_D, "1 2 1 - 2"),
    ],
)
@pytest.mark.parametrize("options", ["", "pipeline=3 max_entries=1", "batch=4 loss=90% disk=90ms"])
def test_moves_lead_to_these_logs(moves, expected, options):
    assert logs(board(moves, f"5 {options}")) == expected


@pytest.mark.parametrize(
    ("mishap", "index"), [("", 1), ("but lose response", 0), ("but hold response", 0)]
)
def test_a_leader_counts_only_the_responses_that_arrive(mishap, index):
    assert server(board(f"{COMMITTED} {mishap}"), 1).commit_index == index


def test_requests_outside_a_move_are_not_recorded_as_lost():
    assert not any(isinstance(record.event, Lost) for record in board(COMMITTED).branch.records())


def test_messages_travel_one_after_another():
    events = (record.event for record in board(COMMITTED).branch.records())
    flights = [event.flight for event in events if isinstance(event, Delivered)]
    times = [time_us for flight in flights for time_us in (flight.time_of(0), flight.arrives_us)]
    assert times == sorted(times)


def test_a_leader_stores_more_commands_than_there_are_named_clients():
    assert server(board(WRITTEN + "; request x=B" * 22), 1).log.last_index == 23


@pytest.mark.parametrize(
    ("move", "cause"),
    [
        ("elect S1", "S1 is a leader"),
        ("elect S2 with S2", "doesn't send requests to itself"),
        ("reach S2 -> S3", "S2 isn't a candidate"),
        ("copy S2 -> S3", "S2 isn't a leader"),
        ("copy S1 -> S2 S5", "S5 has crashed"),
        ("copy S1 -> S4", "the link from S1 to S4 is cut"),
        ("request x=B to S2", "only leaders accept commands"),
        ("option pre_vote on", "PreVote depends on time"),
        ("whiteboard on", "already on"),
    ],
)
def test_an_impossible_move_names_its_cause_and_changes_nothing(move, cause):
    session = board(f"{WRITTEN}; crash S5; cut S1 -> S4")
    before = trace_hash(session.history)
    with pytest.raises(ActionError, match=cause):
        play(session, move)
    assert trace_hash(session.history) == before


def test_a_disk_that_needs_no_time_cannot_hold_a_write():
    session = board(f"{WRITTEN}; copy S1 -> S2 but hold write", "5 disk=0")
    assert "no write to hold" in session.moment.last.event.note


@pytest.mark.long
@pytest.mark.parametrize("ending", ["raft", "jsonl", "html"])
def test_a_saved_whiteboard_has_the_same_events(tmp_path, ending):
    simulation = raftviz.Simulation(servers=5)
    simulation.do(
        f"whiteboard on; {COMMITTED} but hold response; copy S1 -> S4 but hold write".replace(
            "; ", "\n"
        )
    )
    simulation.save(tmp_path / f"moves.{ending}")
    assert raftviz.open(tmp_path / f"moves.{ending}").events[:] == simulation.events[:]


def test_a_move_needs_the_whiteboard():
    with pytest.raises(ActionError, match="whiteboard on"):
        play(Session.of_settings(Settings()), "elect S1")


@pytest.mark.parametrize(
    ("option", "name"),
    [("pre_vote=on", "PreVote"), ("check_quorum=on", "CheckQuorum"), ("reads=lease", "lease")],
)
def test_the_switch_names_an_option_that_needs_the_clock(option, name):
    with pytest.raises(ActionError, match=name):
        board(cluster=f"5 {option}")


def test_messages_in_flight_wait_on_the_whiteboard():
    flights = board(cluster=IN_FLIGHT).moment.state.flights.values()
    assert [flight.due_us for flight in flights] == [NEVER] * 4


def test_waiting_messages_continue_with_the_clock():
    session = board("whiteboard off", IN_FLIGHT)
    session.advance_to(session.time_us + ms(40))
    assert server(session, 1).leader_id == 1


def test_a_branch_right_after_the_switch_has_all_timers():
    session = board("whiteboard off")
    session.seek_event(next(session.branch.act_numbers(0, session.count)))
    play(session, "pause S1")
    assert all(host.timer_us < NEVER for host in session.moment.state.hosts.values())


def crashed_in_a_move():
    session = board(COMMITTED)
    session.seek_event(next(session.branch.act_numbers(0, session.count)))
    session.step_message()
    return play(session, "crash S2")


def test_a_move_continues_after_a_crash_before_a_disk_write():
    assert logs(crashed_in_a_move()) == "1 - 1 - -"


def test_an_action_in_the_middle_of_a_move_opens_again_identically():
    session = crashed_in_a_move()
    assert trace_hash(reopened(session).history) == trace_hash(session.history)


def test_one_undo_takes_back_a_whole_move():
    session, edits = board(WRITTEN), []
    session.on_edit = edits.append
    play(session, "copy S1 -> S2 S3")
    edits.pop().undo()
    assert (logs(session), edits) == ("1 - - - -", [])


def test_the_checks_find_a_bug_on_the_whiteboard():
    session = board(FIGURE_8_D, "5\nvariant commit_any_term")
    assert "leader_completeness" in {violation.property.name for violation in session.violations}


def test_the_search_for_the_harm_of_a_wrong_vote_makes_moves():
    session = board(
        "elect S1 with S2; request x=A; copy S1 -> S2; elect S3; elect S3 with S2 but hold request",
        "3",
    )
    world = World.at(session.history)
    decision = open_decisions(world, *world.flights.values())["vote"]
    found = result_of(find_consequence(session.checker, session.cursor, decision, 1))
    assert isinstance(found.yours.scenes[-1].act, acts.Copy)


def test_a_program_makes_moves():
    simulation = raftviz.Simulation(servers=5)
    simulation.do(f"whiteboard on; {COMMITTED}".replace("; ", "\n"))
    assert len(simulation.responses) == 1


def test_the_futures_of_a_whiteboard_let_the_clock_run():
    simulation = raftviz.Simulation(servers=3)
    simulation.do("whiteboard on")
    assert "S1" in str(simulation.futures(runs=20)["leaders"])


@pytest.mark.long
@pytest.mark.parametrize("seed", range(14))
def test_random_moves_violate_nothing_open_again_and_leave_a_working_cluster(seed):
    assert not [*faults_of(random_session(seed))]


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
def test_random_moves_of_clients_and_members_violate_nothing(seed):
    assert not [*faults_of(random_session(seed, 60, choose=any_move))]
