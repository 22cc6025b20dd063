"""A page names the fault or the setting that decided, and not one that is only near."""

import re

import pytest

from raftviz.core.explain.causes.blames import action_words
from raftviz.core.explain.causes.fates import Fate
from raftviz.core.explain.pages import roll_calls
from raftviz.core.explain.pages.answers import answer_for
from raftviz.core.explain.pages.questions import all_questions
from raftviz.core.explain.pages.roll_words import sum_up
from raftviz.core.reason_words.table import reason_sentence
from raftviz.core.session.selection import PickedEvent
from raftviz.raft import reasons as why
from tests.core.explain.pages.scripted_pasts import past_of

SEATS = "machine=seats disk=0ms interrupt_writes=on answer_only_asked=on"
LED = f"cluster 5 {SEATS}; timeout S1; until leader; run 200ms"
NO_LEADER = "Why is there no leader?"
LOST_COPY = (
    f"cluster 3 seed=1 {SEATS}; timeout S1; run 100ms; crash S1; timeout S2; run 145ms; restart S1; "
    "request book Ann to S2 wait; run 60ms"
)
LOST_RESPONSES = (
    f"cluster 3 seed=3 latency=10ms {SEATS}; timeout S1; run 100ms; request book Ann to S1 wait; "
    "run 22ms; partition S1"
)
IDLE_CRASH = (
    f"cluster 5 seed=3 {SEATS}; timeout S1; run 100ms; cut S1 -> S3; request book Ann to S1 wait; "
    "run 60ms; crash S5; timeout S3; run 40ms"
)
LOST_VOTE = (
    "cluster 3 seed=1 disk=0ms; variant repeated_vote_refused; crash S3; timeout S1; "
    "duplicate RequestVote S1 -> S2; deliver RequestVote S1 -> S2; "
    "drop RequestVoteResponse S2 -> S1; run 60ms"
)
LONG_REPAIR = (
    "cluster 3 seed=1 latency=40..45ms disk=0ms skip_terms=off; variant rejection_keeps_timer; "
    "server S1 log=1,3,3,3,3,3,3,3,3; server S2 log=1,3,3,3,3,3,3,3,3; "
    "server S3 term=3 log=1,2,2,2,2,2,2,2,2; timeout S1"
)


def answer_to(script, title):
    past = past_of(script)
    (question,) = (it for it in all_questions(past.index, past.moment) if title in str(it.title))
    return answer_for(past.index, past.moment, question.subject, None)


def text_of(script, title):
    return " ".join(str(sentence.text) for sentence in answer_to(script, title).sentences)


def test_a_short_answer_keeps_the_fault_that_prevented_the_majority():
    script = (
        f"{LED}; crash S1; timeout S5; run 800ms; partition S1 S5 | S2 S3 S4; run 600ms; "
        "request book Kim to S5 wait from C1; run 100ms; heal; run 5ms"
    )
    assert re.search(
        r"partition .* blocked the messages to S2, S3 and S4", text_of(script, "be deleted")
    )


def test_a_short_summary_keeps_two_faults_that_decide_only_together():
    past = past_of("cluster 3 seed=1; cut S1 -> S2; cut S3 -> S1; timeout S1; run 30ms")
    summary = sum_up(past, roll_calls.election_roll_call(past, 1), most_words=14)
    assert len(summary.blamed) == 2


def test_a_crash_decides_if_the_copies_that_were_not_stopped_were_enough():
    script = (
        f"cluster 3 {SEATS}; timeout S1; until leader; run 110ms; request book Ann to S1 wait from C1; "
        "until S1.last_log_index == 2; run 2ms; drop AppendEntries S1 -> S2; run 3ms; crash S1; run 80ms"
    )
    assert "before it could count enough copies" in text_of(script, "isn't Ann's booking committed")


def test_a_step_down_names_the_partition_in_which_the_higher_term_began():
    script = (
        f"cluster 7 {SEATS}; timeout S1; until leader; run 200ms; partition S2 S3 | S1 S4 S5 S6 S7; "
        "run 900ms; heal; run 150ms"
    )
    assert "the partition" in text_of(script, "Why did S1 step down?")


def test_a_rising_term_names_the_cuts_and_not_refusals_that_never_arrived():
    script = (
        "cluster 3 machine=seats disk=0ms; timeout S1; until leader; run 60ms; cut S1 -> S3; "
        "cut S2 -> S3; request book Ann; run 1390ms"
    )
    text = text_of(script, "keep rising")
    assert (
        "“Cut” action on S1 → S3" in text,
        "“Cut” action on S2 → S3" in text,
        "refused" in text or "voted no" in text,
    ) == (True, True, False)


def test_a_missing_entry_names_the_crash_that_lost_the_awaited_message():
    text = text_of(LOST_COPY, "Why is S1 missing")
    assert "S1's crash" in text
    assert "will retry with a later heartbeat" in text


def test_a_missing_entry_cites_the_rule_that_sends_entries():
    assert answer_to(LOST_COPY, "Why is S1 missing").rule == "send-entries"


def test_a_win_names_the_refusal_that_a_bug_counted():
    script = (
        f"cluster 3 {SEATS}; variant-on responses_are_votes; timeout S1; run 100ms; partition S3; "
        "request book Ann to S1; run 60ms; crash S1; heal; timeout S3; run 35ms"
    )
    assert "S2 voted no, but S3 counted that as a yes" in text_of(script, "Why is S3 the leader?")


@pytest.mark.parametrize(
    ("script", "sentence"),
    [
        (f"{LED}; election-timeout 150ms; run 300ms; crash S1; run 1500ms", "Every election timeout is 150 ms"),
        (
            f"cluster 5 {SEATS}; latency 200..250ms; run 1500ms",
            "A vote takes 400–500 ms to come back, but a candidate starts over after 150–300 ms.",
        ),
        (
            f"{LED}; heartbeat 400ms; until leaders == 0",
            "A leader only sends a heartbeat every 400 ms, but followers time out after 150–300 ms.",
        ),
    ],
    ids=["equal timeouts", "latency", "heartbeat"],
)  # fmt: skip
def test_a_missing_leader_names_the_setting_with_its_numbers(script, sentence):
    assert sentence in text_of(script, NO_LEADER)


def test_latency_is_not_blamed_if_no_majority_runs():
    script = f"cluster 5 {SEATS}; latency 200..250ms; crash S1; crash S2; crash S3; run 1500ms"
    assert "A vote takes" not in text_of(script, NO_LEADER)


def test_slow_heartbeats_are_not_blamed_if_the_leader_crashed():
    assert "every 400 ms" not in text_of(f"{LED}; heartbeat 400ms; crash S1; run 5ms", NO_LEADER)


def test_three_actions_of_one_kind_form_one_list():
    past = past_of(f"{LED}; crash S2; crash S3; crash S4")
    crashes = [past.stopped_at(server) for server in (2, 3, 4)]
    assert str(action_words(past, *crashes, has_times=False)) == "your crashes of S2, S3 and S4"


def test_a_read_that_is_in_no_log_does_not_cite_the_rule_about_commits():
    script = (
        "cluster 3 reads=index; timeout S1; run 200ms; partition S2; request get x to S2 wait from C1; "
        "run 400ms"
    )
    assert answer_to(script, "still waiting").rule == ""


def test_an_answered_read_cites_the_rule_that_confirms_the_leader():
    script = "cluster 3 reads=index; timeout S1; run 200ms; request get x to S1 from C1; run 200ms"
    assert answer_to(script, "How did C1").rule == "confirm-leader"


@pytest.mark.parametrize("title", ["booking committed", "Why is Ann still waiting"])
def test_a_follower_that_stores_the_entry_is_missing_because_of_its_response(title):
    answer = answer_to(f"{LOST_RESPONSES}; run 120ms", title)
    assert "blocked the responses from S2 and S3" in str(answer.sentences[1].text)
    assert str(answer.roll_call.lines[1].text) == "S2 stored entry 2, but its response was lost"


@pytest.mark.slow
def test_a_lost_response_is_found_behind_any_number_of_retries():
    roll_call = roll_calls.copies_roll_call(past_of(f"{LOST_RESPONSES}; run 4000ms"), 1, 2)
    assert str(roll_call.lines[1].text) == "S2 stored entry 2, but its response was lost"


def test_a_retry_says_that_the_response_to_the_stored_copy_was_lost():
    past = past_of(f"{LOST_RESPONSES}; run 120ms")
    (line,) = roll_calls.missing_copy_roll_call(past, 1, 2, 2).lines
    assert (line.fate, line.exchanges[0].concerns_response) == (Fate.LOST, True)


@pytest.mark.parametrize("title", ["Why hasn't S3 won", NO_LEADER])
def test_a_crash_is_not_blamed_if_the_refusals_alone_deny_the_majority(title):
    answer = answer_to(IDLE_CRASH, title)
    assert "log was behind" in str(answer.sentences[1].text)
    assert answer.blamed == ()
    assert [line.server for line in answer.roll_call.lines if line.decides] == [1, 2, 4]


def test_a_crash_is_not_blamed_while_enough_requests_are_on_their_way():
    script = "cluster 5 disk=0ms; latency 1ms on S1 <-> S5; crash S5; timeout S1; run 3ms"
    answer = answer_to(script, "hasn't S1 won")
    assert (answer.roll_call.lines[4].fate, answer.blamed) == (Fate.CRASHED, ())


def test_of_two_faults_only_the_one_that_denies_the_majority_is_blamed():
    script = "cluster 5 disk=0ms; crash S2; partition S1 S2; timeout S1; run 40ms"
    assert "crash" not in text_of(script, "hasn't S1 won")


@pytest.mark.parametrize("title", ["Why hasn't S1 won", NO_LEADER])
def test_a_dropped_vote_comes_before_the_refusal_of_the_repeated_request(title):
    _, cause, refusal = (str(it.text) for it in answer_to(LOST_VOTE, title).sentences)
    assert cause.startswith("Your “Drop” action")
    assert refusal == "Raft would have granted the duplicate request that S2 refused."


def test_the_line_of_a_dropped_vote_cites_the_vote_and_the_later_refusal():
    past = past_of(LOST_VOTE)
    line = roll_calls.election_roll_call(past, 1).lines[1]
    reasons = {because.reason for at in line.events for because in past.record(at).because}
    assert {why.GRANT_VOTE, why.REFUSE_VOTE_ALREADY_VOTED} <= reasons


def refusal_in(past):
    events = range(past.moment.count)
    return next(at for at in events if past.record(at).has(why.REFUSE_VOTE_ALREADY_VOTED))


def test_the_page_of_a_wrong_refusal_says_what_raft_would_have_done():
    past = past_of(LOST_VOTE)
    answer = answer_for(past.index, past.moment, PickedEvent(refusal_in(past)), None)
    assert "Raft would have granted" in str(answer.sentences[1].text)


def test_the_reason_of_a_wrong_refusal_names_the_changed_rule():
    past = past_of(LOST_VOTE)
    (because,) = past.record(refusal_in(past)).because
    assert "changed rule" in reason_sentence(because)


def test_a_timeout_during_a_repair_names_the_rejection_that_left_the_timer_running():
    script = f'{LONG_REPAIR}; until S3.role == "candidate" within 2s'
    assert "it rejected S1's request" in text_of(script, "Why did S3 start an election")


def test_a_rejected_heartbeat_is_not_said_to_reset_a_timer_that_keeps_running():
    assert "each one resets" not in text_of(f"{LONG_REPAIR}; run 200ms", "Why doesn't S3 start")
