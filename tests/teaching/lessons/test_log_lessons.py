"""The lessons about the log stay clear when a student leaves the path of the solution."""

import pytest

from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.sim.events import Delivered
from raftviz.raft.messages import ClientResponse
from raftviz.teaching.lessons.running.attempts import feedback_of
from raftviz.teaching.lessons.running.runner import LessonRun
from tests.teaching.lessons.lesson_steps import step_of
from tests.teaching.lessons.running.wanderer import make_move


def play(run: LessonRun, moves: str) -> None:
    for move in moves.split("; "):
        make_move(run, act_from_text(move, 5))


def test_a_new_leader_sends_a_ticket_only_to_its_own_passenger() -> None:
    run = step_of("replicating-a-command", "try-your-attack-again")
    start = run.session.count
    play(run, "elect S3 with S4 S5")
    play(run, 'request "book Eve" to S3 from C5; copy S3 -> S1 S2 S4 S5')
    events = (run.session.branch[number].event for number in range(start, run.session.count))
    messages = [event.flight.message for event in events if isinstance(event, Delivered)]
    results = [message.result for message in messages if isinstance(message, ClientResponse)]
    assert [result for result in results if result] == ["seat 5"]


@pytest.mark.parametrize(
    ("step", "moves", "words"),
    [
        ("a-new-leader-s-guess", "copy S1 -> S4", "would be right"),
        ("delete-bob-s-booking", "release AppendEntries S1 -> S2", "before Bob had a ticket"),
        ("delete-bob-s-booking", "copy S1 -> S4", "doesn't depend on your copy"),
        ("bring-dan-back", "copy S3 -> S1", "the last copy"),
        ("bring-dan-back", "copy S3 -> S4", "has committed"),
    ],
)
def test_the_lesson_about_repairs_says_why_an_attempt_fails(step, moves, words) -> None:
    run = step_of("repairing-a-follower", step)
    play(run, moves)
    feedback = feedback_of(run, None)
    assert feedback is not None
    assert words in feedback.sentence


@pytest.mark.parametrize("leader", ["S2", "S3", "S5"])
def test_any_new_leader_shows_a_guess_that_is_too_high(leader) -> None:
    run = step_of("repairing-a-follower", "a-new-leader-s-guess")
    play(run, f"elect {leader} with S1 S4; copy {leader} -> S4")
    assert run.current.is_done


def test_a_seat_can_be_sold_twice_after_crashing_the_leader() -> None:
    run = step_of("replicating-a-command", "sell-bob-s-seat-twice")
    play(run, 'request "book Bob" to S1 from C2; crash S1; elect S2 with S3 S4 S5')
    play(run, 'request "book Cy" to S2 from C3')
    assert run.current.is_done
