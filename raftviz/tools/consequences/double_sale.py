"""Continue a harm between two leaders until both have sold the same seat, so that the tickets show it."""

from raftviz.core.explain.findings.receipts import receipts_at, tickets_for_one_seat
from raftviz.core.sim.branch_statistics import is_leading
from raftviz.tools.consequences.future import HARMS, Future
from raftviz.tools.consequences.move_attempts import commit_next_command


def with_double_sale(harmed: Future, me: int) -> Future | None:
    """Return a longer future with the same ``harm``, or None if further bookings would show nothing new."""
    world, harm = harmed.world, harmed.harm
    assert harm is not None
    rivals = [host for host in world.hosts.values() if host.id in harm.servers and is_leading(host)]
    if harm.property not in HARMS or len(rivals) != 2 or not world.network.is_whiteboard:
        return None
    if not any(receipt.passenger for receipt in receipts_at(world.moment)):
        return None  # This run is not about tickets.
    rivals.sort(key=lambda host: len(host.server.replica.values))
    fewer, more = (host.server.replica.values for host in rivals)
    if not fewer.items() <= more.items():
        return None  # A seat already has two passengers.
    future = harmed.fork()
    future.harm, future.harms = None, ()
    for leader in rivals:
        commit_next_command(leader.id, me, future)
        if tickets_for_one_seat(receipts_at(future.world.moment)):
            future.harm = harm
            return future
    return None
