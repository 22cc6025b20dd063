"""Pictures without a ring have the badge of bugs below their cards."""

import attrs
import pytest
from PySide6.QtCore import QSizeF
from PySide6.QtGui import QFont

from raftviz.core.sim.details import USUAL_DETAILS
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.logs.grid import LogsRoom
from raftviz.ui.stage.logs.layout import grid_for
from raftviz.ui.stage.logs.pieces import BadgeLook
from raftviz.ui.stage.logs.scene import logs_pieces
from raftviz.ui.stage.logs.series import LogsSeries
from raftviz.ui.stage.model.cards.figures import figure_table, still_table
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.state import stage_state, without_bug_badge
from tests.core.explain.moments import after

CORRECT = "whiteboard on\nelect S1 with S2\nrequest x=1 to S1\ncopy S1 -> S2\npartition S1 | S2 S3"
FAULTY = f"{CORRECT}\nvariant-on commit_any_term"


def badges(pieces):
    return [piece for piece in pieces if isinstance(piece.look, BadgeLook)]


def pieces_of(table, *, has_ring=False):
    return logs_pieces(table, grid_for(table, LogsRoom(360, 300, has_ring=has_ring)))


def state_with(**secrecy):
    return stage_state(attrs.evolve(after(FAULTY).moment, secrecy=Secrecy(**secrecy)))


@pytest.mark.parametrize("table_of", [logs_table, figure_table])
def test_a_partition_leaves_room_for_the_badge(table_of):
    pieces = pieces_of(table_of(state_with()))
    [badge] = badges(pieces)
    assert [piece for piece in pieces if piece.box.touches(badge.box)] == [badge]


def test_cards_do_not_repeat_the_badge_of_a_ring():
    assert not badges(pieces_of(logs_table(state_with()), has_ring=True))


def test_an_author_can_keep_the_bug_secret():
    assert not badges(pieces_of(logs_table(state_with(details=USUAL_DETAILS - {"bugs"}))))


def test_an_author_can_show_the_badge_before_the_text_mentions_a_bug():
    assert without_bug_badge(state_with(given=frozenset({"bugs"}))).backdrop.bug_words


@pytest.mark.parametrize("fits_contents", [False, True])
def test_of_two_endings_only_the_faulty_one_has_the_badge(qapp, fits_contents):
    tables, style = [still_table(after(run)) for run in (FAULTY, CORRECT)], Style.of(LIGHT, QFont())
    series = LogsSeries(tables, QSizeF(500, 400), style, fits_contents=fits_contents)
    assert [len(badges(picture)) for picture in series.pictures] == [1, 0]
