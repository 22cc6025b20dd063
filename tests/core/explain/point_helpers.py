"""Helpers and samples that `test_point.py` shares with other tests."""

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session


def after(statements: str, options: str = "") -> Session:
    session = Session.of_scenario(
        parse_scenario(f"raft 1\ncluster 3 seed=1 {options}\n{statements}")
    )
    session.go_to_end()
    return session
