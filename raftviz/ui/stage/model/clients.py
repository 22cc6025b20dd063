"""What the stage shows of the clients: the command for which each one waits, or its receipt."""

import msgspec

from raftviz.core.explain.harm import Harm
from raftviz.core.explain.receipts import (
    is_last_receipt_broken,
    is_rejected,
    last_response,
    receipt_words,
    ticket_holder,
)
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.history import Moment
from raftviz.raft.addresses import Address
from raftviz.raft.state_machine import passenger_of
from raftviz.system.text_rules import for_display

_LONGEST_COMMAND = 10


class ClientState(msgspec.Struct, frozen=True, gc=False):
    """A client. While it waits, it has a ``command``, and the name of the server that it has ``asked``.

    Otherwise ``receipts`` has its last receipt. Broken receipts stay even while it waits. Of two clients whose
    receipts contradict each other, one ``is_later``. A client that ``is_idle`` has a place, but is not drawn.
    If the client acts for a ``passenger``, its receipts are tickets, and its command is this name.
    A client that ``is_rejected`` by the server waits for its next attempt.
    """

    id: Address
    name: str
    command: str = ""
    asked: str = ""
    receipts: tuple[str, ...] = ()
    is_broken: bool = False
    is_later: bool = False
    is_idle: bool = False
    passenger: str = ""
    is_rejected: bool = False

    @property
    def wordings(self) -> tuple[tuple[str, ...], ...]:
        """The possible lines of the symbol, from the longest to the shortest."""
        name, command = self.name, self.command
        if self.is_rejected:
            who, by = self.passenger or name, f"rejected by {self.asked}"
            what = who if self.passenger else f"{name}: {command}"
            return (f"{what} {by}",), (what, by), (what, "must retry"), (who,)
        if self.passenger:
            return self._passenger_wordings
        if len(self.receipts) > 1:
            return (
                (f"{name} {self.receipts[0]}", f"then {self.receipts[1]}"),
                self.receipts,
                (name,),
            )
        if self.receipts:
            told, receipt = f"{'then ' * self.is_later}{name} was told", self.receipts[0]
            return (
                (f"{told} {receipt}",),
                (told, receipt),
                (f"{name}: {receipt}",),
                (name, receipt),
                (name,),
            )
        if not command:
            return (f"client {name}",), (name,)
        waits, at = f"{name} waits for", f"{command} at {self.asked}"
        return (
            (f"{waits} {at}",),
            (waits, at),
            (f"{waits} {command}",),
            (f"{name} waits", command),
            (name,),
        )

    @property
    def _passenger_wordings(self) -> tuple[tuple[str, ...], ...]:
        if tickets := self.receipts:
            title = "Torn ticket for" if self.is_broken else "Ticket for"
            lines = tickets if tickets[1:] else (title, *tickets)
            return (f"{title} {' and for '.join(tickets)}",), lines, tickets, (self.passenger,)
        waits, at = f"{self.command} waits", f"at {self.asked}"
        return (f"{waits} {at}",), (waits, at), (waits,), (self.passenger,)

    @property
    def words(self) -> str:
        """What the symbol says, such as “Client C1 was told ok: x=1”."""
        if self.passenger or self.is_rejected:
            return self.wordings[0][0]
        if self.receipts:
            told = f"Client {self.name} was told {', then '.join(self.receipts)}"
            return f"{told} (broken)" if self.is_broken else told
        return (
            f"Client {self.name} waits for {self.command}"
            if self.command
            else f"Client {self.name}"
        )


def client_state(moment: Moment, client: Client, harm: Harm) -> ClientState:
    """Return what the stage shows of a client."""
    name, operation, secrecy = moment.naming.name(client.id), client.operation, moment.secrecy
    if secrecy.hides_clients:
        return ClientState(client.id, name, is_idle=True)
    own = [receipt for receipt in harm.receipts if receipt.command.client == client.id]
    if broken := [receipt for receipt in own if receipt.is_broken or not receipt.passenger]:
        texts, is_later = tuple([receipt.text for receipt in broken]), broken[0] != harm.receipts[0]
        are_tickets = all(receipt.passenger for receipt in broken)
        return ClientState(
            client.id,
            name,
            receipts=texts,
            is_broken=True,
            is_later=is_later,
            passenger=broken[0].passenger if are_tickets else "",
        )
    if operation is not None:
        passenger = passenger_of(operation.command.text)
        command = for_display(passenger or operation.command.text)
        if len(command) > _LONGEST_COMMAND:
            command = command[: _LONGEST_COMMAND - 1] + "…"
        asked = moment.naming.name(operation.asked)
        return ClientState(
            client.id,
            name,
            command,
            asked,
            passenger=command if passenger else "",
            is_rejected=is_rejected(moment, client),
        )
    response = last_response(moment, client.id)
    holder = ticket_holder(*response) if response else ""
    if secrecy.shows_only_facts and "commits" not in secrecy.details and not secrecy.hides_terms:
        # A receipt would tell what is committed. Before terms are introduced, it is only a fact.
        return ClientState(client.id, name, is_idle=bool(holder))
    if response:
        words = receipt_words(*response, moment.history.settings.options.blank.machine)
        is_torn = bool(holder and harm) and is_last_receipt_broken(moment, client.id)
        return ClientState(client.id, name, receipts=(words,), is_broken=is_torn, passenger=holder)
    return ClientState(client.id, name, is_idle=True)
