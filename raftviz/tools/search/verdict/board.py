"""A fast copy of the whiteboard, on which a search can try ten thousands of moves in a second.

The real algorithm makes each decision. But each state of a server and each message has a number, and the effect
of a message on a state is calculated only once. The board has no history and no clients, and a crashed server
restarts at once. So the simulator must confirm what a search finds here (``trial_run``).
"""

from collections.abc import Iterable
from itertools import islice

import attrs
import msgspec
from msgspec.structs import replace

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.targets import held_flights
from raftviz.core.sim.links.reach import OF_CANDIDATE, OF_LEADER, Mishap, Reach
from raftviz.core.sim.world import VARIANT_ERRORS, World
from raftviz.raft.inputs import Input, Received
from raftviz.raft.log import Command
from raftviz.raft.messages import ClientRequest, ClientResponse, Message, message_name
from raftviz.raft.server import Candidate, Leader, Server
from raftviz.tools.search.exhaustive.server_state import (
    SearchedServer,
    after_crash,
    after_input,
    key_of,
)
from raftviz.tools.search.exhaustive.transition_table import MemoDict, Numbering
from raftviz.tools.search.verdict.server_rows import Booking, ServerRow, row_of

_MOST_MESSAGES = 80
"""A move ends after this number of messages. With a changed rule, two servers may never finish."""

_FIRST_CLIENT = -1000
"""The bookings of each term come from a client of their own. It has a lower address than all real clients."""

_STEPS_OF_EVENT = 3
"""A move whose effects are known is one step. To calculate an effect or to simulate an event takes longer."""

Delivery = tuple[int, int]
"""A server, and the number of an input that it receives."""


class BoardPosition(msgspec.Struct, frozen=True, gc=False):
    """The number of each server's state, the held messages, and the bookings that leaders have confirmed."""

    states: tuple[int, ...]
    held: tuple[Delivery, ...]
    confirmed: frozenset[Booking]


class _Effect(msgspec.Struct, frozen=True, gc=False):
    """The next state of a server, its messages to servers, and the bookings that it confirms.

    Each message comes with the kind of requests to which it belongs, or with ``()`` if it is a response.
    """

    state: int
    sent: tuple[tuple[int, int, tuple[type, ...]], ...]
    confirmed: frozenset[Booking]


class Board:
    """Plays moves with the rules and options of a resting ``world``, whose position is ``start``."""

    def __init__(self, world: World, confirmed: Iterable[Booking]) -> None:
        self.cluster = world.cluster
        self.steps = 0
        """How much work the board has done. Unlike time, this is the same on every computer."""
        self._states: Numbering[SearchedServer] = Numbering(key_of)
        self._inputs: Numbering[Input] = Numbering()
        self._effects = MemoDict(self._effect)
        self._shortened = MemoDict(self._shorten)
        self._rows = MemoDict[int, ServerRow](lambda state: row_of(self._states[state].server))
        self._shapes: Numbering[object] = Numbering()
        self.rough_shapes = MemoDict(self._rough_shape)
        """For each state, a number that depends neither on the names of the servers nor on votes and disks."""
        self.exact_shapes = MemoDict(self._exact_shape)
        """For each state, a number that does not depend on the names of the servers."""
        servers = (SearchedServer(host.server, host.disk.durable) for host in world.hosts.values())
        held = tuple(
            (flight.target, self._inputs.id_of(Received(flight.source, flight.message)))
            for flight in held_flights(world)
            if flight.source > 0 and flight.target > 0
        )
        states = tuple(map(self._states.id_of, servers))
        self.start = BoardPosition(states, held, frozenset(confirmed))

    def count_events(self, events: int) -> None:
        """Add events of the algorithm to the ``steps``, also if the simulator has executed them."""
        self.steps += events * _STEPS_OF_EVENT

    def server(self, position: BoardPosition, server: int) -> Server:
        """Return the state of a server."""
        return self._states[position.states[server - 1]].server

    def rows(self, position: BoardPosition) -> list[ServerRow]:
        """Return the rows of all servers, beginning with S1."""
        return [self._rows[state] for state in position.states]

    def release_of(self, held: Delivery) -> acts.Release:
        """Return the move that releases a held message."""
        target, received = held[0], self._inputs[held[1]]
        assert isinstance(received, Received)
        kind = message_name(received.message)
        return acts.Release(acts.MessageSelector(kind, received.sender, target))

    def after(self, position: BoardPosition, moves: Iterable[acts.Action]) -> BoardPosition | None:
        """Return the position after possible moves, or None if a server stops with an error."""
        for move in moves:
            if (following := self._play(position, move)) is None:
                return None
            position = following
        return position

    def _play(self, position: BoardPosition, move: acts.Action) -> BoardPosition | None:
        self.steps += 1
        match move:
            case acts.Copy() | acts.Elect() | acts.ReachVoters():
                first = int(move.sender), self._inputs.id_of(move.server_input)
                return self._deliver(position, first, move)
            case acts.Request(target=int(leader)):
                return self._deliver(position, (leader, self._booking(position, leader)))
            case acts.Release():
                at = [*map(self.release_of, position.held)].index(move)
                rest = position.held[:at] + position.held[at + 1 :]
                return self._deliver(replace(position, held=rest), position.held[at])
            case acts.Crash(target=int(server)) | acts.Damage(target=int(server)):
                return self._restart(position, server, is_damaged=type(move) is acts.Damage)
        assert isinstance(move, acts.Restart)
        return position

    def _booking(self, position: BoardPosition, leader: int) -> int:
        """Return a request whose command depends only on the place of its entry, so that states repeat."""
        row = self._rows[position.states[leader - 1]]
        index = len(row.entries) + 1
        command = Command(f"book {row.term}.{index}", _FIRST_CLIENT - row.term, index)
        return self._inputs.id_of(Received(command.client, ClientRequest(command)))

    def _restart(self, position: BoardPosition, server: int, *, is_damaged: bool) -> BoardPosition:
        states = list(position.states)
        before = self._states[states[server - 1]]
        found = self.cluster.rules.recovered(None if is_damaged else before.durable)
        assert found is not None
        states[server - 1] = self._states.id_of(after_crash(self.cluster, before, found).after)
        return replace(position, states=tuple(states))

    def _deliver(
        self,
        position: BoardPosition,
        first: Delivery,
        move: acts.Copy | acts.Elect | acts.ReachVoters | None = None,
    ) -> BoardPosition | None:
        """Deliver an input, and then all messages that a move lets through, in the order of sending."""
        states, held, confirmed = list(position.states), position.held, position.confirmed
        requests, up_to = (
            (OF_LEADER, move.up_to) if type(move) is acts.Copy else (OF_CANDIDATE, None)
        )
        receivers, mishap = (move.receivers or (), move.mishap) if move else ((), None)
        queue = [first]
        for server, received in islice(queue, _MOST_MESSAGES):
            effect = self._effects[states[server - 1], received]
            if effect is None:
                return None
            states[server - 1] = effect.state
            if effect.confirmed:
                confirmed |= effect.confirmed
            for target, message, kind in effect.sent:
                if kind and not (kind is requests and target in receivers and server == first[0]):
                    continue
                delivery = target, message if up_to is None else self._shortened[message, up_to]
                if mishap and mishap is (Mishap.HOLD_REQUEST if kind else Mishap.HOLD_RESPONSE):
                    held += (delivery,)
                else:
                    queue.append(delivery)
        return BoardPosition(tuple(states), held, confirmed)

    def _effect(self, key: tuple[int, int]) -> _Effect | None:
        self.count_events(1)
        before = self._states[key[0]]
        try:
            outcome = after_input(self.cluster, before, self._inputs[key[1]])
        except VARIANT_ERRORS:
            return None
        sent, confirmed = [], []
        for target, message in outcome.sent:
            if target > 0:
                number = self._inputs.id_of(Received(before.server.id, message))
                sent.append((target, number, _kind_of(message)))
            elif type(message) is ClientResponse:
                confirmed.append((target, message.serial))
        return _Effect(self._states.id_of(outcome.after), tuple(sent), frozenset(confirmed))

    def _shorten(self, key: tuple[int, int]) -> int:
        received = self._inputs[key[0]]
        assert isinstance(received, Received)
        message = Reach(up_to=key[1]).shortened(received.message)
        return self._inputs.id_of(attrs.evolve(received, message=message))

    def _rough_shape(self, state: int) -> int:
        role = self._states[state].server.role
        copies = sorted(role.match_index.values()) if type(role) is Leader else ()
        return self._shapes.id_of((self._rows[state], *copies))

    def _exact_shape(self, state: int) -> int:
        server, disk = self._states[state].server, self._states[state].durable
        votes = len(server.role.tally) if isinstance(server.role, Candidate) else 0
        vote = bool(server.voted_for), server.voted_for == server.id
        saved = disk.current_term, bool(disk.voted_for), disk.log.last_index
        return self._shapes.id_of((self.rough_shapes[state], votes, vote, saved))


def _kind_of(message: Message) -> tuple[type, ...]:
    if type(message) in OF_LEADER:
        return OF_LEADER
    return OF_CANDIDATE if type(message) in OF_CANDIDATE else ()
