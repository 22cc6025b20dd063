"""Change what raftviz's own algorithm does with an input, to get other correct or wrong programs."""

import attrs

from raftviz.extras.check.program import Ability
from raftviz.raft.algorithm import step
from raftviz.raft.cluster import Cluster, Options
from raftviz.raft.inputs import Input, Received, TimerFired
from raftviz.raft.messages import AppendEntriesRequest
from raftviz.raft.rules import RULES
from raftviz.raft.server import Candidate, Leader, Server
from raftviz.raft.transition import Transition
from tests.extras.check.simulated_program import SimulatedProgram

GO_LAB = frozenset({Ability.RESTART, Ability.APPLY, Ability.EXACT_TIME})
MAELSTROM = frozenset({Ability.READ, Ability.DUPLICATE})


@attrs.frozen
class Turn:
    """A server with its next input. A behavior returns a transition for it, or None for the usual one."""

    cluster: Cluster
    server: Server
    happened: Input

    @property
    def message(self):
        return self.happened.message if isinstance(self.happened, Received) else None

    @property
    def leads(self):
        return isinstance(self.server.role, Leader)

    @property
    def campaigns(self):
        return isinstance(self.server.role, Candidate)

    @property
    def times_out(self):
        return isinstance(self.happened, TimerFired)

    def gets(self, kind):
        return isinstance(self.message, kind)

    def gets_higher(self, kind):
        return self.gets(kind) and self.message.term > self.server.current_term

    def gets_stale(self, kind):
        return self.gets(kind) and self.message.term < self.server.current_term

    def gets_heartbeat(self):
        return self.gets(AppendEntriesRequest) and not self.message.entries

    def usual(self, **changes):
        """Return the usual transition, with other fields."""
        return attrs.evolve(step(self.cluster, self.server, self.happened), **changes)

    def ignored(self):
        return Transition(self.server, ())

    def responding(self, response):
        return Transition(self.server, (), ((self.happened.sender, response),))

    def with_server(self, **changes):
        return attrs.evolve(self, server=attrs.evolve(self.server, **changes))

    def with_message(self, **changes):
        message = attrs.evolve(self.message, **changes)
        return attrs.evolve(self, happened=attrs.evolve(self.happened, message=message))

    def with_rules(self, **changes):
        cluster = self.cluster
        rules = attrs.evolve(cluster.rules, **changes)
        return attrs.evolve(self, cluster=attrs.evolve(cluster, rules=rules))

    def ending_with(self, **changes):
        """Return the usual transition, after which the server has other fields."""
        usual = self.usual()
        server = attrs.evolve(usual.server, **changes)
        return attrs.evolve(usual, server=server, persist=server.persistent)

    def sending(self, change):
        """Return the usual transition. ``change`` takes a receiver and a message, and may drop it."""
        usual = self.usual()
        changed = ((to, change(to, message)) for to, message in usual.messages)
        return attrs.evolve(usual, messages=tuple(pair for pair in changed if pair[1]))


def program_with(behavior=None, *, options=None, **rules):
    """Return a program without no-ops that has a behavior, or other rules."""

    def changed_step(cluster, server, happened):
        return behavior(Turn(cluster, server, happened)) or step(cluster, server, happened)

    options = options or Options(no_op=False)
    return SimulatedProgram(
        options, attrs.evolve(RULES, **rules), changed_step if behavior else step
    )
