"""An assignment can be corrected after students have worked on it."""

from pathlib import Path

import attrs
import pytest

from raftviz.teaching.homework import grading, scoring
from raftviz.teaching.homework.corrections import correction_of, with_versions
from raftviz.teaching.homework.graded_file import GradedFile
from raftviz.teaching.homework.item_versions import is_same_text
from raftviz.teaching.homework.scoring import score
from raftviz.teaching.homework.student_work import AnsweredQuestion, TaskRun, work_on
from raftviz.teaching.homework.submission import Submission
from raftviz.teaching.homework.work_matching import version_of
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from tests.teaching.homework.graded_class import HEAD, assignment, hand_in, submission
from tests.teaching.homework.sample_assignments import (
    FIVE,
    FOUR,
    KEY,
    OTHER,
    QUESTION,
    THREE,
    WITHOUT_ID,
    answered,
    file_of,
    file_without_version,
)

REWORDED = ("Three", "3 servers")

_LESSON = """---
title: Own
seed: 1
---
# First
Some text.
```{predict} Is it frist?
- [x] Yes
- [ ] No
```
```{predict} Is it last?
- [ ] Yes
- [x] No
```
# Second
```{predict} Which one?
- [x] Left
- [ ] Right
```"""
_FILE = "".join(f"  | {line}\n" for line in _LESSON.splitlines())
LESSON = f"{HEAD}- 3 points: [Own](lesson:own)\n\n  ```{{file}} own.md\n{_FILE}  ```\n"


def saved(old: str, new: str) -> str:
    return correction_of(old.encode(), new.encode()).data.decode()


def points(text: str, file: Submission) -> list[float | None]:
    items = score(assignment(text), file).items
    assert not any(item_score.fault for item_score in items)
    return [None if item_score.is_changed else item_score.points for item_score in items]


def after_editing(old: str, new: str, store: ProgressStore) -> list[float | None]:
    return points(new, file_of(old, store))


def from_earlier_release(old: str, new: str, store: ProgressStore) -> list[float | None]:
    return points(saved(old, new), attrs.evolve(file_of(old, store), version="", results={}))


def after_opening(old: str, new: str, store: ProgressStore) -> list[float | None]:
    """The student opens the corrected file, answers again, and hands in."""
    return points(new, file_of(new, answered(new, 0, store=store)))


def test_work_keeps_its_points_if_an_earlier_release_has_missed_a_numbered_item():
    numbered = QUESTION + "2. 3 points: [Partitions](lesson:partitions)\n"
    assert after_editing(QUESTION, numbered, answered(QUESTION, 0))[0] == 2


@pytest.mark.slow
@pytest.mark.parametrize("way", [after_editing, from_earlier_release, after_opening])
@pytest.mark.parametrize(
    ("change", "expected"),
    [
        (("servrs are needed", "servers form a majority"), [2, 0, 0]),
        (("2 points", "5 points"), [5, 0, 0]),
        (("Four", "For"), [2, None, 0]),
        (KEY, [0, 2, 0]),
        ((THREE + FOUR + FIVE, FIVE + THREE + FOUR), [2, 0, 0]),
        ((THREE, f"  - [ ] Two\n{THREE}"), [2, 0, 0]),
        ((FOUR, ""), [2, None, 0]),
        (("Four", "Six"), [2, None, 0]),
    ],
)
def test_each_first_answer_is_graded_as_the_same_choice(way, change, expected):
    new = QUESTION.replace(*change)
    assert [way(QUESTION, new, answered(QUESTION, at))[0] for at in range(3)] == expected


@pytest.mark.parametrize("way", [after_editing, from_earlier_release, after_opening])
@pytest.mark.parametrize(
    ("change", "expected"),
    [
        (("frist", "first"), 2),
        (("# Second", "# The other step"), 2),
        (("[x] Left\n  | - [ ] Right", "[x] Right\n  | - [ ] Left"), 3),
    ],
)
def test_a_lesson_of_the_teacher_can_be_corrected(way, change, expected):
    assert way(LESSON, LESSON.replace(*change), answered(LESSON, 0, 1, 1)) == [expected]


@pytest.mark.parametrize(
    ("old", "new"),
    [
        (QUESTION, QUESTION.replace(*REWORDED)),
        (QUESTION, QUESTION.replace(*KEY).replace("are needed", "of seven are needed")),
        (LESSON, LESSON.replace("seed: 1", "seed: 2")),
        (LESSON, LESSON.replace("frist", "?").replace("last", "frist").replace("it ?", "it last")),
    ],
    ids=["correct choice", "text and key", "run", "order of questions"],
)
def test_an_item_with_another_meaning_gets_no_points(old, new):
    assert after_editing(old, new, answered(old, 0)) == [None]


def test_the_teacher_can_call_a_change_a_rewording():
    first = saved(QUESTION, second := QUESTION.replace("servrs", "servers"))
    correction = correction_of(first.encode(), second.replace(*REWORDED).encode())
    assert after_editing(QUESTION, correction.reworded.decode(), answered(QUESTION, 0)) == [2]


@pytest.mark.parametrize(
    "new",
    [QUESTION.replace("Three", "Thre"), QUESTION.replace(*KEY).replace("many", "any")],
    ids=["choice", "text and key"],
)
def test_similar_spelling_counts_only_after_a_confirmation(new):
    text, file = saved(QUESTION, new), file_of(QUESTION, answered(QUESTION, 2))
    assert points(text, file) == [None]
    assert points(correction_of(text.encode(), new.encode()).reworded.decode(), file) == [0]


def test_a_correction_of_an_earlier_release_keeps_its_points():
    text = (Path(__file__).parents[2] / "data" / "corrected-assignment.plan.md").read_text("utf-8")
    assert after_editing(QUESTION, text, answered(QUESTION, 0)) == [2]


def test_a_file_without_a_version_survives_a_corrected_typo():
    assert points(WITHOUT_ID.replace("servrs", "servers") + OTHER, file_without_version()) == [2, 1]


@pytest.mark.parametrize(("is_reworded", "expected"), [(False, [None, 1]), (True, [2, 1])])
def test_the_original_matches_a_file_without_a_version(is_reworded, expected):
    old, new = assignment(WITHOUT_ID + OTHER), assignment(WITHOUT_ID.replace(*REWORDED) + OTHER)
    text = with_versions(new, [version_of(old)], is_reworded=is_reworded).data.decode()
    assert points(text, file_without_version()) == expected


def test_an_added_item_stays_empty():
    assert after_editing(QUESTION, QUESTION + OTHER, answered(QUESTION, 0)) == [2, None]


def test_a_dropped_item_does_not_affect_the_others():
    assert after_editing(QUESTION + OTHER, QUESTION, answered(QUESTION + OTHER, 0)) == [2]


@pytest.mark.parametrize(
    ("old", "change", "expected"),
    [
        (WITHOUT_ID, ("servrs", "servers"), 2),
        (WITHOUT_ID, ("servrs", "of seven"), None),
        (LESSON, ("frist", "first"), 1),
        (QUESTION, KEY, 0),
        (QUESTION, (THREE + FOUR, FOUR + THREE), None),
    ],
)
def test_an_earlier_release_and_a_text_editor_give_points_or_an_empty_cell(old, change, expected):
    file = attrs.evolve(file_of(old, answered(old, 0)), version="")
    assert points(old.replace(*change), file) == [expected]


def test_a_corrected_key_does_not_hide_a_differing_replay():
    file = file_of(QUESTION, answered(QUESTION, 1))
    results = {id_: result._replace(correct_parts=1) for id_, result in file.results.items()}
    (item,) = score(assignment(QUESTION.replace(*KEY)), attrs.evolve(file, results=results)).items
    assert item.fault


@pytest.mark.parametrize(
    ("old", "new"), [("S1", "S2"), ("committed", "uncommitted"), ("a < b", "a > b"), ("10", "100")]
)
def test_another_meaning_is_no_typo(old, new):
    assert not is_same_text(old, new)


def test_a_damaged_former_version_is_ignored():
    text = saved(QUESTION, QUESTION.replace(*KEY)).replace("version: ", "version: x")
    assert assignment(text).former_versions == ()


def test_saving_without_a_change_says_nothing():
    text = saved(QUESTION, new := QUESTION.replace(*KEY))
    assert correction_of(text.encode(), new.encode()).sentences == ()


def test_changed_points_need_no_replay_and_no_worker(tmp_path, monkeypatch):
    paths, replays = (
        [hand_in(tmp_path, file_of(QUESTION, answered(QUESTION, 0)))],
        grading.Replays(),
    )
    *_, book = grading.grade_files(assignment(QUESTION), paths, jobs=0, replays=replays)
    monkeypatch.delattr(scoring, "score_item")
    monkeypatch.delattr(grading, "ProcessPool")
    new = assignment(saved(QUESTION, QUESTION.replace("2 points", "7 points")))
    *_, book = grading.grade_files(new, paths, jobs=2, replays=replays)
    assert book.rows[0].points == (7,)


class TestSeeingTheWork:
    def parts(self, homework, file):
        graded = GradedFile("", "1", "Ada", score(homework, file), {}, (), file)
        return work_on(homework, graded, homework.items[0].id).parts

    def test_a_question_has_the_given_and_the_correct_answer(self):
        parts = self.parts(assignment(LESSON), file_of(LESSON, answered(LESSON, 1)))
        assert [(part.given, part.right) for part in parts] == [
            ("No", "Yes"),
            ("", "No"),
            ("", "Left"),
        ]

    def test_an_answer_that_has_gone_is_shown(self):
        file = file_of(QUESTION, answered(QUESTION, 1))
        (part,) = self.parts(assignment(QUESTION.replace(FOUR, "")), file)
        assert part == AnsweredQuestion("How many servrs are needed?", "Four", "Three")

    @pytest.mark.slow
    def test_each_finished_task_has_a_run(self):
        tasks = [
            part for part in self.parts(assignment(), submission()) if isinstance(part, TaskRun)
        ]
        assert {run.start.branch is run.end.branch and run.is_done for run in tasks} == {True}
