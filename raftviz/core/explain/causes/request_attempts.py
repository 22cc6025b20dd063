"""List the attempts of a client to get a response to one request (§8)."""

from raftviz.core.explain.causes.cause_lookup import Cause
from raftviz.core.explain.causes.fact_index import EventFacts
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Record
from raftviz.raft.messages import ClientRequest, ClientResponse
from raftviz.raft.sentences import say
from raftviz.raft.state_machine import named_command

MOST_ATTEMPTS = 7
"""If a client needed more attempts, one line stands for the attempts between the first and the last ones."""


def attempts_before(past: EventFacts, record: Record) -> list[Cause]:
    """If a client's request or its response arrives in this event, return how the client sent the request.

    The first attempt comes first. For other events, the list is empty.
    """
    event = record.event
    if isinstance(event, Delivered):
        flight = event.flight
        if isinstance(flight.message, ClientRequest):
            return _attempts(past, flight.source, flight.message.command.serial, flight.cause + 1)
        if isinstance(flight.message, ClientResponse):
            return _attempts(past, flight.target, flight.message.serial, flight.cause + 1)
    return []


def _attempts(past: EventFacts, client: int, serial: int, before: int) -> list[Cause]:
    """Return the events before the position ``before`` in which a client sent one request, in order."""
    events: list[int] = []
    for event, sent in past.facts.backwards(("asked", client), before):
        if sent < serial:
            break
        if sent == serial:
            events.append(event)
    events.reverse()
    shown = MOST_ATTEMPTS // 2
    if len(events) <= MOST_ATTEMPTS:
        return [_attempt(past, event, is_first=event == events[0]) for event in events]
    name = past.history.naming_in(past.branch).mention(client)
    return [
        *(_attempt(past, event, is_first=event == events[0]) for event in events[:shown]),
        Cause(
            -1,
            say(
                "{name} sent the command {count:,} more times",
                name=name,
                count=len(events) - 2 * shown,
            ),
        ),
        *(_attempt(past, event, is_first=False) for event in events[-shown:]),
    ]


def _attempt(past: EventFacts, number: int, *, is_first: bool) -> Cause:
    record, name = past.branch[number], past.history.naming_in(past.branch).name
    before, after = record.before, record.after
    assert isinstance(after, Client)
    assert after.operation is not None
    client, server = name(after.id), name(after.operation.asked)
    if is_first or not isinstance(before, Client) or before.operation is None:
        command = named_command(after.operation.command.text)
        return Cause(number, f"{client} sent {command} to {server}")
    if isinstance(record.event, Delivered):
        hint = f"{name(record.event.flight.source)} named {server} as the leader"
        return Cause(number, f"{hint}, so {client} sent the command to {server}")
    asked = name(before.operation.asked)
    return Cause(
        number, f"{client} had no result from {asked}, and sent the command again to {server}"
    )
