"""The picture of the logs: its rules in random runs, and its folds."""

from itertools import combinations
from random import Random

import attrs
import pytest
from msgspec.structs import replace

from raftviz.core.explain.events.subject import SentenceSubject, subject_of
from raftviz.core.session.selection import PickedServer
from raftviz.core.sim.details import LEVELS
from raftviz.core.sim.host import shown_log
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.core.sim.units import ms
from raftviz.files.trace_files import open_recording
from raftviz.resources import asset_path
from raftviz.ui.base.theme.entry_tile import TileLook
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitive_painter import QtTypeface
from raftviz.ui.base.theme.primitives import Label
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.logs.glyphs import draw_look
from raftviz.ui.stage.logs.grid import LogsRoom
from raftviz.ui.stage.logs.layout import grid_for
from raftviz.ui.stage.logs.moves.offers import with_buttons
from raftviz.ui.stage.logs.pieces import BandLook, FactsLook, NoteLook, OutlineLook, PointerLook
from raftviz.ui.stage.logs.rooms import slide_room
from raftviz.ui.stage.logs.row_pieces import beside_tiles
from raftviz.ui.stage.logs.scene import logs_pieces, logs_scene
from raftviz.ui.stage.logs.tile_marks import TileMarks
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.state import stage_state
from tests.core.sim.whiteboards import board
from tests.core.sim.worlds import a_world, do, led_by, run, wait
from tests.ui.stage.logs.placed_offers import placed_offers
from tests.ui.stage.logs.tables import (
    ROOM,
    moments,
    now,
    pieces,
    repair,
    sending,
    starting_with,
    table_at,
)

ROOMS = (
    ROOM,
    LogsRoom(600, 440, has_buttons=True),
    LogsRoom(890, 760, has_buttons=True),
    LogsRoom(500, 520, 18, 18),
    LogsRoom(330, 260, 18),
    slide_room(LogsRoom(1000, 520, has_ring=False)),
)


def random_run(servers, random):
    snapshots = {"options": attrs.evolve(a_world().history.settings.options, snapshot_every=9)}
    world = led_by(1, servers, requests_us=ms(45), **(snapshots if servers % 2 else {}))
    names = [f"S{server}" for server in world.hosts]
    for _ in range(3):
        cut = random.sample(names, random.randint(1, servers // 2))
        do(world, f"partition {' '.join(cut)}", f"timeout {random.choice(names)}")
        run(world, random.randint(100, 250))
        crashed = random.choice(names)
        do(world, "heal", f"crash {crashed}")
        run(world, 80)
        do(world, f"restart {crashed}")
    return world


def labels_of(shown):
    drawn = (
        part for piece in shown for part in draw_look(piece.look, piece.box, LIGHT, QtTypeface(""))
    )
    return [part for part in drawn if isinstance(part, Label) and part.text]


def check_picture(moment, table, room):
    grid = grid_for(table, room)
    offers = placed_offers(stage_state(moment), table, grid)
    buttons = [*offers.pieces(None, 0)] if room.has_buttons else []
    shown = [*with_buttons(logs_pieces(table, grid), buttons)]
    labels = labels_of(shown)
    boxes = [Box(text.x, text.y - 0.75 * text.size, text.width, 0.9 * text.size) for text in labels]
    assert not [pair for pair in combinations(boxes, 2) if pair[0].touches(pair[1])]
    assert all(0 <= x <= room.width - w and 0 <= y <= room.height - h for x, y, w, h in boxes)
    assert min(label.size for label in labels) >= room.least
    assert {*table.extent.conflicts, table.committed.last_index} - {0} <= {*grid.indexes}
    for tile in (piece for piece in shown if piece.entry):
        host = moment.state.hosts[table.rows[grid.row_at(tile.box.at(0, 0.5)[1])].server]
        knows = host.is_up and tile.entry.index <= host.server.commit_index
        assert tile.entry == shown_log(host)[tile.entry.index]
        assert (tile.look.commit == "known") == (knows and table.has_commits)


@pytest.mark.long
@pytest.mark.usefixtures("qapp")
@pytest.mark.parametrize("servers", range(3, 10))
def test_no_texts_overlap_the_tiles_are_exact_and_no_conflict_is_folded(servers):
    random = Random(servers)
    every = moments(random_run(servers, random))
    for moment in every:
        state, subject = stage_state(moment), subject_of(moment)
        table = logs_table(state, subject)
        if table.focus.deletions or random.random() < 40 / len(every):
            detailed = attrs.evolve(moment, secrecy=Secrecy(details=random.choice(LEVELS)))
            check_picture(
                detailed,
                table_at(detailed, PickedServer(random.randint(1, 3))),
                random.choice(ROOMS),
            )


def test_a_conflict_and_the_named_entry_stay_visible_in_a_long_log():
    logs = [1] * 80, [1] * 80, [1] * 20 + [2] * 5
    state = stage_state(now(a_world(3, start=starting_with(*logs))))
    named = state.cluster.hosts[1].server.log[50]
    grid = grid_for(logs_table(state, SentenceSubject(actors=(1,), entries=(named,))), ROOM)
    assert {21, 50, 80} <= {*grid.indexes}


def test_each_tile_shows_its_term():
    tiles = [piece for piece in pieces(now(repair()), TileLook) if piece.entry]
    assert [tile.look.has_term for tile in tiles] == [True] * 15


def test_the_lowest_level_has_no_terms_and_no_commits():
    moment = attrs.evolve(now(sending()), secrecy=Secrecy(details=LEVELS[0]))
    assert not pieces(moment, BandLook)
    looks = {(tile.look.has_term, tile.look.commit) for tile in pieces(moment, TileLook)}
    assert looks == {(False, "hidden")}


def test_the_entry_of_the_subject_has_an_outline():
    world = led_by()
    do(world, "request x=5 to S1")
    wait(world, "S1.last_log_index == 2")
    (outline,) = pieces(now(world), OutlineLook)
    inside = [tile for tile in pieces(now(world), TileLook) if outline.box.touches(tile.box)]
    assert [tile.look.text for tile in inside] == ["x=5"]


def test_an_entry_in_flight_has_no_tile_in_the_row_of_its_receiver():
    assert [tile.look.text for tile in pieces(now(sending()), TileLook)].count("x=5") == 1


def test_deleted_entries_are_struck_through_in_their_row_and_cover_no_tile():
    moment = next(moment for moment in moments(repair()) if table_at(moment).focus.deletions)
    tiles, grid = pieces(moment, TileLook), grid_for(table_at(moment), ROOM)
    assert [grid.row_at(tile.box.y) for tile in tiles if tile.look.is_struck] == [2] * 3
    assert not any(one.box.touches(other.box) for one, other in combinations(tiles, 2))


@pytest.mark.parametrize(("servers", "has_buttons"), [(6, True), (7, False)])
def test_the_rows_of_seven_servers_have_no_buttons(servers, has_buttons):
    grid = grid_for(table_at(now(a_world(servers))), LogsRoom(890, 760, has_buttons=True))
    assert grid.places.has_buttons is has_buttons


def test_the_rows_of_many_servers_scroll():
    visible = [
        grid_for(table_at(now(a_world(count))), LogsRoom(600, 330)).places.visible
        for count in (9, 15)
    ]
    assert len(visible[0]) == 9 <= len(visible[1]) < 15


def test_a_partition_moves_no_tile():
    world = led_by()
    before = pieces(now(world), TileLook)
    do(world, "partition S1 S3 | S2 S4 S5")
    assert pieces(now(world), TileLook) == before


def test_an_index_has_its_sign_on_its_tile_and_its_name_in_the_first_line():
    table = table_at(now(repair()), PickedServer(1))
    row = replace(table.rows[1], pointers=(("match_index", 0), ("next_index", 5)))
    table = attrs.evolve(table, rows=(table.rows[0], row))
    grid = grid_for(table, ROOM)
    shown = [piece for piece in logs_pieces(table, grid) if piece.box.y < grid.footer.y]
    signs = {it.look.name: it.box for it in shown if isinstance(it.look, PointerLook)}
    (line,) = [it.look for it in shown if isinstance(it.look, FactsLook)]
    assert line.facts == ("S1 tracks: matchIndex 0", "nextIndex 5")
    assert signs["next_index"].touches(grid.cell(5, 1))


def test_a_narrow_and_low_deleted_entry_shows_its_command_instead_of_its_term():
    moves = 'elect S1 with S2; request "book Dan" to S1; elect S2 with S3; request "book Bob" to S2'
    log = board(moves, "3 machine=seats").moment.state.hosts[1].server.log
    table = table_at(board(moves, "3 machine=seats").moment)
    grid = grid_for(table, ROOM._replace(height=260))
    shape = replace(grid.shape, columns=(grid.shape.columns[0]._replace(w=40),))
    grid = replace(grid, shape=shape)
    tile, *_ = beside_tiles(table.rows[1], (log[1],), grid, TileMarks())
    assert (tile.look.text, tile.look.has_term) == ("Dan", False)


def test_a_note_does_not_cover_the_text_of_an_unknown_log():
    session = open_recording(str(asset_path("traces") / "two-leaders.jsonl"))
    session.seek(ms(151))  # a candidate with the note “votes unknown”
    shown = pieces(session.moment)
    text = next(piece for piece in shown if getattr(piece.look, "text", "") == "log unknown")
    note = next(piece for piece in shown if isinstance(piece.look, NoteLook))
    assert not note.box.touches(text.box)


def test_narrow_cards_show_four_bookings_without_a_fold():
    bookings = "; ".join(f"request book {name} to S1" for name in ("Ann", "Bob", "Cy", "Dan"))
    session = board(f"elect S1 with S2; {bookings}", "3 machine=seats")
    grid = grid_for(table_at(session.moment), LogsRoom(450, 450, has_buttons=True))
    assert grid.indexes[:4] == [1, 2, 3, 4]


def test_a_change_of_one_row_leaves_the_parts_of_the_other_cards():
    table = table_at(now(repair()))
    first, *others = table.rows
    changed = attrs.evolve(table, rows=(replace(first, facts=("has a lease",)), *others))
    grid = grid_for(table, ROOM)
    rows = zip(logs_scene(table, grid).rows, logs_scene(changed, grid).rows, strict=True)
    assert [old is new for old, new in rows] == [False, *[True] * len(others)]


def test_a_moment_reads_its_state_and_its_commits_once():
    moment = now(repair())
    assert moment.state is moment.state
    assert moment.committed.log is moment.committed.log
