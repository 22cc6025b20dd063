"""Let a server repeat a too careful answer whenever it faces the same decision."""

import attrs

from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.decisions import Decide, answering
from raftviz.core.sim.decisions.decision import ACCEPT, COMMIT, READ, OpenDecision
from raftviz.core.sim.decisions.open_decisions import open_decisions
from raftviz.core.sim.links.partition import is_connected
from raftviz.core.sim.units import NEVER
from raftviz.core.sim.world import World
from raftviz.raft.cluster import Cluster
from raftviz.raft.quorum import is_quorum


@attrs.frozen
class Caution:
    """The too careful ``answer`` that a server has given to a ``decision``."""

    decision: OpenDecision
    answer: int

    def run_events(self, world: World, end_us: int) -> None:
        """Execute all events up to a time, while the server keeps deciding so."""
        me = self.decision.server.id
        cluster = self._between_decisions(world.cluster_of(me))
        while (next_us := world.next_us()) <= end_us and next_us < NEVER:
            if act := self._repeated_answer(world):
                world.time_us = next_us
                perform(world, act)
            else:
                world.step_with(me, cluster)

    def holds_clients(self, world: World) -> bool:
        """Return whether the answer keeps the server, or a leader that needs it, from responding to any client."""
        decision = self.decision
        if decision.name != ACCEPT:
            return decision.name in (COMMIT, READ)
        leader = world.hosts[decision.flight.source].server
        reached = {
            host.id
            for host in world.hosts.values()
            if host.is_up and is_connected(world.network, leader.id, host.id)
        }
        members = world.cluster_of(leader.id).configuration_of(leader)
        return not is_quorum(reached - {decision.server.id}, members)

    def _between_decisions(self, cluster: Cluster) -> Cluster:
        """Return rules with which a leader does not give in at a heartbeat or after a disk write."""
        rules = usual = cluster.rules
        if self.decision.name == COMMIT:
            rules = attrs.evolve(
                usual,
                replicated_index=lambda *known: min(usual.replicated_index(*known), self.answer),
            )
        elif self.decision.name == READ:
            rules = attrs.evolve(usual, read_is_ready=lambda *_: False)
        return cluster if rules is usual else attrs.evolve(cluster, rules=rules)

    def _repeated_answer(self, world: World) -> Decide | None:
        """If the next event poses the same decision, return the action that answers it."""
        first, flight = self.decision, world.queue.next_arrival()
        if flight is None or flight.target != first.server.id:
            return None
        again = open_decisions(world, flight).get(first.name)
        if again is None:
            return None
        if first.name == COMMIT:
            index = max(self.answer, again.server.commit_index)
            return answering(again, index) if index < again.right else None
        return answering(again, self.answer) if again.case is first.case else None
