"""What the searches for a harm with the clock and on the whiteboard have in common."""

from collections.abc import Callable, Iterable

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.host import Host
from raftviz.core.sim.world import World
from raftviz.raft.quorum import is_quorum
from raftviz.tools.consequences.future import Future

Attempt = Callable[[Future], None]
"""Adds one or several scenes to a future."""


def play(act: acts.Action, future: Future) -> None:
    """Perform an action, and wait for its effects."""
    future.play(act)


def crash_and_restart(server: int, future: Future) -> None:
    """Let a server lose all that is not on its disk."""
    future.play(acts.Crash(server))
    future.play(acts.Restart(server))


def has_quorum(world: World, host: Host, servers: Iterable[int]) -> bool:
    """Return whether servers are a majority in the configuration of ``host``."""
    return is_quorum({*servers}, world.cluster.configuration_of(host.server))


def reached(world: World, server: int, *, needs_up: bool = True) -> set[int]:
    """Return the servers that can answer a server, including this server."""
    is_cut = world.network.is_cut
    return {
        host.id
        for host in world.hosts.values()
        if (host.is_up or not needs_up)
        and (host.id == server or not (is_cut(server, host.id) or is_cut(host.id, server)))
    }


def possible_voters(world: World, candidate: Host) -> set[int]:
    """Return the servers whose logs allow them to vote for a candidate."""

    def end(host: Host) -> tuple[int, int]:
        return host.server.log.last_term, host.server.log.last_index

    return {host.id for host in world.hosts.values() if end(host) <= end(candidate)}
