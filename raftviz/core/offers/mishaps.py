"""Find what can go wrong in a move, by trying the move on a branch that no history keeps."""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from typing import TypeGuard

import attrs

from raftviz.core.offers.moves import move_offer, move_words
from raftviz.core.offers.network import message_words
from raftviz.core.offers.offer import Offer, group_of
from raftviz.core.sim.actions import action
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import play_move
from raftviz.core.sim.events import Wrote
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.reach import Mishap
from raftviz.core.sim.world import World
from raftviz.raft.state_machine import passenger_of

MISHAP = "mishap"
"""The id of the offers in which a move goes wrong."""

LOSE_OR_HOLD = "Lose or hold"


@attrs.frozen
class FailingMove:
    """A move with a mishap, and the clients whose results it loses or holds."""

    move: acts.Action
    mishap: Mishap
    clients: tuple[int, ...]


def may_go_wrong(move: object, moment: Moment) -> TypeGuard[acts.Action]:
    """Return whether the place permits mishaps for this kind of move. This needs no trial."""
    if isinstance(move, acts.Release):
        return not moment.permissions.obstacle(acts.Drop.word)
    is_permitted = not moment.permissions.obstacle(action.MISHAP)
    return is_permitted and isinstance(move, acts.ReachVoters | acts.Copy)


def failing_moves(move: object, moment: Moment) -> Iterator[FailingMove]:
    """Yield a move with each mishap that hits one of its messages or disk writes."""
    if not isinstance(move, acts.ReachVoters | acts.Copy):
        return
    world = World.aside(moment)
    world.finish_move()
    first = len(world.branch)
    play_move(world, move)
    records = [*world.branch.records(first, len(world.branch))]
    flights = [flight for record in records for flight in record.flights]
    writers = {record.part for record in records if isinstance(record.event, Wrote)}
    if world.settings.interrupts_writes:
        writers.update(record.part for record in records if _has_saved(record))
    for mishap in Mishap:
        failing = attrs.evolve(move, mishap=mishap)
        reach = failing.reach
        hit = {flight.target for flight in flights if reach.loses(flight) or reach.holds(flight)}
        if hit or (mishap is Mishap.HOLD_WRITE and writers.intersection(reach.receivers)):
            clients = sorted((target for target in hit if target < 0), reverse=True)
            yield FailingMove(failing, mishap, tuple(clients))


def _has_saved(record: Record) -> bool:
    before, after = record.before, record.after
    if not (isinstance(before, Host) and isinstance(after, Host)):
        return False
    return after.disk.durable != before.disk.durable


def mishap_offers(moment: Moment, moves: Iterable[object]) -> Iterator[Offer]:
    """Yield what can go wrong in these moves. If there are several, each mishap is a group of them."""
    moves = [*dict.fromkeys(moves)]
    found = [
        (failing, move)
        for move in moves
        if isinstance(move, acts.Action)
        for failing in failing_moves(move, moment)
    ]
    has_one_move = len({move for _, move in found}) == 1
    groups: defaultdict[str, list[Offer]] = defaultdict(list)
    for failing, move in sorted(found, key=lambda pair: [*Mishap].index(pair[0].mishap)):
        words = _mishap_words(failing, moment)
        if has_one_move:
            yield move_offer(moment, MISHAP, words, failing.move)
        else:
            groups[words].append(move_offer(moment, MISHAP, move_words(move, moment), failing.move))
    yield from (group_of("mishap-kind", words, choices.copy) for words, choices in groups.items())
    for held in moves:
        if isinstance(held, acts.Release):
            words = f"Drop {message_words(moment, held.flight(moment.state))}"
            yield move_offer(moment, MISHAP, words, acts.Drop(held.choice))


def _mishap_words(failing: FailingMove, moment: Moment) -> str:
    """Return the command for a mishap. For a result, it also names the clients that wait for it."""
    words, clients = failing.mishap.words.capitalize(), moment.state.clients
    if not failing.clients:
        return words
    operations = (clients[client].operation for client in failing.clients)
    is_ticket = all(operation and passenger_of(operation.command.text) for operation in operations)
    names = moment.naming.names(failing.clients)
    return f"{words} (ticket for {names})" if is_ticket else f"{words} for {names}"
