"""A page tells similar situations apart, and makes a claim only in the one in which it holds."""

import attrs

from raftviz.core.explain.causes.causality_index import causality_indexes
from raftviz.core.explain.causes.fates import Fate, exchanges_between
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.pages import roll_words
from raftviz.core.explain.pages.answer import QuestionGroup
from raftviz.core.explain.pages.answers import answer_for
from raftviz.core.explain.pages.leader_answers import challenger
from raftviz.core.explain.pages.questions import all_questions
from tests.core.explain.pages.scripted_pasts import past_of
from tests.core.recordings.recording_builder import read_history, write_recording

LED = "cluster 3 seed=1 disk=0ms; timeout S1; run 100ms"


def questions(past, title):
    return [it for it in all_questions(past.index, past.moment) if title in str(it.title)]


def answer_to(past, title):
    (question,) = questions(past, title)
    return answer_for(past.index, past.moment, question.subject, None)


def text_of(past, title):
    return " ".join(str(sentence.text) for sentence in answer_to(past, title).sentences)


def as_recorded(past):
    history = read_history(write_recording(past.moment.history))
    branch = history.branches[0]
    moment = attrs.evolve(past.moment, history=history, branch=branch, count=len(branch))
    return RunPast(causality_indexes(history).of(branch), moment)


def test_a_lost_request_is_called_random_only_in_a_simulation():
    past = past_of(f"{LED}; loss 100%; request x=1 to S1 from C1; run 100ms")
    assert text_of(past, "still wait") == "C1's request to S1 was lost at random."
    assert text_of(as_recorded(past), "still wait") == "C1's request to S1 was lost."


def test_a_loss_at_a_blocked_link_is_not_called_random_if_no_action_is_known():
    past = past_of(f"{LED}; cut S1 -> S2; run 100ms")
    lost = next(it for it in exchanges_between(past, 1, 2) if it.fate is Fate.LOST)
    exchanges = [attrs.evolve(lost, blamed=())]
    assert not roll_words.line_of(past, roll_words.HEARTBEATS, exchanges, decides=True).cause


def test_a_client_with_its_result_does_not_wait_for_a_dropped_duplicate():
    request = "ClientRequest C1 -> S1"
    past = past_of(
        f"{LED}; request x=1 to S1 from C1; duplicate {request}; hold {request}; run 100ms; drop {request}"
    )
    assert text_of(past, "your “Drop” action") == "It blocked 1 request from C1 to S1."


def test_a_follower_that_accepts_a_part_of_a_snapshot_has_not_stored_the_entry():
    past = past_of(
        "cluster 3 seed=1 disk=0ms chunk=20; timeout S1; run 100ms; crash S3; "
        f"request x={'a' * 60} to S1; run 100ms; compact S1; restart S3; cut S3 -> S1; run 140ms"
    )
    accepted = next(it for it in exchanges_between(past, 1, 3) if it.agrees and it.is_stopped)
    assert not accepted.response.message.installed
    line = roll_words.line_of(past, roll_words.copies(2), [accepted], decides=True)
    assert str(line.text) == "S3's response was lost"


def test_a_follower_with_a_higher_term_does_not_challenge_the_leader():
    script = f"{LED}; partition S1; timeout S2; until S3.current_term == 2"
    assert challenger(past_of(script), 1) == 2
    assert challenger(past_of(f"{script}; crash S2"), 1) == 0


def test_only_the_latest_of_the_forgotten_commits_is_listed_as_odd():
    past = past_of(
        f"{LED}; request x=1 to S1; run 100ms; request x=2 to S1; run 100ms; crash S2; restart S2"
    )
    odd = [str(it.title) for it in questions(past, "know that") if it.group is QuestionGroup.ODD]
    assert odd == ["Why doesn't S2 know that x=2 is committed?"]


def test_a_commit_names_the_counted_entry_only_if_it_is_a_later_one():
    past = past_of(
        f"{LED}; request x=1 to S1; until S2.last_log_index == 2; crash S1; timeout S2; run 100ms"
    )
    assert "(S2 and S3) had entry 3." in text_of(past, "Why is x=1 committed?")
    past = past_of(f"{LED}; request x=1 to S1; run 100ms")
    assert "(S1 and S2) had it." in text_of(past, "Why is x=1 committed?")


def test_an_unknown_commit_names_the_fault_that_stopped_the_heartbeat_with_the_news():
    past = past_of(f"{LED}; request x=1 to S1; until S1.commit_index == 2; cut S1 -> S2; run 70ms")
    assert "blocked S1's heartbeat to S2." in text_of(past, "know that")


def test_messages_in_both_directions_are_named_by_the_server_that_they_share():
    past = past_of(f"{LED}; partition S1; run 400ms")
    assert "to and from S1" in text_of(past, "the partition you created")


def test_the_order_of_two_bookings_leads_to_the_events_that_appended_them():
    request = "ClientRequest C1 -> S1"
    past = past_of(
        "cluster 3 seed=1 disk=0ms machine=seats; timeout S1; run 100ms; "
        f"request book Ann to S1 from C1; hold {request}; run 5ms; request book Bob to S1 from C2; "
        f"run 50ms; release {request}; run 100ms"
    )
    order = answer_to(past, "Why did Ann").sentences[0]
    assert order.events == (past.appended_at(1, 2), past.appended_at(1, 3))
