"""Pages about faults say only what the records prove, also where a search gives up."""

import pytest

from raftviz.core.explain.causes import stopped_messages
from raftviz.core.explain.causes.blames import blame_for, blame_for_link, end_of
from raftviz.core.explain.causes.stopped_messages import PastFault
from raftviz.core.explain.pages.answers import answer_for
from raftviz.core.explain.pages.questions import all_questions
from raftviz.core.explain.pages.timeout_answers import no_timeout
from raftviz.core.reason_words.table import reason_sentence
from raftviz.raft.reasons import LEADER_COMMITS
from tests.core.explain.pages.scripted_pasts import last_action, past_of

CLUSTER = "cluster 3 seed=1 machine=seats disk=0ms"
LED = f"{CLUSTER}; timeout S1; run 100ms"
HEARTBEATS = "until in_flight(Heartbeat) >= 2"


def words_of(page):
    return " ".join(str(sentence.text) for sentence in page.sentences)


def pages(script, start):
    """Return the text of each page whose question begins with ``start``."""
    past = past_of(script)
    return [
        words_of(answer_for(past.index, past.moment, question.subject, None))
        for question in all_questions(past.index, past.moment)
        if str(question.title).startswith(start)
    ]


def test_losses_on_other_links_do_not_end_the_search(monkeypatch):
    monkeypatch.setattr(stopped_messages, "_MOST_READ", 5)
    script = "cluster 5 seed=1; timeout S1; run 100ms; partition S5; cut S2 -> S3; run 500ms"
    (page,) = pages(f"{script}; crash S1; timeout S2; run 100ms", "What did your “Cut” action")
    assert "blocked 1 vote request from S2 to S3" in page


def test_a_search_that_gives_up_says_that_it_does_not_know(monkeypatch):
    monkeypatch.setattr(stopped_messages, "_MOST_READ", 3)
    script = f"{LED}; partition S3; cut S1 -> S3; run 400ms"
    assert pages(script, "What did your “Cut” action") == [
        "So many messages were lost that raftviz can't tell which ones this blocked."
    ]


def test_a_fault_is_found_across_many_changes_of_the_network():
    changes = "; ".join(["latency 10ms", "latency 11ms"] * 260)
    past = past_of(f"{LED}; cut S1 -> S3; {changes}; heal")
    cut, heal = last_action(past, "cut"), last_action(past, "heal")
    assert (blame_for_link(past.before(heal), (1, 3)), end_of(past, cut)) == ((cut,), heal)


@pytest.mark.parametrize("fault", ["cut S1 -> S2", "cut S3 <-> S1", "partition S1", "crash S2"])
def test_a_fault_has_exactly_the_losses_that_blame_it(fault):
    past = past_of(f"{LED}; partition S3; loss 20%; {fault}; run 300ms; partition S2; run 400ms")
    for action in past.moment.branch.act_numbers(0, past.moment.count):
        if past.record(action).event.act.word in ("cut", "partition", "crash"):
            blamed = [at for at in range(past.moment.count) if action in blame_for(past, at)]
            assert [it.event for it in PastFault.of(past, action).messages] == blamed


def test_a_message_beyond_the_middle_of_a_blocked_link_arrives():
    script = f"{CLUSTER} latency=20ms; timeout S2; run 120ms; {HEARTBEATS}; run 15ms; partition S3"
    (page,) = pages(f"{script}; run 7ms", "What did")
    assert "messages that haven't passed the halfway point" in page


def test_a_dropped_heartbeat_is_not_blamed_for_later_responses():
    past = past_of(f"{LED}; cut S3 -> S1; {HEARTBEATS}; drop Heartbeat S1 -> S3; run 400ms")
    page = no_timeout(past, 3)
    assert "Drop" not in words_of(page) + str(page.roll_call.lines[0].cause)


def test_the_election_that_deposed_a_leader_is_told_from_an_earlier_timeout():
    script = "cluster 3 machine=seats disk=0ms; timeout S1; until leader; run 60ms; cut S1 -> S3"
    (page,) = pages(
        f"{script}; cut S2 -> S3; request book Ann; run 1390ms", "What did your “Cut” action on S2"
    )
    assert "its later election for term 7 forced S2 to step down" in page


def test_a_follower_also_lacks_the_entries_that_were_not_sent():
    script = f"{LED}; crash S3; request book Ann to S1 wait; run 20ms"
    script += '; request book Bob to S1 wait from C2; until committed("book Bob")'
    (page,) = pages(script, "What did")
    assert "S3 is still missing entries 2–3" in page


def test_two_drops_at_one_instant_have_a_page_each():
    script = f"{LED}; {HEARTBEATS}; drop Heartbeat S1 -> S2; drop Heartbeat S1 -> S3; run 20ms"
    assert [page.split(".")[0] for page in pages(script, "What did")] == [
        "It blocked 1 heartbeat from S1 to S3",
        "It blocked 1 heartbeat from S1 to S2",
    ]


def test_a_leader_whose_news_was_forgotten_is_not_said_to_have_sent_none():
    script = (
        "cluster 3 no_op=off; variant commit_index_decreases; whiteboard on; elect S1 with S2 S3; "
        "request x=1 to S1; copy S1 -> S2 but hold request; copy S1 -> S2 S3; copy S1 -> S2; "
        "release AppendEntries S1 -> S2"
    )
    (page,) = pages(script, "Why don't S2 and S3 know")
    assert "hasn't sent one" not in page


def test_a_copy_that_a_disk_has_lost_is_not_said_to_be_stored():
    script = (
        "cluster 3 no_op=off; whiteboard on; elect S1 with S2; request x=1 to S1; "
        "copy S1 -> S2 but hold response; crash S2; wipe S2; release AppendEntriesResponse S2 -> S1"
    )
    past = past_of(script)
    commit = past.record(past.committed_at(1, 1)).find(LEADER_COMMITS)
    assert "not all of them have entry 1" in reason_sentence(commit)
