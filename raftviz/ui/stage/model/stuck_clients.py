"""The clients that offer *Retry*, because they don't retry on their own."""

from raftviz.core.explain.pages.waiting_clients import why_waiting
from raftviz.core.session.moves import rests
from raftviz.core.sim.history import Moment
from raftviz.raft.addresses import Address


def stuck_clients(moment: Moment) -> set[Address]:
    """Return the clients that need the user. On the whiteboard, all clients do so between two moves."""
    if moment.staging.hides_moves:
        return set()
    clients = moment.state.clients
    if moment.network.is_whiteboard:
        return {*clients} if rests(moment) else set()
    if moment.is_free_play:
        return {client.id for client in clients.values() if why_waiting(moment, client)}
    operations = ((address, client.operation) for address, client in clients.items())
    return {address for address, sent in operations if sent and sent.waits}
