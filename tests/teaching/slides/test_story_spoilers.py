"""A question shortens only those earlier sentences that can give its answer away."""

import pytest

from raftviz.core.sim.decisions import decision as d
from raftviz.system.generators import result_of
from raftviz.teaching.lessons.sharing.shared_run import suggested_questions
from raftviz.teaching.slides.story_spoilers import _TELLING_KINDS
from tests.teaching.slides.played_stories import WITH_CLOCK, kept_text, played, story_of


def asking_last(name, moves=WITH_CLOCK):
    draft = story_of(played(moves))
    offered = (
        (at, question)
        for at in reversed(range(len(draft.steps)))
        for question in draft.decisions(at)
    )
    return result_of(draft.asking(*next(pair for pair in offered if pair[1].decision_name == name)))


def test_each_decision_has_its_spoilers():
    assert {*_TELLING_KINDS} == {*d.DECISIONS}


def test_a_question_about_a_vote_keeps_the_reason_of_a_commit():
    assert "It knew a majority" in kept_text(asking_last(d.VOTE))


def test_a_question_about_a_vote_removes_the_reasons_of_other_votes():
    draft = asking_last(d.VOTE)
    assert all("up-to-date" not in step.sentence for step in draft.steps[: draft.asked])


@pytest.mark.slow
def test_a_question_about_a_commit_keeps_an_earlier_commit_without_its_reason():
    draft = asking_last(d.COMMIT, "400; request book Ann; 200; request book Bob; 100")
    assert "S2 committed Ann's booking. Ann got" in kept_text(draft)


def test_a_prediction_keeps_what_is_already_decided():
    draft = story_of(played(WITH_CLOCK))
    *_, question = suggested_questions(draft.moment_at(14))
    assert "It knew a majority" in kept_text(result_of(draft.asking(14, question)))


def test_a_vote_does_not_put_back_the_step_before_it():
    draft = asking_last(d.LEAD)
    assert draft.asked - 1 not in draft.kept


def test_the_pictures_before_a_question_about_a_commit_have_no_conclusions():
    slide = asking_last(d.COMMIT).prepared
    slide.restore(slide.stops[1])
    assert slide.session.moment.secrecy.hides_conclusions


def test_after_the_answer_the_class_no_longer_plays_a_server():
    slide = asking_last(d.COMMIT).prepared
    slide.restore(slide.stops[-1])
    assert not slide.session.moment.staging.own_server
