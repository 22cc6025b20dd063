"""Helpers and samples that `test_client_operations.py` shares with other tests."""

import attrs
from msgspec.structs import replace

from raftviz.raft.messages import ClientResponse
from tests.core.properties.forged_records import WatchedWorld
from tests.core.sim.worlds import do, flights, run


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
