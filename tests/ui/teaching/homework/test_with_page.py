"""In the window, a student does an assignment that is also a web page."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot

from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.teaching.homework.packing import packed
from raftviz.teaching.lessons.model.evidence import is_task_id
from raftviz.teaching.slides.class_plan import read_plan
from raftviz.ui.teaching.homework.item_list import ItemList
from raftviz.ui.teaching.lessons.control.homework_step import first_tries
from tests.teaching.homework.graded_class import HEAD
from tests.teaching.homework.sample_assignments import as_page, with_lessons
from tests.teaching.lessons import point_lessons, sample_fixes
from tests.ui.answering import give_answer
from tests.ui.teaching.homework.assignment_steps import window_of
from tests.ui.teaching.homework.homework_window import open_item, points
from tests.ui.teaching.homework.page_student import buttons_of, press, run_of, watch
from tests.ui.user import Person

CRASHES = f"""{point_lessons.HEAD}
# First crash

```{{predict}} Do five servers run?
- [x] Yes
- [ ] No
```

```{{until}} Crash S2.
crashed(S2)
```

```{{predict}} Does S3 run?
- Yes `if not crashed(S3)`
- No `if crashed(S3)`
```

```{{solution}}
crash S2
```

# Second crash

```{{until}} Crash S5.
crashed(S5)
```

```{{predict}} Does S4 run?
- Yes `if not crashed(S4)`
- No `if crashed(S4)`
```

```{{solution}}
crash S5
```
"""


@pytest.mark.long
def test_only_steps_with_questions_can_cost_points(qtbot: QtBot, tmp_path: Path) -> None:
    homework = with_lessons(as_page(f"{HEAD}- 3 points: [Why?](lesson:why-agree)\n"))
    (tmp_path / "week.plan.md").write_bytes(homework.data)
    with window_of(qtbot, tmp_path, "") as person:
        open_item(person, 0)
        lessons = person.window.lessons
        steps = lessons.run.lesson.steps
        assert any(step.tasks and not step.predictions for step in steps)
        asking = {at for at, step in enumerate(steps) if step.predictions}
        assert lessons.active.stakes.steps_at_stake() == asking


@pytest.mark.slow
def test_play_pauses_before_the_next_task(qtbot: QtBot, tmp_path: Path) -> None:
    second = "crashed(S2)\n```\n\n```{do}\nrun 5ms\n```\n\n```{until} Crash S1.\ncrashed(S1)\n"
    text = CRASHES.replace("crashed(S2)\n", second).replace("crash S2", "crash S2\ncrash S1")
    (tmp_path / "own.md").write_text(text, encoding="utf-8")
    plan = read_plan(as_page(f"{HEAD}- 3 points: [Own](lesson:own)\n").encode())
    (tmp_path / "week.plan.md").write_bytes(packed(plan, tmp_path, []).text.encode())
    with window_of(qtbot, tmp_path, "") as person:
        open_item(person, 0)
        give_answer(person.window, "Yes")
        buttons_of(person).on.click()
        person.wait(10, frames=20)
        assert len(run_of(person).current.done_tasks) == 1
        assert not person.session.playback.playing


@pytest.mark.long
def test_a_fix_has_no_points_so_show_me_finishes_it(qtbot: QtBot, tmp_path: Path) -> None:
    (tmp_path / "own.md").write_text(sample_fixes.HEAD + sample_fixes.BODY, encoding="utf-8")
    plan = read_plan(as_page(f"{HEAD}- 3 points: [Own](lesson:own)\n").encode())
    (tmp_path / "week.plan.md").write_bytes(packed(plan, tmp_path, []).text.encode())
    with window_of(qtbot, tmp_path, "") as person:
        open_item(person, 0)
        steps = person.window.lessons.steps
        assert sample_fixes.FIX_STEP not in person.window.lessons.active.stakes.steps_at_stake()
        steps.begin_at(sample_fixes.FIX_STEP)
        press(person, buttons_of(person).show_me)
        assert buttons_of(person).on.isEnabled()


@pytest.fixture
def person(qtbot: QtBot, tmp_path: Path) -> Iterator[Person]:
    """A student who has opened the lesson ``CRASHES``."""
    (tmp_path / "own.md").write_text(CRASHES, encoding="utf-8")
    plan = read_plan(as_page(f"{HEAD}- 3 points: [Own](lesson:own)\n").encode())
    (tmp_path / "week.plan.md").write_bytes(packed(plan, tmp_path, []).text.encode())
    with window_of(qtbot, tmp_path, "") as person:
        open_item(person, 0)
        yield person


def act(person: Person, *actions: str) -> None:
    for action in actions:
        person.session.dispatch(act_from_text(action, 5))
        person.window.controller.refresh()


def finish(person: Person) -> list[float]:
    """Click the main button and answer “Yes” until the list appears. Return the points of the replay."""
    while not any(dialog.isVisible() for dialog in person.window.findChildren(ItemList)):
        if person.window.lessons.steps.needs_return:
            person.window.lessons.steps.return_to_question()
        elif run_of(person).current.question:
            give_answer(person.window, "Yes")
        else:
            press(person, buttons_of(person).on)
        QApplication.processEvents()
    return points(person)


@pytest.mark.slow
class TestTasksCostNothing:
    @pytest.mark.long
    def test_played(self, person: Person) -> None:
        assert finish(person) == [3]

    @pytest.mark.long
    def test_shown(self, person: Person) -> None:
        give_answer(person.window, "Yes")
        person.window.lessons.steps.show_me()
        watch(person)
        assert run_of(person).current.question.question == "Does S3 run?"
        assert finish(person) == [3]

    @pytest.mark.long
    def test_skipped(self, person: Person) -> None:
        give_answer(person.window, "Yes")
        person.window.lessons.steps.go(1)
        assert (run_of(person).number, person.is_asked()) == (0, False)
        assert finish(person) == [3]

    @pytest.mark.long
    @pytest.mark.parametrize(
        "actions", [["crash S3"], ["crash S3", "crash S2"], ["crash S4", "crash S2"]], ids=str
    )
    def test_spoiled_or_done_in_another_way(self, person: Person, actions: list[str]) -> None:
        give_answer(person.window, "Yes")
        act(person, *actions)
        assert finish(person) == [3]


@pytest.mark.long
def test_a_played_task_keeps_the_wrong_answer_before_it(person: Person) -> None:
    give_answer(person.window, "No")
    press(person, buttons_of(person).on)
    assert [answer.is_right for answer in run_of(person).current.answers.values()] == [False]
    assert finish(person) == [2]


@pytest.mark.long
def test_a_played_task_earns_nothing_in_other_homework(person: Person) -> None:
    finish(person)
    tries = first_tries(person.window.lessons.progress.store, run_of(person).lesson)
    assert [first.is_right for id_, first in tries.items() if is_task_id(id_)] == [False, False]


@pytest.mark.slow
def test_an_answered_question_is_not_asked_again(person: Person) -> None:
    give_answer(person.window, "No")
    person.window.lessons.start_again()
    QApplication.processEvents()
    assert [answer.is_right for answer in run_of(person).current.answers.values()] == [False]
