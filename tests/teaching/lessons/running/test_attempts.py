"""An attempt that misses its task plays out, and the lesson says what has happened."""

import pytest

from raftviz.core.sim.actions.types import Crash, Elect, Heal, Partition, Request, Restart, Timeout
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.parsing.editions import edition_of
from raftviz.teaching.lessons.running.attempts import ACT_NOW, AttemptFeedback, feedback_of
from raftviz.teaching.lessons.running.look_ahead import NO_WAY
from raftviz.teaching.lessons.running.task_result import task_result
from tests.teaching.lessons.running.sample_tasks import BOARD, LOSE
from tests.teaching.lessons.running.wanderer import act_and_watch, forecast_of, make_move
from tests.teaching.lessons.sample_lessons import FIVE, lesson, start_lesson

TWO_LEADERS = """
# Two leaders

```{until} Make two servers leaders.
leaders == 2 and partitioned
```

```{solution}
partition S1 S5
until leaders == 2 within 1s
```
"""

SENTENCE = "```{attempt} S2 has a vote.\nvoted(S3, S2)\n```\n"

CRASHED = "```{attempt} You have just crashed S5.\ncrashed(S5)\n```\n"

KEEP_CONTACT = """
# Copy it

```{until} Copy x=1 to S2.
has(S2, "x=1")
```

```{solution}
copy S1 -> S2
```
"""

CUT_OFF = Partition(((2,),))

MID_FLIGHT = """
# In flight

```{until} Crash S1 while only its log has x=1.
crashed(S1) and copies("x=1") == 1
```

```{solution}
request x=1 to S1
until in_flight(AppendEntries) >= 1 and has(S1, "x=1") and durable(S1) within 1s
crash S1
```
"""


def feedback_after(run, *actions):
    for action in actions:
        act_and_watch(run, action)
    return feedback_of(run, forecast_of(run, is_paused=True))


def attempt(text, action, head=FIVE):
    run = start_lesson(text, head)
    return run, feedback_after(run, action)


@pytest.mark.slow
def test_a_crash_plays_until_the_election_has_a_result():
    run, feedback = attempt(TWO_LEADERS, Crash(1))
    assert "won term 3" in feedback.sentence
    assert run.session.moment.state.hosts[2].server.current_term > 2


@pytest.mark.slow
def test_try_again_returns_to_the_task_and_ends_the_feedback():
    run, feedback = attempt(TWO_LEADERS, Crash(1))
    run.undo(feedback.retry)
    assert run.session.count == run.current.student_start.count
    assert feedback_of(run, forecast_of(run)) is None


def test_playback_pauses_where_the_authors_sentence_becomes_true():
    run, feedback = attempt(TWO_LEADERS + SENTENCE, Timeout(2))
    assert feedback.sentence == "S2 has a vote."
    assert run.session.branch[run.session.count - 1].part == 3


@pytest.mark.slow
def test_a_pause_in_mid_flight_says_so_and_blames_nothing():
    assert attempt(MID_FLIGHT, Request("x=1", 1))[1] == AttemptFeedback(ACT_NOW)


def test_a_part_of_a_right_move_gets_no_comment():
    assert attempt(LOSE, Elect(2, (3,)), BOARD)[1] is None


def test_a_move_that_leaves_a_way_is_no_failed_attempt():
    assert attempt(LOSE, Crash(5), BOARD)[1] == AttemptFeedback(
        "Make your next move.", happened="S5 crashed."
    )


@pytest.fixture
def short_search(monkeypatch):
    """The search tries little more than the known ways."""
    monkeypatch.setattr("raftviz.teaching.lessons.running.move_search.MOST_EVENTS", 0)


@pytest.mark.usefixtures("short_search")
def test_a_search_that_fails_offers_a_new_attempt_but_loses_no_task():
    run, feedback = attempt(KEEP_CONTACT, CUT_OFF, BOARD)
    assert feedback.advice == NO_WAY
    assert task_result(run, forecast_of(run)).state == "open"
    run.undo(feedback.retry)
    assert forecast_of(run).next_move


@pytest.mark.usefixtures("short_search")
def test_the_offer_ends_when_a_way_is_found_again():
    run, feedback = attempt(KEEP_CONTACT, CUT_OFF, BOARD)
    assert feedback.retry
    assert feedback_after(run, Heal()).retry is None


@pytest.mark.usefixtures("short_search")
def test_a_failed_search_is_told_before_the_shortest_way_back_is_known():
    run, _ = attempt(KEEP_CONTACT, CUT_OFF, BOARD)
    known = next(filter(None, run.look_ahead.looking(run.current, run.session.cursor)))
    assert known.dead_end.sentence == NO_WAY


@pytest.mark.usefixtures("short_search")
def test_a_failed_search_is_told_after_the_authors_sentence():
    text = KEEP_CONTACT + "```{attempt} S2 is alone.\npartitioned\n```\n"
    assert attempt(text, CUT_OFF, BOARD)[1].sentence == f"S2 is alone. {NO_WAY}"


def test_an_authors_sentence_is_not_repeated_after_the_next_move():
    run, feedback = attempt(KEEP_CONTACT + CRASHED, Crash(5), BOARD)
    assert feedback.is_by_author
    assert feedback_after(run, Crash(4)).happened == "S4 crashed."


def test_an_authors_sentence_returns_if_a_move_makes_it_true_again():
    run, _ = attempt(KEEP_CONTACT + CRASHED, Crash(5), BOARD)
    assert feedback_after(run, Restart(5), Crash(5)).is_by_author


@pytest.mark.slow
def test_with_the_clock_an_authors_sentence_is_not_repeated():
    run, feedback = attempt(TWO_LEADERS + CRASHED, Crash(5))
    assert feedback.is_by_author
    assert not feedback_after(run, Crash(4)).is_by_author


@pytest.mark.slow
def test_actions_at_one_moment_share_the_authors_sentence():
    run = start_lesson(TWO_LEADERS + CRASHED, FIVE)
    make_move(run, Crash(5))
    assert feedback_after(run, Crash(4)).is_by_author


def test_a_move_gets_its_words_before_the_search_has_ended():
    run, _ = attempt(LOSE, Crash(5), BOARD)
    assert "S5 crashed." in feedback_of(run, None).sentence


def test_an_authors_sentence_keeps_the_edition_and_the_indexes_of_blocks():
    texts = TWO_LEADERS, TWO_LEADERS + SENTENCE
    assert len({edition_of((FIVE + text).encode()) for text in texts}) == 1
    assert len({len(lesson(text, FIVE).steps[0].blocks) for text in texts}) == 1


def test_an_authors_sentence_needs_a_task():
    with pytest.raises(ScriptError, match="above it"):
        lesson(f"# A\n\nText.\n\n{SENTENCE}", FIVE)


def test_a_restart_keeps_the_opened_hints():
    run = start_lesson(LOSE, BOARD)
    run.current.hints = 1
    run.reset()
    assert run.current.hints == 1


@pytest.mark.usefixtures("short_search")
def test_a_short_search_does_not_blame_a_move_of_the_solution():
    assert attempt(LOSE, Elect(2), BOARD)[1] is None
