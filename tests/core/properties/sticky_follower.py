"""Runs in which a follower protects a leader that reaches no majority."""

from raftviz.core.scenario.report import ScenarioResult
from tests.core.sim.worlds import played

CUTS = "crash S5; cut S1 <-> S3; cut S1 <-> S4"


def sticky_run(settings="members=4", faults=CUTS, then="run 1ms"):
    start = f"cluster 5 {settings}; timeout S1; run 200ms; members S1 S2 S3 S4 S5; run 300ms"
    text = f"{start}; {faults}; request x=1; run 1s; {then}"
    return ScenarioResult.of_player(played(text.replace("; ", "\n")))
