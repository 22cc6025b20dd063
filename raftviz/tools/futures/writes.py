"""Measure what the clients of one future experience, and decide whether the cluster has recovered."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from raftviz.core.compare.write_counts import WriteReader
from raftviz.core.sim.history import Record
from raftviz.core.sim.world import World
from raftviz.raft.quorum import is_quorum
from raftviz.tools.futures.outcome import Outcome

RECOVERY = "A run has recovered if at least 9 in 10 writes succeed in the last quarter of the watched time."


class WriteWatch:
    """Counts the writes that begin after the present state of ``world``."""

    def __init__(self, world: World) -> None:
        self._world = world
        self._reader = WriteReader(world.settings, world.moment.state)
        self._cut_off: set[str] = set()
        self.note_network()

    def read(self, records: Sequence[Record]) -> None:
        """Note the next events."""
        self._reader.read(records)

    def note_network(self) -> None:
        """Note the sites whose clients are cut off from a majority that works. That's not the cluster's fault."""
        world, network = self._world, self._world.network
        if network.isolated:
            served = set(self._served_sites())
            if served:
                self._cut_off |= set(network.sites.client_sites) - served

    def _served_sites(self) -> Iterator[str]:
        world, network = self._world, self._world.network
        running = [host for host in world.hosts.values() if host.is_up]
        for site in network.sites.names:
            near = [h for h in running if not network.are_apart(site, network.sites.site_of(h.id))]
            servers = [host.id for host in near]
            if any(is_quorum(servers, world.cluster.configuration_of(h.server)) for h in near):
                yield site

    @property
    def is_waiting(self) -> bool:
        """Whether a write has no result yet."""
        return self._reader.counts(self._world.time_us).open > 0

    def added_to(self, outcome: Outcome, end_us: int, duration_us: int) -> Outcome:
        """Return the outcome with the writes, after a watched time that ended at ``end_us``."""
        counts, now_us = self._reader.counts, self._world.time_us
        sites = [it for it in self._world.network.sites.names or ("",) if it not in self._cut_off]
        final = [counts(now_us, site) for site in sites]
        earlier = [counts(end_us - duration_us // 4, site) for site in sites]
        ended = sum(it.ended for it in final) - sum(it.ended for it in earlier)
        succeeded = sum(it.succeeded for it in final) - sum(it.succeeded for it in earlier)
        return replace(
            outcome,
            stall=counts(now_us).stall if ended else None,
            has_recovered=succeeded > 0 and 10 * succeeded >= 9 * ended,
            latencies_us=tuple([time_us for it in final for time_us in it.latencies_us]),
            failed=sum(it.failed for it in final),
            unknown=sum(it.unknown for it in final),
            cut_off=sum(counts(now_us, site).ended for site in self._cut_off),
            cut_off_sites=tuple(sorted(self._cut_off)),
        )
