"""At a step, the messages of other waves are faint, and the cards of the wave's servers are outlined."""

import attrs
import pytest

from raftviz.core.explain.captions.caption import shown_caption
from raftviz.core.session.selection import PickedMessage
from raftviz.ui.base.theme.primitive_painter import QtTypeface
from raftviz.ui.base.theme.theme import THEMES, contrast
from raftviz.ui.stage.logs.grid import LogsRoom
from raftviz.ui.stage.logs.layout import grid_for
from raftviz.ui.stage.logs.marks import subject_marks
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.frame import still_frame
from raftviz.ui.stage.ring import message_glyphs
from raftviz.ui.stage.ring.frames import cluster_picture
from raftviz.ui.stage.ring.picture import Marks
from tests.ui.teaching.export.pages import block_of, session_of, whole, write_page

RIVALS = "cluster 3 seed=1 disk=0ms\ntimeout S1\nrun 2ms\ntimeout S2"
RING = (500, 500)


def frame_after(text, later_us=0):
    session = session_of(text)
    session.go_to_end()
    moment = attrs.evolve(session.moment, time_us=session.time_us + later_us)
    return still_frame(moment, (), shown_caption(session, session.told_moment).subject)


def faint_tokens(frame, selected=None):
    tokens = cluster_picture(frame, RING, marks=Marks(selected)).tokens
    return [token for token in tokens if token.face.is_faint]


def test_the_requests_of_a_rival_are_faint():
    assert [token.face.text for token in faint_tokens(frame_after(RIVALS))] == ["vote for S1?"] * 2


def test_no_message_is_faint_after_time_has_passed():
    assert not faint_tokens(frame_after(RIVALS, later_us=1000))


def test_a_click_selects_a_faint_message_and_restores_its_colors():
    frame = frame_after(RIVALS)
    clicked, other = faint_tokens(frame)
    picked = cluster_picture(frame, RING).at(clicked.x, clicked.y)
    assert picked == PickedMessage(clicked.id)
    assert [token.id for token in faint_tokens(frame, picked)] == [other.id]


def test_faint_words_are_legible_in_each_theme(qapp):
    face = faint_tokens(frame_after(RIVALS))[0].face
    for theme in THEMES.values():
        body, label = message_glyphs.message(face, theme, QtTypeface(qapp.font().family()))
        assert contrast(body.fill, label.color) >= 4.5


@pytest.mark.parametrize(("later_us", "places"), [(0, [1]), (1000, [])])
def test_a_card_is_outlined_while_its_wave_is_the_present_one(later_us, places):
    frame = frame_after(RIVALS, later_us)
    table = logs_table(frame.state, frame.subject)
    grid = grid_for(table, LogsRoom(600, 500))
    assert [mark.box for mark in subject_marks(table, grid)] == [*map(grid.card, places)]


def test_a_drop_does_not_outline_the_receivers_of_other_requests():
    start = "cluster 5 seed=1 disk=0ms\ntimeout S1\nuntil in_flight(RequestVote) == 1"
    assert not frame_after(f"{start}\ndrop RequestVote S1 -> *").subject.actors


@pytest.mark.slow
@pytest.mark.usefixtures("qapp")
def test_a_page_has_faint_tokens_for_the_requests_of_a_rival(tmp_path):
    run = whole(session_of(f"{RIVALS}\nrun 1ms"))
    data = block_of(write_page(tmp_path / "run.html", run), "data")
    ring = data["slides"][0]["panes"][0]["diagram"]
    rows = ring["faint"][str(len(run.stretches[0]))]
    assert [ring["messages"][row][4] for row in rows] == [0, 0]  # The times of sending.
    for look in (ring["messages"][row][2] for row in rows):
        assert ring["looks"][ring["faintLooks"][str(look)]][1] != ring["looks"][look][1]
