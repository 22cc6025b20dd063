"""A mistyped title of a panel gets a suggestion, wherever an author can name a panel."""

import pytest

from raftviz.teaching.lessons.library.catalog import read_file
from raftviz.teaching.lessons.library.source import LessonNotFoundError
from raftviz.teaching.slides.plan_check import check_plan

HEAD = "---\ntitle: A\n---\n\n"


def test_in_a_lesson(tmp_path) -> None:
    path = tmp_path / "own.md"
    path.write_text(HEAD + "# One\n\nLook.\n\n```{watch}\npanels: selecton\n```\n", "utf-8")
    with pytest.raises(LessonNotFoundError, match="“selection”"):
        read_file(path)


@pytest.mark.parametrize(
    "text", ["[a](view:Symbls)", "```{moment}\n  scenario: split-vote\n  panels: symbls\n  ```"]
)
def test_in_a_plan(text: str) -> None:
    (fault,) = check_plan(f"{HEAD}- 1 min: **A**\n\n  {text}\n".encode(), set())
    assert "“symbols”" in fault.sentence
