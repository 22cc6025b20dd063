"""Measure how much later something useful happens after a wrong answer than after Raft's answer."""

from bisect import bisect_left
from collections.abc import Callable, Generator, Iterator
from functools import partial

import attrs

from raftviz.core.explain.event_words.entry_words import entries_words
from raftviz.core.explain.harms.visible_harm import ticket_words
from raftviz.core.sim.actions.moves import Whiteboard
from raftviz.core.sim.clients.client import Operation
from raftviz.core.sim.decisions.decision import COMMIT, SAVE, OpenDecision
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Moment
from raftviz.core.sim.server_settings import settings_of
from raftviz.core.sim.units import NEVER
from raftviz.core.sim.world import World
from raftviz.raft.addresses import name
from raftviz.raft.log import Entry
from raftviz.raft.messages import AppendEntriesRequest
from raftviz.raft.server import Leader
from raftviz.raft.state_machine import command_words, passenger_of
from raftviz.system.text_rules import for_display
from raftviz.tools.consequences.future import Future, is_quiet

_TIMEOUTS = 3
"""A goal counts as missed after this number of the longest election timeouts."""

_MOST_MOVE_EVENTS = 100
"""If a server rejects each repeated request, a move never rests. It ends after this number of events."""


@attrs.frozen
class ClusterGoal:
    """Something that the cluster works towards. ``reached`` and ``missed`` are predicates of the subject ``who``."""

    who: str
    reached: str
    missed: str
    is_reached: Callable[[World], bool]
    own_entry: Entry | None = None
    """If the goal concerns only the deciding server, the entry that it must store or execute."""
    passenger: str = ""
    """If the goal is a ticket, who has booked it."""
    is_leader: bool = False
    """Whether the goal is a leader. A server can win an election without reaching it, if its term is stale."""


@attrs.frozen
class GoalDelay:
    """Two futures: ``rafts`` has reached a goal, and ``yours`` reaches it later or still waits."""

    goal: ClusterGoal
    yours: Future
    rafts: Future
    reached_us: int
    """The time at which ``rafts`` has reached the goal."""
    waited_us: int = 0
    """If the clock must run until ``yours`` reaches the goal, for how long."""
    is_missed: bool = False
    """Whether even this time is not enough."""
    messages: int = 0
    """If both reach the goal within a move, how many more messages the wrong one needs."""


@attrs.frozen
class AwaitedEvent:
    """The number of the event that reaches a goal, and ``words`` for the wait, such as “45 ms”."""

    event: int
    words: str


def goal_event(goal: ClusterGoal, world: World, decided: int, reached_us: int) -> int:
    """Return the event from ``decided`` on that reaches a goal, which holds at the time ``reached_us``."""
    branch = world.branch

    def is_reached(number: int) -> bool:
        after = Moment(world.history, branch, number + 1, branch[number].time_us)
        return goal.is_reached(World.aside(after))

    numbers = range(decided, branch.count_at(reached_us) - 1)
    return decided + bisect_left(numbers, 1, key=is_reached)


def find_delay(
    decided: Future, by_raft: Future, decision: OpenDecision
) -> Generator[None, None, GoalDelay | None]:
    """Return the most important goal that a wrong answer delays, or None. Yield after each simulation.

    In both futures, the server has just followed an answer, and no time has passed.
    If ``decided`` has a ``caution``, the server keeps deciding so.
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
    in_time = yours.fork()
    in_time.run(rafts.world.time_us + early_us, goal.is_reached)
    if goal.is_reached(in_time.world):
        return None
    yours.run(in_time.world.time_us, is_quiet)
    return _waited(goal, yours, rafts, start_us)


def _delay_of_move(
    goal: ClusterGoal, yours: Future, rafts: Future, decision: OpenDecision
) -> GoalDelay | None:
    raft_messages, raft_us = _cost_in_move(goal, rafts)
    if not goal.is_reached(rafts.world):
        return None
    your_messages, your_us = _cost_in_move(goal, yours)
    if not goal.is_reached(yours.world):
        return _waited(goal, yours, rafts, yours.world.time_us)
    extra = max(0, your_messages - raft_messages)
    if extra or (decision.name == SAVE and your_us > raft_us):
        return GoalDelay(goal, yours, rafts, raft_us, messages=extra)
    return None


def _cost_in_move(goal: ClusterGoal, future: Future) -> tuple[int, int]:
    """Finish the move. Return how many messages have arrived until the goal, and the time of the goal."""
    world, first = future.world, len(future.world.branch)

    def is_over(world: World) -> bool:
        is_endless = future.caution is not None and len(world.branch) > first + _MOST_MOVE_EVENTS
        return world.is_resting or is_endless

    future.run(NEVER, lambda _: is_over(world) or goal.is_reached(world))
    messages = sum(isinstance(record.event, Delivered) for record in world.branch.records(first))
    reached_us = world.time_us
    future.run(NEVER, is_over)
    if world.is_resting:
        future.settle()
    return messages, reached_us


def _waited(goal: ClusterGoal, yours: Future, rafts: Future, start_us: int) -> GoalDelay:
    """Add a scene to ``yours``, in which the clock runs until the goal is reached or missed."""
    world, caution = yours.world, yours.caution
    clock = Whiteboard(is_on=False) if world.network.is_whiteboard else None
    yours.begin(clock)
    shortest_us, longest_us = settings_of(world.settings, world.network).election_timeout_us
    # If only the careful server can reach the goal, a few heartbeats show that it never will.
    is_blocked = caution is not None and (
        caution.holds_clients(world) or goal.own_entry is not None
    )
    span_us = shortest_us if is_blocked else _TIMEOUTS * longest_us
    yours.run(world.time_us + span_us, goal.is_reached)
    waited_us, reached_us = world.time_us - start_us, rafts.world.time_us
    # Raft's run gets the same time. Otherwise it would seem to serve other clients more slowly.
    later = rafts.fork()
    later.begin(clock)
    later.run(reached_us + waited_us if clock else world.time_us)
    rafts = later if goal.is_reached(later.world) else rafts
    return GoalDelay(
        goal, yours, rafts, reached_us, waited_us, is_missed=not goal.is_reached(world)
    )


def still_waiting(yours: Moment, rafts: Moment) -> Iterator[Operation]:
    """Yield the requests that have their responses only in the run with Raft's answer."""
    for client in yours.state.clients.values():
        served = rafts.state.clients[client.id]
        last_answered = served.serial - 1 if served.operation else served.serial
        if client.operation and client.serial <= last_answered:
            yield client.operation


def _goals(by_raft: World, decided: World, decision: OpenDecision) -> Iterator[ClusterGoal]:
    me, message, sender = decision.server.id, decision.flight.message, decision.flight.source
    has_leader = partial(_has_leader, me, by_raft.hosts[me].server.current_term)
    yield ClusterGoal("the cluster", "has a leader", "has no leader", has_leader, is_leader=True)
    for client in decided.clients.values():
        if client.operation is not None:
            command = client.operation.command.text
            who, what = "the client", f"a response to {command_words(command)}"
            if passenger := passenger_of(command):
                who, what = for_display(passenger), ticket_words(passenger)
            elif decision.read and decision.read.pending.command == client.operation.command:
                what = "the result of its read"
            answered = partial(_is_answered, client.id, client.serial)
            yield ClusterGoal(
                who, f"gets {what}", f"doesn't get {what}", answered, passenger=passenger
            )
    for last in message.entries[-1:] if isinstance(message, AppendEntriesRequest) else ():
        stores = partial(_stores, me, last.index, last.term)
        entry = entries_words([last]) if "commits" in decision.untaught else f"entry {last.index}"
        yield ClusterGoal("you", f"store {entry}", f"don't have {entry}", stores, last)
    if decision.name == COMMIT:
        # The last missing entry would give Raft's answer away, so the goal is the first one.
        server = decided.hosts[me].server
        index = server.commit_index + 1
        yield ClusterGoal(
            "you",
            f"apply entry {index}",
            f"can't apply entry {index}",
            lambda world: world.hosts[me].server.commit_index >= index,
            server.log[index],
        )
    if decision.name == SAVE:
        who, responded = name(sender), partial(_has_responded, me, sender)
        yield ClusterGoal(who, "gets your response", "doesn't get your response", responded)


def _has_leader(me: int, term: int, world: World) -> bool:
    term = max(term, world.hosts[me].server.current_term)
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
