"""Pin the sliders and the results of the ready studies.

Homework stores only the name of a ready study, and grading runs this study again. So a change would alter
the points of work that students have handed in. Add a study with a new name instead.
"""

import json
from itertools import product
from pathlib import Path

import pytest

from raftviz.tools.experiments.studies import shipped_studies, shipped_study
from raftviz.tools.experiments.sweep import run_study

PINNED = Path(__file__).parents[2] / "data" / "ready-stories.json"


def facts(name: str) -> dict[str, object]:
    study = shipped_study(name)
    ends = product(*((0, len(slider.values) - 1) for slider in study.sliders))
    return {
        "sliders": [[it.setting, it.server, " ".join(it.values)] for it in study.sliders],
        "prepared": [*map(str, study.prepared)],
        "results": {
            str(at): run_study(study, at).numbers.values for at in sorted({*study.prepared, *ends})
        },
    }


@pytest.mark.slow
def test_ready_studies_keep_their_sliders_and_results() -> None:
    assert {name: facts(name) for name in shipped_studies()} == json.loads(PINNED.read_bytes())
