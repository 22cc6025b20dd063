"""Links, progress and answers from earlier releases fit the lessons that come with raftviz today."""

import json
from functools import cache
from itertools import product
from pathlib import Path

import pytest

from raftviz.compat import ARCHIVE
from raftviz.compat.answers import archived_question
from raftviz.compat.archived_lessons import ARCHIVED, archived_text
from raftviz.teaching.homework.assignment import read_assignment
from raftviz.teaching.homework.packing import packed
from raftviz.teaching.lessons.library.catalog import find_lesson, names_of, read_file
from raftviz.teaching.lessons.model.evidence import ProgressChange
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.parsing.editions import edition_of
from raftviz.teaching.lessons.parsing.outline import lesson_summary
from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.lessons.progress.class_report import class_report
from raftviz.teaching.lessons.progress.course import Course, CourseItem
from raftviz.teaching.lessons.progress.place import LessonPlace
from raftviz.teaching.lessons.progress.progress_tables import FINISHED
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.practice.schedule import standings
from raftviz.teaching.slides.class_plan import read_plan
from tests.course import shipped_lessons
from tests.teaching.lessons.sample_lessons import make_version_4

pytestmark = pytest.mark.usefixtures("shipped")

TODAY = {
    lesson_file.name: lesson_file.lesson for lesson_file in shipped_lessons() if lesson_file.lesson
}

TEXTS = {name: archived_text("first", name) for name in [*TODAY][:18]}
"""The first edition of the lessons 1 to 18."""

STEPS = {name: lesson_summary(Path(name), text).ids.steps for name, text in TEXTS.items()}


@cache
def earlier(name: str) -> list[Lesson]:
    return [read_lesson(archived_text(edition, name), name) for edition in ARCHIVED]


def questions(lesson: Lesson) -> dict[str, Question]:
    return {question.id: question for step in lesson.steps for question in step.predictions}


def store_with(share: float, path: Path | None = None) -> ProgressStore:
    """Return the progress of a student who has done this share of each earlier lesson."""
    store = ProgressStore(path)
    for name, steps in STEPS.items():
        for step in steps[: int(share * len(steps))]:
            store.step_done(name, step)
    return store


def items(store: ProgressStore) -> list[CourseItem]:
    return [item for part in Course(store).chapters.values() for item in part if item.name in STEPS]


@pytest.mark.slow
def test_each_earlier_id_of_a_step_leads_to_a_step() -> None:
    """If a step is gone, add its id to the heading of another step."""
    version_2 = json.loads((ARCHIVE / "version-2.json").read_text(encoding="utf-8"))
    links = {f"{name}#{step}" for name, rows in version_2.items() for step, *_ in rows if step}
    for name, edition in product(TODAY, ARCHIVED):
        if text := archived_text(edition, name):
            ids = lesson_summary(Path(name), text).ids
            links |= {f"{name}#{step}" for step in (*ids.steps, *ids.former_steps)}
    assert links - names_of(shipped_lessons()) == set()


@pytest.mark.slow
@pytest.mark.parametrize("name", TEXTS)
def test_the_table_of_archived_questions_fits_the_archives(name: str) -> None:
    for edition, lesson in zip(ARCHIVED, earlier(name), strict=True):
        hash_ = edition_of(archived_text(edition, name).encode())
        for id_ in questions(lesson):
            archive, asked = archived_question(lesson.ids, id_, hash_)
            assert archive
            assert asked.text


@pytest.mark.slow
@pytest.mark.parametrize("has_mark", [True, False])
def test_finished_lessons_stay_finished(tmp_path: Path, *, has_mark: bool) -> None:
    path = tmp_path / "progress.sqlite"
    store = store_with(0 if has_mark else 1, path)
    for name in STEPS if has_mark else ():
        store.step_done(name, FINISHED)
    make_version_4(path)
    store = ProgressStore(path)
    assert all(item.is_finished for item in items(store))
    assert Course(store).next_step(str(find_lesson("why-agree"))).name not in STEPS
    assert all(rule.has_finished_lesson for rule in standings(store, 0).values())


def test_a_half_done_lesson_continues_at_the_step_that_the_student_has_left() -> None:
    store = store_with(0.5)
    for name, steps in STEPS.items():
        place = LessonPlace(
            steps[len(steps) // 2], 0, (), ProgressChange("observe", 0), 0, (), (), (), ()
        )
        store.set_place(name, "another edition", place)
    for item in items(store):
        assert item.done, item.name
        assert not item.is_finished, item.name
        steps = STEPS[item.name]
        assert item.step == item.ids.step_index(steps[len(steps) // 2]), item.name


@pytest.mark.slow
def test_a_plan_with_an_earlier_step_can_be_set_as_homework() -> None:
    for name, lesson in TODAY.items():
        for former, id_ in lesson.ids.former_steps.items():
            if former in STEPS[name] and lesson.steps[lesson.ids.steps.index(id_)].has_work:
                plan = f"---\ntitle: A\n---\n- 1 point: [B](lesson:{name}#{former})\n"
                text = packed(read_plan(plan.encode()), None, ()).text
                assert read_assignment(text.encode()).items[0].step == id_
                return


@pytest.mark.slow
@pytest.mark.parametrize("name", TEXTS)
def test_an_earlier_id_of_a_question_stands_for_the_same_answers(name: str) -> None:
    """Progress stores the first answer under this id. So give another question another id."""
    today = questions(TODAY[name])
    changed = {
        id_
        for lesson in earlier(name)
        for id_, old in questions(lesson).items()
        if id_ in today
        and (old.kind, len(old.options)) != (today[id_].kind, len(today[id_].options))
    }
    assert changed == set()


@pytest.mark.slow
def test_reports_and_exports_count_the_answers_to_removed_questions() -> None:
    store, lesson = ProgressStore(), read_file(find_lesson("why-agree"))
    removed = questions(earlier(lesson.name)[0]).keys() - lesson.ids.questions
    for id_ in removed:
        store.answered(lesson.name, id_, right=False, chosen="No")
    store.answered(lesson.name, next(iter(lesson.ids.questions)), right=True)
    reports = class_report([lesson], [store])
    assert {(report.answers, report.correct) for report in reports} == {(len(removed), 0), (1, 1)}
    assert store.as_csv([lesson.ids]).splitlines()[1:] == [f",why-agree,0,1,{len(removed) + 1},"]
