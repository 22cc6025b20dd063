"""Explanations count the writes of a load, instead of following each of its clients."""

import pytest

from raftviz.core.compare.write_counts import BranchWrites
from raftviz.core.compare.write_words import counts_words
from raftviz.core.explain.captions.caption import event_caption, shown_caption
from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.pages.questions import all_questions
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.selection import PickedEvent, QuestionKind
from raftviz.core.session.session import Session
from raftviz.core.sim.units import ms
from tests.core.explain.answer_texts import ask_why


def under_load(script: str, settings: str = "") -> Session:
    text = (
        f"raft 1\ncluster 3 load=20 deadline=400ms machine=seats {settings}\ntimeout S1\n{script}"
    )
    session = Session.of_scenario(parse_scenario(text))
    session.go_to_end()
    return session


def test_a_pause_counts_the_writes() -> None:
    session = under_load("at 1s")
    session.seek(ms(930))
    caption = shown_caption(session, session.told_moment)

    assert counts_words(BranchWrites().counts(session.moment)) in str(caption.phrase)


def test_why_has_no_question_for_each_waiting_client() -> None:
    session = under_load("at 200ms crash S2\ncrash S3\nat 1s")
    questions = all_questions(CausalityIndex(session.history, session.branch), session.moment)

    assert QuestionKind.WAITS not in [
        getattr(question.subject, "kind", None) for question in questions
    ]


@pytest.mark.long
@pytest.mark.parametrize("settings", ["", "sessions=2 duplication=20%"])
def test_every_event_of_a_load_has_a_caption_and_a_page(settings: str) -> None:
    session = under_load("at 200ms partition S1\nat 700ms heal\nat 900ms", settings)
    causality, end = CausalityIndex(session.history, session.branch), session.moment
    for number in range(end.count):
        assert event_caption(moment_after(end, number + 1), []).phrase
        assert ask_why(causality, end, PickedEvent(number))
