"""The pages of a slide's PDF file."""

import pytest
from PySide6.QtCore import QSize

from raftviz.teaching.lessons.sharing.picture_pages import shown_page
from raftviz.teaching.slides.stop_pages import StopPage
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.logs import painter
from raftviz.ui.teaching.export.stop_painter import PAGE_SIZE, page_picture
from tests.ui.teaching.export.pages import session_of


@pytest.mark.usefixtures("qapp")
def test_a_question_leaves_the_whiteboard_large(monkeypatch: pytest.MonkeyPatch) -> None:
    grids = []
    monkeypatch.setattr(painter, "logs_pieces", lambda _, grid: grids.append(grid) or ())
    sides = shown_page(session_of("cluster 5\nwhiteboard on\nelect S1 with S2 S3"))
    page = StopPage("A", sides, question="Who wins?", choices=("A rather long answer",) * 4)
    page_picture(page, QSize(*PAGE_SIZE), LIGHT)
    assert grids[0].shape.small >= 18
