"""Tests of the parser and the checker of class plans."""

from pathlib import Path

import pytest

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.library.catalog import names_of, plans_in, shipped_folder
from raftviz.teaching.slides.class_plan import ClassPlan, Slide, read_plan
from raftviz.teaching.slides.plan_check import check_lesson_or_plan, check_plan
from tests.course import shipped_lessons
from tests.teaching.lessons import sample_lessons

HEAD = "---\ntitle: A class\n---\n\n"
LESSONS = {"split-votes", "split-votes#summary"}


def test_each_part_of_a_class_plan_has_minutes_a_text_and_a_lesson() -> None:
    text = "- 5 min: [Vote](lesson:split-votes#summary).\n  Argue.\n- 10 min: On paper.\n\n  [More](lesson:split-votes)"
    first, second = read_plan((HEAD + text).encode()).slides
    assert (first.minutes, first.lesson) == (5, "split-votes#summary")
    assert (first.title, first.note) == ("Vote", "Argue.")
    assert (second.minutes, second.lesson) == (10, "")


@pytest.mark.parametrize(
    "part", ["– 5 min: Vote.", "* 5 Minutes: Vote.", "•\u00a05\u00a0min : Vote."]
)
def test_a_part_of_a_class_plan_can_come_from_a_word_processor(part: str) -> None:
    assert [slide.minutes for slide in read_plan((HEAD + part).encode()).slides] == [5]


@pytest.mark.parametrize("text", ["", "- Vote.\n", "- 5 min:\n", "Vote.\n"])
def test_a_class_plan_without_valid_parts_is_rejected(text: str) -> None:
    with pytest.raises(ScriptError):
        read_plan((HEAD + text).encode())


@pytest.mark.parametrize("target", ["split-vote", "split-votes#sumary"])
def test_an_unknown_lesson_or_step_is_reported_with_its_line(target: str) -> None:
    text = f"- 5 min: Vote.\n- 5 min: [Vote](lesson:{target})\n"
    (fault,) = check_plan((HEAD + text).encode(), LESSONS)
    assert fault.line == 6
    assert target in fault.sentence


def test_a_class_plan_can_link_to_a_step_of_a_lesson() -> None:
    text = "- 5 min: [Vote](lesson:split-votes#summary)\n"
    assert check_plan((HEAD + text).encode(), LESSONS) == []


@pytest.mark.slow
@pytest.mark.usefixtures("shipped")
def test_the_included_class_plans_have_no_errors() -> None:
    plans = list(plans_in(shipped_folder()))
    assert plans
    assert [check_lesson_or_plan(plan, names_of(shipped_lessons())) for plan in plans] == [
        []
    ] * len(plans)


@pytest.mark.parametrize("lesson", ["", "split-votes#summary"])
@pytest.mark.parametrize("note", ["", "Ask:\n\n- 5 min: why?\n---", "~~~{moment}"])
def test_a_written_slide_is_read_again(lesson: str, note: str) -> None:
    plan = read_plan(ClassPlan("A: #1", (Slide(3, "Who wins?", note, lesson),)).text.encode())
    (slide,) = plan.slides
    assert plan.title == "A: #1"
    assert (slide.minutes, slide.title, slide.note, slide.lesson) == (3, "Who wins?", note, lesson)


def test_a_title_or_a_note_cannot_become_a_lesson_or_a_directive() -> None:
    written = Slide(3, "[a](lesson:reads)", "```{moment}\nscenario: x\n```")
    (slide,) = read_plan(ClassPlan("A", (written,)).text.encode()).slides
    assert slide.content == ("",)


def test_slides_that_were_written_by_hand_keep_their_text() -> None:
    text = HEAD + "* 5 Minutes: Vote on [this](lesson:split-votes).\n     Argue.\n"
    assert read_plan(text.encode()).text == text


@pytest.mark.slow
@pytest.mark.parametrize(
    ("setting", "cause"),
    [
        ("scenario: gone", "gone"),
        ("scenario: ../outside", "isn't in the class plan's folder"),
        ("scenario: leader-crashes\n  panels: lgos", "lgos"),
        ("scenario: leader-crashes\n  at: soon", "time"),
        ("scenario: leader-crashes\n  select: S", "server"),
        ("scenario: leader-crashes\n  until: any_violation", "never becomes true"),
        ("panels: logs", "scenario: NAME"),
    ],
)
def test_an_error_in_a_slide_run_is_reported_with_its_cause(
    setting: str, cause: str, tmp_path: Path
) -> None:
    (tmp_path / "outside.raft").write_text("raft 1\n")
    (tmp_path / "plans").mkdir()
    text = f"{HEAD}- 5 min: **Look**\n  ```{{moment}}\n  {setting}\n  ```\n"
    (fault,) = check_plan(text.encode(), LESSONS, tmp_path / "plans")
    assert cause in fault.sentence


@pytest.mark.parametrize(("last", "errors"), [("split-votes", 0), ("nowhere", 1)])
def test_a_plan_that_is_larger_than_a_lesson_is_checked_to_its_end(
    tmp_path: Path, last: str, errors: int
) -> None:
    path = tmp_path / "long.plan.md"
    note = "  A long note.\n" * 10_000
    path.write_text(f"{HEAD}- 1 min: First\n{note}- 1 min: [Last](lesson:{last})\n")
    assert len(check_lesson_or_plan(path, LESSONS)) == errors


def test_a_long_first_line_is_checked_to_its_end() -> None:
    text = f"- 1 min: **Title** {'word ' * 500}[link](lesson:nowhere)"
    assert len(check_plan((HEAD + text).encode(), LESSONS)) == 1


def test_a_plan_can_link_to_a_lesson_in_its_folder(tmp_path: Path) -> None:
    (tmp_path / "mine.md").write_text(sample_lessons.HEAD + sample_lessons.CRASH)
    (tmp_path / "a.plan.md").write_text(f"{HEAD}- 1 min: [Mine](lesson:mine)")
    assert check_lesson_or_plan(tmp_path / "a.plan.md", LESSONS) == []


def test_a_renamed_plan_keeps_the_comments_in_its_front_matter() -> None:
    plan = read_plan(b"---\ntitle: A\n# Bring the adapter.\n---\n- 1 min: **Hello**\n")
    renamed = read_plan(plan.renamed("B").text.encode())
    assert (renamed.title, "# Bring the adapter." in renamed.head) == ("B", True)
