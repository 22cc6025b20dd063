"""Compute how inputs change the local states of servers, and store the results in a table.

A *local state* is the state of a server with all messages that were sent to the server so far. Each
local state gets an id. The same local states occur many times during a search. So the search
computes the effect of an input on a local state only once.

Two optimizations keep the number of local states low:

- If a message can no longer have an effect, it is removed from the local state.
- If an input only makes a server send messages, the server sends them immediately. This excludes no
  run, because every message can also be lost.
"""

from collections.abc import Callable, Iterable
from typing import TypeVar

import attrs

from raftviz.core.properties.properties import NO_PANIC
from raftviz.core.sim.world import VARIANT_ERRORS
from raftviz.raft.cluster import Cluster
from raftviz.raft.inputs import Input, Received, TimerFired
from raftviz.raft.log import Command
from raftviz.raft.messages import ClientRequest, Message
from raftviz.raft.server import Leader
from raftviz.tools.search.exhaustive.bounds import Bounds
from raftviz.tools.search.exhaustive.coverage import coverage_goals
from raftviz.tools.search.exhaustive.invariants import (
    concerns_others,
    concerns_past,
    violated_by_server,
)
from raftviz.tools.search.exhaustive.server_state import (
    InputOutcome,
    Names,
    SearchedServer,
    after_crash,
    after_input,
    initial_state,
    is_without_effect,
    key_of,
    renamed,
    renamed_message,
    shape_of,
)

K = TypeVar("K")
V = TypeVar("V")

ReceivedMessage = tuple[int, int, Message]
"""A message in the exhaustive search: the number of the sender, that of the receiver, and the content."""

Action = tuple[str, int]
"""What happens to a server in a step of the exhaustive search: the kind of the action and a number.

The kinds are ``timer``, ``crash``, ``damage``, ``request`` and ``message``. The number is the
number of the client for ``request``, the id of the message for ``message``, and otherwise 0.
"""

TIMER: Action = ("timer", 0)
CRASH: Action = ("crash", 0)
DAMAGE: Action = ("damage", 0)
"""A crash, after which the server finds damaged data on its disk."""

MESSAGE_SET_BITS = 24
_MESSAGE_SET_MASK = (1 << MESSAGE_SET_BITS) - 1

Outbox = tuple[tuple[int, int], ...]
"""The messages that a server sends, as pairs: the receiver, and the id of a set of messages.

Here, the number of S1 is 0, the number of S2 is 1, and so on.
"""


class MemoDict(dict[K, V]):
    """A dictionary that computes missing values with the function ``make``, and then stores them."""

    def __init__(self, make: Callable[[K], V]) -> None:
        super().__init__()
        self._make = make

    def __missing__(self, key: K) -> V:
        made = self[key] = self._make(key)
        return made


class Numbering(list[V]):
    """A list of different items, in which the id of an item is its index.

    If two items have the same ``key``, they are equal. The default key is the item itself.
    """

    def __init__(self, key: Callable[[V], object] | None = None) -> None:
        super().__init__()
        self._key = key
        self._ids: dict[object, int] = {}

    def id_of(self, item: V) -> int:
        """Return the id of an item. Add the item if it is new."""
        key = item if self._key is None else self._key(item)
        number = self._ids.setdefault(key, len(self))
        if number == len(self):
            self.append(item)
        return number


@attrs.frozen
class TransitionEffect:
    """The effect of an action on a server: its new state and the sent messages.

    - ``broken``: the names of the violated properties that concern only this server.
    - ``asks_past``: whether the search must also check the properties that depend on past events.
    - ``asks_others``: whether the search must also check the properties that compare several
      servers.
    - ``number``: the id of the effect.
    """

    number: int
    action: Action
    outcome: InputOutcome
    server_state: int
    message_sets: Outbox
    broken: tuple[str, ...]
    asks_past: bool
    asks_others: bool


@attrs.frozen
class ServerTransition:
    """An action on a server, its effect, and the new state of the server with its received messages."""

    local_state: int
    effect: TransitionEffect


class TransitionTable:
    """Stores the server states that an exhaustive search has found, and how each action changes them."""

    def __init__(self, cluster: Cluster, bounds: Bounds, *, at_once: bool = True) -> None:
        self.cluster = cluster
        self.bounds = bounds
        self.server_states: Numbering[SearchedServer] = Numbering(key_of)
        self.received_messages: Numbering[ReceivedMessage] = Numbering()
        self.message_sets: Numbering[tuple[int, ...]] = Numbering()
        self.local_states: Numbering[tuple[int, tuple[int, ...]]] = Numbering()
        self.shapes: list[int] = []
        """For each state of a server, a number that stays the same if the servers get new numbers."""
        self.moves: MemoDict[int, tuple[ServerTransition, ...]] = MemoDict(self._moves)
        """For each state of a server, the actions that change this state.

        Client requests and crashes are not included.
        """
        self.sends: MemoDict[int, Outbox] = MemoDict(self._sends)
        """For each state of a server, the messages that it can send without changing its state."""
        self.crashes = MemoDict[int, ServerTransition](
            lambda local_state: self._move(local_state, CRASH)
        )
        """For each state of a server, its state after a crash and a restart."""
        self.damages = MemoDict[int, ServerTransition](
            lambda local_state: self._move(local_state, DAMAGE)
        )
        """For each state of a server, its state after a crash and a restart with damaged data on the disk.

        In the correct algorithm, a server with a damaged disk does not restart.
        """
        self.requests: MemoDict[tuple[int, int], ServerTransition | None] = MemoDict(self._request)
        """For each state of a server and each client, the state of the server after a request from
        this client.

        If the server is not a leader, the value is None.
        """
        self.adds: MemoDict[int, int] = MemoDict(self._add)
        """For each state of a server and each set of messages, the state after these messages were
        sent to it.

        The key contains the ids of the state and of the set: ``local_state << MESSAGE_SET_BITS |
        message_set``.
        """
        self.marks: set[str] = set()
        """The situations in the module ``coverage`` that the search has reached, such as an election."""
        self._at_once = at_once
        self._shapes: Numbering[object] = Numbering()
        self._server_shapes = MemoDict[int, object](lambda s: shape_of(self.server_states[s]))
        self._renamed_servers = MemoDict(self._renamed_server)
        self._renamed_messages = MemoDict(self._renamed_message)
        self._dead = MemoDict(self._is_dead)
        self._outcomes = MemoDict(self._compute_effect)

    def begin(self) -> list[int]:
        """Return the ids of the initial states of all servers."""
        members = self.cluster.configuration.members
        return [
            self.local_state(self.server_states.id_of(initial_state(self.cluster, member)), ())
            for member in members
        ]

    # Number the states and messages

    def _message_set(self, message_ids: Iterable[int]) -> int:
        return self.message_sets.id_of(tuple(sorted(message_ids)))

    def local_state(self, server_state: int, message_ids: tuple[int, ...]) -> int:
        """Return the id of a server's state, including the messages that were sent to the server.

        The ids of the messages must be in ascending order.
        """
        message_ids = tuple(
            [message_id for message_id in message_ids if not self._dead[server_state, message_id]]
        )
        number = self.local_states.id_of((server_state, message_ids))
        if number == len(self.shapes):  # the state is new
            shape = self._server_shapes[server_state], len(message_ids)
            self.shapes.append(self._shapes.id_of(shape))
        return number

    def site_of(self, local_state: int) -> SearchedServer:
        """Return the state of the server and its disk in the state with the id ``local_state``."""
        return self.server_states[self.local_states[local_state][0]]

    def _add(self, key: int) -> int:
        local_state, message_set = key >> MESSAGE_SET_BITS, key & _MESSAGE_SET_MASK
        server_state, message_ids = self.local_states[local_state]
        return self.local_state(
            server_state, tuple(sorted({*message_ids, *self.message_sets[message_set]}))
        )

    def renamed(self, local_state: int, names: Names) -> int:
        """Return the id of a state after the servers have got new numbers."""
        server_state, message_ids = self.local_states[local_state]
        received = [self._renamed_messages[message_id, names] for message_id in message_ids]
        return self.local_state(self._renamed_servers[server_state, names], tuple(sorted(received)))

    def _renamed_server(self, key: tuple[int, Names]) -> int:
        server_state, names = key
        return self.server_states.id_of(renamed(self.server_states[server_state], names))

    def _renamed_message(self, key: tuple[int, Names]) -> int:
        message_id, names = key
        source, target, message = self.received_messages[message_id]
        received = names[source], names[target], renamed_message(message, names)
        return self.received_messages.id_of(received)

    # Compute the possible actions and their effects

    def _possible(self, local_state: int) -> list[ServerTransition]:
        server_state, message_ids = self.local_states[local_state]
        found = [self._move(local_state, ("message", message_id)) for message_id in message_ids]
        server = self.server_states[server_state].server
        if isinstance(server.role, Leader) or server.current_term < self.bounds.terms:
            found.append(self._move(local_state, TIMER))
        return found

    def _moves(self, local_state: int) -> tuple[ServerTransition, ...]:
        possible = self._possible(local_state)
        self.sends[local_state] = self._sent_by(self._silent(local_state, possible))
        return tuple(
            move
            for move in possible
            if move.local_state != local_state
            or move.effect.broken
            or (move.effect.message_sets and not self._at_once)
        )

    def silent(self, local_state: int) -> list[ServerTransition]:
        """Return the actions that make a server send messages, but do not change its state."""
        return self._silent(local_state, self._possible(local_state))

    def _silent(self, local_state: int, possible: list[ServerTransition]) -> list[ServerTransition]:
        if not self._at_once:
            return []
        return [
            move
            for move in possible
            if move.local_state == local_state
            and move.effect.message_sets
            and not move.effect.broken
        ]

    def _sends(self, local_state: int) -> Outbox:
        self.moves[local_state] = self._moves(local_state)
        return self.sends[local_state]

    def _sent_by(self, moves: list[ServerTransition]) -> Outbox:
        sent: dict[int, set[int]] = {}
        for move in moves:
            for place, message_set in move.effect.message_sets:
                sent.setdefault(place, set()).update(self.message_sets[message_set])
        return tuple((place, self._message_set(message_ids)) for place, message_ids in sent.items())

    def _request(self, key: tuple[int, int]) -> ServerTransition | None:
        local_state, which = key
        leads = isinstance(self.site_of(local_state).server.role, Leader)
        return self._move(local_state, ("request", which)) if leads else None

    def _move(self, local_state: int, action: Action) -> ServerTransition:
        server_state, message_ids = self.local_states[local_state]
        effect = self._outcomes[server_state, action]
        return ServerTransition(self.local_state(effect.server_state, message_ids), effect)

    def _compute_effect(self, key: tuple[int, Action]) -> TransitionEffect:
        number, action = key
        server_state, crashed = self.server_states[number], action in (CRASH, DAMAGE)
        broken: tuple[str, ...] = ()
        try:
            if crashed:
                recovered = self.cluster.rules.recovered
                found = recovered(None if action == DAMAGE else server_state.durable)
                # The search damages a disk only if the server can still start afterwards.
                assert found is not None
                outcome = after_crash(self.cluster, server_state, found)
            else:
                outcome = after_input(self.cluster, server_state, self._input(action))
        except VARIANT_ERRORS:
            outcome = InputOutcome(server_state, server_state, (), crashed=crashed)
            broken = (NO_PANIC.name,)
        self.marks |= coverage_goals(outcome)
        return TransitionEffect(
            len(self._outcomes),
            action,
            outcome,
            self.server_states.id_of(outcome.after),
            self._packed(outcome),
            broken + violated_by_server(self.cluster, outcome),
            concerns_past(outcome),
            concerns_others(outcome),
        )

    def _packed(self, outcome: InputOutcome) -> Outbox:
        me = outcome.before.server.id
        sent: dict[int, set[int]] = {}
        for target, message in outcome.sent:
            if target > 0:
                message_id = self.received_messages.id_of((me, target, message))
                sent.setdefault(target, set()).add(message_id)
        return tuple(
            (target - 1, self._message_set(message_ids)) for target, message_ids in sent.items()
        )

    def _input(self, action: Action) -> Input:
        kind, which = action
        if kind == "timer":
            return TimerFired()
        if kind == "request":
            return Received(-which, ClientRequest(Command(command_text(which), -which, 1)))
        source, _, message = self.received_messages[which]
        return Received(source, message)

    # Find messages that have no effect

    def _is_dead(self, key: tuple[int, int]) -> bool:
        server_state, message_id = key
        source, _, message = self.received_messages[message_id]
        return is_without_effect(
            self.cluster.rules, self.server_states[server_state], source, message
        )


def command_text(which: int) -> str:
    """Return the command that the client with this number sends, such as ``x=1``."""
    return f"{'xyzuvw'[which % 6 - 1]}={which}"
