"""Steps stop at significant events, and Raft goes on by itself until nothing more would happen."""

import pytest

from raftviz.core.changes.detection import shown_state
from raftviz.core.explain.events.outcomes import event_headline
from raftviz.core.session import going_on
from raftviz.core.session.going_on import go_on, standstill
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.waves import ends_wave
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.events import Delivered, TimedOut
from raftviz.core.sim.units import ms
from tests.core.session.stepped_runs import led
from tests.core.sim.whiteboards import COMMITTED, WRITTEN, board, logs, play

SCRIPTS = [
    ("crash S1", ""),
    ("crash S1", "pre_vote=on"),
    ("crash S2; request x=1 to S3", ""),
    ("request get x to S1", "reads=index"),
    ("partition S1 S2; request x=1 to S1 wait", ""),
]


def stops(session):
    """Go on to the end, and return the moments of all stops, including the present one."""
    moments = [session.moment]
    while go_on(session):
        moments.append(session.moment)
        assert len(moments) < 100
    return moments


@pytest.mark.long
@pytest.mark.parametrize("before", ["", "request x=1 to S1"])
def test_an_uncontested_election_takes_at_most_eight_steps(before):
    uncontested = []
    for seed in range(50):
        session = led(before, seed=seed)
        session.advance_to(session.time_us + ms(15 + seed))
        first, steps = play(session, "crash S1").count, 0
        while not leader_of(session.moment.state.hosts) and steps < 50:
            session.step_whole()
            steps += 1
        if sum(isinstance(record.event, TimedOut) for record in session.branch.records(first)) == 1:
            uncontested.append(steps)
    assert len(uncontested) > 25
    assert max(uncontested) <= 8


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize("script", SCRIPTS)
class TestStops:
    def test_each_message_that_changes_a_server_is_in_flight_at_a_stop(self, script, seed):
        session = led(*script, seed)
        moments = stops(session)
        seen = {flight for moment in moments for flight in moment.state.flights}
        for record in session.branch.records(moments[0].count):
            if isinstance(record.event, Delivered) and record.event.flight.id not in seen:
                assert shown_state(record.before.server) == shown_state(record.after.server)

    def test_steps_back_visit_the_same_stops(self, script, seed):
        session = led(*script, seed)
        for moment in reversed(stops(session)):
            assert session.count == moment.count
            session.step_whole(back=True)

    def test_the_sentences_keep_the_order_of_the_events(self, script, seed):
        session, told = led(*script, seed), []
        while go_on(session):
            told.append(session.told_moment.count)
        assert told == sorted({*told})


def test_the_steps_of_a_played_run_can_be_listed():
    session = led("crash S1")
    counts = [moment.count for moment in stops(session)]
    played = range(counts[0], session.count + 1)
    assert [count for count in played if ends_wave(moment_after(session.moment, count))] == counts


@pytest.mark.parametrize("options", ["", "check_quorum=on reads=lease"])
def test_a_step_leaves_a_quiet_cluster_as_it_is(options):
    session = led(options=options)
    before = session.cursor
    session.step_whole()
    assert (session.cursor, session.at_end) == (before, True)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("actions", "sentence"),
    [
        ("crash S2; request x=1", going_on.QUIET),
        ("pause S2; request x=1", going_on.QUIET),
        ("cut S2 -> S1; request x=1", going_on.QUIET),
        ("crash S1; crash S2; crash S3", going_on.ELECTIONS_REPEAT),
        ("partition S2", going_on.ELECTIONS_REPEAT),
        ("crash S2; crash S3; crash S4; request x=1 to S1", going_on.REQUESTS_REPEAT),
    ],
)
def test_a_run_with_a_lasting_fault_ends(actions, sentence):
    session = led(actions)
    assert len(stops(session)) > 1
    assert standstill(session) == sentence


def test_a_stop_at_heartbeats_names_the_commit_that_they_carry():
    moments = stops(led("request x=1 to S1"))
    (sent,) = (moment for moment in moments if isinstance(moment.last.event, TimedOut))
    assert 2 in event_headline(sent).phrase.entries


def test_repeated_registrations_are_no_progress():
    session = led("crash S2; crash S3; crash S4; request x=1 to S1", "sessions=2")
    stops(session)
    assert standstill(session) == going_on.REQUESTS_REPEAT


def test_a_step_does_not_tell_a_copy_from_before_the_crash():
    session = led("request x=1 to S1")
    session.step_to(lambda record: record.part > 1 and record.after.disk.writes)
    crash = play(session, "crash S1").count
    session.step_whole()
    assert session.told_moment.count > crash


def test_a_split_vote_is_no_end():
    session = led("crash S1; timeout S2; timeout S3; timeout S4; timeout S5")
    assert leader_of(stops(session)[-1].state.hosts)


@pytest.mark.parametrize(
    ("moves", "expected", "sentence"),
    [
        (WRITTEN, "1 1 1 1 1", going_on.QUIET),
        (f"{WRITTEN}; copy S1 -> S2 but hold write", "1 1 1 1 1", going_on.QUIET),
        (f"{WRITTEN}; crash S1", "1 2 2 2 2", going_on.QUIET),
        (f"{WRITTEN} wait; crash S1", "1 - - - -", going_on.QUIET),
        (f"{WRITTEN} wait; partition S1 S2", "1 1 - - -", going_on.QUIET),
        (f"{WRITTEN} wait; copy S1 -> S2 but hold request; crash S1", "1 1 1 1 1", going_on.QUIET),
        (f"{COMMITTED}; crash S1; elect S5", "1 1 1 1 1", going_on.QUIET),
        (f"{COMMITTED}; crash S1; crash S2; crash S3", "1 1 1 - -", going_on.ELECTIONS_REPEAT),
    ],
)
def test_raft_makes_its_own_moves_on_the_whiteboard(moves, expected, sentence):
    session = board(moves)
    stops(session)
    assert (logs(session), standstill(session)) == (expected, sentence)


def test_going_on_after_a_step_back_repeats_the_move():
    session = board(COMMITTED)
    end = session.branch, session.count
    session.step_whole(back=True)
    go_on(session)
    assert (session.branch, session.count) == end
