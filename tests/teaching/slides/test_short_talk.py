"""“Raft in ten minutes” fits its time, and its run does what its sentences say."""

import pytest

from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.core.session.state_cursor import StateCursor
from raftviz.teaching.slides.stop_choices import read_choices
from tests.teaching.slides.prepared_slides import prepared
from tests.teaching.slides.ready_classes import SHORT_TALK, slides_of

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

CLAIMS = {
    "entry": 'copies("book Ann") == 1 and waiting == 1',
    "committed": 'received("seat 1") and copies("book Ann") == 3 and S2.commit_index == 0',
    "applied": "S2.last_applied == 1 and S5.last_applied == 1",
    "crash": "crashed(S1) and candidates == 0",
    "candidate": 'S4.role == "candidate" and S4.term == 2 and in_flight(RequestVote) == 4',
    "elected": "leader == S4",
    "restart": 'S1.term == 2 and has(S1, "book Ann")',
    "stuck": 'copies("book Bob") == 2 and waiting == 1',
    "two leaders": 'S2.role == "leader" and S2.term == 3 and S4.role == "leader"',
    "one commit": 'received("seat 2") and committed("book Cy") and not committed("book Bob")',
    "conflict": "leaders == 2 and not logs_agree",
    "rejected": 'S4.role == "leader" and in_flight(AppendEntriesResponse) == 4',
    "step down": 'S4.role == "follower" and S4.term == 3 and copies("book Bob") == 2',
    "repaired": 'logs_agree and copies("book Bob") == 0',
    "retry": 'received("seat 3") and waiting == 0',
}
"""What the sentence of each stop claims."""


def test_the_talk_plans_ten_minutes() -> None:
    assert sum(slide.minutes for slide in slides_of(SHORT_TALK)) == 10


def test_the_sentences_and_notes_can_be_spoken_in_ten_minutes() -> None:
    texts = [
        text
        for slide in slides_of(SHORT_TALK)
        for text in (slide.note, *read_choices(slide.stops).sentences.values())
    ]
    assert 700 <= len(" ".join(texts).split()) <= 1100


def test_each_sentence_is_true_at_its_stop() -> None:
    true = set()
    for slide in map(prepared, slides_of(SHORT_TALK)):
        session = slide.session
        for stop in (stop for stop in slide.stops if stop.name in CLAIMS):
            cursor = stop.cursor
            state = StateCursor(session.history, cursor.branch, cursor.count, 0, session.checker)
            if parse_condition(CLAIMS[stop.name], 5, 1, 1).holds(state):
                true.add(stop.name)
    assert true == {*CLAIMS}


def test_nothing_happens_during_the_summary() -> None:
    assert len({stop.cursor.count for stop in prepared(slides_of(SHORT_TALK)[-1]).stops}) == 1
