"""Users' scripts compare ``trace_hash``. Change a value here only to correct a wrong event or reason."""

import pytest

from raftviz.core.scenario.fingerprint import trace_hash
from raftviz.tools.search.random.campaign import EXTENSIONS, extensions_used
from tests.core.sim.worlds import played

RUNS = {
    "basic": ("3", "request x=1; run 100ms; crash S1; run 500ms", "72cf4117fc58c93d"),
    "permanent_learner": ("3 seed=1", "learners S3; run 200ms", "c3b2e34e51d81209"),
    "pre_vote": ("3 pre_vote=on", "cut S1 -> S3; run 500ms", "4439a1c11d23d04e"),
    "check_quorum": ("3 check_quorum=on", "partition S1; run 600ms", "46dcc083ee5cc7fc"),
    "leadership_transfer": ("3", "transfer S2; run 200ms", "7c825931c64f50c7"),
    "learners": ("4 members=3", "members S1 S2 S3 S4; run 300ms", "ae1130ef81f97a5a"),
    "members": ("4", "members S1 S2 S3; run 500ms", "265f6c6425f9bc3f"),
    "joint_consensus": ("5 members=3", "members S1 S4 S5; run 400ms", "194ee1cc9ec3dde0"),
    "removed_leader": ("3", "members S2 S3; run 500ms", "2c4ecb9200ccc495"),
    "index_reads": ("3 reads=index", 'request "get x" to S1; run 200ms', "4c634c13b6af63f6"),
    "follower_reads": ("3 reads=index", 'request "get x" to S2; run 200ms', "aa15de33d8770a8f"),
    "lease_reads": (
        "3 reads=lease",
        'run 100ms; request "get x" to S1; run 200ms',
        "d526db9f408399ad",
    ),
    "local_reads": ("3 reads=local", 'request "get x" to S2; run 200ms', "020d98b4b5ca2184"),
    "expired_sessions": (
        "3 sessions=1",
        "request x=1 from C1; request x=2 from C2; run 400ms",
        "1a5eb22b73315bce",
    ),
    "snapshots": (
        "3 snapshot_every=2",
        "crash S3; request x=1; run 200ms; restart S3; run 200ms",
        "e449a73d750710bb",
    ),
    "batches": (
        "3 batch=2",
        "request x=1 from C1; request x=2 from C2; run 200ms",
        "ef89abfa6950d537",
    ),
    "pipeline": (
        "3 pipeline=4",
        "request x=1 from C1; request x=2 from C2; run 200ms",
        "1c1d319f2acbb3a8",
    ),
    "parallel_write": ("3 parallel_write=on", "request x=1; run 200ms", "2a8890c7c9fb8eaa"),
    "no_campaign": ("3", "option campaign off for S2; crash S1; run 600ms", "27c494e8552ca20b"),
    "whiteboard": ("3", "whiteboard on; whiteboard off; run 200ms", "ad40192a084f3027"),
    "ended_lease": ("3 reads=lease", "run 100ms; heartbeat 40ms; run 200ms", "fc35d29a6574775f"),
}
"""The cluster, the actions after the election of S1, and the first digits of the checksum."""


def history_of(name):
    cluster, actions, _ = RUNS[name]
    text = f"cluster {cluster}; timeout S1; run 100ms; {actions}"
    return played(text.replace("; ", "\n")).history


@pytest.mark.parametrize("name", RUNS)
def test_a_run_keeps_its_checksum(name):
    assert trace_hash(history_of(name))[:16] == RUNS[name][-1]


@pytest.mark.parametrize("extension", EXTENSIONS)
def test_each_extension_takes_effect_in_its_run(extension):
    assert extension in extensions_used(history_of(extension).root.records())
