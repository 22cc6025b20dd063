"""Pin the sliders and the results of the ready stories.

Homework stores only the name of a ready story, and grading runs this story again. So a change would alter
the points of work that students have handed in. Add a story with a new name instead.
"""

import json
from itertools import product
from pathlib import Path

import pytest

from raftviz.tools.experiments.stories import shipped_stories, shipped_story
from raftviz.tools.experiments.sweep import run_story

PINNED = Path(__file__).parents[2] / "files" / "ready-stories.json"


def facts(name: str) -> dict[str, object]:
    story = shipped_story(name)
    ends = product(*((0, len(slider.values) - 1) for slider in story.sliders))
    return {
        "sliders": [[it.setting, it.server, " ".join(it.values)] for it in story.sliders],
        "prepared": [*map(str, story.prepared)],
        "results": {
            str(at): run_story(story, at).numbers.values for at in sorted({*story.prepared, *ends})
        },
    }


@pytest.mark.slow
def test_ready_stories_keep_their_sliders_and_results() -> None:
    assert {name: facts(name) for name in shipped_stories()} == json.loads(PINNED.read_bytes())
