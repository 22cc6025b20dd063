"""The figures of the proof are up to date, and their examples agree with Raft."""

import pypdfium2
import pytest

from raftviz.teaching.classes.slide_pictures import page_titles
from tests.guides.class_figures import LESSONS
from tests.guides.proof_figures import FIGURES

PROOF = LESSONS / "raft-proof.pdf"


def letters(text):
    return "".join(filter(str.isalnum, text))


def test_the_pages_have_the_titles_of_the_figures():
    assert [*page_titles(PROOF)] == [figure.title for figure in FIGURES]


@pytest.mark.parametrize("page", range(len(FIGURES)))
def test_a_page_has_the_sentences_of_its_figure(page):
    figure = FIGURES[page]
    with pypdfium2.PdfDocument(PROOF) as document:
        text = document[page].get_textpage().get_text_range()
    assert letters(text).startswith(letters(figure.title))
    assert letters(text).endswith(letters("".join(figure.sentences)))


def test_each_figure_has_an_svg_file_with_its_title():
    files = {path.stem: path.read_text("utf-8") for path in (LESSONS / "proof").iterdir()}
    assert files.keys() == {figure.name for figure in FIGURES}
    assert all(f"<title>{figure.title}</title>" in files[figure.name] for figure in FIGURES)
