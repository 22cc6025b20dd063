"""Offers the actions of the bar in *What if…*. Its search finds a server by its name or its role."""

from functools import partial

from raftviz.core.offers.listing import offers_for
from raftviz.core.offers.offer import Offer, possible
from raftviz.core.session.selection import PickedServer
from raftviz.core.sim.actions.types import Crash
from raftviz.core.sim.history import Moment
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.raft.server import Follower, Leader
from raftviz.ui.teaching.slides.what_if.detours import Detours
from raftviz.ui.teaching.slides.what_if.offer import WhatIfOffer
from raftviz.ui.teaching.slides.what_if.pointing import CLUSTER

CRASH = "Crash a server"


def action_offers(detours: Detours, secrecy: Secrecy) -> list[WhatIfOffer]:
    """Return a group for the cluster and for each server. ``secrecy`` is that of the displayed picture."""
    if detours.obstacle:
        return []
    moment = detours.position

    def perform(offer: Offer) -> None:
        detours.perform(offer.action, offer.after)

    def choices(thing: PickedServer | None) -> list[WhatIfOffer]:
        actions = (offer for offer in possible(offers_for(moment, thing)) if not offer.is_group)
        return [
            WhatIfOffer(offer.title, partial(perform, offer), is_action=True) for offer in actions
        ]

    servers = [(_role(moment, at, secrecy), PickedServer(at)) for at in moment.state.hosts]
    return [
        WhatIfOffer(name, partial(choices, thing), is_group=True)
        for name, thing in ((CLUSTER, None), *servers)
    ]


def crash_offer(detours: Detours, moment: Moment, *, is_possible: bool) -> WhatIfOffer:
    """Offer each server under its own digit. During a decision, the list doesn't reveal who has crashed."""
    servers = [
        WhatIfOffer(
            f"Crash {moment.naming.name(server)}",
            partial(detours.perform, Crash(server)),
            is_possible=host.is_up or moment.secrecy.hides_cluster,
        )
        for server, host in moment.state.hosts.items()
    ]
    return WhatIfOffer(CRASH, lambda: servers, is_possible=is_possible, is_group=True)


def _role(moment: Moment, server: int, secrecy: Secrecy) -> str:
    host = moment.state.hosts[server]
    if secrecy.hides_cluster or not (secrecy.shows("roles") and host.is_up):
        return "Server"
    if isinstance(host.server.role, Leader):
        return "Leader"
    return "Follower" if isinstance(host.server.role, Follower) else "Candidate"
