"""Positions of five servers that sell seats."""

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.sim.history import Moment

BOOKING = 'whiteboard on\nelect S1 with S2 S3 S4 S5\nrequest "book Bob" to S1\n'


def end_of(statements: str, settings: str = "no_op=off") -> Moment:
    session = Session.of_scenario(
        parse_scenario(f"raft 1\ncluster 5 machine=seats {settings}\n{statements}")
    )
    session.go_to_end()
    return session.moment
