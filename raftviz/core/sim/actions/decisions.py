"""The action with which a user makes a decision of a server."""

import attrs

from raftviz.core.sim.actions import action
from raftviz.core.sim.actions.action import NoEffect
from raftviz.core.sim.actions.messages import MessageAction, continued
from raftviz.core.sim.actions.targets import KIND_WORDS, selector_of
from raftviz.core.sim.decisions.decision import DELETE, OpenDecision
from raftviz.core.sim.decisions.open_decisions import open_decisions
from raftviz.core.sim.decisions.overruling import deliver_with_answer, mistake
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import NETWORK
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.world import World
from raftviz.raft.addresses import name
from raftviz.raft.messages import message_name


@attrs.frozen
class Decide(MessageAction):
    """Deliver a message now and make one of the receiver's decisions for it.

    The server follows your answer even if Raft would decide differently.
    """

    decision: action.DecisionName = attrs.field(metadata={"after": "with"})
    answer: action.DecisionAnswer

    word = "decide"
    phrase = "answer {choice} {decision}"
    activity = "make decisions for servers"

    def _change(self, world: World, found: Flight) -> None:
        now = world.time_us
        flight = continued(found.release(now), now, arrives_us=now, lost_us=None, lost_why="")
        decision = self._fitting(world, flight)
        wrong, network = mistake(world, decision, self.answer), world.network
        if wrong and not network.is_overruled:
            network = attrs.evolve(network, is_overruled=True)
        world.schedule_flight(flight)
        world.record(ActionPerformed(self), -1, NETWORK, network, wrong)
        del world.flights[flight.id]
        deliver_with_answer(world, decision, self.answer)

    def _fitting(self, world: World, flight: Flight) -> OpenDecision:
        """Return the decision that the action answers. Raise NoEffect if the server does not face it."""
        found, receiver = open_decisions(world, flight), name(flight.target)
        if self.decision not in found:
            kind = KIND_WORDS[message_name(flight.message)]
            others = f". It only decides: {', '.join(found)}" if found else ""
            raise NoEffect(
                f"{receiver} has no “{self.decision}” decision to make about this {kind}{others}"
            )
        decision = found[self.decision]
        if not decision.is_possible(self.answer):
            if self.decision != DELETE and self.answer < decision.server.commit_index:
                raise NoEffect(f"{receiver} has already committed entry {self.answer + 1}")
            raise NoEffect(f"{receiver}'s log has no entry {self.answer}")
        return decision


def answering(decision: OpenDecision, answer: int) -> Decide:
    """Return the action that gives an answer to a decision."""
    return Decide(selector_of(decision.flight), decision.name, answer)
