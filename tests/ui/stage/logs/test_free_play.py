"""In free play, the log gets the room of a card, and cards repeat no fact."""

import attrs
import pytest

from raftviz.core.sim.staging import Staging
from raftviz.ui.base.theme.entry_tile import TileLook
from raftviz.ui.stage.logs.grid import LogsRoom
from raftviz.ui.stage.logs.layout import grid_for
from raftviz.ui.stage.logs.pieces import NoteLook
from raftviz.ui.stage.model.cards.notes import wordings
from raftviz.ui.stage.model.cards.table import RowBuilder, logs_table
from raftviz.ui.stage.model.cards.waits import AWAITS_RESEND
from raftviz.ui.stage.model.state import stage_state
from tests.core.sim.worlds import played
from tests.ui.stage.logs.tables import moments, now, pieces, table_at

pytestmark = pytest.mark.slow

NARROW, WIDE = (LogsRoom(width, 460, has_buttons=True) for width in (450, 620))
LED = "cluster 4 members=3 machine=seats latency=5ms client_timeout=9s; timeout S1; run 30ms"


def bookings(count, server=1, first=1):
    clients = range(first, first + count)
    return "; ".join(f"request book Al to S{server} from C{it}; run 25ms" for it in clients)


def after(*parts):
    return played("; ".join((LED, *parts)).replace("; ", "\n")).world


def grid_after(room, *parts):
    return grid_for(table_at(now(after(*parts))), room)


SPLIT = bookings(4), "partition S1; timeout S2", bookings(3, 1, 5), bookings(4, 2, 8)
SENT = "request book Al to S1 from C9; until S1.last_log_index == 2"
DROPPED = f"{SENT}; run 3ms; drop AppendEntries S1 -> S3"
RESEND = AWAITS_RESEND.format("S3")


def test_the_state_machine_shrinks_before_an_entry_folds():
    assert grid_after(WIDE, bookings(7)).indexes == [*range(1, 10)]


def test_the_last_entry_of_a_lagging_server_is_not_folded():
    assert 2 in grid_after(NARROW, bookings(1), "crash S3", bookings(8)).indexes


def test_a_snapshot_leaves_a_narrow_card_three_entries():
    assert grid_after(NARROW, bookings(3), "compact S1", bookings(5)).indexes == [7, 8, 9, 10]


def test_conflicting_tiles_keep_the_usual_width():
    grid, usual = grid_after(NARROW, *SPLIT), grid_after(NARROW).cell(1, 0).w
    assert [grid.cell(index, 0).w for index in (6, 7, 8)] == [usual] * 3


def test_an_overwrite_resizes_no_tile():
    tables = map(table_at, moments(after(*SPLIT, "heal; until S1.last_log_index == 10"))[-30:])
    assert len({grid_for(table, NARROW).cell(6, 0).w for table in tables}) == 1


def test_replaced_entries_have_tiles_of_two_lines_beside_the_note():
    moment = now(after(*SPLIT, "heal; until S1.last_log_term == 2"))
    struck = [tile for tile in pieces(moment, TileLook, WIDE) if tile.look.is_struck]
    note = pieces(moment, NoteLook, WIDE)[0]
    assert len(struck) == 3
    assert all(tile.box.h > 2 * note.look.size for tile in struck)
    assert not any(tile.box.touches(note.box) for tile in struck)


def test_the_room_for_notes_leaves_a_card_of_one_line_five_entries():
    grid = grid_after(WIDE._replace(height=250), bookings(6), "compact S1", bookings(6))
    assert not grid.places.lines
    assert grid.indexes == [*range(9, 15)]


def test_members_on_which_all_agree_stand_only_at_the_leader():
    world = after("timeout S2; run 40ms; crash S4; members S1 S2 S3 S4; run 30ms")
    assert [bool(row.facts) for row in table_at(now(world)).rows[:3]] == [False, True, False]


@pytest.mark.parametrize(("is_lesson", "servers"), [(False, [1]), (True, [1, 2, 3])])
def test_only_a_lesson_shows_a_repeat_on_cards_that_do_not_answer(is_lesson, servers):
    lost = "until in_flight(ClientResponse) > 0; drop ClientResponse S1 -> *"
    world = after(SENT, lost, "wake C9 to S1; run 100ms")
    table = table_at(attrs.evolve(now(world), staging=Staging(is_lesson=is_lesson)))
    assert [row.server for row in table.rows if row.sessions] == servers


@pytest.mark.parametrize(
    ("script", "is_told"),
    [
        (f"{DROPPED}; {bookings(1)}", True),
        (f"{SENT}; run 9ms; drop AppendEntriesResponse S3 -> S1; {bookings(1)}", True),
        (f"{DROPPED}; run 25ms", False),
        (f"{SENT}; {bookings(1)}", False),
        (f"crash S3; {bookings(2)}", False),
        (f"partition S3; {bookings(2)}", False),
    ],
)
def test_a_leader_tells_of_a_lost_message_only_if_it_delays_newer_entries(script, is_told):
    builder, states = RowBuilder(), map(stage_state, moments(after(script))[-20:])
    notes = [logs_table(state, builder=builder).rows[0].note for state in states]
    assert any(note and RESEND in note.lines for note in notes) == is_told


def test_a_count_becomes_shorter_before_a_skipped_follower_is_omitted():
    lines = table_at(now(after(DROPPED, "request book Al to S1; run 9ms"))).rows[0].note.lines
    assert (lines[0].shorter[-1], RESEND) in wordings(lines)
