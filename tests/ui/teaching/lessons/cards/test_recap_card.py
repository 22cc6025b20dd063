"""The end of a lesson says what the student can now do, and its score leaves out guesses."""

from pathlib import Path

import pytest

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.parsing.outline import lesson_summary
from raftviz.teaching.lessons.progress.course import course_item
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from tests.course import shipped_lessons
from tests.teaching.lessons.sample_lessons import HEAD, lesson, lesson_file
from tests.ui.teaching.lessons.lesson_panel import panel, words
from tests.ui.user import Person

pytestmark = pytest.mark.slow

WITH_SKILL = HEAD.replace("seed:", "skill: count votes\ngoals: [term, vote]\nseed:")
OPTIONS = "- [x] Yes\n- [ ] No\n"
BODY = (
    f"# Guess\n\nA text.\n\n```{{predict}} Will it?\n{OPTIONS}guess: yes\n```\n"
    f"# First\n\nA text.\n\n```{{predict}} One?\n{OPTIONS}```\n"
    f"# Second\n\nA text.\n\n```{{predict}} Two?\n{OPTIONS}```\n"
    "# End\n\nThat's all.\n"
)
RIGHT, WRONG = 0, 1
ANOTHER_LOOK = "Worth another look"


@pytest.fixture
def person(shared_window) -> Person:
    person = shared_window.open(Session.of_settings(Settings()))
    person.window.lessons.progress.store = ProgressStore()
    return person


def recap(
    person: Person, folder: Path, *answers: int, head: str = WITH_SKILL, body: str = BODY
) -> str:
    """Give these answers, skip the remaining questions, and return the words of the closing screen."""
    lessons = person.window.lessons
    lessons.resume(lesson_file(folder, body, head))
    for number, answer in enumerate(answers, 1):
        lessons.steps.answer(answer)
        lessons.steps.answer(RIGHT)
        lessons.steps.go(number)
    lessons.steps.go(3)
    lessons.go_forward()
    assert lessons.is_closing
    return words(panel(person))


def home_state(person: Person) -> str:
    ids = lesson_summary(Path("test.md"), HEAD + BODY).ids
    return course_item(person.window.lessons.progress.store, ids, "A title", 10).state


def test_it_says_what_the_student_can_now_do(person, tmp_path):
    assert "You can now count votes." in recap(person, tmp_path, RIGHT, RIGHT, RIGHT)


def test_skipped_steps_earn_no_skill(person, tmp_path):
    assert "You can now" not in recap(person, tmp_path, RIGHT)


def test_steps_are_numbered_within_their_part(person, tmp_path):
    body = BODY.replace("# Second\n", "# Second\n\n```{part} Again\n```\n")
    assert "do steps 1 and 2 of part 1, and step 1 of part 2." in recap(person, tmp_path, body=body)


def test_a_lesson_without_a_skill_just_says_that_it_is_finished(person, tmp_path):
    text = recap(person, tmp_path, RIGHT, RIGHT, RIGHT, head=HEAD)
    assert ("finished this lesson" in text, "You can now" in text) == (True, False)


def test_the_glossary_stays_one_click_away(person, tmp_path):
    assert "word:vote" in recap(person, tmp_path, RIGHT, RIGHT, RIGHT)


@pytest.mark.parametrize("guess", [RIGHT, WRONG])
def test_no_score_counts_a_guess(person, tmp_path, guess):
    assert "1 of 2 right" in recap(person, tmp_path, guess, RIGHT, WRONG)
    assert "1 of 2 right" in home_state(person)


def test_the_score_says_that_it_leaves_out_guesses(person, tmp_path):
    assert "Guesses don't count." in recap(person, tmp_path, RIGHT, RIGHT, WRONG)


def test_a_wrong_answer_from_before_the_question_was_a_guess_is_no_mistake(person, tmp_path):
    person.window.lessons.progress.store.answered("test", "will-it", right=False)
    assert ANOTHER_LOOK not in recap(person, tmp_path, RIGHT, RIGHT, RIGHT)
    assert "2 of 2 right" in home_state(person)


def test_the_teachers_export_keeps_a_right_guess(person, tmp_path):
    recap(person, tmp_path, RIGHT, RIGHT, WRONG)
    lessons = person.window.lessons
    assert ",test,4,2,3," in lessons.progress.store.as_csv([lessons.run.lesson.ids])


def test_only_wrong_answers_get_steps_to_repeat_instead_of_a_score(person, tmp_path):
    text = recap(person, tmp_path, WRONG, WRONG, WRONG)
    assert {"First", "Second"} <= {*text.partition(ANOTHER_LOOK)[2].splitlines()}
    assert ("0 of" in text, home_state(person)) == (False, "Finished")


@pytest.mark.parametrize(
    ("first", "last", "id_"),
    [("", "", "will-it"), ("was: Old words?\n", "", "old-words"), ("", "id: own\n", "own")],
)
def test_the_home_page_finds_a_guess_under_its_id(first, last, id_):
    body = f"# A\n\nA text.\n\n```{{predict}} Will it?\n{first}{OPTIONS}guess: yes\n{last}```\n"
    summary = lesson_summary(Path("test.md"), HEAD + body)
    assert summary.ids.guesses == lesson(body).ids.guesses == {id_}


@pytest.mark.usefixtures("shipped")
def test_the_home_page_knows_the_guesses_of_each_shipped_lesson():
    for found in shipped_lessons():
        summary = lesson_summary(found.path, found.lesson.data.decode())
        assert summary.ids.guesses == found.lesson.ids.guesses, found.name
