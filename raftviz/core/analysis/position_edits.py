"""The small changes with which a user sets up a position."""

from enum import Enum
from typing import assert_never

import attrs

from raftviz.core.analysis.position import Position
from raftviz.raft.addresses import standard_name


class PositionPart(Enum):
    """What an edit changes, with its description."""

    ENTRY = "Type the term of {server}'s entry {index}, or leave it blank to remove the entry"
    TERM = "Type {server}'s current term, or leave it blank to allow any term"
    LEADER = "Switch {server} between leader and follower"
    DOWN = "Switch {server} between down and running"
    REMOVED = "Remove {server}"
    ADDED = "Add a server"


@attrs.frozen
class PositionEdit:
    """A change of a server. For an entry or a current term, the user types a ``term``, or None to remove it."""

    part: PositionPart
    server: int = 0
    index: int = 0
    term: int | None = None

    @property
    def title(self) -> str:
        """What the edit does."""
        return self.part.value.format(server=standard_name(self.server), index=self.index)

    def applied_to(self, position: Position) -> Position:
        """Return a position with this change."""
        server, logs, terms = self.server, {**position.logs}, {**position.terms}
        leaders, down, assumed = position.leaders, position.down, position.assumed
        match self.part:
            case PositionPart.ENTRY:
                typed = (self.term,) if self.term else ()
                logs[server] = (
                    *logs[server][: self.index - 1],
                    *typed,
                    *logs[server][self.index :],
                )
                terms = {other: term for other, term in terms.items() if term >= (self.term or 0)}
                assumed = min(assumed, self.index - 1)
            case PositionPart.TERM if self.term:
                terms[server] = self.term
            case PositionPart.TERM:
                terms.pop(server, None)
            case PositionPart.LEADER:
                leaders, down = leaders ^ {server}, down - {server}
            case PositionPart.DOWN:
                leaders, down = leaders - {server}, down ^ {server}
            case PositionPart.ADDED:
                logs[len(logs) + 1] = logs[1][:assumed]
            case PositionPart.REMOVED:
                del logs[server]
            case _:
                assert_never(self.part)
        numbers = {old: new for new, old in enumerate(logs, 1)}
        return attrs.evolve(
            position,
            logs={new: logs[old] for old, new in numbers.items()},
            terms={new: terms[old] for old, new in numbers.items() if old in terms},
            leaders=frozenset(new for old, new in numbers.items() if old in leaders),
            highest_term=position.highest_term and max(position.highest_term, self.term or 0),
            assumed=assumed,
            unread=(),
            partly_read=frozenset(),
            doubts=(),
            names={},
            down=frozenset(new for old, new in numbers.items() if old in down),
        )
