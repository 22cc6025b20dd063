"""What a page contains of a case."""

import json

import pytest

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.library.catalog import read_with_pictures
from raftviz.teaching.lessons.sharing.shared_run import shared_step
from tests.teaching.lessons.sample_cases import case_head, case_step
from tests.ui.teaching.export.homework_pages import OWN_LESSON, write_homework
from tests.ui.teaching.export.pages import block_of

pytestmark = pytest.mark.long


@pytest.fixture(scope="module")
def case(qapp, tmp_path_factory: pytest.TempPathFactory) -> dict:
    page = tmp_path_factory.mktemp("case") / "week.html"
    write_homework(page, OWN_LESSON, case_head() + case_step())
    (item,) = block_of(page, "data")["items"]
    return item["variants"][0]["steps"][0]["parts"][0]["question"]


def test_a_case_has_no_list_of_all_accusations(case):
    assert "Move 1:" not in json.dumps(case)


def test_only_the_last_position_shows_the_harm(case):
    *earlier, last = (move["stage"]["words"] for move in case["moves"])
    assert "applied" in last
    assert not any("applied" in words for words in earlier)


def test_no_position_has_a_sentence_about_its_decisions(case):
    assert not any(move["stage"]["caption"] for move in case["moves"])


def test_homework_refuses_a_case_without_an_illegal_move(qapp, tmp_path):
    with pytest.raises(ScriptError, match="one illegal move"):
        write_homework(tmp_path / "week.html", OWN_LESSON, case_head("") + case_step())


def test_a_shared_page_refuses_a_case_without_an_illegal_move(tmp_path):
    (tmp_path / "own.md").write_text(case_head("") + case_step(), encoding="utf-8")
    with pytest.raises(ScriptError, match="one illegal move"):
        shared_step(read_with_pictures(tmp_path / "own.md"), 0)
