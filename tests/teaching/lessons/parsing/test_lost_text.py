"""Each line of a lesson, a class plan or an assignment is used, or the check names it."""

from pathlib import Path

import pytest

from raftviz.teaching.homework.assignment import read_assignment
from raftviz.teaching.homework.assignment_check import check_with_homework
from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.slides.class_plan import read_plan

HEAD = "---\ntitle: Week 2\n---\n"
FIRST = "- 2 points: [Votes](exercise:may_vote)\n"
SECOND = "3 points: [Partitions](lesson:partitions)\n"
QUESTION = "  ```{predict} Is it?\n  - [x] Yes\n  - [ ] No\n  ```\n"


def fault_lines(folder: Path, text: str) -> list[int]:
    path = folder / "week.plan.md"
    path.write_text(HEAD + text, encoding="utf-8")
    return [fault.line for fault in check_with_homework(path, {"partitions"})]


@pytest.mark.parametrize("mark", ["2. ", "2) ", "* ", "+ ", " - ", "  - ", "\t- ", "   1. ", ""])
def test_homework_is_read_with_any_mark(mark: str) -> None:
    usual = read_assignment(f"{HEAD}{FIRST}- {SECOND}".encode())
    assert read_assignment(f"{HEAD}{FIRST}{mark}{SECOND}".encode()) == usual


@pytest.mark.parametrize(
    "text",
    ["- 2 min: A\n2. 3 min: B", "1. 2 min: A\n\n - 3 min: B", "    - 2 min: A\n    - 3 min: B"],
)
def test_numbered_and_indented_slides_are_read_and_written(text: str) -> None:
    plan = read_plan((HEAD + text).encode())
    for slides in (plan.slides, read_plan(plan.text.encode()).slides):
        assert [(slide.minutes, slide.title) for slide in slides] == [(2, "A"), (3, "B")]


@pytest.mark.parametrize(
    "line",
    [
        "\nRead the paper first.",
        "\n## Second half",
        "2. Write a summary.",
        "2. 1.5 points: [Partitions](lesson:partitions)",
        "(b) 3 points: [Partitions](lesson:partitions)",
        "  - 3 min: Discuss.",
        "  - [Partitions](lesson:partitions), 3 points",
    ],
)
def test_a_stray_line_opens_as_a_note_and_is_reported(tmp_path: Path, line: str) -> None:
    (slide,) = read_plan((HEAD + FIRST + line).encode()).slides
    assert slide.note == line.strip()
    assert fault_lines(tmp_path, FIRST + line) == [5 + line.count("\n")]


@pytest.mark.parametrize("note", ["and a second line", "\n  Allow 3 min.\n\n  1. Ask.\n  - Wait."])
def test_an_ordinary_note_is_no_mistake(tmp_path: Path, note: str) -> None:
    assert fault_lines(tmp_path, f"- 2 min: Talk\n{note}") == []


def test_a_wrong_numbered_item_is_reported_and_the_others_still_open(tmp_path: Path) -> None:
    text = FIRST + "2. 3 points: Write an essay.\n"
    assert read_assignment((HEAD + text).encode()).points == 2
    assert fault_lines(tmp_path, text) == [5]


@pytest.mark.parametrize(
    ("text", "line"),
    [
        ("- 2 min: **Two**\n" + QUESTION * 2, 9),
        ("- 2 min: [Partitions](lesson:partitions)\n" + QUESTION, 5),
        (FIRST + QUESTION, 5),
    ],
)
def test_an_ignored_question_is_reported(tmp_path: Path, text: str, line: int) -> None:
    assert fault_lines(tmp_path, text) == [line]


def test_an_explanation_can_name_an_entry_with_a_number_sign() -> None:
    text = (
        "# A\n```{predict} Is it?\n- [x] Yes\n- [ ] No\nbecause: S2 lacks #3, so it rejects.\n```"
    )
    (question,) = read_lesson(HEAD + text, "a").steps[0].predictions
    assert question.because == "S2 lacks #3, so it rejects."


@pytest.mark.parametrize(
    ("text", "lines"),
    [
        ("[Leader]: S1", [7]),
        ("[//]: # (a comment)", []),
        ("```{watch} speed: 1/5\n```", [7]),
        ("```{solution} crash S1\ncrash S2\n```", [7]),
        ("```{predict} Is it?\n- [x] Yes\n- [ ] No `because: One.` `because: Two.`\n```", [9]),
    ],
)
def test_text_that_a_lesson_ignores_is_a_mistake(text: str, lines: list[int]) -> None:
    links = read_lesson(f"{HEAD}# A\nText.\n\n{text}", "a").links
    assert [line for (kind, _), line in links.items() if kind == "mistake"] == lines
