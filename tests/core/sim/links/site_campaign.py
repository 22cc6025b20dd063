"""Plays random faults of sites under a load: python -m tests.core.sim.links.site_campaign [RUNS].

Each run must be safe, open again identically, and continue after its faults are repaired.
"""

import random
import sys

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.units import ms
from tests.core.sim.move_campaign import faults_of

# ruff: noqa: T201

SITES = "Oslo", "Rome", "Lima"

CLUSTER = """raft 2
cluster 5 seed={seed} latency=1..2ms load=10 deadline=500ms
site Oslo S1 S2 clients
site Rome S3 S4
site Lima S5
round-trip Oslo Rome 30ms
round-trip Oslo Lima 60ms
round-trip Rome Lima 50ms
"""


def random_action(rng):
    site, server = rng.choice(SITES), rng.randint(1, 5)
    of_site = acts.CrashSite(site), acts.RestartSite(site), acts.IsolateSite(site)
    of_server = acts.Isolate(server), acts.PlaceServer(server, site)
    repairs = acts.Heal(), acts.RestartSite(site)
    return rng.choice((*of_site, *of_server, *repairs, acts.SetLoad(rng.choice((0, 5, 20)))))


def session_with_sites(seed, actions=20):
    rng = random.Random(seed)
    session = Session.of_scenario(parse_scenario(CLUSTER.format(seed=seed)))
    for _ in range(actions):
        session.advance_to(session.time_us + rng.randrange(ms(400)))
        if not (action := random_action(rng)).why_not(session.moment.state):
            session.dispatch(action)
    return session


def main(runs=500):
    faults = {seed: [*faults_of(session_with_sites(seed))] for seed in range(runs)}
    failed = [f"seed {seed}: {own[0]}" for seed, own in faults.items() if own]
    print(*failed, f"{len(failed)} of {runs} failed.", sep="\n")
    return len(failed)


if __name__ == "__main__":
    sys.exit(bool(main(*map(int, sys.argv[1:]))))
