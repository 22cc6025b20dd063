"""The simulated student of the lessons' checker reaches the end of a step."""

import pytest

from raftviz.teaching.lessons.library.source import LessonText
from raftviz.ui.lesson_check.resting_pictures import WindowStudent
from tests.ui.user import Person

pytestmark = pytest.mark.slow

LESSON = """---
title: A task before a scene
servers: 3
seed: 1
start: leader S1 in term 2
---

# Elect S2

S1 leads.

```{until} Make S2 the leader.
leader == S2
```

```{solution}
timeout S2
until leader == S2
```

```{play} S1 crashes.
crash S1
```
"""


def test_a_scene_plays_after_a_solution_that_ends_with_waiting(
    person: Person, tmp_path, monkeypatch
):
    path, window = tmp_path / "scene.md", person.window
    path.write_text(LESSON, encoding="utf-8")
    # ``WindowStudent`` replaces the clock.
    monkeypatch.setattr(window.controller, "clock", window.controller.clock)
    pictures = WindowStudent(window).resting_pictures(LessonText.read(path))
    assert "play-1" in [picture.name for picture in pictures]
