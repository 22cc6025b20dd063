"""Tests of the sentence, the marks and the messages of a resting caption."""

import attrs

from raftviz.core.explain.captions.caption import caption_at, resting_caption, shown_caption
from raftviz.core.explain.event_words.action_text import ACTION_LABEL
from raftviz.core.explain.event_words.entry_words import entries_words
from raftviz.core.explain.findings.still_true import is_still_true
from raftviz.core.session.session import Session
from raftviz.core.session.stop_context import StopContext
from raftviz.core.sim.actions.types import Crash
from raftviz.core.sim.events import Wrote
from raftviz.core.sim.secrecy.rules import OPEN_QUESTION
from raftviz.raft.addresses import mention
from raftviz.raft.log import Command, Entry
from raftviz.raft.reasons import WIN_ELECTION
from raftviz.raft.sentences import say
from tests.core.explain.moments import after
from tests.core.sim.whiteboards import COMMITTED, board

ELECTED = "timeout S1\nuntil leaders == 1"


def after_write() -> Session:
    session = after("timeout S1")
    session.step_to(lambda record: isinstance(record.event, Wrote))
    return session


def test_a_disk_write_gives_way_to_its_cause():
    session = after_write()
    caption = caption_at(session.moment, session.milestones, StopContext(session.count - 1))
    assert caption.subject.number == session.moment.last.cause


def test_a_disk_write_is_the_caption_of_a_step_about_it():
    session = after_write()
    caption = caption_at(
        session.moment, session.milestones, StopContext(session.count - 1, is_named=True)
    )
    assert caption.subject.number == session.count - 1


def test_a_setting_is_not_the_caption():
    assert ACTION_LABEL not in resting_caption(after(f"{ELECTED}\nloss 10%")).phrase.walk()


def test_a_win_marks_its_voters_and_no_message():
    session = after(ELECTED)
    caption = resting_caption(session)
    assert session.moment.state.flights
    assert {*caption.subject.actors} == caption.phrase.servers > {1}
    assert caption.subject.messages == set()


def test_a_win_is_no_longer_true_after_a_crash():
    session = after(ELECTED)
    caption = resting_caption(session)
    session.dispatch(Crash(1))
    assert not is_still_true(caption.phrase, None, caption.explained, session.moment)


def test_a_caption_marks_only_what_it_names():
    caption = resting_caption(after(ELECTED), say("{server} waits.", server=mention(3)))
    assert caption.subject.actors == (3,)


def test_a_move_on_the_whiteboard_marks_what_its_result_names():
    session = after("whiteboard on\nelect S1")
    caption = shown_caption(session, session.moment)
    assert {*caption.subject.actors} == caption.phrase.servers != set()


def test_a_question_on_the_whiteboard_rests_on_a_fact_instead_of_an_action():
    session = after("whiteboard on\nelect S1 with S2\ncut S1 <-> S3")
    moment = attrs.evolve(session.moment, secrecy=OPEN_QUESTION)
    assert ACTION_LABEL not in caption_at(moment, session.milestones).phrase.walk()


def test_a_question_on_the_whiteboard_rests_on_servers_instead_of_a_client():
    session = after("whiteboard on\nelect S1 with S2 S3\nrequest x=1 to S1\ncopy S1 -> S2 S3")
    moment = attrs.evolve(session.moment, secrecy=OPEN_QUESTION.only_facts)
    assert "C1" not in str(caption_at(moment, session.milestones).phrase)


def test_a_question_on_the_whiteboard_tells_no_move_from_before_a_hidden_violation():
    session = after(
        "whiteboard on\nvariant-on caller_supplies_term\nelect S1 with S2\nelect S2 with S3\n"
        "request x=1 to S1\nrequest x=2 to S2"
    )
    moment = attrs.evolve(session.moment, secrecy=OPEN_QUESTION.only_facts)
    assert str(caption_at(moment, session.milestones).phrase) == "S2 is the leader of term 2."


def test_a_win_names_the_vote_that_it_did_not_wait_for():
    session = after(f"{ELECTED}\nuntil S2.term == 1 and S3.term == 1")
    assert resting_caption(session).phrase.servers == {1, 2, 3}


def test_a_win_names_the_late_vote_during_a_question():
    session = after(f"{ELECTED}\nuntil S2.term == 1 and S3.term == 1")
    moment = attrs.evolve(session.moment, secrecy=OPEN_QUESTION)
    assert "didn't wait for S3's vote" in str(caption_at(moment, session.milestones).phrase)


def test_a_win_does_not_list_the_own_vote_of_a_removed_server():
    moves = "elect S1 with S2; request x=A to S1; copy S1 -> S2; members S2; crash S1; restart S1"
    session = board(f"{moves}; whiteboard off; timeout S1", "2")
    session.step_to(lambda record: any(why.reason is WIN_ELECTION for why in record.because))
    assert (
        ", which gave it a majority. Its own vote doesn't count."
        in resting_caption(session).headline.sentence
    )


def test_the_sentence_of_a_pipelined_request_names_the_request_that_it_continues():
    writes = "request x=1 to S1\nrequest y=2 to S1\nuntil S1.last_log_index == 3"
    session = after(f"{ELECTED}\nrun 100ms\n{writes}", "pipeline=2 latency=20ms disk=0ms")
    named = [session.moment.state.flights[id_] for id_ in resting_caption(session).subject.messages]
    assert sorted(flight.message.entries[-1].index for flight in named) == [2, 2]


def test_equal_commands_are_told_apart_by_their_indexes():
    entries = Entry(2, 1, Command("x=1", -1, 1)), Entry(3, 2, Command("x=1", -1, 1))
    assert str(entries_words(entries)) == "x=1 (#2) and x=1 (#3)"


def test_the_whiteboard_has_no_names_of_clients():
    session = after(
        "whiteboard on\nelect S1 with S2\nrequest x=1 to S1\ncopy S1 -> S2\nrequest get x to S3",
        "reads=local",
    )
    sentence = resting_caption(session).headline.sentence
    assert "A client read" in sentence
    assert "C1" not in sentence


def test_a_read_does_not_mark_the_earlier_write_of_its_client():
    booked = COMMITTED.replace("x=A", "book Ann")
    caption = resting_caption(
        board(f"{booked}; request get to S1 from C1", "5 machine=seats reads=local")
    )
    assert (caption.phrase.clients, caption.subject.entries) == ({-1}, ())
