"""The answers about leaders, elections and timeouts."""

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.pages import election_answers
from raftviz.core.explain.pages.answer import Fate
from raftviz.core.session.selection import QuestionKind as Kind
from tests.core.explain.moments import after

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
    assert text.startswith("Only ")
    assert answer.outlook


def test_short_partition_causes_no_timeout():
    _, text, blamed = ask(LED + "partition S2\nrun 60ms\nheal\nrun 200ms", Kind.NO_TIMEOUT, 2)
    assert "heard S1 again" in text
    assert blamed == ["partition"]


def test_win_names_a_vote_of_an_earlier_term():
    run = "variant stale_response_accepted\ntimeout S1\nrun 20ms\ntimeout S1\nuntil leader"
    assert "from the earlier term 1" in ask(run, Kind.LEADS, 1)[1]


def test_restarted_server_has_kept_its_vote():
    assert "vote for S1" in ask(LED + "crash S2\nrestart S2", Kind.RETURNED, 2)[1]


def test_timeout_blames_the_crash_of_a_leader_that_is_back():
    run = LED + "crash S1\nrun 100ms\nrestart S1\npartition S3\nrun 400ms"
    assert ask(run, Kind.TIMED_OUT, 2)[2] == ["crash"]


def test_leader_stays_because_the_higher_term_of_a_candidate_is_cut_off():
    _, text, blamed = ask(LED + "partition S2\nrun 400ms", Kind.LEADS, 1, place=0)
    assert "has not learned of S2's term" in text
    assert blamed == ["partition"]


def test_cut_off_candidate_is_told_that_the_leader_stays():
    assert "S1 stays the leader until" in ask(LED + "partition S2\nrun 400ms", Kind.NOT_WON, 2)[1]
