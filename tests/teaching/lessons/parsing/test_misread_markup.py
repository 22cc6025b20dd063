"""Markup that is not read as its author means causes a warning, and shows no private note."""

import pytest

from raftviz.teaching.lessons.authoring.lesson_warnings import find_warnings
from raftviz.teaching.lessons.model.blocks import Prose
from raftviz.teaching.slides.class_plan import Slide, read_plan
from raftviz.teaching.slides.plan_check import check_plan
from tests.teaching.lessons.sample_lessons import HEAD, lesson

STEP = "\n# Count\n\nCount the votes.\n\n"
PLAN = "---\ntitle: A class\n---\n"
EXPLAINED_ANSWERS = [
    "- [ ] Five because: SECRET",
    "- [ ] Five (Because: SECRET)",
    "- [ ] Five **because**: SECRET",
    "- [ ] Five `because: SECRET",
    "- [ ] 五 because：SECRET",
    "- [ ] Five believes: SECRET",
    "- [ ] Five\nThree are a SECRET.",
    "- [ ] Five\nthree are a SECRET",
    "- [ ] Five\n  Three are a SECRET.",
    "- [ ] Five of\n  them\nThree are a SECRET.",
]


def question(answer: str) -> str:
    return f"```{{predict}} How many?\n- [x] Three\n{answer}\n```\n"


def secret_line(text: str, word: str = "SECRET") -> int:
    return text[: text.index(word)].count("\n") + 1


def plan_of(text: str) -> str:
    return f"{PLAN}- 2 min: " + "\n  ".join(text.splitlines())


def slide_of(text: str) -> Slide:
    return read_plan(plan_of(text).encode()).slides[0]


def warned_lines(body: str) -> list[int]:
    return [warning.line for warning in find_warnings(lesson(body))]


def shown_text(body: str) -> str:
    return " ".join(prose.text for step in lesson(body).steps for prose in step.all(Prose))


@pytest.mark.parametrize("answer", EXPLAINED_ANSWERS)
def test_a_lesson_warns_about_an_explanation_in_an_answer(answer: str) -> None:
    body = STEP + question(answer)
    assert warned_lines(body) == [secret_line(HEAD + body)]


@pytest.mark.parametrize("answer", EXPLAINED_ANSWERS)
def test_a_slide_warns_about_an_explanation_in_an_answer(answer: str) -> None:
    text = f"**Votes**\n{question(answer)}"
    assert [warning.line for warning in slide_of(text).warnings] == [secret_line(plan_of(text))]


def test_such_an_answer_keeps_the_text_that_homework_has_stored() -> None:
    (step,) = lesson(STEP + question("- [ ] Five because: No.\nThree do.")).steps
    assert step.predictions[0].options[1].text == "Five because: No. Three do."


@pytest.mark.parametrize(
    "answer",
    [
        "- [ ] Five, because all must vote",
        "- [ ] Five, so that all\n  servers vote.",
        "- [ ] Five\n`because: Too many.`",
        "- [ ] Five `because: Too many.\nThree suffice.`",
        "- [ ] Five\nbecause: Three suffice.\nThey are a majority.",
    ],
)
def test_a_continued_answer_or_explanation_causes_no_warning(answer: str) -> None:
    assert warned_lines(STEP + question(answer)) == []


@pytest.mark.parametrize(
    "first",
    [":::{hint}", "::: hint", "::::{Hint}", ":::{tip}", "!!! hint", ".. hint::", "：：：{hint}"],
)
def test_a_block_of_another_tool_causes_a_warning(first: str) -> None:
    body = f"{STEP}{first}\nClick S1.\n:::\n"
    assert warned_lines(body) == [secret_line(HEAD + body, first)]


def test_a_slide_warns_about_a_block_of_another_tool() -> None:
    assert [warning.line for warning in slide_of("**A**\n:::{moment}\n:::").warnings] == [5]


@pytest.mark.parametrize(
    "block",
    [
        ":::{notes}\nSECRET\n:::\n",
        "::: notes\n\nSECRET\n\n```\nSECRET\n```\n\n- SECRET\n\n:::\n",
        "!!! notes\n\n    SECRET\n\n",
        ":::{notes}\nSECRET\n\n# Next\n\n",
    ],
)
def test_only_the_notes_in_a_block_of_another_tool_are_hidden(block: str) -> None:
    assert shown_text(f"{STEP}{block}Go on.\n").split() == ["Count", "the", "votes.", "Go", "on."]


def test_code_can_show_a_block_of_another_tool() -> None:
    body = f"{STEP}```\n:::{{notes}}\n```\n"
    assert (warned_lines(body), ":::{notes}" in shown_text(body)) == ([], True)


MISTYPED_TITLES = [
    "[Four votes](04-split-votes.md) SECRET",
    "[Four votes](split-votes) SECRET [a](lesson-b)",
    "[Four votes](https://example.org/a) SECRET",
    "[Four votes] (lesson:split-votes) SECRET",
    "[Four votes](Lesson: split-votes) SECRET",
    "[Four votes]（lesson:split-votes）SECRET",
    "[Four votes(lesson:split-votes) SECRET",
    "Four votes](lesson:split-votes) SECRET",
    "Four [votes](votes.md) SECRET",
    "![Four votes](votes.svg) SECRET",
    "[[Four votes]] SECRET",
    "**[Four votes](votes.md)** SECRET",
    "__Four votes__ SECRET",
    "**Four votes* SECRET",
    "**Four votes. SECRET",
    "Four votes <!-- SECRET -->",
]


@pytest.mark.parametrize("line", MISTYPED_TITLES)
def test_the_text_after_a_mistyped_title_is_the_note(line: str) -> None:
    slide = slide_of(line)
    assert (slide.title, "SECRET" in slide.note) == ("Four votes", True)


@pytest.mark.parametrize("line", MISTYPED_TITLES)
def test_a_mistyped_title_is_only_a_warning(line: str) -> None:
    assert [warning.line for warning in slide_of(line).warnings] == [4]
    assert check_plan(plan_of(line).encode(), set()) == []


@pytest.mark.parametrize("line", ["What is log[i](x)?", "[Optional] (in pairs) Vote", "2 * 3 * 4"])
def test_a_plain_line_is_the_title(line: str) -> None:
    assert (slide_of(line).title, slide_of(line).warnings) == (line, ())
