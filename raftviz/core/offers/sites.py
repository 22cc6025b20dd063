"""The offers for sites: crash, restart, isolate or reconnect one, or move a server to another one."""

from collections.abc import Iterator

import attrs

from raftviz.core.offers.offer import Offer, group_of, offer_of
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.history import Moment


def site_offers(moment: Moment, site: str) -> tuple[Offer, Offer]:
    """Return *Crash* or *Restart*, and *Isolate* or *Reconnect*, for a whole site."""
    power = _crash(moment, site)
    if acts.CrashSite(site).why_not(moment.state) and moment.network.sites.servers_in(site):
        power = _site_offer(moment, "Restart", site, acts.RestartSite(site))
    if site in moment.network.isolated:
        return power, _reconnection(moment, site)
    return power, _site_offer(moment, "Isolate", site, acts.IsolateSite(site))


def _crash(moment: Moment, site: str) -> Offer:
    return _site_offer(moment, "Crash", site, acts.CrashSite(site))


def _site_offer(moment: Moment, verb: str, site: str, action: acts.Action) -> Offer:
    return offer_of(moment, (f"{verb.lower()}-site", f"{verb} {site}", f"{verb} {site}"), action)


def _reconnection(moment: Moment, site: str) -> Offer:
    """Return the offer to heal the network, after which only the other isolated sites are cut off again."""
    *after, last = acts.Heal(), *map(acts.IsolateSite, sorted(moment.network.isolated - {site}))
    offer = _site_offer(moment, "Reconnect", site, acts.Heal())
    network = moment.network
    homes = {*map(network.sites.site_of, moment.servers)}
    sides = {home if home in network.isolated else "" for home in homes}
    has_other_cuts = network.cuts or len(network.groups) > len(sides)
    title = f"{offer.title} and restore all other cut links" if has_other_cuts else offer.title
    return attrs.evolve(offer, title=title, find_action=lambda: last, after=tuple(after))


def place_offers(moment: Moment, server: int) -> Iterator[Offer]:
    """Yield a server's move to each other site."""
    sites, name = moment.network.sites, moment.naming.name(server)
    for site in sites.names:
        if site != sites.site_of(server):
            names = "place", f"Move to {site}", f"Move {name} to {site}"
            yield offer_of(moment, names, acts.PlaceServer(server, site))


def site_crashes(moment: Moment) -> Offer:
    """Return the group with the crash of each site."""
    names = moment.network.sites.names
    return group_of(
        "crash-a-site", "Crash a site", lambda: (_crash(moment, site) for site in names)
    )


def server_moves(moment: Moment) -> Offer:
    """Return the group with the moves of each server to the other sites."""

    def find_choices() -> Iterator[Offer]:
        for server in moment.servers:
            yield from place_offers(moment, server)

    return group_of("move-a-server", "Move a server", find_choices)
