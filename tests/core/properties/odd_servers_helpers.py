"""Helpers and samples that `test_odd_servers.py` shares with other tests."""

from raftviz.core.properties.properties import CURRENT_READS, LINEARIZABILITY
from raftviz.raft.cluster import Options
from tests.core.properties.forged_records import watched_with_leader
from tests.core.sim.worlds import do, run, wait


def stale_read(*settings, **changes):
    """Return the violations after an isolated leader has answered a read, although another has committed."""
    timers = {"election_timeout_us": (1_000_000, 1_100_000), "options": Options(reads="lease")}
    it = watched_with_leader(**timers, **changes)
    do(it.world, *settings)
    run(it.world, 1_200)
    do(it.world, "partition S1")
    wait(it.world, "leader == S2 or leader == S3")
    do(it.world, "request x=2 to leader from C2")
    run(it.world, 90)
    do(it.world, "request get x to S1 from C3")
    run(it.world, 40)
    found = it.checker.violations
    assert [violation.property for violation in found] == [CURRENT_READS, LINEARIZABILITY]
    return found
