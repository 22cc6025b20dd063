"""Tests of the final test, whose questions depend on a number."""

import attrs
import pytest

from raftviz.teaching.lessons.authoring.checker import check_file
from raftviz.teaching.lessons.final_test.generator import final_test
from raftviz.teaching.lessons.final_test.question import GeneratedQuestion
from raftviz.teaching.lessons.library.catalog import all_lessons, find_lesson, names_of
from raftviz.teaching.lessons.library.source import final_test_source, read_bytes
from raftviz.teaching.lessons.model.final_test_numbers import NEW_TESTS, ids_of_test, name_of_test
from raftviz.teaching.lessons.parsing.parser import read_lesson

NUMBER = 12


@pytest.fixture(scope="module")
def text() -> str:
    return read_bytes(final_test_source(NUMBER)).decode()


@pytest.mark.slow
def test_the_same_number_creates_the_same_final_test(text: str) -> None:
    assert final_test(NUMBER) == text


@pytest.mark.slow
def test_another_number_creates_a_different_final_test(text: str) -> None:
    assert final_test(NUMBER + 1).splitlines()[10:] != text.splitlines()[10:]


@pytest.mark.slow
def test_progress_is_stored_under_the_ids_that_the_list_of_lessons_expects(text: str) -> None:
    ids, expected = read_lesson(text, name_of_test(NUMBER)).ids, ids_of_test(NUMBER)
    assert (ids.name, ids.steps, [*ids.questions]) == (
        expected.name,
        expected.steps,
        [*expected.questions],
    )


def test_the_final_test_can_be_opened_by_its_name() -> None:
    assert find_lesson("final-test-12") == final_test_source(NUMBER)


@pytest.mark.long
def test_the_lesson_checker_finds_no_errors_with_other_random_numbers() -> None:
    assert check_file(final_test_source(NUMBER), names_of(all_lessons())) == []


@pytest.mark.long
def test_a_new_test_has_three_rounds_that_the_lesson_checker_accepts() -> None:
    source = final_test_source(NEW_TESTS[NUMBER])
    assert read_bytes(source).decode().count("{decide}") == 3
    assert check_file(source, names_of(all_lessons())) == []


CLEAR = GeneratedQuestion(
    lesson="a-leader-falls",
    before=["timeout S1", "until leader == S1 within 100ms", "crash S2", "crash S3"],
    text="S1 is the leader.",
    question="S1 crashes, too. Is there a leader 100 ms later?",
    choices={"Yes": "any_leader", "No": "not any_leader"},
    expected=1,
    after=["crash S1"],
    within="100 ms",
    because="Two of five servers are not a majority.",
)


def test_a_question_with_one_correct_answer_is_clear() -> None:
    assert CLEAR.is_clear()


def test_a_question_is_not_clear_if_its_explanation_expects_another_answer() -> None:
    assert not attrs.evolve(CLEAR, expected=0).is_clear()


def test_a_question_is_not_clear_if_the_window_already_shows_the_answer() -> None:
    assert not attrs.evolve(CLEAR, before=["run 1ms"], after=[]).is_clear()


def test_a_question_is_not_clear_if_another_course_of_events_changes_the_answer() -> None:
    assert not attrs.evolve(CLEAR, alternatives=[["restart S2"]]).is_clear()


def test_a_question_is_not_clear_if_the_answer_depends_on_random_numbers() -> None:
    question = attrs.evolve(
        CLEAR, before=["run 1ms"], choices={}, answer="leader", until="any_leader", after=[]
    )
    assert not any(attrs.evolve(question, expected=server).is_clear() for server in range(1, 6))
