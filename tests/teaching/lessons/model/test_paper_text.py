"""Handouts, slides and pages keep every word that the author has not marked for the window."""

import pytest

from raftviz.teaching.lessons.model.blocks import Block, Prose
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.model.paper_text import on_paper
from raftviz.teaching.lessons.parsing.editions import edition_of
from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.lessons.sharing.shared_run import block_text

HEAD = "---\ntitle: Shop\n---\n# Pay\n"
POINT = "```{point} TEXT every leader.\nservers: all\nwhere: it == leader\n```"


def lesson(text: str) -> Lesson:
    return read_lesson(HEAD + text, "shop")


def first_block(text: str) -> Block:
    return lesson(text).steps[0].blocks[0]


@pytest.mark.parametrize(
    "text",
    [
        "A customer can click Pay twice, so the client sends two requests.",
        "Press the doorbell. Then play until it rings (`Space`).",
        "Write `{window: Click.}` in a lesson.",
        "```python\nsizes = {window: 3}\n```",
    ],
)
def test_text_without_a_mark_stays(text: str) -> None:
    assert on_paper(first_block(text)) == text


def test_a_question_without_a_mark_keeps_its_verbs() -> None:
    question = first_block(POINT.replace("TEXT", "Bob can click twice. Click"))
    assert on_paper(question) == "Bob can click twice. Click every leader."


@pytest.mark.parametrize(
    ("text", "shown", "printed"),
    [
        ("One. {window: Click `K`.} Two.", "One. Click `K`. Two.", "One. Two."),
        ("{window: Click | else: Choose} S1.", "Click S1.", "Choose S1."),
        ("{window: Type S1 | S2.}", "Type S1 | S2.", ""),
        ("One.\n\n{window: Click\nS1.}\n\nTwo.", "One.\n\nClick\nS1.\n\nTwo.", "One.\n\nTwo."),
        ("- {window: Click.}\n- Two.", "- Click.\n- Two.", "- Two."),
    ],
)
def test_marked_words_are_only_in_the_window(text: str, shown: str, printed: str) -> None:
    block = first_block(text)
    assert isinstance(block, Prose)
    assert (block.text, on_paper(block), block_text(block)) == (shown, printed, printed)


def test_a_task_has_a_sentence_for_each_place() -> None:
    text = "```{until} {window: Press `K`. | else: Crash `S1`.}\ncrashed(S1)\n```"
    (task,) = lesson(text).steps[0].tasks
    assert (task.sentence, on_paper(task)) == ("Press K.", "Crash S1.")


def test_a_mark_keeps_the_id_of_a_question() -> None:
    marked = lesson(POINT.replace("TEXT", "{window: Click | else: Choose}"))
    assert [*marked.ids.questions] == ["click-every-leader"]


@pytest.mark.parametrize("form", ["TEXT", "```{futures} TEXT\n```", "```{paragraph}\nTEXT\n```"])
def test_a_mark_keeps_the_edition(form: str) -> None:
    texts = "Look. Click S1.", "Look. {window: Click S1. | else: Choose S1.}"
    assert len({edition_of((HEAD + form.replace("TEXT", text)).encode()) for text in texts}) == 1


@pytest.mark.parametrize(
    "text",
    [
        "{window: Click.\n\nThen wait.}",
        "{Window Click.}",
        "```{predict} Is it?\n- [x] Yes\n- [ ] No\nbecause: {window: Click.}\n```",
    ],
)
def test_a_mark_that_students_would_see_is_a_mistake(text: str) -> None:
    (((kind, sentence), line),) = lesson(text).links.items()
    assert (kind, line) == ("mistake", 5)
    assert sentence.startswith("students will see “{window” as plain text")
