"""Which actions count as the failure that the user made."""

import pytest

from raftviz.core.sim.actions import types as acts
from raftviz.tools.futures.failure import failure_before
from tests.tools.futures.moments import SITES, session_at_end

LED = "cluster 5 heartbeat=100ms\ntimeout S1\nrun 100ms\n"


def steps_of(text):
    failure = failure_before(session_at_end(text).moment)
    return failure and [(step.after_us // 1000, step.act) for step in failure.steps]


@pytest.mark.parametrize(
    ("actions", "steps"),
    [
        ("request x=1", None),
        ("crash leader", [(0, acts.Crash(1))]),
        ("crash S2\ncrash S2", [(0, acts.Crash(2))]),
        ("crash S2\nrun 30ms\nrestart S2", [(0, acts.Crash(2)), (30, acts.Restart(2))]),
        ("crash S2\nrun 30ms\nisolate S3", [(0, acts.Crash(2)), (30, acts.Isolate(3))]),
        ("crash S2\nrestart S2\nrun 30ms\npause S3", [(0, acts.Pause(3))]),
        ("crash S2\nrun 6s\ncrash S3", [(0, acts.Crash(3))]),
        ("crash S2\nrun 6s\nrestart S2", [(0, acts.Crash(2)), (6000, acts.Restart(2))]),
    ],
)
def test_a_failure_has_the_latest_faults_and_their_repairs(actions, steps):
    assert steps_of(LED + actions) == steps


def test_the_crash_of_a_site_is_one_step():
    assert steps_of(f"{SITES}crash Oslo") == [(0, acts.CrashSite("Oslo"))]


def test_a_repair_after_the_moment_is_left_out():
    session = session_at_end(f"{LED}crash S2\nrun 30ms\nrestart S2")
    session.seek(110_000)
    assert len(failure_before(session.moment).steps) == 1


def test_other_actions_during_a_failure_are_counted():
    session = session_at_end(f"{LED}request x=1\ncrash S2\nrequest y=1\ntimeout S3")
    assert failure_before(session.moment).omitted == 2
