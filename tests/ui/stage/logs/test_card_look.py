"""A card is tinted, begins with its server's symbol, and has room for the lines that its run has needed."""

from itertools import pairwise

import pytest
from msgspec.structs import replace
from PySide6.QtCore import QVariantAnimation

from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import Figure, Label
from raftviz.ui.base.theme.theme import DARK, LIGHT, PROJECTOR
from raftviz.ui.stage.logs.glyphs import draw_look
from raftviz.ui.stage.logs.pieces import CapsuleLook, CardLook, CommittedLook, HeadLook
from raftviz.ui.stage.logs.widget import LogsView
from raftviz.ui.stage.model.cards.heads import RowHead
from raftviz.ui.stage.model.frame import still_frame
from tests.core.sim.worlds import do, led_by
from tests.ui.fixed_typeface import FixedTypeface
from tests.ui.stage.logs.tables import moments, now, table_at

HEAD, LOW_HEAD = Box(0, 0, 150, 42), Box(0, 0, 150, 18)


def drawn(look, box, kind=Figure, theme=LIGHT):
    return [it for it in draw_look(look, box, theme, FixedTypeface()) if isinstance(it, kind)]


def head(form, role="", name="S1"):
    return HeadLook(RowHead(name, role, 1, "1", is_crashed=form == "crashed", form=form), 12)


@pytest.mark.parametrize("theme", [LIGHT, DARK, PROJECTOR])
def test_only_a_leader_and_a_crashed_server_have_a_border(theme):
    looks = CardLook(), CardLook(side=1), CardLook(term=1), CardLook(is_crashed=True)
    strokes = [bool(drawn(look, HEAD, theme=theme)[0].stroke) for look in looks]
    assert strokes == [False, False, True, True]


def test_a_head_has_the_form_of_its_server():
    world = led_by(1, 3)
    do(world, "crash S3")
    assert [row.head.form for row in table_at(now(world)).rows] == ["leader", "follower", "crashed"]


@pytest.mark.parametrize("box", [HEAD, LOW_HEAD])
def test_the_form_and_not_the_word_decides_on_the_crown(box):
    assert LIGHT.gold in [it.fill for it in drawn(head("leader"), box)]
    assert LIGHT.gold not in [it.fill for it in drawn(head("follower", "leader"), box)]


@pytest.mark.parametrize("box", [HEAD, LOW_HEAD])
def test_a_crashed_server_has_a_dark_bar(box):
    assert LIGHT.text in [it.fill for it in drawn(head("crashed", "crashed"), box)]


def test_a_change_of_the_role_moves_neither_the_name_nor_the_role():
    heads = [head(form, form) for form in ("follower", "candidate", "leader")]
    assert len({tuple(it.x for it in drawn(look, HEAD, Label)) for look in heads}) == 1


def test_a_long_name_stands_beside_the_symbol():
    assert drawn(head("follower", name="etcd-east"), HEAD, Label)[0].text == "etcd-east"


def test_a_short_name_stands_where_the_longest_name_does():
    short = replace(head("follower"), longest_name="etcd-east")
    looks = short, head("follower", name="etcd-east")
    assert len({drawn(look, HEAD, Label)[0].x for look in looks}) == 1


def test_a_receipt_is_a_yellow_ticket():
    assert drawn(CapsuleLook(("Ann",), "receipt"), LOW_HEAD)[0].fill == LIGHT.ticket


@pytest.mark.parametrize("is_disputed", [False, True])
def test_a_tile_of_the_committed_log_has_a_padlock_unless_it_has_a_rival(is_disputed):
    look = CommittedLook(2, 1, "Ann", 12, is_disputed=is_disputed)
    assert (len(drawn(look, Box(0, 0, 39, 40))) == 1) == is_disputed


@pytest.fixture
def view(qtbot):
    view = LogsView()
    qtbot.addWidget(view)
    view.resize(600, 540)
    with qtbot.waitExposed(view):
        view.show()
    return view


def heights(view, world):
    found = []
    for moment in (*moments(world), *moments(world)[:1]):
        view.show_frame(still_frame(moment))
        found.append(view.grid.card(0).h)
    return found


def test_the_cards_of_a_run_only_grow(view):
    view.show_frame(still_frame(now(led_by())))
    quiet = view.grid.card(0).h
    found = heights(view, led_by())
    assert found == sorted(found)
    assert found[-1] > quiet


def test_another_run_does_not_keep_the_room_of_the_one_before(view):
    grown = heights(view, led_by())[-1]
    view.show_frame(still_frame(now(led_by())))
    assert view.grid.card(0).h < grown


def test_cards_grow_in_small_steps(view):
    view.reserve.is_smooth = True
    view.show_frame(still_frame(now(led_by())))
    found = [view.grid.card(4).y]
    view.reserve.keep(1)
    growth = view.findChild(QVariantAnimation)
    for time in range(0, growth.duration() + 10, 10):
        growth.setCurrentTime(time)
        found.append(view.grid.card(4).y)
    steps = [after - before for before, after in pairwise(found)]
    assert 0 <= min(steps) <= max(steps) < sum(steps) / 4
    assert view.reserve.lines == 1
