"""The lanes of an answer end in its roll call, or its steps stand beside them."""

from itertools import combinations

import attrs
import pytest
from PySide6.QtCore import QPointF, Qt

from raftviz.core.explain.causes.fates import Fate
from raftviz.core.explain.pages.answer import RollCall, RollLine
from raftviz.raft.quorum import Configuration
from raftviz.raft.sentences import as_phrase
from raftviz.ui.base.theme.primitives import Label
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.diagram.drawing.roll_glyphs import line_drawing
from raftviz.ui.stage.diagram.drawing.words import sheet_description
from raftviz.ui.stage.diagram.events.answer_draft import draft_of
from raftviz.ui.stage.diagram.events.causes import why_scope
from raftviz.ui.stage.diagram.events.messages import ended_flight
from raftviz.ui.stage.diagram.widgets.view import DiagramView
from tests.ui.stage.diagram import answers
from tests.ui.stage.diagram.answers import booking, election
from tests.ui.stage.diagram.sheets import after_script, labels_of, sheet_of


def lines_of(scope):
    return sheet_of(scope).panels[0].frame.roll_call


def fates_of(scope):
    return {it.arrow.lanes: it.arrow.fate for it in sheet_of(scope).panels[0].places.arrows}


def with_count(**changes):
    answer = election().cited.answer
    call = attrs.evolve(answer.roll_call, count=attrs.evolve(answer.roll_call.count, **changes))
    return why_scope(election().end, attrs.evolve(answer, roll_call=call))


def test_each_request_and_response_is_drawn():
    lost = {(1, server): "lost" for server in (3, 4, 5)}
    assert fates_of(election()) == {(1, 2): "arrived", (2, 1): "arrived", **lost}


def test_a_response_on_its_way_is_drawn():
    assert fates_of(election(run="run 15ms"))[2, 1] == "flying"


def test_a_counted_response_is_thick_without_a_result():
    places = sheet_of(election()).panels[0].places
    (response,) = (it.arrow for it in places.arrows if it.arrow.is_response)
    assert [arrival for it in places.marks for arrival in it.mark.counted] == [response.arrival]


def test_a_refusal_is_not_thick_even_if_its_server_is_counted_later():
    end = after_script("raft 1\ncluster 3 latency=10ms\ntimeout S1\ntimeout S2\nrun 40ms\n").moment
    events = tuple(
        at
        for at in range(end.count)
        if (it := ended_flight(end.branch[at])) and 3 not in (it.source, it.target)
    )
    call = RollCall((RollLine(2, Fate.COUNTED, as_phrase("S2 was counted"), events=events),))
    places = sheet_of(answers.scope_for(end, events[:1], roll_call=call)).panels[0].places
    refusals = {it.arrival for it in places.diagram.arrows if it.is_response and it.lanes == (2, 1)}
    assert refusals
    assert refusals.isdisjoint(arrival for it in places.marks for arrival in it.mark.counted)


def test_a_fault_that_is_only_near_is_not_drawn():
    texts = [label.text for label in labels_of(sheet_of(election()))]
    assert "partition: S1 S2, 10 ms" in texts
    assert not any("cut" in text for text in texts)


def test_each_line_stands_at_its_lane_and_is_bold_only_if_it_decides():
    frame = sheet_of(election()).panels[0].frame
    lines = frame.roll_call[1:]
    assert {it.mark.lane: it.box.at(0, 0.5)[1] for it in lines} == pytest.approx(frame.ys)
    assert {it.mark.lane for it in lines if it.rows[0].is_bold} == {3, 4, 5}


def test_the_tally_has_a_slot_for_each_needed_server():
    (row,) = lines_of(election())[0].sign.tally.rows
    assert (row.names, row.empty) == (("S1", "S2"), 1)


def test_joint_consensus_has_two_rows():
    groups = election().cited.answer.roll_call.count.groups * 2
    scope = with_count(members=Configuration((1, 2, 3), (1, 4, 5)), groups=groups)
    assert {label.text for label in labels_of(sheet_of(scope))} >= {"old", "new"}


def test_a_count_that_promises_no_result_has_no_slots():
    assert lines_of(with_count(is_plain=False))[0].sign is None


def test_each_fate_has_a_shape_of_its_own():
    sheet = sheet_of(election())
    line = attrs.evolve(sheet.panels[0].frame.roll_call[1], rows=())
    drawings = (line_drawing(attrs.evolve(line, sign=it), LIGHT, sheet.sizes) for it in Fate)
    shapes = {
        tuple(it.text if isinstance(it, Label) else (it.contour, bool(it.fill)) for it in drawing)
        for drawing in drawings
    }
    assert len(shapes) == len(Fate)


@pytest.mark.slow
@pytest.mark.parametrize("servers", [0, 5, 9])
@pytest.mark.parametrize(
    ("width", "height", "font"), [(760, 380, 13), (1600, 750, 13), (1000, 400, 18)]
)
def test_the_lines_are_whole_and_cover_nothing(servers, width, height, font):
    sheet = sheet_of(
        election(servers) if servers else booking(), width=width, height=height, font=font
    )
    frame, texts = sheet.panels[0].frame, {label.text for label in labels_of(sheet)}
    assert texts >= {row.text for line in frame.roll_call for row in line.rows}
    assert not any(one.box.touches(other.box) for one, other in combinations(frame.roll_call, 2))
    for x, y, w, h in (line.box for line in frame.roll_call):
        assert frame.right <= x <= width - w + 0.01
        assert 0 <= y <= sheet.height - h


def test_the_logs_give_way_before_the_roll_call():
    wide, narrow = (sheet_of(booking(), width=width) for width in (1600, 560))
    assert wide.log_columns
    assert not narrow.log_columns
    assert len(narrow.panels[0].frame.roll_call) == len(booking().cited.steps)


def test_a_passenger_has_a_lane_with_each_attempt():
    (ann,) = booking().cited.clients
    assert fates_of(booking()).keys() >= {(ann, 2), (2, ann), (ann, 1), (1, ann)}


def test_the_narrowest_diagram_keeps_each_attempt_and_the_number_of_each_step():
    outline = draft_of(booking()).outline()
    numbers = [at for mark in outline.marks for note in mark.notes for at in note.numbers]
    assert numbers == [1, 2, 3, 4]
    assert [min(it.lanes) for it in outline.arrows if not it.is_response] == [
        *booking().cited.clients
    ] * 4


def test_a_step_has_its_time():
    assert "100 ms" in {row.text for row in lines_of(booking())[0].rows}


def test_screen_readers_hear_the_lines():
    assert f"S3: {answers.LOST}, {answers.CAUSE}." in sheet_description(sheet_of(election()))


@pytest.fixture
def view(qtbot):
    view = DiagramView(LIGHT)
    qtbot.addWidget(view)
    view.resize(1300, 500)
    view.show_scopes([election()])
    return view


def test_a_click_on_a_line_chooses_its_event_and_one_on_the_tally_none(qtbot, view):
    chosen = []
    view.event_chosen.connect(chosen.append)
    tally, *_, last = view.sheet.panels[0].frame.roll_call
    for line in (tally, last):
        at = QPointF(*line.box.at(0.5, 0.5)).toPoint()
        qtbot.mouseClick(view, Qt.MouseButton.LeftButton, pos=at)
    assert chosen == [election().cited.lines[-1].events[-1]]


def test_a_win_whose_round_is_partly_drawn_has_its_votes():
    end = after_script("raft 1\ncluster 3 latency=10ms disk=0ms\ntimeout S1\nrun 35ms\n").moment
    ends = [
        at for at in range(end.count) if (it := ended_flight(end.branch[at])) and it.target == 3
    ]
    arrows = draft_of(answers.scope_for(end, ends)).arrows
    assert [it.lanes for it in arrows if it.is_response and it.fate == "arrived"] == [(2, 1)]
