"""Helpers and samples that `test_decision_steps.py` shares with other tests."""

from collections.abc import Iterator

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.history import History, Moment
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World, new_history
from raftviz.raft import reasons as why
from raftviz.raft.log import Log
from raftviz.raft.server import Persistent


def moments(history: History) -> Iterator[Moment]:
    for count, record in enumerate(history.root.records(), 1):
        yield Moment(history, history.root, count, record.time_us)


def first(history: History, reason: why.Reason) -> Moment:
    return next(m for m in moments(history) if any(b.reason is reason for b in m.last.because))


def outdated_candidate(*variants: str, **settings) -> History:
    """S1 asks for votes, although its last entry has term 1 and those of the others have term 2."""
    logs = {1: Log.of_terms(1), 2: Log.of_terms(1, 2), 3: Log.of_terms(1, 2)}
    start = {server: Persistent(2, 0, log) for server, log in logs.items()}
    world = World.at(new_history(Settings(servers=3, start=start, variants=variants, **settings)))
    perform(world, acts.Timeout(1))
    world.run_until(ms(600))
    return world.history
