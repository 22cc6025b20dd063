"""Name each client after its passenger, if it books for only one.

The names follow from all actions of a branch, also the later ones. So no name changes while the branch plays.
"""

import re
from collections import Counter
from collections.abc import Iterable

from raftviz.core.sim.clients.client import Client
from raftviz.raft.addresses import Address
from raftviz.raft.state_machine import passenger_of
from raftviz.system.text_rules import for_display

_STANDARD_NAME = re.compile(r"[cs]\d+", re.IGNORECASE)


def client_names(start: Iterable[Client], after_actions: Iterable[Client]) -> dict[Address, str]:
    """Return the names for the states of the clients at the start and after each action, oldest first.

    If a passenger uses a second client, its name is like “Ann (2)”.
    """
    neutral = {client.id for client in start if client.serial or client.every_us}
    passengers: dict[Address, str] = {}
    for client in after_actions:
        command = client.waiting or (client.operation.command.text if client.operation else "")
        passenger = passenger_of(command)
        is_other = passenger and passengers.setdefault(client.id, passenger) != passenger
        if is_other or client.every_us or _STANDARD_NAME.fullmatch(passenger):
            neutral.add(client.id)
    names, uses = {}, Counter[str]()
    for address, passenger in passengers.items():
        if address not in neutral:
            name = for_display(passenger)
            uses[name] += 1
            names[address] = name if uses[name] == 1 else f"{name} ({uses[name]})"
    return names
