"""Tests of what a step's ``{watch}`` selects and shows, and of where it pauses playback."""

from pathlib import Path

import pytest
from PySide6.QtCore import Qt

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from tests.teaching.lessons.sample_lessons import CRASH, lesson_file, watching
from tests.ui.teaching.lessons.student import Student
from tests.ui.user import Person, SharedWindow

pytestmark = pytest.mark.slow

PAUSE = """
```{watch}
pause: yes
```
"""

QUESTION = """
```{predict} S1 crashes. Will a follower start an election?
- [x] Yes
- [ ] No
check: candidates >= 1
until: candidates >= 1
because: It receives no heartbeats.
```

```{do}
crash S1
```
"""

ELECTION = """
```{until} Let the servers elect a leader.
any_leader
```
"""

RESTART = """
```{do}
crash S2
crash S3
request z=3 to S1
```

```{until} Restart S3.
up(S3)
```

```{until} Let S3 store z=3.
has(S3, "z=3") and durable(S3)
```
"""

COMMIT = """
```{until} Let S1 commit z=3.
committed("z=3")
```

```{solution}
restart S3
until has(S3, "z=3") and durable(S3) within 2s
until committed("z=3") within 2s
```
"""

COUNTER_HEAD = """---
title: A counter
servers: 3
seed: 2
cluster: machine=counter sessions=2
start: |
  timeout S1
  until leader == S1 within 1s
  request +10 to S1 from C1
  until answered == 1 within 1s
---
"""


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_settings(Settings()))


def test_a_server_is_selected_until_the_step_ends(person: Person, tmp_path: Path) -> None:
    student = Student(person, lesson_file(tmp_path, watching("select: S1") + CRASH))
    assert person.window.controller.selected_server == person.leader().id
    student.go_to("crash-it")
    assert not person.window.controller.selected_server


@pytest.mark.long
@pytest.mark.parametrize("blocks", [PAUSE + QUESTION, QUESTION + PAUSE], ids=["before", "after"])
def test_playback_pauses_at_an_answer_although_a_task_follows(
    person: Person, tmp_path: Path, blocks: str
) -> None:
    student = Student(person, lesson_file(tmp_path, f"# Elect\n{blocks}{ELECTION}"))
    assert student.answer(1) == 0
    assert not person.session.playback.playing
    assert not student.run.current.is_done
    student.wait()
    assert student.run.current.is_done


def test_playback_pauses_between_two_tasks(person: Person, tmp_path: Path) -> None:
    student = Student(person, lesson_file(tmp_path, f"# Commit\n{RESTART}{PAUSE}{COMMIT}"))
    student.press("3", "R")
    student.wait()
    assert person.state.hosts[3].server.log.last_index == 2
    assert not student.run.current.is_done
    student.wait()
    assert student.run.current.is_done


def test_the_balance_is_the_first_column_of_the_state_machines(
    person: Person, tmp_path: Path
) -> None:
    Student(person, lesson_file(tmp_path, watching("panels: state-machines"), COUNTER_HEAD))
    person.wait(0.1)
    table = person.window.panels["state-machines"].view.table
    first = table.horizontalHeader().logicalIndex(0)
    assert table.model().headerData(first, Qt.Orientation.Horizontal) == "count"
