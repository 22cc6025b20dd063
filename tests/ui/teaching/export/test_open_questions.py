"""A page hides conclusions until its question is answered."""

import re
from pathlib import Path

import attrs
import pytest

from raftviz.teaching.lessons.sharing.shared_run import predicted, suggested_questions
from tests.ui.teaching.export.pages import block_of, session_of, step_of, whole, write_page

pytestmark = pytest.mark.slow


@pytest.mark.usefixtures("qapp")
def test_a_side_says_whether_it_can_commit_only_after_the_answer(tmp_path: Path) -> None:
    session = session_of(
        "cluster 3\nat 0ms timeout S1\nat 100ms partition S1 | S2 S3\nat 120ms timeout S3\nat 200ms"
    )
    session.seek(101_000)
    question = next(suggested_questions(session.moment))
    passages = (predicted(session, session.cursor, question),)
    run = attrs.evolve(whole(session, 101_000, 200_000), passages=passages)
    data = block_of(write_page(tmp_path / "page.html", run), "data")
    ring = data["slides"][0]["panes"][0]["diagram"]
    first, *_, last = (
        [data["symbols"][symbol][4] for symbol, *_ in ring["lists"][number]]
        for number in ring["sideWords"][1::2]
    )
    assert ["commit" in words for words in first if words] == [False, False]
    assert ["commit" in words for words in last if words] == [True, True]


@pytest.mark.parametrize("step", [1, 3, 4])
def test_the_sentences_of_a_page_have_no_terms_if_its_lesson_hides_them(qapp, tmp_path, step):
    data = block_of(write_page(tmp_path / "step.html", step_of("why-agree", step)), "data")
    (pane,) = data["slides"][0]["panes"]
    chapters = [chapter[2:4] for chapter in pane["chapters"]]
    assert len(data["texts"]) > 10
    assert not re.findall(r"(?i)\bterms?\b", str([data["texts"], chapters, pane["violations"]]))
