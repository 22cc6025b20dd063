"""A handed-in file shows whether its window had answered under another name, and the report lists this."""

import json
from pathlib import Path

import pytest

from raftviz.teaching.homework.gradebook import ProblemCause
from raftviz.teaching.homework.hand_in import submission_of
from raftviz.teaching.homework.submission import submission_bytes
from raftviz.teaching.lessons.progress.evidence_store import FirstTry
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from tests.teaching.homework.graded_class import HEAD, PLAN, assignment, grade, hand_in, submission


def answer(store: ProgressStore, text: str = PLAN) -> None:
    item, student_id = assignment(text).items[0], store.student_id()
    first = FirstTry(is_right=False, chosen="No")
    store.evidence.add(item.work_keys(student_id), min(item.work_ids(student_id)), first, (), 0)


def answered_by(name: str, student_id: str = "1", text: str = PLAN) -> ProgressStore:
    store = ProgressStore()
    store.student = name and store.add_student(name)
    if student_id:
        store.identify(name, student_id)
    answer(store, text)
    return store


def change_to_bo(store: ProgressStore) -> ProgressStore:
    store.student = store.add_student("Bo")
    store.identify("Bo", "2")
    return store


def has_other_name(store: ProgressStore, text: str = PLAN) -> bool:
    return submission_of(store, assignment(text), store.student, store.student_id()).has_other_name


def test_another_student_has_answered() -> None:
    assert has_other_name(change_to_bo(answered_by("Ada")))


def test_a_space_in_the_id_makes_no_other_name() -> None:
    store = answered_by("Ada", "12 345")
    store.correct_student("Ada", "12345")
    assert not has_other_name(store)


def test_a_student_who_has_not_answered_does_not_count() -> None:
    store = change_to_bo(answered_by("Ada"))
    store.student = "Ada"
    assert not has_other_name(store)


def test_answers_in_another_lesson_do_not_count() -> None:
    other = f"{HEAD}- 1 point: [Votes](lesson:split-votes)\n"
    assert not has_other_name(change_to_bo(answered_by("Ada", text=other)))


def test_another_variant_of_a_test_counts() -> None:
    test = f"{HEAD}- 1 point: [Test](test:personal)\n"
    assert len({*map(assignment(test).items[0].test_number, "12")}) == 2
    assert has_other_name(change_to_bo(answered_by("Ada", text=test)), test)


@pytest.mark.parametrize("is_reset", [False, True])
def test_a_removed_student_still_counts(*, is_reset: bool) -> None:
    store = answered_by("Ada")
    if is_reset:
        store.forget()
    change_to_bo(store).remove_student("Ada")
    assert (has_other_name(store), store.students()) == (True, ["Bo"])


@pytest.mark.parametrize(
    ("before", "after", "is_other"),
    [
        (("Ada", "1"), ("Bo", "1"), True),
        (("Ada", "1"), ("Ada", "2"), True),
        (("Ada", "1"), ("ADA", "1"), False),
        (("Ada", ""), ("Ada", "1"), False),
        (("", ""), ("Ada", "1"), False),
    ],
)
def test_only_a_changed_name_or_id_is_another_name(before, after, *, is_other: bool) -> None:
    store = answered_by(*before)
    if store.student:
        store.correct_student(*after)
    else:
        store.identify(*after, claimed="")
    assert has_other_name(store) == is_other


def test_a_correction_before_the_first_answer_does_not_count() -> None:
    store = change_to_bo(ProgressStore())
    store.correct_student("Bob", "2")
    store.correct_student("Bob", "3")
    answer(store)
    assert not has_other_name(store)


def test_the_file_does_not_name_the_other_student() -> None:
    store = change_to_bo(answered_by("Ada Lovelace"))
    data = submission_bytes(submission_of(store, assignment(), "Bo", "2"))
    assert (json.loads(data)["other_name"], b"Lovelace" in data) == (True, False)


@pytest.mark.slow
def test_the_report_lists_the_file_and_keeps_its_points(tmp_path: Path) -> None:
    book = grade(hand_in(tmp_path, submission(has_other_name=True)))
    problems = [(problem.cause, problem.is_graded, problem.student_id) for problem in book.problems]
    assert (problems, book.rows[0].points) == ([(ProblemCause.EARLIER_NAME, True, "1")], (6,))
