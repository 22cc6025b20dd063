"""The areas and the names of the two groups of an argument."""

import random
from itertools import combinations, permutations

import pytest
from PySide6.QtCore import QPointF
from PySide6.QtGui import QPainterPath, QPainterPathStroker

from raftviz.core.explain.captions.caption import caption_at
from raftviz.core.explain.majorities.argument import MajorityArgument, ServerGroup
from raftviz.raft.sentences import say
from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.base.theme.primitive_painter import QtTypeface, qt_path, qt_pen
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.model.frame import still_frame
from raftviz.ui.stage.ring import shapes
from raftviz.ui.stage.ring.frames import cluster_picture
from raftviz.ui.stage.ring.group_areas import draw_groups, groups_sign
from raftviz.ui.stage.ring.layout import layout
from raftviz.ui.stage.ring.link_curves import curve_of
from raftviz.ui.stage.ring.symbol_data import TallySign
from tests.core.explain.moments import REFUSED
from tests.core.sim.whiteboards import board, play

SIZE = (420, 520)


def random_cases(count, has_sides):
    """Yield a layout, two random majorities, and their sign."""
    rng, servers = random.Random(count), tuple(range(1, count + 1))
    for _ in range(8):
        order, cut = rng.sample(servers, count), rng.randrange(1, count)
        sides = (tuple(sorted(order[:cut])), tuple(sorted(order[cut:]))) if has_sides else ()
        plan = layout(SIZE, servers, groups=sides)
        first, second = (frozenset(rng.sample(servers, count // 2 + 1)) for _ in range(2))
        groups = ServerGroup(first, "have x=B", 2), ServerGroup(second, "a majority", 3)
        yield (
            plan,
            groups,
            groups_sign(plan, MajorityArgument(groups, min(first & second), say(""))),
        )


def painted(figure):
    path = qt_path(figure.contour)
    return QPainterPathStroker(qt_pen(figure.stroke)).createStroke(path) if figure.stroke else path


@pytest.mark.long
@pytest.mark.usefixtures("qapp")
@pytest.mark.parametrize("has_sides", [False, True])
@pytest.mark.parametrize("count", [3, 4, 5, 7, 9])
def test_an_area_touches_exactly_its_members(count, has_sides):
    for plan, groups, sign in random_cases(count, has_sides):
        for group, figure in zip(groups, draw_groups(sign, LIGHT, QtTypeface("")), strict=False):
            area = painted(figure)
            for server in plan.servers:
                disc = QPainterPath()
                disc.addEllipse(QPointF(*plan.center(server)), plan.radius, plan.radius)
                assert area.intersects(disc) == (server in group.servers)


@pytest.mark.long
@pytest.mark.parametrize("has_sides", [False, True])
@pytest.mark.parametrize("count", [3, 4, 5, 7, 9])
def test_all_three_names_have_places_of_their_own(count, has_sides):
    for plan, (first, second), _ in random_cases(count, has_sides):
        shared = min(first.servers)
        rest = ServerGroup(frozenset(plan.servers) - first.servers | {shared}, second.name, 3)
        sign = groups_sign(plan, MajorityArgument((first, rest), shared, say("")))
        boxes = [box for _, box, _ in sign.names]
        assert len(boxes) == 3
        assert all(map(plan.is_free, boxes))
        assert not any(box.touches(other) for box, other in combinations(boxes, 2))


@pytest.mark.parametrize(("second", "named"), [({2, 3, 4}, 2), ({1, 2, 3, 4}, 0)])
def test_all_shared_servers_are_named_or_none(second, named):
    groups = ServerGroup(frozenset({1, 2, 3}), "old"), ServerGroup(frozenset(second), "new")
    sign = groups_sign(layout(SIZE, (1, 2, 3, 4, 5)), MajorityArgument(groups, 2, say("")))
    assert [name for name, _, _ in sign.names] == ["in both"] * named + ["old", "new"]


def test_the_ring_draws_the_groups_of_the_sentence():
    session = board(REFUSED)
    subject = caption_at(session.moment, session.milestones).subject
    picture = cluster_picture(still_frame(session.moment, (), subject), SIZE)
    assert "in both, have x=B, possible majority" in [
        shape.about for shape, *_ in shapes.whole(picture)
    ]


def test_the_ring_omits_groups_that_are_outdated():
    session = board(REFUSED)
    subject = caption_at(session.moment, session.milestones).subject
    play(session, "elect S3 with S1 S4; copy S3 -> S4")
    assert cluster_picture(still_frame(session.moment, (), subject), SIZE).groups is None


def test_a_name_keeps_away_from_a_tally():
    plan = layout(SIZE, (1, 2, 3, 4, 5))
    argument = MajorityArgument((ServerGroup(frozenset({1, 2, 3}), "old"),), 0, say(""))
    ((_, best, _),) = groups_sign(plan, argument).names
    tally = TallySign(None, None, Box.around(*best.at(0.5, -1), 2, 2), 0)
    ((_, box, _),) = groups_sign(plan, argument, (tally,)).names
    assert not box.touches(tally.box.grown(30, 30))


def test_the_name_of_a_booking_has_room_for_all_its_letters():
    name = "have Bob's booking"
    groups = (
        ServerGroup(frozenset({1, 2, 3}), name, 2),
        ServerGroup(frozenset({3, 4, 5}), "voters", 3),
    )
    sign = groups_sign(layout(SIZE, (1, 2, 3, 4, 5)), MajorityArgument(groups, 3, say("")))
    widths = {text: box.w for text, box, _ in sign.names}
    assert widths[name] == pytest.approx(text_width(name, sign.font, bold=True))


@pytest.mark.parametrize("size", [SIZE, (435, 540)])
@pytest.mark.parametrize("first", range(7))
def test_no_token_of_seven_servers_passes_over_a_name(size, first):
    plan = layout(size, tuple(range(1, 8)))
    old, new = (frozenset((first + at + step) % 7 + 1 for at in range(4)) for step in (0, 3))
    groups = ServerGroup(old, "have x=B", 2), ServerGroup(new, "voted for S1", 3)
    sign = groups_sign(plan, MajorityArgument(groups, min(old & new), say("")))
    curves = [curve_of(plan, *ends) for ends in permutations(plan.servers, 2)]
    assert len(sign.names) == 3
    for _, box, _ in sign.names:
        assert not any(curve.meets(box.grown(plan.token, plan.token)) for curve in curves)
