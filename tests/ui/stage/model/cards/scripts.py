"""Plays one-line scripts for the tests of cards."""

from tests.core.sim.worlds import played

LED = "timeout S1; run 100ms"
JOINS = f"cluster 5 members=3 reads=index; {LED}; members S1 S2 S3 S4 S5"
JOINT = f"{JOINS}; until S1.last_log_index == 3; partition S1; run 10ms"


def after(script, variant=""):
    script = script.replace("; ", f"; variant {variant}; ", 1) if variant else script
    return played(script.replace("; ", "\n")).world
