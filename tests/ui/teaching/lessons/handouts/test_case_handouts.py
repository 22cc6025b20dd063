"""A case on paper."""

from html import unescape

import pytest

from raftviz.teaching.lessons.model.cases import brief_rule
from tests.teaching.lessons.sample_cases import LATE_RESPONSE, case_head, case_step, start_case
from tests.teaching.lessons.sample_lessons import start_lesson
from tests.ui.teaching.lessons.handouts.handout_html import handout

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def printed(qapp):
    """The case, the students' sheet and the solutions."""
    run = start_case()
    text = unescape(handout(run.lesson, answers=True)).replace("\N{NO-BREAK SPACE}", " ")
    sheet, _, solutions = text.partition("<h1>Solutions")
    return run.current.case, sheet, solutions


def test_the_sheet_has_the_fields_of_all_messages(printed) -> None:
    case, sheet, _ = printed
    assert all(line.fields in sheet for move in case.moves for line in move.messages)


def test_the_sheet_offers_each_rule_once(printed) -> None:
    case, sheet, _ = printed
    assert {sheet.count(brief_rule(rule)) for rule in case.rules} == {1}


def test_a_row_lists_only_what_its_move_changes(printed) -> None:
    assert ">S1: commitIndex 2</td>" in printed[1]


def test_a_case_that_shows_disks_says_what_is_not_saved(qapp) -> None:
    moves = *LATE_RESPONSE[:2], "copy S1 -> S2"
    step = case_step(moves).replace("```{case}", "```{watch}\nshow: memory\n```\n\n```{case}")
    lesson = start_lesson(step, case_head("log_not_persisted")).lesson
    assert "disk still has log []" in handout(lesson)


def test_only_the_solutions_judge_the_moves(printed) -> None:
    case, sheet, solutions = printed
    for text in (case.verdict, case.because, case.own_reasons[7], "match_index"):
        assert text in solutions
        assert text not in sheet
