"""The list of what can be done to a server follows the state of this server."""

import pytest

from raftviz.core.offers.listing import offers_for
from raftviz.core.offers.offer import leaves
from raftviz.core.session.selection import PickedServer
from raftviz.core.sim.actions import types as acts
from tests.core.sim.whiteboards import board


@pytest.mark.parametrize(
    ("moves", "label", "action"),
    [("", "Fill", acts.FillDisk(1)), ("fill-disk S1", "Free", acts.FreeDisk(1))],
)
def test_a_full_disk_offers_free_instead_of_fill(moves, label, action):
    offers = leaves(offers_for(board(moves, "3").moment, PickedServer(1)))
    found = [(offer.label, offer.action) for offer in offers if offer.id == "fill-disk"]
    assert found == [(label, action)]
