"""Sessions and moments for tests to explain, such as that of a refused vote."""

from collections.abc import Iterator

from raftviz.core.explain.rule_checks.decision_steps import notable_decision
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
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


SECOND = "elect S1 with S2 S3; request x=A to S1; copy S1 -> S2 S3 S4 S5"
NEWER = f"{SECOND}; elect S2 with S1 S3; request x=B to S2; copy S2 -> S1 S3; crash S2"
REFUSED = f"{NEWER}; elect S5; elect S5 with S3 S4"


def after(statements: str, options: str = "") -> Session:
    session = Session.of_scenario(
        parse_scenario(f"raft 1\ncluster 3 seed=1 {options}\n{statements}")
    )
    session.go_to_end()
    return session


def decision_line(moment: Moment) -> str:
    decision = notable_decision(moment)
    return decision.line if decision else ""
