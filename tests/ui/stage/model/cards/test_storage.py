"""Cards tell what is on disk and in memory, and show the values at which an author points."""

import pytest

from raftviz.core.sim.details import USUAL_DETAILS
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.teaching.lessons.model.need_words import needs_of_sentence
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitive_painter import QtTypeface
from raftviz.ui.base.theme.primitives import Label
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.logs.card_glyphs import draw_facts
from raftviz.ui.stage.logs.pieces import FactsLook
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.state import stage_state
from tests.core.sim.whiteboards import COMMITTED, board

UNSAVED_VOTE = "variant-on vote_not_persisted; elect S1 with S2 S3"
UNSAVED_ENTRY = f"{COMMITTED}; request x=B to S1; copy S1 -> S2 but hold write"


def rows(moves, secrecy):
    session = board(moves)
    session.spoilers.of_story = lambda: secrecy
    return logs_table(stage_state(session.moment)).rows


def storage(moves, server=2, *details):
    row = rows(moves, Secrecy(details=USUAL_DETAILS | {"memory", *details}))[server - 1]
    return {fact.place: fact.values for fact in row.facts}


def test_a_saved_vote_is_on_disk():
    assert storage("elect S1 with S2") == {"disk": "term 1, voted S1"}


def test_an_unsaved_vote_is_only_in_memory():
    assert storage(UNSAVED_VOTE) == {"disk": "term 0, no vote", "memory": "term 1, voted S1"}


@pytest.mark.parametrize("moves", [UNSAVED_VOTE, UNSAVED_ENTRY])
@pytest.mark.parametrize("crash", ["crash S2", "crash S2; restart S2", "crash S2; crash S3"])
def test_a_crash_wipes_the_memory_and_keeps_the_disk(moves, crash):
    before = storage(moves)
    assert storage(f"{moves}; {crash}") == {"disk": before["disk"], "wiped": before["memory"]}


@pytest.mark.usefixtures("qapp")
def test_a_narrow_card_keeps_the_memory():
    facts = rows(UNSAVED_VOTE, Secrecy(details=USUAL_DETAILS | {"memory"}))[1].facts
    typeface = QtTypeface("")
    line = Box(0, 0, typeface.width(facts[1], 12) + 12, 15)
    drawn = draw_facts(FactsLook(facts, 12, is_beside=False), line, LIGHT, typeface)
    assert [part.text for part in drawn if isinstance(part, Label)] == [facts[1]]


def test_the_wiped_values_leave_when_the_server_works_again():
    assert "wiped" not in storage(f"{UNSAVED_VOTE}; crash S2; restart S2; elect S4 with S2")


def test_the_commit_index_is_in_memory_only_if_the_step_shows_it():
    assert "memory" not in storage(COMMITTED, 1)
    assert storage(COMMITTED, 1, "commit_index")["memory"].startswith("commitIndex")


def test_a_card_writes_a_named_commit_index_unless_a_question_hides_it():
    secrecy = Secrecy(needs=needs_of_sentence("commitIndex"))
    leader = rows(COMMITTED, secrecy)[0]
    assert leader.facts == (f"commitIndex {leader.body.known}",)
    assert not rows(COMMITTED, secrecy.with_open_question)[0].facts


@pytest.mark.parametrize(
    ("words", "is_shown"), [("[this](text:remembers)", True), ("Which server remembers C1?", False)]
)
def test_a_question_keeps_the_sessions_only_for_a_pointer(words, is_shown):
    secrecy = Secrecy(details=USUAL_DETAILS | {"sessions"}, needs=needs_of_sentence(words))
    assert bool(rows(COMMITTED, secrecy.with_open_question)[0].machine_facts) == is_shown


def test_an_old_backup_loses_what_was_on_disk():
    moves = "backup S2; elect S1 with S2; crash S2; restore-backup S2; restart S2"
    assert storage(moves) == {"disk": "term 0, no vote", "lost": "term 1, voted S1"}
