"""An assignment that is also a web page. ``tests/browsers/test_hand_in.py`` has the side of the browser."""

import attrs
import pytest

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.homework.corrections import correction_of
from raftviz.teaching.homework.gradebook import Score
from raftviz.teaching.homework.hand_in import submission_with
from raftviz.teaching.homework.identical_work import identical_groups
from raftviz.teaching.homework.page_form import PageLesson, hand_in_data
from raftviz.teaching.homework.scoring import score
from raftviz.teaching.homework.submission import SeenResult
from raftviz.teaching.lessons.model.evidence import (
    Attempt,
    Evidence,
    ProgressChange,
    TimedAction,
    is_task_id,
)
from raftviz.teaching.slides.class_plan import read_plan
from tests.teaching.homework.graded_class import (
    HEAD,
    PLAN,
    assignment,
    submission,
    work,
)
from tests.teaching.homework.page_items import page_items
from tests.teaching.homework.sample_assignments import (
    FOUR,
    KEY,
    QUESTION,
    THREE,
    as_page,
    with_lessons,
)

ROUNDS = f"{HEAD}- 2 points: [Rounds](test:practice?questions=2&edition=5)\n"


def only_variant(text: str) -> PageLesson:
    return next(page_items(assignment(as_page(text)))).variants[0]


def test_a_renamed_assignment_keeps_its_form() -> None:
    assert assignment(read_plan(as_page(QUESTION).encode()).renamed("Week 2").text).is_page


def test_an_unknown_form_is_refused() -> None:
    with pytest.raises(ScriptError, match="must be “window” or “page”"):
        assignment(as_page(QUESTION).replace("page", "tablet"))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("link", "need"),
    [
        ("exercise:may_vote", "runs the student's code"),
        ("lesson:three-split-votes", "is a challenge"),
        ("lesson:two-leaders", "is a bug hunt"),
        ("lesson:was-it-luck", "includes a measurement"),
    ],
)
def test_an_item_that_needs_the_window_is_named(link: str, need: str) -> None:
    with pytest.raises(ScriptError, match=f"“Extra” {need}"):
        with_lessons(as_page(f"{HEAD}- 1 point: [Extra]({link})\n"))


def test_students_get_all_tests_of_the_pool_and_no_others() -> None:
    (item,) = assignment(as_page(ROUNDS)).items
    assert {item.test_number(str(student_id)) for student_id in range(60)} == {*item.page_numbers}


def test_an_id_gets_the_same_test_in_each_release() -> None:
    (item,) = assignment(as_page(ROUNDS)).items
    assert [item.test_number(student_id) for student_id in ("1", "2", "ab 7", "AB７")] == [
        167679299,
        167679299,
        167679302,
        167679302,
    ]


@pytest.mark.slow
def test_the_questions_of_a_lesson_with_tasks_give_all_its_points() -> None:
    (attempt,) = work().attempts
    questions = tuple(id_ for id_ in attempt.ids if not is_task_id(id_))
    evidence = Evidence((attrs.evolve(attempt, ids=questions),))
    in_window, with_page = (
        score(assignment(text), submission(evidence=evidence, text=text)).total
        for text in (PLAN, as_page(PLAN))
    )
    assert in_window < with_page == 6


def test_equal_actions_are_listed_as_identical_work_only_without_a_page() -> None:
    actions = TimedAction(1, 100, "crash S1"), TimedAction(2, 200, "restart S1")
    evidence = Evidence((Attempt(("task",), (ProgressChange("observe", actions=actions),)),))
    works = dict.fromkeys("ab", (submission(evidence=evidence), Score(())))
    assert [*identical_groups(assignment(PLAN), works)] == [["a", "b"]]
    assert not [*identical_groups(assignment(as_page(PLAN)), works)]


def test_the_prepared_changes_do_not_show_the_key() -> None:
    assert only_variant(QUESTION).changes == only_variant(QUESTION.replace(*KEY)).changes


def test_the_data_for_handing_in_has_no_readable_choice() -> None:
    page = assignment(as_page(QUESTION))
    assert "Three" not in str(hand_in_data(page, page_items(page)))


@pytest.mark.parametrize(
    ("change", "is_kept"),
    [(KEY, True), (("2 points", "5 points"), True), ((THREE + FOUR, FOUR + THREE), False)],
)
def test_a_corrected_page_keeps_the_answers_that_mean_the_same(change, *, is_kept: bool) -> None:
    old, new = (only_variant(text).questions[0] for text in (QUESTION, QUESTION.replace(*change)))
    assert (old.key == new.key) == is_kept


@pytest.mark.slow
@pytest.mark.parametrize("text", [PLAN, ROUNDS], ids=["lesson", "rounds"])
@pytest.mark.parametrize("was_page", [False, True])
def test_a_file_keeps_its_points_if_the_form_changes(text: str, *, was_page: bool) -> None:
    old, new = (as_page(text), text) if was_page else (text, as_page(text))
    (item,) = assignment(old).items
    made = submission_with(assignment(old), "Ada", "1", {item.id: work(1, old)})
    before = score(assignment(old), made)
    seen = SeenResult(item.edition("1"), before.items[0].correct_parts)
    assert score(assignment(new), attrs.evolve(made, results={item.id: seen})) == before


def test_a_correction_says_what_another_form_changes() -> None:
    sentences = " ".join(correction_of(ROUNDS.encode(), as_page(ROUNDS).encode()).sentences)
    assert "get different tests and practice rounds" in sentences
