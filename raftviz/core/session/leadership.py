"""Find the leader that can commit, and the servers that could replace it."""

from raftviz.core.sim.actions.possible_moves import connected_members
from raftviz.core.sim.world import World
from raftviz.raft.quorum import is_quorum
from raftviz.raft.server import Leader


def reaches_majority(world: World, server: int) -> bool:
    """Return whether a server and its ``connected_members`` are a majority of its configuration."""
    members = world.cluster.configuration_of(world.hosts[server].server)
    return is_quorum((server, *connected_members(world, server)), members)


def working_leader(world: World) -> int:
    """Return the newest leader that reaches a majority and no server with a higher term, or 0."""
    terms = {at: host.server.current_term for at, host in world.hosts.items() if host.is_up}
    for server in sorted(terms, key=lambda server: -terms[server]):
        if (
            isinstance(world.hosts[server].server.role, Leader)
            and reaches_majority(world, server)
            and all(terms[other] <= terms[server] for other in connected_members(world, server))
        ):
            return server
    return 0


def best_candidates(world: World) -> list[int]:
    """Return the running servers, beginning with the most up-to-date log."""
    servers = [host.server for host in world.hosts.values() if host.is_up]
    servers.sort(
        key=lambda server: (server.log.last_term, server.log.last_index, server.current_term),
        reverse=True,
    )
    return [server.id for server in servers]
