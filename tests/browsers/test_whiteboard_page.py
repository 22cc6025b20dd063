"""A shared page with moves."""

import pytest

from raftviz.core.sim.units import ms
from tests.browsers.page_fixtures import browser, started  # noqa: F401 - fixtures
from tests.core.sim.whiteboards import FIGURE_8_D, board, play, sentence
from tests.ui.teaching.export.pages import whole, write_page

pytestmark = pytest.mark.long

# ruff: noqa: F811 - the arguments of tests name the imported fixtures


def test_a_page_shows_rows_and_the_result_of_a_move_until_the_clock_runs(browser, qapp, tmp_path):
    session = board(FIGURE_8_D)
    result, rest_us = sentence(session), session.time_us - ms(5)
    play(session, "whiteboard off").advance_to(rest_us + ms(100))
    browser.open(write_page(tmp_path / "run.html", whole(session)))
    browser.go_to(rest_us)
    assert result in " ".join(browser.texts(".sentence, .rest"))
    assert "S5, leader, term 4 · voted for S5" in browser.texts(".unseen li")
    browser.go_to(rest_us + ms(50))
    assert result not in " ".join(browser.texts(".sentence, .rest"))
