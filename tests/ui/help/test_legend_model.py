"""The legend has a row for every kind of symbol in the window."""

from typing import get_args

import pytest

from raftviz.core.sim.host import Status
from raftviz.core.sim.members import ClusterRole
from raftviz.system.class_fields import fields_of
from raftviz.ui.base.theme.entry_tile import TileLook
from raftviz.ui.base.theme.event_codes import MessageCode, MessageFate, RoleCode, StatusCode
from raftviz.ui.base.theme.message_symbols import SHAPES
from raftviz.ui.help.legend_model import LEGEND, LegendRow, rows_for
from raftviz.ui.stage.model.cards.table import Pointer
from raftviz.ui.stage.ring.message_data import MessageFace
from raftviz.ui.stage.ring.picture import ClusterPicture
from raftviz.ui.stage.ring.symbol_data import ClientSign, ServerFace, ServerSign
from raftviz.ui.stage.timeline.scene import TimelinePicture
from tests.ui.worlds import election_world, picture

ROWS = [row for row in LEGEND if isinstance(row, LegendRow)]
KINDS = {kind for row in ROWS for kind in row.kinds}

# Fields that are not symbols: ids, positions and texts.
PLAIN = {
    ServerFace: {"name", "radius", "font", "lines"},
    ServerSign: {"id", "face", "x", "y", "words"},
    ClientSign: {"x", "y", "half", "font"},
    MessageFace: {"half_w", "half_h", "text", "font"},
    TileLook: {"term", "text", "sizes", "has_term", "serial", "is_previous", "is_sample"},
    ClusterPicture: {
        *("plan", "servers", "clients", "dots", "tokens"),
        *("has_floor", "has_changing_tokens"),
    },
    TimelinePicture: {
        *("scale", "lanes", "head_x", "has_heartbeats", "ticks", "arrows", "bands", "known_count"),
        *("flags", "end_note", "begin_x", "begins_later", "times"),  # shown as text
    },
}

# The legend rows that explain each of the other fields.
SHOWN = {
    ServerFace: {
        "color": {"term"},
        "role": {f"role:{role}" for role in get_args(ClusterRole)},
        "status": {f"status:{status.value}" for status in Status if status is not Status.UP},
        "is_broken": {"broken"},
        "is_excluded": {"role:not a member"},
    },
    ServerSign: {"timer": {"timer:election"}},
    ClientSign: {
        "client": {"client", "client:waiting"},
        "is_on_side": {"side"},
        "offers_retry": {"client:waiting"},
    },
    MessageFace: {
        "is_request": {f"shape:{shape}" for shape in SHAPES},
        "color": {"term"},
        "tiles": {"shape:stack"},
        "tag": {"outdated"},
        "is_held": {"held"},
        "is_faint": {"lane"},
        "mark": {"shape:granted", "shape:refused"},
        "is_routine": {"shape:dot"},
    },
    TileLook: {
        "is_configuration": {"cell:members"},
        "shorter": {"cell:members"},
        "lists": {"cell:members"},
        "is_joint": {"cell:members"},
        "is_skipped": {"cell:skipped"},
        "is_no_op": {"cell:no-op"},
        "commit": {"cell:known", "cell:open", "cell:hidden"},
        "is_struck": {"cell:struck"},
        "is_crashed": {"cell:crashed"},
        "differs": {"cell:differs"},
        "is_harmed": {"cell:harmed"},
        "is_in_memory": {"cell:memory"},
    },
    ClusterPicture: {
        "links": {"cut:both", "cut:one way", "slow:both", "slow:one way"},
        "idle_links": {"link", "link:dotted"},
        "sides": {"side"},
        "sites": {"site"},
        "tallies": {"tally"},
        "groups": {"groups"},
        "curves": {"lane"},
        "fields": {"lane"},
        "losses": {"lost"},
        "rules": {"rules"},
        "marks": {"selected"},
        "subjects": {"highlighted"},
    },
    TimelinePicture: {
        "symbols": {"act"},
        "splits": {"split"},
        "streams": {"stream"},
        "timers": {"timer_bar"},
    },
}


def test_the_legend_covers_all_fields_of_symbols() -> None:
    for kind, shown in SHOWN.items():
        fields = {*fields_of(kind)}
        assert fields == PLAIN[kind] | set(shown), f"a new field of {kind.__name__}"
        for field, kinds in shown.items():
            assert kinds <= KINDS, f"{kind.__name__}.{field}"


@pytest.mark.parametrize("role", get_args(ClusterRole))
def test_each_role_is_shown_by_the_shape_that_it_has_on_the_ring(role: ClusterRole) -> None:
    (row,) = (row for row in ROWS if f"role:{role}" in row.kinds)
    assert [sign.face.role for sign in row.sample.servers] == [role]


def test_rows_of_the_logs_are_explained() -> None:
    assert {f"mark:{name}" for name in get_args(Pointer)} | {"cell:snapshot", "cell:fold"} <= KINDS


def test_bands_and_arrows_of_the_timeline_are_explained() -> None:
    known = set(RoleCode) - {RoleCode.UNKNOWN}
    assert {f"band:{role.name.lower()}" for role in known} <= KINDS
    assert {f"band:{s.name.lower()}" for s in StatusCode if s.value in (1, 2)} <= KINDS
    assert {f"arrow:{kind.name.lower()}" for kind in MessageCode} <= KINDS
    assert {"fate:lost", "fate:held"} <= KINDS
    assert MessageFate.LOST in MessageFate


def test_each_kind_of_symbol_has_only_one_row() -> None:
    kinds = [kind for row in ROWS for kind in row.kinds]

    assert len(kinds) == len(set(kinds))


def test_the_legend_begins_with_the_symbols_in_the_diagram() -> None:
    rows = rows_for(picture(election_world()))
    first = rows[1 : rows.index("Servers")]
    kinds = {kind for row in first if isinstance(row, LegendRow) for kind in row.kinds}
    assert {"term", "status:crashed", "role:candidate", "timer:election"} <= kinds
    assert not {"role:leader", "side", "cell:committed"} & kinds


def test_the_legend_always_has_each_row_once() -> None:
    rows = [row for row in rows_for(picture(election_world())) if isinstance(row, LegendRow)]
    assert sorted(map(id, rows)) == sorted(map(id, ROWS))


def test_each_row_has_a_meaning() -> None:
    for row in ROWS:
        assert row.title
        assert row.words.endswith(".")
