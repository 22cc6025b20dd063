"""Tests that the lesson checker reports directives that Markdown reads as text or code."""

import pytest

from raftviz.system.input_errors import ScriptError
from tests.teaching.lessons.sample_lessons import HEAD, lesson

FIRST_LINE = HEAD.count("\n") + 5


def mistakes(part: str) -> list[tuple[str, int]]:
    """Return the mistakes in a part of a step, which begins in the line ``FIRST_LINE``."""
    links = lesson(f"# A step\n\nText.\n\n{part}\n").links
    return [(sentence, line) for (kind, sentence), line in links.items() if kind == "mistake"]


@pytest.mark.parametrize(
    "part",
    [
        "```until Crash S1.\ncrashed(S1)\n```",
        "```Until\ncrashed(S1)\n```",
        "```until Press `K`.\ncrashed(S1)",
        "```[until] Crash S1.\ncrashed(S1)\n```",
        "``` (untl) Crash S1.\ncrashed(S1)\n```",
        "~~~hint\nPress K.\n~~~",
        "{until} Crash S1.\n\ncrashed(S1)",
        "{ Hint }\nPress K.",
        "- ```{until} Crash S1.\n  crashed(S1)\n  ```",
        "- ```{until} Press `K`.\n  crashed(S1)",
        "> ```{hint}\n> Press K.\n> ```",
        "\t```{until} Crash S1.\n\tcrashed(S1)\n\t```",
        "’’’{until} Crash S1.",
        "'''{hint}",
        "``{until} Go.",
        "’’’",
    ],
)
def test_a_broken_directive_is_reported_with_its_line(part: str) -> None:
    ((sentence, line),) = mistakes(part)
    assert line == FIRST_LINE
    assert part.split("\n", maxsplit=1)[0].strip(" \t->") in sentence


def test_a_directive_below_its_fence_is_reported() -> None:
    ((_, line),) = mistakes("```\n{until} Crash S1.\ncrashed(S1)\n```")
    assert line == FIRST_LINE + 1


@pytest.mark.parametrize(
    "part",
    [
        "`{until} Go.` ``{until}`` ```until```",
        "``until`` is a word.",
        "````\n```{until} Go.\n```\n````",
        "```\n’’’{until}\n```",
        "```python\ndo = [until]\n```",
        "```\nuntil = 3\n```",
        "[hint](word:leader) until S1 (do) leads",
        "````{notes}\n```{until} Go.\n```\n````",
    ],
)
def test_text_and_code_can_contain_the_names_of_directives(part: str) -> None:
    assert mistakes(part) == []


@pytest.mark.parametrize(
    "block",
    [
        "```{until} Crash S1.\ncrashed(S1)",
        "```{predict} Who?\n- [x] S1\n- [ ] S2\ncheck: leader == S1",
        "```{solution}\ncrash S1",
    ],
)
@pytest.mark.parametrize("following", ["```{hint} Press `K`.\n```", "Some text."])
def test_an_error_names_the_line_whose_closing_fence_is_missing(block: str, following: str) -> None:
    with pytest.raises(ScriptError, match=f"block that starts on line {FIRST_LINE} ") as caught:
        mistakes(f"{block}\n\n{following}")
    assert caught.value.line == FIRST_LINE


def test_a_closing_fence_of_quotation_marks_is_reported() -> None:
    ((sentence, line),) = mistakes("```{hint}\nPress K.\n’’’")
    assert f"block that starts on line {line} " in sentence


@pytest.mark.parametrize("first_line", ["```{hint}", "```{notes}", "```python", "```"])
def test_a_text_or_code_that_contains_the_next_block_is_reported(first_line: str) -> None:
    ((sentence, line),) = mistakes(
        f"{first_line}\nleader\n\n```{{until}} Crash S1.\ncrashed(S1)\n```"
    )
    assert f"block that starts on line {line} " in sentence
    assert line == FIRST_LINE


HEADINGS = [
    "#What next?",
    "##What next?",
    "＃ What next?",
    "#\u202fWhat next?",
    "\u200b# What next?",
    "\t# What next?",
]


@pytest.mark.parametrize("heading", HEADINGS)
def test_a_heading_without_a_normal_space_is_reported(heading: str) -> None:
    ((sentence, line),) = mistakes(heading)
    assert "# What next?”" in sentence
    assert line == FIRST_LINE


@pytest.mark.parametrize("heading", HEADINGS)
def test_the_first_heading_can_lack_a_normal_space_too(heading: str) -> None:
    with pytest.raises(ScriptError, match=r"# What next[?]”"):
        lesson(f"{heading}\n\nText.\n")


@pytest.mark.parametrize(
    "text", ["#1 is the leader.", "\\#x", "```\n#x\n```", "    # x\n    y = 1", "S1 is # 1"]
)
def test_a_number_sign_can_be_part_of_a_text(text: str) -> None:
    assert mistakes(text) == []
