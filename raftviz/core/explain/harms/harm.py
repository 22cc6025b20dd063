"""The harm of a violation: what was promised, and what contradicts it. Only harm is drawn red."""

import attrs

from raftviz.core.explain.findings.receipts import Receipt
from raftviz.raft.log import Command
from raftviz.raft.sentences import NOTHING_SAID, Phrase

Place = tuple[int, int]
"""A server, and an index in its log."""


@attrs.frozen
class Harm:
    """The things on the stage that contradict each other.

    - ``receipts``: the broken receipts. A stale read comes with the receipt that it contradicts.
    - ``tiles``: the entries in conflict, such as a promised entry and the entry that took its place.
    - ``gaps``: the places at which a log lacks an entry that it must have, and has no other.
    - ``servers``: the servers in conflict, such as two leaders of one term.
    - ``values``: the servers whose values differ or are wrong. ``key`` names the value, if it is known.
    - ``notes``: for some servers, their part in a few words, such as “lacks x=1”.
    - ``sentence``: the harm in the words of the application, without the name of a property.
    - ``lost``: all bookings whose tickets are torn, also by earlier violations.
    """

    receipts: tuple[Receipt, ...] = ()
    tiles: frozenset[Place] = frozenset()
    gaps: frozenset[Place] = frozenset()
    servers: frozenset[int] = frozenset()
    values: frozenset[int] = frozenset()
    key: str = ""
    notes: tuple[tuple[int, str], ...] = ()
    sentence: Phrase = attrs.field(default=NOTHING_SAID, eq=False)
    lost: tuple[Command, ...] = ()

    def __bool__(self) -> bool:
        return self != NO_HARM

    def notes_of(self, server: int) -> tuple[str, ...]:
        """Return the lines that stand beside a server: at most two."""
        return tuple([text for noted, text in self.notes if noted == server])


NO_HARM = Harm()
