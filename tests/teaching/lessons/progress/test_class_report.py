"""Tests of the report about a class, which describes common mistakes of the students."""

from pathlib import Path

import pytest

from raftviz.raft.variants import VARIANTS
from raftviz.teaching.lessons.library.catalog import read_file
from raftviz.teaching.lessons.library.source import final_test_source
from raftviz.teaching.lessons.model.final_test_numbers import name_of_test, question_id
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.progress.class_report import LessonReport, class_report, report_text
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.lessons.running.answers import belief_text, implied_beliefs, result_of_test
from raftviz.teaching.lessons.running.step_progress import Poll
from tests.teaching.lessons.sample_lessons import HEAD, lesson, start_lesson

BODY = """
# Who wins?

S1 leads.

```{predict} Can S2 win without the entry?
- [ ] Yes, it asks first `believes: no_log_check`
- [ ] Yes, it is lucky
- [x] No
check: leader == S1
until: leader != S1
within: 100 ms
id: win
```

```{predict} Can S3 win without the entry?
- [ ] Yes `believes: no_log_check`
- [x] No
check: leader == S1
until: leader != S1
within: 100 ms
id: again
```
"""


@pytest.fixture
def asked() -> Lesson:
    return lesson(BODY)


def answer(path: Path, student: str, question: str, chosen: str) -> None:
    ProgressStore(path, student).answered("test", question, right=chosen == "No", chosen=chosen)


def report(asked: Lesson, *paths: Path) -> LessonReport:
    (found,) = class_report([asked], [ProgressStore(path) for path in paths])
    return found


class TestReport:
    def test_the_same_mistake_in_two_answers_of_a_student_counts_only_once(
        self, asked: Lesson, tmp_path: Path
    ) -> None:
        path = tmp_path / "progress.sqlite"
        answer(path, "Ada", "win", "Yes, it asks first")
        answer(path, "Ada", "again", "Yes")
        answer(path, "Bea", "again", "Yes")
        answer(path, "Carl", "win", "No")
        found = report(asked, path)
        assert (found.students, found.answers, found.correct) == (3, 4, 1)
        (mistake,) = found.mistakes
        assert mistake.text.startswith("2 of 3 students")
        assert belief_text("no_log_check") in mistake.text

    def test_a_wrong_answer_that_implies_no_variant_is_quoted(
        self, asked: Lesson, tmp_path: Path
    ) -> None:
        path = tmp_path / "progress.sqlite"
        answer(path, "Ada", "win", "Yes, it is lucky")
        answer(path, "Ada", "again", "No")
        (mistake,) = report(asked, path).mistakes
        assert mistake.text.startswith("1 of 1 student ")
        assert "“Yes, it is lucky”" in mistake.text

    def test_the_report_combines_the_students_of_several_computers(
        self, asked: Lesson, tmp_path: Path
    ) -> None:
        paths = [tmp_path / "one.sqlite", tmp_path / "two.sqlite"]
        for path in paths:
            answer(path, "", "again", "Yes")
        assert report(asked, *paths).students == 2

    def test_lessons_without_answers_are_omitted(self, asked: Lesson, tmp_path: Path) -> None:
        assert class_report([asked], [ProgressStore(tmp_path / "progress.sqlite")]) == []

    def test_the_text_of_the_report_contains_lessons_and_mistakes(
        self, asked: Lesson, tmp_path: Path
    ) -> None:
        path = tmp_path / "progress.sqlite"
        answer(path, "Ada", "again", "Yes")
        found = report(asked, path)
        text = report_text([found])
        assert asked.title in text
        assert found.mistakes[0].text in text
        assert report_text([]) != ""


class TestPollResult:
    def test_a_poll_shows_how_many_students_made_the_same_mistake(self) -> None:
        run = start_lesson(BODY, HEAD)
        question = run.current.question
        assert question is not None
        texts = [question.options[at].text for at in question.order()]
        hands = [11 if "first" in text else 4 if "lucky" in text else 15 for text in texts]
        made = run.questions.answer(2.0, Poll(tuple(hands)))
        assert made is not None
        beliefs = implied_beliefs(made)
        assert beliefs["no_log_check"].startswith("11 of 30 students think that ")
        assert len(beliefs) == 1


def test_the_description_of_each_mistake_can_be_part_of_a_sentence() -> None:
    for variant in VARIANTS:
        text = belief_text(variant)
        assert text[0].islower()
        assert not text.endswith(".")


class TestFinalTests:
    def take(self, path: Path, student: str, number: int, *results: bool) -> ProgressStore:
        store = ProgressStore(path / "progress.sqlite", student)
        for place, right in enumerate(results, 1):
            store.answered(name_of_test(number), question_id(place), right=right, chosen="7")
        return store

    @pytest.mark.slow
    def test_the_report_has_the_numbers_that_the_student_saw(self, tmp_path: Path) -> None:
        store, test = (
            self.take(tmp_path, "Ada", 1, True, False, True),
            read_file(final_test_source(1)),
        )
        (found,) = class_report([], [store])
        lesson_progress = store.progress_in(test.ids)
        assert (found.lesson, found.correct, found.answers) == (test.title, 2, 10)
        assert (lesson_progress.correct_answers, lesson_progress.answered_questions) == (2, 10)
        assert "2 of 10" in result_of_test(test, store.answers(test.ids))

    @pytest.mark.slow
    def test_tests_of_single_students_share_one_report(self, tmp_path: Path) -> None:
        self.take(tmp_path, "Ada", 1, *[True] * 9)
        (found,) = class_report([], [self.take(tmp_path, "Bea", 2, False, *[True] * 8)])
        assert (found.students, found.correct, found.answers) == (2, 17, 20)
        assert [mistake.students for mistake in found.mistakes] == [2, 1]
