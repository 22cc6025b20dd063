"""Tests of dead ends, hints and outdated texts on the whiteboard."""

from random import Random

import pytest

from raftviz.core.sim.actions.types import (
    Action,
    Copy,
    Crash,
    Elect,
    Partition,
    ReachVoters,
    Request,
)
from raftviz.teaching.lessons.running.attention import needs_return_note
from raftviz.teaching.lessons.running.hints import whiteboard_hints
from raftviz.teaching.lessons.running.look_ahead import NO_WAY, DeadEnd
from raftviz.teaching.lessons.running.runner import LessonRun
from tests.teaching.lessons.running.sample_tasks import BOARD, LOSE
from tests.teaching.lessons.running.wanderer import follow_advice, forecast_of, make_move, wander
from tests.teaching.lessons.sample_lessons import start_lesson


def after(*moves: Action, text: str = LOSE, head: str = BOARD) -> LessonRun:
    run = start_lesson(text, head)
    for move in moves:
        make_move(run, move)
    return run


def dead_end_of(run: LessonRun) -> DeadEnd:
    dead_end = forecast_of(run).dead_end
    assert dead_end is not None
    return dead_end


def hints_of(run: LessonRun, *, has_acted: bool = True, names_move: bool = True) -> list[str]:
    next_move = forecast_of(run).next_move
    hints = whiteboard_hints(run.current, next_move, has_acted=has_acted, names_move=names_move)
    return [hint.text for hint in hints]


def test_a_proven_dead_end_names_the_reason() -> None:
    assert dead_end_of(after(Copy(1, (2,)), Copy(1, (3,)))).sentence == (
        "You can't finish the task from here: a server without x=1 can't win anymore."
    )


def first_word(run: LessonRun) -> DeadEnd | None:
    """Return what the student is told while the search still runs."""
    known = next(filter(None, run.look_ahead.looking(run.current, run.session.cursor)), None)
    return known and known.dead_end


def with_goal(goal: str, solution: str = "elect S2 with S3 S4") -> str:
    text = LOSE.replace('any_leader and not has(leader, "x=1")', goal)
    return text.replace("elect S2 with S3 S4", solution)


def test_with_a_bug_in_votes_only_an_entry_in_all_logs_is_safe() -> None:
    head = BOARD.replace("  request", "  variant-on no_log_check\n  request")
    assert forecast_of(after(Copy(1, (2, 3)), head=head)).next_move
    assert "a server without x=1" in first_word(after(Copy(1, (2, 3, 4, 5)), head=head)).sentence


OVERWRITE = "elect S2 with S3 S4\nrequest x=2 to S2\ncopy S2 -> S1"
OVERWRITING = Elect(2, (3, 4, 5)), Request("x=2", 2), Copy(2, (1,))


@pytest.mark.parametrize(
    ("goal", "solution", "moves", "reason"),
    [
        ('leader.term == 1 and has(S2, "x=1")', "copy S1 -> S2", [Crash(1)], "to win term 1"),
        ('term == 1 and has(S2, "x=1")', "copy S1 -> S2", [Elect(5)], "S5 is already in term 2"),
        ("term_at(S5, 1) == 1", "copy S1 -> S5", OVERWRITING, "entry from term 1 at index 1"),
        ('not has(S1, "x=1")', OVERWRITE, [Copy(1, (2, 3))], "S1 will never delete it"),
        ('copies("x=1") == 0', OVERWRITE, [Copy(1, (2, 3))], "no server will delete it"),
        ("answered == 0 and leader == S2", "elect S2 with S3 S4", [Copy(1, (2, 3))], "too many"),
        ("did(crash) < 2 and leader == S2", "elect S2 with S3 S4", [Crash(1), Crash(5)], "once in total"),
        ("term == 2 and vote_is_split", "elect S2\nelect S3", [Elect(2, (3, 4))], "S2 won term 2"),
    ],
)  # fmt: skip
def test_what_cannot_be_reversed_is_told_at_once(goal, solution, moves, reason: str) -> None:
    assert reason in first_word(after(*moves, text=with_goal(goal, solution))).sentence


def test_a_lost_command_can_be_sent_again(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("raftviz.teaching.lessons.running.move_search.MOST_EVENTS", 50)
    run = after(*OVERWRITING, text=with_goal('has(S5, "x=1")', "copy S1 -> S5"))
    assert first_word(run) is None
    make_move(run, Request("x=1", 2))
    make_move(run, Copy(2, (5,)))
    assert run.current.is_done


def test_a_task_is_possible_while_one_of_its_alternatives_is() -> None:
    text = with_goal('copies("x=1") == 0 or leader == S2')
    assert forecast_of(after(Copy(1, (2, 3)), text=text)).next_move


def test_a_bug_that_loses_terms_allows_no_proof_about_them(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("raftviz.teaching.lessons.running.move_search.MOST_EVENTS", 50)
    head = BOARD.replace("  request", "  variant-on term_never_saved\n  request")
    text = with_goal("S5.term <= 1 and leader == S2")
    assert not dead_end_of(after(Elect(5), text=text, head=head)).is_proven


@pytest.mark.parametrize(
    ("part", "move", "reason"),
    [
        ("did(crash) == 0", Crash(5), "you aren't allowed to"),
        ("S5.term == 1", Elect(5), "only go up"),
    ],
)
def test_a_broken_limit_of_the_task_is_a_dead_end(part: str, move: Action, reason: str) -> None:
    text = LOSE.replace("any_leader", f"{part} and any_leader")
    assert reason in dead_end_of(after(move, text=text)).sentence


def test_undo_returns_to_the_last_position_with_a_way() -> None:
    run = after(Crash(5), Copy(1, (2, 3)), Crash(4))
    run.undo(dead_end_of(run))
    hosts = run.session.moment.state.hosts
    assert (hosts[5].is_up, hosts[4].is_up, hosts[2].server.log.last_index) == (False, True, 0)


def test_a_dead_end_from_an_earlier_step_restarts_with_the_lessons_position() -> None:
    run = after(
        Elect(2, (3, 4, 5)), text=LOSE.replace("crashed(S2)", "crashed(S2) and S5.term == 1")
    )
    run.next()
    run.undo(dead_end_of(run))
    assert forecast_of(run).next_move


def test_a_move_that_only_spoils_the_solution_is_no_dead_end() -> None:
    run = after(Copy(1, (2,)))
    assert follow_advice(run, run.current.block_index) == []


def test_the_authors_hint_comes_before_the_next_move() -> None:
    assert hints_of(after(), has_acted=False) == [
        "S2 has an empty log.",
        "S2 times out for term 2 and reaches S3 and S4.",
    ]


def test_the_opened_next_move_stays_open_after_a_move() -> None:
    run = after()
    before, later = (
        whiteboard_hints(run.current, forecast_of(run).next_move, has_acted=acted, names_move=True)
        for acted in (False, True)
    )
    assert later[-1] == before[-1]


def test_hints_continue_a_half_finished_election() -> None:
    written, idea, move = hints_of(after(Elect(2), ReachVoters(2, (3,))))
    assert written == "S2 has an empty log."
    assert idea.startswith("An election is still going on.")
    assert move == "S2's vote request reaches S4."


def test_hints_continue_the_students_own_election() -> None:
    assert hints_of(after(Elect(5)))[-1].startswith("S5's vote request reaches")


def test_a_hint_names_the_command_that_a_click_sends() -> None:
    text = LOSE.replace('not has(leader, "x=1")', "S1.last_log_index == 2")
    run = after(text=text.replace("elect S2 with S3 S4", "request y=7 to S1"))
    assert hints_of(run)[-1] == "A client sends x=B to S1."


@pytest.mark.slow
def test_a_search_that_runs_out_claims_nothing(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("raftviz.teaching.lessons.running.move_search.MOST_EVENTS", 0)
    run = after(*OVERWRITING, Crash(3), text=with_goal('copies("x=1") == 2', "copy S1 -> S5"))
    assert not first_word(run).is_proven
    assert dead_end_of(run).sentence == NO_WAY


def test_a_dead_end_gives_a_reason_for_each_alternative() -> None:
    head = BOARD.replace("to S1\n", "to S1\n  copy S1 -> S2 S3\n  request y=2 to S1\n")
    text = with_goal('copies("x=1") == 0 or copies("y=2") == 0', OVERWRITE)
    sentence = first_word(after(Copy(1, (2, 3, 4, 5)), text=text, head=head)).sentence
    assert "will have x=1" in sentence
    assert "will have y=2" in sentence


@pytest.mark.slow
def test_the_search_finds_a_way_around_a_server_with_a_later_term() -> None:
    head = BOARD.replace(" S4 S5\n  request x=1 to S1", "\n  variant-on vote_reset_in_term")
    text = LOSE.replace('not has(leader, "x=1")', "violated(election_safety)")
    run = after(Copy(1, (3,)), Elect(3), text=text.replace("elect S2", "elect S5"), head=head)
    assert not any(run.look_ahead.looking(run.current, run.session.cursor))
    assert forecast_of(run).next_move


def test_homework_gets_only_the_idea() -> None:
    assert hints_of(after(Elect(2)), names_move=False) == hints_of(after(Elect(2)))[:-1]


def test_other_moves_to_the_same_position_are_no_departure() -> None:
    run = after(Elect(2), ReachVoters(2, (3,)), ReachVoters(2, (4,)))
    run.next_without_detour()
    assert run.current.returned_to is None


def test_the_same_kind_of_move_to_another_position_is_a_departure() -> None:
    run = after(Elect(3, (4, 5)))
    run.next_without_detour()
    assert run.current.returned_to is not None


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(10))
def test_advice_leads_to_the_goal_after_random_moves(seed: int) -> None:
    run = after()
    block = run.current.block_index
    wander(run, Random(seed))
    follow_advice(run, block)
    assert run.current.is_done


@pytest.mark.slow
def test_the_search_copies_a_part_of_a_log_to_a_majority() -> None:
    head = BOARD.replace("no_op=off", "no_op=off reads=index").replace(
        "to S1\n", "to S1\n  request get x to S1\n"
    )
    text = LOSE.replace('not has(leader, "x=1")', 'received("1")')
    text = text.replace("elect S2 with S3 S4", "copy S1 -> S2 S3")
    run = after(Request("x=2", 1), text=text, head=head)
    assert not any(run.look_ahead.looking(run.current, run.session.cursor))
    assert forecast_of(run).next_move


@pytest.mark.parametrize(("voters", "falls"), [((2, 4), False), ((4, 5), True)])
def test_a_return_long_after_the_students_moves_gets_a_note_only_if_a_term_falls(
    voters, falls
) -> None:
    run = after(
        Elect(3, voters), text=LOSE.replace("# Afterwards", "# Rest\n\nLook.\n\n# Afterwards")
    )
    run.next()
    run.next_without_detour()
    assert run.current.returned_to is not None
    assert needs_return_note(run) is falls


@pytest.mark.parametrize("moves", [(), (Elect(3, (4, 5)),)])
def test_a_play_gets_a_note_only_if_it_takes_back_moves(moves) -> None:
    run = after(*moves, text="# A\n\nText.\n\n```{play} S1 copies.\ncopy S1 -> S2\n```\n")
    run.play_action()
    assert needs_return_note(run) is bool(moves)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("goal", "solution", "moves"),
    [
        ('has(S2, "x=1")', "copy S1 -> S2", [Partition(((2,),))]),
        (
            'committed("x=1") and waiting == 0',
            "copy S1 -> S2 S3",
            [Crash(1), Partition(((1, 2),))],
        ),
    ],
    ids=["partition", "waiting client"],
)
def test_faults_that_can_be_repaired_leave_a_way(
    goal: str, solution: str, moves: list[Action], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("raftviz.teaching.lessons.running.move_search.MOST_EVENTS", 1000)
    run = after(*moves, text=with_goal(goal, solution))
    assert not follow_advice(run, run.current.block_index)


def test_a_way_uses_another_client_if_the_solutions_client_is_busy() -> None:
    text = with_goal('has(S1, "y=7") and not committed("z=1")', "request y=7 to S1 from C2")
    assert forecast_of(after(Request("z=1", 1, 2), text=text)).next_move
