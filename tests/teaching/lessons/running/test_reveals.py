"""Tests of the event at which playback stops after an answer."""

import pytest

from raftviz.core.sim.actions.types import Crash
from raftviz.core.sim.events import Delivered
from raftviz.teaching.lessons.parsing.editions import edition_of
from raftviz.teaching.lessons.running.deciding_event import late_stop
from raftviz.teaching.lessons.running.runner import LessonRun
from tests.teaching.lessons.sample_lessons import HEAD, start_lesson

QUESTION = """
# A command

S1 is the leader.

```{predict} Will S2 store x=1?
- [x] Yes
- [ ] No
check: has(S2, "x=1")
within: 300 ms
```

```{do}
request x=1 to S1
```
"""
TASK = "\n```{until} Crash S3.\ncrashed(S3)\n```\n"
END = "\n# End\n\nThis is all.\n"


def stopping_at(words: str) -> str:
    return QUESTION.replace("within:", f"stop_at: {words}\nwithin:")


def play(run: LessonRun) -> None:
    """Play in long frames until playback stops."""
    session = run.session
    session.playback.playing = True
    while session.playback.playing:
        session.play_to(session.time_us + 40_000)
        run.observe()


def answered(body: str) -> LessonRun:
    run = start_lesson(body + END)
    run.guide_user()
    answer = run.questions.answer(0)
    assert answer is not None
    run.reveals.expect(answer)
    play(run)
    return run


def test_the_answer_appears_at_the_event_from_which_it_no_longer_changes() -> None:
    run = answered(QUESTION)
    last = run.session.told_moment.last
    assert run.current.is_done
    assert last is not None
    assert (last.part, run.session.told_moment.count) == (2, run.session.count)


def test_an_author_can_name_the_message_at_which_playback_stops() -> None:
    last = answered(stopping_at("S3 receives AppendEntries")).session.moment.last
    assert last is not None
    assert isinstance(last.event, Delivered)
    assert last.part == 3


def test_the_next_step_begins_where_the_solution_ends() -> None:
    run, solved = answered(QUESTION), start_lesson(QUESTION + END)
    solved.solve(solved.current.step)
    assert run.next()
    assert (run.session.count, run.session.time_us) == (
        solved.session.count,
        solved.session.time_us,
    )
    assert len(run.session.history.branches) == 1


def test_an_action_for_a_following_task_happens_where_the_lesson_continues() -> None:
    run = answered(QUESTION + TASK)
    position = run.current.position
    assert run.session.count < position.count
    run.session.dispatch(Crash(3))
    run.observe()
    assert (run.current.is_done, run.session.time_us) == (True, position.time_us)


def test_watching_again_stops_at_the_same_event_and_changes_no_progress() -> None:
    run = answered(QUESTION + TASK)
    stop, before = run.session.cursor, run.current.copy()
    assert run.reveals.rewind(*run.current.answers.values())
    assert run.session.count < stop.count
    play(run)
    assert (run.session.cursor, run.current) == (stop, before)


@pytest.mark.parametrize(
    ("body", "is_late"),
    [
        (QUESTION, False),
        (stopping_at("S3 receives AppendEntries"), False),
        (stopping_at("time > 200"), True),
        (stopping_at("term > 9"), True),
    ],
    ids=["calculated", "named", "late", "never"],
)
def test_the_check_finds_a_stop_after_the_deciding_event(body: str, *, is_late: bool) -> None:
    run = start_lesson(body)
    run.solve(run.current.step)
    assert bool(late_stop(run.session.history, *run.current.answers.values())) is is_late


def test_the_check_accepts_a_stop_at_a_copy_that_arrives_after_the_commit() -> None:
    slow_link = "latency 60ms on S1 <-> S3\nrequest"
    run = start_lesson(stopping_at('has(S3, "x=1")').replace("request", slow_link))
    run.solve(run.current.step)
    assert not late_stop(run.session.history, *run.current.answers.values())


def test_a_named_stop_keeps_the_edition() -> None:
    plain, named = (HEAD + body for body in (QUESTION, stopping_at("term > 1")))
    assert edition_of(plain.encode()) == edition_of(named.encode())


@pytest.mark.parametrize("follower", [2, 3])
def test_playback_stops_at_the_server_whose_message_was_lost(follower: int) -> None:
    loss = f"```{{do}}\nuntil in_flight(Heartbeat) >= 2 within 1s\ndrop Heartbeat S1 -> S{follower}\n```"
    body = stopping_at("the message after the lost one").replace("S1 is the leader.", loss)
    session = answered(body).session
    event = session.branch[session.count - 1].event
    assert isinstance(event, Delivered)
    assert event.flight.target == follower


def drawn_links(run: LessonRun) -> set[tuple[int, int]]:
    return {(flight.source, flight.target) for flight in run.session.moment.state.flights.values()}


def test_a_named_stop_shows_the_messages_that_it_sends():
    assert (2, 1) in drawn_links(answered(stopping_at('has(S2, "x=1") and durable(S2)')))


def test_a_stop_can_wait_for_the_write_of_an_entry():
    run = answered(stopping_at('has(S2, "x=1") and durable(S2)'))
    (answer,) = run.current.answers.values()
    assert not late_stop(run.session.history, answer)


RACE = """
# A race

```{do}
latency 90ms on S2 <-> S1
timeout S2
timeout S3
```

```{predict} Will S3 win?
- [x] Yes
- [ ] No
check: leader == S3
until: leader == S3
within: 80 ms
```
"""


def test_the_result_of_a_race_shows_the_late_request():
    assert drawn_links(answered(RACE)) == {(2, 1)}


def test_a_decision_to_save_rests_after_the_write():
    moves = "```{do}\nwhiteboard on\nrequest x=1 to S1\ncopy S1 -> S2\n```\n"
    run = answered(
        f"# Save\n\n{moves}\n```{{decide}}\nmessage: AppendEntries S1 -> S2\ndecision: save\n```\n"
    )
    assert not run.session.moment.state.hosts[2].disk.writes
