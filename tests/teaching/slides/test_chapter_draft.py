"""A lecturer chooses the stops of a run's chapters, and the run keeps these choices."""

import pytest

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session import edits
from raftviz.core.session.later_actions import later_steps
from raftviz.core.session.repetition import Repetition
from raftviz.core.session.session import Session
from raftviz.core.session.undo import EditError
from raftviz.core.sim.actions.types import Request, Restart
from raftviz.files.scenario_files import read_scenario
from raftviz.files.session_file import SessionFile
from raftviz.system.generators import result_of
from raftviz.teaching.lessons.sharing.shared_run import shared_session
from raftviz.teaching.slides.chapter_draft import TalkDraft
from raftviz.teaching.slides.chapters import chapters_of
from raftviz.teaching.slides.talk_page import adding_talk_stops

DEMO = """raft 2
cluster 3 seed=1 machine=seats
timeout S1
run 100ms
bookmark "Chapter 1"
note SECRET
request "book Ann" to S1
run 200ms
bookmark "A crash"
crash S1
run 600ms
"""
LECTURE = """raft 2
cluster 5 seed=4 latency=10ms..15ms election_timeout=150ms..300ms heartbeat=50ms disk=0ms machine=seats
at 600ms bookmark "Chapter 1"
at 600ms crash S5
at 600ms request book Ann to S1 from C1 wait
at 655.587ms bookmark "Chapter 2"
at 655.587ms restart S5
at 707.087ms bookmark "Chapter 3"
at 707.087ms crash leader
at 1040.538ms bookmark "Chapter 4"
at 1040.538ms restart S1
at 1089.046ms
"""
WIN = 3
"""The step of the second chapter in which a server wins."""


def draft_of(session):
    draft = TalkDraft(session)
    result_of(draft.reading())
    return draft


def told(session):
    slides = (result_of(chapter.preparing()) for chapter in chapters_of(session))
    return [[stop.sentence for stop in slide.stops] for slide in slides]


def reopened(session):
    filed = SessionFile(session)
    result_of(filed.writing())
    return Session.of_scenario(parse_scenario(filed.written))


def write_in_the_past(session):
    session.seek(200_000)
    session.dispatch(session.as_meant(Request("book Bob", 1)))


def repeat(session):
    repetition = Repetition(session)
    result_of(repetition.simulating())
    repetition.finish()


@pytest.fixture
def run():
    session = Session.of_scenario(parse_scenario(DEMO))
    session.go_to_end()
    return session


@pytest.fixture(scope="module")
def lecture():
    session = Session.of_scenario(parse_scenario(LECTURE))
    draft_of(session).accept()
    return session


@pytest.fixture
def edited(run):
    draft = draft_of(run)
    draft.reword(1, WIN, "A new leader.")
    draft.keep(1, WIN - 1, is_kept=False)
    return run


def test_reading_the_proposals_leaves_the_talk_as_it_is(run):
    before = told(run)
    draft_of(run)
    assert told(run) == before


def test_a_write_is_proposed_as_its_request_commit_and_response(run):
    kept = [mark.role for mark in draft_of(run).marks[0][1:] if mark and mark.is_kept]
    assert kept == ["action 1", "own commit 1", "own response 1"]


def test_only_an_unedited_talk_has_timings(run):
    before = told(run)[0][-1]
    draft_of(run).accept()
    assert (" ms" in before, " ms" in told(run)[0][-1]) == (True, False)


def test_only_an_untitled_chapter_gets_a_proposed_title(run):
    assert [chapter.title for chapter in draft_of(run).chapters] == [
        "A client's request",
        "A crash",
    ]


def test_the_talk_follows_the_choices(edited):
    assert told(edited)[1][1:] == ["A new leader."]


def test_choices_survive_reopening(edited):
    assert told(reopened(edited)) == told(edited)


def test_choices_are_not_listed_as_bookmarks(edited):
    assert [mark.name for mark in reopened(edited).bookmarks] == ["Chapter 1", "A crash"]


def test_choices_survive_a_changed_past_and_reopening(edited):
    write_in_the_past(edited)
    repeat(edited)
    assert told(reopened(edited))[1][1:] == ["A new leader."]


def test_a_later_chapter_leaves_the_choices_alone(edited):
    before = told(edited)
    edits.add_chapter(edited)
    edited.dispatch(Restart(1))
    edited.advance_to(edited.time_us + 300_000)
    assert told(edited)[:2] == before


def test_a_caption_stays_with_its_event_if_a_bookmark_splits_the_chapter(edited):
    edited.seek(310_000)
    edits.add_chapter(edited)
    assert told(edited)[2][-1] == "A new leader."


def test_an_empty_caption_restores_the_usual_one(edited):
    draft_of(edited).reword(1, WIN, "")
    assert "won" in told(edited)[1][-1]


def test_the_only_stop_of_a_chapter_cannot_be_left_out(edited):
    draft = draft_of(edited)
    draft.keep(1, 1, is_kept=False)
    with pytest.raises(EditError):
        draft.keep(1, WIN, is_kept=False)


def test_the_start_of_a_chapter_can_be_left_out(run):
    draft_of(run).keep(0, 0, is_kept=False)
    assert told(reopened(run))[0][0] == "Ann asked S1 for a seat."


def test_a_start_with_a_caption_is_a_stop(run):
    draft_of(run).reword(1, 0, "All is well.")
    assert told(reopened(run))[1][0] == "All is well."


def test_a_chapter_with_endless_elections_ends_without_a_leader():
    run = Session.of_scenario(parse_scenario(DEMO.replace("crash S1", "crash S1\ncrash S2")))
    draft_of(run).accept()
    assert told(run)[1][-1] == "The cluster doesn't have a leader."


def test_each_chapter_ends_with_its_settled_picture(lecture):
    chapters = chapters_of(lecture)
    ends = [result_of(chapter.preparing()).stops[-1].cursor for chapter in chapters]
    assert ends == [chapter.end for chapter in chapters]


def test_a_write_ends_with_its_ticket(lecture):
    assert told(lecture)[0][-1] == "Ann got a ticket for seat 1."


def test_a_restart_is_told_with_its_catch_up_and_without_an_opener(lecture):
    assert told(lecture)[1] == [
        "S5 restarted with the term, vote, and log it had saved on disk.",
        "S5 appended Ann's booking.",
    ]


def test_a_catch_up_tells_the_new_term(lecture):
    assert told(lecture)[3][-1] == "S1 moved to term 2. S1 appended the no-op."


def test_proposed_titles_tell_leaders_from_followers(lecture):
    assert [chapter.title for chapter in chapters_of(lecture)] == [
        "A follower crashes",
        "A follower restarts",
        "The leader crashes",
        "The old leader restarts",
    ]


def test_two_chapters_cannot_get_the_same_name(run):
    with pytest.raises(EditError):
        draft_of(run).rename(0, "A crash")


@pytest.mark.slow
def test_the_captions_of_a_scenario_can_be_rewritten():
    session = Session.of_scenario(read_scenario("leader-crashes"))
    expected, draft = told(session), draft_of(session)
    for number, index in ((0, 0), (1, 1)):
        draft.reword(number, index, "Mine.")
        expected[number][index] = "Mine."
    assert told(reopened(session)) == expected


def test_a_page_has_the_captions_of_the_talk(edited):
    page = result_of(adding_talk_stops(shared_session([edited], "Demo")))
    assert page.texts == [caption for chapter in told(edited) for caption in chapter]


def test_a_note_becomes_no_caption(edited):
    assert "SECRET" not in str(told(reopened(edited)))


def test_the_offer_to_repeat_survives_reopening(run):
    write_in_the_past(run)
    assert len(later_steps(reopened(run))) == len(later_steps(run)) == 2


def test_an_accepted_offer_to_repeat_does_not_return(run):
    write_in_the_past(run)
    repeat(run)
    assert not later_steps(reopened(run))


def test_a_commit_through_a_no_op_is_told_without_it():
    text = DEMO.replace("run 200ms", "run 28ms").replace('bookmark "A crash"\n', "")
    session = Session.of_scenario(parse_scenario(text))
    before = str(told(session))
    draft_of(session).accept()
    assert ("no-op" in before, "no-op" in str(told(session))) == (True, False)
