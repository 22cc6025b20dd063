"""Each server is a card, and all that is said about it has a fixed place inside its border."""

import attrs
import pytest
from msgspec.structs import replace

from raftviz.ui.base.theme.entry_tile import TileLook
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitive_painter import QtTypeface
from raftviz.ui.base.theme.primitives import Label
from raftviz.ui.base.theme.snapshot_frame import SnapshotLook, SnapshotPart
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.logs import pieces as looks
from raftviz.ui.stage.logs.glyphs import draw_look
from raftviz.ui.stage.logs.grid import LogsRoom
from raftviz.ui.stage.logs.layout import grid_for
from raftviz.ui.stage.logs.rooms import lesson_room
from raftviz.ui.stage.logs.scene import logs_pieces
from raftviz.ui.stage.model.cards.notes import RowNote
from raftviz.ui.stage.model.cards.state_machines import IncomingSnapshot, MachineView, ValueChip
from raftviz.ui.stage.model.cards.waits import NotePart
from tests.core.sim.whiteboards import board
from tests.core.sim.worlds import a_world
from tests.ui.fixed_typeface import FixedTypeface
from tests.ui.stage.card_check import CardCheck
from tests.ui.stage.logs.tables import ROOM, now, pieces, sending, starting_with, table_at

pytestmark = pytest.mark.usefixtures("qapp")


def table_with(servers, entries):
    return table_at(now(a_world(servers, start=starting_with(*[[1] * entries] * servers))))


def with_first_row(table, **changes):
    return attrs.evolve(table, rows=(replace(table.rows[0], **changes), *table.rows[1:]))


def shown(table, kind):
    return [it for it in logs_pieces(table, grid_for(table, ROOM)) if isinstance(it.look, kind)]


def texts(look, box):
    drawing = draw_look(look, box, LIGHT, QtTypeface(""))
    return [part.text for part in drawing if isinstance(part, Label) and part.text]


@pytest.mark.parametrize(
    ("fault", "spoil"),
    [
        ("outside", lambda note: [replace(note, box=note.box.moved(0, 10))]),
        ("overlap", lambda note: [note, note]),
        ("cut", lambda note: [replace(note, look=looks.TextLook("saving " * 40, 12))]),
        ("missing", lambda note: [replace(note, box=note.box._replace(w=9))]),
    ],
)
def test_the_check_of_the_cards_notices_a_fault(fault, spoil):
    whole = pieces(now(sending()))
    note = next(piece for piece in whole if isinstance(piece.look, looks.NoteLook))
    spoiled = [piece for piece in whole if piece is not note] + spoil(note)
    assert not [*CardCheck().faults(whole)]
    assert {kind for kind, _ in CardCheck().faults(spoiled)} == {fault}


@pytest.mark.parametrize("servers", [3, 5, 9])
def test_a_growing_log_moves_no_card_and_resizes_no_tile(servers):
    grids = [grid_for(table_with(servers, entries), ROOM) for entries in (1, 4, 30)]
    assert len({(it.card(1), it.note, it.shape.columns[-1].w) for it in grids}) == 1
    assert grids[0].machine == grids[1].machine


def test_spare_height_does_not_stretch_the_cards():
    cards = {grid_for(table_with(3, 2), LogsRoom(620, high)).card(0).h for high in (510, 900)}
    assert len(cards) == 1


def test_a_card_without_lines_is_as_high_as_its_tiles_and_its_padding():
    grid = grid_for(table_with(5, 2), ROOM._replace(used_lines=0))
    assert grid.card(0).h == grid.places.high + 2 * grid.places.padding


@pytest.mark.parametrize("has_facts", [False, True])
def test_an_unused_line_takes_no_height(has_facts):
    table = attrs.evolve(table_with(5, 2), has_facts=has_facts)
    assert grid_for(table, ROOM).places.lines == 1 + has_facts


@pytest.mark.parametrize("is_topic", [False, True])
@pytest.mark.parametrize(("servers", "room"), [(9, ROOM), (5, lesson_room(ROOM))])
def test_without_room_the_state_machine_stays_only_as_the_topic(servers, room, is_topic):
    table = attrs.evolve(table_with(servers, 9), is_machine_topic=is_topic)
    assert bool(grid_for(table, room).machine) is is_topic


@pytest.mark.parametrize(
    ("named", "height", "drawn"),
    [
        ("", 40, ["…", "seat 6", "Fay", "seat 7", "Gus"]),
        ("", 20, ["…", "6: Fay", "7: Gus"]),
        ("Ann", 40, ["…", "seat 1", "Ann", "seat 7", "Gus"]),
    ],
)
def test_a_state_machine_shows_its_newest_seats_with_their_numbers(named, height, drawn):
    sold = enumerate(("Ann", "Bob", "Cy", "Dan", "Eve", "Fay", "Gus"), 1)
    seats = tuple(ValueChip(name, seat=str(at), is_named=name == named) for at, name in sold)
    assert fixed_texts(looks.MachineLook(MachineView(seats, 7), 12), 124, height) == drawn


@pytest.mark.parametrize("servers", [3, 5, 12])
def test_a_skipped_tile_keeps_its_term_and_widens_no_column(servers):
    plain = table_with(servers, 5)
    table = with_first_row(plain, body=replace(plain.rows[0].body, skipped=frozenset({2, 4, 5})))
    assert grid_for(table, ROOM) == grid_for(plain, ROOM)
    tiles = shown(table, TileLook)
    texts = [(it.entry, {*fixed_texts(it.look, *it.box[2:])}) for it in tiles]
    assert [entry.index for entry, it in texts if "t1 ↺" in it or it >= {"t1", "duplicate"}] == [
        2,
        4,
        5,
    ]


def fixed_texts(look, width, height):
    drawing = draw_look(look, Box(0, 0, width, height), LIGHT, FixedTypeface())
    return [part.text for part in drawing if isinstance(part, Label) and part.text]


def test_a_high_state_machine_has_a_second_row_of_values():
    names = ["Ann", "Bob", "Eve", "Dan"]
    machine = MachineView(tuple(map(ValueChip, names)), 4)
    assert fixed_texts(looks.MachineLook(machine, 12), 118, 70) == names


def test_a_session_without_room_has_a_shorter_wording():
    facts = (NotePart("Cy's request 1: seat 2", "Cy: seat 2"),)
    assert fixed_texts(looks.FactsLook(facts, 12), 84, 15) == ["Cy: seat 2"]


def test_a_narrow_snapshot_marks_the_values_that_it_leaves_out():
    look = SnapshotLook(
        4, 1, 12, (SnapshotPart("seats", ("Ann · Bob · Cy · Dan · Eve", "… · Eve")),)
    )
    assert fixed_texts(look, 130, 40)[2:] == ["seats", "… · Eve"]


def test_a_snapshot_without_room_keeps_its_last_index_and_term():
    assert fixed_texts(SnapshotLook(4, 2, 12), 46, 40) == ["#4, t2"]


def test_a_narrow_snapshot_has_its_title_above_its_last_index_and_term():
    assert fixed_texts(SnapshotLook(4, 2, 12), 70, 40) == ["snapshot", "up to #4, t2"]


def test_a_thin_deleted_tile_shows_only_its_term():
    assert fixed_texts(TileLook(7, "x=M", is_struck=True), 19, 40) == ["t7"]


def test_a_note_that_shares_its_line_becomes_shorter_for_the_facts():
    note = RowNote((NotePart("#4 confirmed by S1 · needs 1 more", "#4 needs 1 more"),))
    look = looks.NoteLook(note, 12, ("members: S1 S2",))
    assert fixed_texts(look, 240, 15) == ["#4 needs 1 more", "· members: S1 S2"]


@pytest.mark.parametrize("room", [LogsRoom(470, 430), LogsRoom(620, 480, 18)])
def test_a_narrow_card_keeps_a_chosen_state_machine_while_the_log_grows(room):
    room = room._replace(has_buttons=True)
    tables = [attrs.evolve(table_with(3, count), has_chosen_machine=True) for count in (1, 5, 30)]
    (box,) = {grid_for(table, room).machine for table in tables}
    assert box


def test_the_lines_of_a_high_card_follow_its_log():
    grid = grid_for(table_with(3, 2), LogsRoom(620, 510))
    assert grid.note.y == grid.facts.y + grid.facts.h


def test_a_partial_snapshot_shows_its_progress():
    table = with_first_row(table_with(3, 1), incoming=IncomingSnapshot(4, 0.5, "has half"))
    bar, line = shown(table, looks.ProgressLook | looks.FactsLook)
    assert (bar.look.share, texts(line.look, line.box)) == (0.5, ["has half"])


def test_a_snapshot_reaches_from_index_1_to_its_last_index():
    requests = "request x=1 to S1; " * 6
    table = table_at(board(f"elect S1 with S2; {requests}copy S1 -> S2; compact S1", "3").moment)
    (block,) = (it.box for it in shown(table, SnapshotLook))
    first, last = (grid_for(table, ROOM).cell(index, 0) for index in (1, 6))
    assert block.x == pytest.approx(first.x, abs=2)
    assert block.x + block.w == pytest.approx(last.x + last.w, abs=2)


def test_a_fold_is_no_block():
    blocks = shown(table_with(3, 30), looks.FoldLook | looks.BlockLook | SnapshotLook)
    assert [type(it.look) for it in blocks] == [looks.FoldLook] * 3


def test_the_key_names_the_dots_of_heartbeats():
    assert shown(table_with(5, 2), looks.HeartbeatLook)


@pytest.mark.parametrize("sold", [1, 2])
def test_a_single_column_of_seats_has_no_older_seat_of_a_lagging_server(sold):
    seats = tuple(ValueChip("Ann", seat=seat) for seat in "123")
    table = with_first_row(table_with(3, 3), machine=MachineView(seats, 3))
    lagging = replace(table.rows[1], machine=MachineView(seats[:sold], sold))
    machines = shown(attrs.evolve(table, rows=(table.rows[0], lagging)), looks.MachineLook)
    assert [fixed_texts(piece.look, 65, 40) for piece in machines] == [
        ["…", "seat 3", "Ann"],
        [f"{sold} sold"],
    ]


def test_the_seats_of_a_lagging_server_begin_with_the_same_seat_as_the_others():
    seats = tuple(ValueChip("Ann", seat=seat) for seat in "1234567")
    table = table_with(3, 3)
    rows = [
        replace(row, machine=MachineView(seats[:count], count))
        for row, count in zip(table.rows, (7, 6, 7), strict=True)
    ]
    machines = shown(attrs.evolve(table, rows=tuple(rows)), looks.MachineLook)
    assert [fixed_texts(piece.look, 124, 40)[:2] for piece in machines] == [["…", "seat 6"]] * 3


def test_an_empty_state_machine_has_no_text():
    assert fixed_texts(looks.MachineLook(MachineView(), 12), 124, 40) == []


def test_no_seat_is_folded_beside_free_room():
    seats = tuple(ValueChip("Ann", seat=str(at)) for at in range(1, 5))
    table = with_first_row(table_with(5, 4), machine=MachineView(seats, 4))
    grid = grid_for(table, LogsRoom(1000, 800))
    look = looks.MachineLook(table.rows[0].machine, grid.shape.small)
    assert fixed_texts(look, *grid.machine[2:])[0] == "seat 1"


def test_facts_do_not_shorten_a_note_to_a_word_that_seems_to_be_about_them():
    note = RowNote((NotePart("deleted the entries 3 and 4", "deleted"),))
    look = looks.NoteLook(note, 12, ("matchIndex 0",))
    labels = draw_look(look, Box(0, 0, 230, 16), LIGHT, FixedTypeface())
    assert [label.text for label in labels] == ["deleted the entries 3 and 4"]


@pytest.mark.parametrize("sold", ["1234", "12345"])
def test_seats_shrink_to_one_line_if_all_of_them_then_fit(sold):
    seats = tuple(ValueChip("Ann", seat=seat) for seat in sold)
    look = looks.MachineLook(MachineView(seats, len(sold)), 12)
    assert fixed_texts(look, 130, 40) == [f"{seat}: Ann" for seat in sold]


def test_a_narrow_snapshot_gives_up_the_name_of_its_content_first():
    look = SnapshotLook(1, 1, 12, (SnapshotPart("seats", ("Ann",)),))
    assert "Ann" in fixed_texts(look, 40, 40)
