"""Tests that a teacher limits to topics and to a number of questions, and rounds as homework."""

import pytest

from raftviz.teaching.homework import quiz_pool
from raftviz.teaching.homework.scoring import score
from raftviz.teaching.lessons.final_test.generator import final_test
from raftviz.teaching.lessons.final_test.links import link_of, read_link
from raftviz.teaching.lessons.library.source import LessonText, final_test_source
from raftviz.teaching.lessons.model.evidence import Evidence
from raftviz.teaching.lessons.model.final_test_numbers import (
    CORE_TOPICS,
    MOST_QUESTIONS,
    TOPIC_NAMES,
    Selection,
    name_of_test,
    number_of_test,
    selection_of,
)
from raftviz.teaching.lessons.parsing.editions import edition_of
from raftviz.teaching.lessons.parsing.outline import shipped_summaries
from raftviz.teaching.rounds.topics import SUBJECTS
from raftviz.teaching.slides.class_plan import read_plan
from tests.teaching.homework.graded_class import HEAD, assignment, submission, with_pools, work

PRACTICE = f"{HEAD}- 6 points: [A](test:practice?topics=terms,commit&questions=3)\n"
CHANGED = "stored tests need this edition; if you reworded a text, test_first_wordings.py names the line to add"


def test_tests_and_exams_have_the_same_topics():
    assert (*SUBJECTS,) == TOPIC_NAMES


@pytest.mark.parametrize(
    "chosen",
    [
        Selection(),
        Selection(("elections",), 1),
        Selection(("clients",), 1),
        Selection(("commit", "members"), 7),
        Selection(TOPIC_NAMES, MOST_QUESTIONS, is_practice=True),
    ],
)
def test_a_selection_survives_its_link_and_the_name_of_a_test(chosen):
    assert read_link(link_of(chosen)).chosen == chosen
    for number in (chosen.numbers[0], chosen.numbers[-1]):
        assert selection_of(number_of_test(name_of_test(number))) == chosen


@pytest.mark.parametrize("edition", range(1, 6))
def test_the_numbers_of_an_old_link_contain_its_selection(edition):
    chosen, numbers = read_link(f"test:practice?questions=20&edition={edition}")
    assert chosen == Selection(CORE_TOPICS, 20, is_practice=True)
    for number in (numbers[0], numbers[-1]):
        assert selection_of(number_of_test(name_of_test(number))) == chosen


@pytest.mark.parametrize(
    "number", [0, 40_000, 299_999_999, 300_000_000, 1_280_000, 13_420_000, 999_999_999]
)
def test_a_number_without_a_selection_is_no_test(number):
    assert number_of_test(name_of_test(number)) == 0


@pytest.mark.parametrize(
    "link",
    [
        "test:personal?questions=3",
        "test:practice?topics=",
        "test:practice?topics=comit",
        "test:practice?topics=reads",
        "test:practice?topic=commit",
        "test:practice?questions=0",
        "test:practice?edition=0",
        "test:practice?edition=6",
        "test:rounds?edition=5",
        "test:practice?questions=21",
        "test:practice?questions=2&questions=3",
    ],
)
def test_a_wrong_link_is_refused(link):
    with pytest.raises(ValueError, match="“"):
        read_link(link)


@pytest.mark.long
@pytest.mark.parametrize(
    ("link", "place", "edition"),
    [
        ("test:personal-2", 12, "ccc2740bf906a4c3"),
        ("test:practice?questions=15", 7, "ed39bedba06c3b4a"),
        ("test:personal-2?topics=elections&questions=6", 7, "a999d5df6f211fa8"),
        ("test:personal-2?topics=commit&questions=5", 7, "a31f793be1832895"),
        ("test:personal-2?topics=terms,replication,persistence&questions=12", 7, "0f6c38a33333e9e7"),
        ("test:personal-2?topics=elections,replication&questions=16&edition=2", 7, "a29210cee54b9913"),
        ("test:personal-2?topics=replication,commit&questions=18&edition=3", 7, "4f8620d28d37c468"),
        ("test:questions", 7, "5497d5a300d17d5e"),
        ("test:rounds?questions=15", 7, "e1e3c8d3270acfa3"),
        ("test:questions?topics=terms,persistence&questions=4", 7, "f05ea9eb187c938d"),
    ],
)  # fmt: skip
def test_the_questions_of_a_link_never_change(link, place, edition):
    assert edition_of(final_test(read_link(link).numbers[place]).encode()) == edition, CHANGED


@pytest.mark.slow
def test_a_suggested_final_test_keeps_its_questions():
    assert edition_of(final_test(30_007).encode()) == "e1e0bc2d88d55200", CHANGED


@pytest.mark.slow
@pytest.mark.parametrize(("skill", "points"), [(1, 6), (0, 0)])
def test_rounds_are_graded_by_their_first_answers(skill, points):
    made = submission(evidence=work(skill, PRACTICE), text=PRACTICE)
    (item,) = score(assignment(PRACTICE), made).items
    assert (item.parts, item.points, item.fault) == (3, points, "")


@pytest.mark.long
@pytest.mark.parametrize(("skill", "points"), [(1, 12), (0, 0)])
def test_all_kinds_of_puzzles_are_graded(skill, points):
    text = (
        f"{HEAD}- 12 points: [A](test:practice?topics=replication,commit&questions=12&edition=3)\n"
    )
    (item,) = score(assignment(text), submission(evidence=work(skill, text), text=text)).items
    assert (item.points, item.fault) == (points, "")


@pytest.mark.long
@pytest.mark.parametrize(("skill", "points"), [(1, 10), (0, 0)])
def test_the_further_topics_are_graded_beside_a_core_topic(skill, points, monkeypatch):
    monkeypatch.setattr(quiz_pool, "POOL_SIZE", 1)
    plan = f"{HEAD}- 10 points: [A](test:questions?topics=commit,clients,reads,snapshots,members)\n"
    text = with_pools(read_plan(plan.encode())).text
    (item,) = score(assignment(text), submission(evidence=work(skill, text), text=text)).items
    assert (item.points, item.fault) == (points, "")


def test_an_untouched_test_has_the_chosen_number_of_questions():
    made = submission(evidence=Evidence(), text=PRACTICE)
    assert score(assignment(PRACTICE), made).items[0].parts == 3


@pytest.mark.long
@pytest.mark.parametrize("is_practice", [True, False])
@pytest.mark.parametrize(
    ("topic", "chapters"),
    [("elections", 1), ("terms", 1), ("replication", 2), ("commit", 3), ("persistence", 3)],
)
@pytest.mark.usefixtures("shipped")
def test_a_topic_needs_no_lesson_of_a_later_chapter(topic, chapters, is_practice):
    chapter_of = {lesson.name: lesson.part for lesson in shipped_summaries()}
    number = Selection((topic,), 8, is_practice=is_practice).numbers[0]
    test = LessonText.read(final_test_source(number)).parse()
    needed = {chapter_of[step.predictions[0].lesson] for step in test.steps}
    assert needed <= {*("Elections", "The log", "Safety")[:chapters]}
