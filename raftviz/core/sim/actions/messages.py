"""The actions on messages in flight: drop, duplicate, delay, deliver, hold and release."""

from typing import Any, ClassVar, Self

import attrs
from msgspec.structs import replace

from raftviz.core.sim import fault_reasons as faults
from raftviz.core.sim.actions import action
from raftviz.core.sim.actions.action import Action, ActionContext, NoEffect, Target
from raftviz.core.sim.actions.targets import KIND_WORDS, is_of_kind, resolve, selector_of
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import NETWORK
from raftviz.core.sim.links.network import Flight, HeldFlight
from raftviz.core.sim.links.routes import CUT_PLACE
from raftviz.core.sim.world import World
from raftviz.raft.addresses import Address, name
from raftviz.raft.reasons import Explanation


@attrs.frozen
class MessageAction(Action):
    """An action on one message in flight."""

    choice: action.MessageSelector

    finds_held: ClassVar[bool | None] = None
    """Whether the action finds only held messages. None means that it finds all messages."""

    def check(self, context: ActionContext) -> None:
        """Raise NoEffect if the message does not exist, or is no longer in flight."""
        self.flight(context)

    def check_names(self, servers: int) -> None:
        """Raise ActionError if a server does not exist. Clients and ``*`` are possible, too."""
        for target in self.targets:
            if target != "*" and not _is_client(target):
                action.check_target(target, servers)

    def flight(self, context: ActionContext) -> Flight:
        """Return the message in flight that the action describes. Raise NoEffect if it does not exist."""
        choice = self.choice
        if choice.id is not None:
            if choice.id not in context.flights:
                raise NoEffect("the message is no longer in flight")
            return context.flights[choice.id]
        found = self._matching_flights(context, choice)
        if len(found) < choice.nth:
            ends = (("from", choice.source), ("to", choice.target))
            named = ((word, _end_of_link(context, end)) for word, end in ends)
            link = "".join(f" {word} {name(end)}" for word, end in named if end is not None)
            state = {None: "in flight", False: "on its way", True: "held"}[self.finds_held]
            raise NoEffect(f"no {KIND_WORDS[choice.kind]}{link} is {state}")
        return found[choice.nth - 1]

    def resolved(self, context: ActionContext) -> Self:
        """Return the action with both the id and a description of its message.

        A description is, for example, “the second heartbeat from S1 to S2”. If no message matches,
        the action has no id.
        """
        choice = self.choice
        flight = None if choice.id is None else context.flights.get(choice.id)
        try:
            if choice.id is None:
                choice = attrs.evolve(choice, id=self.flight(context).id)
            else:
                choice = (
                    attrs.evolve(choice, nth=1, id=None) if flight is None else selector_of(flight)
                )
                alike = self._matching_flights(context, choice)
                if flight in alike:
                    choice = attrs.evolve(choice, nth=alike.index(flight) + 1)
                else:
                    choice = attrs.evolve(choice, nth=len(alike) + 1, id=None)
        except NoEffect:  # no message matches, or no server has the role that the action names
            pass
        return attrs.evolve(self, choice=choice)

    def _matching_flights(
        self, context: ActionContext, choice: action.MessageSelector
    ) -> list[Flight]:
        """Return all messages that a description can mean, oldest first."""
        source, target = (_end_of_link(context, end) for end in (choice.source, choice.target))
        return [
            flight
            for flight in sorted(context.flights.values(), key=lambda f: (f.sent_us, f.id))
            if is_of_kind(flight.message, choice.kind)
            and source in (None, flight.source)
            and target in (None, flight.target)
            and self.finds_held in (None, isinstance(flight, HeldFlight))
        ]

    def perform(self, world: World) -> None:
        """Change the message in flight."""
        self._change(world, self.flight(world))

    def _change(self, world: World, found: Flight) -> None:
        raise NotImplementedError

    def _record(self, world: World, *because: Explanation) -> None:
        """Append the record of this action. It contains all messages that the action has changed."""
        world.record(ActionPerformed(self), -1, NETWORK, world.network, because)


def _is_client(end: Target) -> bool:
    return isinstance(end, int) and end < 0


def _end_of_link(context: ActionContext, end: Target) -> Address | None:
    """Return the address of a message's sender or receiver that an action names.

    If the action allows any server (``*``), return None.
    """
    if end == "*":
        return None
    return int(end) if _is_client(end) else resolve(context, end)


def continued(flight: Flight, now_us: int, **changes: Any) -> Flight:
    """Return a message that moves differently from its current position."""
    return replace(flight, since_us=now_us, progress=flight.position(now_us), **changes)


def without_message_id(act: Action) -> Action:
    """Return a copy of an action that finds its message by type, sender and receiver.

    On another branch or in another run, the same message has another id.
    """
    if isinstance(act, MessageAction):
        return attrs.evolve(act, choice=attrs.evolve(act.choice, id=None))
    return act


@attrs.frozen
class Drop(MessageAction):
    """Drop a message in flight, so it never arrives.

    “*” means any server. If several messages match, pick one with NTH: “2nd” is the second oldest.
    """

    word = "drop"
    activity = "drop messages"

    def _change(self, world: World, found: Flight) -> None:
        now, flight = world.time_us, found.release(world.time_us)
        world.schedule_flight(replace(flight, lost_us=now, lost_why="dropped"))
        self._record(world)
        world.lose_message(world.flights.pop(flight.id), "dropped")


@attrs.frozen
class Duplicate(MessageAction):
    """Deliver a message in flight twice."""

    word = "duplicate"
    activity = "duplicate messages"

    def _change(self, world: World, found: Flight) -> None:
        # If a user has stopped the message, only the copy continues.
        now, flight = world.time_us, found.release(world.time_us)
        copy = continued(
            flight,
            now,
            id=world.new_flight_id(),
            # Let the copy arrive later. Otherwise, the diagram would show both messages at the same
            # position.
            arrives_us=flight.arrives_us + (flight.arrives_us - flight.sent_us) // 2,
            lost_us=None,
            lost_why="",
        )
        # If the link is cut, the copy is lost, too. But if the original message is lost at random,
        # the copy still arrives.
        if flight.lost_why == "cut":
            copy = replace(copy, lost_us=copy.time_of(CUT_PLACE), lost_why="cut")
        world.schedule_flight(copy)
        self._record(world)


@attrs.frozen
class Delay(MessageAction):
    """Delay a message in flight."""

    by_us: action.Duration = attrs.field(metadata={"after": "by"})

    word = "delay"
    activity = "delay messages"

    def _change(self, world: World, found: Flight) -> None:
        now, flight = world.time_us, found.release(world.time_us)
        later = continued(flight, now, arrives_us=flight.arrives_us + self.by_us)
        # A delay does not change where on the link a lost message disappears.
        if flight.lost_us is not None:
            later = replace(later, lost_us=later.time_of(flight.position(flight.lost_us)))
        # If a user has stopped the message, the delay begins at its release.
        world.schedule_flight(later.hold(now) if isinstance(found, HeldFlight) else later)
        self._record(world)


@attrs.frozen
class Deliver(MessageAction):
    """Deliver a message in flight now."""

    word = "deliver"
    activity = "deliver messages"

    def _change(self, world: World, found: Flight) -> None:
        now, flight = world.time_us, found.release(world.time_us)
        world.schedule_flight(continued(flight, now, arrives_us=now, lost_us=None, lost_why=""))
        self._record(world)
        world.deliver_message(world.flights.pop(flight.id))


@attrs.frozen
class Hold(MessageAction):
    """Hold a message in flight until you release, deliver, or drop it.

    NTH skips messages that are already held.
    """

    word = "hold"
    activity = "hold messages"
    finds_held = False

    def _change(self, world: World, found: Flight) -> None:
        world.schedule_flight(found.hold(world.time_us))
        self._record(world, Explanation(faults.HOLD, {}))


@attrs.frozen
class Release(MessageAction):
    """Release a held message. NTH only counts held messages."""

    word = "release"
    activity = "release messages"
    finds_held = True

    def _change(self, world: World, found: Flight) -> None:
        world.schedule_flight(found.release(world.time_us))
        self._record(world)
