"""The offers for sites: crash, restart or isolate one, or move a server to another one."""

from collections.abc import Iterator

from raftviz.core.offers.offer import Offer, offer_of
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.history import Moment


def site_offers(moment: Moment, site: str) -> tuple[Offer, Offer, Offer]:
    """Return *Crash*, *Restart* and *Isolate* for a whole site."""
    return (
        offer_of(moment, ("crash-site", "Crash", f"Crash {site}"), acts.CrashSite(site)),
        offer_of(moment, ("restart-site", "Restart", f"Restart {site}"), acts.RestartSite(site)),
        offer_of(moment, ("isolate-site", "Isolate", f"Isolate {site}"), acts.IsolateSite(site)),
    )


def place_offers(moment: Moment, server: int) -> Iterator[Offer]:
    """Yield a server's move to each other site."""
    sites, name = moment.network.sites, moment.naming.name(server)
    for site in sites.names:
        if site != sites.site_of(server):
            names = "place", f"Move to {site}", f"Move {name} to {site}"
            yield offer_of(moment, names, acts.Place(server, site))
