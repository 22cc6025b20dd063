"""Students keep the progress that they stored in the guided versions of lessons 24 to 26."""

import pytest

from raftviz.teaching.lessons.library.catalog import find_lesson, read_file
from raftviz.teaching.lessons.progress.student_progress import LessonProgress
from tests.teaching.lessons.progress.guided_hunts import GUIDED, guided_progress


@pytest.mark.parametrize("name", GUIDED)
def test_finished_steps_and_the_score_stay(name: str) -> None:
    ids = read_file(find_lesson(name)).ids
    steps, questions = GUIDED[name]
    assert ids.steps == steps
    for done in range(1, len(steps) + 1):
        expected = LessonProgress(frozenset(steps[:done]), len(questions) - 1, len(questions))
        assert guided_progress(name, done).progress_in(ids) == expected


@pytest.mark.parametrize("name", GUIDED)
def test_an_old_answer_does_not_answer_a_question_of_the_hunt(name: str) -> None:
    ids = read_file(find_lesson(name)).ids
    store = guided_progress(name, len(ids.steps))
    assert store.answers(ids).keys().isdisjoint(ids.questions)
    assert not any(answer.question in ids.questions for answer in store.first_answers(ids))
    assert store.found_bugs(ids) == set()
    for question in ids.questions:
        store.answered(name, question, right=True)
    assert all(store.answers(ids)[question] for question in ids.questions)
