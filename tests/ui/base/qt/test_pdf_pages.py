"""Tests of page breaks and of writing PDF pages."""

import re

import pytest
from PySide6.QtCore import QSize

from raftviz.ui.base.qt.pdf_pages import Paginator, PdfPages


def test_a_block_begins_the_next_page_only_if_it_does_not_fit() -> None:
    paginator = Paginator(100, gap=10)
    positions = [paginator.place(height) for height in (40, 50, 40, 51)]
    assert positions == [(0, 0), (0, 50), (1, 0), (2, 0)]


def test_a_block_that_is_higher_than_a_page_has_its_own_page() -> None:
    paginator = Paginator(100)
    assert [paginator.place(height).page for height in (250, 1, 250)] == [0, 1, 2]


def test_a_forced_page_break_leaves_no_page_empty() -> None:
    paginator = Paginator(100)
    assert [paginator.place(1, begins_page=True).page for _ in range(2)] == [0, 1]


@pytest.mark.usefixtures("qapp")
@pytest.mark.parametrize(("paper", "points"), [("Letter", b"612"), (QSize(400, 200), b"300")])
def test_each_page_has_the_width_of_the_paper(paper: str | QSize, points: bytes) -> None:
    with PdfPages("Title", paper) as pdf:
        pdf.begin_page()
        pdf.begin_page()
    assert re.findall(rb"/MediaBox \[0 0 (\d+)", pdf.data) == [points, points]
