"""The events about which a class usually asks need no story, because a thing in the picture offers them."""

import pytest

from raftviz.core.offers.listing import offers_for
from raftviz.core.offers.offer import leaves
from raftviz.core.session.selection import PickedClient, PickedServer
from tests.teaching.slides.booking_positions import BOOKING, end_of

WHITEBOARD = f"{BOOKING}copy S1 -> S2 S3 but hold result\n"
CLOCK = 'timeout S1\nrun 99ms\nrequest "book Bob" to S1\n'

OFFERED = {
    PickedServer(1): {"crash", "request-to", "read-from", "compact", "remove-member", "add-server"},
    PickedServer(2): {
        "timeout",
        "pause-server",
        "read-from",
        "isolate",
        "isolate-pair",
        "join",
        "cut-link",
        "heal",
    },
    PickedServer(4): {"resume-server"},
    PickedServer(5): {"restart", "wipe", "rejoin"},
    PickedClient(-1): {"ask-at", "drop", "hold", "deliver", "duplicate"},
}


@pytest.mark.parametrize("start", [WHITEBOARD, CLOCK], ids=["whiteboard", "clock"])
def test_each_usual_event_is_offered(start) -> None:
    now = end_of(f"{start}pause S4\ncrash S5\npartition S5", "no_op=on")
    for thing, wanted in OFFERED.items():
        assert wanted <= {offer.id for offer in leaves(offers_for(now, thing))}, thing
