"""Tests the challenges that have a list of moves, but count actions."""

from itertools import combinations

import pytest

from raftviz.core.sim.actions.types import Action, Copy, Elect, ReachVoters, Request, Restart
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.library.catalog import find_lesson, read_file
from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.lessons.running.move_list import move_lines
from raftviz.teaching.lessons.running.raft_attempt import can_keep_trying
from raftviz.teaching.lessons.running.runner import LessonRun
from tests.teaching.lessons.challenge_variations import play
from tests.teaching.lessons.sample_lessons import challenge_text

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]


def played(name: str, *actions: Action) -> LessonRun:
    run = LessonRun(read_file(find_lesson(name)))
    play(run, iter(actions))
    return run


def test_each_action_has_its_own_line() -> None:
    run = played("three-split-votes", Elect(1), ReachVoters(1, (2,)))
    lines = move_lines(run.observer.count_actions(), run.session.moment)
    assert [line.number for line in lines] == ["1", "2"]


@pytest.mark.parametrize(
    ("text", "message"),
    [
        (challenge_text("[elect]\ncount: clicks"), "must be"),
        (challenge_text("actions").replace("moves:", "count:"), "no effect"),
    ],
    ids=["unit", "alone"],
)
def test_a_wrong_count_is_an_error(text: str, message: str) -> None:
    with pytest.raises(ScriptError, match=message):
        read_lesson(text, "halves")


@pytest.mark.parametrize("servers", [(1, 2), (1, 2, 3), (1, 2, 3, 4)], ids=str)
def test_timeouts_alone_split_no_votes(servers: tuple[int, ...]) -> None:
    assert not played("three-split-votes", *map(Elect, servers * 4)).current.done_tasks


def test_only_one_choice_of_servers_repairs_the_cluster() -> None:
    def wins(others: tuple[int, ...]) -> bool:
        moves = *map(Restart, (4, *others)), Elect(4), ReachVoters(4, others), Copy(4, others)
        return played("repair", *moves).current.is_done

    choices = (others for size in (2, 3, 4) for others in combinations((1, 2, 3, 5), size))
    assert [*filter(wins, choices)] == [(1, 3)]


def test_a_ticket_can_also_be_lost_by_a_later_election() -> None:
    vote = ReachVoters(4, (5,))
    run = played("a-lost-answer", Request("book Ann", 1), Copy(1, (2, 3)), Elect(4), vote, vote)
    assert run.current.is_done


def test_the_challenge_with_a_wrong_rule_goes_on_against_raft() -> None:
    run = played("a-lost-answer")
    run.solve(run.current.step)
    assert can_keep_trying(run)
