"""The sheet that shows the course."""

import pytest
from PySide6.QtCore import QEvent
from PySide6.QtWidgets import QApplication, QWidget

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.library.catalog import find_lesson, read_file
from raftviz.teaching.lessons.parsing.outline import BUG_HUNTS, CASES, shipped_summaries
from raftviz.teaching.lessons.progress.progress_tables import FINISHED
from raftviz.teaching.lessons.running.challenge import best_known
from raftviz.ui.home.course_sheet import CourseRow
from raftviz.ui.home.tiles import CourseProgress
from raftviz.ui.teaching.lessons.window.bars import LessonBar
from tests.teaching.lessons.sample_lessons import complete_steps, solve_exercises
from tests.ui.user import Person, SharedWindow

pytestmark = pytest.mark.slow


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_settings(Settings()))


def test_a_row_has_no_widget_for_its_mark_or_its_texts(person: Person) -> None:
    rows = [row for row in person.home("learn").values() if isinstance(row, CourseRow)]
    assert {len(row.findChildren(QWidget)) for row in rows} == {0}


def test_each_lesson_and_challenge_can_be_opened_from_the_start(person: Person) -> None:
    buttons = person.home("learn")
    for found in shipped_summaries():
        if found.part != BUG_HUNTS:
            assert (buttons.get(found.part) or buttons[found.name]).isEnabled()


def test_a_finished_lesson_keeps_its_score_away_from_its_tick(person: Person) -> None:
    store = person.window.lessons.progress.store
    first, second, *_ = read_file(find_lesson("partitions")).ids.questions
    store.answered("partitions", first, right=True)
    store.answered("partitions", second, right=False)
    store.step_done("partitions", FINISHED)
    row = person.home("learn")["partitions"]
    assert row.result == "finished"
    assert row.toolTip() == "Finished · 1 of 2 right on the first try"


def test_a_begun_lesson_shows_its_step(person: Person) -> None:
    complete_steps(person.window.lessons.progress.store, "partitions", 2)
    assert person.home("learn")["partitions"].result.startswith("step 3 of ")


@pytest.mark.long
@pytest.mark.parametrize(("more", "note"), [(0, ". No shorter solution is known."), (1, "")])
@pytest.mark.parametrize(
    ("name", "unit"), [("half-is-enough", "moves"), ("three-split-votes", "actions")]
)
def test_only_the_best_known_count_earns_a_star(
    person: Person, name: str, unit: str, more: int, note: str
) -> None:
    count = best_known(read_file(find_lesson(name))) + more
    person.window.lessons.progress.store.challenge_done(name, count, "")
    row = person.home("learn")[name]
    assert row.accessibleDescription() == f"Your best: {count} {unit}{note}"


@pytest.mark.long
def test_home_the_course_and_the_end_of_a_lesson_agree(person: Person) -> None:
    lessons = person.window.lessons
    lessons.progress.store.step_done("split-votes", FINISHED)
    lessons.open("a-leader-falls")
    lessons.steps.go(len(lessons.run.lesson.steps) - 1)
    on = person.window.panels["lessons"].view.buttons.on
    on.click()
    names = [
        on.accessibleName(),
        *(person.home(id_)["main"].accessibleName() for id_ in ("", "learn")),
    ]
    title = read_file(find_lesson("election-timeouts")).title
    assert names == [f"Next lesson: {title}", f"Start: 5 · {title}", f"Next: 5 · {title}"]


@pytest.mark.long
def test_the_way_back_from_a_challenge_leads_to_the_course(person: Person) -> None:
    person.home("learn")["repair"].click()
    person.window.findChild(LessonBar).course.click()
    assert (person.window.home.is_shown, person.window.home.page.sheet.id) == (True, "learn")


def test_with_everything_finished_there_is_no_next_step(person: Person) -> None:
    for found in shipped_summaries():
        person.window.lessons.progress.store.step_done(found.name, FINISHED)
    solve_exercises(person.window.lessons.progress.store)
    assert "main" not in person.home("learn")


def test_a_case_names_only_the_number_of_the_lesson_that_it_needs(person: Person) -> None:
    case = next(found for found in shipped_summaries() if found.part == CASES)
    assert person.home(CASES)[case.name].about.text() == "Builds on lesson 9"


def test_a_hunt_names_the_lesson_that_it_needs(person: Person) -> None:
    complete_steps(person.window.lessons.progress.store, "two-leaders")
    assert person.home(CASES)["two-leaders"].about.text().startswith("Builds on lesson 11 · ")


def test_only_a_begun_hunt_is_listed_below_the_cases(person: Person) -> None:
    complete_steps(person.window.lessons.progress.store, "two-leaders")
    hunts = {found.name for found in shipped_summaries() if found.part == BUG_HUNTS}
    assert hunts & person.home(CASES).keys() == {"two-leaders"}


def test_a_finished_hunt_counts_with_the_cases(person: Person) -> None:
    person.window.lessons.progress.store.step_done("two-leaders", FINISHED)
    cases = sum(found.part == CASES for found in shipped_summaries())
    assert person.home("learn")[CASES].about.text() == f"1 of {cases + 1} finished"


def test_practice_shows_its_puzzles_without_scrolling(person: Person) -> None:
    puzzles = [tile for id_, tile in person.home("practice").items() if id_.startswith("puzzle/")]
    QApplication.processEvents()
    assert {tile.visibleRegion().boundingRect() == tile.rect() for tile in puzzles} == {True}


def test_home_counts_the_solved_challenges(person: Person) -> None:
    person.window.lessons.progress.store.challenge_done("repair", 3, "")
    person.home()
    bar = person.window.home.page.sheet.findChild(CourseProgress)
    total = sum(found.is_challenge for found in shipped_summaries())
    assert bar.accessibleName().endswith(f" finished\n1 of {total} challenges solved")


@pytest.mark.long
def test_each_further_lesson_shows_its_sentence(person: Person) -> None:
    tiles = person.home("Think further")
    for name in (found.name for found in shipped_summaries() if found.part == "Think further"):
        assert tiles[name].about.text().splitlines()[0] == read_file(find_lesson(name)).about != ""


def test_a_second_visit_builds_no_new_sheet(person: Person) -> None:
    row = person.home("learn")["partitions"]
    person.home("")
    QApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
    assert person.home("learn")["partitions"] is row


def test_a_second_visit_shows_the_new_progress(person: Person) -> None:
    person.home("learn")
    complete_steps(person.window.lessons.progress.store, "partitions", 2)
    assert person.home("learn")["partitions"].result.startswith("step 3 of ")


def test_a_shortened_title_of_the_next_lesson_fits_into_its_button(person: Person) -> None:
    lessons = person.window.lessons
    lessons.open("a-leader-falls")
    lessons.steps.go(len(lessons.run.lesson.steps) - 1)
    buttons = person.window.panels["lessons"].view.buttons
    buttons.on.click()
    for extra in range(0, 24, 2):
        buttons.resize(buttons.back.sizeHint().width() + 160 + extra, buttons.height())
        buttons.layout().activate()
        assert buttons.on.text().endswith("…")
        assert buttons.on.sizeHint().width() <= buttons.on.width()
