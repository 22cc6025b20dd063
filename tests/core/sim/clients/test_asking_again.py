"""A result can be lost or held, and its client can ask a server of the user's choice again (§8)."""

import pytest

from raftviz.core.explain.event_words.action_text import event_words
from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.scenario.fingerprint import trace_hash
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.action import ActionError
from raftviz.core.sim.actions.possible_moves import possible_moves
from raftviz.core.sim.actions.types import Request, Wake
from raftviz.raft.messages import ClientResponse
from tests.core.sim.move_campaign import reopened

LOST = "copy S1 -> S2 S3 but lose result"
NEW_LEADER = f"{LOST}; crash S1; elect S2 with S3 S4"
REPEATED = f"{NEW_LEADER}; wake C1 to S2; copy S2 -> S3 S4"


def played(moves, settings="answer_only_asked=on"):
    """Return a session in which Bob has booked at the leader S1, after further moves."""
    start = f"raft 1; cluster 5 machine=seats {settings}; whiteboard on; elect S1 with S2 S3"
    text = f"{start}; request book Bob to S1 from C1; {moves}\n".replace("; ", "\n")
    session = Session.of_scenario(parse_scenario(text))
    session.advance_to(session.branch.time_at(len(session.branch)))
    return session


def bob(session):
    return session.moment.state.clients[-1]


@pytest.mark.parametrize("verb", ["lose", "hold"])
def test_a_client_without_its_result_waits_although_its_command_is_committed(verb):
    session = played(f"copy S1 -> S2 S3 but {verb} result")
    assert session.moment.committed.last_index == 2
    assert bob(session).operation


def test_a_held_result_can_arrive_later():
    session = played("copy S1 -> S2 S3 but hold result; release ClientResponse S1 -> *")
    assert bob(session).last_result == "seat 1"


@pytest.mark.parametrize("more", ["", "disk=0ms", "no_op=off", "parallel_write=on"])
def test_a_repeated_booking_gets_one_ticket_for_the_same_seat(more):
    session = played(REPEATED, f"answer_only_asked=on {more}")
    flights = [flight for record in session.branch.records() for flight in record.flights]
    results = [flight for flight in flights if isinstance(flight.message, ClientResponse)]
    tickets = [(flight.source, flight.message.result) for flight in results]
    assert tickets == [(1, "seat 1"), (2, "seat 1")]


@pytest.mark.parametrize(("setting", "result"), [("answer_only_asked=on", ""), ("", "seat 1")])
@pytest.mark.parametrize(
    "moves",
    [
        f"{NEW_LEADER}; copy S2 -> S3 S4",
        "crash S1; restart S1; elect S1 with S2 S3; copy S1 -> S2 S3",
    ],
)
def test_the_setting_silences_a_leader_that_was_not_asked_since_its_start(moves, setting, result):
    session = played(moves, setting)
    assert session.moment.committed.last_index == 3
    assert bob(session).last_result == result


def test_a_follower_redirects_each_repeated_request():
    assert bob(played(f"{LOST}; wake C1 to S2; wake C1 to S3")).operation.asked == 1


def test_with_the_clock_a_client_can_ask_a_crashed_server():
    session = played(f"{LOST}; crash S4; whiteboard off")
    session.dispatch(Wake(1, 4))
    assert bob(session).operation.asked == 4


@pytest.mark.parametrize(
    ("moves", "move", "reason"),
    [
        ("", "copy leader -> S2 but lose result", "no client gets a result"),
        ("", "elect S2 with S3 but hold result", "no client gets a result"),
        ("", "request get from C1", "Bob is still waiting"),
        (NEW_LEADER, "wake C1 to S1", "S1 has crashed"),
        (REPEATED, "wake C1 to S2", "Bob isn't waiting"),
    ],
)
def test_an_impossible_move_says_why_and_changes_nothing(moves, move, reason):
    session = played(moves)
    before = trace_hash(session.history)
    with pytest.raises(ActionError, match=reason):
        session.dispatch(act_from_text(move, 5))
    assert trace_hash(session.history) == before


def test_a_recorded_refusal_names_the_passenger_only_on_the_screen():
    session = played("whiteboard off")
    event = session.dispatch(Request("get", client=1)).event
    assert event.note.startswith("C1 is")
    assert "no effect: Bob is" in str(event_words(event, 0, naming=session.moment.naming))


def test_searches_for_hints_can_ask_the_leader_again():
    assert Wake(1, 2) in possible_moves(played(NEW_LEADER).moment.state, "seats")


def test_a_saved_run_repeats_the_request_in_the_same_way():
    session = played(REPEATED)
    assert trace_hash(reopened(session).history) == trace_hash(session.history)
