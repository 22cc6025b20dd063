"""Tests of grading the files of a class."""

import multiprocessing
import threading
import zipfile
from multiprocessing.connection import wait
from pathlib import Path

import pytest

from raftviz.system import archives as log_archives
from raftviz.teaching.homework import grading, submission_files
from raftviz.teaching.homework.gradebook import Gradebook, GradingProgress, ProblemCause
from raftviz.teaching.homework.submission import MAX_SIZE, SUFFIX, submission_bytes
from tests.teaching.homework.graded_class import HEAD, assignment, grade, hand_in, submission, work

BOB = submission_bytes(submission("2", "Bob"))


def archive(path, members):
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as file:
        for name, data in members.items():
            file.writestr(name, data)
    return path


def causes(book):
    return [(problem.cause, problem.is_graded) for problem in book.problems]


@pytest.mark.parametrize(
    "name",
    [
        f"Bob Smith_4711_assignsubmission_file/Bob-2{SUFFIX}",
        f"smithbob_4711_990_Bob-2-1{SUFFIX}",
        f"../../Bob-2{SUFFIX}",
    ],
)
def test_a_file_in_an_archive_is_graded_without_being_unpacked(tmp_path, name):
    folder = tmp_path / "a" / "b"
    folder.mkdir(parents=True)
    book = grade(archive(folder / "all.zip", {name: BOB, "__MACOSX/._Bob": b"x", "empty/": b""}))
    assert ([(row.name, row.total) for row in book.rows], book.problems) == ([("Bob", 6)], ())
    assert [path.name for path in tmp_path.rglob("*") if path.is_file()] == ["all.zip"]


BAD_FILES = {
    f"cut{SUFFIX}": (BOB[:-80], ProblemCause.DAMAGED),
    f"edited{SUFFIX}": (BOB.replace(b"Bob", b"Eve"), ProblemCause.DAMAGED),
    f"empty{SUFFIX}": (b"", ProblemCause.DAMAGED),
    f"huge{SUFFIX}": (b" " * (MAX_SIZE + 1), ProblemCause.LIMIT),
    f"other{SUFFIX}": (
        submission_bytes(submission(assignment_id="x")),
        ProblemCause.OTHER_ASSIGNMENT,
    ),
    "essay.pdf": (b"%PDF-\xff", ProblemCause.OTHER_FILE),
    "essay.docx": (b"PK\x03\x04", ProblemCause.OTHER_FILE),
}


@pytest.mark.parametrize("name", BAD_FILES)
def test_a_bad_file_is_listed_and_the_others_are_graded(tmp_path, name):
    data, cause = BAD_FILES[name]
    book = grade(archive(tmp_path / "all.zip", {name: data, f"Bob-2{SUFFIX}": BOB}))
    assert [row.name for row in book.rows] == ["Bob"]
    assert [(problem.file, problem.cause) for problem in book.problems] == [
        (f"all.zip/{name}", cause)
    ]


@pytest.mark.parametrize("name", [f"Eve-3{SUFFIX}", "Bob-2.txt"])
def test_a_renamed_file_counts_for_the_student_in_it(tmp_path, name):
    (tmp_path / name).write_bytes(BOB)
    book = grade(tmp_path)
    assert (book.rows[0].name, causes(book)) == ("Bob", [(ProblemCause.RENAMED, True)])


@pytest.mark.parametrize("prefix", ["0", "z"])
def test_of_two_files_of_a_student_the_better_one_counts(tmp_path, prefix):
    hand_in(tmp_path, submission("a1"))
    hand_in(tmp_path, submission("A1", evidence=work(0)), prefix)
    book = grade(tmp_path)
    assert [row.total for row in book.rows] == [6]
    assert causes(book) == [
        (ProblemCause.DUPLICATE, False),
        (ProblemCause.DUPLICATE, True),
        *[(ProblemCause.SECOND_TRY, True)] * len(book.questions),
    ]
    assert {question.asked for question in book.questions} == {1}


def test_the_facts_about_two_files_of_a_student_name_these_files(tmp_path):
    hand_in(tmp_path, submission("a1"))
    hand_in(tmp_path, submission("A1", evidence=work(0)), "z")
    problems = [
        problem for problem in grade(tmp_path).problems if problem.cause is ProblemCause.DUPLICATE
    ]
    assert [f"{Path(problem.file).name} from" in problem.sentence for problem in problems] == [
        True,
        True,
    ]


def test_a_file_that_is_named_twice_is_no_duplicate(tmp_path):
    assert grade(tmp_path, hand_in(tmp_path, submission())).problems == ()


@pytest.mark.parametrize(
    ("module", "limit"), [(log_archives, "MAX_UNPACKED"), (submission_files, "MAX_FILES")]
)
def test_an_archive_beyond_a_limit_does_not_stop_the_others(tmp_path, monkeypatch, module, limit):
    monkeypatch.setattr(module, limit, 1)
    large = archive(tmp_path / "all.zip", {"a": BOB, "b": BOB})
    book = grade(large, hand_in(tmp_path, submission()))
    assert (len(book.rows), causes(book)) == (1, [(ProblemCause.LIMIT, False)])


def test_a_cut_archive_and_a_missing_file_are_listed(tmp_path):
    path = archive(tmp_path / "all.zip", {"a": BOB})
    path.write_bytes(path.read_bytes()[:-30])
    assert causes(grade(path, tmp_path / "missing")) == [(ProblemCause.UNREADABLE, False)] * 2


def test_an_error_in_one_replay_does_not_stop_the_others(tmp_path, monkeypatch):
    score = grading.score
    monkeypatch.setattr(grading, "score", lambda a, s, _: score(a, s) if s.name == "Ada" else 1 / 0)
    hand_in(tmp_path, submission())
    hand_in(tmp_path, submission("2", "Bob"))
    book = grade(tmp_path)
    assert (len(book.rows), causes(book)) == (1, [(ProblemCause.REPLAY, False)])


@pytest.mark.slow
def test_wrong_answers_are_counted_with_their_misconceptions(tmp_path):
    text = f"{HEAD}- 1 point: [Log](lesson:replicating-a-command)\n"
    for number, skill in enumerate((1, 0, 0)):
        hand_in(tmp_path, submission(str(number), evidence=work(skill, text), text=text))
    questions = grade(tmp_path, text=text).questions
    assert (questions[0].asked, questions[0].correct, questions[0].wrong) == (3, 1, 2)
    assert any(answer.misconception for summary in questions for answer in summary.wrong_answers)


@pytest.mark.long
def test_workers_give_the_same_gradebook_and_report_their_progress(tmp_path):
    for number in range(3):
        hand_in(tmp_path, submission(str(number), evidence=work(number % 2)))
    *steps, book = grading.grade_files(assignment(), [tmp_path], jobs=2)
    assert (book, steps[-1]) == (grade(tmp_path), GradingProgress(3, 3))


def test_files_are_read_only_as_far_as_the_grading_has_come(tmp_path, monkeypatch):
    for number in range(5):
        hand_in(tmp_path, submission(str(number)))
    read, names = submission_files.FoundFile.read, []
    monkeypatch.setattr(
        submission_files.FoundFile, "read", lambda f, size: names.append(f.name) or read(f, size)
    )
    steps = grading.grade_files(assignment(), [tmp_path], jobs=0)
    first = next(steps)
    steps.close()
    assert (isinstance(first, Gradebook), len(names)) == (False, 1)


@pytest.mark.long
def test_after_canceling_the_workers_end(tmp_path):
    for number in range(8):
        hand_in(tmp_path, submission(str(number)))
    before = {*multiprocessing.active_children()}
    steps = grading.grade_files(assignment(), [tmp_path], jobs=2)
    next(steps)
    workers = {*multiprocessing.active_children()} - before
    steps.close()
    assert workers
    for worker in workers:
        assert wait([worker.sentinel], timeout=120)


def test_grading_reports_progress_while_its_workers_end(tmp_path, monkeypatch):
    is_ending, may_end, waited = threading.Event(), threading.Event(), []

    def close(*_, **__):
        is_ending.set()
        waited.append(may_end.wait(20))

    monkeypatch.setattr(grading.InlinePool, "close", close)
    for _ in grading.grade_files(assignment(), [hand_in(tmp_path, submission())], jobs=0):
        if is_ending.is_set():
            may_end.set()
    assert waited == [True]
