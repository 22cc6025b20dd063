"""Whether a side can commit while the members change."""

from raftviz.raft.cluster import Options
from raftviz.ui.stage.model.state import stage_state
from tests.core.sim.worlds import do, led_by, run, wait
from tests.ui.worlds import now


def side_of(world, server):
    return next(side for side in stage_state(now(world)).sides if server in side.servers)


def test_a_leader_that_removes_itself_can_commit_with_the_new_voters():
    world = led_by(1, 3)
    do(world, "members S2")
    wait(world, "S1.last_log_index == 3")
    do(world, "partition S1 S2 | S3")
    assert side_of(world, 1).can_commit


def test_followers_cannot_commit_with_voters_that_their_leader_is_replacing():
    world = led_by(1, 5, members=3, options=Options(check_quorum=True))
    do(world, "members S4 S5")
    wait(world, "joint_consensus")
    do(world, "partition S1 S2 S3 | S4 S5")
    assert not side_of(world, 1).can_commit


def test_a_leader_that_is_about_to_need_unreachable_voters_commits_only_for_now():
    world = led_by(1, 5, members=3)
    do(world, "members S2 S5", "partition S1 S3 S5 | S2 S4")
    assert side_of(world, 1).verdict == "can still commit"


def test_a_side_without_a_quorum_may_get_one_from_a_learner_that_catches_up():
    world = led_by(1, 3, members=2)
    do(world, "pause S3", "members S1 S2 S3")
    run(world, 100)
    do(world, "partition S2")
    run(world, 30)
    do(world, "resume S3")
    assert side_of(world, 1).verdict == "can't commit yet"


def test_a_conclusion_is_provisional_until_the_last_confirmation_has_crossed():
    world = led_by(1, 5, members=3, seed=60, options=Options(check_quorum=False))
    do(world, "members S4 S5")
    run(world, 85)
    do(world, "partition S1 S4 S5 | S2 S3")
    before = side_of(world, 1).verdict
    run(world, 10)
    assert (before, side_of(world, 1).verdict) == ("can't commit yet", "can commit")
