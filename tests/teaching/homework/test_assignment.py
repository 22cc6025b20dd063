"""An assignment is a class plan with points that needs no other file."""

import base64
from pathlib import Path

import pytest

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.homework.assignment import Assignment, AssignmentItem, read_assignment
from raftviz.teaching.homework.assignment_check import check_with_homework
from raftviz.teaching.homework.own_question import WrittenAnswer, WrittenQuestion
from raftviz.teaching.homework.packing import packed
from raftviz.teaching.lessons.library import catalog
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.slides.class_plan import Slide, read_plan
from raftviz.teaching.slides.preparation import preparing
from tests.teaching.lessons.sample_lessons import CRASH, HEAD

TOP = "---\ntitle: Week 1\n---\n"
LESSON = "- 3 points: [Election](lesson:a-leader-falls)\n"
TEST = "- 20 min, 10 points: [Test](test:personal)\n"
EXERCISE = "- 1 point: [Vote](exercise:may_vote)\n"
QUESTION = """- 2 points: **Majority**
  ```{predict} How many of five?
  - [ ] Five `because: Not all are needed.`
  - [x] Three
  because: Majorities overlap.
  ```
"""
MOMENT = """- 2 points: **Crash**
  ```{moment}
  scenario: own
  at: 20 ms
  ```
  ```{predict} Who leads next?
  answer: leader
  until: leader.term > 1
  ```
"""
SCENARIO = "raft 1\ncluster 3\ntimeout S1\nrun 100ms\ncrash S1\ntimeout S3\nrun 100ms\n"
OWN = "- 4 points: [Mine](lesson:mine)\n"
DOT = base64.b64decode(
    "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg=="
)


def read(slides: str, top: str = TOP) -> Assignment:
    return read_assignment((top + slides).encode())


def correct_answer(item: AssignmentItem) -> float | None:
    run = LessonRun(item.lesson_for("1"))
    return run.questions.correct_answer(run.current.question).value


@pytest.fixture
def own(tmp_path: Path) -> str:
    """The text of an assignment with a lesson, a picture and a scenario of the teacher."""
    (tmp_path / "art").mkdir()
    (tmp_path / "art" / "dot.png").write_bytes(DOT)
    (tmp_path / "01-mine.md").write_text(f"{HEAD}{CRASH}\n![Ä dot](art/dot.png)\n", "utf-8")
    (tmp_path / "own.raft").write_text(SCENARIO, "utf-8")
    return packed(read_plan((TOP + OWN + MOMENT).encode()), tmp_path, ()).text


@pytest.mark.slow
@pytest.mark.usefixtures("first_edition_course")
def test_each_slide_with_points_is_an_item() -> None:
    lessons = [lesson_file.lesson for lesson_file in catalog.all_lessons()]
    challenge = next(lesson for lesson in lessons if lesson.is_challenge)
    step = next(step for step in lessons[0].steps if step.has_work)
    more = f"- 5 points: [C](lesson:{challenge.name})\n- 1 point: [S](lesson:{lessons[0].name}#{step.id})\n"
    found = read(f"{LESSON}- 5 min: Talk\n{TEST}{EXERCISE}{QUESTION}{more}")
    assert [(item.kind, item.points) for item in found.items] == [
        ("lesson", 3), ("test", 10), ("exercise", 1), ("question", 2), ("challenge", 5), ("step", 1),
    ]  # fmt: skip


def test_the_number_of_a_test_depends_on_the_student_and_the_assignment() -> None:
    (item,), (other,) = read(TEST).items, read(TEST, TOP.replace("1", "2")).items
    assert item.test_number("ab 1") == item.test_number("AB1")
    assert len({item.test_number("ab1"), item.test_number("ab2"), other.test_number("ab1")}) == 3


def test_a_plain_question_is_a_lesson_with_the_marked_answer() -> None:
    assert correct_answer(read(QUESTION).items[0]) == 1


def test_the_answer_about_a_slide_run_includes_the_later_actions_of_its_run(own: str) -> None:
    assert correct_answer(read(own, "").items[1]) == 3


def test_an_own_lesson_and_its_picture_need_no_file(own: str, tmp_path: Path) -> None:
    (tmp_path / "art" / "dot.png").unlink()
    (tmp_path / "01-mine.md").unlink()
    lesson = read(own, "").items[0].text_for("1").parse_with_pictures()
    assert (lesson.steps[0].title, [*lesson.pictures]) == ("Crash it", ["art/dot.png"])


def test_an_embedded_lesson_reads_no_picture_from_the_disk(
    own: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    item = read(own.replace("{file} art/dot.png", "{file} other.png"), "").items[0]
    assert not item.text_for("1").parse_with_pictures().pictures


def test_own_lessons_of_two_assignments_have_separate_progress(own: str) -> None:
    first, second = (read(own.replace("Week 1", title), "").items[0] for title in "AB")
    assert first.work_keys("1") != second.work_keys("1")


def test_a_changed_question_does_not_take_over_old_answers() -> None:
    old, new = (read(QUESTION.replace("Five", text)).items[0] for text in ("Five", "Two"))
    assert old.work_keys("1") != new.work_keys("1")


def test_packing_again_changes_nothing(own: str) -> None:
    assert packed(read_plan(own.encode()), None, ()).text == own


def test_an_assignment_can_be_shown_as_slides(own: str) -> None:
    for slide in read_plan((own + QUESTION).encode()).slides:
        with pytest.raises(StopIteration) as done:
            _finish(preparing(slide, None, ()))
        assert done.value.value.run is not None


def _finish(steps) -> None:
    while True:
        next(steps)


@pytest.mark.parametrize(
    ("old", "new", "is_same"),
    [
        ("**Majority**", "**Another title** And a note.", True),
        ("Majorities overlap.", "They overlap.", True),
        ("Not all are needed.", "No.", True),
        ("2 points", "9 min, 2 points", True),
        ("2 points", "3 points", False),
        ("Three", "Four", False),
    ],
)
def test_only_what_affects_points_changes_the_fingerprint(
    old: str, new: str, *, is_same: bool
) -> None:
    edited = read(QUESTION.replace(old, new) + LESSON)
    assert (edited.fingerprint == read(LESSON + QUESTION).fingerprint) == is_same


def test_a_renamed_assignment_keeps_its_id() -> None:
    plan = read_plan((TOP + LESSON).encode())
    assert read(plan.renamed("Other").text, "").id == read(LESSON).id


@pytest.mark.parametrize(
    ("slide", "cause"),
    [
        ("- 1.5 points: **A**\n", "whole number of points"),
        ("- 3 points: **Only text**\n", "nothing to do"),
        ("- 3 points: [A](lesson:a-leader-fals)\n", "a-leader-falls"),
        ("- 3 points: [A](lesson:a-leader-falls#nowhere)\n", "nowhere"),
        ("- 3 points: [A](lesson:../secret.md)\n", "isn't a valid lesson name"),
        ("- 3 points: [A](lesson:bug-of-the-week)\n", "every week"),
        ("- 3 points: [A](exercise:may_vot)\n", "may_vote"),
        ("- 3 points: [A](test:7)\n", "test:questions"),
        (TEST, "same work"),
    ],
)
def test_an_error_names_its_line_and_cause(slide: str, cause: str) -> None:
    with pytest.raises(ScriptError, match=cause) as caught:
        read(TEST + slide)
    assert caught.value.line == 5


@pytest.mark.parametrize(
    ("old", "new"), [("{file} art/dot.png", "{file} ../dot.png"), ("iVBOR", "i?"), ("| # ", "# ")]
)
def test_a_damaged_embedded_file_is_refused(own: str, old: str, new: str) -> None:
    with pytest.raises(ScriptError):
        read(own.replace(old, new), "")


def test_the_check_finds_an_error_in_an_embedded_lesson_at_its_line(
    own: str, tmp_path: Path
) -> None:
    path = tmp_path / "elsewhere" / "week.plan.md"
    path.parent.mkdir()
    path.write_text(own + QUESTION, "utf-8")
    assert check_with_homework(path, set()) == []
    path.write_text(own.replace("(art/dot.png)", "(gone.png)"), "utf-8")
    (fault,) = check_with_homework(path, set())
    assert "gone.png" in path.read_text("utf-8").splitlines()[fault.line - 1]


def test_the_check_reports_an_own_lesson_that_is_only_beside_the_file(
    own: str, tmp_path: Path
) -> None:
    assert "{file} mine.md" in own
    (tmp_path / "week.plan.md").write_text(TOP + OWN, "utf-8")
    assert [fault.line for fault in check_with_homework(tmp_path / "week.plan.md", set())] == [4]


def test_a_written_question_is_read_as_it_was_typed() -> None:
    answers = (
        WrittenAnswer("[x] - a: b", misconception="No: #1."),
        WrittenAnswer("3", is_correct=True),
    )
    written = WrittenQuestion("Wer führt?", answers, "See §5.2.", is_shuffled=False, id="q")
    slide = Slide(0, "Q", directives=(written.directive(),), points=1)
    assert WrittenQuestion.of(read_plan((TOP + slide.text).encode()).slides[0]) == written


POINTING = """- 2 points: **Leader**
  ```{moment}
  scenario: own
  at: 90 ms
  ```
  ```{point} Click the leader.
  servers: %s
  where: it == leader
  because: It has the votes.
  ```
"""


@pytest.mark.parametrize(
    ("servers", "listed", "targets"), [(3, "all", 3), (3, "All", 3), (31, "S1, S31", 2)]
)
def test_an_own_question_can_point_at_the_servers_of_its_run(tmp_path, servers, listed, targets):
    (tmp_path / "own.raft").write_text(f"raft 1\ncluster {servers}\ntimeout S1\nrun 100ms\n")
    plan = read_plan((TOP + POINTING % listed).encode())

    (item,) = read_assignment(packed(plan, tmp_path, ()).text.encode()).items

    assert len(LessonRun(item.lesson_for("1")).current.question.targets) == targets
