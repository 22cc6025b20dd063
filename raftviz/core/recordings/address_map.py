"""Convert the names of servers and clients in a recording to addresses, and back.

An address is a number, such as 1 for S1 and -1 for the client C1. A recording can also use other names
for its servers, such as ``alpha``.
"""

import re
from collections.abc import Iterable

from raftviz.core.recordings import json_validation as valid
from raftviz.core.recordings.json_validation import InvalidValue, Json, inside
from raftviz.core.recordings.schema import NETWORK_NAME, NOBODY
from raftviz.core.sim.history import NETWORK
from raftviz.core.sim.settings import MAX_SERVERS
from raftviz.raft.addresses import Address, Naming, load_client_named, standard_name
from raftviz.system.input_errors import did_you_mean

_CLIENT = re.compile(r"C([1-9]\d{0,14})")


class Names:
    """The names of the servers in a recording. Clients always have the names C1, C2 and so on."""

    def __init__(self, servers: Iterable[str]) -> None:
        self.servers = tuple(servers)
        self._addresses: dict[str, Address] = {n: at for at, n in enumerate(self.servers, 1)}
        self._names: dict[Address, str] = {at: n for n, at in self._addresses.items()}
        self._addresses[NOBODY] = 0
        self._names[0] = NOBODY
        self.naming = Naming.of(self.custom)

    @classmethod
    def of_size(cls, size: int) -> "Names":
        """Return the names S1, S2 and so on, for a recording that contains only the number of servers."""
        return cls(standard_name(server) for server in range(1, size + 1))

    @property
    def custom(self) -> dict[int, str]:
        """The names that the recording gives to its servers, by the numbers of the servers.

        Servers with the usual names S1, S2 and so on are left out.
        """
        return {at: n for at, n in enumerate(self.servers, 1) if n != standard_name(at)}

    def of(self, address: Address) -> str:
        """Return the name of the server or client with this address. Address 0 is ``"nobody"``."""
        return self._names.get(address) or standard_name(address)

    def address(self, value: Json) -> Address:
        """Return the address of the server or client with this name.

        If the name is unknown, raise InvalidValue.
        """
        found = self._addresses.get(value) if isinstance(value, str) else None
        if found:
            return found
        if isinstance(value, str) and (found := load_client_named(value)):
            return found
        client = _CLIENT.fullmatch(value) if isinstance(value, str) else None
        if client is None:
            hint = did_you_mean(value, self.servers) if isinstance(value, str) else ""
            raise InvalidValue(f"unknown server or client {valid.shown(value)}{hint}")
        return -int(client[1])

    def part(self, value: Json) -> Address:
        """Return the address of the server or client with this name, or of the network."""
        return NETWORK if value == NETWORK_NAME else self.address(value)

    def server(self, value: Json) -> int:
        """Return the number of the server with this name."""
        found = self._addresses.get(value) if isinstance(value, str) else None
        if not found:
            hint = did_you_mean(value, self.servers) if isinstance(value, str) else ""
            raise InvalidValue(f"unknown server {valid.shown(value)}{hint}")
        return found

    def server_or_nobody(self, value: Json) -> int:
        """Return the number of the server with this name, or 0 for ``"nobody"``."""
        return 0 if value == NOBODY else self.server(value)

    def client_or_nobody(self, value: Json) -> Address:
        """Return the address of the client with this name, or 0 for ``"nobody"``."""
        return 0 if value == NOBODY else self.client(value)

    def client(self, value: Json) -> Address:
        """Return the address of the client with this name."""
        found = self.address(value)
        if found > 0:
            raise InvalidValue(f"expected a client, but found {valid.shown(value)}")
        return found


def read_names(value: Json) -> Names:
    """Read the names of the servers from the first line of a recording.

    The field ``servers`` contains the number of servers, or a list of their names.
    """
    if type(value) is int:
        return Names.of_size(valid.integer(value, 1, MAX_SERVERS))
    names = valid.items(value)
    if not 1 <= len(names) <= MAX_SERVERS:
        raise InvalidValue(f"expected 1 to {MAX_SERVERS} servers, but found {len(names)}")
    found: list[str] = []
    for at, called in enumerate(names):
        with inside(at):
            found.append(_server_name(called, at + 1, found))
    return Names(found)


def _server_name(value: Json, place: int, others: list[str]) -> str:
    found = valid.name(value)
    if found in others:
        raise InvalidValue(f"two servers are named {valid.shown(found)}")
    if is_reserved(found):
        raise InvalidValue(
            f"{valid.shown(found)} is a reserved name, so server {place} can't use it"
        )
    return found


def is_reserved(name: str) -> bool:
    """Return whether no server can have this name, because it means something else."""
    return name in (NOBODY, NETWORK_NAME) or _CLIENT.fullmatch(name) is not None
