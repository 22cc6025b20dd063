"""The diagram of a request that is in the log twice shows both entries, and who repeated it."""

import attrs

from raftviz.ui.stage.diagram.events.answer_draft import AnswerDraft
from raftviz.ui.stage.diagram.events.causes import why_scope
from raftviz.ui.stage.diagram.events.client_bars import AGAIN
from raftviz.ui.stage.diagram.events.clients import DUPLICATED
from tests.core.explain.pages.messy_runs import MANY_ATTEMPTS, ONE_WAY_CUT, answer_in
from tests.core.explain.pages.scripted_pasts import past_of
from tests.ui.stage.diagram.sheets import labels_of, sheet_of


def scope_of(script, title):
    past = past_of(script)
    return why_scope(past.moment, answer_in(past, title))


def words_of(script, title):
    return {label.text for label in labels_of(sheet_of(scope_of(script, title), width=2000))}


def test_a_duplicate_is_not_drawn_as_a_retry():
    assert words_of(ONE_WAY_CUT, "C3's request in the log") & {AGAIN, DUPLICATED} == {DUPLICATED}


def test_a_retry_is_not_drawn_as_a_duplicate():
    assert words_of(MANY_ATTEMPTS, "C2's request in the log") & {AGAIN, DUPLICATED} == {AGAIN}


def test_a_rejection_is_not_drawn_as_a_result():
    words = words_of(MANY_ATTEMPTS, "C2's request in the log")
    assert "result arrives" not in words


def test_the_narrowest_diagram_has_both_appends():
    outline = AnswerDraft(scope_of(MANY_ATTEMPTS, "C2's request in the log")).outline()
    signs = (sign for mark in outline.marks if mark.lane == 1 for sign in mark.signs)
    assert {index for sign in signs for index in sign.indexes} >= {3, 4}


def test_the_narrowest_diagram_has_the_event_of_a_sentence_that_no_step_tells():
    past = past_of(MANY_ATTEMPTS)
    answer = answer_in(past, "C2's request in the log")
    scope = why_scope(past.moment, attrs.evolve(answer, steps=answer.steps[:1]))
    assert answer.event in {mark.number for mark in AnswerDraft(scope).outline().marks}
