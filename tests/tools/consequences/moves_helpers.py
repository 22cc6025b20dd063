"""Helpers and samples that `test_moves.py` shares with other tests."""

from raftviz.core.session.undo import Cursor
from raftviz.core.sim.decisions.open_decisions import open_decisions
from raftviz.core.sim.events import Delivered
from raftviz.tools.consequences.future import Future


def decisions_in(session, first=0):
    """Yield each decision after the first events of a session, with its position."""
    branch = session.branch
    for number in range(first, len(branch)):
        if isinstance(event := branch[number].event, Delivered):
            start = Cursor(branch, number, branch.time_at(number))
            world = Future.at(session.checker, start).world
            for decision in open_decisions(world, event.flight).values():
                yield start, decision
