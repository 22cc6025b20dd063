"""Find the attempts of a client to get a response to one request (§8)."""

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.causes.cause_lookup import Cause
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.events import Delivered
from raftviz.raft.state_machine import named_command, passenger_of


def attempts_before(past: CausalityIndex, client: int, before: int) -> list[Cause]:
    """Return how a client sent its latest request before a position: first, and last if it tried again."""
    if (last := past.facts.last(("asked", client), before)) is None:
        return []
    first = past.facts.first_reaching(("asked", client), last[1], 0, before)
    events = {last[0], last[0] if first is None else first}
    return [_attempt(past, event, is_first=event == first) for event in sorted(events)]


def _attempt(past: CausalityIndex, number: int, *, is_first: bool) -> Cause:
    record, name = past.branch[number], past.history.naming_in(past.branch).name
    before, after = record.before, record.after
    assert isinstance(after, Client)
    assert after.operation is not None
    client, server = name(after.id), name(after.operation.asked)
    if is_first or not isinstance(before, Client) or before.operation is None:
        if passenger_of(after.operation.command.text) == client:
            return Cause(number, f"{client} asked {server} for a seat")
        command = named_command(after.operation.command.text)
        return Cause(number, f"{client} sent {command} to {server}")
    if isinstance(record.event, Delivered):
        hint = f"{name(record.event.flight.source)} named {server} as the leader"
        return Cause(number, f"{hint}, so {client} sent the command to {server}")
    asked = name(before.operation.asked)
    return Cause(
        number, f"{client} had no result from {asked}, and sent the command again to {server}"
    )
