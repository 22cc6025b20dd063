"""Homework keeps its points, however the lessons of raftviz change."""

import json
import shutil
import zipfile
from hashlib import sha256
from pathlib import Path
from random import Random

import attrs
import pytest

from raftviz import resources
from raftviz.compat import ARCHIVE
from raftviz.compat.archived_lessons import first_edition
from raftviz.teaching.homework.assignment import read_assignment
from raftviz.teaching.homework.gradebook import ProblemCause
from raftviz.teaching.homework.hand_in import evidence_of, submission_of
from raftviz.teaching.homework.packing import packed
from raftviz.teaching.homework.scoring import score, score_item
from raftviz.teaching.homework.submission import SeenResult, read_submission
from raftviz.teaching.lessons.final_test.generator import final_test
from raftviz.teaching.lessons.library import catalog
from raftviz.teaching.lessons.model.evidence import Attempt, Evidence, ProgressChange
from raftviz.teaching.lessons.parsing import editions
from raftviz.teaching.lessons.parsing.editions import edition_of, marked_as_copy
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.slides.class_plan import read_plan
from tests.teaching.homework.graded_class import PLAN, assignment, grade, hand_in, submission, work
from tests.teaching.lessons.progress.student import Student

OLD_FILES = Path(__file__).parents[2] / "data" / "homework-1"
"""Written with cb035b32: all lessons and challenges, done perfectly, with detours, half, and with progress 4."""

POINTS = json.loads((OLD_FILES / "points.json").read_text(encoding="utf-8"))
STUDENTS = ("Ada", "Ben", "Cleo", "Dan")
LESSON = "a-leader-falls"
_, FIRST_TEXT = first_edition(LESSON)
RIGHT = "- [x] Yes, if all three vote for the same server\n"
WRONG = "- [ ] No, too many servers have crashed\n"
SWAPPED = FIRST_TEXT.replace(RIGHT + WRONG, WRONG + RIGHT)


class Knowing(Random):
    def choice(self, options):
        return options[0]


@pytest.fixture
def release(tmp_path, monkeypatch):
    """Return a function that gives raftviz another text of the lesson."""
    root = tmp_path / "release"
    shutil.copytree(resources.lesson_path(), root / "lessons")
    monkeypatch.setenv(resources.DATA_VARIABLE, str(root))
    path = catalog.find_lesson(LESSON)
    return lambda text: path.write_text(text, encoding="utf-8")


@pytest.fixture(scope="module")
def old_homework(tmp_path_factory):
    folder = tmp_path_factory.mktemp("homework")
    for name in ("handed-in.zip", "progress-5.zip"):
        with zipfile.ZipFile(OLD_FILES / name) as archive:
            archive.extractall(folder)
    files = [read_submission(path.read_bytes()) for path in sorted(folder.glob("*-homework"))]
    stores = [ProgressStore(folder / "progress.sqlite", name) for name in STUDENTS]
    return read_assignment((OLD_FILES / "everything.plan.md").read_bytes()), files, stores


@pytest.mark.usefixtures("shipped")
class TestOldFiles:
    @pytest.mark.slow
    def test_the_files_belong_to_the_assignment(self, old_homework):
        homework, files, _ = old_homework
        assert {file.fingerprint for file in files} == {homework.fingerprint}

    @pytest.mark.slow
    @pytest.mark.parametrize("item_id", POINTS)
    def test_files_and_stored_progress_keep_their_points(self, old_homework, item_id):
        homework, files, stores = old_homework
        item = homework.item(item_id)
        handed_in = [(file.evidence.get(item_id, Evidence()), file.student_id) for file in files]
        stored = [
            (evidence_of(store, item, store.student_id()), store.student_id()) for store in stores
        ]
        scores = [score_item(item, *other_work) for other_work in (*handed_in, *stored)]
        assert [(item_score.points, item_score.fault) for item_score in scores] == [
            (n, "") for n in POINTS[item_id]
        ] * 2

    def test_the_first_editions_never_change(self):
        data = (ARCHIVE / "first-edition.zip").read_bytes()
        assert sha256(data).hexdigest()[:16] == "6a65543069772bd0"

    def test_the_hash_of_an_edition_never_changes(self):
        assert edition_of(FIRST_TEXT.encode()) == "56a9b0f7e984eec1"

    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("number", "edition"),
        [
            (1, "a64ad2bacc5aca01"),
            (2, "2cbbf0feb1af107f"),
            (23, "8e51428624fc75bf"),
            (407, "9a2408ea176a82f7"),
            (1815, "279bae91cd442497"),
            (5000, "121f0dfe1db0769a"),
            (7777, "77d1070224c20f29"),
            (9999, "3de71bce41a69d84"),
        ],
    )
    def test_the_questions_of_a_test_never_change(self, number, edition):
        assert edition_of(final_test(number).encode()) == edition


def set_homework(earlier: str = "") -> str:
    plan = read_plan((earlier or PLAN).encode())
    return packed(plan, None, (), plan.slides if earlier else ()).text


def do_homework(text: str, store: ProgressStore | None = None) -> ProgressStore:
    lesson = read_assignment(text.encode()).items[0].lesson_for("1")
    student = Student(lesson, store)
    student.work(Knowing())
    return student.store


def points(text: str, store: ProgressStore) -> float:
    homework = read_assignment(text.encode())
    return score(homework, submission_of(store, homework, "Ada", "1")).total


class TestAnotherRelease:
    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("before", "after"),
        [(FIRST_TEXT, SWAPPED), (SWAPPED, FIRST_TEXT)],
        ids=["link", "embedded"],
    )
    def test_a_changed_lesson_changes_no_points(self, release, before, after):
        release(before)
        text = set_homework()
        store = do_homework(text)
        release(after)
        assert points(text, store) == 6

    def test_new_homework_has_the_current_lesson(self, release):
        release(SWAPPED)
        text = read_assignment(set_homework().encode()).items[0].text_for("1")
        assert text.data.decode() == marked_as_copy("a-leader-falls", SWAPPED)

    def test_saving_again_keeps_the_lessons_that_students_have(self, release):
        release(SWAPPED)
        assert set_homework(earlier=PLAN) == PLAN

    @pytest.mark.slow
    def test_work_on_another_edition_neither_counts_nor_blocks(self, release):
        release(SWAPPED)
        student = Student(catalog.read_file(catalog.find_lesson(LESSON)))
        student.work(Random(3))
        assert points(PLAN, student.store) == 0
        assert points(PLAN, do_homework(PLAN, student.store)) == 6

    @pytest.mark.slow
    def test_earlier_work_counts_despite_corrected_prose(self, release):
        release(
            FIRST_TEXT.replace("immediately sends", "sends").replace("because: ", "because: So: ")
        )
        assert points(set_homework(), do_homework(PLAN)) == 6

    @pytest.mark.parametrize(
        ("old", "new"),
        [
            ("servers: 5", "servers: 5\nshow: disks"),
            ("```{watch}\n", "```{watch}\nshow: disks\n"),
            ("```{predict}", "```{watch}\nshow: disks\n```\n\n```{predict}"),
        ],
    )
    def test_shown_details_keep_the_edition(self, old, new):
        assert old in FIRST_TEXT
        assert edition_of(FIRST_TEXT.replace(old, new).encode()) == edition_of(FIRST_TEXT.encode())

    @pytest.mark.parametrize(
        ("old", "new"),
        [
            (RIGHT + WRONG, WRONG + RIGHT),
            ("servers: 5", "servers: 7"),
            ("run 5ms", "run 6ms"),
            ("crashed(S1)", "crashed(S2)"),
            ("# A candidate {#a-candidate}", ""),
        ],
    )
    def test_what_affects_the_replay_gives_another_edition(self, old, new):
        assert edition_of(FIRST_TEXT.replace(old, new).encode()) != edition_of(FIRST_TEXT.encode())


class TestImpossibleReplays:
    def problems(self, tmp_path, made):
        book = grade(hand_in(tmp_path, made))
        return [row.points for row in book.rows], [
            (problem.cause, problem.is_graded) for problem in book.problems
        ]

    @pytest.mark.slow
    def test_an_item_with_an_impossible_change_is_not_graded(self, tmp_path):
        evidence = Evidence((*work().attempts, Attempt((), (ProgressChange("next", 99),))))
        assert self.problems(tmp_path, submission(evidence=evidence)) == (
            [(None,)],
            [(ProblemCause.REPLAY, True)],
        )

    @pytest.mark.parametrize("change", [{"edition": "0"}, {"correct_parts": 99}])
    def test_an_item_whose_student_saw_another_result_is_not_graded(self, tmp_path, change):
        made = submission_of(do_homework(PLAN), assignment(), "Ada", "1")
        results = {
            id_: SeenResult(**result._asdict() | change) for id_, result in made.results.items()
        }
        found = self.problems(tmp_path, attrs.evolve(made, results=results))
        assert found == ([(None,)], [(ProblemCause.REPLAY, True)])


class TestSecondTries:
    def causes(self, tmp_path, store):
        made = submission_of(do_homework(PLAN, store), assignment(), "Ada", "1")
        return [problem.cause for problem in grade(hand_in(tmp_path, made)).problems]

    def after_show_me(self) -> Student:
        student = Student(assignment().items[0].lesson_for("1"))
        student.show_me()
        return student

    def test_answers_that_were_left_without_a_name_are_listed(self, tmp_path):
        store = self.after_show_me().store
        store.identify("Ada", "1")
        assert self.causes(tmp_path, store) == [ProblemCause.LEFT_OUT]

    @pytest.mark.slow
    @pytest.mark.parametrize("is_all", [True, False])
    def test_answers_before_a_reset_are_listed(self, tmp_path, is_all):
        student = self.after_show_me()
        student.store.forget(None if is_all else student.run.lesson.ids)
        assert self.causes(tmp_path, student.store) == [ProblemCause.LEFT_OUT]

    def test_a_reset_of_correct_work_is_not_listed(self, tmp_path):
        store = do_homework(PLAN)
        store.forget()
        assert self.causes(tmp_path, store) == []


def test_a_lesson_without_text_is_not_looked_up_in_the_archives(monkeypatch):
    monkeypatch.delattr(editions, "_unmarked_editions")
    assert not editions.is_shipped_copy(b"")
