"""The words that raftviz itself writes on a card are neither cut nor repeated."""

import attrs

from raftviz.core.sim.secrecy.viewpoint import PREVIOUS
from raftviz.core.sim.staging import Staging
from raftviz.raft.log import Entry, Log
from raftviz.ui.base.theme.geometry import text_width
from raftviz.ui.stage.logs.columns import ColumnRoom, column_text, columns_for, wanted_width
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.state import stage_state
from tests.core.sim.whiteboards import board

SIZE = 12
ROOM = ColumnRoom(left=0, width=100, size=SIZE, fold=0, tight=36, term=24)


def test_a_registration_keeps_its_width_when_the_columns_shrink():
    session = board("option sessions 1; elect S1 with S2 S3; request x=1 to S1; copy S1 -> S2 S3")
    log = session.moment.state.hosts[1].server.log
    first, second = columns_for(ROOM, (log,), (0, 2), (1, 2))
    assert first.w > text_width(column_text(log[1]), SIZE) > second.w


def test_the_previous_entry_of_a_request_has_room_for_its_words():
    entry = Entry(1, 1, PREVIOUS)
    wide = wanted_width((Log().append([entry]),), 1, ROOM) - ROOM.term
    assert wide > text_width(column_text(entry), SIZE)


def test_an_author_can_call_the_deciding_server_you():
    staging = Staging(own_server=1, labels=((1, "you"),))
    moment = attrs.evolve(board("elect S1").moment, staging=staging)
    assert logs_table(stage_state(moment)).rows[0].head.label == "you"
