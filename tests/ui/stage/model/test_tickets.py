"""In a run that sells seats, the stage speaks of passengers and their tickets."""

import attrs
import pytest

from raftviz.core.explain.events.subject import NO_SUBJECT
from raftviz.core.explain.harms.harm import NO_HARM
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.clients import client_state
from raftviz.ui.stage.model.state import stage_state
from tests.core.sim.whiteboards import board
from tests.teaching.lessons.lesson_steps import archived_step

BOOKED = 'elect S1 with S2; request "book Ann" to S1'
SOLD = f"{BOOKED}; copy S1 -> S2"
SEATS = "3 machine=seats"


@pytest.mark.parametrize(
    ("moves", "words"), [(BOOKED, "Ann waiting on S1"), (SOLD, "Ann got seat 1")]
)
def test_a_client_is_named_after_its_passenger(moves, words):
    moment = board(moves, SEATS).moment
    (client,) = moment.state.clients.values()
    assert client_state(moment, client, NO_HARM).words == words


@pytest.mark.parametrize("moves", [BOOKED, SOLD])
def test_a_client_without_room_still_names_its_passenger(moves):
    (client,) = stage_state(board(moves, SEATS).moment).clients
    assert client.name == "Ann"


def test_a_ticket_stands_above_the_logs_with_the_clock():
    moment = board(f"{SOLD}; whiteboard off", SEATS).moment
    table = logs_table(stage_state(moment), NO_SUBJECT)
    assert [receipt.passenger for receipt in table.receipts] == ["Ann"]


def test_an_open_question_hides_the_tickets():
    moment = attrs.evolve(board(SOLD, SEATS).moment, secrecy=Secrecy().only_facts)
    (client,) = moment.state.clients.values()
    assert client_state(moment, client, NO_HARM).is_idle
    assert logs_table(stage_state(moment), NO_SUBJECT).receipts == ()


def test_a_client_shows_a_torn_ticket_if_its_booking_is_lost_or_its_seat_sold_twice():
    sold = f'{BOOKED}; request "book Dan" to S1; request "book Eve" to S1; copy S1 -> S2'
    resold = 'elect S3; elect S3 with S2; request "book Bob" to S3 from C9; copy S3 -> S1 S2'
    session = board(f"{sold}; {resold}", f"{SEATS}\nvariant no_log_check")
    state = stage_state(session.moment, session.violations)
    words = {client.words for client in state.clients}
    assert {"Dan got seat 2, now lost (broken)", "Eve got seat 3, now lost (broken)"} <= words
    assert "Bob then got seat 1, now sold twice (broken)" in words


@pytest.mark.parametrize(
    ("moves", "status"),
    [
        ("", "got seat 1"),
        ('; request "book Bob" to S3 from C2; copy S3 -> S2', "got seat 1, now sold twice"),
    ],
    ids=["only the leader lacks it", "sold again"],
)
def test_a_torn_ticket_says_only_what_has_happened_to_its_seat(moves, status):
    session = board(f"{SOLD}; elect S3; elect S3 with S2{moves}", f"{SEATS}\nvariant no_log_check")
    clients = stage_state(session.moment, session.violations).clients
    assert [client.status for client in clients if client.is_broken][:1] == [status]


def test_an_empty_result_is_no_ticket():
    sold = f'{BOOKED}; copy S1 -> S2 but hold request; request "book Bob" to S1; copy S1 -> S2'
    deleted = "copy S1 -> S2; release AppendEntries S1 -> S2"
    moves = f'{sold}; {deleted}; elect S2 with S3; request "book Dan" to S2 from C3'
    session = board(moves, f"{SEATS}\nvariant unconditional_truncate")
    state = stage_state(session.moment, session.violations)
    assert state.clients[-1].words == "Dan then got no seat (broken)"
    assert logs_table(state, NO_SUBJECT).receipts[-1].labels == ("Dan: no seat", "no seat")


def test_a_question_before_terms_keeps_the_tickets_as_they_were():
    moves = f'{BOOKED}; elect S2 with S3; request "book Bob" to S2; whiteboard off'
    moment = board(moves, f"{SEATS}\nvariant ack_before_commit").moment
    before, asked = (
        stage_state(attrs.evolve(moment, secrecy=secrecy)).harm.receipts
        for secrecy in (
            Secrecy(untaught=frozenset({"terms"})),
            Secrecy(untaught=frozenset({"terms"})).only_facts,
        )
    )
    assert [ticket.passenger for ticket in asked] == ["Ann", "Bob"]
    assert asked == before


def test_a_ticket_stays_whole_if_one_server_deletes_its_applied_copy():
    late = f'{SOLD}; copy S1 -> S2 S3; request "book Bob" to S1; copy S1 -> S2 but hold request'
    session = board(f"{late}; decide AppendEntries S1 -> S2 with delete 1", SEATS)
    server = session.moment.state.hosts[2].server
    assert server.last_applied > server.log.last_index
    (receipt,) = logs_table(stage_state(session.moment), NO_SUBJECT).receipts
    assert not receipt.is_broken


@pytest.mark.parametrize(("step", "is_shown"), [("an-entry", True), ("followers-crash", False)])
def test_a_step_that_hides_commits_for_a_question_shows_no_passenger(step, is_shown):
    run = archived_step("replicating-a-command", step)
    run.play_action()
    assert any(not client.is_idle for client in stage_state(run.session.moment).clients) == is_shown


def test_a_client_that_books_for_several_says_for_whom():
    (client,) = stage_state(board(f"{SOLD}; request book Bob; copy S1 -> S2", SEATS).moment).clients
    assert (client.name, client.status) == ("C1", "got seat 2 for Bob")


def test_served_passengers_leave_the_row_for_the_seat_map():
    sales = "".join(f"; request book P{at} from C{at}; copy S1 -> S2" for at in range(2, 10))
    clients = stage_state(board(SOLD + sales, SEATS).moment).clients
    assert [client.name for client in clients if not client.has_left] == []


def test_a_torn_ticket_stands_among_the_others_although_commits_are_hidden():
    run = archived_step("replicating-a-command", "an-entry")
    run.solve(run.current.step)
    state = stage_state(run.session.moment, run.session.violations)
    assert [ticket.passenger for ticket in logs_table(state, NO_SUBJECT).receipts] == ["Ann", "Bob"]


def test_only_the_stale_one_of_two_reads_is_red():
    reads = "request get to S1 from C2; request get to S3 from C3"
    session = board(f"{SOLD}; {reads}", f"{SEATS} reads=local")
    state = stage_state(session.moment, session.violations)
    assert [receipt.result for receipt in state.harm.receipts if receipt.is_broken] == ["0"]
    assert [client.name for client in state.clients if client.is_broken] == ["C3"]
