"""Find the messages of a slide whose loss a class can ask about."""

from collections.abc import Iterator

import attrs

from raftviz.core.explain.findings.receipts import ticket_holder
from raftviz.core.sim.actions.targets import KIND_WORDS, is_of_kind
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.events import Delivered, Lost, UnexplainedChange
from raftviz.core.sim.history import Moment
from raftviz.core.sim.links.network import Flight, HeldFlight
from raftviz.core.sim.world import World
from raftviz.raft import messages
from raftviz.raft.log import Command

_MOST_EVENTS = 300
"""How many events before and after the displayed position are searched."""

HEARTBEAT_RESPONSE = "Heartbeat response"

_TITLES = {
    "RequestVoteResponse": "Vote response",
    "AppendEntriesResponse": "Response",
    "InstallSnapshotResponse": "Snapshot response",
    "ClientRequest": "Request",
    "ClientResponse": "Result",
}
"""Short titles for the kinds of messages that have long names."""

_NOUNS = KIND_WORDS | {"ClientRequest": "request", "ClientResponse": "response"}
"""What a sentence calls each kind of message. The sentence names the client anyway."""


@attrs.frozen
class PastMessage:
    """A message that was sent before the moment ``end``."""

    flight: Flight
    end: Moment

    @property
    def command(self) -> Command | None:
        """The command of the client that waits for this message, or None."""
        flight, message = self.flight, self.flight.message
        if isinstance(message, messages.ClientResponse | messages.NotLeader):
            client = self.end.history.part_at(self.end.branch, flight.target, flight.cause)
            operation = client.operation if isinstance(client, Client) else None
            is_awaited = operation is not None and operation.command.serial == message.serial
            return operation.command if operation and is_awaited else None
        kinds = messages.ClientRequest, messages.ReadIndexRequest, messages.ReadIndexResponse
        return message.command if isinstance(message, kinds) else None

    @property
    def kind(self) -> str:
        """The name of the message's type, or a closer one, such as “Heartbeat” or “Ticket”."""
        message, command = self.flight.message, self.command
        if (
            isinstance(message, messages.ClientResponse)
            and command
            and ticket_holder(command.text, message.result)
        ):
            return "Ticket"
        if isinstance(message, messages.AppendEntriesResponse) and message.success:
            event = self.end.branch[self.flight.cause].event
            if isinstance(event, Delivered) and is_of_kind(event.flight.message, "Heartbeat"):
                return HEARTBEAT_RESPONSE
        return "Heartbeat" if is_of_kind(message, "Heartbeat") else messages.message_name(message)

    @property
    def is_minor(self) -> bool:
        """Whether a class hardly notices the message: a routine response, or a vote while terms are hidden."""
        if messages.is_about_votes(self.flight.message):
            return not self.end.secrecy.shows_terms
        return self.kind == HEARTBEAT_RESPONSE

    @property
    def is_about_heartbeat(self) -> bool:
        """Whether the message is a heartbeat, or the response that accepts one."""
        return self.kind in ("Heartbeat", HEARTBEAT_RESPONSE)

    @property
    def title(self) -> str:
        """The text of a button, such as “AppendEntries S1 → S2”."""
        source, target = map(self.end.naming.name, (self.flight.source, self.flight.target))
        return f"{_TITLES.get(self.kind, self.kind)} {source} → {target}"

    @property
    def words(self) -> str:
        """The message in a sentence, such as “the heartbeat from S1 to S2”."""
        source, target = map(self.end.naming.name, (self.flight.source, self.flight.target))
        noun = _NOUNS.get(self.kind, self.kind.lower())
        return f"the {noun} from {source} to {target}"

    def on_its_way(self) -> Moment:
        """Return a position in which the message is held, or halfway to its receiver."""
        world = World.aside(_start_of(self))
        flight = world.flights[self.flight.id]
        if not isinstance(flight, HeldFlight):
            world.run_until_before((max(world.time_us, flight.since_us) + flight.due_us) // 2)
        return world.moment


def _start_of(sent: PastMessage) -> Moment:
    """Return the position at which a message sets out, or the one after the last action on its way."""
    flight, end = sent.flight, sent.end
    arrival = min(end.count, end.branch.ending_of(flight.id) or end.count)
    on_way = (
        at
        for at in end.branch.act_numbers(flight.cause, arrival)
        if flight.id in end.branch.flights(at + 1)
    )
    count = max(on_way, default=flight.cause) + 1
    # The records that note the effects of an action belong to it.
    while count < arrival and isinstance(end.branch[count].event, UnexplainedChange):
        count += 1
    return attrs.evolve(end, count=count, time_us=end.branch.time_at(count))


def losable_messages(now: Moment, first: int, end: Moment) -> list[PastMessage]:
    """Return one message of each kind for each link, with those first that the class most likely means.

    The slide shows the events from ``first`` to ``end``. Earlier messages count only while they are in flight.
    """

    def distance(sent: PastMessage) -> tuple[int, ...]:
        flight = sent.flight
        is_flying = flight.id in now.state.flights
        ahead = flight.cause - now.count
        return not is_flying, ahead >= 0, abs(ahead)

    last = min(end.count, now.count + _MOST_EVENTS)
    found = sorted(_sent(end, max(0, now.count - _MOST_EVENTS), last), key=distance)
    by_title: dict[str, PastMessage] = {}
    for sent in found:
        if sent.flight.cause >= first or _is_in_flight_after(sent, first):
            by_title.setdefault(sent.title, sent)
    return [*by_title.values()]


def _is_in_flight_after(sent: PastMessage, count: int) -> bool:
    ending = sent.end.branch.ending_of(sent.flight.id)
    return ending is None or ending >= min(count, sent.end.count)


def _sent(end: Moment, first: int, last: int) -> Iterator[PastMessage]:
    """Yield the messages of these events, except those that are lost anyway or that no client waits for."""
    records = [*end.branch.records(first, last)]
    lost = {record.ended for record in records if isinstance(record.event, Lost)}
    for number, record in enumerate(records, first):
        hosts = end.history.hosts_at(end.branch, number + 1) if record.flights else {}
        for flight in record.flights:
            sent = PastMessage(flight, end)
            arrives = flight.lost_us is None and flight.id not in lost
            is_awaited = hosts[flight.target].is_up if flight.target > 0 else sent.command
            if flight.cause == number and arrives and is_awaited:
                yield sent
