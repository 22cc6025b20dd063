"""Challenges and hunts accept each route to their goal, and their texts are true for each route."""

import re

import attrs
import pytest

from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.teaching.lessons.library.catalog import find_lesson
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.model.blocks import Prose
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.running.challenge import best_known
from raftviz.teaching.lessons.running.runner import LessonRun
from tests.course import shipped_lessons
from tests.teaching.lessons.running.wanderer import make_move, wait

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

CHALLENGES = [found.lesson for found in shipped_lessons() if found.lesson.is_challenge]

each_challenge = pytest.mark.parametrize("challenge", CHALLENGES, ids=lambda lesson: lesson.name)


def lesson_with(name: str, bug: str = "") -> Lesson:
    text = LessonText.read(find_lesson(name))
    return attrs.evolve(text, draw=text.parse().candidates.index(bug) if bug else 0).parse()


def played(lesson: Lesson, step: int, moves: str) -> LessonRun:
    """Return the run after these actions and waiting times in ms."""
    run = LessonRun(lesson)
    run.go(step - 1)
    for move in moves.split("; "):
        if move.isdigit():
            wait(run, int(move) * 1000)
        else:
            make_move(run, act_from_text(move, lesson.settings.servers))
    return run


def prose(lesson: Lesson) -> list[str]:
    return [block.text for step in lesson.steps for block in step.all(Prose)]


@each_challenge
def test_no_text_confuses_a_later_leader_with_the_leader_of_a_later_term(challenge):
    """A late vote can still elect the leader of an earlier term, which may lack a committed entry."""
    assert b"later leader" not in challenge.data


@each_challenge
def test_a_hint_that_dictates_an_election_says_where_it_begins(challenge):
    hints = (hint.text for hint in challenge.steps[0].hints)
    assert not [hint for hint in hints if re.match(r"(Elect|Let) S\d", hint)]


@each_challenge
def test_a_challenge_says_if_its_no_op_differs_from_what_the_course_has_taught(challenge):
    is_taught = challenge.order >= lesson_with("what-is-committed").order
    if challenge.rules.allows("copy") and challenge.settings.options.no_op != is_taught:
        assert "no-op" in " ".join(prose(challenge)[:-1])


def test_figure_8_knows_the_route_on_which_the_former_leader_deletes_the_booking():
    moves = "elect S5; reach S5 -> S1 S2 S3 S4; request book Bob to S5 from C2; elect S1"
    moves += "; reach S1 -> S3; reach S1 -> S4; copy S1 -> S3; copy S5 -> S2"
    run = played(lesson_with("figure-8"), 1, moves)
    assert run.observer.challenge_result.acts == best_known(run.lesson)
    assert "still win" not in prose(run.lesson)[-1]


def test_a_dropped_request_can_be_part_of_a_second_without_a_leader():
    def wins(server: int) -> bool:
        drops = "; drop RequestVoteResponse * -> *" * 2
        moves = f"drop RequestVote S2 -> S{server}; 30{drops}; 1100"
        return played(lesson_with("leaderless"), 1, moves).current.is_done

    assert any(map(wins, (1, 3, 4, 5)))


def test_the_split_votes_leave_the_numbers_to_the_student():
    assert not re.search(rb"\d to \d", lesson_with("three-split-votes").data)


@pytest.mark.parametrize(
    ("name", "bug"),
    [("a-wrong-balance", "ack_before_commit"), ("told-too-early", "count_next_index")],
)
def test_a_timeout_can_show_the_bug(name, bug):
    assert played(lesson_with(name, bug), 2, "timeout S2; 1500").current.is_done


@pytest.mark.parametrize("bug", ["no_sessions", "ack_before_commit"])
def test_waiting_is_no_failure(bug):
    assert not played(lesson_with("a-wrong-balance", bug), 2, "1500").current.done_tasks


def test_only_the_hunt_with_two_of_four_copies_explains_why_nothing_is_lost():
    def explains(bug: str) -> bool:
        return any(
            "membership change" in text for text in prose(lesson_with("told-too-early", bug))
        )

    assert (explains("even_majority"), explains("count_next_index")) == (True, False)


def test_the_hunt_about_the_timer_needs_no_guess_and_asks_for_nothing_impossible():
    lesson = lesson_with("election-timer")
    assert not any(question.is_guess for step in lesson.steps for question in step.predictions)
    assert b"Try to delay" not in lesson.data
