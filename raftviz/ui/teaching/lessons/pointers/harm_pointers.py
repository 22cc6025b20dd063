"""Finds the things on the stage that show how a story has gone wrong."""

from raftviz.core.explain.findings.receipts import receipts_at, tickets_for_one_seat
from raftviz.core.properties.lost_tickets import lost_bookings
from raftviz.core.session.session import Session
from raftviz.core.sim.host import Host
from raftviz.raft.addresses import name


def harm_pointers(run: Session) -> list[str]:
    """Return pointers to the wrong tickets, or else to the clients or servers that have come to harm."""
    moment, violations = run.moment, run.violations
    receipts, lost = [*receipts_at(moment)], lost_bookings(moment, violations)
    tickets = [ticket for ticket in receipts if ticket.passenger and ticket.command in lost]
    if tickets := [*tickets_for_one_seat(receipts)] or tickets:
        return [f"ticket:{ticket.passenger}" for ticket in tickets]
    clients = moment.state.clients.values()
    if violations:
        harm = violations[-1]
        answered = [ticket.command.client for ticket in receipts if ticket.number == harm.event]
        if answered:
            return [f"client:{moment.naming.name(client)}" for client in answered]
        return [f"card:{name(server)}" for server in sorted(harm.servers)]
    if waiting := [client.id for client in clients if client.operation]:
        return [f"client:{moment.naming.name(client)}" for client in waiting]
    last = run.branch[run.count - 1].after
    server = moment.staging.own_server or (last.id if isinstance(last, Host) else 0)
    return [f"card:{name(server)}"] if server else []
