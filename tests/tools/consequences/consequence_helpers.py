"""Helpers and samples that `test_consequence.py` shares with other tests."""

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.sim.decisions.open_decisions import open_decisions
from raftviz.core.sim.world import World
from raftviz.system.generators import result_of
from raftviz.tools.consequences.consequence import find_consequence

HEAD = "raft 1\ncluster 3 latency=10ms disk=0ms election_timeout=3s..5s heartbeat=400ms no_op=off\n"


def consequence(
    script: str, answer: int, voter: int = 2, most: int = 150, head: str = HEAD, name: str = "vote"
):
    session = Session.of_scenario(parse_scenario(head + script))
    session.seek(session.end_of(session.branch))
    world = World.at(session.history)
    (flight,) = (flight for flight in world.flights.values() if flight.target == voter)
    decision = open_decisions(world, flight)[name]
    search = find_consequence(session.checker, session.cursor, decision, answer, most)
    return session, result_of(search)
