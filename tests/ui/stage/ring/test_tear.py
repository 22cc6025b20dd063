"""A partition tears the ring, and moves as few servers as possible."""

from itertools import combinations, permutations, product
from math import dist
from random import Random

import pytest

from raftviz.teaching.lessons.model.pointers import read_pointer
from raftviz.ui.base.theme.theme import LIGHT, THEMES, contrast
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.frame import StageFrame
from raftviz.ui.stage.model.ring_order import with_neighbors
from raftviz.ui.stage.model.state import stage_state
from raftviz.ui.stage.motion.gestures import REGROUP, duration_ms
from raftviz.ui.stage.ring import shapes, tear
from raftviz.ui.stage.ring.frames import cluster_picture
from raftviz.ui.stage.ring.layout import layout
from raftviz.ui.stage.ring.link_curves import curve_of
from raftviz.ui.stage.ring.message_glyphs import arrowhead
from raftviz.ui.stage.ring.planned_partition import Direction, PlannedPartition
from tests.core.sim.worlds import a_world, do, played
from tests.ui.stage.ring.moving import places_in_motion
from tests.ui.worlds import now, picture, step_until

RING = (385.0, 535.0)


def after(*actions):
    seen = a_world()
    for action in actions:
        do(seen, action)
    return now(seen)


def order_after(*actions):
    return stage_state(after(*actions)).backdrop.order


def random_groups(count, most):
    random = Random(count)
    for _ in range(8):
        servers = random.sample(range(1, count + 1), count)
        cuts = sorted(random.sample(range(1, count), random.randrange(1, min(count, most))))
        parts = zip([0, *cuts], [*cuts, count], strict=True)
        yield tuple(sorted(tuple(sorted(servers[start:end])) for start, end in parts))


def are_neighbors(order, groups):
    owners = [group for server in order for group in groups if server in group]
    return sum(owner != owners[at - 1] for at, owner in enumerate(owners)) == len(groups)


def moved(order):
    return sum(server != place for place, server in enumerate(order, 1))


@pytest.mark.parametrize("groups", ["S3", "S1 S2", "S5 S1", "S1 | S2 S3 | S4 S5"])
def test_neighbors_keep_their_places(groups):
    assert picture(after(f"partition {groups}")).plan.servers == picture(after()).plan.servers


@pytest.mark.parametrize("count", [4, 5, 6])
def test_as_few_servers_as_possible_move(count):
    servers = tuple(range(1, count + 1))
    for groups in random_groups(count, 4):
        possible = {it: moved(it) for it in permutations(servers) if are_neighbors(it, groups)}
        assert possible[with_neighbors(servers, groups)] == min(possible.values())


def test_a_second_cut_through_the_ring_moves_no_server():
    order = order_after("partition S1 S3")
    for at in range(5):
        assert order_after("partition S1 S3", f"partition S{order[at - 1]} S{order[at]}") == order


def test_healing_restores_the_order():
    assert order_after("partition S1 S3", "heal", "partition S2") == (1, 2, 3, 4, 5)


def test_servers_that_change_places_pass_each_other():
    torn = after("partition S1 S3")
    halfway = places_in_motion(after(), torn, "server", duration_ms(REGROUP) / 2)
    assert halfway != places_in_motion(after(), torn, "server", duration_ms(REGROUP))
    for one, other in combinations(halfway.values(), 2):
        assert dist(one, other) > 1.99 * picture(torn).plan.radius


def test_a_planned_partition_moves_no_server():
    moment, plan = after(), PlannedPartition(frozenset({1, 3}), frozenset({2, 4, 5}))
    state = stage_state(moment, preview=plan.preview(moment.network))
    shown = cluster_picture(StageFrame(state, 0), RING).plan
    assert shown.servers == picture(moment, size=RING).plan.servers
    assert all(map(shown.side_of, shown.servers))


def planned_state(direction=Direction.BOTH):
    moment, plan = after(), PlannedPartition(frozenset({1, 2}), frozenset({3, 4, 5}), direction)
    return stage_state(moment, preview=plan.preview(moment.network))


def test_a_planned_partition_says_nothing_about_commits():
    assert [side.verdict for side in planned_state().sides] == ["", ""]


def test_a_planned_partition_tints_no_card():
    assert not any(row.head.side for row in logs_table(planned_state()).rows)


def dashed_lines(ring):
    figures = [part for shape, _, _ in shapes.ground(ring) for part in shape.draw(LIGHT, None)]
    return [figure for figure in figures if figure.stroke and figure.stroke.dashes]


@pytest.mark.parametrize("direction", Direction)
def test_a_planned_partition_is_dashed(direction):
    assert dashed_lines(cluster_picture(StageFrame(planned_state(direction), 0), RING))


def test_a_real_partition_is_not_dashed():
    assert not dashed_lines(picture(after("partition S1 S2")))


def test_the_proposed_sides_are_neighbors_on_the_ring():
    assert PlannedPartition.of_network(after().network, (1, 3, 2, 4, 5), 2).first == {2, 4}


@pytest.mark.long
@pytest.mark.parametrize("size", [RING, (240.0, 395.0), (780.0, 267.0)])
@pytest.mark.parametrize("count", [2, 3, 4, 5, 7, 9, 25])
def test_no_tear_touches_a_server(count, size):
    for groups in random_groups(count, 9):
        plan = layout(size, tuple(range(1, count + 1)), groups=groups)
        for area, server in product(plan.sides, plan.servers):
            assert area.faces(plan.center(server)) == (server in area.servers)
            assert all(tear.distance(*plan.center(server)) > plan.radius for tear in area.tears)


@pytest.mark.long
@pytest.mark.parametrize("count", [2, 3, 4, 5, 6, 7])
def test_each_side_has_its_words_and_contains_its_curves(count):
    for groups in random_groups(count, 3):
        plan = layout(RING, tuple(range(1, count + 1)), groups=groups)
        for area in plan.sides:
            assert area.caption.h
            for ends in permutations(area.servers, 2):
                assert all(map(area.faces, curve_of(plan, *ends).points(16)))


def test_a_request_to_the_far_side_starts_at_its_client():
    plan = layout(RING, (1, 2, 3, 4, 5), (-1,), groups=((1, 2), (3, 4, 5)))
    assert plan.clients[-1].grown(0, plan.font).contains(*curve_of(plan, -1, 4).at(0))


def test_the_requests_of_an_isolated_candidate_have_room():
    seen = played("cluster 5 seed=1\npartition S1\ntimeout S1\nrun 4ms").world
    boxes = [sign.box for sign in picture(seen, size=RING).tokens]
    assert [one.touches(other) for one, other in combinations(boxes, 2)] == [False] * 6


@pytest.mark.parametrize("minority", ["S1 S2", "S3 S4"])
def test_the_larger_side_has_the_first_tint(minority):
    sides = picture(after(f"partition {minority}")).sides
    assert {len(sign.servers): sign.number for sign in sides} == {3: 1, 2: 2}


def test_each_card_has_the_tint_of_its_side():
    moment = after("partition S1 S4 | S2 | S3 S5")
    tints = {server: sign.number for sign in picture(moment).sides for server in sign.servers}
    assert {row.server: row.head.side for row in logs_table(stage_state(moment)).rows} == tints
    assert {*tints.values()} == {1, 2, 3}


@pytest.mark.parametrize("theme", THEMES.values(), ids=THEMES)
def test_text_is_legible_on_each_tint(theme):
    for number, ink in product(range(1, 10), (theme.muted, theme.accent, theme.broken)):
        assert contrast(ink, theme.side(number)) >= 4.5


def test_a_link_to_an_island_names_a_side():
    assert read_pointer("island:S2", 3) == read_pointer("side:S2", 3)


@pytest.mark.parametrize("flown", ["1ms", "6ms"])
@pytest.mark.parametrize("isolated", [1, 3])
def test_no_message_and_no_line_crosses_the_tear(flown, isolated):
    start = "cluster 5 latency=10ms disk=0ms\ntimeout S1"
    shown = picture(played(f"{start}\nrun {flown}\npartition S{isolated}").world, size=RING)
    area = shown.plan.side_of(isolated)
    assert len(shown.curves) == 4
    for sign in shown.curves:
        assert len({*map(area.faces, sign.curve.points(10)[1:-1])}) == 1


@pytest.mark.parametrize("isolated", [1, 3, 5])
def test_the_requests_of_an_isolated_server_fit_into_its_side(isolated):
    text = f"cluster 5 pre_vote=on\npartition S{isolated}\ntimeout S{isolated}\nrun 3ms"
    shown = picture(played(text).world, size=RING)
    area = shown.plan.side_of(isolated)
    assert [all(map(area.faces, sign.box.corners)) for sign in shown.tokens] == [True] * 4


def test_a_heartbeat_adds_no_barrier_to_that_of_its_cut_link():
    seen = played("cluster 3\ntimeout S1\nrun 200ms\ncut S1 <-> S2").world
    step_until(seen, lambda world: not world.flights)
    step_until(seen, lambda world: world.flights)
    (curve,) = [sign for sign in picture(seen, size=RING).curves if sign.is_cut]
    assert [*arrowhead(curve, LIGHT)] == []


def test_a_side_with_room_for_its_best_words_tries_no_other_form(monkeypatch):
    widths = set()
    monkeypatch.setattr(tear, "_crossings", lambda box, *_: widths.add(box.w) or 0)
    spots = (400.0, 300.0), (800.0, 300.0), (800.0, 600.0), (400.0, 600.0)
    owners = (1, 2), (1, 2), (3, 4), (3, 4)
    tear._areas.__wrapped__(owners, spots, tear.Box(0, 0, 1200, 900), 30, 12, ())
    assert len(widths) == 1
