"""A load on the stage: one figure with counts for each site, which stands for all of the load's clients there."""

from typing import NamedTuple

from raftviz.core.compare.write_counts import counts_at
from raftviz.core.sim.history import Moment
from raftviz.core.sim.links.sites import Sites
from raftviz.raft.addresses import LOAD_CLIENTS, Address


class LoadCounts(NamedTuple):
    """What has become of the writes from a site. Without sites, ``site`` is empty."""

    site: str
    succeeded: int
    failed: int
    unknown: int
    waiting: int

    @property
    def title(self) -> str:
        """The first line of the figure. A low figure has no other, so this one shows that some writes went wrong."""
        ended = self.succeeded + self.failed + self.unknown
        return f"{self.succeeded:,}/{ended:,} ok" if ended > self.succeeded else f"{ended:,} ok"

    @property
    def statuses(self) -> tuple[str, ...]:
        """The wordings of the second line, the longest first."""
        waiting = f"{self.waiting:,} waiting"
        counts = (self.failed, "failed"), (self.unknown, "unknown")
        if ended := ", ".join(f"{count:,} {word}" for count, word in counts if count):
            total = self.failed + self.unknown
            return f"{ended}, {waiting}", ended, f"{total:,} gave up", f"{total:,} not ok"
        return (waiting,)

    @property
    def words(self) -> str:
        """All counts, for screen readers."""
        return (
            f"{f'Writes from {self.site}' if self.site else 'Writes'}: {self.succeeded:,} succeeded, "
            f"{self.failed:,} failed, {self.unknown:,} unknown, {self.waiting:,} waiting"
        )


def shown_address(address: Address, sites: Sites) -> Address:
    """Return the address of the figure that stands for a client of the load. Other addresses stay as they are.

    The load's addresses take turns among the sites. A figure has the last one of its site, which no client uses.
    """
    if address not in LOAD_CLIENTS:
        return address
    last = LOAD_CLIENTS[-1]
    return last + (address - last) % max(1, len(sites.load_sites))


def load_figures(moment: Moment) -> dict[Address, LoadCounts]:
    """Return the counts of each figure. There are none until a load has started."""
    network, figures = moment.network, {}
    if not network.load and LOAD_CLIENTS[0] not in moment.state.clients:
        return {}
    for address in LOAD_CLIENTS[: max(1, len(network.sites.load_sites))]:
        site = network.sites.site_of(address)
        counts = counts_at(moment, site or None)
        figures[shown_address(address, network.sites)] = LoadCounts(
            site, counts.succeeded, counts.failed, counts.unknown, counts.open
        )
    return dict(sorted(figures.items(), key=lambda figure: figure[1].site))
