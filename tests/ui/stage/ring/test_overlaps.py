"""The symbols and words on the ring keep clear of each other."""

from functools import lru_cache
from itertools import permutations, product, starmap
from math import hypot
from types import SimpleNamespace

import attrs
import pytest

from raftviz.core.explain.events.subject import SentenceSubject
from raftviz.core.explain.majorities.argument import MajorityArgument, ServerGroup
from raftviz.core.sim.details import USUAL_DETAILS
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.raft.sentences import say
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.stage.model.clients import ClientState
from raftviz.ui.stage.model.frame import still_frame
from raftviz.ui.stage.model.tallies import Tally, TallyRow
from raftviz.ui.stage.ring.frames import cluster_picture
from raftviz.ui.stage.ring.layout import layout
from raftviz.ui.stage.ring.link_curves import curve_of
from raftviz.ui.stage.ring.tally_layout import tally_signs
from raftviz.ui.stage.ring.tally_places import tally_room
from tests.core.sim.whiteboards import board
from tests.core.sim.worlds import played
from tests.ui.stage.ring.overlaps import overlaps, pauses
from tests.ui.worlds import now, step_until

RING, SMALL_RING = (382, 551), (234, 455)
"""The sizes of the ring in windows of 1366×768 and 1024×700."""


@pytest.mark.long
@pytest.mark.parametrize("seed", [1, 3])
def test_in_the_pauses_of_a_long_run_nothing_overlaps(seed):
    rings = (cluster_picture(still_frame(moment), RING) for moment in pauses(seed, 30))
    assert {kind for ring in rings for kind in overlaps(ring)} == set()


def curves_below_tally(plan, tally, client=None):
    """Return the ends of each curve that passes behind a tally, which must have a place."""
    servers = [SimpleNamespace(term=1, role="candidate")] * len(plan.servers)
    (sign,) = tally_signs(plan, (tally,), servers, (client,) if client else ())
    links = permutations((client.id, client.contact) if client else plan.servers, 2)
    return [ends for ends in links if any(starmap(sign.box.contains, _points(plan, ends)))]


@lru_cache(maxsize=128)
def _points(plan, ends):
    return curve_of(plan, *ends).points(48)


def tally_of(server, count, labels=("votes",)):
    return Tally(server, "#7", tuple(TallyRow(label, ("S1",), count // 2) for label in labels))


@pytest.mark.long
@pytest.mark.parametrize(
    ("size", "scale"), [(RING, 1), (RING, 1.5), (SMALL_RING, 1), ((396, 300), 1), ((590, 800), 1)]
)
@pytest.mark.parametrize("count", range(3, 10))
def test_no_tally_lies_on_a_curve_between_servers(count, size, scale):
    servers = tuple(range(1, count + 1))
    for groups in (), (servers[:2], servers[2:]):
        plan = layout(size, servers, (), scale, groups)
        for server, labels in product(servers, [["votes"], ["still leader?"], ["old", "new"]]):
            assert curves_below_tally(plan, tally_of(server, count, labels)) == []


@pytest.mark.long
@pytest.mark.parametrize("size", [RING, SMALL_RING])
@pytest.mark.parametrize("count", [3, 5, 6, 9])
def test_no_tally_lies_on_a_curve_of_a_waiting_client(count, size):
    servers, clients = tuple(range(1, count + 1)), (-1, -2, -3)
    plan = layout(size, servers, clients, groups=(servers[:2], servers[2:]))
    for address, contact, server in product(clients, servers, servers):
        client = ClientState(address, "Ann", asked=f"S{contact}", contact=contact)
        assert curves_below_tally(plan, tally_of(server, count), client) == []


@pytest.mark.parametrize("server", [1, 2, 3])
def test_tokens_start_outside_the_outline_of_their_sender(server):
    world = step_until(played(f"cluster 5\ntimeout S{server}").world, lambda it: it.flights)
    ring = cluster_picture(still_frame(now(world)), RING)
    gaps = [hypot(*token.box.distances(*ring.plan.center(server))) for token in ring.tokens]
    assert min(gaps) > ring.plan.reach + 1


def test_the_curves_of_clients_bend_around_the_tally_of_their_server():
    plan = layout(RING, (1, 2, 3, 4, 5), (-1, -2, -3))
    for client, server in product(plan.clients, plan.servers):
        room = tally_room(plan, server)
        for ends in permutations((client, server)):
            assert not any(starmap(room.contains, _points(plan, ends))), ends


@pytest.mark.slow
@pytest.mark.parametrize("size", [RING, SMALL_RING, (436, 550)])
@pytest.mark.parametrize("count", [5, 7, 9])
def test_the_arrow_of_a_response_points_into_its_client(count, size):
    plan = layout(size, tuple(range(1, count + 1)), (-1, -2, -3))
    for (client, box), server in product(plan.clients.items(), plan.servers):
        curve = curve_of(plan, server, client)
        (dx, dy), inner = curve.direction(1), box.grown(1, -box.h / 3)
        assert inner.meets(curve[4:], (curve.x2 + 300 * dx, curve.y2 + 300 * dy)), (client, server)


@pytest.mark.parametrize("rival", [2, 5])
def test_a_vote_request_keeps_off_the_tally_of_a_rival(rival):
    world = played(f"cluster 5\ntimeout S{rival}\ntimeout S1\nrun 7ms").world
    ring = cluster_picture(still_frame(now(world)), (436, 550))
    (tally,) = (sign.box for sign in ring.tallies if sign.tally.server == rival)
    (token,) = (sign for sign in ring.tokens if sign.curve == curve_of(ring.plan, 1, rival))
    look = token.trajectory.look
    end = Box.around(*look.curve.at(look.stretch[1]), look.token.half_w, look.token.half_h)
    assert not end.touches(tally)


@pytest.mark.parametrize(("asked", "is_drawn"), [(set(), False), ({"majorities"}, True)])
def test_majorities_lie_over_a_tear_only_if_an_author_asks(asked, is_drawn):
    secrecy = Secrecy(details=USUAL_DETAILS | asked)
    moment = attrs.evolve(board("partition S1 S2").moment, secrecy=secrecy)
    argument = MajorityArgument((ServerGroup(frozenset({1, 2, 3}), "a majority"),), 0, say(""))
    ring = cluster_picture(still_frame(moment, (), SentenceSubject(argument=argument)), RING)
    assert bool(ring.groups) is is_drawn
