"""A client keeps its place and its name while others come and go."""

from itertools import pairwise

import pytest

from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.model.clients import ClientState
from raftviz.ui.stage.model.ring import ring_occupants
from raftviz.ui.stage.model.state import stage_state
from raftviz.ui.stage.ring.client_glyph import draw_client
from raftviz.ui.stage.ring.signs import layout_of
from raftviz.ui.stage.ring.symbol_data import ClientSign
from tests.core.sim.worlds import played
from tests.ui.fixed_typeface import FixedTypeface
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


def overwritten_booking():
    return played(
        "cluster 3 machine=seats\ntimeout S1\nrun 100ms\npartition S1\n"
        'request "book Ann" to S1 wait\ntimeout S2\nrun 100ms\nheal\nrun 150ms'
    ).world


def test_a_passenger_is_marked_from_the_event_that_deletes_the_booking():
    state, marks = None, set()
    for moment in every_moment(overwritten_booking()):
        state = stage_state(moment, before=state)
        is_overwritten = moment.state.hosts[1].server.log.last_term == 2
        marks.update((is_overwritten, client.is_deleted) for client in state.clients)
    assert marks == {(False, False), (True, True)}


@pytest.mark.parametrize("offers_retry", [False, True])
def test_a_deleted_booking_strikes_the_name_even_without_room_for_words(offers_retry):
    def drawing(*, is_deleted):
        client = ClientState(-1, "Ann", asked="S1", names_server=True, is_deleted=is_deleted)
        sign = ClientSign(client, 0, 0, (30, 19), 13, offers_retry)
        return {*draw_client(sign, LIGHT, FixedTypeface())}

    assert drawing(is_deleted=True) > drawing(is_deleted=False)


@pytest.mark.parametrize("is_error", [False, True])
def test_an_error_does_not_look_like_a_ticket(is_error):
    client = ClientState(-1, "Bob", receipts=("result",), is_error=is_error)
    drawing = draw_client(ClientSign(client, 0, 0, (90, 19), 13, False), LIGHT, FixedTypeface())
    assert any(getattr(it, "fill", None) == LIGHT.ticket for it in drawing) is not is_error
