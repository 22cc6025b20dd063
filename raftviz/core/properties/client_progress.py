"""Check that a client that can reach a working majority receives its response, even during a fault.

``check_liveness`` cannot show this, because it ends all faults first. After that, each server names the
correct leader, so even a client that only asks the same two servers succeeds.

The check does not predict which faults a cluster tolerates. It observes that one leader commits commands
before and after the time that a client needs to try all servers. Only then does it report the client.
"""

from collections.abc import Callable

from raftviz.core.properties.liveness import liveness_violation, send_write, unused_client
from raftviz.core.properties.properties import Violation
from raftviz.core.properties.time_limits import max_election_us
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.clients.client import RETRY_DELAY_US
from raftviz.core.sim.links.network import REORDER_FACTOR
from raftviz.core.sim.units import duration_text
from raftviz.core.sim.world import World
from raftviz.raft.addresses import Address
from raftviz.raft.sentences import say
from raftviz.raft.server import Leader, Server

_ELECTIONS = 5
"""The time that the check waits for a leader or a commit, in multiples of the longest election."""

_TIMEOUTS_PER_SERVER = 5
"""The number of timeouts that one server can cost a client before the client has tried all servers.

One is for the server's turn. The search can span two rounds. In each round, a response can name the server,
which costs two timeouts.
"""


def check_client_progress(world: World) -> Violation | None:
    """Continue the simulation with its faults. Return a violation if a waiting client misses a working leader.

    Clients whose link to the leader is cut or loses messages are not checked.
    """
    began, began_us = len(world.branch) - 1, world.time_us
    patient = (client for client in world.clients.values() if client.retries and not client.load)
    serials = {client.id: client.serial for client in patient}

    naming = world.history.naming

    def waiting() -> list[Address]:
        clients = (world.clients[address] for address in serials)
        return [
            client.id
            for client in clients
            if client.operation and client.serial == serials[client.id]
        ]

    if _run_until(world, lambda: not waiting(), _ELECTIONS * max_election_us(world)):
        return None
    host = leader_of(world.hosts)
    if host is None:
        return None
    leader = host.server

    def missing() -> list[Address]:
        return [client for client in waiting() if _is_reliable(world, client, leader.id)]

    # In the first pass, the client's request reaches the leader. The second pass proves that the leader
    # has applied this request, and leaves time for the response.
    for _ in range(2):
        if not _commits(world, leader) or _run_until(
            world, lambda: not missing(), _search_us(world)
        ):
            return None
    if not _still_leads(world, leader):
        return None
    explanation = say(
        "{clients} didn't get a response for {duration}, even though the <leader>, {leader}, was reachable "
        "and committing other commands.",
        clients=naming.mentions(missing()),
        duration=duration_text(world.time_us - began_us),
        leader=naming.mention(leader.id),
    )
    return liveness_violation(world, explanation, [leader.id], began)


def _run_until(world: World, is_done: Callable[[], bool], within_us: int) -> bool:
    """Continue the simulation until ``is_done`` returns True or the time is over. Return its last result."""
    limit_us = world.time_us + within_us
    while not is_done() and world.time_us < limit_us:
        world.run_until(world.time_us + world.settings.heartbeat_us)
    return is_done()


def _commits(world: World, leader: Server) -> bool:
    """Send a command to ``leader``. Return whether it applies a new entry without losing its leadership."""
    last_index = world.hosts[leader.id].server.log.last_index
    send_write(world, unused_client(world), leader.id)
    has_committed = _run_until(
        world,
        lambda: world.hosts[leader.id].server.last_applied > last_index,
        _ELECTIONS * max_election_us(world),
    )
    return has_committed and _still_leads(world, leader)


def _still_leads(world: World, leader: Server) -> bool:
    host = world.hosts[leader.id]
    is_leader = host.is_up and isinstance(host.server.role, Leader)
    return is_leader and host.server.current_term == leader.current_term


def _is_reliable(world: World, client: Address, server: int) -> bool:
    """Return whether all messages between a client and a server arrive."""
    network, links = world.network, ((client, server), (server, client))
    return not any(network.is_cut(*link) or network.quality_of(*link).loss for link in links)


def _search_us(world: World) -> int:
    """Return the longest time until a client's request has reached each server."""
    settings, network = world.current_settings, world.network
    timeouts = _TIMEOUTS_PER_SERVER * len(world.hosts) + 2  # The first server is also asked twice.
    delays_us = 2 * (REORDER_FACTOR + 2) * network.longest_latency_us
    return timeouts * (settings.client_timeout_us + RETRY_DELAY_US) + delays_us
