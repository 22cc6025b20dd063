"""Students get one file: a page that contains the assignment, and that the window opens."""

import re
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path

import pytest
from PySide6.QtWidgets import QDialog, QLabel, QPushButton

import raftviz as api
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.files import page_file
from raftviz.files.document_kind import DocumentKind, kind_of_file
from raftviz.teaching.homework import quiz_pool
from raftviz.teaching.homework.assignment import Assignment, read_assignment
from raftviz.teaching.homework.changed_points import changes_path
from raftviz.teaching.homework.grading import grade_files
from raftviz.teaching.homework.hand_in import submission_of
from raftviz.teaching.lessons.model.evidence import Evidence
from raftviz.teaching.slides import class_plan
from raftviz.teaching.slides.class_plan import read_plan_bytes
from raftviz.ui.teaching.export.homework_page import HomeworkPageExport
from raftviz.ui.teaching.homework import grading_job
from raftviz.ui.teaching.homework.grades_dialog import GradesDialog
from raftviz.ui.teaching.homework.grading_dialog import GradingDialog
from raftviz.ui.teaching.homework.item_list import ItemList
from raftviz.ui.teaching.slides.assignment_dialog import AssignmentDialog
from tests.cli.command_line import raftviz
from tests.teaching.homework.graded_class import HEAD, assignment, grade, hand_in, submission
from tests.teaching.homework.sample_assignments import as_page
from tests.ui.teaching.export.homework_pages import write_homework
from tests.ui.teaching.homework.homework_window import answer, postpone_name, shown
from tests.ui.user import Person, open_window

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("qapp")]

QUESTION = """- 2 points: **Majorität** Last year, half of them chose five.

  ```{predict} How many of five servers are a majority?
  - [x] Three
  - [ ] Five `because: A leader does not wait for all servers.`
  because: Any two majorities share a server.
  ```
"""
PLAN = f"{HEAD}- 5 min: Tell them about the exam.\n{QUESTION}"
LESSON = f"{HEAD}- 6 points: [Crash](lesson:a-leader-falls)\n"


def write_page(folder: Path, text: str = PLAN) -> Path:
    for _ in HomeworkPageExport(assignment(text), folder / "week.html").working():
        pass
    return folder / "week.html"


@pytest.fixture(params=[PLAN, as_page(PLAN)], ids=["window", "browser"])
def text(request: pytest.FixtureRequest) -> str:
    return request.param


@pytest.fixture
def person(qtbot) -> Iterator[Person]:
    with open_window(qtbot, Session.of_settings(Settings())) as person:
        yield person
        for dialog in person.window.findChildren(QDialog):
            dialog.reject()


def with_content(page: Path, content: str) -> Path:
    html = re.sub('(?<="raftviz-assignment">)[^<]*', content, page.read_text("ascii"))
    page.write_text(html, "ascii")
    return page


@pytest.mark.long
def test_work_from_the_page_is_graded_with_the_teachers_file(person, tmp_path, text) -> None:
    person.drop(write_page(tmp_path, text))
    postpone_name(person)
    answer(person, 0, "Three")
    store, opened = person.window.lessons.progress.store, person.window.homework.assignment
    book = grade(hand_in(tmp_path, submission_of(store, opened, "Ada", "7")), text=text)
    assert ([row.points for row in book.rows], book.problems) == ([(2,)], ())


def test_the_page_opens_again_from_the_recent_files(person, tmp_path) -> None:
    person.drop(write_page(tmp_path))
    postpone_name(person)
    shown(person, ItemList).reject()
    person.window.homework.close()
    person.window.opener.open_path(person.window.preferences.recent[0])
    postpone_name(person)
    assert person.window.homework.assignment.id == assignment(PLAN).id


def test_a_recent_page_opens_as_homework_also_on_the_teachers_sheet(person, tmp_path) -> None:
    person.window.preferences.add_recent(str(write_page(tmp_path)))
    person.home("teach")["recent"].click()
    postpone_name(person)
    assert person.window.homework.assignment == assignment(PLAN)


SAVED: dict[str, Callable[[str], bytes]] = {
    "unchanged": str.encode,
    "UTF-16": lambda html: html.encode("utf-16"),
    "Windows": lambda html: html.replace("\n", "\r\n").encode("utf-8-sig"),
    "wrapped": lambda html: re.sub(r"[\w+/]{70}", "\\g<0>\n", html).encode(),
    "with its source": lambda html: f"<!-- saved from url=(0014)about:internet -->{html}".encode(),
    "other quotes": lambda html: html.replace('"', "'").encode(),
}


@pytest.mark.parametrize("form", SAVED)
def test_a_saved_page_is_recognized_by_its_content(tmp_path, text, form: str) -> None:
    page, other = write_page(tmp_path, text), tmp_path / "download.txt"
    other.write_bytes(SAVED[form](page.read_text("ascii")))
    assert kind_of_file(other) is DocumentKind.CLASS_PLAN
    assert read_assignment(read_plan_bytes(other)) == assignment(text)


def test_the_page_omits_notes_and_slides_without_points(tmp_path) -> None:
    assert not re.search(b"Last year|the exam", read_plan_bytes(write_page(tmp_path)))


def phrases_of(homework: Assignment) -> set[str]:
    """Return all groups of five words in the file and its tests, including the teacher's notes."""
    tests = (item.text_for("7", 0).data for item in homework.items if item.pool)
    words = b" ".join((homework.data, *tests)).decode().split()
    return {" ".join(words[at : at + 5]) for at in range(len(words) - 4)}


@pytest.mark.long
def test_no_sentence_of_a_lesson_a_question_or_a_test_is_plain_text(tmp_path, monkeypatch) -> None:
    monkeypatch.setattr(quiz_pool, "POOL_SIZE", 1)
    items = "- 3 points: [A](lesson:a-leader-falls)\n- 2 points: [B](test:questions?questions=2)\n"
    phrases = phrases_of(write_homework(tmp_path / "week.html", items + QUESTION))
    words = (tmp_path / "week.html").read_text("ascii").split()
    assert "Any two majorities share a" in phrases
    assert not phrases & {" ".join(words[at : at + 5]) for at in range(len(words))}


def test_a_page_for_the_window_has_no_plain_key_either(tmp_path) -> None:
    assert not re.search("Three|majorit|does not wait", write_page(tmp_path).read_text("ascii"))


def test_set_homework_does_not_show_the_answers_in_a_page(person, tmp_path) -> None:
    person.window.context.open_dialog(editor := AssignmentDialog(person.window.context))
    editor.load(write_page(tmp_path))
    assert (editor.slides, "is the students' page" in editor.fault.text()) == ([], True)


def test_a_page_does_not_open_as_slides(person, tmp_path) -> None:
    person.window.class_plans.open(str(write_page(tmp_path)))
    assert person.window.class_plans.plan is None


def test_grading_suggests_the_teachers_file_and_not_the_page(person, tmp_path) -> None:
    (plan := tmp_path / "week.plan.md").write_text(PLAN, "utf-8")
    for path in (plan, write_page(tmp_path)):
        person.window.preferences.add_recent(str(path))
    person.window.homework.grade()
    assert shown(person, GradingDialog).job.path == plan


@pytest.mark.parametrize(
    ("content", "cause"),
    [
        (page_file.packed({"version": 1, "text": PLAN})[:40], "damaged or incomplete"),
        (page_file.packed([1]), "damaged or incomplete"),
        (page_file.packed({"version": 3}), "newer version"),
        (page_file.packed({"text": f"{HEAD}- 1 point: [A](exercise:later)"}), "no exercise"),
    ],
    ids=["cut", "other data", "newer", "wrong item"],
)
def test_a_bad_page_names_the_cause_and_offers_no_slides(person, tmp_path, content, cause) -> None:
    person.drop(with_content(write_page(tmp_path), content))
    assert cause in person.question().details
    assert person.question().findChild(QPushButton, "edit") is None


def test_unpacking_stops_at_a_limit(tmp_path, monkeypatch) -> None:
    monkeypatch.setattr(class_plan, "MAX_SIZE", 10_000)
    page = with_content(write_page(tmp_path), page_file.packed({"text": " " * 100_000}))
    with pytest.raises(OSError, match="damaged"):
        read_plan_bytes(page)


def test_the_commands_take_the_page_as_the_assignment(tmp_path) -> None:
    page, file = write_page(tmp_path, LESSON), hand_in(tmp_path, submission())
    assert raftviz("lessons", "grades", str(page), str(file)).exit_code == 0
    assert raftviz("lessons", "check", str(write_page(tmp_path))).exit_code == 0
    assert raftviz("lessons", "handout", str(page), str(tmp_path / "out.html")).exit_code == 0


@pytest.mark.parametrize(
    "command",
    [
        "lessons handout week.html out.html --answers",
        "lessons handout week.html out.pdf --answers",
        "export week.html out.html",
        "export week.html out.html --step 1",
        "export week.html out.pdf --stops",
        "export week.html out.png",
        "screenshot out.png --lesson week.html",
        "run week.html",
    ],
)
def test_no_command_solves_the_page(tmp_path, monkeypatch, command: str) -> None:
    monkeypatch.chdir(tmp_path)
    write_page(tmp_path, LESSON)
    result = raftviz(*command.split())
    assert (result.exit_code, [*tmp_path.glob("out.*")]) == (2, [])
    assert class_plan.ENDING in result.stderr


def test_python_does_not_solve_the_page(tmp_path) -> None:
    with pytest.raises(api.Error, match=class_plan.ENDING):
        api.open(write_page(tmp_path, LESSON))


def test_checking_the_page_does_not_quote_its_errors(tmp_path) -> None:
    broken = page_file.packed({"text": PLAN.replace("because: Any", "secret: Any")})
    result = raftviz("lessons", "check", str(with_content(write_page(tmp_path), broken)))
    assert (result.exit_code, class_plan.ENDING in result.stdout) == (1, True)


@pytest.mark.long
def test_grading_with_the_page_shows_no_correct_answer(person, tmp_path, monkeypatch) -> None:
    monkeypatch.setattr(grading_job, "grade_files", partial(grade_files, jobs=0))
    person.window.homework.grade([str(hand_in(tmp_path, submission("7", "Ada", Evidence(), PLAN)))])
    shown(person, GradingDialog).choose(write_page(tmp_path))
    shown(person, GradingDialog).start.click()
    (grades := shown(person, GradesDialog)).show_student("7")
    texts = " ".join(label.text() for label in grades.work.findChildren(QLabel))
    assert ("five servers" in texts, "Three" in texts) == (True, False)


def test_a_page_without_an_assignment_names_the_right_file(tmp_path) -> None:
    (page := tmp_path / "old.html").write_text("<!DOCTYPE html><p>Homework", "ascii")
    assert "ends in .plan.md" in raftviz("lessons", "grades", str(page), str(tmp_path)).stderr


def test_grading_never_writes_a_plan_over_the_page(tmp_path) -> None:
    before = (page := write_page(tmp_path)).read_bytes()
    result = raftviz("lessons", "grades", str(page), str(tmp_path), "--original", str(page))
    assert (result.exit_code, page.read_bytes()) == (2, before)
    assert "is the students' page" in result.stderr


@pytest.mark.parametrize("page", ["week.html", "week.plan.html"])
def test_the_page_and_the_plan_share_their_changed_points(page: str) -> None:
    assert changes_path(Path(page)) == changes_path(Path("week.plan.md"))
