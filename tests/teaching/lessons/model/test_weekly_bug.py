"""The bug of the week: which bug a week has, its names, and whether each bug can be found."""

import json
from datetime import date, timedelta

import pytest
from click.testing import CliRunner

from raftviz.cli.lessons import lessons
from raftviz.raft.variants import VARIANTS
from raftviz.teaching.lessons.authoring.checker import check_file
from raftviz.teaching.lessons.authoring.lesson_warnings import find_warnings
from raftviz.teaching.lessons.library import catalog
from raftviz.teaching.lessons.library.source import LessonNotFoundError, weekly_bug_source
from raftviz.teaching.lessons.model import weekly_bug
from raftviz.teaching.lessons.model.blocks import ViewDirective
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.running.hidden_variants import hidden_variants
from raftviz.teaching.lessons.running.runner import LessonRun

MONDAY = date(2026, 12, 7)
"""The cycle that begins on this day contains week 53 and New Year."""
CYCLE = len(weekly_bug.hunt_files())
TAUGHT = ("compact_uncommitted", "16-snapshots.md")
"""Students attack this bug by hand to discover where a snapshot must end, so the lesson has to turn it on."""


def lesson_after(weeks: int, days: int = 0) -> Lesson:
    return catalog.read_file(weekly_bug_source(MONDAY + timedelta(days, weeks=weeks)))


def test_the_lesson_changes_on_monday() -> None:
    assert lesson_after(0, days=6).name == lesson_after(0).name == "bug-of-the-week-2026-50"
    assert lesson_after(0, days=7).name == "bug-of-the-week-2026-51"
    assert weekly_bug.name_of_week(date(2027, 1, 3)) == "bug-of-the-week-2026-53"


def test_no_bug_returns_before_all_others_had_their_turn() -> None:
    bugs = [lesson_after(weeks).candidates for weeks in range(2 * CYCLE)]
    assert len(set(bugs)) == CYCLE
    assert bugs[:CYCLE] == bugs[CYCLE:]
    assert all(len(candidates) == 1 for candidates in bugs)


@pytest.mark.long
@pytest.mark.parametrize("weeks", range(CYCLE))
def test_the_checker_accepts_each_bug(weeks: int) -> None:
    source = weekly_bug_source(MONDAY + timedelta(weeks=weeks))
    assert check_file(source, set(), runs=2) == []
    assert find_warnings(catalog.read_file(source)) == []


@pytest.mark.parametrize("weeks", range(CYCLE))
@pytest.mark.usefixtures("shipped")
def test_neither_the_text_nor_another_lesson_names_the_bug(weeks: int) -> None:
    bug = lesson_after(weeks).hidden_variant
    text = weekly_bug.weekly_lesson(MONDAY + timedelta(weeks=weeks))
    assert [line for line in text.splitlines() if bug in line] == [f"variant: hidden {bug}"]
    assert VARIANTS[bug].title not in text
    for path in catalog.lessons_in(catalog.shipped_folder()):
        if (bug, path.name) == TAUGHT:
            continue
        lines = path.read_text(encoding="utf-8").splitlines()
        assert not any(bug in line and line.strip().startswith("variant") for line in lines)


@pytest.mark.parametrize("weeks", range(CYCLE))
def test_each_answer_is_explained_and_the_symptom_stays_visible(weeks: int) -> None:
    steps = lesson_after(weeks).steps
    symptom = set(steps[1].all(ViewDirective)[0].panels)
    for step in steps[2:4]:
        (question,) = step.predictions
        assert question.because
        assert [bool(option.because) for option in question.options] == [False, True, True, True]
        assert symptom <= set(step.all(ViewDirective)[0].panels)


def test_the_repair_ends_the_hiding() -> None:
    lesson = lesson_after(0)
    run, hidden = LessonRun(lesson), []
    for step in lesson.steps[:4]:
        hidden.append(bool(hidden_variants(lesson, run.steps)))
        list(run.solving(step))
        if step is not lesson.steps[3]:
            run.next()
    assert all(hidden)
    assert not hidden_variants(lesson, run.steps)


@pytest.mark.slow
def test_the_name_without_a_week_means_the_current_week(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(weekly_bug, "today", lambda: MONDAY)
    source = weekly_bug_source(MONDAY)
    for name in ("bug-of-the-week", "bug-of-the-week-2026-50"):
        assert catalog.find_lesson(name) == source
    result = CliRunner().invoke(lessons, ["check", "--json", "bug-of-the-week"])
    assert result.exit_code == 0
    assert [(load["file"], load["faults"]) for load in json.loads(result.stdout)] == [
        (source.name, [])
    ]


@pytest.mark.parametrize("week", ["2027-53", "2027-00", "0000-01", "2027"])
def test_a_week_that_does_not_exist_has_no_lesson(week: str) -> None:
    with pytest.raises(LessonNotFoundError, match=f"bug-of-the-week-{week}"):
        catalog.find_lesson(f"bug-of-the-week-{week}")
