"""The figures of the proof are up to date, and their examples agree with Raft."""

import pypdfium2
import pytest

from raftviz.raft.log import Log
from raftviz.raft.rules import log_is_up_to_date
from raftviz.teaching.slides.class_plan import read_plan
from raftviz.teaching.slides.slide_pictures import SlidePicture, page_titles
from tests.guides.class_figures import CLASSES
from tests.guides.proof_figures import BUILD_UPS, CANDIDATES, FIGURE_8, FIGURES, VOTER_LOG

PROOF = CLASSES / "raft-proof.pdf"


def letters(text):
    return "".join(filter(str.isalnum, text))


def test_the_pages_have_the_titles_of_the_figures():
    figures = (*FIGURES, *(figure for figure, _ in BUILD_UPS))
    assert [*page_titles(PROOF)] == [figure.title for figure in figures]


@pytest.mark.slow
def test_each_slide_of_the_proof_goes_through_the_stops_of_its_figure():
    slides = read_plan((CLASSES / "second-class.plan.md").read_bytes()).slides
    proof = (
        slide for slide in slides if slide.picture.startswith(PROOF.name) and not slide.directives
    )
    for slide in proof:
        picture = SlidePicture.find(slide.picture, CLASSES)
        end = picture.page - len(FIGURES)
        shown = [
            (figure.title, lines)
            for figure, lines in BUILD_UPS[end - picture.earlier_pages - 1 : end]
        ]
        figure = next(figure for figure in FIGURES if figure.title == slide.shown_title)
        assert shown == [(figure.title, lines) for lines in figure.stops]


@pytest.mark.slow
def test_a_page_reveals_only_the_first_sentences_of_its_figure():
    with pypdfium2.PdfDocument(PROOF) as document:
        for page, (figure, lines) in enumerate(BUILD_UPS, len(FIGURES)):
            text = letters(document[page].get_textpage().get_text_range())
            shown = [sentence for sentence in figure.sentences if letters(sentence) in text]
            assert shown == [*figure.sentences[: max(0, lines - figure.picture_lines)]]


@pytest.mark.parametrize("page", range(len(FIGURES)))
def test_a_page_has_the_sentences_of_its_figure(page):
    figure = FIGURES[page]
    with pypdfium2.PdfDocument(PROOF) as document:
        text = document[page].get_textpage().get_text_range()
    assert letters(text).startswith(letters(figure.title))
    assert letters(text).endswith(letters("".join(figure.sentences)))


def test_each_figure_has_an_svg_file_with_its_title():
    files = {path.stem: path.read_text("utf-8") for path in (CLASSES / "proof").glob("*.svg")}
    assert files.keys() == {figure.name for figure in FIGURES}
    assert all(f"<title>{figure.title}</title>" in files[figure.name] for figure in FIGURES)


@pytest.mark.parametrize(("log", "gets_vote"), [candidate[:2] for candidate in CANDIDATES])
def test_a_tick_marks_the_candidates_for_which_raft_votes(log, gets_vote):
    assert log_is_up_to_date(Log.of_terms(*VOTER_LOG), len(log), log[-1]) == gets_vote


@pytest.mark.parametrize(("part", "voters"), [("(c)", [2, 3, 4, 5]), ("(e)", [4, 5])])
def test_s5_can_win_in_c_but_not_in_e(part, voters):
    logs = [Log.of_terms(*terms) for terms in FIGURE_8[part]]
    last = logs[-1].last_index, logs[-1].last_term
    assert [number for number, log in enumerate(logs, 1) if log_is_up_to_date(log, *last)] == voters
