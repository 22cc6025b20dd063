"""The moves of a random conversation.

A seed alone decides the moves, and a move that is impossible does nothing. So any part of a list of moves
is also a conversation, and a failure can be shrunk.
"""

from enum import Enum
from random import Random

import attrs

from raftviz.extras.check.situations.situation_network import TESTED

SIZE = 5
OTHERS = tuple(id_ for id_ in range(1, SIZE + 1) if id_ != TESTED)

_MOVES = 50


class MoveKind(Enum):
    """What happens in a move."""

    ELECTION = "another server campaigns in a new term"
    RIVAL = "another server campaigns in the highest term"
    WRITE = "a leader receives commands, and sends them"
    SEND = "a leader sends its requests"
    TIMEOUT = "the tested server campaigns"
    LATE_REQUEST = "a delayed request reaches the tested server"
    LATE_RESPONSES = "the delayed responses reach the tested server"
    RESTART = "the tested server restarts"


_WEIGHTS = (3, 1, 6, 5, 2, 3, 2, 1)


@attrs.frozen
class ConversationTurn:
    """A move with the state of the network. The messages of all servers that it does not name are lost."""

    kind: MoveKind
    connected: frozenset[int]
    delayed: frozenset[int]
    choice: int
    """Selects the server, the number of commands or the delayed request."""


def moves_of(seed: int) -> list[ConversationTurn]:
    """Return the moves of a conversation. Each has its own mix of moves, and its own rate of faults."""
    random = Random(seed)
    weights = [weight * random.choice((0.3, 1, 1, 2)) for weight in _WEIGHTS]
    fault_rate = random.choice((0.15, 0.3, 0.5))
    servers, cut_off, moves = range(1, SIZE + 1), [], []
    for kind in random.choices([*MoveKind], weights, k=_MOVES):
        if random.random() < fault_rate / 2:
            cut_off = random.sample(servers, random.randrange(SIZE - 1))
        is_election = kind in (MoveKind.ELECTION, MoveKind.TIMEOUT)
        rate = fault_rate / 2 if is_election else fault_rate
        reached = [id_ for id_ in servers if id_ not in cut_off or is_election]
        faulty = [id_ for id_ in reached if random.random() < rate]
        delayed = frozenset(id_ for id_ in faulty if random.random() < 0.6)
        moves.append(
            ConversationTurn(kind, frozenset(reached) - {*faulty}, delayed, random.randrange(3600))
        )
    return moves
