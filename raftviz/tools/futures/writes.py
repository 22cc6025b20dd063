"""Measure what the clients of one future experience, and decide whether the cluster has recovered."""

from collections.abc import Sequence

import attrs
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
        self._start = world.moment
        self._reader = WriteReader(world.settings, self._start.state)
        self._cut_off: set[str] = set()
        self.note_network()

    def read(self, records: Sequence[Record]) -> None:
        """Note the next events."""
        self._reader.read(records)

    def note_network(self) -> None:
        """Note the isolated sites that have no majority. It isn't the cluster's fault that their clients wait."""
        world, network = self._world, self._world.network
        for site in network.isolated:
            servers = network.sites.servers_in(site)
            views = (world.cluster.configuration_of(world.hosts[it].server) for it in servers)
            if not any(is_quorum(servers, members) for members in views):
                self._cut_off.add(site)

    @property
    def is_waiting(self) -> bool:
        """Whether a write has no result yet."""
        return self._reader.counts(self._world.time_us).open > 0

    def added_to(self, outcome: Outcome, end_us: int, duration_us: int) -> Outcome:
        """Return the outcome with the writes, after a watched time that ended at ``end_us``."""
        now_us = self._world.time_us
        reader = self._without_cut_off() if self._cut_off else self._reader
        final, earlier = reader.counts(now_us), reader.counts(end_us - duration_us // 4)
        ended, succeeded = final.ended - earlier.ended, final.succeeded - earlier.succeeded
        return replace(
            outcome,
            stall=reader.counts(end_us).stall if ended else None,
            has_recovered=succeeded > 0 and 10 * succeeded >= 9 * ended,
            latencies_us=final.latencies_us,
            failed=final.failed,
            unknown=final.unknown,
            cut_off=self._reader.counts(now_us).ended - final.ended,
            cut_off_sites=tuple(
                sorted(self._cut_off.intersection(self._world.network.sites.client_sites))
            ),
        )

    def _without_cut_off(self) -> WriteReader:
        """Read the events again, because clients that wait in vain would lengthen the stalls of the others."""
        world, state = self._world, self._start.state
        site_of = world.network.sites.site_of
        lost = {client for client in world.clients if site_of(client) in self._cut_off}
        clients = {address: it for address, it in state.clients.items() if address not in lost}
        reader = WriteReader(world.settings, attrs.evolve(state, clients=clients))
        reader.read(it for it in world.branch.records(self._start.count) if it.part not in lost)
        return reader
