"""Tests of the open session: steps, seeking, actions, branches and playback."""

from fractions import Fraction

import attrs
import pytest

from raftviz.core.properties.checker import Checker
from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.branch_simulator import MAX_EVENTS_A_TICK
from raftviz.core.session.event_search import ImportantEventSearch
from raftviz.core.session.notability import is_notable
from raftviz.core.session.playback import LONGEST_TICK_S, SPEEDS, Playback, speed_text
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.action import ActionError
from raftviz.core.sim.events import ActionPerformed, TimedOut
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World, new_history
from raftviz.files.scenario_files import read_scenario
from raftviz.raft.cluster import Cluster
from raftviz.raft.reasons import WIN_ELECTION
from raftviz.raft.rules import RULES
from raftviz.system.input_errors import ScriptError


def a_session(servers: int = 5, seed: int = 1) -> Session:
    return Session.of_settings(Settings(servers=servers, seed=seed))


def do(session: Session, *lines: str) -> Record:
    """Perform actions at the displayed time, and return the record of the last action."""
    servers = session.history.settings.servers
    records = [session.dispatch(act_from_text(line, servers)) for line in lines]
    assert records[-1] is not None
    return records[-1]


def play(session: Session, milliseconds: float, tick_ms: float = 20) -> None:
    """Play the session at normal speed."""
    session.playback.playing = True
    session.playback.speed = Fraction(1)
    for _ in range(round(milliseconds / tick_ms)):
        session.tick(tick_ms / 1000)
    session.playback.playing = False


def simulated(milliseconds: float = 1_000) -> Session:
    """Return a session that shows its end after some time of playback."""
    session = a_session()
    play(session, milliseconds)
    return session


# Stepping


def test_a_new_session_shows_time_0() -> None:
    session = a_session()
    assert (session.count, session.time_us) == (0, 0)
    assert session.moment.last is None


def test_a_step_at_the_end_simulates_the_next_event() -> None:
    session = a_session()
    session.step()
    assert session.count == len(session.branch) == 1
    assert session.time_us == session.branch[0].time_us


def test_a_step_in_the_past_simulates_no_new_event() -> None:
    session = simulated()
    count = len(session.branch)
    session.seek(0)
    session.step()
    assert (session.count, len(session.branch)) == (1, count)


def test_a_step_back_shows_the_state_before_the_last_event() -> None:
    session = a_session()
    for _ in range(20):
        session.step()
    states = session.history.state_at(session.branch, 19)
    session.step_back()
    assert session.count == 19
    assert session.moment.state == states


def test_a_step_back_at_the_start_changes_nothing() -> None:
    session = a_session()
    session.step_back()
    assert (session.count, session.time_us) == (0, 0)


def test_events_at_the_same_time_are_separate_steps() -> None:
    session = a_session()
    for _ in range(5):
        do(session, "heal")
    assert session.count == 5
    session.step_back()
    session.step_back()
    assert (session.count, session.time_us) == (3, 0)
    session.step()
    assert session.count == 4


def test_a_step_changes_nothing_if_all_servers_have_crashed() -> None:
    session = a_session(2)
    do(session, "crash S1", "crash S2")
    play(session, 1_000)
    before = (session.count, session.time_us)
    session.step()
    assert (session.count, session.time_us) == before


def test_the_search_for_notable_events_ends_if_all_servers_have_crashed() -> None:
    session = a_session(2)
    do(session, "crash S1", "crash S2")
    play(session, 1_000)
    before = (session.count, session.time_us)
    assert not session.step_to(is_notable)
    assert (session.count, session.time_us) == before


# Notable steps


def test_the_next_notable_event_of_a_new_cluster_is_an_election_timeout() -> None:
    session = a_session()
    assert session.step_to(is_notable)
    assert session.moment.last is not None
    assert isinstance(session.moment.last.event, TimedOut)


def test_a_search_finds_the_event_in_which_a_server_becomes_leader() -> None:
    session = a_session()

    def elects(record: Record) -> bool:
        return any(because.reason is WIN_ELECTION for because in record.because)

    assert session.step_to(elects)
    assert session.moment.last is not None
    assert elects(session.moment.last)


def test_a_search_in_the_past_simulates_no_new_events() -> None:
    session = simulated()
    count = len(session.branch)
    session.seek(0)
    assert session.step_to(is_notable)
    assert session.count < len(session.branch) == count


def go_back(session: Session) -> None:
    for _ in ImportantEventSearch(session, back=True).working():
        pass


def test_a_backward_search_finds_the_previous_notable_event() -> None:
    session = simulated()
    session.seek(0)
    stops = []
    for _ in range(5):
        session.step_to(is_notable)
        session.show_event(session.count - 1)
        stops.append(session.count)
    found = []
    for _ in range(4):
        go_back(session)
        found.append(session.count)
    assert found == stops[-2::-1]


def test_a_backward_search_from_the_first_notable_event_goes_to_the_start() -> None:
    session = a_session()
    session.step_to(is_notable)
    go_back(session)
    assert session.count == 0


def test_a_search_without_a_result_stops_after_a_limited_number_of_events() -> None:
    session = a_session()
    assert not session.step_to(lambda record: False)
    assert session.count == len(session.branch) == MAX_EVENTS_A_TICK


def test_actions_are_notable_but_heartbeats_are_not() -> None:
    session = simulated(2_000)
    assert is_notable(do(session, "heal"))
    play(session, 200)
    assert not all(is_notable(record) for record in session.branch.records())


# Seeking


def test_seeking_a_time_shows_all_events_until_this_time() -> None:
    session = simulated()
    session.seek(ms(400))
    assert session.time_us == ms(400)
    assert session.count == session.branch.count_at(ms(400))


def test_seeking_beyond_the_end_stops_at_the_end() -> None:
    session = simulated()
    session.seek(10**12)
    assert session.at_end
    assert session.time_us <= ms(1_000)


def test_seeking_before_the_start_stops_at_the_start() -> None:
    session = simulated()
    session.seek(-5)
    assert (session.count, session.time_us) == (0, 0)


def test_seeking_an_event_shows_the_state_after_this_event() -> None:
    session = simulated()
    session.seek_event(10)
    assert session.moment.last is session.branch[10]


def test_the_session_can_go_to_its_start_and_its_end() -> None:
    session = simulated()
    session.go_to_start()
    assert session.count == 0
    session.go_to_end()
    assert session.at_end


# Actions


def test_an_action_at_the_end_continues_the_branch() -> None:
    session = simulated()
    branch, count = session.branch, len(session.branch)
    do(session, "crash leader")
    assert session.branch is branch
    assert session.count == count + 1
    assert len(session.history.branches) == 1


def test_an_action_happens_at_the_displayed_time() -> None:
    session = simulated()
    time_us = session.time_us
    assert do(session, "crash leader").time_us == time_us == session.time_us


def test_an_action_can_happen_between_two_events_at_the_same_time() -> None:
    session = Session.of_settings(Settings(servers=3, latency_us=(ms(10), ms(10)), disk_us=(0, 0)))
    do(session, "timeout S1")
    session.step()  # the first of two requests arrives; the second is due at the same time
    count = session.count
    do(session, "drop RequestVote S1 -> S3")
    assert session.count == count + 2  # only the action and the loss


def test_an_action_in_the_past_creates_a_branch_and_shows_it() -> None:
    session = simulated()
    root = session.branch
    session.seek(ms(500))
    count = session.count
    do(session, "crash leader")
    assert session.branch.parent is root
    assert session.branch.fork == count
    assert session.branch.forked_us == ms(500)
    assert session.at_end


def test_an_action_in_the_past_does_not_change_the_old_branch() -> None:
    session = simulated()
    root, records = session.branch, list(session.branch.records())
    session.seek(ms(500))
    do(session, "crash leader")
    play(session, 1_000)
    assert list(root.records()) == records


def test_an_action_in_the_past_of_a_branch_creates_a_child_branch() -> None:
    session = simulated()
    session.seek(ms(500))
    do(session, "crash S1", "crash S2")
    assert len(session.history.branches) == 2
    play(session, 300)
    session.seek(ms(600))
    do(session, "crash S3")
    assert len(session.history.branches) == 3
    assert session.branch.parent is session.history.branches[1]


def test_an_action_can_happen_before_the_start_of_the_displayed_branch() -> None:
    """No event happened between the two times, so both have the same number of events."""
    session = a_session()
    session.step()
    session.seek(session.time_us / 2)
    do(session, "crash S1")
    session.seek(0)
    assert do(session, "crash S2").time_us == session.time_us == 0


def test_after_an_action_that_drops_a_message_the_session_shows_the_loss() -> None:
    session = simulated()
    while not session.moment.state.flights:
        session.step()
    do(session, "drop message * -> *")
    assert session.at_end
    assert session.moment.last is session.branch[len(session.branch) - 1]


def test_an_action_before_the_start_of_an_empty_branch_happens_at_the_displayed_time() -> None:
    session = a_session()
    session.step()
    half_us = session.time_us // 2
    session.seek(half_us)
    empty = session.open_branch()
    session.seek(0)
    record = do(session, "crash S1")
    assert record.time_us == 0
    assert session.branch is not empty
    session.switch_to_branch(empty)
    session.go_to_end()
    assert do(session, "crash S2").time_us == half_us
    assert session.branch is empty


def test_an_action_on_an_unknown_server_is_an_error_and_creates_no_branch() -> None:
    session = simulated()
    session.seek(ms(500))
    with pytest.raises(ActionError, match="there's no S9"):
        session.dispatch(act_from_text("crash S9", 9))
    assert len(session.history.branches) == 1
    assert session.branch is session.history.root


def test_an_action_in_the_past_continues_the_branch_if_no_event_follows() -> None:
    """No event happened after the displayed time, so the action changes no recorded event."""
    session = a_session(2)
    do(session, "crash S1", "crash S2")
    play(session, 1_000)
    session.seek(ms(300))
    record = do(session, "restart S1")
    assert record.time_us == ms(300)
    assert len(session.history.branches) == 1
    play(session, 600)
    assert session.branch[session.count - 1].time_us > ms(300)


# Branches


def test_switching_to_another_branch_keeps_the_displayed_time() -> None:
    session = simulated()
    session.seek(ms(500))
    do(session, "crash leader")
    other = session.branch
    play(session, 300)
    session.switch_to_branch(session.history.root)
    assert session.branch is session.history.root
    assert session.time_us == ms(800)
    session.switch_to_branch(other)
    assert session.time_us == ms(800)


def test_switching_to_a_shorter_branch_shows_its_end() -> None:
    session = simulated()
    session.seek(ms(500))
    do(session, "crash S1")
    other = session.branch
    session.switch_to_branch(session.history.root)
    session.go_to_end()
    session.switch_to_branch(other)
    assert session.time_us == ms(500)
    assert session.at_end


def test_the_user_can_play_two_branches_alternately() -> None:
    session = simulated()
    session.seek(ms(500))
    do(session, "crash S1")
    other = session.branch
    for _ in range(3):
        for branch in (session.history.root, other):
            session.switch_to_branch(branch)
            session.go_to_end()
            play(session, 400)
            assert session.branch is branch
    assert [record.time_us for record in other.records()] == sorted(
        record.time_us for record in other.records()
    )


# Playback


def test_the_time_does_not_change_while_the_session_is_paused() -> None:
    session = a_session()
    assert not session.tick(0.1)
    assert session.time_us == 0


@pytest.mark.parametrize("tick_ms", [1, 7, 16, 200])
def test_the_frame_rate_does_not_change_the_events(tick_ms: float) -> None:
    session, reference = a_session(), a_session()
    play(session, 2_800, tick_ms)
    play(reference, 2_800, 20)
    shorter = min(len(session.branch), len(reference.branch))
    assert shorter > 200
    assert list(session.branch.records(0, shorter)) == list(reference.branch.records(0, shorter))


def test_the_frame_rate_does_not_change_the_displayed_time() -> None:
    fine, coarse = a_session(), a_session()
    play(fine, 2_800, 1)
    play(coarse, 2_800, 200)
    assert fine.time_us == pytest.approx(coarse.time_us, abs=1)
    assert fine.count == coarse.count


def test_playback_in_the_past_simulates_no_new_events() -> None:
    session = simulated()
    count = len(session.branch)
    session.seek(0)
    play(session, 500)
    assert len(session.branch) == count
    assert session.count == session.branch.count_at(ms(500))


def test_playback_continues_the_simulation_at_the_end() -> None:
    session = simulated()
    count = len(session.branch)
    session.seek(ms(900))
    play(session, 1_000)
    assert len(session.branch) > count
    assert session.time_us == ms(1_900)


def test_after_a_long_delay_between_two_frames_playback_advances_only_a_little() -> None:
    session = a_session()
    session.playback.playing = True
    session.playback.speed = Fraction(1)
    session.tick(60.0)
    assert session.time_us == round(LONGEST_TICK_S * 1_000_000)


@pytest.mark.slow
def test_each_frame_simulates_a_limited_number_of_events_at_the_highest_speed() -> None:
    session = Session.of_settings(Settings(servers=9, latency_us=(0, 0), disk_us=(0, 0)))
    session.playback.playing = True
    session.playback.speed = SPEEDS[-1]
    for _ in range(10):
        count = len(session.branch)
        session.tick(1.0)
        assert len(session.branch) - count <= MAX_EVENTS_A_TICK
        assert session.count == len(session.branch)
    assert session.time_us < 10 * 25_000_000


def test_playback_stops_at_the_event_that_violates_a_property() -> None:
    history = new_history(Settings(servers=5))
    checker = Checker(history)
    session = Session(history, checker)
    rules = attrs.evolve(RULES, may_vote=lambda voted_for, candidate_id: True)
    broken = World.at(history, cluster=Cluster.of_size(5, rules=rules))
    session.use_world(broken)
    do(session, "timeout S1", "timeout S2")
    play(session, 1_000)
    (violation,) = session.violations
    assert session.count == violation.event + 1
    assert session.time_us == violation.time_us


def test_the_user_can_continue_playback_after_a_violation() -> None:
    history = new_history(Settings(servers=5))
    session = Session(history, Checker(history))
    rules = attrs.evolve(RULES, may_vote=lambda voted_for, candidate_id: True)
    session.use_world(World.at(history, cluster=Cluster.of_size(5, rules=rules)))
    do(session, "timeout S1", "timeout S2")
    play(session, 1_000)
    stopped = session.time_us
    play(session, 20)
    assert session.time_us > stopped


def test_the_session_shows_no_violation_before_it_happens() -> None:
    history = new_history(Settings(servers=5))
    session = Session(history, Checker(history))
    rules = attrs.evolve(RULES, may_vote=lambda voted_for, candidate_id: True)
    session.use_world(World.at(history, cluster=Cluster.of_size(5, rules=rules)))
    do(session, "timeout S1", "timeout S2")
    play(session, 1_000)
    session.step_back()
    assert session.violations == []


# Scenarios


def test_a_scenario_is_simulated_to_its_end_and_shown_from_its_start() -> None:
    session = Session.of_scenario(read_scenario("leader-crashes"))
    assert session.title == "The leader crashes"
    assert session.count == 0
    assert len(session.branch) > 100
    assert session.violations == []


def test_an_action_at_the_end_of_a_scenario_creates_no_branch() -> None:
    session = Session.of_scenario(read_scenario("leader-crashes"))
    session.go_to_end()
    do(session, "crash leader")
    assert len(session.history.branches) == 1


def test_an_impossible_action_in_a_scenario_is_reported_with_its_line() -> None:
    scenario = parse_scenario("raft 1\ncluster 3\nrun 2s\nat 1s crash S1\n")
    with pytest.raises(ScriptError, match="line 4"):
        Session.of_scenario(scenario)


# Speeds


def test_the_playback_speed_ranges_from_one_thousandth_to_100() -> None:
    assert SPEEDS[0] == Fraction(1, 1000)
    assert SPEEDS[-1] == 100
    assert list(SPEEDS) == sorted(SPEEDS)


def test_the_playback_speed_stops_at_the_lowest_and_highest_speed() -> None:
    playback = Playback()
    playback.change_speed(-100)
    assert playback.speed == SPEEDS[0]
    playback.change_speed(100)
    assert playback.speed == SPEEDS[-1]
    playback.change_speed(-1)
    assert playback.speed == SPEEDS[-2]


def test_at_speed_one_hundredth_one_second_shows_10_ms() -> None:
    playback = Playback(playing=True, speed=Fraction(1, 100))
    assert playback.elapsed_us(0.1) == pytest.approx(1_000)


@pytest.mark.parametrize(
    ("speed", "text"), [(Fraction(1, 50), "1/50×"), (Fraction(1), "1×"), (Fraction(20), "20×")]
)
def test_a_speed_is_shown_as_a_fraction_or_a_number(speed: Fraction, text: str) -> None:
    assert speed_text(speed) == text


def test_a_server_is_shown_as_running_before_its_crash() -> None:
    """The session shows the state at the displayed time, not at the end of the branch."""
    session = simulated()
    before = session.time_us
    record = do(session, "crash S1")
    assert isinstance(record.event, ActionPerformed)
    play(session, 200)
    session.seek(before - 1)
    host = session.moment.state.hosts[1]
    assert isinstance(host, Host)
    assert host.is_up
