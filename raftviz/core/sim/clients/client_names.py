"""Name each client after its passenger. A client that several passengers happen to share keeps its number.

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
"""The passenger of each client that books. A shared client has an empty text."""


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


def passengers_of(
    start: Iterable[Client], after_actions: Iterable[tuple[Client, bool]]
) -> Passengers:
    """Return the passengers for the states of the clients at the start and after each action, oldest first.

    Each action also says whether it has chosen its client. A client that was chosen for a booking belongs to
    that passenger, even if it's later chosen to book for others.
    """
    bookings = [(client.id, "") for client in start if client.serial or client.every_us]
    owned = set()
    for client, is_chosen in after_actions:
        if is_chosen and client.id in owned:
            continue
        command = client.waiting or (client.operation.command.text if client.operation else "")
        passenger = passenger_of(command)
        if client.every_us or _STANDARD_NAME.fullmatch(passenger):
            bookings.append((client.id, ""))
        elif passenger:
            bookings.append((client.id, passenger))
            if is_chosen:
                owned.add(client.id)
    return sole_passengers(bookings)


def is_named_after(name: str, passenger: str) -> bool:
    """Return whether the name of a client already says that it books for this passenger."""
    return name == for_display(passenger) or name.startswith(f"{for_display(passenger)} (")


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
