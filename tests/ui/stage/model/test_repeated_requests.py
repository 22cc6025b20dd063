"""The words and tickets of a repeated request agree with the logs."""

import pytest

from raftviz.core.explain.findings.receipts import receipts_at
from raftviz.ui.base.theme.entry_tile import serial_text, tile_text
from raftviz.ui.stage.model.state import stage_state
from tests.core.sim.whiteboards import board, sentence

SEATS = "3 machine=seats"
BOOKED = 'elect S1 with S2; request "book Bob" to S1 from C1'
COPY = "copy S1 -> S2 S3"
REPEATED = f"{BOOKED}; {COPY} but lose result; wake C1 to S1"
EXPIRED = (
    f"option sessions 1; {BOOKED}; {COPY} up to 1; {COPY} but lose result; "
    f'request "book Cy" to S1 from C2; {COPY}; wake C1 to S1; {COPY}'
)


def test_the_caption_tells_a_repeat_from_the_first_entry():
    assert sentence(board(REPEATED, SEATS)) == (
        "S1 received a retry and appended Bob's booking again. No other server has entry 2 yet."
    )


def test_a_new_request_with_the_same_command_is_no_repeat():
    moves = f'{BOOKED}; {COPY}; request "book Bob" to S1 from C1'
    assert "again" not in sentence(board(moves, SEATS))


@pytest.mark.parametrize(("bug", "index"), [("", 1), ("\nvariant no_sessions", 2)])
def test_a_ticket_belongs_to_the_entry_that_gave_its_seat(bug, index):
    (ticket,) = receipts_at(board(f"{REPEATED}; {COPY}", SEATS + bug).moment)
    assert (ticket.result, ticket.entry.index) == (f"seat {index}", index)


def test_the_note_of_a_second_execution_counts_no_requests():
    session = board(f"{REPEATED}; {COPY}", f"{SEATS}\nvariant no_sessions")
    notes = stage_state(session.moment, session.violations).harm.notes
    assert [words for _, words in notes] == ["Bob's booking", "executed again"]


def test_an_error_stands_above_the_refused_repeat():
    (error,) = (it for it in receipts_at(board(EXPIRED, SEATS).moment) if not it.passenger)
    assert (error.entry.index, error.labels[-1]) == (5, "error")


def test_a_registration_does_not_show_the_limit_of_sessions():
    assert tile_text(board(EXPIRED, SEATS).moment.state.hosts[1].server.log[1]) == "register"


def test_each_registration_names_its_client():
    moment = board(EXPIRED, SEATS).moment
    entries = moment.state.hosts[1].server.log.slice(1, 3)
    names = [serial_text(entry, moment.naming, is_numbered=False) for entry in entries]
    assert names == ["Bob", "", "Cy"]
