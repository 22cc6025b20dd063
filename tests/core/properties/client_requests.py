"""Requests of clients for the checker, with forged results or a stale read."""

import attrs
from msgspec.structs import replace

from raftviz.core.properties.properties import CURRENT_READS, LINEARIZABILITY
from raftviz.raft.cluster import Options
from raftviz.raft.messages import ClientResponse
from tests.core.properties.forged_records import WatchedWorld, watched_with_leader
from tests.core.sim.worlds import do, flights, run, wait


def request(it: WatchedWorld, text: str, result: str | None = None) -> None:
    """Let C5 send a command to S1. With ``result``, replace the result in the response by it."""
    do(it.world, f"request {text} to S1 from C5")
    while not (responses := flights(it.world, ClientResponse, target=-5)):
        it.world.step()
    if result is not None:
        (flight,) = responses
        assert isinstance(flight.message, ClientResponse)
        message = attrs.evolve(flight.message, result=result)
        it.world.flights[flight.id] = replace(flight, message=message)
    run(it.world, 60)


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
