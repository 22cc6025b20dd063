"""A study in which the clock of a leader decides whether it answers a read after the next leader's write."""

from raftviz.tools.experiments.studies import read_study
from raftviz.tools.experiments.sweep import StudyResult, run_study

STORY = """raft 1
cluster 3 reads=lease clock_drift=0% latency=10ms disk=0ms heartbeat=100ms election_timeout=500..501ms
slider clock 50..100% by 50% for S1
show 200..1400ms
election-timeout 500ms..60s for S2
timeout S1
at 100ms request x=1 to S1 from C1
at 200ms timeout S1
at 225ms partition S1 | S2 S3
at 800ms request {write} to S3 from C1
at {read_ms}ms request get x to S1 from C2 wait
"""

SLOW, EXACT = 0, 1


def lease_run(clock: int, write: str = "x=2", read_ms: int = 900) -> StudyResult:
    """Run the study. The write is confirmed at 840 ms."""
    return run_study(read_study(STORY.format(write=write, read_ms=read_ms)), (clock,))
