"""The answers about leaders, elections and timeouts."""

import re

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.causes.fates import Fate
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.pages import election_answers
from raftviz.core.explain.pages.questions import questions_at
from raftviz.core.session.selection import QuestionKind as Kind
from tests.core.explain.moments import after
from tests.core.explain.pages.scripted_pasts import past_of

LED = "timeout S1\nrun 100ms\n"


def ask(statements, kind, who=0, options="", place=-1):
    """Return the answer to the last question of a kind, its text, and the words of the blamed actions."""
    session = after(statements, options)
    past = RunPast(CausalityIndex(session.history, session.branch), session.moment)
    past.index.extend()
    subjects = [question.subject for question in election_answers.questions(past)]
    picked = [subject for subject in subjects if (subject.kind, subject.who) == (kind, who)][place]
    answer = election_answers.answer(past, picked)
    text = " ".join(str(sentence.text) for sentence in answer.sentences)
    assert len(text.split()) <= 45
    return answer, text, [past.record(action).event.act.word for action in answer.blamed]


def test_timeout_blames_the_partition_and_not_a_late_crash():
    run = LED + "partition S2\nrun 110ms\ncrash S1\nuntil candidates == 1"
    assert ask(run, Kind.TIMED_OUT, 2)[2] == ["partition"]


def test_timeout_of_a_removed_server_names_the_removal():
    assert ask(LED + "members S1 S3\nuntil candidates == 1", Kind.TIMED_OUT, 2)[2] == ["members"]


def test_lone_candidate_lacks_the_votes_of_crashed_servers():
    answer, text, blamed = ask(LED + "crash S1\ncrash S3\nrun 900ms", Kind.NO_LEADER)
    assert (answer.roll_call.count.agreed, blamed) == ((2,), ["crash", "crash"])
    assert "1 of the 2" in text


def test_replaced_leader_has_missed_the_heartbeats_of_its_successor():
    answer, _, blamed = ask(LED + "partition S1\nrun 900ms", Kind.TWO_LEADERS)
    assert [(line.server, line.fate) for line in answer.roll_call.lines] == [(1, Fate.LOST)]
    assert blamed == ["partition"]


def test_leader_stayed_because_only_responses_were_lost():
    run = LED + "cut S2 -> S1\ncut S3 -> S1\nrun 400ms\nheal\nrun 200ms"
    _, text, blamed = ask(run, Kind.LEADS, 1)
    assert "heartbeats still reached S2 and S3" in text
    assert blamed == ["cut", "cut"]


def test_step_down_leads_to_the_cause_of_the_higher_term():
    assert ask(LED + "cut S1 -> S2\nrun 400ms", Kind.STEPPED_DOWN, 1)[2] == ["cut"]


def test_check_quorum_counts_too_few_responses():
    answer, _, blamed = ask(
        LED + "partition S1\nrun 900ms", Kind.STEPPED_DOWN, 1, "check_quorum=on"
    )
    assert (answer.roll_call.count.agreed, blamed) == ((1,), ["partition"])


def test_cut_off_follower_has_not_waited_long_enough():
    answer, text, _ = ask(LED + "partition S2\nrun 80ms", Kind.NO_TIMEOUT, 2)
    assert re.match(r"S2's election timeout is \d+ ms, and it has waited \d+ ms so far", text)
    assert answer.what_follows


def test_short_partition_causes_no_timeout():
    _, text, blamed = ask(LED + "partition S2\nrun 60ms\nheal\nrun 200ms", Kind.NO_TIMEOUT, 2)
    assert "heard from S1 again" in text
    assert blamed == ["partition"]


def test_win_names_a_vote_of_an_earlier_term():
    run = "variant stale_response_accepted\ntimeout S1\nrun 20ms\ntimeout S1\nuntil leader"
    assert "from an earlier term (1)" in ask(run, Kind.LEADS, 1)[1]


def test_restarted_server_has_kept_its_vote():
    assert "vote for S1" in ask(LED + "crash S2\nrestart S2", Kind.RETURNED, 2)[1]


def test_timeout_blames_the_crash_of_a_leader_that_is_back():
    run = LED + "crash S1\nrun 100ms\nrestart S1\npartition S3\nrun 400ms"
    assert ask(run, Kind.TIMED_OUT, 2)[2] == ["crash"]


def test_leader_stays_because_the_higher_term_of_a_candidate_is_cut_off():
    _, text, blamed = ask(LED + "partition S2\nrun 400ms", Kind.LEADS, 1, place=0)
    assert "hasn't seen S2's term" in text
    assert blamed == ["partition"]


def test_cut_off_candidate_is_told_that_the_leader_stays():
    assert (
        "S1 will keep acting as the leader until"
        in ask(LED + "partition S2\nrun 400ms", Kind.NOT_WON, 2)[1]
    )


def page_of(cluster, script, title):
    """Return the text of a question that the short list has."""
    past = past_of(f"cluster {cluster} machine=seats disk=0ms; timeout S1; {script}")
    listed = {str(it.title): it.subject for it in questions_at(past.index, past.moment)}
    answer = election_answers.answer(past, listed[title])
    return " ".join(str(sentence.text) for sentence in answer.sentences)


SPLIT = "run 100ms; partition S1; timeout S2; timeout S3; run 60ms; timeout S2; run 60ms"


def test_list_asks_about_the_latest_election_that_refusals_decided():
    assert "already voted" in page_of(3, SPLIT, "Why didn't S3 win the term 2 election?")


def test_win_says_why_the_term_before_had_no_winner():
    text = ask("timeout S1\n" + SPLIT.replace("; ", "\n"), Kind.LEADS, 2)[1]
    assert "won term 2 because S2 and S3 split the vote" in text


def test_request_on_its_way_gives_no_hope_if_the_voter_has_voted():
    text = ask("timeout S1\ntimeout S2\ntimeout S3", Kind.NOT_WON, 1, "disk=0ms")[1]
    assert "S2 and S3 already voted for another candidate" in text


def test_last_leader_stepped_down_for_a_server_that_was_cut_off():
    run = LED + "partition S2\nrequest x=1 to S1\nrun 60ms\nheal\ntimeout S2\nrun 40ms"
    assert "leader, S1, stepped down when it saw S2's higher term" in ask(run, Kind.NO_LEADER)[1]
    run = LED + "cut S1 -> S2\nrequest x=1 to S1\nrun 60ms\ntimeout S2\nrun 40ms"
    assert "higher term S2 had reached while cut off" in ask(run, Kind.NO_LEADER)[1]


def test_loser_gave_up_for_the_winner_and_kept_its_vote():
    run = "cut S1 -> S2\ncut S2 -> S3\ntimeout S1\ntimeout S2\nrun 40ms\nheal\nrun 80ms"
    assert "heard from the winner, S1, but didn't change its vote" in ask(run, Kind.NOT_WON, 2)[1]
