"""Tests the challenges with a list of moves: their offers, their count and their sentences."""

from collections.abc import Iterable, Iterator

import pytest

from raftviz.core.offers.listing import offers_for
from raftviz.core.offers.offer import Offer, possible
from raftviz.core.session.selection import PickedServer
from raftviz.core.sim.actions.types import (
    Action,
    ChangeMembers,
    Copy,
    CreateServer,
    Elect,
    ReachVoters,
    Request,
)
from raftviz.core.sim.links.reach import Mishap
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.lessons.progress.resuming import place_of, resumed_run
from raftviz.teaching.lessons.running.challenge import ActionCount
from raftviz.teaching.lessons.running.move_list import move_lines, score_words
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.puzzles.move_count import count_moves, group_moves
from tests.teaching.lessons.sample_lessons import challenge_text


def played(*actions: Action, moves: str = "[elect, request, copy, mishaps]") -> LessonRun:
    run = LessonRun(read_lesson(challenge_text(moves), "halves"))
    for action in actions:
        run.session.dispatch(run.session.as_meant(action))
        run.observe()
    return run


def sentences(run: LessonRun) -> list[str]:
    return [line.text for line in move_lines(run.observer.count_actions(), run.session.moment)]


def offered_words(offers: Iterable[Offer]) -> Iterator[str]:
    for offer in possible(offers):
        if offer.is_group:
            yield from offered_words(offer.choices)
        else:
            yield from offer.action.needed_permissions


@pytest.mark.parametrize(
    ("moves", "words"),
    [
        ("[elect, request, copy]", {"request", "copy"}),
        ("[elect, read]", {"request", "read"}),
        ("[elect, copy, mishaps]", {"copy", "mishap"}),
        ("[elect, crash, restart]", {"crash"}),
    ],
)
def test_a_leader_offers_only_the_listed_kinds(moves: str, words: set[str]) -> None:
    moment = played(Elect(1, (2,)), moves=moves).session.moment
    assert {*offered_words(offers_for(moment, PickedServer(1)))} == words


@pytest.mark.parametrize(
    ("moves", "message"),
    [("[]", "at least one"), ("[wipe]", "unknown kind"), ("[copy]\nallow: [drop]", "no effect")],
)
def test_a_wrong_list_is_an_error(moves: str, message: str) -> None:
    with pytest.raises(ScriptError, match=message):
        read_lesson(challenge_text(moves), "halves")


def test_asking_a_voter_again_is_a_move_except_in_a_puzzle() -> None:
    actions = [Elect(1), Elect(3), ReachVoters(1, (2,)), ReachVoters(1, (2,))]
    assert (group_moves(actions), count_moves(actions)) == ([[0, 2], [1], [3]], 2)


def test_the_clicks_of_a_move_share_a_sentence() -> None:
    booking = Request("book Ann", 1), Copy(1, (2,)), Copy(1, (3,))
    run = played(Elect(1), ReachVoters(1, (2,)), *booking, Elect(4), ReachVoters(4, (2,)))
    assert sentences(run) == [
        "S1 wins term 1 with a vote from S2.",
        "Ann books with S1.",
        "S1 copies Ann's booking to S2 and S3.",
        "S4 times out for term 1 and asks S2 to vote. S2 votes no.",
    ]


def test_a_win_belongs_to_the_move_that_brings_the_last_vote() -> None:
    lost, again = sentences(played(Elect(1, (2,), Mishap.LOSE_RESPONSE), ReachVoters(1, (2,))))
    assert lost.endswith("the response is lost. S2 votes yes.")
    assert again.endswith("S1 wins term 1.")


def test_a_resumed_challenge_has_the_same_moves() -> None:
    run = played(Elect(1), ReachVoters(1, (2,)), Request("book Ann", 1))
    assert sentences(resumed_run(run.lesson, place_of(run))) == sentences(run)


def test_a_longer_route_has_no_star() -> None:
    words = score_words(ActionCount(9), known=7, own_best=8)
    assert words == ("Solved in 9 moves", "Best known: 7 · Your best: 8")


def test_a_read_and_a_change_of_members_name_their_server() -> None:
    actions = Elect(1, (2, 3)), Request("get", 1), Copy(1, (2, 3)), ChangeMembers((1, 2, 3))
    assert sentences(played(*actions, moves="[elect, read, copy, members]"))[1::2] == [
        "A client sends a read to S1.",
        "S1 starts changing the membership to S1, S2 and S3.",
    ]


def test_a_branch_that_leaves_the_preparation_cannot_win() -> None:
    text = challenge_text().replace("whiteboard on", "whiteboard on\n  elect S4")
    run = LessonRun(read_lesson(text, "halves"))
    run.session.go_to_start()
    run.session.dispatch(Elect(1))
    assert "before the challenge starts" in run.observer.count_actions().obstacle(run.lesson.rules)


def test_a_later_vote_stands_at_its_own_place_and_names_its_election() -> None:
    run = played(Elect(1), Elect(3), ReachVoters(1, (2,)))
    assert [*move_lines(run.observer.count_actions(), run.session.moment)] == [
        ("1", "S1 times out for term 1."),
        ("2", "S3 times out for term 1."),
        ("", "S1 asks S2 to vote. S2 votes yes. S1 wins term 1. This is part of move 1."),
    ]


@pytest.mark.parametrize("count", [2, 5])
def test_undo_takes_back_one_click_of_a_move(count: int) -> None:
    election = Elect(1), ReachVoters(1, (2,))
    clicks = (*election, Request("book Ann", 1), Copy(1, (2,)), Copy(1, (3,)))[:count]
    run = played(*clicks)
    run.undo(run.look_ahead.before_last_move(run.current, run.session.cursor))
    assert sentences(run) == sentences(played(*clicks[:-1]))


def test_undo_takes_back_both_actions_that_add_a_server() -> None:
    adding = CreateServer(), ChangeMembers((1, 2, 3, 4, 5))
    commit = Elect(1, (2, 3)), Request("book Ann", 1), Copy(1, (2, 3))
    run = played(*commit, *adding, moves="[elect, request, copy, members, new-server]")
    run.undo(run.look_ahead.before_last_move(run.current, run.session.cursor))
    assert len(run.session.moment.servers) == 4


def test_undo_takes_back_only_the_last_line() -> None:
    run = played(Elect(1), Elect(3), ReachVoters(1, (2,)))
    run.undo(run.look_ahead.before_last_move(run.current, run.session.cursor))
    assert sentences(run) == ["S1 times out for term 1.", "S3 times out for term 1."]


@pytest.mark.parametrize(
    ("receivers", "text"),
    [
        ((2,), "S1 sends a heartbeat to S2."),
        ((2, 3), "S1 sends a heartbeat to S2 and copies Ann's booking to S3."),
    ],
)
def test_a_heartbeat_after_a_copy_is_told(receivers: tuple[int, ...], text: str) -> None:
    run = played(Elect(1, (2,)), Request("book Ann", 1), Copy(1, (2,)), Copy(1, receivers))
    assert sentences(run)[-1] == f"S1 copies Ann's booking to S2. {text}"


def test_a_read_names_its_passenger() -> None:
    actions = Elect(1, (2,)), Request("book Ann", 1), Copy(1, (2, 3)), Request("get", 1)
    run = played(*actions, moves="[elect, read, copy]")
    assert sentences(run)[-1] == "Ann sends a read to S1."


def test_a_shown_solution_is_compared_with_the_own_one() -> None:
    assert score_words(ActionCount(2, by_lesson=True), known=2, own_best=3)[1] == "Your best: 3"


def test_the_voters_answer_in_their_order() -> None:
    run = played(Elect(1), Elect(2), ReachVoters(2, (1,)), ReachVoters(2, (3,)))
    assert sentences(run)[-1].endswith("S1 votes no. S3 votes yes. S2 wins term 1.")
