"""The table of sessions agrees with the state machine, and tells nothing that a question asks for."""

from collections import Counter
from random import Random

import attrs
import pytest
from msgspec.structs import replace

from raftviz.core.sim.details import USUAL_DETAILS
from raftviz.core.sim.secrecy.rules import NO_SECRETS
from raftviz.ui.stage.logs.grid import LogsRoom
from raftviz.ui.stage.logs.layout import grid_for
from raftviz.ui.stage.logs.moves.offers import with_buttons
from raftviz.ui.stage.logs.pieces import CapsuleLook, Piece, RepeatArrowLook, SessionsLook
from raftviz.ui.stage.logs.scene import logs_pieces
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.state import stage_state
from tests.core.sim.worlds import do
from tests.ui.stage.model.cards.clusters import cluster, played, repeated, table
from tests.ui.stage.random_runs import every_moment, random_sale
from tests.ui.worlds import step_until

TOPIC = attrs.evolve(NO_SECRETS, details=USUAL_DETAILS | {"sessions"})


def is_true(session, host):
    server = host.server
    if session.repeat:
        command = server.log[session.repeat].command
        earlier = [entry.command for entry in server.log.slice(1, session.repeat - 1)]
        is_stored = command in earlier or server.log.snapshot_index
        if not is_stored or (command.session_key, command.serial) != (session.key, session.serial):
            return False
    serial, result = server.replica.sessions[session.key]
    return host.is_up and (serial, result or "none") == (session.serial, session.result)


def sessions_of_sale(seed):
    for moment in [*every_moment(random_sale(Random(seed)))][::3]:
        for row in logs_table(stage_state(attrs.evolve(moment, secrecy=TOPIC))).rows:
            host = moment.state.hosts[row.server]
            assert bool(row.sessions) == (host.is_up and bool(host.server.replica.sessions))
            yield from ((session, host) for session in (row.sessions.rows if row.sessions else ()))


def test_the_tables_of_random_sales_agree_with_the_simulator():
    cases = Counter()
    for seed in range(4):
        for session, host in sessions_of_sale(seed):
            assert is_true(session, host)
            cases.update(
                repeat=bool(session.repeat),
                resent=int(session.is_resent),
                compacted=bool(host.server.log.snapshot_index),
            )
    assert min(cases["repeat"], cases["resent"], cases["compacted"]) > 0


@pytest.mark.parametrize("change", [{"serial": 9}, {"result": "seat 99"}])
def test_the_comparison_notices_a_wrong_row(change):
    session, host = next(sessions_of_sale(0))
    assert not is_true(replace(session, **change), host)


def test_an_open_question_hides_the_table_and_the_repeat():
    row = table(repeated(), TOPIC.with_open_question).rows[0]
    assert (row.sessions, row.body.skipped) == (None, set())


def test_a_session_is_struck_through_only_where_its_expiry_is_applied():
    world = cluster("request x=1 to S1 from C1", sessions=1)
    do(world, "request y=1 to S1 from C2")
    step_until(world, lambda it: it.hosts[1].server.last_applied == 3)
    expired = [
        [session.client for session in row.sessions.rows if session.is_expired]
        for row in table(world, TOPIC).rows
    ]
    assert expired == [["C1"], [], []]


def looks(shown, room, kind):
    pieces = logs_pieces(shown, grid_for(shown, room))
    return [piece for piece in pieces if isinstance(piece.look, kind)]


def test_a_low_card_shows_the_row_at_which_the_repeat_points():
    world = repeated(before=["request +1 to S1 from C2", "request +2 to S1 from C3"])
    piece, *_ = looks(table(world, TOPIC), LogsRoom(900, 230), SessionsLook)
    assert [session.client for session in piece.look.rows] == ["C1"]


def test_the_arrow_of_a_repeat_ends_at_its_row():
    shown, room = table(repeated(before=["request +1 to S1 from C2"]), TOPIC), LogsRoom(900, 700)
    (box, arrow), piece = (
        next((it.box, it.look) for it in looks(shown, room, RepeatArrowLook)),
        looks(shown, room, SessionsLook)[0],
    )
    x, y = arrow.points[-1]
    assert [session.client for session in piece.look.rows] == ["C1", "C2"]
    assert (box.x + x, box.y + y) == pytest.approx(piece.box.at(0, 0.5))


def test_the_first_session_moves_no_card():
    world, room = cluster(), LogsRoom(900, 700)
    before = grid_for(table(world, TOPIC), room).places
    assert grid_for(table(played(world, "request x=1 to S1 from C1"), TOPIC), room).places == before


def test_a_table_moves_aside_for_a_button():
    (piece, *_) = looks(table(repeated(), TOPIC), LogsRoom(900, 700), SessionsLook)
    button = Piece(CapsuleLook(("Heartbeat",), "button"), piece.box.moved(piece.box.w / 2, 0))
    moved, _ = with_buttons([piece], [button])
    assert (moved.look, moved.box.touches(button.box)) == (piece.look, False)
