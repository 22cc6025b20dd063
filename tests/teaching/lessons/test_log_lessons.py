"""The lessons about the log stay clear when a student leaves the path of the solution."""

from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.sim.events import Delivered
from raftviz.raft.messages import ClientResponse
from raftviz.teaching.lessons.running.attempts import feedback_of
from raftviz.teaching.lessons.running.runner import LessonRun
from tests.teaching.lessons.lesson_steps import holds, step_of
from tests.teaching.lessons.running.wanderer import make_move


def play(run: LessonRun, moves: str) -> None:
    for move in moves.split("; "):
        make_move(run, act_from_text(move, 5))


def test_a_new_leader_sends_a_ticket_only_to_its_own_passenger() -> None:
    run = step_of("replicating-a-command", "lose-an-entry")
    start = run.session.count
    play(run, "restart S3; restart S4; restart S5; elect S3 with S4 S5")
    play(run, 'request "book Fay" to S3 from C6; copy S3 -> S1 S2 S4 S5')
    events = (run.session.branch[number].event for number in range(start, run.session.count))
    messages = [event.flight.message for event in events if isinstance(event, Delivered)]
    results = [message.result for message in messages if isinstance(message, ClientResponse)]
    assert [result for result in results if result] == ["seat 5"]


def test_the_lesson_says_why_an_entry_survives_a_heartbeat() -> None:
    run = step_of("repairing-a-follower", "break-it-yourself")
    play(run, 'request "book Ian" to S1 from C5; elect S2 with S3 S4; copy S2 -> S1')
    assert holds(run, 'has(S1, "book Ian")')
    feedback = feedback_of(run, None)
    assert feedback is not None
    assert "even after a heartbeat" in feedback.sentence
