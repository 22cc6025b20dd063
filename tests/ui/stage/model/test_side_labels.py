"""The label of a side agrees with what happens if the run goes on."""

import pytest

from raftviz.core.scenario.raft_facts import can_commit, can_win
from raftviz.ui.stage.model.state import stage_state
from tests.core.sim.worlds import played
from tests.random_runs import runs
from tests.ui.stage.model.side_campaign import judged_sides, random_run
from tests.ui.worlds import now

LED = "cluster 5; timeout S1; run 200ms"
SPLIT = f"{LED}; partition S1 S2 S3 | S4 S5"
REMOVED = (
    "cluster 2; timeout S1; run 200ms; cut S1 <-> S2; members S2; run 20ms; crash S1; restart S1; heal; "
    "new-server; partition S1 S2 | S3; run 30ms"
)
NO_CAMPAIGN = (
    f"{SPLIT}; request x=1 to S1; run 70ms; option campaign off for S3; "
    "partition S1 S2 | S3 S4 S5; run 3s"
)
FULL_DISK = f"{SPLIT}; fill-disk S2; request x=1 to S1 wait; run 1s"


def after(actions):
    return played(actions.replace("; ", "\n") + "\n").world


def label(actions, server):
    return next(it.words for it in stage_state(now(after(actions))).sides if server in it.servers)


def test_a_side_can_elect_a_server_whose_removal_is_not_committed():
    assert label(REMOVED, 1).endswith("can elect a leader")


def test_a_side_cannot_commit_if_the_server_with_the_newest_log_does_not_campaign():
    assert label(NO_CAMPAIGN, 3) == "3 servers can't commit"


def test_a_side_cannot_commit_if_it_needs_a_full_disk():
    assert label(FULL_DISK, 1) == "3 servers can't commit"


def test_a_side_can_commit_beside_a_full_disk_that_it_does_not_need():
    assert label(f"{LED}; partition S5; fill-disk S2", 1) == "4 servers can commit"


@pytest.mark.parametrize(
    "obstacle",
    [
        "loss 95%",
        "cut S1 -> S2",
        "latency 400ms",
        "disk 400ms for S2",
        'variant-on "follows: term > currentTerm"',
    ],
)
def test_a_majority_with_an_obstacle_says_only_its_size(obstacle):
    assert label(f"{SPLIT}; {obstacle}", 1) == "3 servers"


def test_a_minority_says_only_its_size_if_a_secret_bug_can_let_it_commit():
    world = after(f"{LED}; partition S1; variant-on count_next_index")
    world.history.hidden_variants = frozenset({"count_next_index"})
    assert stage_state(now(world)).sides[0].words == "1 server"


def test_a_side_says_only_its_size_while_its_only_possible_leader_catches_up():
    actions = f"{SPLIT}; cut S1 <-> S3; request x=1 to S1; run 18ms"
    assert label(actions, 1) == "3 servers"


@pytest.mark.parametrize(
    ("follower", "words"), [("S3", "2 servers"), ("S2", "2 servers can't commit")]
)
def test_a_minority_may_still_commit_what_the_other_side_has_acknowledged(follower, words):
    copied = f"{LED}; whiteboard on; request x=1 to S1; copy S1 -> {follower}"
    assert label(f"{copied}; partition S1 S2 | S3 S4 S5", 1) == words


def test_an_obstacle_on_the_other_side_does_not_matter():
    assert label(f"{SPLIT}; latency 400ms for S5", 1) == "3 servers can commit"


@pytest.mark.parametrize(
    ("actions", "fact", "server", "expected"),
    [
        (REMOVED, can_win, 1, True),
        (NO_CAMPAIGN, can_win, 3, False),
        (FULL_DISK, can_win, 1, False),
        (FULL_DISK, can_commit, 1, False),
    ],
)
def test_conditions_agree_with_the_labels(actions, fact, server, expected):
    world = after(actions)
    assert fact(world, world.hosts[server]) is expected


@pytest.mark.long
def test_no_label_is_false_in_random_runs():
    for seed in range(runs(300, 5000)):
        scenario = random_run(seed)
        for side, is_true in judged_sides(played(scenario).world):
            assert is_true, f"{side.servers}: {side.words}\n{scenario}"
