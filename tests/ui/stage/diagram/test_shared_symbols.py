"""A diagram has the crown, the hexagon, the padlock and the ticket of the stage."""

import pytest

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.ui.base.theme.cluster_symbols import body_contour
from raftviz.ui.base.theme.primitive_painter import QtTypeface
from raftviz.ui.base.theme.primitives import Figure
from raftviz.ui.base.theme.theme import LIGHT, THEMES, contrast
from raftviz.ui.stage.diagram.drawing.panel_drawing import grayed
from raftviz.ui.stage.diagram.drawing.symbols import note_drawing, sign_drawing
from raftviz.ui.stage.diagram.events.model import LaneNote, LaneSign
from raftviz.ui.stage.diagram.layout.sizes import DiagramSizes

WIN, TICKET = LaneSign("symbol", term=1, kind=Kind.WIN), LaneNote("ticket", "Ann: seat 1")


@pytest.fixture
def sizes(qapp):
    return DiagramSizes(QtTypeface(qapp.font().family()))


def figures(sign, sizes, theme=LIGHT):
    drawing = sign_drawing(sign, sizes.sign(sign), theme, sizes)
    return [part for part in drawing if isinstance(part, Figure)]


def test_a_win_has_a_golden_crown(sizes):
    assert [figure.fill for figure in figures(WIN, sizes)] == [LIGHT.term(1).solid, LIGHT.gold]


def test_an_election_begins_in_a_hexagon(sizes):
    sign = WIN._replace(kind=Kind.ELECTION)
    hexagon = body_contour((0, 0), sizes.sign(sign).h / 2, "candidate")
    assert figures(sign, sizes)[0].contour == hexagon


@pytest.mark.parametrize("is_committed", [True, False])
def test_only_a_committed_tile_has_a_padlock(sizes, is_committed):
    sign = LaneSign("tile", "x=1", 1, is_committed=is_committed)
    fills = [figure.fill for figure in figures(sign, sizes)]
    assert (LIGHT.term(1).on_solid in fills) == is_committed


@pytest.mark.parametrize(("color", "fill"), [("", LIGHT.ticket), (LIGHT.broken, LIGHT.broken)])
def test_a_ticket_is_yellow_unless_it_is_broken(sizes, color, fill):
    paper, _ = note_drawing(TICKET, sizes.note(TICKET), LIGHT, sizes, color)
    assert paper.fill == fill


@pytest.mark.parametrize("theme", THEMES.values(), ids=THEMES)
def test_what_both_runs_have_is_gray_but_legible(sizes, theme):
    paper, text = note_drawing(TICKET, sizes.note(TICKET), grayed(theme), sizes)
    disc, crown = figures(WIN, sizes, grayed(theme))
    assert {paper.fill, crown.fill}.isdisjoint({theme.ticket, theme.gold})
    assert contrast(text.color, paper.fill) >= 4.5
    assert contrast(crown.fill, disc.fill) >= 3
