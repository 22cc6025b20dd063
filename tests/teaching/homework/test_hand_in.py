"""The file that a student hands in: what it contains, and how damaged files are refused."""

import json
import random
import shutil
from hashlib import sha256
from pathlib import Path

import attrs
import pytest

from raftviz.teaching.homework.assignment import read_assignment
from raftviz.teaching.homework.hand_in import evidence_of, submission_of, write_submission
from raftviz.teaching.homework.packing import packed
from raftviz.teaching.homework.submission import (
    MAX_SIZE,
    Submission,
    SubmissionError,
    read_submission,
    submission_bytes,
)
from raftviz.teaching.lessons.model.evidence import step_ids
from raftviz.teaching.lessons.parsing.outline import shipped_summaries
from raftviz.teaching.lessons.progress.evidence_replay import ReplayResult, replay
from raftviz.teaching.lessons.progress.student_progress import ProgressStore, StudentNameError
from raftviz.teaching.lessons.running.challenge import solution_text
from raftviz.teaching.slides.class_plan import read_plan
from tests.teaching.lessons.progress.student import Student, results
from tests.teaching.lessons.sample_lessons import make_version_4

CHALLENGE = "three-split-votes"
ASSIGNMENT = read_assignment(
    f"""---
title: Week 1
---

- 3 points: [Elections](lesson:a-leader-falls)
- 2 points: [Challenge](lesson:{CHALLENGE})
""".encode()
)
LESSON_ITEM, CHALLENGE_ITEM = ASSIGNMENT.items


def worked(store: ProgressStore) -> ProgressStore:
    Student(LESSON_ITEM.lesson_for("1"), store).work(random.Random(1))
    return store


def replayed(store: ProgressStore, item=LESSON_ITEM) -> ReplayResult:
    return replay(evidence_of(store, item, "1"), lambda draw: item.lesson_for("1", draw))


@pytest.fixture(scope="module")
def submission() -> Submission:
    return submission_of(worked(ProgressStore()), ASSIGNMENT, " Zoë  李 ", "００7")


class TestTheFile:
    def test_the_file_is_read_as_it_was_written(self, submission, tmp_path: Path) -> None:
        write_submission(submission, tmp_path / submission.file_name)
        assert read_submission((tmp_path / submission.file_name).read_bytes()) == submission

    @pytest.mark.parametrize(
        ("title", "end"),
        [("Week 1: a/b?", "-Week-1-a-b"), ("?", ""), ("李" * 99, "-" + "李" * 20)],
        ids=["signs", "no word", "long"],
    )
    def test_the_name_contains_the_title(self, submission, title: str, end: str) -> None:
        name = attrs.evolve(submission, assignment_title=title).file_name
        assert name == f"Zoë-李-007{end}.raftviz-homework"

    def test_work_without_a_restart_is_one_attempt(self, submission) -> None:
        assert [len(evidence.attempts) for evidence in submission.evidence.values()] == [1]

    def test_other_line_ends_are_no_edit(self, submission) -> None:
        data = b"\xef\xbb\xbf" + submission_bytes(submission).replace(b"\n", b"\r\n")
        assert read_submission(data) == submission

    @pytest.mark.parametrize(
        ("change", "cause"),
        [
            (lambda data: data[:-40], "is incomplete"),
            (lambda data: data[: data.index("李".encode()) + 1], "is incomplete"),
            (lambda data: data.replace(b'"007"', b'"008"'), "was edited"),
            (lambda data: data.replace(b'"007"', b'"007'), "was edited"),
            (lambda data: data.replace(b'"version": 1', b'"version": 2'), "newer version"),
            (lambda data: data + b" " * MAX_SIZE, "larger than"),
            (lambda _: b"", "empty"),
            (lambda _: b"%PDF-1.7\xff", "isn't a raftviz homework file"),
            (lambda _: b"[" * 100_000, "isn't a raftviz homework file"),
        ],
    )
    def test_a_damaged_file_is_refused_with_its_cause(self, submission, change, cause) -> None:
        with pytest.raises(SubmissionError, match=cause):
            read_submission(change(submission_bytes(submission)))

    @pytest.mark.parametrize(
        "change",
        [
            {"name": 3},
            {"student_id": ""},
            {"title": "\ud800"},
            {"items": []},
            {"items": {"a": {"attempts": [{"ids": [], "moves": [["next"]]}]}}},
            {"items": {"a": {"attempts": [{"ids": [], "moves": [["next", 1, 0, -1, [], 0, 0]]}]}}},
        ],
    )
    def test_invalid_values_are_refused_despite_a_correct_checksum(
        self, submission, change
    ) -> None:
        content = json.loads(submission_bytes(submission)) | change
        del content["checksum"]
        text = json.dumps(content, sort_keys=True, separators=(",", ":"))
        content["checksum"] = sha256(text.encode()).hexdigest()
        with pytest.raises(SubmissionError, match="is invalid"):
            read_submission(json.dumps(content).encode())

    def test_no_file_is_written_without_a_student_id(self, submission, tmp_path: Path) -> None:
        with pytest.raises(SubmissionError, match="student ID is empty"):
            write_submission(attrs.evolve(submission, student_id=""), tmp_path / "a")
        assert not any(tmp_path.iterdir())


class TestNames:
    @pytest.mark.slow
    def test_work_without_a_name_gets_the_name(self, tmp_path: Path) -> None:
        path = tmp_path / "progress.sqlite"
        store = worked(ProgressStore(path))
        before = store.progress_in(LESSON_ITEM.lesson_for("1").ids), replayed(store)
        store.identify("Ada", " 1815 ", claimed="")
        ada = ProgressStore(path, "Ada")
        assert (ada.students(), ada.student_id()) == (["Ada"], "1815")
        assert (ada.progress_in(LESSON_ITEM.lesson_for("1").ids), replayed(ada)) == before

    @pytest.mark.parametrize(
        ("name", "id_"), [("ada", "2"), ("Bea", "A1"), ("No name 1", "2"), ("", "2")]
    )
    def test_a_used_or_empty_name_or_id_changes_nothing(self, name: str, id_: str) -> None:
        store = ProgressStore()
        store.identify("Ada", "a1")
        store.student = ""
        with pytest.raises(StudentNameError):
            store.identify(name, id_)
        assert (store.student, store.students()) == ("", ["Ada"])

    def test_another_name_and_id_is_another_student(self) -> None:
        store = worked(ProgressStore())
        before = replayed(store)
        store.identify("Ada", "1", claimed="")
        store.identify("Bea", "2")
        assert replayed(store) == ReplayResult()
        assert (store.identify("ADA", " 1"), replayed(store)) == ("Ada", before)

    def test_work_without_a_name_stays_unless_it_is_claimed(self) -> None:
        store = worked(ProgressStore())
        store.identify("Ada", "1")
        assert (replayed(store), [*store.unnamed_work()]) == (ReplayResult(), [""])

    def test_work_that_was_set_aside_can_be_claimed(self) -> None:
        store = worked(ProgressStore())
        before = replayed(store)
        store.set_unnamed_work_aside()
        assert replayed(store) == ReplayResult()
        (unnamed,) = store.unnamed_work()
        store.identify("Ada", "1", claimed=unnamed)
        assert (replayed(store), store.students()) == (before, ["Ada"])

    @pytest.mark.parametrize(("name", "id_"), [("Cy", "3"), ("bea", "1"), ("Ada", "2")])
    def test_a_correction_makes_no_other_student(self, name: str, id_: str) -> None:
        store = ProgressStore()
        store.identify("Bea", "2")
        store.identify("Ada", "1")
        with pytest.raises(StudentNameError):
            store.correct_student(name, id_)

    def test_a_corrected_student_can_enter_the_id_later(self) -> None:
        store = ProgressStore()
        store.identify("Adda", "")
        store.correct_student("Ada", "")
        store.identify("Ada", "1")
        assert (store.students(), store.student_id()) == (["Ada"], "1")

    def test_a_removed_student_leaves_no_evidence(self) -> None:
        store = worked(ProgressStore())
        store.remove_student(store.identify("Ada", "1", claimed=""))
        assert (store.students(), store.student_id(), replayed(store)) == ([], "", ReplayResult())


class TestEarlierVersions:
    @pytest.mark.slow
    def test_the_chosen_answers_of_version_4_count(self, tmp_path: Path) -> None:
        path = tmp_path / "progress.sqlite"
        before = worked(ProgressStore(path)).answers(LESSON_ITEM.lesson_for("1").ids)
        make_version_4(path)
        store = ProgressStore(path)
        assert results(replayed(store)) == before != {}
        store.identify("Ada", "1", claimed="")  # converts the file
        assert (results(replayed(store)), store.problem) == (before, "")

    def test_a_solved_challenge_of_version_4_counts(self, tmp_path: Path) -> None:
        path, challenge = tmp_path / "progress.sqlite", CHALLENGE_ITEM.lesson_for("1")
        student = Student(challenge)
        student.work(random.Random(1))
        run = student.run
        text = solution_text(run.session, "", run.current.start, run.progress.latest_success)
        ProgressStore(path).challenge_done(challenge.name, 3, text)
        make_version_4(path)
        assert replayed(ProgressStore(path), CHALLENGE_ITEM).tasks == {
            *step_ids(challenge.steps[0])
        }

    @pytest.mark.slow
    def test_a_student_of_version_2_keeps_all_progress_with_an_id(self, tmp_path: Path) -> None:
        old = Path(__file__).parents[2] / "data" / "progress" / "version-2.sqlite"
        store = ProgressStore(Path(shutil.copy(old, tmp_path)), "Ada")
        lessons = [summary.ids for summary in shipped_summaries()]
        before = store.as_csv(lessons)
        store.identify("Ada", "1")
        assert (store.as_csv(lessons), store.student_id(), store.problem) == (before, "1", "")


def test_the_students_of_a_computer_are_listed_alphabetically() -> None:
    store = ProgressStore()
    for name in ("Mallory", "Łukasz", "ada"):
        store.add_student(name)
    assert store.students() == ["ada", "Łukasz", "Mallory"]


def test_the_table_keeps_a_formula_after_a_semicolon_as_text() -> None:
    store = ProgressStore(student="Ada;=1+1")
    store.step_done("split-votes", "two-and-two")
    assert "Ada;'=1+1" in store.as_csv([])


def test_a_challenge_that_counts_moves_is_replayed(tmp_path: Path) -> None:
    plan = b"---\ntitle: Week 2\n---\n\n- 2 points: [Half](lesson:half-is-enough)\n"
    text = packed(read_plan(plan), tmp_path, ()).text
    (item,), store = read_assignment(text.encode()).items, ProgressStore()
    Student(item.lesson_for("1"), store).work(random.Random(1))
    assert len(replayed(store, item).tasks) == 1


def test_work_without_a_name_is_listed_in_the_order_it_was_started():
    store = ProgressStore()
    store.answered("votes", "first", right=True)
    store.set_unnamed_work_aside()
    store.answered("votes", "first", right=True)
    store.answered("votes", "second", right=True)
    assert [*store.unnamed_work().values()] == [1, 2]
