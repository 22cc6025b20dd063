"""The page of a fault says what it stopped, and what has followed."""

from random import Random

import pytest

from raftviz.core.explain.causes.blames import blame_for
from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.pages import fault_answers
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.sim.events import Lost


def past_of(cluster, script):
    lines = ["raft 1", f"cluster {cluster} machine=seats disk=0ms", *script.split("; "), ""]
    session = Session.of_scenario(parse_scenario("\n".join(lines)))
    session.seek_event(len(session.branch))
    index = CausalityIndex(session.moment.history, session.branch)
    index.extend()
    return RunPast(index, session.moment)


def pages_of(past):
    return [fault_answers.answer(past, asked.subject) for asked in fault_answers.questions(past)]


def words_of(page):
    return " ".join(str(sentence.text) for sentence in page.sentences)


def latest(cluster, script):
    """Return the answer about the last fault after S1 has become the leader."""
    return words_of(pages_of(past_of(cluster, f"timeout S1; run 120ms; {script}"))[0])


def test_a_cut_from_the_leader_leads_to_a_timeout_and_another_leader():
    words = latest("3 seed=1", "cut S1 -> S2; run 400ms")
    assert "S2 timed out" in words
    assert "S2 then won term 2" in words
    assert "S1 stepped down" in words


def test_a_cut_towards_the_leader_lets_heartbeats_through():
    words = latest("3 seed=1", "cut S2 -> S1; run 400ms")
    assert "heartbeats kept S2 from timing out" in words
    assert "could still reach S3" in words


def test_a_leader_without_responses_stays_and_both_cuts_are_blamed():
    script = "timeout S1; run 120ms; cut S2 -> S1; run 100ms; cut S3 -> S1; run 400ms"
    page = pages_of(past_of("3 seed=1", script))[0]
    assert "doesn't make a leader step down" in words_of(page)
    assert len(page.blamed) == 2


def test_check_quorum_ends_a_leader_without_responses():
    words = latest("2 seed=1 check_quorum=on", "cut S2 -> S1; run 700ms")
    assert "doesn't make a leader step down" not in words
    assert "CheckQuorum made it step down" in words


def test_a_recent_partition_gives_the_numbers_of_the_timer():
    assert "S2 hasn't timed out yet" in latest("3 seed=1", "partition S2 | S1 S3; run 80ms")


def test_a_short_partition_ends_before_the_timeout():
    words = latest("3 seed=1", "partition S2 | S1 S3; run 50ms; heal; run 400ms")
    assert "election timeout didn't expire" in words


def test_a_later_crash_of_the_leader_is_no_effect_of_a_short_partition():
    script = "timeout S1; run 120ms; partition S2 | S1 S3; run 50ms; heal; run 200ms; crash S1; run 600ms"
    crash, partition = map(words_of, pages_of(past_of("3 seed=1", script)))
    assert "timed out" in crash
    assert "timed out" not in partition


def test_a_dropped_request_to_a_crashed_server_changes_nothing():
    words = latest("3 seed=1", "crash S1; timeout S2; drop RequestVote S2 -> S1; run 100ms")
    assert "S1 had already crashed" in words
    assert "votes from S3 and itself" in words


@pytest.mark.parametrize(("waited", "told"), [(40, "still missing entry 2"), (200, "got entry 2")])
def test_a_dropped_copy_is_followed_to_its_end(waited, told):
    script = "timeout S1; run 105ms; latency 10ms; request book Ann to S1 from C1; run 11ms"
    past = past_of("3 seed=1", f"{script}; drop AppendEntries S1 -> S2; run {waited}ms")
    words = words_of(pages_of(past)[0])
    assert told in words
    assert "copies on S1 and S3" in words


def test_a_passenger_at_a_crashed_server_still_waits():
    words = latest("3 seed=1", "crash S2; request book Ann to S2 wait from C1; run 100ms")
    assert "Ann is still waiting" in words


def test_a_loss_has_the_question_of_its_fault_and_random_loss_has_none():
    past = past_of("3 seed=1", "timeout S1; run 120ms; loss 20%; cut S2 -> S1; run 600ms")
    (question,) = fault_answers.questions(past)
    asked = {
        (record.event.why, fault_answers.about_event(past, number))
        for number, record in enumerate(past.moment.branch.records())
        if isinstance(record.event, Lost)
    }
    assert asked == {("cut", question.subject), ("loss", None)}


@pytest.mark.slow
@pytest.mark.parametrize("options", ["", "pre_vote=on check_quorum=on", "snapshot_every=2"])
def test_pages_of_random_runs_are_short_and_blame_only_causes_of_their_events(options):
    for seed in range(8):
        random, script = Random(seed), ["until leader"]
        for client in range(1, 6):
            one, other = random.sample(["S1", "S2", "S3"], 2)
            faults = (
                f"crash {one}",
                f"pause {one}",
                f"cut {one} -> {other}",
                f"partition {one} | {other}",
            )
            script += [random.choice(faults), f"request book P{client} from C{client}"]
            script += [f"run {random.randrange(20, 400)}ms"]
            script += [random.choice(("heal", f"restart {one}", f"resume {one}"))]
        past = past_of(f"3 seed={seed} {options}", "; ".join(script))
        for page in pages_of(past):
            assert len(page.sentences) <= 3
            assert len(words_of(page).split()) <= 45
            cited = [event for part in (*page.sentences, *page.steps) for event in part.events]
            causes = {action for event in cited for action in blame_for(past, event)}
            stops = {action for action in page.blamed if past.record(action).part}
            assert set(page.blamed) <= {page.event, *causes, *stops}


def test_a_paused_follower_is_not_said_to_have_a_longer_timeout():
    words = latest("3 seed=1", "pause S2; run 400ms; resume S2; run 50ms")
    assert "held back" in words
    assert "election timeout didn't expire" not in words


def test_a_page_on_the_whiteboard_has_no_times():
    script = "whiteboard on; elect S1 with S2 S3; partition S1 | S2 S3; elect S2 with S3; crash S2; heal; elect S3 with S1"
    for page in pages_of(past_of("3 seed=1", script)):
        assert " ms" not in f"{page.question} {words_of(page)} {page.what_follows}"
        assert "reset" not in words_of(page)


@pytest.mark.parametrize(("before", "is_told"), [("heal", True), ("cut S1 -> S2", False)])
def test_a_cut_says_whether_the_other_direction_is_open(before, is_told):
    words = latest("3 seed=1", f"{before}; cut S2 -> S1; run 100ms")
    assert ("was one-way" in words) == is_told


def test_a_healed_cut_between_followers_says_why_it_met_no_message():
    assert "unless there's an election" in latest(
        "3 seed=1", "cut S2 -> S3; run 90ms; heal; run 90ms"
    )


def test_a_needless_confirmation_names_the_majority_and_its_repetition():
    script = "latency 10ms; timeout S1; run 35ms; hold AppendEntriesResponse S2 -> S1; run 10ms"
    past = past_of("3 seed=1", f"{script}; drop AppendEntriesResponse S2 -> S1; run 200ms")
    words = words_of(pages_of(past)[0])
    assert "had already committed entry 1 using the copies on S1 and S3" in words
    assert "S2 acknowledged it in another response" in words


def test_confirmations_count_as_responses():
    words = latest("3 seed=1", "cut S2 -> S1; run 90ms; request book Ann to S1 from C1; run 200ms")
    assert "responses from S2 to S1" in words
    assert "acknowledgment" not in words


def test_a_cut_tells_that_its_candidate_lost_because_of_its_log():
    words = latest("3 seed=1", "cut S1 -> S2; request book Ann to S1 from C1; run 1500ms")
    assert "S2's log was behind, so S1 and S3 voted no" in words


def test_a_cut_tells_that_the_higher_term_deposed_the_leader_and_forced_the_election():
    script = "timeout S1; run 120ms; cut S1 -> S2; request book Ann to S1; run 900ms"
    (page,) = pages_of(past_of("3 seed=1", script))
    assert "its higher term forced S1 to step down" in words_of(page)
    assert not [
        step for step in page.steps if " won " in str(step.text) and "Even so" in str(step.text)
    ]


def test_the_next_heartbeat_repeats_the_commit_index_of_a_dropped_one():
    script = "timeout S1; until leader; run 52ms; drop AppendEntries S1 -> S3; run 100ms"
    words = words_of(pages_of(past_of("3 seed=1", script))[0])
    assert "The next heartbeat also told S3 that entry 1 was committed" in words


def test_a_crashed_follower_forgets_commits_that_stay():
    assert "forgot which entries are committed, though they stay committed" in latest(
        "3 seed=1", "crash S2; run 100ms"
    )


def test_a_server_that_only_passed_a_higher_term_on_has_deposed_nobody():
    script = (
        "until leader; run 83ms; request book Ann to S2 wait; run 14ms; partition S3; run 150ms; "
        "partition S2; run 305ms; heal; run 100ms"
    )
    past = past_of("3 seed=3751", script)
    assert past.record(past.leader_until(2)).event.flight.source == 3
    words = words_of(pages_of(past)[-1])
    assert "S3 timed out" in words
    assert "to step down" not in words
