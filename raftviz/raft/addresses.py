"""The addresses of servers and clients, and their names such as S1 and C1.

The servers in a recording or a log can have other names, such as ``alpha``. These names belong to the run:
``History.naming`` holds them. Code that can describe a recording takes the ``Naming`` from the run that it
describes. The functions ``name`` and ``names`` are for simulations, whose servers always have the standard names.

On the screen, a client can have the name of its passenger. ``Moment.naming`` adds these names. Files never have them.
"""

import re
from collections.abc import Iterable, Mapping

import attrs
from msgspec.structs import replace

from raftviz.raft.sentences import NAME, NAMES, Idea, Mention, Phrase, Text, as_phrase, enumerated
from raftviz.system.word_lists import listed

Address = int
"""The address of a server or a client, as a number.

Servers have positive addresses, such as 3 for S3. Clients have negative addresses, such as -1 for C1. 0
means that there is no address.
"""

LOAD_CLIENTS = range(-2_000_001, -2_100_000, -1)
"""The addresses of L1, L2 and so on, which send the writes of a load. No action can choose these clients."""


def standard_name(address: Address) -> str:
    """Return the name of a server or client in files, such as ``S3``, ``C1``, ``L1`` or ``none``."""
    if address > 0:
        return f"S{address}"
    if address in LOAD_CLIENTS:
        return f"L{LOAD_CLIENTS.index(address) + 1}"
    return f"C{-address}" if address < 0 else "none"


def load_client_named(text: str) -> Address:
    """Return the address of the load's client with a name such as ``L1``, or 0 for any other text."""
    match = re.fullmatch(r"L([1-9][0-9]{0,4})", text)
    return LOAD_CLIENTS[int(match[1]) - 1] if match else 0


@attrs.frozen
class Naming:
    """The names of the servers and clients of one run.

    ``given`` are the names that people gave to the servers 1, 2 and so on. If a name is empty or missing, the
    server has its standard name. ``clients`` has the clients that are named after their passengers.
    """

    given: tuple[str, ...] = ()
    clients: Mapping[Address, str] = attrs.field(factory=dict, hash=False)

    @classmethod
    def of(cls, given: Mapping[Address, str]) -> "Naming":
        """Return the naming in which these servers have these names."""
        return cls(tuple(given.get(at, "") for at in range(1, max(given, default=0) + 1)))

    def name(self, address: Address) -> str:
        """Return the name of a server or client, such as ``alpha``, ``S3``, ``C1`` or ``none``."""
        given = self.given[address - 1] if 0 < address <= len(self.given) else ""
        return given or self.clients.get(address) or standard_name(address)

    def names(self, addresses: Iterable[Address]) -> str:
        """Return the names of several servers as text, such as ``S1, S2 and S4``, or ``none``."""
        return listed(map(self.name, sorted(addresses))) or "none"

    def mention(self, address: Address) -> Phrase:
        """Return ``name`` for a sentence. A lesson that shows only S1 omits the sentences about other servers."""
        idea: Idea | None = "other_servers" if address > 1 else None
        return Phrase(
            (self.name(address),), NAME, mention=Mention("address", (address,)), idea=idea
        )

    def mentions(self, addresses: Iterable[Address]) -> Phrase:
        """Return ``names`` for a sentence."""
        return enumerated(map(self.mention, sorted(addresses) or [0])).of_kind(NAMES)

    def renamed(self, text: Text) -> Phrase:
        """Return a phrase with these names of the clients. Stored reasons and violations have names such as C1."""
        phrase = as_phrase(text)
        if not self.clients:
            return phrase
        if phrase.kind == NAME and phrase.parts == (standard_name(phrase.subject),):
            return replace(phrase, parts=(self.name(phrase.subject),))
        parts = (part if isinstance(part, str) else self.renamed(part) for part in phrase.parts)
        return replace(phrase, parts=tuple(parts))


STANDARD_NAMING = Naming()
"""The naming of all simulations: S1, S2 and so on."""

name = standard_name
names = STANDARD_NAMING.names
mention = STANDARD_NAMING.mention
mentions = STANDARD_NAMING.mentions
