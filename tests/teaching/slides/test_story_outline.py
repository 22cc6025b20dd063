"""The strip proposes each action of a story with the clock, and what came of it."""

import re

import pytest

from raftviz.core.sim.actions.types import SetRequests
from raftviz.system.generators import result_of
from raftviz.teaching.slides.story_steps import MOST_STEPS
from tests.teaching.slides.played_stories import kept_text, partition_story, played, story_of

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def failed_elections():
    return story_of(partition_story(leader=3, pause_ms=5000))


@pytest.mark.parametrize("seed", range(3))
def test_a_partition_is_told_from_its_beginning_to_its_outcome(seed):
    assert re.search(
        "is partitioned.*won term.*Ann asked S1.*A commit needs 3.*Bob asked.*committed Bob's"
        ".*Bob got a ticket.*partition has healed.*deleted Ann's.*Ann is still waiting",
        kept_text(story_of(partition_story(1, seed))),
    )


def test_a_story_with_too_many_steps_keeps_its_beginning(failed_elections):
    assert (len(failed_elections.steps), failed_elections.moment_at(0).count) == (MOST_STEPS, 0)


def test_only_the_first_failed_election_is_proposed(failed_elections):
    assert kept_text(failed_elections).count("didn't get a heartbeat in time") == 1


def test_a_request_that_reaches_no_log_shows_its_obstacle(failed_elections):
    assert kept_text(failed_elections).count("rejected Ann's booking") == 1


def test_a_long_continuation_leaves_out_its_details():
    draft = result_of(
        story_of(played("400; crash leader; request book Ann")).running_on(
            "leader.commit_index > 0"
        )
    )
    assert "voted for" not in kept_text(draft)


def test_the_picture_of_an_overwrite_does_not_show_the_next_one():
    draft = story_of(partition_story(leader=1, seed=7, pause_ms=4000))
    first = next(at for at in draft.kept if "deleted" in draft.steps[at].sentence)
    hosts = draft.moment_at(first).state.hosts
    assert hosts[1].server.log.last_term != hosts[2].server.log.last_term


@pytest.mark.parametrize("time_us", [450_000, 600_000], ids=["within", "after"])
def test_the_setup_of_a_cluster_is_no_part_of_the_story(time_us):
    session = played("400; request book Ann; 200")
    session.prepared_until = session.cursor
    session.seek(time_us)
    session.dispatch(SetRequests(100_000))
    assert story_of(session).moment_at(0).time_us == time_us


@pytest.fixture(scope="module")
def close_overwrites():
    moves = (
        "240; request book Eve from C1; 90; request book Ian from C2; 90; request book Joe from C3; "
        "1897; partition S1 S2 | S3 S4 S5; request book Kim to S1 from C4 wait; 311; "
        "request book Lea to S4 from C5 wait; 412; heal; 200"
    )
    return story_of(played(moves, "5 machine=seats seed=4"))


def test_a_leader_steps_down_in_the_step_of_its_overwrite(close_overwrites):
    assert "S1 stepped down as leader. S1 deleted" in kept_text(close_overwrites)


def test_each_overwrite_has_one_step(close_overwrites):
    assert sum("deleted" in step.sentence for step in close_overwrites.steps) == 2
