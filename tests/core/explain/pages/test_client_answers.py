"""The answers about clients: why they wait, how they got a result, and why a request is repeated."""

import pytest

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.causes.fates import Fate
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.pages import client_answers
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.selection import PickedQuestion, QuestionKind
from raftviz.core.session.session import Session
from tests.core.explain.pages import scripted_pasts

WAITS, RESULT, REPEATED = QuestionKind.WAITS, QuestionKind.RESULT, QuestionKind.REPEATED

PARTED = "partition S1 | S2 S3"


def past_of(*lines, options="machine=seats"):
    """Return the end of a run of three servers, in which S1 leads at first."""
    start = ["raft 1", f"cluster 3 seed=1 disk=0ms answer_only_asked=on {options}", "timeout S1"]
    session = Session.of_scenario(parse_scenario("\n".join([*start, "run 100ms", *lines, ""])))
    session.seek_event(len(session.branch))
    index = CausalityIndex(session.moment.history, session.branch)
    index.extend()
    return RunPast(index, session.moment)


def ask(past, kind, client=1):
    return client_answers.answer(past, PickedQuestion(kind, -client))


def text_of(answer):
    return " ".join(str(sentence.text) for sentence in answer.sentences)


def blamed(past, answer):
    return [past.record(event).event.act.word for event in answer.blamed]


def test_a_booking_that_is_redirected_to_a_crashed_leader_blames_the_crash():
    past = past_of("crash S1", "request book Ann to S2 wait from C1", "run 80ms")
    answer = ask(past, WAITS)
    assert blamed(past, answer) == ["crash"]
    assert [step.text.servers for step in answer.steps] == [{1, 2}, {1}]
    assert answer.idle_client == -1


def test_the_page_names_the_server_that_a_client_really_asks_next():
    lines = "crash S1", "request book Ann to S1 from C1", "run 80ms"
    answer = ask(past_of(*lines), WAITS)
    later = ask(past_of(*lines, "run 221ms"), WAITS)
    assert answer.what_follows.servers == later.steps[1].text.servers
    assert not answer.idle_client


def test_an_uncommitted_booking_has_the_roll_call_of_its_copies():
    past = past_of("crash S2", "crash S3", "request book Ann to S1 wait from C1", "run 80ms")
    answer = ask(past, WAITS)
    assert [line.fate for line in answer.roll_call.lines] == [Fate.COUNTED, *[Fate.CRASHED] * 2]
    assert blamed(past, answer) == ["crash", "crash"]


def test_a_deleted_booking_is_told_with_the_fault_that_stopped_its_copies():
    past = past_of(PARTED, "request book Ann to S1 wait from C1", "run 600ms", "heal", "run 200ms")
    answer = ask(past, WAITS)
    assert "deleted" in text_of(answer)
    assert blamed(past, answer) == ["partition"]


def test_an_overtaken_booking_names_the_later_passenger_and_its_own_delay():
    past = past_of("request book Ann to S2 from C1", "request book Bob to S1 from C2", "run 200ms")
    answer = ask(past, RESULT)
    assert answer.question.clients == {-1, -2}
    assert [step.text.servers for step in answer.steps if step.decides] == [{1, 2}]


def test_a_repeat_has_few_steps_after_many_attempts():
    past = past_of("crash S2", "crash S3", "request book Ann to S1 from C1", "run 20s")
    answer = ask(past, REPEATED)
    assert answer.rule == "execute-once"
    assert len(answer.steps) <= 15
    assert answer.sentences[0].text.entries == {3}
    assert REPEATED in {question.subject.kind for question in client_answers.questions(past)}


@pytest.mark.parametrize(("cut", "is_reached"), [("run 1ms", True), (PARTED, False)])
def test_a_read_has_the_roll_call_of_its_round(cut, is_reached):
    past = past_of(cut, "request get x to S1 wait from C1", "run 90ms", options="reads=index")
    assert ask(past, WAITS).roll_call.count.is_reached is is_reached


def test_each_event_of_a_client_asks_about_its_own_request():
    requests = "request x=1 to S2 from C1", "run 200ms", "request x=2 from C1", "run 200ms"
    past = past_of(*requests, options="")
    events = [number for number in range(past.moment.count) if past.record(number).part == -1]
    picked = [client_answers.about_event(past, number) for number in events]
    titles = [str(client_answers.answer(past, question).question) for question in picked]
    assert ["x=1" in title for title in titles] == [True, True, True, False, False]


def test_a_booking_that_another_leader_has_committed_is_told_as_committed():
    booking = "cut S2 -> S1", "cut S3 -> S1", "request book Ann to S1 wait from C1", "run 60ms"
    past = past_of(*booking, "crash S1", "run 900ms")
    commit = past.moment.committed.event_of(2, 1)
    assert (commit,) in [sentence.events for sentence in ask(past, WAITS).sentences]


def test_a_crash_that_leaves_enough_servers_is_not_blamed_for_a_missing_commit():
    booking = "crash S3", "request book Ann to S1 wait from C1", "run 16ms", "wake C1 to S1 wait"
    past = past_of(*booking, "run 200ms")
    assert not ask(past, RESULT).blamed


def test_a_deleted_booking_names_the_winner_and_the_rule_of_conflicts():
    past = past_of(PARTED, "request book Ann to S1 wait from C1", "run 600ms", "heal", "run 200ms")
    answer = ask(past, WAITS)
    assert "without having the booking" in text_of(answer)
    assert answer.rule == "replace-entries"


def test_an_uncommitted_booking_tells_its_redirection():
    past = past_of(PARTED, "request book Ann to S2 wait from C1", "run 80ms")
    assert text_of(ask(past, WAITS)).startswith("S2 redirected Ann to S1")


@pytest.mark.parametrize(("wait", "rule"), [("wait ", ""), ("", "ask-again")])
def test_only_a_client_that_asks_again_has_the_rule_of_retries(wait, rule):
    past = past_of("crash S1", f"request book Ann to S1 {wait}from C1", "run 80ms")
    assert ask(past, WAITS).rule == rule


def test_a_past_attempt_names_the_stopped_copies_although_they_were_sent_again():
    past = scripted_pasts.past_of(
        "cluster 5 seed=1 machine=seats; timeout S1; run 100ms; partition S1; "
        "request book Bob to S1 wait from C1; run 840ms; heal; run 300ms; wake C1; run 400ms"
    )
    assert str(ask(past, RESULT).steps[0].text).endswith(
        "the partition you created blocked the messages to S2, S3, S4 and S5"
    )
