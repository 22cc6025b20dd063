"""Tests of the stored progress of students in lessons."""

import json
import shutil
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from raftviz.compat import ARCHIVE
from raftviz.teaching.lessons.library.catalog import all_lessons
from raftviz.teaching.lessons.model.evidence import Forfeit
from raftviz.teaching.lessons.model.final_test_numbers import ids_of_test
from raftviz.teaching.lessons.model.ids import LessonIds
from raftviz.teaching.lessons.progress.progress_tables import FINISHED
from raftviz.teaching.lessons.progress.student_progress import ProgressStore, StudentNameError
from tests.course import shipped_lessons
from tests.system.unicode_samples import NAMES
from tests.teaching.lessons.sample_lessons import make_version_4

TERMS = LessonIds("terms", (), ("one", "two", "three"), {"first": (0, 12), "second": (0, 30)})
VOTES = LessonIds("votes", (), ("one", "two"))

LESSONS = [found.lesson.ids for found in shipped_lessons() if found.lesson is not None]
VERSION_2 = json.loads((ARCHIVE / "version-2.json").read_text(encoding="utf-8"))
LESSONS_OF_VERSION_2 = [
    lesson
    for lesson in LESSONS
    if not VERSION_2.keys().isdisjoint((lesson.name, *lesson.former_names))
]


@pytest.fixture
def path(tmp_path: Path) -> Path:
    return tmp_path / "not there yet" / "progress.sqlite"


@pytest.fixture
def old(clone: Path, tmp_path: Path) -> Path:
    """Return a copy of an old progress file, which stores positions instead of ids."""
    return Path(shutil.copy(clone / "tests/data/progress/version-2.sqlite", tmp_path))


def test_a_new_student_has_no_progress(path: Path) -> None:
    lesson_progress = ProgressStore(path).progress_in(TERMS)
    assert (
        lesson_progress.steps,
        lesson_progress.correct_answers,
        lesson_progress.answered_questions,
        lesson_progress.best,
    ) == (frozenset(), 0, 0, 0)


def test_completed_steps_are_stored_in_the_file(path: Path) -> None:
    ProgressStore(path).step_done("terms", "one")
    ProgressStore(path).step_done("terms", "three")
    assert ProgressStore(path).progress_in(TERMS).steps == {"one", "three"}
    assert not ProgressStore(path).progress_in(VOTES).steps


def test_the_score_contains_only_the_first_answer_to_each_question(path: Path) -> None:
    progress = ProgressStore(path)
    progress.answered("terms", "first", right=False)
    progress.answered("terms", "first", right=True)
    progress.answered("terms", "second", right=True)
    assert (
        progress.progress_in(TERMS).correct_answers,
        progress.progress_in(TERMS).answered_questions,
    ) == (1, 2)


def test_the_best_solution_of_a_challenge_is_stored_with_its_session(path: Path) -> None:
    progress = ProgressStore(path)
    assert progress.best_session(VOTES) == ""
    for acts, session in ((9, "nine"), (11, "eleven"), (7, "seven"), (7, "seven again")):
        progress.challenge_done("votes", acts, session)
    assert progress.progress_in(VOTES).best == 7
    assert progress.best_session(VOTES) == "seven"


def test_a_second_answer_does_not_replace_the_first_answer(path: Path) -> None:
    progress = ProgressStore(path)
    for right in (False, True):
        progress.answered("terms", "first", right=right)
    assert progress.answers(TERMS) == {"first": False}


def test_each_student_has_separate_progress(path: Path) -> None:
    ProgressStore(path, "Ada").step_done("terms", "one")
    ProgressStore(path, "Bea").step_done("terms", "two")
    assert ProgressStore(path, "Ada").progress_in(TERMS).steps == {"one"}
    assert ProgressStore(path).students() == ["Ada", "Bea"]


def test_deleting_a_students_progress_does_not_change_that_of_other_students(path: Path) -> None:
    for student in ("Ada", "Bea"):
        for lesson in ("terms", "votes"):
            ProgressStore(path, student).step_done(lesson, "one")
    ProgressStore(path, "Ada").forget(TERMS)
    assert not ProgressStore(path, "Ada").progress_in(TERMS).steps
    assert ProgressStore(path, "Ada").progress_in(VOTES).steps
    ProgressStore(path, "Ada").forget()
    assert ProgressStore(path).students() == ["Bea"]


class TestEditedLessons:
    def test_of_a_deleted_step_only_the_answer_counts(self, path: Path) -> None:
        progress = ProgressStore(path)
        progress.step_done("terms", "one")
        progress.answered("terms", "first", right=True)
        lesson_progress = progress.progress_in(LessonIds("terms", (), ("two",)))
        assert (lesson_progress.steps, lesson_progress.answered_questions) == (frozenset(), 1)

    def test_a_finished_lesson_stays_finished_if_its_steps_change(self, path: Path) -> None:
        progress = ProgressStore(path)
        for step in VOTES.steps:
            progress.step_done("votes", step)
        progress.settle(VOTES)
        assert progress.progress_in(LessonIds("votes", (), ("new", "two"))).steps == {"new", "two"}

    def test_a_finished_lesson_can_be_reset(self, path: Path) -> None:
        progress = ProgressStore(path)
        for step in VOTES.steps:
            progress.step_done("votes", step)
        progress.settle(VOTES)
        progress.forget(VOTES)
        assert not progress.progress_in(VOTES).steps

    def test_a_renamed_lesson_keeps_its_progress(self, path: Path) -> None:
        progress = ProgressStore(path)
        progress.step_done("terms", "one")
        progress.answered("terms", "first", right=False)
        progress.challenge_done("terms", 3, "three")
        renamed = LessonIds("time", ("terms",), TERMS.steps, TERMS.questions)
        progress.step_done("time", "two")
        progress.answered("time", "first", right=True)  # not the first time
        progress.challenge_done("time", 4, "four")
        lesson_progress = progress.progress_in(renamed)
        assert lesson_progress.steps == {"one", "two"}
        assert (lesson_progress.correct_answers, lesson_progress.answered_questions) == (0, 1)
        assert (lesson_progress.best, progress.best_session(renamed)) == (3, "three")
        progress.forget(renamed)
        assert ProgressStore(path).students() == []

    def test_a_split_lesson_divides_its_progress(self, path: Path) -> None:
        progress = ProgressStore(path)
        for step in ("one", "two"):
            progress.step_done("terms", step)
        first, second = LessonIds("terms", (), ("one",)), LessonIds("later", ("terms",), ("two",))
        assert progress.progress_in(first).steps == {"one"}
        assert progress.progress_in(second).steps == {"two"}
        progress.forget(second)
        assert progress.progress_in(first).steps == {"one"}


class TestCsvExport:
    def test_names_that_look_like_formulas_are_escaped(self, path: Path) -> None:
        ProgressStore(path, "=1+1").step_done("terms", "one")
        ProgressStore(path, "Bea").answered("=terms", "first", right=True)
        ProgressStore(path).step_done("terms", "one")
        assert ProgressStore(path).as_csv([TERMS]).splitlines() == [
            "student,lesson,steps_done,right,asked,best_acts",
            ",terms,1,0,0,",
            "'=1+1,terms,1,0,0,",
            "Bea,'=terms,0,1,1,",
        ]

    def test_a_renamed_lesson_has_only_one_row(self, path: Path) -> None:
        ProgressStore(path).step_done("terms", "one")
        ProgressStore(path).step_done("time", "two")
        renamed = LessonIds("time", ("terms",), TERMS.steps)
        assert ProgressStore(path).as_csv([renamed]).splitlines()[1:] == [",time,2,0,0,"]

    def test_progress_without_a_name_belongs_to_the_student_without_a_name(
        self, path: Path
    ) -> None:
        path.parent.mkdir()
        with closing(sqlite3.connect(path)) as base, base:
            base.execute("CREATE TABLE step (student, lesson, number)")
            base.execute("INSERT INTO step VALUES (NULL, 'figure-8', 0), ('Ada', NULL, 0)")
            base.execute("CREATE TABLE student (name TEXT PRIMARY KEY)")
            base.execute("INSERT INTO student VALUES (NULL)")
            base.execute("PRAGMA user_version = 2")
        assert ProgressStore(path).as_csv(LESSONS).splitlines()[1:] == [",figure-8,1,0,0,"]


class TestOlderFiles:
    def test_finished_lessons_of_old_files_stay_finished(self, old: Path) -> None:
        """In the old file, Ada has completed all lessons."""
        ada = ProgressStore(old, "Ada")
        for lesson in LESSONS_OF_VERSION_2:
            assert ada.progress_in(lesson).steps == {*lesson.steps}

    def test_lessons_that_are_newer_than_the_old_file_are_not_finished(self, old: Path) -> None:
        ada, names = ProgressStore(old, "Ada"), {lesson.name for lesson in LESSONS_OF_VERSION_2}
        others = [lesson for lesson in LESSONS if lesson.name not in names]
        assert others
        assert not any(ada.progress_in(lesson).steps for lesson in others)

    @pytest.mark.slow
    @pytest.mark.usefixtures("first_edition_course")
    def test_single_steps_of_old_files_keep_their_progress(self, old: Path) -> None:
        """In the old file, Bea has completed the first two steps of one lesson."""
        bea = ProgressStore(old, "Bea")
        found = {file.name: bea.progress_in(file.lesson.ids).steps for file in all_lessons()}
        first = VERSION_2["a-leader-falls"][:2]
        assert {name: steps for name, steps in found.items() if steps} == {
            "a-leader-falls": {step for step, *_ in first if step is not None}
        }

    def test_all_answers_of_old_files_are_counted(self, old: Path) -> None:
        with closing(sqlite3.connect(old)) as base:
            count = "SELECT COUNT(*) FROM prediction WHERE student = 'Ada'"
            (answers,) = base.execute(count).fetchone()
        ada = ProgressStore(old, "Ada")
        assert sum(ada.progress_in(lesson).answered_questions for lesson in LESSONS) == answers

    def test_the_students_of_old_files_are_still_listed(self, old: Path) -> None:
        assert ProgressStore(old).students() == ["", "Ada", "Bea", "Carl"]

    def test_progress_in_the_lesson_of_a_teacher_is_read_from_old_files(self, old: Path) -> None:
        """In the old file, step 2 is completed, and the first question has a wrong answer."""
        questions = {"a": (1, 12), "b": (1, 18)}
        mine = LessonIds("my-lesson", (), ("one", "two"), questions)
        assert ProgressStore(old).progress_in(mine).steps == {"two"}
        ProgressStore(old).settle(mine)
        turned = LessonIds("my-lesson", (), ("two", "one"), {"b": (0, 5)})
        lesson_progress = ProgressStore(old).progress_in(turned)
        assert lesson_progress.steps == {"two"}
        assert ProgressStore(old).answers(turned) == {"a": False, "b": True}

    def test_a_file_of_version_1_is_updated(self, old: Path) -> None:
        with closing(sqlite3.connect(old)) as base, base:
            base.execute("DROP TABLE student")
            base.execute("PRAGMA user_version = 1")
        ProgressStore(old).add_student("Dan")
        assert ProgressStore(old).students() == ["", "Ada", "Bea", "Dan"]

    def test_a_file_of_version_6_keeps_its_first_tries(self, path: Path) -> None:
        store = ProgressStore(path)
        store.answered("terms", "first", right=False, chosen="No")
        store.evidence.forfeit(("terms",), ["first"], Forfeit.VOTE)
        before = store.evidence.stored(("terms",))
        with closing(sqlite3.connect(path)) as base, base:
            base.execute("DROP TABLE place")
            base.execute("DROP TABLE review")
            base.execute("PRAGMA user_version = 6")
        store = ProgressStore(path)
        store.step_done("terms", "one")
        assert (store.evidence.stored(("terms",)), store.first_unfinished_step(TERMS)) == (
            before,
            1,
        )
        assert not store.problem

    def test_a_file_of_version_3_is_updated(self, path: Path) -> None:
        ProgressStore(path).answered("terms", "first", right=True)
        make_version_4(path)
        with closing(sqlite3.connect(path)) as base, base:
            base.execute("ALTER TABLE answer DROP COLUMN chosen")
            base.execute("PRAGMA user_version = 3")
        ProgressStore(path).answered("terms", "second", right=False, chosen="No")
        answers = ProgressStore(path).first_answers(TERMS)
        assert [(answer.question, answer.chosen) for answer in answers] == [
            ("first", ""),
            ("second", "No"),
        ]


def read_everything(progress: ProgressStore, lessons: list[LessonIds]) -> list[object]:
    readers = (
        progress.progress_in,
        progress.answers,
        progress.first_answers,
        progress.found_bugs,
        progress.best_session,
    )
    found = [read(lesson) for lesson in lessons for read in readers]
    return [progress.check(), progress.students(), progress.as_csv(lessons), *found]


class TestReadingChangesNothing:
    MINE = LessonIds("my-lesson", (), ("one", "two"), {"a": (1, 12), "b": (1, 18)})

    def test_the_export_does_not_finish_a_final_test(self, path: Path) -> None:
        progress, test = ProgressStore(path), ids_of_test(7)
        progress.step_done(test.name, test.steps[0])
        for step in VOTES.steps:
            progress.step_done("votes", step)
        before = path.read_bytes()
        read_everything(progress, [VOTES])
        assert path.read_bytes() == before

    def test_a_final_test_that_is_wrongly_marked_as_finished_shows_its_steps(
        self, path: Path
    ) -> None:
        progress, test = ProgressStore(path), ids_of_test(7)
        for step in (test.steps[0], FINISHED):
            progress.step_done(test.name, step)
        assert progress.progress_in(test).steps == {test.steps[0]}

    def test_reading_does_not_create_the_file(self, path: Path) -> None:
        assert read_everything(ProgressStore(path), [TERMS])[0] == ""
        assert not path.parent.exists()

    @pytest.mark.slow
    @pytest.mark.parametrize("lessons", [[], [MINE, *LESSONS]])
    def test_reading_does_not_convert_an_old_file(self, old: Path, lessons: list) -> None:
        before = old.read_bytes()
        read_everything(ProgressStore(old, "Ada"), lessons)
        assert old.read_bytes() == before

    @pytest.mark.slow
    def test_an_old_file_reads_the_same_after_its_conversion(self, old: Path) -> None:
        progress, lessons = ProgressStore(old), [self.MINE, *LESSONS]
        before = read_everything(progress, lessons)
        for lesson in lessons:
            progress.settle(lesson)
        assert read_everything(progress, lessons) == before

    def test_a_reader_of_an_old_file_sees_the_changes_of_another_window(self, old: Path) -> None:
        reader = ProgressStore(old)
        assert not reader.progress_in(TERMS).steps
        ProgressStore(old).step_done("terms", "one")
        assert reader.progress_in(TERMS).steps == {"one"}

    def test_the_database_of_another_program_gets_no_tables(self, tmp_path: Path) -> None:
        path = tmp_path / "books.sqlite"
        with closing(sqlite3.connect(path)) as base:
            base.execute("CREATE TABLE book (title)")
        before, progress = path.read_bytes(), ProgressStore(path)
        assert str(path) in progress.check()
        assert path.read_bytes() == before


class TestStudents:
    def test_a_student_without_progress_can_be_added(self, path: Path) -> None:
        progress = ProgressStore(path)
        assert progress.add_student("  Ada   Lovelace ") == "Ada Lovelace"
        assert progress.students() == ["Ada Lovelace"]

    @pytest.mark.parametrize("name", NAMES)
    def test_the_name_of_a_student_can_be_in_any_language(self, path: Path, name: str) -> None:
        progress = ProgressStore(path)
        added = progress.add_student(name)
        assert progress.students() == [added]

    @pytest.mark.parametrize(
        ("name", "words"),
        [
            ("  ", "empty"),
            ("x" * 61, "the limit is 60"),
            ("ADA", "already"),
            ("a\x07b", r"U\+0007"),
        ],
    )
    def test_an_invalid_name_of_a_student_is_rejected(
        self, path: Path, name: str, words: str
    ) -> None:
        ProgressStore(path).add_student("Ada")
        with pytest.raises(StudentNameError, match=words):
            ProgressStore(path).add_student(name)

    def test_removing_a_student_deletes_the_progress_of_this_student(self, path: Path) -> None:
        progress = ProgressStore(path)
        progress.add_student("Ada")
        ProgressStore(path, "Ada").step_done("terms", "one")
        progress.remove_student("Ada")
        assert progress.students() == []
        assert not ProgressStore(path, "Ada").progress_in(TERMS).steps
