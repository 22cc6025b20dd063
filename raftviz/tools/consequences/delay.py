"""Measure how much later something useful happens after a wrong answer than after Raft's answer."""

from collections.abc import Callable, Generator, Iterator
from functools import partial

import attrs

from raftviz.core.explain.visible_harm import ticket_words
from raftviz.core.sim.actions.moves import Whiteboard
from raftviz.core.sim.decisions.decision import COMMIT, SAVE, OpenDecision
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.server_settings import settings_of
from raftviz.core.sim.units import NEVER
from raftviz.core.sim.world import World
from raftviz.raft.addresses import name
from raftviz.raft.messages import AppendEntriesRequest
from raftviz.raft.server import Leader
from raftviz.raft.state_machine import command_words, passenger_of
from raftviz.system.text_rules import for_display
from raftviz.tools.consequences.future import Future

_TIMEOUTS = 3
"""A goal counts as missed after this number of the longest election timeouts."""


@attrs.frozen
class ClusterGoal:
    """Something that the cluster works towards. ``words`` say that it is reached, and ``missed`` the opposite."""

    words: str
    missed: str
    is_reached: Callable[[World], bool]


@attrs.frozen
class GoalDelay:
    """Two futures: ``rafts`` has reached a goal, and ``yours`` ends while it still waits for this goal."""

    goal: ClusterGoal
    yours: Future
    rafts: Future
    waited_us: int = 0
    """If the clock must run until ``yours`` reaches the goal, for how long."""
    is_missed: bool = False
    """Whether even this time is not enough."""
    messages: int = 0
    """If both reach the goal within a move, how many more messages the wrong one needs."""


def find_delay(
    decided: Future, by_raft: Future, decision: OpenDecision
) -> Generator[None, None, GoalDelay | None]:
    """Return the most important goal that a wrong answer delays, or None. Yield after each simulation.

    In both futures, the server has just followed an answer, and no time has passed.
    """
    measure = _delay_of_move if decided.world.network.is_whiteboard else _delay_with_clock
    for goal in _goals(by_raft.world, decided.world, decision):
        if not goal.is_reached(decided.world):
            if delay := measure(goal, decided.fork(), by_raft.fork(), decision):
                return delay
            yield
    return None


def _delay_with_clock(
    goal: ClusterGoal, yours: Future, rafts: Future, decision: OpenDecision
) -> GoalDelay | None:
    start_us = yours.world.time_us
    timers = settings_of(yours.world.settings, yours.world.network)
    rafts.run(start_us + timers.election_timeout_us[0], goal.is_reached)
    if not goal.is_reached(rafts.world):
        return None
    # An answer delivers its message early. That other servers need their usual time is no delay.
    due_us = decision.flight.release(start_us).due_us
    early_us = 0 if decision.name == SAVE else due_us - start_us
    yours.run(rafts.world.time_us + early_us, goal.is_reached)
    if goal.is_reached(yours.world):
        return None
    return _waited(goal, yours, rafts, start_us)


def _delay_of_move(
    goal: ClusterGoal, yours: Future, rafts: Future, decision: OpenDecision
) -> GoalDelay | None:
    start_us, waiting = yours.world.time_us, yours.fork()
    (your_messages, your_us), (raft_messages, raft_us) = (
        _cost_in_move(goal, future) for future in (yours, rafts)
    )
    if not goal.is_reached(rafts.world):
        return None
    if not goal.is_reached(yours.world):
        return _waited(goal, yours, rafts, yours.world.time_us)
    extra = max(0, your_messages - raft_messages)
    if extra or (decision.name == SAVE and your_us > raft_us):
        waiting.run(max(start_us, your_us - 1))
        return GoalDelay(goal, waiting, rafts, messages=extra)
    return None


def _cost_in_move(goal: ClusterGoal, future: Future) -> tuple[int, int]:
    """Finish the move. Return how many messages have arrived until the goal, and the time of the goal."""
    world, first = future.world, len(future.world.branch)
    future.run(NEVER, lambda _: world.is_resting or goal.is_reached(world))
    messages = sum(isinstance(record.event, Delivered) for record in world.branch.records(first))
    reached_us = world.time_us
    future.settle()
    return messages, reached_us


def _waited(goal: ClusterGoal, yours: Future, rafts: Future, start_us: int) -> GoalDelay:
    """Let the clock run after ``yours`` until the goal is reached or missed."""
    later = yours.fork()
    if later.world.network.is_whiteboard:
        later.begin(Whiteboard(is_on=False))
    timers = settings_of(later.world.settings, later.world.network)
    later.run(start_us + _TIMEOUTS * timers.election_timeout_us[1], goal.is_reached)
    waited_us = later.world.time_us - start_us
    return GoalDelay(goal, yours, rafts, waited_us, is_missed=not goal.is_reached(later.world))


def _goals(by_raft: World, decided: World, decision: OpenDecision) -> Iterator[ClusterGoal]:
    me, message, sender = decision.server.id, decision.flight.message, decision.flight.source
    has_leader = partial(_has_leader, me, by_raft.hosts[me].server.current_term)
    yield ClusterGoal("the cluster has a leader", "the cluster has no leader", has_leader)
    for client in decided.clients.values():
        if client.operation is not None:
            command = client.operation.command.text
            who, what = "the client", f"its response for {command_words(command)}"
            if passenger := passenger_of(command):
                who, what = for_display(passenger), ticket_words(passenger)
            elif decision.read and decision.read.pending.command == client.operation.command:
                what = "the result of its read"
            answered = partial(_is_answered, client.id, client.serial)
            yield ClusterGoal(f"{who} gets {what}", f"{who} waits for {what}", answered)
    for last in message.entries[-1:] if isinstance(message, AppendEntriesRequest) else ():
        stores = partial(_stores, me, last.index, last.term)
        yield ClusterGoal(f"you store entry {last.index}", f"you lack entry {last.index}", stores)
    if decision.name == COMMIT:
        yield ClusterGoal(
            f"you execute entry {decision.right}",
            f"you cannot execute entry {decision.right}",
            lambda world: world.hosts[me].server.commit_index >= decision.right,
        )
    if decision.name == SAVE:
        who, responded = name(sender), partial(_has_responded, me, sender)
        yield ClusterGoal(f"{who} has your response", f"{who} waits for you", responded)


def _has_leader(me: int, term: int, world: World) -> bool:
    return any(
        host.is_up and isinstance(host.server.role, Leader) and host.server.current_term >= term
        for host in world.hosts.values()
        if host.id == me or not world.network.is_cut(host.id, me)
    )


def _is_answered(client: int, serial: int, world: World) -> bool:
    return world.clients[client].operation is None or world.clients[client].serial > serial


def _stores(me: int, index: int, term: int, world: World) -> bool:
    log = world.hosts[me].server.log
    return index < log.snapshot_index or log.term_at(index) == term


def _has_responded(me: int, sender: int, world: World) -> bool:
    waiting = (to for write in world.hosts[me].disk.writes for to, _ in write.messages)
    moving = (flight.target for flight in world.flights.values() if flight.source == me)
    return sender not in (*waiting, *moving)
