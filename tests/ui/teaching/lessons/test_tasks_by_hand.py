"""Tests that the keys of the window complete typical tasks, without the solutions of the lesson."""

from pathlib import Path

import pytest
from PySide6.QtTest import QTest

from raftviz.core.session.selection import PickedMessage
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.raft.messages import ClientResponse
from tests.ui.teaching.lessons.student import Student
from tests.ui.user import SharedWindow

pytestmark = pytest.mark.slow

LESSON = """---
title: One task
servers: 5
seed: 1
start: |
  timeout S1
  until leader == S1 and messages == 0 within 1s
  {start}
---

# The task

```{{until}} Do the task.
{condition}
```
"""


@pytest.fixture
def student_with_task(shared_window: SharedWindow, tmp_path: Path):
    def begin(condition: str, start: str = "") -> Student:
        path = tmp_path / "task.md"
        path.write_text(LESSON.format(condition=condition, start=start), encoding="utf-8")
        student = Student(shared_window.open(Session.of_settings(Settings())), str(path))
        assert not student.is_done
        return student

    return begin


@pytest.mark.long
@pytest.mark.parametrize(
    ("condition", "keys"),
    [
        ("any_leader and leader.term > 1", "1 K"),
        ("split_votes >= 1", "1 K 2 T 3 T 4 T 5 T"),
        ("leaders == 2 and S1.last_log_index == 3", "1 Shift+X Shift+C Shift+C"),
    ],
)
def test_keys_and_playback_complete_a_task(student_with_task, condition: str, keys: str) -> None:
    student = student_with_task(condition)
    student.press(*keys.split())
    if not student.is_done:
        student.wait()
    assert student.is_done


def test_a_response_is_dropped_by_hand(student_with_task) -> None:
    start = "request x=1 to S1\n  until in_flight(ClientResponse) == 1 within 1s"
    student = student_with_task("in_flight(ClientResponse) == 0 and waiting == 1", start)
    flights = student.person.state.flights.values()
    (response,) = (flight for flight in flights if isinstance(flight.message, ClientResponse))
    student.person.window.controller.select(PickedMessage(response.id))
    student.press("D")
    assert student.is_done


@pytest.mark.long
def test_a_planned_partition_creates_two_leaders(student_with_task) -> None:
    student = student_with_task("leaders == 2")
    student.press("X")
    QTest.keyClicks(student.person.window.focusWidget(), "12")
    student.press("X")
    student.wait()
    assert student.is_done
