"""How a diagram uses spare room, and what gives way first if the room is scarce."""

import re
from itertools import pairwise

import attrs
import pytest

from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.ui.base.theme.primitives import Figure, circle
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.diagram.drawing.glyphs import sheet_drawing
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.diagram.layout.fitting import lay_out
from raftviz.ui.stage.diagram.layout.growth import shown_items
from raftviz.ui.stage.diagram.layout.sizes import SIGN_HEIGHT, DiagramSizes
from tests.core.session.sample_runs import shipped
from tests.core.sim.whiteboards import COMMITTED, FIGURE_8_C, WRITTEN, board, play
from tests.ui.fixed_typeface import FixedTypeface
from tests.ui.stage.diagram import oracle
from tests.ui.stage.diagram.sheets import labels_of, moment_at, scope_of

FONT = 15


def sheet_in(scope, width, height, **sizes):
    return lay_out(
        [DiagramDraft(scope)], width, height, DiagramSizes(FixedTypeface(), FONT, **sizes)
    )


def content_of(sheet):
    places = sheet.panels[0].places
    words = {note.text for it in places.marks for note, _ in it.notes if note.form != "hint"}
    return places.diagram.since, len(places.arrows), words, [*sheet.log_columns]


def test_a_short_run_grows_by_the_largest_factor():
    sheet = sheet_in(scope_of(board(WRITTEN)), 2400, 1200)
    assert {label.size for label in labels_of(sheet)} == {1.6 * FONT}


def test_a_low_sheet_does_not_grow():
    assert sheet_in(scope_of(board(WRITTEN)), 2400, 330).sizes.font == FONT


@pytest.mark.slow
@pytest.mark.parametrize("moves", [COMMITTED, FIGURE_8_C], ids=["commit", "Figure 8"])
def test_growing_costs_no_event_no_label_and_no_log(moves):
    scope, fonts = scope_of(board(moves)), set()
    for width in range(600, 3600, 250):
        sheet = sheet_in(scope, width, 700)
        assert content_of(sheet) == content_of(sheet_in(scope, width, 700, most_growth=1))
        assert sheet.height <= 700
        oracle.check_labels(sheet)
        fonts.add(sheet.sizes.font)
    assert min(fonts) == FONT < max(fonts)


def test_lanes_spread_to_five_tiles_at_most():
    sheet = sheet_in(scope_of(board(COMMITTED)), 1300, 3000)
    for above, below in pairwise(sheet.panels[0].places.ys.values()):
        assert below - above == pytest.approx(5 * SIGN_HEIGHT * sheet.sizes.font)


def test_columns_spread_over_the_width():
    places = sheet_in(scope_of(board(COMMITTED)), 2400, 330).panels[0].places
    assert max(places.xs.values()) > places.area.at(0.8, 0)[0]


def test_an_enlarged_diagram_does_not_move_while_it_grows():
    scope = scope_of(board(COMMITTED))
    sheet = sheet_in(scope, 2400, 1200)
    places = sheet.panels[0].places
    early, late = (
        {it.box for it in shown_items(places, moment_at(scope.end, count))}
        for count in (scope.end.count // 2, scope.end.count)
    )
    assert sheet.sizes.font > FONT
    assert set() < early < late


@pytest.mark.slow
def test_figure_8_is_whole_with_its_logs_in_the_width_of_a_laptop():
    scope = scope_of(shipped("figure-8-moves"))
    sheet = lay_out([DiagramDraft(scope)], 1330, 600, DiagramSizes(FixedTypeface()))
    assert sheet.is_whole
    assert not sheet.panels[0].places.diagram.joins_elections
    assert 2 in sheet.log_columns
    oracle.check_labels(sheet)


@pytest.mark.slow
def test_a_crowded_diagram_keeps_its_reasons_under_another_secrecy():
    scope = scope_of(board(FIGURE_8_C))
    sheets = (sheet_in(scope, width, 500) for width in range(2000, 600, -50))
    sheet = next(it for it in sheets if it.panels[0].places.diagram.is_crowded)
    present = attrs.evolve(scope.end, secrecy=Secrecy(hides_clients=True))
    reasons = {sign.reason for it in DiagramDraft(scope).marks for sign in it.signs if sign.reason}
    assert sheet.is_whole
    assert {"no"} < {"no", *reasons} <= {label.text for label in labels_of(sheet, present)}
    oracle.check_labels(sheet, present)


def test_only_a_tile_abbreviates_a_term():
    sheet = sheet_in(scope_of(board(FIGURE_8_C), first=board(WRITTEN).count), 3000, 700)
    short = [label for label in labels_of(sheet) if re.search(r"\bt\d", label.text)]
    assert min(label.x for label in short) > sheet.logs_left


def test_a_message_on_its_way_ends_in_a_ring():
    sheet = sheet_in(scope_of(board(f"{WRITTEN}; copy S1 -> S2 but hold request")), 1300, 500)
    (tip,) = (it.path[-1] for it in sheet.panels[0].places.arrows if it.arrow.fate == "flying")
    shapes = [it.contour for it in sheet_drawing(sheet, LIGHT) if isinstance(it, Figure)]
    assert circle(*tip, 0.28 * sheet.sizes.font) in shapes


def test_an_earlier_message_that_is_not_delayed_begins_after_the_starting_state_of_its_sender():
    scope = scope_of(board(f"{WRITTEN}; copy S1 -> S2"), first=board(WRITTEN).count + 1)
    places = sheet_in(scope, 1300, 500).panels[0].places
    start = next(it for it in places.starts if it.mark.lane == 1)
    assert [it.arrow.lanes for it in places.arrows if it.arrow.origin < scope.first] == [(1, 2)]
    assert min(it.path[0][0] for it in places.arrows) >= start.box.at(1, 0)[0]


def test_a_delayed_message_passes_below_the_starting_state_of_its_sender():
    session = board(f"{WRITTEN}; copy S1 -> S2 but hold request")
    first = session.count
    scope = scope_of(play(session, "release message S1 -> S2"), first=first)
    places = sheet_in(scope, 1300, 500).panels[0].places
    start = next(it for it in places.starts if it.mark.lane == 1)
    _, left, right, _ = next(it.path for it in places.arrows if it.arrow.lanes == (1, 2))
    assert left[0] == pytest.approx(start.box.x)
    assert right[0] >= start.box.at(1, 0)[0]
    assert left[1] == right[1] > start.box.at(0, 1)[1]


def test_a_sheet_that_may_not_cut_stays_empty_instead():
    room = [DiagramDraft(scope_of(board(FIGURE_8_C)))], 500, 500, DiagramSizes(FixedTypeface())
    assert lay_out(*room).is_cut
    assert not lay_out(*room, may_cut=False).panels


def test_a_crowded_diagram_has_no_tick_beside_a_tile():
    session = board(f"{COMMITTED}; copy S1 -> S4")
    diagram = DiagramDraft(scope_of(session)).diagram()
    usual, crowded = (
        next([sign.form for sign in it.signs] for it in reversed(form.marks) if it.lane == 4)
        for form in (diagram, diagram.crowded)
    )
    assert sorted(usual) == sorted(["symbol", *crowded])


def test_a_counted_vote_does_not_repeat_its_sign():
    session = board("elect S1 with S2 but hold request", "3")
    first = session.count
    sheet = sheet_in(scope_of(play(session, "release message S1 -> S2"), first=first), 1300, 500)
    assert [label.text for label in labels_of(sheet)].count("yes") == 1
