"""Sites on the ring: their areas, names, round trips, clients and faults."""

from collections.abc import Iterator
from itertools import combinations, groupby
from math import atan2, hypot

import attrs
import pytest

from raftviz.core.compare.write_counts import BranchWrites
from raftviz.core.offers.listing import offers_for
from raftviz.core.session.selection import PickedServer, PickedSite
from raftviz.core.sim.actions.types import PlaceServer
from raftviz.core.sim.history import Moment
from raftviz.ui.base.theme.geometry import LineSegment
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.frame import StageFrame
from raftviz.ui.stage.model.state import ReservedRing, placed_in, stage_state
from raftviz.ui.stage.ring.frames import cluster_picture
from raftviz.ui.stage.ring.picture import ClusterPicture
from raftviz.ui.stage.ring.touch.drag_actions import drag_effect
from tests.core.sim.worlds import played
from tests.ui.stage.descriptions import summary
from tests.ui.stage.placements import placed
from tests.ui.worlds import now, picture

RING = (400.0, 520.0)
SIZES = (
    (RING, 1.0),
    ((240.0, 460.0), 1.0),
    ((400.0, 240.0), 1.0),
    ((330.0, 480.0), 1.5),
    ((700.0, 800.0), 1.0),
)
PLACEMENTS = (
    (3,), (1, 1), (3, 2), (2, 2), (3, 2, 0), (1, 1, 1), (2, 2, 1), (3, 3, 3), (2, 1, 1, 1), (5, 1, 1, 1, 1), (2, 2, 2, 2, 1),
)  # fmt: skip
BUSY = (
    "request x=1 from C1; request x=2 from C2; run 150ms; isolate Oslo; run 450ms; heal; run 200ms"
)


def covered(ring: ClusterPicture) -> Iterator[str]:
    """Yield each thing that covers a site's name or a round trip."""
    plan = ring.plan
    words = [area.title.grown(-3, -3) for area in plan.sites] + [it.box for it in plan.round_trips]
    things = [("tally", sign.box) for sign in ring.tallies]
    things += [("token", sign.box) for sign in ring.messages]
    things += [("client", sign.box) for sign in ring.clients]
    things += [("crown", plan.crown_room(server)) for server in plan.servers]
    things += [("side's words", area.caption) for area in plan.sides if area.caption.h]
    for box in words:
        yield from (kind for kind, other in things if other.grown(-1, -1).touches(box))
        if any(hypot(*box.distances(disc.x, disc.y)) < disc.radius for disc in ring.servers):
            yield "disc"
    yield from ("words" for one, other in combinations(words, 2) if one.touches(other))
    tears = [line for area in plan.sides for line in area.tears]
    yield from ("tear" for area in plan.sites for it in tears if area.title.meets(it[:2], it[2:]))


def runs_of_sites(moment: Moment) -> list[str]:
    """Return the site of each run of neighbors, clockwise."""
    plan = picture(moment, size=RING).plan
    order = sorted(plan.servers, key=lambda it: atan2(plan.servers[it].ny, plan.servers[it].nx))
    runs = [site for site, _ in groupby(map(moment.network.sites.site_of, order))]
    return runs[1:] if runs[0] == runs[-1] else runs


@pytest.mark.long
@pytest.mark.parametrize("sizes", PLACEMENTS, ids=str)
def test_nothing_covers_a_name_or_a_round_trip(sizes):
    end = now(placed(sizes, BUSY if sizes[1:] else BUSY.replace("Oslo", "S1")))
    for time_us in range(10_000, end.time_us, 101_000):
        moment = attrs.evolve(end, count=end.branch.count_at(time_us), time_us=time_us)
        for size, scale in SIZES:
            ring = picture(moment, size=size, text_scale=scale)
            assert len(ring.sites) == len(sizes)
            assert [*covered(ring)] == [], (time_us, size)


@pytest.mark.parametrize("then", ["place S2 in Rome", "partition S1 S5", "partition S1 S3 S5"])
def test_the_servers_of_a_site_are_neighbors(then):
    assert sorted(runs_of_sites(now(placed((2, 2, 1), then)))) == ["Oslo", "Paris", "Rome"]


def test_sides_that_would_break_up_the_sites_have_cut_links_instead_of_a_tear():
    ring = picture(placed((2, 2, 2), "partition S1 S3 S5"), size=RING)
    assert not ring.sides
    assert [link.kind for link in ring.links] == ["cut"] * 9


def test_each_round_trip_of_three_sites_stands_between_them_and_says_what_it_is():
    labels = picture(placed((3, 2, 0)), size=RING).plan.round_trips
    assert [" ".join(label.lines) for label in labels if label.ends] == [
        f"{time} ms round trip" for time in (30, 40, 50)
    ]


def test_the_round_trips_of_sites_that_are_no_neighbors_are_listed():
    listed = " ".join(picture(placed((1, 1, 1, 1)), size=RING).plan.round_trips[-1].lines)
    assert "Oslo–Rome 40 ms" in listed
    assert "Paris–Frankfurt 70 ms" in listed


def test_a_client_stands_at_its_site():
    ring = picture(placed((2, 2, 1), "request x=1 from C2"), size=RING)
    (client,) = ring.clients
    assert [
        it.area.name for it in ring.sites if it.area.client_row.contains(client.x, client.y)
    ] == ["Paris"]


def test_a_load_is_one_figure_for_each_site_with_its_counts():
    moment = now(placed((2, 2, 1), "isolate Rome; run 400ms", "load=50 deadline=200ms"))
    loads = [sign.client.load for sign in picture(moment, size=RING).clients]
    assert [load.site for load in loads] == ["Oslo", "Paris", "Rome"]
    for load in loads:
        counts = BranchWrites().counts(moment, load.site)
        assert load[1:] == (counts.succeeded, counts.failed, counts.unknown, counts.open)


def test_a_load_without_sites_is_one_figure_at_which_its_messages_end():
    ring = picture(played("cluster 3 load=200\nrun 100ms").world, size=RING)
    (figure,) = ring.clients
    assert {min(it.trajectory.look.source, it.trajectory.look.target) for it in ring.messages} == {
        figure.client.id
    }


def test_a_site_says_that_it_has_crashed_or_is_isolated():
    ring = picture(placed((2, 2, 1), "crash S1; crash Paris; isolate Rome"), size=RING)
    assert [sign.fault.word for sign in ring.sites] == ["", "crashed", "isolated"]


def test_the_distance_between_sites_makes_no_link_look_slow():
    ring = picture(placed((2, 1), "latency 90ms on S1<->S2"), size=RING)
    assert [(link.source, link.target) for link in ring.links] == [(1, 2)]


def test_a_click_on_a_name_selects_that_site():
    ring = picture(placed((3, 2)), size=RING)
    assert ring.at(*ring.sites[1].area.title.at(0.5, 0.5)) == PickedSite("Paris")


def test_a_selected_site_offers_its_own_actions():
    offers = offers_for(now(placed((3, 2))), PickedSite("Paris"))
    assert [offer.label for offer in offers] == ["Crash Paris", "Isolate Paris"]


def test_an_area_contains_its_own_servers_and_no_others():
    plan = picture(placed((3, 2, 0)), size=RING).plan
    inside = [[it for it in plan.servers if area.contains(*plan.center(it))] for area in plan.sites]
    assert inside == [[1, 2, 3], [4, 5], []]


@pytest.mark.parametrize(
    ("site", "action"), [(0, PlaceServer(5, "Oslo")), (1, None), (2, PlaceServer(5, "Rome"))]
)
def test_dropping_a_server_on_another_site_moves_it_there(site, action):
    moment = now(placed((3, 2, 0)))
    ring = picture(moment, size=RING)
    path = LineSegment(*ring.plan.center(5), *ring.plan.sites[site].spots[0])
    assert drag_effect(moment, ring, PickedServer(5), path, 0).action == action


def test_large_text_in_a_low_ring_keeps_the_sites():
    assert len(picture(placed((3, 2, 0)), size=(400.0, 240.0), text_scale=1.5).sites) == 3


def test_a_ring_that_is_too_small_for_sites_still_has_all_servers_and_clients():
    ring = picture(placed((2, 2, 1), settings="load=20"), size=(160.0, 130.0))
    assert (len(ring.sites), len(ring.servers), len(ring.clients)) == (0, 5, 3)


def test_a_slide_shows_the_sites_in_its_large_text():
    moment = now(placed((3, 2), "request x=1 from C1"))
    reserved = ReservedRing((1, 2, 3, 4, 5), ((-1, 1),), (), (), "", has_bystanders=False)
    frame = StageFrame(placed_in(stage_state(moment), reserved), moment.time_us)
    ring = cluster_picture(frame, (520.0, 520.0))
    assert [(sign.area.name, sign.font >= 18) for sign in ring.sites] == [
        ("Oslo", True),
        ("Paris", True),
    ]
    assert [*covered(ring)] == []


def test_cards_say_their_site():
    rows = logs_table(stage_state(now(placed((2, 1, 0), "place S2 in Rome")))).rows
    assert [row.head.site for row in rows] == ["Oslo", "Rome", "Paris"]


def test_a_screen_reader_hears_the_sites_and_their_round_trips():
    words = summary(now(placed((2, 1), "crash Paris")))
    assert "Paris (crashed) has S3" in words
    assert "between Oslo and Paris takes 30 ms" in words
