"""Which stops the page of a slide or of a run with chapters has."""

import pytest

from raftviz.system.generators import result_of
from raftviz.teaching.slides.class_plan import read_plan
from raftviz.teaching.slides.talk_page import adding_talk_stops
from tests.teaching.slides.prepared_slides import prepared
from tests.ui.teaching.export.pages import session_of, whole

pytestmark = pytest.mark.slow

ENDINGS = b"""---
title: A
---
- 1 min: Two endings
```{moment}
scenario: figure-8-moves
```
```{stops} bookmarks
(d): One ending.
(e): Another ending.
```
"""


def test_a_caption_on_another_branch_gets_a_slide_that_shows_this_branch():
    first, second = prepared(read_plan(ENDINGS).slides[0]).shared_runs("A")
    assert first.stops[-1].caption == "One ending."
    (stop,) = second.stops
    assert (stop.caption, stop.position) == ("Another ending.", second.stretches[0].end)


def test_a_bookmark_without_a_caption_makes_no_stop():
    run = whole(session_of('cluster 3\ntimeout S1\nbookmark "Start"\nrun 50ms'))
    assert result_of(adding_talk_stops(run)).stops == ()
