"""Students don't see the comments in a lesson's Markdown."""

import pytest

from raftviz.teaching.lessons.markup.comments import without_comments
from raftviz.teaching.lessons.markup.markdown import SHOWN_COMMENT
from raftviz.teaching.lessons.parsing.parser import read_lesson

HEAD = "---\ntitle: A\n---\n"
QUESTION = "```{predict} Is it?\n- [x] Yes\n- [ ] No\n```\n"


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("One <!-- a --> two <!-- b -->.", "One two."),
        ("One\n<!-- a\n\nb -->\ntwo", "One\ntwo"),
        ("One\n[//]: # (a)\ntwo", "One\ntwo"),
        ("One ` <!-- a -->", "One `"),
    ],
)
def test_a_comment_is_left_out(text, shown):
    assert without_comments(text) == shown


@pytest.mark.parametrize(
    "text",
    [
        "`<!-- a -->`",
        "\\<!-- a -->",
        "~~~\n<!-- a -->\n[//]: # (b)\n~~~",
        "    <!-- a -->",
        "a <!-- b",
        "log[3]: #4",
    ],
)
def test_code_and_text_are_no_comments(text):
    assert without_comments(text) == text


def test_a_question_inside_a_comment_still_counts_and_is_a_mistake():
    lesson = read_lesson(f"{HEAD}# One\n\n<!--\n{QUESTION}-->\n", "a")
    assert len(lesson.steps[0].predictions) == 1
    assert any(kind == "mistake" and "<!--" in sentence for kind, sentence in lesson.links)


@pytest.mark.parametrize("words", ["# One", "Is it?", "Yes"])
def test_a_comment_in_words_that_identify_work_is_a_mistake(words):
    text = f"{HEAD}# One\n\n{QUESTION}".replace(words, f"{words} <!-- a -->")
    assert ("mistake", SHOWN_COMMENT) in read_lesson(text, "a").links
