"""The picture of the logs: its rules in random runs, its folds, and its motions."""

from itertools import combinations
from random import Random

import attrs
import pytest

from raftviz.core.explain.subject import SentenceSubject, subject_of
from raftviz.core.sim.details import LEVELS
from raftviz.core.sim.secrecy import Secrecy
from raftviz.core.sim.units import ms
from raftviz.ui.base.theme.entry_tile import TileLook
from raftviz.ui.stage.logs.layout import LogsRoom, grid_for
from raftviz.ui.stage.logs.model import logs_table
from raftviz.ui.stage.logs.pieces import (
    BandLook,
    BlockLook,
    CapsuleLook,
    CommitLook,
    SignLook,
    TextLook,
)
from raftviz.ui.stage.logs.scene import logs_pieces
from raftviz.ui.stage.model.frame import StageFrame, still_frame
from raftviz.ui.stage.model.motion import MotionClock
from raftviz.ui.stage.model.state import stage_state
from tests.core.sim.worlds import a_world, do, led_by, run, wait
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
    LogsRoom(500, 520, 18, 18),
    LogsRoom(330, 260, 18),
    LogsRoom(1000, 520, is_centered=True),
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


def check_picture(moment, table, room):
    grid = grid_for(table, room)
    shown = logs_pieces(table, grid)
    written = [
        piece
        for piece in shown
        if isinstance(piece.look, TextLook | TileLook | BlockLook | CommitLook | CapsuleLook)
        and not (piece.motion and piece.motion.kind == "fly")
    ]
    boxes = [piece.box.grown(-1, -1) for piece in written]
    assert not [pair for pair in combinations(boxes, 2) if pair[0].touches(pair[1])]
    assert all(0 <= x <= room.width - w and 0 <= y <= room.height - h for x, y, w, h in boxes)
    assert min(grid.shape.size, grid.shape.small) >= room.least
    assert {*table.extent.conflicts, table.commit.index} - {0} <= {*grid.indexes}
    bands = [piece.box for piece in shown if isinstance(piece.look, BandLook)]
    for tile in (piece for piece in written if piece.entry):
        host = moment.state.hosts[table.rows[grid.row_at(tile.box.at(0, 0.5)[1])].server]
        knows = host.is_up and tile.entry.index <= host.server.commit_index
        assert any(map(tile.box.touches, bands)) == (knows and "commits" in table.details)


@pytest.mark.slow
@pytest.mark.parametrize("servers", range(3, 10))
def test_nothing_overlaps_the_band_is_exact_and_no_conflict_is_folded(servers):
    random = Random(servers)
    every = moments(random_run(servers, random))
    state = table = None
    for moment in every:
        state, subject = stage_state(moment, previous=state), subject_of(moment)
        table = logs_table(state, subject, 0, table)
        if table.focus.deletion or random.random() < 40 / len(every):
            assert table == logs_table(state, subject), "the reused parts are out of date"
            detailed = attrs.evolve(moment, secrecy=Secrecy(details=random.choice(LEVELS)))
            check_picture(detailed, table_at(detailed), random.choice(ROOMS))


@pytest.mark.slow
@pytest.mark.parametrize("details", LEVELS)
def test_a_table_is_the_same_with_and_without_the_previous_one(details):
    state = table = None
    for moment in moments(random_run(5, Random(1))):
        state = stage_state(attrs.evolve(moment, secrecy=Secrecy(details=details)), previous=state)
        table = logs_table(state, previous=table)
        assert table == logs_table(state), moment.count


def test_a_conflict_and_the_named_entry_stay_visible_in_a_long_log():
    logs = [1] * 80, [1] * 80, [1] * 20 + [2] * 5
    state = stage_state(now(a_world(3, start=starting_with(*logs))))
    named = state.cluster.hosts[1].server.log[50]
    grid = grid_for(logs_table(state, SentenceSubject(actors=(1,), entries=(named,))), ROOM)
    assert {21, 50, 80} <= {*grid.indexes}


def test_a_no_op_is_narrower_than_a_command():
    no_op, command = (piece for piece in pieces(now(sending()), TileLook)[:2])
    assert no_op.box.w < command.box.w


def test_committed_entries_show_their_term_once_for_each_run():
    tiles = pieces(now(repair()), TileLook)[:5]
    assert [tile.look.has_term for tile in tiles] == [True, False, True, False, True]


def test_the_lowest_level_has_no_terms_no_band_and_no_dashes():
    moment = attrs.evolve(now(sending()), secrecy=Secrecy(details=LEVELS[0]))
    assert not pieces(moment, BandLook)
    assert not any(
        piece.look.has_term or piece.look.is_dashed for piece in pieces(moment, TileLook)
    )


def test_the_subject_has_halos_around_its_name_and_its_entry():
    world = led_by()
    do(world, "request x=5 to S1")
    wait(world, "S1.last_log_index == 2")
    assert (
        sum(piece.look.shape in ("halo", "entry_halo") for piece in pieces(now(world), SignLook))
        == 2
    )


def test_logs_alone_are_centered():
    band = pieces(now(repair()), BandLook, ROOMS[-1])[0].box
    assert band.x + band.w / 2 == pytest.approx(ROOMS[-1].width / 2, abs=50)


def moving(moment, later_us):
    """Return the kinds of the pieces that move some time after a moment."""
    time_us = moment.time_us + later_us
    clock = MotionClock(time_us, ms(10), settled=moment.count - 1)
    frame = StageFrame(stage_state(moment), time_us, clock=clock, is_still=False)
    found = [piece for piece in pieces(moment) if piece.motion and piece.motion.remaining(frame)]
    assert not any(piece.motion.remaining(still_frame(moment)) for piece in found)
    return [type(piece.look) for piece in found]


def test_an_entry_flies_to_each_follower():
    assert moving(now(sending()), 100) == [TileLook] * 4


def test_the_band_grows_after_a_commit():
    world = sending()
    wait(world, "S1.commit_index == 2")
    assert BandLook in moving(now(world), 100)
    assert BandLook not in moving(now(world), ms(11))


def test_deleted_entries_fall_out():
    moment = next(moment for moment in moments(repair()) if table_at(moment).focus.deletion)
    fallen = [piece for piece in pieces(moment, TileLook) if piece.look.is_struck]
    assert [piece.motion.distance < 0 for piece in fallen] == [True] * 3


def test_a_snapshot_grows():
    world = led_by()
    do(world, "compact S1")
    assert BlockLook in moving(now(world), 100)


def test_a_partition_moves_no_tile():
    world = led_by()
    before = pieces(now(world), TileLook)
    do(world, "partition S1 S3 | S2 S4 S5")
    assert pieces(now(world), TileLook) == before
