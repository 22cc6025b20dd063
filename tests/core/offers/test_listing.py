"""The list of what can be done to a server follows the state of this server."""

import pytest

from raftviz.core.offers.listing import offers_for, timer_offer
from raftviz.core.offers.offer import leaves
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.selection import PickedServer
from raftviz.core.session.session import Session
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


UNCOMMITTED_REMOVAL = "cut S1 <-> S2; members S2; run 20ms; crash S1; restart S1; heal"


@pytest.mark.parametrize(
    ("actions", "server", "has_button"),
    [
        (UNCOMMITTED_REMOVAL, 1, True),
        (f"{UNCOMMITTED_REMOVAL}; variant-on removed_too_early", 1, False),
        ("members S2; run 200ms", 1, False),
        ("new-server", 3, False),
    ],
)
def test_a_server_without_a_vote_has_time_out_if_it_may_campaign(actions, server, has_button):
    text = f"raft 1; cluster 2; timeout S1; run 200ms; {actions}; run 1ms".replace("; ", "\n")
    session = Session.of_scenario(parse_scenario(text))
    session.go_to_end()
    offer = timer_offer(session.moment, server)
    assert (offer.label, offer.has_button) == ("Time out", has_button)
