"""Plays messages, timers and faults in a random order."""

import random

import attrs

from raftviz.raft.cluster import Cluster
from raftviz.raft.server import Leader
from tests.raft.builders import PLAIN, request
from tests.raft.figure_3_checker import PropertyChecker
from tests.raft.manual_network import ManualNetwork, Watcher


def _use_options(net: ManualNetwork, who: int, chance: random.Random) -> None:
    """Let a batch timer expire, take a snapshot, or make a command fail."""
    if who in net.incomplete_batches:
        net.batch_due(who)
    elif who in net.up and chance.random() < 0.5:
        net.compact(who)
    elif who in net.up:
        up = net.up[who]
        net.up[who] = attrs.evolve(up, replica=attrs.evolve(up.replica, fails=True))


def play(cluster: Cluster, seed: int, steps: int, watcher: Watcher | None = None) -> ManualNetwork:
    """Play a random simulation. Most steps deliver messages, so that the cluster makes progress."""
    chance = random.Random(seed)
    size = len(cluster.configuration.members)
    watcher = watcher or PropertyChecker(cluster.options.blank, machines_fail=True)
    net = ManualNetwork.of(cluster, slow_disks=seed % 2 == 0, watcher=watcher)
    serial = 0
    for _ in range(steps):
        who = chance.randint(1, size)
        what = chance.random()
        busy = [m for m, queue in net.writes.items() if queue]
        if what < 0.66 and (net.in_flight or busy):
            if busy and (not net.in_flight or chance.random() < 0.5):
                net.flush(chance.choice(busy))
            else:
                # Prefer old messages. With completely random order, the cluster would make no progress.
                reach = len(net.in_flight) if chance.random() < 0.3 else min(3, len(net.in_flight))
                net.deliver(chance.randrange(reach))
        elif what < 0.72 and net.in_flight:
            net.in_flight.pop(chance.randrange(len(net.in_flight)))
        elif what < 0.78 and net.in_flight:
            net.in_flight.append(chance.choice(net.in_flight))
        elif what < 0.88 and who in net.up:
            serial += chance.random() < 0.8
            net.ask(who, request(f"x={serial}", -1, serial))
        elif what < 0.91:
            (net.crash if who in net.up else net.restart)(who)
        elif what < 0.94 and cluster.options != attrs.evolve(PLAIN, no_op=cluster.options.no_op):
            _use_options(net, who, chance)
        elif who in net.up and (isinstance(net.up[who].role, Leader) or chance.random() < 0.3):
            net.fire(who)
    return net
