"""Finds the things on the stage that show how a story has gone wrong."""

from raftviz.core.explain.findings.receipts import receipts_at, tickets_for_one_seat
from raftviz.core.properties.lost_tickets import lost_bookings
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.raft.addresses import name
from raftviz.ui.stories.session import ContinuationSession


def harm_pointers(run: ContinuationSession) -> list[list[str]]:
    """Return groups of pointers to the harm, the most telling first: who is wronged, or who waits."""
    moment, violations = run.moment, run.violations
    receipts, lost = [*receipts_at(moment)], lost_bookings(moment, violations)
    events = {violation.event for violation in violations}
    wrong = [it for it in receipts if it.command in lost or it.number in events]
    wrong = [*tickets_for_one_seat(receipts)] or wrong
    waiting = [client for client in moment.state.clients.values() if client.operation]
    if not moment.staging.decided_count:  # An idea isn't to blame for those who already waited.
        start = run.stops[0]
        before = Moment(run.history, start.branch, start.count, int(start.time_us)).state.clients
        waiting = [it for it in waiting if it.id not in before or not before[it.id].operation]
    last = run.branch[run.count - 1].after
    server = moment.staging.own_server or (last.id if isinstance(last, Host) else 0)
    return [
        [f"client:{moment.naming.name(receipt.command.client)}" for receipt in wrong],
        [f"ticket:{receipt.passenger}" for receipt in wrong if receipt.passenger],
        [f"card:{name(harmed)}" for violation in violations[-1:] for harmed in violation.servers],
        [f"client:{moment.naming.name(client.id)}" for client in waiting],
        [f"server:{name(server)}"] if server else [],
    ]
