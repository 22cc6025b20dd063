"""The stops, the votes and the exported pages of a slide with a case."""

import re
from pathlib import Path
from textwrap import indent

import pytest

from raftviz.system.generators import result_of
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.model.blocks import Bugfix
from raftviz.teaching.lessons.model.pointing import lettered_choices
from raftviz.teaching.lessons.running.step_progress import Poll
from raftviz.teaching.slides.class_plan import CASE_NEEDS_LESSON, Slide, read_plan
from raftviz.teaching.slides.class_question import asked_question
from raftviz.teaching.slides.class_vote import case_vote_text
from raftviz.teaching.slides.prepared_slide import PreparedSlide, SlideError
from raftviz.teaching.slides.slide_text import slide_text
from raftviz.teaching.slides.stop_pages import stop_pages
from tests.teaching.lessons.sample_cases import ILLEGAL_MOVE, LATE_RESPONSE, case_head, case_step
from tests.teaching.slides.prepared_slides import prepared

pytestmark = pytest.mark.slow

VOTE = len(LATE_RESPONSE) + 1
"""The index of the stop at which the class votes."""


def slide_of(folder: Path, steps: str) -> PreparedSlide:
    (folder / "mine.md").write_text(case_head() + steps, encoding="utf-8")
    return prepared(Slide(5, "A case", lesson="mine"), folder)


@pytest.fixture(scope="module")
def slide(tmp_path_factory) -> PreparedSlide:
    return slide_of(tmp_path_factory.mktemp("case"), case_step())


@pytest.fixture
def case(slide):
    return slide.stops[0].state.current.case


def test_the_stops_have_names_for_a_plan(slide) -> None:
    moves = [f"move {number}" for number in range(1, VOTE)]
    names = [stop.name.partition(" ")[2] for stop in slide.stops]
    assert names == ["harm", *moves, "question", "answer", "done"]


def test_the_moves_follow_the_harm(slide, case) -> None:
    ends = [move.end for move in case.moves]
    assert [stop.cursor.count for stop in slide.stops[:VOTE]] == [ends[-1], *ends]


def test_the_answer_shows_the_illegal_move(slide, case) -> None:
    assert slide.stops[VOTE + 1].cursor.count == case.moves[ILLEGAL_MOVE].end


def test_only_the_last_stop_has_the_code(slide) -> None:
    texts = (slide_text(slide, stop) for stop in slide.stops)
    has_code = [any(isinstance(block, Bugfix) for block in text.blocks) for text in texts]
    assert has_code == [False] * (VOTE + 2) + [True]


def test_no_move_before_the_last_one_shows_the_harm(slide) -> None:
    for stop in slide.stops[1 : VOTE - 1]:
        slide.restore(stop)
        assert slide.session.moment.secrecy.hides_harm_on_stage(stop.cursor.count)


def test_the_next_step_begins_after_the_last_move(tmp_path: Path) -> None:
    slide = slide_of(tmp_path, f"{case_step()}\n# Later\n\nThe run is over.\n")
    assert slide.stops[-1].cursor.count == slide.stops[0].cursor.count


def test_a_case_without_later_texts_ends_with_its_answer(tmp_path: Path) -> None:
    slide = slide_of(tmp_path, case_step().partition("```{bugfix}")[0])
    assert slide.stops[-1].name.endswith("answer")


def test_a_class_chooses_between_the_moves(case) -> None:
    assert len(lettered_choices(case, 3)) == len(LATE_RESPONSE)


def test_a_class_learns_why_its_favorite_was_legal(case) -> None:
    assert case.own_reasons[7] in case_vote_text(case, Poll((0, 0, 0, 0, 2, 0, 0, 9)))


def test_a_class_that_is_right_reads_only_its_result(case) -> None:
    poll = Poll((0, 0, 0, 0, 9, 0, 0, 2))
    assert case_vote_text(case, poll) == poll.words(ILLEGAL_MOVE)


def test_what_if_offers_no_accusations(slide) -> None:
    slide.restore(slide.stops[VOTE])
    assert asked_question(slide) is None


def test_each_stop_is_exported_and_one_has_the_verdict(slide, case) -> None:
    pages = result_of(stop_pages("A case", slide))
    assert [page.answer for page in pages] == [""] * (VOTE + 1) + [case.verdict, ""]


def plan_with_case(margin: str) -> bytes:
    case = indent("```{case} Which move?\n- crash S1\n```\n", margin)
    return f"---\ntitle: A\n---\n- 1 min: B\n{case}".encode()


def test_a_plan_asks_for_a_link_instead_of_a_copied_case() -> None:
    with pytest.raises(ScriptError, match=re.escape(CASE_NEEDS_LESSON)):
        read_plan(plan_with_case(""))


def test_a_slide_asks_for_a_link_instead_of_its_own_case() -> None:
    slide = read_plan(plan_with_case("  ")).slides[0]
    with pytest.raises(SlideError, match=re.escape(CASE_NEEDS_LESSON)):
        prepared(slide)
