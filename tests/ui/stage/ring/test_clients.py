"""A client keeps its place and its name while others come and go."""

from itertools import pairwise

import pytest

from raftviz.ui.stage.model.ring import ring_occupants
from raftviz.ui.stage.model.state import stage_state
from raftviz.ui.stage.ring.signs import layout_of
from tests.core.sim.worlds import played
from tests.ui.stage.random_runs import every_moment
from tests.ui.worlds import now


def sale(*requests):
    moves = "".join(f"\nrequest {request}\ncopy S1 -> S2" for request in requests)
    start = "cluster 3 machine=seats reads=index\nwhiteboard on\nelect S1 with S2"
    return played(start + moves).world


def places(moment):
    occupants = ring_occupants(stage_state(moment))
    boxes = layout_of(occupants, (385, 535), 1.0).clients
    return {client.id: boxes[client.id] for client in occupants.clients if not client.is_idle}


@pytest.mark.parametrize("reader", [1, 2, 4, 5])
def test_a_read_moves_no_client(reader):
    bookings = [f"book P{at} from C{at}" for at in range(1, 5)]
    world = sale(*bookings, f"get from C{reader}", "book Eve from C6")
    for before, after in pairwise(map(places, every_moment(world))):
        assert all(before.get(client, box) == box for client, box in after.items())


def test_a_passenger_who_books_for_another_says_for_whom():
    (client,) = stage_state(now(sale("book Bob from C2", "book Eve from C2"))).clients
    assert client.words == "Bob got seat 2 for Eve"
