"""*Why?* says why an entry is committed, unknown, missing or deleted."""

import pytest

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.causes.fates import Fate
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.pages import entry_answers
from raftviz.core.explain.pages.questions import questions_at
from raftviz.core.explain.pages.topics import topic_answer
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.selection import PickedQuestion, PickedServer, QuestionKind
from raftviz.core.session.session import Session
from raftviz.core.sim.fault_reasons import RESTART
from raftviz.raft import reasons as why
from tests.core.explain.pages.faulty_runs import faulty_run
from tests.core.sim.whiteboards import FIGURE_8_C, FIGURE_8_D, board, play

WRITE = "request x=1 to S1 wait"


def past_of(moment):
    index = CausalityIndex(moment.history, moment.branch)
    index.extend()
    return RunPast(index, moment)


def after(*lines, cluster="3"):
    text = "\n".join(["raft 1", f"cluster {cluster} seed=1", "timeout S1", "run 85ms", *lines])
    session = Session.of_scenario(parse_scenario(text + "\n"))
    session.seek_event(len(session.branch))
    return past_of(session.moment)


def ask(past, kind, who=0, index=2, term=1):
    return entry_answers.answer(past, PickedQuestion(kind, who, index, term))


def about_events(past):
    picked = (entry_answers.about_event(past, number) for number in range(past.moment.count))
    return [(question, entry_answers.answer(past, question)) for question in filter(None, picked)]


def blamed(past, answer):
    return [type(past.record(event).event.act).__name__ for event in answer.blamed]


def fates(answer):
    return {line.server: line.fate for line in answer.roll_call.lines if line.decides}


def text(answer):
    return " ".join(str(sentence.text) for sentence in answer.sentences)


def test_an_uncommitted_entry_names_the_fault_of_each_missing_copy():
    past = after("crash S2", "partition S3", WRITE, "run 100ms")
    answer = ask(past, QuestionKind.COMMIT)
    assert fates(answer) == {2: Fate.CRASHED, 3: Fate.LOST}
    assert blamed(past, answer) == ["Crash", "Partition"]


def test_cuts_towards_the_leader_stop_only_the_responses():
    answer = ask(after("cut S2 -> S1", "cut S3 -> S1", WRITE, "run 100ms"), QuestionKind.COMMIT)
    assert all(line.exchanges[0].concerns_response for line in answer.roll_call.lines[1:])


def test_a_commit_blames_no_fault_that_it_did_not_need_to_overcome():
    answer = ask(after("crash S3", WRITE, "run 100ms"), QuestionKind.COMMIT)
    assert (answer.roll_call.count.agreed, answer.blamed) == ((1, 2), ())


def test_an_entry_of_an_earlier_term_says_so_first():
    answer = ask(past_of(board(FIGURE_8_C).moment), QuestionKind.COMMIT, index=1)
    assert answer.rule == why.HOLD_COMMIT.rule
    assert "terms" in answer.sentences[0].text.ideas


def test_followers_wait_for_the_next_heartbeat_to_learn_of_a_commit():
    answer = ask(after(WRITE, "until S1.commit_index >= 2"), QuestionKind.UNKNOWN_COMMIT)
    assert {*fates(answer).values()} == {Fate.NEVER_SENT}
    assert answer.what_follows


def test_a_crash_after_a_commit_keeps_the_followers_from_learning_of_it():
    past = after(WRITE, "until S1.commit_index >= 2", "crash S1", "run 60ms")
    assert blamed(past, ask(past, QuestionKind.UNKNOWN_COMMIT)) == ["Crash"]


def test_a_crashed_server_has_forgotten_a_commit():
    past = after(WRITE, "run 200ms", "crash S2")
    answer = ask(past, QuestionKind.UNKNOWN_COMMIT)
    assert (blamed(past, answer), answer.roll_call) == (["Crash"], None)


def test_a_dropped_copy_is_sent_again_at_the_announced_heartbeat():
    lines = "partition S3", WRITE, "run 30ms", "heal", "run 20ms"
    past = after(*lines)
    answer = ask(past, QuestionKind.LACKS_ENTRY, 3)
    later = after(*lines, "run 100ms")
    again = next(it for it, _ in about_events(later) if it.kind is QuestionKind.LACKS_ENTRY)
    assert blamed(past, answer) == ["Partition"]
    assert later.when(again.event) in str(answer.what_follows)


def test_a_repeated_copy_blames_only_what_happened_to_its_own_follower():
    past = after("partition S5", WRITE, "run 33ms", "drop AppendEntriesResponse S2 -> S1", "run 30ms",
                 "drop AppendEntriesResponse S2 -> S1", "run 31ms", cluster="5")  # fmt: skip
    question, answer = about_events(past)[-1]
    assert (question.who, blamed(past, answer)) == (2, ["Drop"])


def test_a_deletion_names_the_fault_that_kept_the_entry_from_being_committed():
    past = after("partition S1", WRITE, "run 600ms", "heal", "run 200ms")
    assert blamed(past, ask(past, QuestionKind.DELETION, 1)) == ["Partition"]


def test_a_deletion_is_announced_only_after_another_entry_is_committed():
    def kinds(duration):
        questions = entry_answers.questions(after("partition S1", WRITE, f"run {duration}"))
        return {question.subject.kind for question in questions}

    assert QuestionKind.DELETION in kinds("600ms") - kinds("50ms")


def test_a_confirmed_read_has_the_roll_call_of_its_round():
    past = after("crash S3", "request get x to S1 wait", "run 50ms", cluster="3 reads=index")
    answer = next(answer for question, answer in about_events(past) if not question.index)
    assert answer.roll_call.count.agreed == (1, 2)


def all_answers(past, step):
    yield from (answer for _, answer in about_events(past))
    for event in range(past.moment.count - 1, 0, -step):
        then = RunPast(past.index, past.as_of(event).moment)
        yield from (entry_answers.answer(then, it.subject) for it in entry_answers.questions(then))


def test_answers_on_the_whiteboard_have_no_times():
    past = past_of(play(board(FIGURE_8_D), "copy S5 -> S3 S4").moment)
    assert not [text(answer) for answer in all_answers(past, 3) if " ms" in text(answer)]


@pytest.mark.slow
@pytest.mark.parametrize("options", [{}, {"snapshot_every": 2}, {"no_op": False}, {"pipeline": 4}])
def test_each_question_has_a_short_answer(options):
    for answer in all_answers(past_of(faulty_run(1, **options).at()), 37):
        assert 1 <= len(answer.sentences) <= 3
        assert len(text(answer).split()) <= 45


def test_a_sentence_does_not_capitalize_a_command():
    assert "X=A" not in text(ask(past_of(board(FIGURE_8_C).moment), QuestionKind.COMMIT, index=1))


@pytest.mark.slow
def test_a_bug_in_voting_is_not_blamed_for_what_a_follower_learns():
    past = past_of(faulty_run(4, "variant-on vote_not_persisted").at())
    assert not [
        text(answer)
        for _, answer in about_events(past)
        if "This happened because of" in text(answer)
    ]


def test_a_crashed_server_has_a_question_about_the_commit_that_it_forgot():
    past = after(WRITE, "run 150ms", "crash S2")
    listed = questions_at(past.index, past.moment, PickedServer(2))
    (question,) = (it for it in listed if str(it.title).startswith("Why did S2 forget"))
    assert entry_answers.answer(past, question.subject).rule == RESTART.rule


def test_a_deletion_is_listed_while_its_client_waits():
    past = after("partition S1", WRITE, "run 500ms", "heal", "run 200ms")
    titles = [str(it.title) for it in questions_at(past.index, past.moment)]
    assert any(title.startswith("Why did S1 delete") for title in titles[:2])


def test_a_fault_names_all_entries_that_a_server_still_lacks():
    past = after("cut S1 -> S2", WRITE, "run 1ms", "request y=2 to S1 wait", "run 170ms")
    answers = (topic_answer(past, it.subject) for it in questions_at(past.index, past.moment))
    told = [str(sentence.text) for answer in answers for sentence in answer.sentences]
    assert any("S2 is still missing entries 2–3" in sentence for sentence in told), told


def told(answer):
    return " ".join(str(sentence.text) for sentence in answer.sentences)


@pytest.mark.parametrize("wait", ["0ms", "60ms"])
@pytest.mark.parametrize(
    "picked", [PickedQuestion(QuestionKind.COMMIT, 0, 2, 1), PickedQuestion(QuestionKind.WAITS, -1)]
)
def test_a_crash_is_not_blamed_for_copies_that_a_partition_had_doomed(picked, wait):
    past = after("partition S1", WRITE, "run 16ms", "crash S1", f"run {wait}")
    assert blamed(past, topic_answer(past, picked)) == ["Partition"]


def test_a_partition_that_ended_before_a_request_is_not_blamed_for_its_copies():
    past = after(
        "partition S3", "run 20ms", "partition S1", WRITE, "run 400ms", "heal", "run 200ms"
    )
    answer = ask(past, QuestionKind.DELETION, who=1)
    assert len(answer.blamed) == 1
    assert "S1 never committed x=1 because the partition you created (105" in told(answer)


def test_a_doomed_entry_names_the_other_entry_of_its_request():
    past = after("partition S1", "request x=1 to S1", "run 900ms")
    assert "C1 retried, and the request is now in entry 3." in told(
        ask(past, QuestionKind.DELETION)
    )


def test_an_unknown_commit_waits_for_the_no_op_of_the_next_leader():
    past = after(WRITE, "until S1.commit_index >= 2", "crash S1", "until leader", cluster="5")
    answer = ask(past, QuestionKind.UNKNOWN_COMMIT)
    assert "has to commit its own no-op first." in told(answer)
    assert "S1 stopped sending heartbeats to S2" in [
        str(line.text) for line in answer.roll_call.lines
    ]


def test_an_unsent_entry_says_what_its_leader_waits_for():
    past = after("crash S3", "timeout S2", "run 60ms", "request x=1 to S2", "run 20ms")
    (line,) = ask(past, QuestionKind.LACKS_ENTRY, who=3, index=3, term=2).roll_call.lines
    assert (
        str(line.cause) == "because S2 was still waiting for a response after S3's crash at 85 ms"
    )
