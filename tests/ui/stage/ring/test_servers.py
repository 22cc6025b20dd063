"""The floor, and the shapes of servers and of what belongs to them."""

from math import dist

import pytest

from raftviz.core.sim.host import Status
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.ring import shapes
from raftviz.ui.stage.ring.layout import layout
from raftviz.ui.stage.ring.symbol_data import ServerFace, ServerSign
from tests.core.sim.worlds import played
from tests.ui.fixed_typeface import FixedTypeface
from tests.ui.worlds import picture


def election():
    return picture(played("cluster 5\nwhiteboard on\nelect S1 with S2").world)


def drawn(placed):
    return [*placed[0].draw(LIGHT, FixedTypeface())]


def test_the_floor_lies_below_everything():
    assert drawn(next(shapes.whole(election())))[0].fill == LIGHT.floor


@pytest.mark.parametrize("role", ["follower", "candidate", "leader"])
def test_an_outline_has_the_shape_of_its_server(role):
    sign = ServerSign(1, ServerFace("S1", 1, role, Status.UP, 36, 13), 0, 0)
    body, outline = drawn(shapes.server(sign))[0], drawn(shapes.outline(sign))[0]
    assert [step[0] for step in outline.contour] == [step[0] for step in body.contour]


def test_a_tally_touches_its_server():
    shown = election()
    (sign,) = shown.tallies
    assert dist(sign.tail[2:], shown.plan.center(1)) == pytest.approx(shown.server(1).face.body)


def test_tallies_are_painted_last():
    shown = election()
    keys = [shape.key for shape, _, _ in shapes.tallies(shown.tallies)]
    assert [shape.key for shape, _, _ in shapes.whole(shown)][-len(keys) :] == keys


def test_a_full_timer_is_weaker_than_the_outline_of_a_candidate():
    sign = ServerSign(1, ServerFace("S1", 1, "candidate", Status.UP, 36, 13), 0, 0)
    body, timer = drawn(shapes.server(sign))[0], drawn(shapes.timer(sign.face)[1:])[0]
    assert timer.stroke.width < 0.75 * body.stroke.width


def test_a_taller_floor_has_larger_servers():
    low, tall = (layout((400, height), (1, 2, 3, 4, 5)) for height in (420, 620))
    assert tall.radius > low.radius


def test_in_a_crowd_with_large_text_all_numbers_have_one_size():
    faces = (ServerFace(name, 1, "follower", Status.UP, 8, 18) for name in ("1", "11"))
    short, long = (drawn(shapes.server(ServerSign(1, face, 0, 0)))[-1] for face in faces)
    assert short.size == long.size
