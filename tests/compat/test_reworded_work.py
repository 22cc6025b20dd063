"""The stored work of edition 14 counts the same after every text of its lessons and assignments is reworded."""

import re
import shutil
from pathlib import Path

import pytest

from raftviz.resources import DATA_VARIABLE, lesson_path
from raftviz.system.generators import result_of
from raftviz.teaching.homework.assignment import Assignment, read_assignment
from raftviz.teaching.homework.hand_in import submission_of
from raftviz.teaching.homework.page_form import hand_in_data
from raftviz.teaching.homework.submission import read_submission
from raftviz.teaching.homework.work_matching import carry_over
from raftviz.teaching.lessons.library.catalog import find_lesson
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.parsing.editions import edition_of
from raftviz.teaching.lessons.parsing.outline import shipped_files
from raftviz.teaching.lessons.progress.class_report import class_report, report_text
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.slides.preparation import lesson_slide, preparing
from tests.compat import stored_meaning
from tests.compat.reworded_texts import NEW, reworded, reworded_plan
from tests.compat.stored_editions import REBUILT_LESSONS, stored, unpacked
from tests.teaching.homework.page_items import page_items

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

EDITION = 14
SAMPLE_LESSON, SAMPLE_PLAN = "partitions", "three-steps"
PLACES = stored(EDITION, "places")

CHANGED_STEPS = {
    "why-agree": {"which-side-may-sell"},
    "split-votes": {
        "if-all-had-the-same-patience",
        "two-at-the-same-instant",
        "you-are-chance",
        "random-timers-race",
    },
    "batching-and-pipelining": {
        "batching-several-commands-in-one-request",
        "many-clients",
        "measured-throughput",
    },
    "partitions": {
        "news-of-a-commit",
        "the-cut-heals",
        "acknowledged-before-the-split",
        "the-next-commit",
    },
    "clients": {
        "the-same-story-with-sessions",
        "repeat-a-request-yourself",
        "summary",
        "it-really-happened-jetcd",
    },
}
"""The edition's steps that have been rebuilt or moved, so a place in them has no moves to keep."""


def sampled(values, sample):
    """Return the values as parameters, of which only ``sample`` isn't a long test."""
    return [
        value if value == sample else pytest.param(value, marks=pytest.mark.long)
        for value in values
    ]


with_lessons = pytest.mark.parametrize("lesson", sampled(PLACES["Jan"], SAMPLE_LESSON))


@pytest.fixture
def reword_course(tmp_path, monkeypatch):
    def reword(*, with_was: bool = True) -> None:
        shutil.copytree(lesson_path(), tmp_path / "lessons")
        for path in shipped_files():
            text = reworded(path.read_text(encoding="utf-8"), with_was=with_was)
            (tmp_path / "lessons" / path.parent.name / path.name).write_text(text, encoding="utf-8")
        monkeypatch.setenv(DATA_VARIABLE, str(tmp_path))

    return reword


@pytest.fixture
def progress(tmp_path, tmp_path_factory) -> Path:
    return Path(
        shutil.copy(unpacked(EDITION, "work", tmp_path_factory) / "progress.sqlite", tmp_path)
    )


@pytest.fixture
def homework(tmp_path_factory) -> Path:
    return unpacked(EDITION, "homework", tmp_path_factory)


def installed(lesson: str) -> LessonText:
    return LessonText.read(find_lesson(lesson))


def places(progress: Path, lesson: str) -> dict:
    return {
        student: stored_meaning.resumed_work(ProgressStore(progress, student), installed(lesson))
        for student in PLACES
        if lesson in PLACES[student]
        and PLACES[student][lesson]["step"] not in CHANGED_STEPS.get(lesson, ())
    }


def report(progress: Path, lesson: str) -> str:
    return report_text(class_report([installed(lesson).parse()], [ProgressStore(progress)])[:1])


def assignment(homework: Path, plan: str, *, with_was: bool = True) -> Assignment:
    text = (homework / f"{plan}.plan.md").read_text(encoding="utf-8")
    changed = reworded_plan(text, with_was=with_was)
    assert changed != text
    return read_assignment(changed.encode())


def points(homework: Path, plan: str, *, with_was: bool = True) -> dict:
    changed = assignment(homework, plan, with_was=with_was)
    return {
        name: stored_meaning.points(
            changed,
            read_submission((homework / "handed-in" / f"{name}.raftviz-homework").read_bytes()),
        )
        for name in stored(EDITION, "points")[plan]
    }


def browser_keys(changed: Assignment):
    return stored_meaning.browser_keys(hand_in_data(changed, page_items(changed)))


def test_each_lesson_keeps_its_edition():
    texts = {path.name: path.read_text(encoding="utf-8") for path in shipped_files()}
    before = {name: edition_of(text.encode()) for name, text in texts.items()}
    assert {name: edition_of(reworded(text).encode()) for name, text in texts.items()} == before


@pytest.mark.long
def test_each_question_keeps_its_id_and_the_order_of_its_answers(reword_course):
    def questions():
        lessons = (LessonText.read(path).parse() for path in sorted(shipped_files()))
        steps = (step for lesson in lessons for step in lesson.steps)
        return [(asked.id, asked.order("Ada")) for step in steps for asked in step.predictions]

    before = questions()
    reword_course()
    assert questions() == before


@pytest.mark.parametrize(
    "lesson",
    sampled((name for name in PLACES["Jan"] if name not in REBUILT_LESSONS), SAMPLE_LESSON),
)
def test_each_place_keeps_its_moves_and_answers(progress, reword_course, lesson):
    before = places(progress, lesson)
    reword_course()
    assert all(before.values())
    assert places(progress, lesson) == before


def test_a_place_in_an_earlier_edition_is_carried_over(tmp_path, tmp_path_factory, reword_course):
    progress = shutil.copy(unpacked(13, "work", tmp_path_factory) / "progress.sqlite", tmp_path)
    store = ProgressStore(Path(progress), "Uma")
    before = stored_meaning.resumed_work(store, installed("clients"))
    reword_course()
    assert before["answers"]
    assert stored_meaning.resumed_work(store, installed("clients")) == before


def test_without_was_places_are_lost(progress, reword_course):
    reword_course(with_was=False)
    assert None in places(progress, SAMPLE_LESSON).values()


@with_lessons
def test_the_class_report_has_the_same_rows(progress, reword_course, lesson):
    before = report(progress, lesson)
    reword_course()
    after = report(progress, lesson).replace(f"{NEW} ", "")
    # The row of a reworded decision ends with the author's question, without the sentence that the run adds.
    assert after == re.sub(r"\? If you (?:stay|don't),[^”]*", "?", before)


def test_the_class_report_has_todays_words(progress, reword_course):
    reword_course()
    text = "".join(report(progress, lesson) for lesson in PLACES["Jan"])
    assert f"answered “{NEW}" in text
    assert f"question “{NEW}" in text


@pytest.mark.parametrize("plan", sampled(stored(EDITION, "points"), SAMPLE_PLAN))
def test_handed_in_files_keep_their_points(homework, plan):
    assert points(homework, plan) == stored(EDITION, "points")[plan]


def test_without_was_points_are_lost(homework):
    assert points(homework, SAMPLE_PLAN, with_was=False) != stored(EDITION, "points")[SAMPLE_PLAN]


@pytest.mark.long
@pytest.mark.parametrize(("plan", "student"), [("week", "Ben"), ("steps", "Dora")])
def test_work_that_is_handed_in_later_keeps_its_points(homework, tmp_path, plan, student):
    changed = assignment(homework, plan)
    store = ProgressStore(Path(shutil.copy(homework / "progress.sqlite", tmp_path)), student)
    carry_over(store, changed)
    handed_in = submission_of(store, changed, student, store.student_id())
    files = stored(EDITION, "points")[plan]
    (expected,) = (points for name, points in files.items() if name.startswith(f"{student}-"))
    assert stored_meaning.points(changed, handed_in) == expected


def test_a_page_of_steps_keeps_its_keys(homework):
    before = read_assignment((homework / f"{SAMPLE_PLAN}.plan.md").read_bytes())
    assert browser_keys(assignment(homework, SAMPLE_PLAN)) == browser_keys(before)


@pytest.mark.long
def test_a_page_of_lessons_keeps_its_keys(homework):
    assert [*browser_keys(assignment(homework, "week"))] == stored(EDITION, "browser-keys")["week"]


def test_without_was_a_page_has_other_keys(homework):
    lost = assignment(homework, SAMPLE_PLAN, with_was=False)
    assert browser_keys(lost) != browser_keys(assignment(homework, SAMPLE_PLAN))


@pytest.mark.parametrize("lesson", ["partitions", "why-raft-is-safe", "two-leaders"])
def test_reworded_bookmarks_keep_the_names_of_a_plans_stops(reword_course, lesson):
    def names() -> list[str]:
        slide = lesson_slide(installed(lesson).parse())
        prepared = result_of(preparing(slide, None, []))
        while prepared.find_more_stops():
            pass
        return [stop.name for stop in prepared.all_stops]

    before = names()
    reword_course()
    assert f'bookmark "{NEW}' in installed(lesson).parse().data.decode()
    assert names() == before
