"""Roll calls follow each request to its fate, and blame only the actions that stopped a message."""

import attrs
import pytest

from raftviz.core.explain.causes.blames import action_words, end_of
from raftviz.core.explain.causes.fates import FROM_LEADER, Fate, exchange_at, exchanges_between
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.causes.stopped_messages import PastFault
from raftviz.core.explain.pages import roll_calls, roll_words
from raftviz.core.explain.pages.roll_words import sum_up
from raftviz.core.sim.staging import Staging
from raftviz.raft.messages import ClientRequest, RequestVoteRequest
from raftviz.raft.sentences import NOTHING_SAID
from tests.core.explain.pages.record_oracle import RecordOracle
from tests.core.explain.pages.scripted_pasts import last_action, past_of

THREE = "cluster 3 seed=1 disk=0ms latency=10ms"
VOTE = "RequestVoteResponse S2 -> S1"
LED = f"{THREE}; timeout S1; run 100ms"


def summary(past, roll_call, **limits):
    return str(sum_up(past, roll_call, **limits).text)


@pytest.mark.parametrize(
    ("script", "fate", "words"),
    [
        ("timeout S1; run 5ms", Fate.ON_ITS_WAY, "The vote request to S2 is still on its way"),
        ("cut S1 -> S2; timeout S1; run 9ms", Fate.LOST, "because of your “Cut” action on S1 → S2 at 0 ms"),
        ("cut S2 -> S1; timeout S1; run 19ms", Fate.LOST, "S2 voted for S1, but its response was lost"),
        ("crash S2; timeout S1; run 15ms", Fate.CRASHED, "because you crashed S2 at 0 ms"),
        ("pause S2; timeout S1; run 15ms", Fate.ON_ITS_WAY, "because of S2's pause at 0 ms"),
        ("pause S2; timeout S1; run 15ms; crash S2", Fate.CRASHED, "you crashed S2 at 15 ms"),
        ("pause S2; crash S3; timeout S1; run 15ms; resume S2; run 15ms", Fate.COUNTED, "S2 voted for S1"),
        ("timeout S1; hold RequestVote S1 -> S2; run 15ms", Fate.ON_ITS_WAY, "your “Hold” action at 0 ms"),
        ("timeout S1; delay RequestVote S1 -> S2 by 50ms; run 15ms", Fate.ON_ITS_WAY, "your “Delay” action at 0 ms"),
        ("timeout S1; run 2ms; drop RequestVote S1 -> S2", Fate.LOST, "because of your “Drop” action at 2 ms"),
        ("loss 100%; timeout S1; run 15ms", Fate.LOST, "at random"),
        ("crash S3; timeout S1; timeout S2; run 25ms", Fate.REFUSED, "because it had already voted for itself"),
        (f"crash S3; timeout S1; run 12ms; duplicate {VOTE}; drop {VOTE}; run 20ms", Fate.COUNTED, "S2 voted for S1"),
        ("whiteboard on; elect S1 with S3", Fate.NEVER_SENT, "No move delivered the vote request to S2"),
        ("whiteboard on; elect S1 with S2 but lose response", Fate.LOST, "because of your move"),
    ],
)  # fmt: skip
def test_a_line_tells_the_fate_of_a_vote(script, fate, words):
    line = roll_calls.election_roll_call(past_of(f"{THREE}; {script}"), 1).lines[1]
    assert line.fate is fate
    assert words in f"{line.text} {line.cause}"


@pytest.mark.parametrize(
    ("script", "fate", "is_response"),
    [
        ("run 10ms", Fate.BEING_SAVED, False),
        ("run 40ms", Fate.BEING_SAVED, True),
        ("run 40ms; crash S2", Fate.CRASHED, True),
        ("run 55ms", Fate.ON_ITS_WAY, True),
    ],
)
def test_a_vote_is_followed_through_slow_disks(script, fate, is_response):
    past = past_of(f"cluster 3 seed=1 disk=20ms latency=10ms; timeout S1; {script}")
    line = roll_calls.election_roll_call(past, 1).lines[1]
    assert (line.fate, line.exchanges[0].concerns_response) == (fate, is_response)


def test_servers_with_the_same_fate_and_blame_are_named_together():
    past = past_of(f"{THREE}; run 4ms; partition S1; timeout S1; run 20ms")
    words = summary(past, roll_calls.election_roll_call(past, 1))
    assert words == "the partition you created at 4 ms blocked the vote requests to S2 and S3"


def test_a_summary_keeps_to_its_length_and_blames_only_what_it_names():
    past = past_of(f"{THREE}; cut S1 -> S2; timeout S1; run 18ms")
    short = sum_up(past, roll_calls.election_roll_call(past, 1), most_words=14)
    assert str(short.text) == "your “Cut” action on S1 → S2 blocked the vote request to S2"
    assert short.blamed == (0,)


def test_only_the_counted_votes_decide_a_won_election():
    past = past_of(f"{THREE}; crash S2; timeout S1; run 200ms")
    roll_call = roll_calls.election_roll_call(past, 1)
    assert roll_call.count.agreed == (1, 3)
    assert [line.server for line in roll_call.lines if line.decides] == [3]


def test_a_server_without_a_vote_has_no_line():
    past = past_of("cluster 4 members=3 seed=1; timeout S1; run 100ms")
    assert [line.server for line in roll_calls.election_roll_call(past, 1).lines] == [1, 2, 3]


def test_a_crash_just_before_a_timeout_is_not_blamed_for_missed_heartbeats():
    past = past_of(f"{LED}; partition S2; run 110ms; crash S1; run 60ms")
    (line,) = roll_calls.heartbeat_roll_call(past, 1, 2).lines
    assert line.blamed == (last_action(past, "partition"),)


@pytest.mark.parametrize(("wait", "is_blamed"), [("2ms", False), ("100ms", True)])
def test_a_crash_is_blamed_once_a_heartbeat_was_due(wait, is_blamed):
    past = past_of(f"{LED}; crash S1; run {wait}")
    assert bool(roll_calls.heartbeat_roll_call(past, 1, 2).lines[0].blamed) is is_blamed


@pytest.mark.parametrize("between", ["", "heal; "])
def test_a_fault_is_not_blamed_for_a_message_after_its_end(between):
    past = past_of(f"{LED}; partition S1; run 10ms; {between}partition S2; run 40ms")
    (line,) = roll_calls.heartbeat_roll_call(past, 1, 2).lines
    assert str(line.cause) == "because of the partition you created at 110 ms"


def test_a_fault_that_is_over_has_its_end_and_only_its_own_losses():
    past = past_of(f"{LED}; cut S1 -> S3; partition S2; run 100ms; heal; crash S2; run 100ms")
    cut = last_action(past, "cut")
    assert str(action_words(past, cut)) == "your “Cut” action on S1 → S3 (100 to 200 ms)"
    assert end_of(past, cut) == last_action(past, "heal")
    assert {stopped.flight.target for stopped in PastFault.of(past, cut).messages} == {3}


def test_the_actions_of_a_lesson_are_not_called_yours():
    past = past_of(f"{LED}; crash S2")
    staged = attrs.evolve(past.moment, staging=Staging(is_lesson=True))
    words = action_words(RunPast(past.index, staged), last_action(past, "crash"))
    assert str(words) == "S2's crash at 100 ms"


def test_a_committed_entry_has_the_copies_of_its_commit():
    past = past_of(f"{LED}; crash S3; request x=1 to S1; run 45ms; restart S3; run 200ms")
    fates = [line.fate for line in roll_calls.copies_roll_call(past, 1, 2).lines]
    assert fates == [Fate.COUNTED, Fate.COUNTED, Fate.CRASHED]


def test_a_read_waits_for_confirmations():
    past = past_of(
        f"{THREE} reads=index; timeout S1; run 100ms; partition S1; request get x to S1; run 40ms"
    )
    assert summary(past, roll_calls.read_roll_call(past, 1)).endswith("heartbeats to S2 and S3")


def test_check_quorum_blames_the_links_to_the_leader():
    cuts = "cut S2 -> S1; cut S3 -> S1"
    past = past_of(f"{THREE} check_quorum=on; timeout S1; run 100ms; {cuts}; run 700ms")
    roll_call = roll_calls.contacts_roll_call(past, 1)
    assert roll_call.count.agreed == (1,)
    assert "your “Cut” action on S2 → S1 blocked the response from S2" in summary(past, roll_call)


@pytest.mark.parametrize(
    ("server", "script", "fate"),
    [
        (1, "run 15ms", Fate.ARRIVED),
        (1, "run 15ms; crash S1", Fate.CRASHED),
        (1, "run 60ms", Fate.COUNTED),
        (2, "run 25ms", Fate.REFUSED),
    ],
)
def test_the_request_of_a_client_is_followed_to_its_result(server, script, fate):
    past = past_of(f"{LED}; request x=1 to S{server} wait from C1; {script}")
    assert next(exchanges_between(past, -1, server, 0, (ClientRequest,))).fate is fate


def test_a_response_leads_back_to_its_request():
    past = past_of("cluster 3 seed=1 disk=20ms; timeout S1; run 200ms")
    exchange = next(exchanges_between(past, 1, 2, 0, (RequestVoteRequest,)))
    assert exchange_at(past, exchange.ended) == exchange


def test_a_follower_that_lacks_entries_has_still_heard_its_leader():
    past = past_of(f"{THREE}; crash S3; timeout S1; run 100ms; restart S3; timeout S2; run 35ms")
    (exchange,) = roll_calls.heartbeat_roll_call(past, 2, 3).lines[0].exchanges
    assert (exchange.agrees, exchange.fate) == (False, Fate.ARRIVED)


def test_a_paused_candidate_is_not_blamed_for_requests_that_no_move_delivered():
    past = past_of(f"{THREE}; whiteboard on; elect S1 with S2 but lose request; pause S1")
    assert roll_calls.election_roll_call(past, 1).lines[2].blamed == ()


def test_the_responses_decide_a_win_without_a_majority():
    past = past_of(
        f"{THREE}; variant-on responses_are_votes; crash S3; timeout S1; timeout S2; run 25ms"
    )
    assert summary(past, roll_calls.election_roll_call(past, 1)) == "S2 was wrongly counted"


def test_a_counted_vote_of_an_earlier_term_is_named():
    held = f"crash S3; timeout S1; run 12ms; hold {VOTE}; cut S1 -> S2; timeout S1; release {VOTE}"
    past = past_of(f"{THREE}; variant-on stale_response_accepted; {held}; run 15ms")
    line = roll_calls.election_roll_call(past, 1).lines[1]
    assert str(line.text) == "S2's vote from an earlier term was counted"


@pytest.mark.parametrize(
    ("first", "second"), [("partition S2", "cut S1 -> S2"), ("cut S1 -> S2", "partition S2")]
)
def test_a_fault_on_a_blocked_link_is_not_blamed(first, second):
    past = past_of(f"{LED}; {first}; run 10ms; {second}; request x=1 to S1; run 40ms")
    (line,) = roll_calls.missing_copy_roll_call(past, 1, 2, 2).lines
    assert line.blamed == (last_action(past, first.split()[0]),)


UNANSWERED = f"{THREE}; cut S2 -> S1; timeout S1; run 100ms; partition S1; run 35ms; request x=1 to S1; run 11ms"


def test_neither_an_unsent_copy_is_lost_nor_a_doomed_one_just_on_its_way():
    past = past_of(UNANSWERED)
    roll_call = roll_calls.copies_roll_call(past, 1, 2)
    assert summary(past, roll_call) == (
        "the partition you created at 100 ms kept S1 from sending entry 2 to S2, and it will block the message to S3"
    )
    assert RecordOracle(past.moment).roll_call_faults(roll_call) == []


@pytest.mark.parametrize(
    ("server", "change", "fault"),
    [
        (2, {"fate": Fate.LOST}, "entry 2 was never sent to S2"),
        (3, {"text": "The message to S3 is still on its way"}, "the message of S3 cannot arrive"),
    ],
)
def test_the_oracle_rejects_a_false_word_about_a_copy(server, change, fault):
    past = past_of(UNANSWERED)
    roll_call = roll_calls.copies_roll_call(past, 1, 2)
    line = attrs.evolve(roll_call.lines[server - 1], **change)
    assert fault in RecordOracle(past.moment).message_faults(line, roll_call.count)


def test_a_counted_copy_is_not_told_by_an_earlier_refusal():
    past = past_of(f"{THREE}; crash S3; timeout S1; run 100ms; restart S3; timeout S2; run 200ms")
    count = roll_calls.copies_roll_call(past, 2, 2).count
    group = attrs.evolve(count.groups[0], agreed=(2, 3))
    found = [*exchanges_between(past, 2, 3, 0, FROM_LEADER)]
    assert found[-1].agrees is False
    count, topic = attrs.evolve(count, groups=(group,)), roll_words.copies(2)
    roll_call = roll_calls._counted(past, topic, 2, count, NOTHING_SAID, lambda _: found)
    assert roll_call.lines[2].exchanges[0].agrees


@pytest.mark.parametrize(
    ("script", "action", "words"),
    [
        ("crash S2; restart S2", "crash", "S2's crash at 100 ms"),
        ("crash S2; wipe S2; run 5ms; restart S2", "wipe", "S2's disk wipe at 100 ms"),
    ],
)
def test_an_instant_fault_has_one_time(script, action, words):
    past = past_of(f"{LED}; {script}; run 10ms")
    assert str(action_words(past, last_action(past, action))) == words
