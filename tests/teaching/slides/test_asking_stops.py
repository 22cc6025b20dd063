"""A slide asks each question of a lesson at one stop."""

import pytest

from raftviz.teaching.slides.class_plan import Slide
from raftviz.teaching.slides.embedded_files import file_directives
from raftviz.teaching.slides.stop_choices import StopChoices
from tests.teaching.slides.prepared_slides import prepared

HEAD = "---\ntitle: A\nservers: 3\nseed: 1\n---\n# Step\n"
QUESTION = "```{predict} Does S1 win?\n- [x] Yes\n- [ ] No\n```\n"
AFTER_A_PAUSE = "```{play} S3 crashes.\ncrash S3\nrun 5ms\n```\n" + QUESTION
BEFORE_EVENTS = QUESTION + "```{do}\ntimeout S1\nrun 100ms\n```\n"


def asking_stops(blocks, *removed):
    stops = StopChoices(removed=frozenset(removed)).directive if removed else None
    directives = file_directives("own", HEAD + blocks, {})
    slide = prepared(Slide(1, "A", lesson="own", directives=directives, stops=stops))
    return [stop.name for stop in slide.stops if stop.state.is_asking]


@pytest.mark.parametrize("blocks", [AFTER_A_PAUSE, BEFORE_EVENTS], ids=["pause", "events"])
def test_a_question_is_open_at_one_stop(blocks):
    assert asking_stops(blocks) == ["step question"]


@pytest.mark.parametrize("removed", ["step pause", "step question", "step 2", "step 3"])
def test_a_plan_that_removes_one_of_two_equal_pictures_keeps_the_question(removed):
    assert len(asking_stops(AFTER_A_PAUSE, removed)) == 1
