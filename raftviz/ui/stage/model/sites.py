"""What the stage shows of the sites: who is in each one, how far apart they are, and which have failed."""

from collections.abc import Collection, Mapping
from itertools import combinations
from typing import NamedTuple

from raftviz.core.sim.host import CRASHED, Host
from raftviz.core.sim.links.network import Network
from raftviz.core.sim.links.sites import Sites
from raftviz.core.sim.units import ms_words


class SitePlace(NamedTuple):
    """A site with its shown servers, and whether it needs room for clients."""

    name: str
    servers: tuple[int, ...]
    has_clients: bool


class SiteDistance(NamedTuple):
    """The round trip between two sites."""

    one: str
    other: str
    time_us: int

    @property
    def words(self) -> str:
        """The distance as a sentence, without its full stop."""
        return f"The round trip between {self.one} and {self.other} takes {ms_words(self.time_us)}"


class SiteMap(NamedTuple):
    """All that the layout needs to know about the sites."""

    sites: tuple[SitePlace, ...]
    round_trips: tuple[SiteDistance, ...]


class SiteFault(NamedTuple):
    """Whether all servers of a site have crashed, and whether it's cut off from the others."""

    is_crashed: bool
    is_isolated: bool

    @property
    def word(self) -> str:
        """The word beside the site's name, or an empty text. Crashed servers also say so themselves."""
        if self.is_isolated:
            return "isolated"
        return "crashed" if self.is_crashed else ""


def site_map(sites: Sites, servers: Collection[int]) -> SiteMap | None:
    """Return the sites of these servers, or None if the cluster has no sites."""
    if not sites:
        return None
    places = [
        SitePlace(
            name,
            tuple([server for server in servers if sites.site_of(server) == name]),
            name in sites.client_sites,
        )
        for name in sites.names
    ]
    trips = [SiteDistance(*two, sites.round_trip_us(*two)) for two in combinations(sites.names, 2)]
    return SiteMap(tuple(places), tuple(trips))


def site_fault(network: Network, hosts: Mapping[int, Host], site: str) -> SiteFault:
    """Return how a site has failed."""
    own = [hosts[server] for server in network.sites.servers_in(site) if server in hosts]
    is_crashed = bool(own) and all(host.status is CRASHED for host in own)
    return SiteFault(is_crashed, site in network.isolated)
