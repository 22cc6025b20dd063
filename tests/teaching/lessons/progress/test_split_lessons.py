"""Progress, links and class plans that name a lesson still work after the lesson was split in two."""

import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from raftviz.teaching.lessons.library.catalog import all_lessons, find_lesson, names_of, read_file
from raftviz.teaching.lessons.model.ids import LessonIds
from raftviz.teaching.lessons.progress.student_progress import LessonProgress, ProgressStore
from raftviz.teaching.slides.class_plan import Slide
from raftviz.teaching.slides.preparation import preparing

pytestmark = pytest.mark.usefixtures("first_edition_course")

LESSONS = {
    "reads": ("reads-with-read-index", "reads-with-leases"),
    "could-these-logs-exist": ("which-logs-can-exist", "build-the-logs"),
    **{
        name: (name,)
        for name in ("why-agree", "replicating-a-command", "what-is-committed", "unwritten-entries")
    },
}
"""The names in the stored progress, and the lessons that have their steps."""

SPLIT = [name for name, parts in LESSONS.items() if len(parts) > 1]


def ids(name: str) -> LessonIds:
    return read_file(find_lesson(name)).ids


@pytest.fixture
def file(tmp_path: Path) -> Path:
    """Ada has finished the lessons, Ben their first nine steps, and Cy the first three."""
    path = tmp_path / "progress.sqlite"
    with closing(sqlite3.connect(path)) as base:
        base.executescript(
            Path(__file__).with_name("progress-before-splits.sql").read_text("utf-8")
        )
    return path


def stored(file: Path, table: str, name: str, student: str, column: str = "id") -> list:
    query = f"SELECT {column} FROM {table} WHERE lesson = ? AND student = ? AND id NOT LIKE '% %'"
    with closing(sqlite3.connect(file)) as base:
        return [value for (value,) in base.execute(query, (name, student))]


@pytest.mark.slow
@pytest.mark.parametrize("name", LESSONS)
def test_a_finished_lesson_stays_finished(file: Path, name: str) -> None:
    for part in map(ids, LESSONS[name]):
        assert ProgressStore(file, "Ada").progress_in(part).steps == {*part.steps}


@pytest.mark.slow
@pytest.mark.parametrize("student", ["Ben", "Cy"])
@pytest.mark.parametrize("name", LESSONS)
def test_each_finished_step_counts_once(file: Path, name: str, student: str) -> None:
    store = ProgressStore(file, student)
    done = [step for part in LESSONS[name] for step in store.progress_in(ids(part)).steps]
    assert sorted(done) == sorted(stored(file, "step", name, student))


@pytest.mark.parametrize("name", LESSONS)
def test_each_answer_counts_once(file: Path, name: str) -> None:
    parts = [ProgressStore(file, "Ada").progress_in(ids(part)) for part in LESSONS[name]]
    answers = stored(file, "answer", name, "Ada", "right")
    assert sum(part.answered_questions for part in parts) == len(answers) > 0
    assert sum(part.correct_answers for part in parts) == sum(answers)


@pytest.mark.parametrize("name", SPLIT)
def test_finishing_one_part_does_not_finish_the_other(name: str) -> None:
    store, (first, second) = ProgressStore(), map(ids, LESSONS[name])
    for step in first.steps:
        store.step_done(first.name, step)
    store.settle(first)
    assert store.progress_in(second) == LessonProgress()


@pytest.mark.slow
@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.parametrize("name", SPLIT)
def test_resetting_one_part_keeps_the_other(file: Path, name: str, order: int) -> None:
    store, (reset, kept) = ProgressStore(file, "Ada"), map(ids, LESSONS[name][::order])
    before = store.progress_in(kept)
    store.forget(reset)
    assert (store.progress_in(reset), store.progress_in(kept)) == (LessonProgress(), before)


@pytest.mark.slow
@pytest.mark.parametrize("name", SPLIT)
def test_a_link_to_each_former_step_finds_the_part_with_this_step(file: Path, name: str) -> None:
    links = names_of(all_lessons())
    for step in stored(file, "step", name, "Ada"):
        assert f"{name}#{step}" in links
        assert step in read_file(find_lesson(name, step=step)).ids.steps


@pytest.mark.slow
@pytest.mark.parametrize("name", ["reads", "lessons/14-reads.md"])
def test_the_former_name_alone_finds_the_first_part(name: str) -> None:
    assert ids(name).name == LESSONS["reads"][0]


@pytest.mark.parametrize("link", ["reads#leases", "could-these-logs-exist#build-set-3"])
def test_a_slide_shows_a_step_of_the_second_part(link: str) -> None:
    work = preparing(Slide(5, "A step", lesson=link), None, ())
    with pytest.raises(StopIteration) as end:  # noqa: PT012 - the result ends the generator
        while True:
            next(work)
    assert end.value.value.run.current.step.id == link.partition("#")[2]
