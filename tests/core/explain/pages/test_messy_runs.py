"""With loss, duplication and reordering, a page still gives each message its own fate."""

from raftviz.core.explain.causes.fates import Fate
from raftviz.core.explain.events.outcomes import moment_headline
from tests.core.explain.pages.messy_runs import (
    MANY_ATTEMPTS,
    ONE_WAY_CUT,
    STALE_COPY,
    TWO_FAULTS,
    TWO_PARTITIONS,
    answer_in,
)
from tests.core.explain.pages.scripted_pasts import last_action, past_of

LED = "cluster 3 seed=1 latency=10ms disk=0ms no_op=off; timeout S1; run 100ms"
DUPLICATED = f"{LED}; request x=1 to S1 from C1; duplicate ClientRequest C1 -> S1"


def text_of(answer):
    return " ".join(str(sentence.text) for sentence in answer.sentences)


def steps_of(answer):
    return [str(step.text) for step in answer.steps]


def line_about(answer, server):
    return next(line for line in answer.roll_call.lines if line.server == server)


def test_a_repeat_that_the_network_made_blames_the_network():
    answer = answer_in(past_of(ONE_WAY_CUT), "C3's request in the log twice")
    assert text_of(answer).startswith("The network duplicated C3's request")


def test_a_duplicate_is_no_attempt_of_the_client():
    answer = answer_in(past_of(ONE_WAY_CUT), "C3's request in the log twice")
    assert steps_of(answer)[:2] == [
        "C3 tried S1: appended as #6",
        "The network's duplicate reached S1: appended as #7",
    ]


def test_a_duplicate_and_a_retry_of_one_request_are_both_named():
    text = text_of(answer_in(past_of(ONE_WAY_CUT), "C2's request in the log more than once"))
    assert "network duplicated" in text
    assert "retried" in text


def test_a_duplicate_that_an_action_made_has_its_step():
    answer = answer_in(past_of(f"{DUPLICATED}; run 20ms"), "in the log twice")
    assert "The network's duplicate reached S1: appended as #2" in steps_of(answer)


def test_the_caption_calls_a_duplicate_no_retry():
    past = past_of(f"{DUPLICATED}; until S1.last_log_index == 2")
    caption = moment_headline(past.moment, ()).sentence
    assert caption.startswith("The network duplicated a request, so S1 appended x=1 again.")


def test_a_message_is_not_lost_if_its_duplicate_has_arrived():
    script = (
        f"{LED}; crash S3; request x=1 to S1 wait from C1; run 12ms; duplicate AppendEntries S1 -> S2; "
        "drop AppendEntries S1 -> S2; run 1ms"
    )
    line = line_about(answer_in(past_of(script), "isn't x=1 committed"), 2)
    assert (line.fate, line.blamed) == (Fate.ON_ITS_WAY, ())


def test_a_retry_is_explained_by_what_happened_before_it():
    past = past_of(ONE_WAY_CUT)
    answer = answer_in(past, "C1's request in the log twice")
    assert answer.blamed == (last_action(past, "cut"), last_action(past, "crash"))


def test_the_attempt_that_made_the_second_entry_is_the_last_step():
    answer = answer_in(past_of(MANY_ATTEMPTS), "C2's request in the log twice")
    assert steps_of(answer)[-1].startswith("C2 tried S1: appended as #4")


def test_omitted_attempts_begin_with_the_first_of_them():
    answer = answer_in(past_of(MANY_ATTEMPTS), "C2 still waiting")
    second, omitted = answer.steps[1:3]
    assert str(omitted.text) == "C2 tried one more time"
    assert omitted.events[0] > second.events[0]


def test_a_rising_term_blames_the_cut_that_blocks_the_heartbeats():
    past = past_of(ONE_WAY_CUT)
    answer = answer_in(past, "S2's term keep rising")
    assert answer.blamed == (last_action(past, "cut"),)
    assert "blocked S1's heartbeats to S2" in text_of(answer)


def test_a_last_copy_that_was_rejected_is_not_called_lost():
    line = line_about(answer_in(past_of(STALE_COPY), "S1 delete Cy's booking"), 3)
    assert line.fate is Fate.REFUSED
    assert str(line.cause).startswith("because S1's term (1) was stale; the partition")


def test_a_line_tells_its_own_cause_apart_from_that_of_an_earlier_message():
    answer = answer_in(past_of(STALE_COPY), "S1 delete Cy's booking")
    causes = [str(line_about(answer, server).cause).split("; ")[0] for server in (4, 5)]
    assert causes == ["at random", "because you crashed S5 at 1,179 ms"]


def test_a_deletion_blames_the_one_fault_that_prevented_the_commit():
    past = past_of(STALE_COPY)
    answer = answer_in(past, "S1 delete Cy's booking")
    assert answer.blamed == (last_action(past, "partition"),)
    assert text_of(answer).endswith("blocked messages to S3, S4 and S5.")


def test_a_summary_blames_no_fault_for_a_random_loss():
    script = ONE_WAY_CUT.partition("; run 400ms")[0] + "; run 290ms"
    text = text_of(answer_in(past_of(script), "isn't x=1 committed"))
    assert "and random loss stopped the messages to S3" in text


def test_a_stale_leader_is_not_said_to_repair_a_log():
    script = STALE_COPY.replace("run 264ms", "run 20ms")
    text = text_of(answer_in(past_of(script), "S3 missing Cy's booking (#3)"))
    assert "S1's term (1) was stale" in text
    assert "will retry" not in text


def test_a_rising_term_keeps_a_cause_that_has_to_be_shortened():
    past = past_of(TWO_FAULTS)
    assert last_action(past, "crash") in answer_in(past, "S2's term keep rising").blamed


def test_a_rising_term_blames_a_fault_that_has_taken_over_from_the_first():
    past = past_of(TWO_PARTITIONS)
    assert answer_in(past, "S1's term keep rising").blamed == (last_action(past, "partition"),)


def test_a_long_series_of_repeats_is_told_from_the_first_two_entries_of_its_log():
    script = (
        "cluster 3 seed=209 loss=5% duplication=30% reordering=30%; timeout S1; until leader; "
        "cut S1 -> S2; request k1=1 from C1; run 357ms; partition S1; request k2=2 to S1 from C2; "
        "run 228ms; cut S2 -> S3; request k3=3 from C3; run 253ms; cut S3 -> S1; request k4=4 from C4; "
        "run 279ms; request k5=5 from C5; run 539ms; crash S1; request k6=6 from C6; run 621ms; "
        "restart S1; request k7=7 from C7; run 385ms"
    )
    past = past_of(script)
    first, second, *_ = (it.index for it in past.host(3).server.log if it.text == "k2=2")
    answer = answer_in(past, "C2's request in the log")
    assert str(answer.sentences[0].text).endswith(f"as entry {second}.")
    assert any(f"S3: appended as #{first}" in step for step in steps_of(answer))
