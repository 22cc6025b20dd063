"""The seat map, and what else the heading shows of the clients' results."""

import attrs
import pytest

from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.ui.stage.logs.card_picture import CardPicture
from raftviz.ui.stage.logs.grid import LogsRoom
from raftviz.ui.stage.logs.layout import grid_for
from raftviz.ui.stage.logs.motions import card_motions
from raftviz.ui.stage.logs.pieces import CapsuleLook, PlaneLook
from raftviz.ui.stage.logs.scene import logs_pieces
from raftviz.ui.stage.logs.words import table_words
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.state import stage_state
from raftviz.ui.stage.motion.cues import Cue
from raftviz.ui.stage.motion.gestures import POP
from tests.core.sim.whiteboards import COMMITTED, board
from tests.ui.fixed_typeface import FixedTypeface

SEATS = "3 machine=seats\nvariant no_log_check"
SOLD = "elect S1 with S2; request book Ann to S1; copy S1 -> S2"
RESOLD = f"{SOLD}; elect S3; elect S3 with S2; request book Bob to S3; copy S3 -> S2"
ROOM = LogsRoom(600, 500)


def after(moves, cluster=SEATS):
    session = board(moves, cluster)
    return logs_table(stage_state(session.moment, session.violations))


def drawn(table, kind=CapsuleLook, room=ROOM):
    pieces = logs_pieces(table, grid := grid_for(table, room))
    return [it for it in pieces if isinstance(it.look, kind) and it.box.y < grid.places.top]


def promises(table, room=ROOM):
    looks = (piece.look for piece in drawn(table, room=room))
    return [(look.kind, *look.lines) for look in looks if look.kind != "seat" and look.lines]


def sales(count):
    bookings = "; ".join(f"request book P{seat} to S1" for seat in range(2, count + 1))
    return f"{SOLD}; {bookings}; copy S1 -> S2"


def test_a_ticket_names_its_seat_and_its_passenger():
    assert promises(after(SOLD)) == [("receipt", "seat 1", "Ann")]


@pytest.mark.parametrize("width", [480, 900])
def test_the_next_seat_is_shown_so_the_plane_does_not_look_sold_out(width):
    seats = drawn(after(sales(4)), room=LogsRoom(width, 500))
    assert (seats[-1].look.kind, seats[-1].look.lines) == ("seat", ("5",))


def test_two_tickets_for_one_seat_are_both_red():
    assert promises(after(RESOLD)) == [("harm", "1 Ann"), ("harm", "1 Bob")]


def test_two_tickets_for_one_seat_share_its_place():
    upper, lower = (it.box for it in drawn(after(RESOLD)) if it.look.kind == "harm")
    assert (upper.x, upper.y + upper.h) == pytest.approx((lower.x, lower.y))


@pytest.mark.parametrize("more", ["", "whiteboard off"])
def test_a_full_plane_has_the_newest_tickets(more):
    seats = [seat for _, seat, _ in promises(after(f"{sales(32)}; {more}"))]
    assert seats[-3:] == ["seat 30", "seat 31", "seat 32"]


@pytest.mark.parametrize("room", [ROOM, LogsRoom(330, 500), LogsRoom(450, 150)])
def test_the_tickets_stay_inside_the_plane_and_the_plane_inside_the_room(room):
    table = after(sales(9))
    (plane,) = drawn(table, PlaneLook, room)
    assert plane.box.y >= 0
    assert plane.box.x + plane.box.w <= room.width
    assert all(plane.box.contains(*at) for it in drawn(table, room=room) for at in it.box.corners)


def test_the_seats_begin_before_the_columns():
    table = after(SOLD)
    assert drawn(table)[0].box.at(1, 0)[0] < grid_for(table, ROOM).shape.left


def test_a_question_hides_the_plane_too():
    moment = attrs.evolve(board(SOLD, SEATS).moment, secrecy=Secrecy().only_facts)
    assert not drawn(logs_table(stage_state(moment)), PlaneLook | CapsuleLook)


@pytest.mark.parametrize("more", ["", "whiteboard off"])
def test_a_run_without_seats_only_marks_the_confirmed_index(more):
    table = after(f"{COMMITTED}; request x=B to S1; {more}", "3")
    (mark,) = drawn(table, PlaneLook | CapsuleLook)
    assert grid_for(table, ROOM).index_at(mark.box.at(0.5, 0)[0]) == 1


def test_the_result_of_a_read_keeps_its_words():
    table = after(f"{COMMITTED}; request get x to S1; copy S1 -> S2", "3")
    assert promises(table) == [("receipt", "read x: A")]


def test_two_results_for_one_index_both_keep_their_words():
    moves = "elect S1 with S2; request x=A to S1; elect S2 with S3; request x=B to S2"
    table = after(moves, "3\nvariant ack_before_commit")
    assert [text for _, text in promises(table)] == ["ok: x=A", "ok: x=B"]


def test_a_screen_reader_gets_each_ticket_with_its_seat():
    assert "Ticket for Ann: seat 1." in table_words(after(SOLD))


def test_only_the_new_ticket_pops_up():
    tables = after(SOLD), after(sales(2))
    grid = grid_for(tables[1], ROOM)
    old, new = (CardPicture(logs_pieces(it, grid), grid, FixedTypeface()) for it in tables)
    actors = (actor for motion in card_motions(old, new, [Cue(-2)]) for actor in motion.actors)
    assert [new.by_id[it.anchor].look.lines for it in actors if it.gesture == POP] == [
        ("seat 2", "P2")
    ]
