"""Run copies with seeded random faults, for the mistakes that no fixed situation expects.

Only what the services receive is judged, so no expectation depends on the course of the run.
"""

from random import Random

from raftviz.extras.check.cluster.apply_watcher import ApplyError
from raftviz.extras.check.cluster.lab_cluster import LabCluster, MessageTreatment
from raftviz.extras.check.go_lab.service import Service
from raftviz.extras.check.program import Envelope
from raftviz.extras.check.situations.situation_network import Pace

_PHASES = 16
_STEPS = 4


def play_random_faults(cluster: LabCluster, pace: Pace, *, takes_snapshots: bool) -> None:
    """Each phase has its own network and services. With snapshots, servers also restart."""
    random = Random(0)
    cluster.is_congested = True
    try:
        for _ in range(_PHASES):
            for server in cluster.servers:
                every = random.choice((0, 0, 2, 3, 7)) if takes_snapshots else 0
                cluster.serve(Service(random.choice((0, 0, 0.03, 0.15)), every), server)
            _play_phase(cluster, pace, Random(random.random()), restarts=takes_snapshots)
        cluster.heal()
        cluster.serve(Service())
        for envelope in cluster.held:
            cluster.deliver(envelope)
        cluster.run(2 * pace.longest_timeout_s)
    except ApplyError as error:
        error.rule = error.rule or "apply"
        raise


def _play_phase(cluster: LabCluster, pace: Pace, random: Random, *, restarts: bool) -> None:
    """One server is cut off at first, or loses its responses. Then it needs to catch up."""
    weights = (1, random.choice((0, 0, 0.2)), random.choice((0, 0.1, 0.3)))
    network, victim = Random(random.random()), random.choice(cluster.servers)
    is_muted, cut_steps = random.random() < 0.4, random.randrange(_STEPS)

    def route(envelope: Envelope) -> MessageTreatment:
        if cut_steps > 0 and victim in (envelope.sender, None if is_muted else envelope.receiver):
            return MessageTreatment.DROP
        return network.choices(
            (MessageTreatment.DELIVER, MessageTreatment.DROP, MessageTreatment.HOLD), weights
        )[0]

    cluster.route = route
    for _ in range(_STEPS):
        for _ in range(random.choice((0, 1, 2, 4))):
            for server in cluster.servers:
                cluster.write(server)
        cluster.run(pace.longest_timeout_s / 4)
        cut_steps -= 1
        for envelope in network.sample(cluster.held, (len(cluster.held) + 2) // 3):
            cluster.deliver(envelope)
    if restarts and random.random() < 0.6:
        cluster.state(victim)  # A server restarts with the data at its latest output.
        cluster.restart(victim)
