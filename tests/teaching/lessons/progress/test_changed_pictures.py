"""A change that only affects what is shown costs a student no move and no answer."""

from pathlib import Path

import pytest

from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.parsing.editions import edition_of
from raftviz.teaching.lessons.progress.carried_places import find_place
from raftviz.teaching.lessons.progress.resuming import place_of, resumed_run
from raftviz.teaching.lessons.running.runner import LessonRun
from tests.teaching.lessons.progress.student import Student

HEAD = "---\ntitle: A\nseed: 7\nstart: leader S1 in term 2\n---\n"
STEP = """# Crash SERVER
A text.
```{predict} Is SERVER down?
- [ ] Yes
- [x] No
within: 10 ms
```
```{until} Crash it.
crashed(SERVER)
```
"""
PARTS = HEAD, STEP.replace("SERVER", "S5"), STEP.replace("SERVER", "S4")
WATCH = "```{watch}\nhighlight: S1\n```\n"
SHOW = "```{watch}\nshow: disks\n```\n"
SLIDERS = '```{sliders} Try.\nstory pipelining\nslider pipeline 1..8 "Depth"\ngoal tickets <= 150ms\n```\n'
WATCHED = (
    "panels: clients", "speed: 1/50", "highlight: S1, S2 1", "select: S1", "pause: yes",
    "hide: conclusions", "hide: cards", "hide: votes", "show: disks",
)  # fmt: skip
DIRECTIVES = (
    *(f"```{{watch}}\n{line}\n```\n" for line in WATCHED),
    "~~~{Watch}\n  Show : disks\n~~~\n",
    "```{labels}\nS1: old leader\n```\n",
    "```{bugfix}\na = 1\n---\na = 2\n```\n",
    *(f"```{{{name}}}\nWords.\n```\n" for name in ("paragraph", "proof", "hint", "note")),
)
OPTIONS = "you: S2", "shuffle: no", "lesson: split-votes", "Stop_at : any_leader", " because: So."
CHANGES = (
    *(("```{until}", directive + "```{until}") for directive in DIRECTIVES),
    *(("within:", f"{option}\nwithin:") for option in OPTIONS),
    ("A text.", f"{WATCH}A [text](card:S1)."),
    ("down?", "[down](card:S1)?"),
)


def text_of(text: str) -> LessonText:
    return LessonText(Path("own.md"), text.encode())


def resumed(student: Student, text: str) -> LessonRun | None:
    student.store.set_place("own", edition_of(student.run.lesson.data), place_of(student.run))
    place = find_place(student.store, text_of(text))
    return place and resumed_run(text_of(text).parse(), place)


def half_done(text: str) -> Student:
    student = Student(text_of(text).parse())
    for answer, server in (1, 5), (0, 3):
        student.answer(answer)
        student.wait(30_000)
        student.crash(server)
        student.run.next()
    return student


def assert_work_stays(before: str, after: str) -> None:
    student = half_done(before)
    run = resumed(student, after)
    answers = [answer for step in run.steps.values() for answer in step.answers.values()]
    assert [(answer.value, answer.is_own) for answer in answers] == [(1, True), (0, True)]
    assert [at for at, host in run.session.moment.state.hosts.items() if not host.is_up] == [3, 5]
    lesson_progress = student.store.progress_in(run.lesson.ids)
    assert (lesson_progress.correct_answers, lesson_progress.answered_questions) == (1, 2)


@pytest.mark.long
@pytest.mark.parametrize("step", PARTS[1:], ids=["earlier step", "this step"])
@pytest.mark.parametrize(("old", "new"), CHANGES)
def test_adding_or_removing_what_is_shown_keeps_the_work(step, old, new):
    plain = "".join(PARTS)
    changed = plain.replace(step, step.replace(old, new))
    assert_work_stays(plain, changed)
    assert_work_stays(changed, plain)


def test_another_highlight_keeps_the_work():
    text = "".join(PARTS).replace("A text.\n", "A text.\n" + WATCH)
    assert_work_stays(text, text.replace("highlight: S1", "highlight: S2"))


@pytest.mark.parametrize("setting", ["hide: votes", "Show:\n  disks"])
def test_other_details_of_the_lesson_keep_the_work(setting):
    text = "".join(PARTS)
    assert_work_stays(text, text.replace("seed:", f"{setting}\nseed:"))


def test_another_label_and_position_of_a_slider_keep_the_work():
    text = "".join(PARTS) + SLIDERS
    assert_work_stays(text, text.replace('"Depth"', '"Requests"\nprepare 2'))


def test_another_wait_for_the_answer_begins_the_step_again():
    text = "".join(PARTS)
    assert resumed(half_done(text), text.replace("10 ms", "20 ms")) is None


def test_a_block_that_separates_a_question_from_its_action_begins_the_step_again():
    text = "".join(PARTS).replace("```{until}", "```{do}\nheal\n```\n```{until}")
    assert resumed(half_done(text), text.replace("```{do}", WATCH + "```{do}")) is None


@pytest.mark.parametrize("added", [WATCH, SHOW], ids=["other edition", "same edition"])
def test_a_measurement_stays_done_if_its_block_moves(added):
    start, tasks = HEAD + "# Measure\nA text.\n", "```{futures} Simulate.\n```\n" * 2
    student = Student(text_of(start + tasks).parse())
    student.run.observer.accept_measurements({2})
    assert [*resumed(student, start + added + tasks).current.done_task_ids] == ["measure task 2"]
