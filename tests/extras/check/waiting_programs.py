"""Programs that wait until their calls return, by the situation that they fail."""

import attrs

from raftviz.extras.check.program import Envelope
from raftviz.raft.algorithm import step
from raftviz.raft.cluster import Options
from raftviz.raft.inputs import TimerFired
from raftviz.raft.server import Leader
from tests.extras.check.simulated_program import SimulatedGroup, SimulatedProgram


@attrs.frozen
class WaitingProgram(SimulatedProgram):
    """While a request of the type ``waits_for`` hangs, the server does not commit, or does not time out."""

    waits_for: str = ""
    stops_commits: bool = False

    def open(self, size):
        return _WaitingGroup(self, size)


class _WaitingGroup(SimulatedGroup):
    def __init__(self, program, size):
        super().__init__(attrs.evolve(program, step=self._waiting_step), size)
        self._hanging = set()

    def wait(self, seconds):
        outputs = super().wait(seconds)
        self._hanging |= {
            output.id
            for output in outputs
            if isinstance(output, Envelope) and output.type == self._program.waits_for
        }
        return outputs

    def send(self, envelope):
        self._hanging.discard(envelope.reply_to)
        return super().send(envelope)

    def lose(self, request):
        self._hanging.discard(request.id)

    def _waiting_step(self, cluster, server, happened):
        if not self._hanging:
            return step(cluster, server, happened)
        if self._program.stops_commits:
            rules = attrs.evolve(cluster.rules, leader_commit_index=lambda *values: values[-1])
            return step(attrs.evolve(cluster, rules=rules), server, happened)
        usual = step(cluster, server, happened)
        if isinstance(happened, TimerFired) and not isinstance(server.role, Leader):
            return attrs.evolve(usual, server=server, messages=(), persist=None)
        return usual


def _waiting(for_type, **settings):
    return WaitingProgram(Options(no_op=False), waits_for=for_type, **settings)


MUTANTS = {
    "next-election-despite-silence": _waiting("RequestVote"),
    "former-leader-times-out-despite-silence": _waiting("AppendEntries"),
    "commit-despite-silent-servers": _waiting("AppendEntries", stops_commits=True),
}
