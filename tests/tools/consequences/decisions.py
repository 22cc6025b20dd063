"""Finds decisions in a session, and the consequences of wrong answers to them."""

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.decisions.open_decisions import open_decisions
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.world import World
from raftviz.system.generators import result_of
from raftviz.tools.consequences.consequence import find_consequence
from raftviz.tools.consequences.future import Future
from tests.tools.consequences.campaign import session_after


def decisions_in(session, first=0):
    """Yield each decision after the first events of a session, with its position."""
    branch = session.branch
    for number in range(first, len(branch)):
        if isinstance(event := branch[number].event, Delivered):
            start = Cursor(branch, number, branch.time_at(number))
            world = Future.at(session.checker, start).world
            for decision in open_decisions(world, event.flight).values():
                yield start, decision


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


CALM = "raft 1\ncluster 5 seed=7\nrun 600ms\nrequest x=1\nrun 100ms"


def last_decision(scenario, name):
    """Return the checker, the position and the last such decision about a request with entries."""
    session = session_after(scenario)
    *_, (start, decision) = (
        (start, decision)
        for start, decision in decisions_in(session)
        if decision.name == name and getattr(decision.flight.message, "entries", ())
    )
    return session.checker, start, decision
