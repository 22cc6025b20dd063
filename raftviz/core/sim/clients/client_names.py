"""Name each client after its passenger, if it books for only one.

The names follow from all actions of all branches, also the later ones. So no name changes during playback, and
two compared branches agree.
"""

import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence

import attrs

from raftviz.core.sim.clients.client import Client
from raftviz.raft.addresses import Address
from raftviz.raft.state_machine import passenger_of
from raftviz.system.text_rules import for_display

_STANDARD_NAME = re.compile(r"[cs]\d+", re.IGNORECASE)

Passengers = Mapping[Address, str]
"""The passenger of each client that books. A client with several passengers has an empty text."""


@attrs.frozen
class ClientPlan:
    """The ``passengers`` for whom a lesson will book. Their clients are reserved.

    If the lesson ``reuses_clients``, a booking of the user comes from the first idle client, as in a file.
    """

    passengers: Passengers = attrs.field(factory=dict)
    reuses_clients: bool = False


def sole_passengers(bookings: Iterable[tuple[Address, str]]) -> Passengers:
    """Combine pairs of a client and a passenger."""
    found: dict[Address, str] = {}
    for address, passenger in bookings:
        if found.setdefault(address, passenger) != passenger:
            found[address] = ""
    return found


def passengers_of(start: Iterable[Client], after_actions: Iterable[Client]) -> Passengers:
    """Return the passengers for the states of the clients at the start and after each action, oldest first."""
    bookings = [(client.id, "") for client in start if client.serial or client.every_us]
    for client in after_actions:
        command = client.waiting or (client.operation.command.text if client.operation else "")
        passenger = passenger_of(command)
        if client.every_us or _STANDARD_NAME.fullmatch(passenger):
            bookings.append((client.id, ""))
        elif passenger:
            bookings.append((client.id, passenger))
    return sole_passengers(bookings)


def client_names(sources: Sequence[Passengers]) -> dict[Address, str]:
    """Return the names in the branch whose passengers are the first of ``sources``.

    If a passenger uses a second client in this branch, its name is like “Ann (2)”.
    """
    bookings = (booking for source in sources for booking in source.items())
    names, uses = {}, Counter[str]()
    for address, passenger in sole_passengers(bookings).items():
        if name := for_display(passenger):
            uses[name] += 1
            is_second = uses[name] > 1 and address in sources[0]
            names[address] = f"{name} ({uses[name]})" if is_second else name
    return names
