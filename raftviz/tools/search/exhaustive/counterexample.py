"""Convert a violation that the exhaustive search has found to a run of the simulator.

For each state, the search has stored the state before it, but not the step between them. In stored
states, the servers may also have other numbers. So this module starts again at the initial state,
and finds the step that leads to each next state.

Then it performs these steps in the simulator. The timers and messages of the simulated cluster are so
slow that nothing happens by itself.
"""

import attrs

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.targets import selector_of
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.raft.cluster import Options
from raftviz.raft.messages import ClientRequest
from raftviz.tools.search.exhaustive.bounds import Bounds
from raftviz.tools.search.exhaustive.breadth_first_search import (
    ExhaustiveSearch,
    SearchResult,
    State,
    Successor,
)
from raftviz.tools.search.exhaustive.transition_table import (
    MESSAGE_SET_BITS,
    Action,
    ReceivedMessage,
    ServerTransition,
    command_text,
)
from raftviz.tools.search.run_plan import Plan, PlanRunner, SearchGoal

_BETWEEN_US = ms(20)
"""The time between two actions, so that users can see the effect of each action."""


@attrs.frozen
class TraceStep:
    """A step of a counterexample: an action on a server, and the received and sent messages.

    If ``silent`` is True, the server only sends messages. The counterexample does not need this
    step if none of these messages arrives.
    """

    server: int
    action: Action
    received: ReceivedMessage | None
    sent: tuple[ReceivedMessage, ...]
    silent: bool


def actions_to_violation(search: ExhaustiveSearch, reached: SearchResult) -> list[TraceStep]:
    """Return the steps from the initial state to the violation."""
    steps: list[TraceStep] = []
    nodes, past = search.begin()
    for state in _states_to(search, reached.last):
        found = next(
            successor
            for successor in search.next_of(nodes, past)
            if search.canonical(successor.nodes, successor.past) == state
        )
        steps += trace_steps(search, nodes, found)
        nodes, past = found.nodes, found.past
    broken = {*reached.broken}
    last = next(
        successor for successor in search.next_of(nodes, past) if broken <= {*successor.broken}
    )
    steps += trace_steps(search, nodes, last)[:1]
    return without_unused_steps(steps)


def _states_to(search: ExhaustiveSearch, last: State) -> list[State]:
    states: list[State] = []
    state: State | None = last
    while state is not None:
        states.append(state)
        state = search.states[state]
    # All states except the initial state, in the order in which they happened.
    return states[-2::-1]


def trace_steps(search: ExhaustiveSearch, nodes: list[int], found: Successor) -> list[TraceStep]:
    """Return a step for an action, and steps for all messages that servers can send afterwards."""
    table = search.stations
    steps = [_trace_step(search, found.place, found.move, silent=False)]
    nodes = nodes.copy()
    nodes[found.place] = found.move.local_state
    _deliver(search, nodes, found.move)
    restless = True
    while restless:
        restless = False
        for place in range(len(nodes)):
            for move in table.silent(nodes[place]):
                if _deliver(search, nodes, move):
                    steps.append(_trace_step(search, place, move, silent=True))
                    restless = True
    return steps


def _deliver(search: ExhaustiveSearch, nodes: list[int], move: ServerTransition) -> bool:
    """Give the messages to their receivers. Return whether at least one message was new to its receiver."""
    before = nodes.copy()
    for target, message_set in move.effect.message_sets:
        nodes[target] = search.stations.adds[nodes[target] << MESSAGE_SET_BITS | message_set]
    return nodes != before


def _trace_step(
    search: ExhaustiveSearch, place: int, move: ServerTransition, *, silent: bool
) -> TraceStep:
    table = search.stations
    kind, which = move.effect.action
    received = table.received_messages[which] if kind == "message" else None
    sent = tuple(
        table.received_messages[message_id]
        for _, message_set in move.effect.message_sets
        for message_id in table.message_sets[message_set]
    )
    return TraceStep(place + 1, move.effect.action, received, sent, silent)


def without_unused_steps(steps: list[TraceStep]) -> list[TraceStep]:
    """Return only the necessary steps. A step is unnecessary if it only sends messages that never arrive."""
    kept = {number for number, step in enumerate(steps) if not step.silent}
    asked = sorted(kept)
    while asked:
        number = asked.pop()
        sender = _sender(steps, number)
        if sender not in kept:
            kept.add(sender)
            asked.append(sender)
    return [step for number, step in enumerate(steps) if number in kept]


def _sender(steps: list[TraceStep], number: int) -> int:
    """Return the number of the step in which a server sent the message that arrives in step ``number``.

    If the message was sent in several steps, prefer a step that also has other effects.
    """
    received = steps[number].received
    if received is None:
        return number
    senders = [before for before in range(number) if received in steps[before].sent]
    return min(senders, key=lambda before: steps[before].silent)


# Repeat the steps in the simulator


def plan_of(steps: list[TraceStep], bounds: Bounds, options: Options, goal: SearchGoal) -> Plan:
    """Convert the steps of a counterexample to a plan for the simulator, without unnecessary steps."""
    settings = settings_without_timeouts(len(steps), bounds, options, goal.variants)

    def plan_with(steps: list[TraceStep]) -> Plan | None:
        runner = replay_trace(settings, goal, steps)
        return runner.plan if runner is not None and runner.violation is not None else None

    plan = plan_with(steps)
    assert plan is not None  # the search has shown that these steps lead to the violation
    for number in reversed(range(len(steps))):
        fewer = steps[:number] + steps[number + 1 :]
        shorter = plan_with(fewer)
        if shorter is not None:
            steps, plan = fewer, shorter
    return plan


def settings_without_timeouts(
    steps: int, bounds: Bounds, options: Options, variants: tuple[str, ...]
) -> Settings:
    """Return settings for a simulated cluster in which no timer expires during this number of steps."""
    whole_us = (steps + 2) * 3 * _BETWEEN_US
    return Settings(
        servers=bounds.servers,
        latency_us=(whole_us, whole_us),
        election_timeout_us=(2 * whole_us, 2 * whole_us),
        heartbeat_us=whole_us,
        disk_us=(0, 0),
        client_timeout_us=whole_us,
        options=options,
        variants=variants,
    )


def replay_trace(settings: Settings, goal: SearchGoal, steps: list[TraceStep]) -> PlanRunner | None:
    """Perform the steps of a counterexample in a new simulated cluster.

    Return the object that controls the cluster, or None if a step is impossible.

    The same message can arrive in two steps. The simulator must then duplicate the message before
    it arrives for the first time. So the replay starts again, and now duplicates this message.
    """
    copies: set[int] = set()
    while True:
        doing = _TraceReplay(settings, goal)
        missing = doing.all_of(steps, copies)
        if missing is None:
            return doing.stage
        if missing < 0 or missing in copies:
            return None
        copies.add(missing)


class _TraceReplay:
    """Performs the steps of a counterexample as actions in a simulated cluster."""

    def __init__(self, settings: Settings, goal: SearchGoal) -> None:
        self.stage = PlanRunner(settings, goal)
        self._down: set[int] = set()
        self._arrived: dict[ReceivedMessage, int] = {}
        """For each message, the number of the last step in which the message arrived."""

    def all_of(self, steps: list[TraceStep], copies: set[int]) -> int | None:
        """Perform all steps until the property is violated, and return None.

        If a message is no longer in flight, it has already arrived in an earlier step. Return the
        number of this step, so that the next attempt duplicates the message there. If the message
        has never arrived, return -1.

        ``copies`` contains the numbers of the steps whose message must be duplicated before it
        arrives.
        """
        for number, step in enumerate(steps):
            if step.server in self._down:
                self._down.remove(step.server)
                self._act(acts.Restart(step.server))
            if step.received is None:
                self._do(step)
            elif (flight := self._flight(step.received)) is None:
                return self._arrived.get(step.received, -1)
            else:
                self._arrived[step.received] = number
                if number in copies:
                    self._act(acts.Duplicate(selector_of(flight)))
                self._act(acts.Deliver(selector_of(flight)))
            if self.stage.violation is not None:
                break
        return None

    def _do(self, step: TraceStep) -> None:
        kind, which = step.action
        if kind == "timer":
            self._act(acts.Timeout(step.server))
        elif kind in ("crash", "damage"):
            self._act(acts.Crash(step.server))
            if kind == "damage":
                self._act(acts.Damage(step.server))
            self._down.add(step.server)
        else:
            self._act(acts.Request(command_text(which), step.server, which))
            flights = self.stage.world.flights.values()
            asked = next(f for f in flights if isinstance(f.message, ClientRequest))
            self._act(acts.Deliver(selector_of(asked)))

    def _act(self, act: acts.Action) -> None:
        self.stage.wait(_BETWEEN_US)
        self.stage.do(act)

    def _flight(self, received: ReceivedMessage) -> Flight | None:
        source, target, message = received
        return next(
            (
                flight
                for _, flight in sorted(self.stage.world.flights.items())
                if (flight.source, flight.target) == (source, target) and flight.message == message
            ),
            None,
        )
