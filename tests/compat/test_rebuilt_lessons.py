"""Work from edition 15 survives the lessons that have been rebuilt since.

``test_stored_progress.py`` describes the students, and checks their finished lessons and first answers.
``test_stored_homework.py`` checks the points.
"""

import shutil
from functools import cache
from pathlib import Path

import pytest

from raftviz.compat.archived_lessons import archived_ids, archived_text, editions_since
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.homework.assignment import read_assignment
from raftviz.teaching.lessons.library.catalog import find_lesson
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.parsing.editions import edition_of
from raftviz.teaching.lessons.parsing.outline import lesson_summary, shipped_summaries
from raftviz.teaching.lessons.progress.carried_places import left_step
from raftviz.teaching.lessons.progress.course import Course
from raftviz.teaching.lessons.progress.resuming import place_of
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.slides.class_plan import Slide, read_plan
from raftviz.teaching.slides.embedded_files import linked_sources
from raftviz.ui.teaching.lessons.control.controller import LESSON_IS_REBUILT
from tests.compat import stored_meaning
from tests.compat.stored_editions import REBUILT_LESSONS, case, stored, unpacked
from tests.teaching.lessons.sample_lessons import shipped_ids
from tests.ui.user import SharedWindow

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

CHANGED = (*REBUILT_LESSONS, "split-votes", "batching-and-pipelining")


def places_in(*lessons: str) -> list[tuple[str, str]]:
    places = stored(15, "places")
    return [(student, name) for student in places for name in places[student] if name in lessons]


with_places = pytest.mark.parametrize(("student", "lesson"), places_in(*REBUILT_LESSONS))


@cache
def former_steps(lesson: str) -> tuple[str, ...]:
    return lesson_summary(Path(lesson), archived_text("fifteenth", lesson)).ids.steps


def first_step_not_done(student: str, lesson: str) -> int:
    done = stored(15, "progress")[student]["steps"][lesson]
    return next(at for at, step in enumerate(shipped_ids(lesson).steps) if step not in done)


@pytest.fixture
def store(student: str, tmp_path: Path, tmp_path_factory: pytest.TempPathFactory) -> ProgressStore:
    path = shutil.copy(unpacked(15, "work", tmp_path_factory) / "progress.sqlite", tmp_path)
    return ProgressStore(Path(path), student)


@pytest.fixture(scope="module")
def window(qapp):
    shared = SharedWindow()
    yield shared.open(Session.of_settings(Settings())).window
    shared.close()


@pytest.fixture
def lessons(window, store, monkeypatch):
    monkeypatch.setattr(window.students, "is_chosen", True)
    window.lessons.progress.store = store
    yield window.lessons
    window.lessons.close()


@pytest.mark.parametrize(("student", "lesson"), places_in(*CHANGED))
def test_the_ids_of_replaced_steps_do_not_finish_a_half_done_lesson(store, lesson):
    ids = shipped_ids(lesson)
    assert store.progress_in(ids).steps < {*ids.steps}


@with_places
def test_the_home_page_offers_the_first_step_that_is_not_done(store, student, lesson):
    (item,) = (item for item in Course(store).lessons if item.name == lesson)
    assert item.step == first_step_not_done(student, lesson)


@pytest.mark.parametrize(
    ("student", "lesson"),
    [
        pytest.param(student, lesson, marks=() if student == "Max" else pytest.mark.long)
        for student, lesson in places_in(*REBUILT_LESSONS)
    ],
)
def test_a_student_is_told_and_continues_there_with_the_same_credit(
    lessons, store, student, lesson
):
    ids = shipped_ids(lesson)
    before = store.progress_in(ids)
    assert lessons.resume(lesson)
    opened = lessons.run.number, lessons.active.notice
    assert opened == (first_step_not_done(student, lesson), LESSON_IS_REBUILT)
    assert store.progress_in(ids) == before


@pytest.mark.parametrize(("student", "lesson"), [("Oda", "replicating-a-command")])
def test_a_student_is_told_only_once(lessons, lesson):
    lessons.resume(lesson)
    opened = lessons.run.number
    lessons.close()
    lessons.resume(lesson)
    assert (lessons.run.number, lessons.active.notice) == (opened, "")


@pytest.mark.parametrize("student", ["Dan"])
@pytest.mark.parametrize("lesson", ["a-leader-falls", "repairing-a-follower"])
def test_a_lesson_with_a_new_second_part_stays_finished_when_it_is_repeated(lessons, store, lesson):
    lessons.resume(lesson)
    ids = shipped_ids(lesson)
    assert (lessons.active.notice, store.progress_in(ids).steps) == ("", {*ids.steps})


@pytest.mark.parametrize("edition", editions_since(1))
def test_no_other_lesson_counts_as_rebuilt(edition):
    expected = {*REBUILT_LESSONS}
    if edition in editions_since(1, 8):
        expected.add("why-raft-is-safe")  # It wasn't the story of a theft yet.
    if edition == "first":  # These have kept at most two of their questions.
        expected |= {
            *("terms-and-heartbeats", "split-votes", "election-timeouts"),
            *("partitions", "reads-with-read-index"),
        }
    rebuilt = {
        today.name
        for today in shipped_summaries()
        for former in archived_ids(edition)
        if former.name == today.name and today.ids.is_rebuilt_from(former.steps)
    }
    assert rebuilt == expected


def test_a_student_keeps_their_step_if_the_finished_ones_have_only_got_new_ids():
    name, store = "why-raft-is-safe", ProgressStore()
    former = LessonText(Path(f"{name}.md"), archived_text("ninth", name).encode())
    run = LessonRun(former.parse())
    for step in run.lesson.steps[:5]:
        run.solve(step)
        store.step_done(name, step.id)
        run.next()
    store.set_place(name, edition_of(former.data), place_of(run))
    left = left_step(store, LessonText.read(find_lesson(name)))
    (item,) = (item for item in Course(store).lessons if item.name == name)
    assert (left.is_rebuilt, left.number, left.following, item.step) == (False, 5, None, 5)


def test_assigned_homework_keeps_its_own_copies(tmp_path_factory):
    data = (unpacked(15, "homework", tmp_path_factory) / "week.plan.md").read_bytes()
    steps = [item.lesson_for("").ids.steps for item in read_assignment(data).items]
    assert steps == [*map(former_steps, REBUILT_LESSONS[:6])]


def slide_without_copy(folder: Path, lesson: str) -> Slide:
    """Return a slide of ``my-course``, which has ``{stops} installed``, after its copy was deleted."""
    text = (folder / "my-course.plan.md").read_text(encoding="utf-8")
    plan = read_plan(text.partition("<!-- copies of lessons -->")[0].encode())
    return next(slide for slide in plan.slides if slide.lesson_name == lesson)


@pytest.mark.parametrize(("edition", "lesson"), [case(15, name) for name in REBUILT_LESSONS])
def test_a_slide_with_installed_stops_and_no_copy_keeps_them(edition, lesson, tmp_path_factory):
    folder = unpacked(edition, "plans", tmp_path_factory)
    slide = slide_without_copy(folder, lesson)
    expected = stored(edition, "slides")["my-course"][slide.title]
    assert stored_meaning.slide_stops(slide, folder) == expected


def linked_text(link: str, stops: str = "") -> LessonText:
    (slide,) = read_plan(
        f"---\ntitle: A\n---\n- 1 min: [B](lesson:{link})\n{stops}".encode()
    ).slides
    return LessonText.read(linked_sources(slide, ())[0])


@pytest.mark.parametrize("lesson", CHANGED)
class TestLinksWithoutCopies:
    @pytest.mark.parametrize("stops", ["", "  ```{stops} installed\n  STEP start: Mine.\n  ```\n"])
    def test_a_link_to_a_step_shows_that_very_step(self, lesson, stops):
        for step in former_steps(lesson):
            text = linked_text(f"{lesson}#{step}", stops.replace("STEP", step))
            assert step in text.parse().ids.steps

    def test_a_link_to_a_whole_lesson_shows_todays(self, lesson):
        assert edition_of(linked_text(lesson).data) == edition_of(find_lesson(lesson).read_bytes())
