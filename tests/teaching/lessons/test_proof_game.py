"""The games of lesson 12 end as its text says, whichever majority the student chooses."""

import pytest

from raftviz.core.explain.point import resting_point
from raftviz.core.sim.actions.types import Elect
from raftviz.teaching.lessons.running.runner import LessonRun
from tests.course import shipped_lessons
from tests.teaching.lessons.running.wanderer import make_move, outlook_of

COMMITTED, OLD_BOOKING, OWN_TERM = range(3)
VOTERS = [(1, 2), (2, 3), (1, 4), (3, 4)]


def game(number: int) -> LessonRun:
    """Return the lesson at the start of its task with this index."""
    lesson = next(found.lesson for found in shipped_lessons() if found.name == "why-raft-is-safe")
    assert lesson is not None
    run = LessonRun(lesson)
    run.go([at for at, step in enumerate(lesson.steps) if step.tasks][number])
    if run.current.action_to_play:
        run.play_action()
        run.reveals.leave()
    return run


@pytest.mark.parametrize("number", [COMMITTED, OWN_TERM])
@pytest.mark.parametrize("voters", VOTERS)
def test_the_ring_shows_the_chosen_majority_and_a_shared_server(number, voters):
    run = game(number)
    make_move(run, Elect(5, voters))
    argument = resting_point(run.session).subject.argument
    assert [group.servers for group in argument.groups] == [{1, 2, 3}, {5, *voters}]
    assert argument.witness in {1, 2, 3} & {*voters}


@pytest.mark.parametrize(
    ("number", "candidates"), [(COMMITTED, (4, 5)), (COMMITTED, (5, 5, 4, 4)), (OWN_TERM, (4, 5))]
)
def test_a_game_ends_when_each_candidate_of_its_task_has_lost(number, candidates):
    run = game(number)
    for candidate in candidates:
        assert not run.current.is_done
        assert outlook_of(run).dead_end is None
        make_move(run, Elect(candidate, (1, 2, 3)))
    assert run.current.is_done


def test_further_elections_do_not_spoil_the_questions_of_the_proof():
    run = game(COMMITTED)
    for candidate in (5, 5, 4, 4):
        make_move(run, Elect(candidate, (1, 2, 3)))
    while run.next() and run.current.step.title != "The same game?":
        run.solve(run.current.step)
        assert {answer.departure for answer in run.current.answers.values()} == {None}
        run.reveals.leave()
    assert run.current.step.title == "The same game?"


def test_the_game_about_the_old_booking_begins_with_its_majority():
    (group,) = resting_point(game(OLD_BOOKING).session).subject.argument.groups
    assert (group.name, group.servers) == ("have Bob's booking", {1, 2, 3})


@pytest.mark.parametrize("voters", VOTERS)
def test_the_same_majorities_elect_a_leader_without_the_old_booking(voters):
    run = game(OLD_BOOKING)
    make_move(run, Elect(5, voters))
    assert run.current.is_done
