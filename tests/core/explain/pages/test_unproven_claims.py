"""Pages name no cause and no effect that the records do not prove, and the text for a tutor is unambiguous."""

from pathlib import Path

import pytest

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.pages.answers import answer_for
from raftviz.core.explain.pages.questions import all_questions
from raftviz.core.explain.tutor.text import tutor_text
from tests.core.session.sample_runs import played

FOLDER = Path(__file__).parent / "runs"


def session_of(name):
    session = played((FOLDER / f"{name}.raft").read_text())
    session.go_to_end()
    return session


def words_of(name, start):
    """Return the sentences and steps of all pages whose question begins with ``start``."""
    session = session_of(name)
    index, moment = CausalityIndex(session.history, session.branch), session.moment
    pages = [
        answer_for(index, moment, question.subject, None)
        for question in all_questions(index, moment)
        if str(question.title).startswith(start)
    ]
    return " ".join(str(part.text) for page in pages for part in (*page.sentences, *page.steps))


@pytest.mark.parametrize(
    ("name", "question", "proven", "unproven"),
    [
        ("forced-timeout", "What did the partition", "S4 timed out", "S1 then won"),
        ("early-step-down", "What did the partition", "S3 then won term 3", "S7 stepped down"),
        ("commit-without-delay", "What did the partition", "entry 2 anyway", "until later"),
        ("abandoned-pre-vote", "What did the partition", "S4 has 1 pre-vote", "S1 got only"),
        ("removed-rival", "Why is S3 the leader", "your “Cut” action on S2 ↔ S3", "split"),
        (
            "cut-from-new-leader",
            "Why did S2 start",
            "blocked S5's heartbeats",
            "no longer the leader",
        ),
        ("bug-without-effect", "Why is S6 the leader", "the 4 votes", "bug"),
        ("bug-without-effect", "Why didn't S3 win", "only 1 of the 4", "bug"),
        ("uncommitted-booking", "How did Bob get", "committed bookings", "given out in log order"),
    ],
)
def test_a_page_says_only_what_is_proven(name, question, proven, unproven):
    words = words_of(name, question)
    assert proven in words
    assert unproven not in words


@pytest.mark.parametrize(
    ("name", "fact"),
    [
        ("five-violations", "The last 3 of 5 violations:"),
        ("abandoned-pre-vote", "has pre-votes from S4"),
        ("abandoned-pre-vote", "a heartbeat from S3 to S1 (5 times), S2 (3 times)"),
        ("two-no-ops", "the no-op (#3) and the no-op (#4)"),
    ],
)
def test_the_text_for_a_tutor_is_unambiguous(name, fact):
    assert fact in tutor_text(session_of(name))
