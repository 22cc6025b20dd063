"""Plans and assignments mean the same after the course has changed, with no new archive.

Each test works on a copy of the course. An update inserts a step, changes the stops of another step, merges two
steps, and rewords a paragraph. It can also remove a lesson.
"""

import re
import shutil

import attrs
import pytest

from raftviz.compat import ARCHIVE
from raftviz.resources import DATA_VARIABLE
from raftviz.teaching.homework.assignment import read_assignment
from raftviz.teaching.homework.packing import packed
from raftviz.teaching.homework.submission import read_submission
from raftviz.teaching.lessons.authoring.templates import copy_lesson
from raftviz.teaching.lessons.library.catalog import find_lesson, read_file, shipped_folder
from raftviz.teaching.lessons.parsing.editions import edition_of
from raftviz.teaching.lessons.running.client_plan import client_plan
from raftviz.teaching.slides.class_plan import read_plan
from raftviz.teaching.slides.lesson_copies import with_lessons
from tests.compat import stored_meaning
from tests.compat.stored_editions import stored, unpacked

pytestmark = pytest.mark.slow

NAME, STEP = "split-votes", "two-at-the-same-instant"
PLAN = f"""\
---
title: A
---
- 1 min: [Lesson](lesson:{NAME})
- 1 min: [Step](lesson:{NAME}#{STEP})
- 1 min: [Stops](lesson:{NAME}#{STEP})
  ```{{stops}} installed
  {STEP} start: Mine.
  ```
"""


@pytest.fixture(autouse=True)
def course(shipped, tmp_path, monkeypatch):
    folder = shutil.copytree(shipped_folder(), tmp_path / "lessons")
    shutil.unpack_archive(
        ARCHIVE / "fourteenth-edition.zip",
        tmp_path / "released",
    )
    shutil.copy(tmp_path / "released" / "lessons" / "04-split-votes.md", folder / "course")
    monkeypatch.setenv(DATA_VARIABLE, str(tmp_path))


def update():
    """Change the lesson. Each call inserts another step."""
    path = find_lesson(NAME)
    text = path.read_text(encoding="utf-8")
    play = "```{play} Time passes.\nrun 20ms\n```\n\n"
    text = text.replace("# Four candidates", f"# Step {len(text)}\n\n{play}# Four candidates")
    text = text.replace("```{predict} In which term", f"{play}```{{predict}} In which term")
    text = re.sub("# Random election timeouts .*\n", "", text)
    text = text.replace("{#you-are-chance}", "{#you-are-chance #random-timers-race}")
    path.write_bytes(text.replace("In this cluster", "Here").encode())


def stops(text):
    return [stored_meaning.slide_stops(slide, None) for slide in read_plan(text.encode()).slides]


def homework(link=NAME):
    plan = read_plan(f"---\ntitle: A\n---\n- 5 points: [B](lesson:{link})\n".encode())
    return packed(plan, None, ()).text.encode()


def test_the_update_changes_each_slide_of_an_unsaved_plan():
    before = stops(PLAN)
    update()
    assert all(old != new for old, new in zip(before, stops(PLAN), strict=True))


def test_a_saved_plan_keeps_its_stops():
    update()  # No archive has this lesson.
    before, saved = stops(PLAN), with_lessons(read_plan(PLAN.encode()), ()).text
    update()
    assert stops(saved) == before


def test_a_link_keeps_a_step_that_was_merged():
    plan = f"---\ntitle: A\n---\n- 1 min: [Step](lesson:{NAME}#random-timers-race)\n"
    before = stops(plan)
    update()
    assert stops(plan) == before


def test_links_keep_a_lesson_that_was_removed():
    plan = PLAN.replace("installed", "current")
    before = stops(plan)
    find_lesson(NAME).unlink()
    assert stops(plan) == before


def test_a_saved_assignment_keeps_its_questions_and_clients():
    def meaning():
        (item,) = read_assignment(saved).items
        lesson = item.lesson_for("")
        return stored_meaning.questions(lesson), item.work_keys(""), client_plan(lesson)

    update()
    saved = homework()
    before = meaning()
    assert before[-1] == client_plan(read_file(find_lesson(NAME)))
    update()
    assert meaning() == before


def test_work_on_a_new_lesson_still_counts_after_the_lesson_is_removed():
    path = find_lesson(NAME).rename(shipped_folder() / "course" / "04-new.md")
    saved, key = homework("new"), f"new@{edition_of(path.read_bytes())}"
    path.unlink()
    assert read_assignment(saved).items[0].work_keys("")[0] == key


def test_a_teachers_copy_of_a_lesson_keeps_its_clients(tmp_path):
    update()
    copy = copy_lesson(find_lesson(NAME), tmp_path)
    update()
    assert not client_plan(read_file(copy)).reuses_clients


def test_a_stored_plan_keeps_its_stops(tmp_path_factory):
    work = unpacked(14, "plans", tmp_path_factory)
    update()
    slides = read_plan((work / "linked-stops.plan.md").read_bytes()).slides
    shown = {
        slide.title: stored_meaning.slide_stops(slide, work)
        for slide in slides
        if slide.lesson_name == NAME
    }
    assert shown
    assert shown.items() <= stored(14, "slides")["linked-stops"].items()


@pytest.mark.parametrize("is_saved_again", [False, True])
def test_handed_in_homework_keeps_its_points(tmp_path_factory, is_saved_again):
    work = unpacked(14, "homework", tmp_path_factory)
    data = (work / "steps.plan.md").read_bytes()
    plan = read_plan(data)
    assert NAME in {slide.lesson_name for slide in plan.slides}
    if is_saved_again:
        slides = tuple(without_copy(slide) for slide in plan.slides)
        data = packed(attrs.evolve(plan, slides=slides), None, ()).text.encode()
    update()
    file, expected = next(iter(stored(14, "points")["steps"].items()))
    handed_in = read_submission((work / "handed-in" / f"{file}.raftviz-homework").read_bytes())
    assert stored_meaning.points(read_assignment(data), handed_in) == expected


def without_copy(slide):
    return attrs.evolve(slide, directives=(), source="") if slide.lesson_name == NAME else slide
