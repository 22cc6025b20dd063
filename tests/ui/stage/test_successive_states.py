"""What the stage keeps from the previous event saves work, and changes nothing."""

from random import Random

import attrs
import pytest

from raftviz.ui.stage.model import bursts
from raftviz.ui.stage.model.frame import still_frame
from raftviz.ui.stage.model.state import stage_state
from raftviz.ui.stage.ring.frames import RingPictures
from tests.core.sim.worlds import led_by, played
from tests.ui.stage.logs.tables import moments
from tests.ui.stage.random_runs import random_run, random_sale
from tests.ui.worlds import now


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
def test_a_state_does_not_depend_on_the_previous_one(seed):
    random, state = Random(seed), None
    for moment in moments(random_sale(random) if seed % 2 else random_run(5, random)):
        state, fresh = stage_state(moment, before=state), stage_state(moment)
        assert attrs.asdict(state, recurse=False) == attrs.asdict(fresh, recurse=False)


def test_the_backdrop_is_used_again_after_a_message():
    first, second = moments(led_by())[-2:]
    before = stage_state(first)
    assert stage_state(second, before=before).backdrop is before.backdrop


def test_the_trajectories_of_successive_states_calculate_no_state_again(monkeypatch):
    world = played("cluster 3\ntimeout S1\nrequests every 50ms\nrun 150ms").world
    monkeypatch.setattr(bursts, "stage_state", lambda moment: pytest.fail(str(moment.count)))
    pictures = RingPictures()
    for moment in moments(world):
        pictures.picture(still_frame(moment), (385, 535))


def test_lost_messages_do_not_make_the_ring_forget_how_its_order_came_about():
    start = "cluster 5\ntimeout S1\nrun 50ms\npartition S1 S3\nrun 1ms\npartition S1 S4\n"
    early, late = (stage_state(now(played(f"{start}run {span}").world)) for span in ("1ms", "1s"))
    direct = stage_state(now(played(start.replace("partition S1 S3", "run 1ms")).world))
    assert early.backdrop.order != direct.backdrop.order
    assert late.backdrop == early.backdrop
