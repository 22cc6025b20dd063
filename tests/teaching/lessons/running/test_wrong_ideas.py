"""Tests of the runs that refute wrong answers."""

import attrs
import pytest

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.authoring.checker import check_lesson
from raftviz.teaching.lessons.library.catalog import find_lesson, read_file
from raftviz.teaching.lessons.model.pointing import PointQuestion, targets_of
from raftviz.teaching.lessons.parsing.editions import edition_of
from raftviz.teaching.lessons.running.misjudged_election import misjudged_election
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.solution_walk import walk
from tests.teaching.lessons.sample_ideas import CURE, IDEA, WINNERS
from tests.teaching.lessons.sample_lessons import HEAD, lesson, start_lesson

BUG = "variant-on commit_needs_all"


def faults(body: str) -> list[str]:
    return [fault.sentence for fault in check_lesson(lambda _: lesson(body), {"test"})]


@pytest.mark.slow
@pytest.mark.parametrize(
    "preparation",
    [
        BUG,
        'variant-on "commits: copies == servers"',
        "cluster 4\ntimeout S1\nrun 80ms\ncrash S4",
    ],
)
def test_an_idea_that_fails_passes_the_check(preparation: str) -> None:
    assert faults(CURE.replace(BUG, preparation)) == []


@pytest.mark.long
@pytest.mark.parametrize(
    ("old", "new", "words"),
    [
        (BUG, "", "doesn't fail"),
        ('copies("x=1") == 2 and ', "", "true before"),
        ("  crash S3", "", "nothing happens"),
        ("crash S3", "restart S3", "no effect"),
        ("run 100ms", "run 3000s", "more than"),
        ("A majority", "A majority `believes: all`", "is the correct answer"),
    ],
)
def test_the_check_reports_an_idea_that_shows_no_failure(old: str, new: str, words: str) -> None:
    (fault,) = faults(CURE.replace(old, new))
    assert words in fault


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("ending: The client waits.", ""),
        (BUG, "from: nowhere"),
        (BUG, 'bookmark "a"\nbranch "b" from "a"'),
        ("S3 crashes.", "[S3](card:S3) crashes."),
        ("believes: all", "believes: al"),
        (IDEA, IDEA * 2),
    ],
)
def test_a_malformed_idea_is_refused_at_a_line(old: str, new: str) -> None:
    with pytest.raises(ScriptError) as raised:
        lesson(CURE.replace(old, new))
    assert raised.value.line > HEAD.count("\n")


def test_adding_an_idea_keeps_the_edition_and_the_places_of_blocks() -> None:
    before = CURE.replace(IDEA, "").replace(" `believes: all`", "")
    assert edition_of((HEAD + before).encode()) == edition_of((HEAD + CURE).encode())
    assert len(lesson(before).steps[0].blocks) == len(lesson(CURE).steps[0].blocks)


@pytest.mark.parametrize(("marks", "result"), [(0, "S2 wins"), (2, "S3 loses"), (3, "S3 loses")])
def test_the_election_is_that_of_a_misjudged_server(marks: int, result: str) -> None:
    run = start_lesson(WINNERS)
    assert result in misjudged_election(run.questions.answer(marks), run.session).ending


@pytest.mark.long
@pytest.mark.usefixtures("shipped")
@pytest.mark.parametrize(
    "name",
    [
        "a-leader-falls",
        "who-may-lead",
        "what-is-committed",
        "what-must-be-on-disk",
        "changing-members",
    ],
)
def test_each_running_server_of_the_course_has_its_election(name: str) -> None:
    run, missing = LessonRun(read_file(find_lesson(name))), []
    for part in walk(run, range(len(run.lesson.steps))):
        question = part.answer and part.answer.question
        if isinstance(question, PointQuestion) and question.where.text == "can_win(it)":
            for value, target in targets_of(question, 0).items():
                wrong = attrs.evolve(part.answer, value=int(part.answer.value) ^ int(value))
                is_up = part.start.moment.state.hosts[target.server].is_up
                if is_up and not misjudged_election(wrong, run.session):
                    missing.append((question.id, target.server))
    assert missing == []
