"""The frame of a snapshot shows what the simulator has stored, and nothing that a question hides."""

from random import Random

import attrs
import pytest

from raftviz.core.sim.history import Moment
from raftviz.core.sim.secrecy.rules import OPEN_QUESTION, Viewpoint
from raftviz.ui.base.theme.snapshot_frame import SnapshotLook
from raftviz.ui.stage.logs.grid import LogsRoom
from raftviz.ui.stage.logs.layout import grid_for
from raftviz.ui.stage.logs.scene import logs_pieces
from tests.core.sim.worlds import played
from tests.ui.stage.card_check import CardCheck
from tests.ui.stage.logs.tables import now, table_at
from tests.ui.stage.machine_check import machine_faults
from tests.ui.stage.random_runs import random_sale

pytestmark = pytest.mark.usefixtures("qapp")

COMPACTED = """cluster 3 machine=seats
whiteboard on
elect S1 with S2 S3
request "book Ann" to S1 from C1
copy S1 -> S2 S3
copy S1 -> S2 S3
compact S1
compact S2"""


def painted_cards(moment):
    table = table_at(moment)
    grid = grid_for(table, LogsRoom(1500, 900))
    return CardCheck().read(logs_pieces(table, grid), grid), grid


def frames(painted):
    return {at: texts for at, piece, texts in painted if isinstance(piece.look, SnapshotLook)}


def test_frames_show_the_stored_snapshots_in_runs_with_faults():
    words = set()
    for seed in range(6):
        end = now(random_sale(Random(seed)))
        for count in range(end.count, 0, -(end.count // 8)):
            moment = Moment(end.history, end.branch, count, end.branch.time_at(count))
            painted, grid = painted_cards(moment)
            faults = machine_faults(painted, grid, moment)
            assert [it for it in faults if it[0].startswith("snapshot")] == [], (seed, count)
            words.update(*frames(painted).values())
    assert {"seats", "sessions", "members"} <= words


def test_an_open_question_leaves_only_the_last_index_and_term():
    moment = attrs.evolve(now(played(COMPACTED).world), secrecy=OPEN_QUESTION)
    assert frames(painted_cards(moment)[0])[1] == ["snapshot", "up to #2, t1"]


def test_a_server_does_not_see_the_snapshots_of_others():
    moment = now(played(COMPACTED).world)
    rows = table_at(attrs.evolve(moment, secrecy=moment.secrecy.seen_from(Viewpoint(1, 0)))).rows
    assert table_at(moment).rows[1].body.parts
    assert not any(row.body.parts for row in rows if row.server != 1)
