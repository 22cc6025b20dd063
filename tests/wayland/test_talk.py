"""Talks on a real Wayland compositor, with real keys and screenshots of the outputs."""

import pytest

from tests.teaching.lessons.sample_lessons import CRASH, HEAD, PREDICTION
from tests.wayland.desktop import LAPTOP, PROJECTOR
from tests.wayland.teacher import open_raftviz

LONG_WORD = "Wide" * 20

PLAN = f"""---
title: My class
---

- 5 min: Welcome.
- 5 min: [Predict](lesson:mine#who-will-lead). Only the teacher reads this note.
- 5 min: [{LONG_WORD}](lesson:mine#who-will-lead).
"""

USUAL = {PROJECTOR: "slide", LAPTOP: "notes"}
SWAPPED = {PROJECTOR: "notes", LAPTOP: "slide"}

TOGGLE_MAXIMIZED = "super+shift+m"
"""A shortcut of Weston."""


@pytest.fixture
def teacher(tmp_path):
    """A teacher who has opened a class. The laptop is so small that the window opens maximized."""
    (tmp_path / "mine.md").write_text(HEAD + CRASH + PREDICTION, encoding="utf-8")
    (tmp_path / "class.plan.md").write_text(PLAN, encoding="utf-8")
    with open_raftviz("class.plan.md", tmp_path) as teacher:
        teacher.expect(slide="Welcome.", is_maximized=True)
        yield teacher


def present_second_slide(teacher):
    teacher.desktop.press("F11")
    teacher.expect(USUAL, slide="Welcome.", has_notes=True)
    teacher.desktop.press("Next")
    teacher.expect(USUAL, slide="Predict")


@pytest.mark.parametrize("is_maximized", [True, False], ids=["maximized", "normal"])
def test_a_talk_uses_both_outputs_and_restores_the_window(teacher, is_maximized):
    press = teacher.desktop.press
    if not is_maximized:
        press(TOGGLE_MAXIMIZED)
    size = teacher.expect(is_maximized=is_maximized)["size"]
    present_second_slide(teacher)
    press("shift+F11")
    teacher.expect(SWAPPED, slide="Predict")
    press("period")
    teacher.expect(SWAPPED | {LAPTOP: "black"})
    press("period")
    teacher.expect(SWAPPED)
    press("shift+F11")
    teacher.expect(USUAL)
    press("F11")
    teacher.expect(is_presenting=False, is_full_screen=False, is_maximized=is_maximized, size=size)
    press("F11")
    teacher.expect(USUAL, has_notes=True)


@pytest.mark.parametrize("is_swapped", [False, True], ids=["slide", "notes"])
def test_without_the_projector_the_talk_goes_on_at_the_same_slide(teacher, is_swapped):
    present_second_slide(teacher)
    if is_swapped:
        teacher.desktop.press("shift+F11")
        teacher.expect(SWAPPED)
    teacher.desktop.unplug(PROJECTOR)
    teacher.expect({LAPTOP: "slide"}, slide="Predict", has_notes=False)
    teacher.desktop.press("Prior")
    teacher.expect({LAPTOP: "slide"}, slide="Welcome.")
    teacher.desktop.press("F11")
    teacher.expect(is_presenting=False, is_full_screen=False, is_maximized=True)
    teacher.desktop.press("F11")
    teacher.expect({LAPTOP: "slide"}, is_presenting=True)


def test_a_long_word_makes_no_window_larger_than_its_output(teacher):
    present_second_slide(teacher)
    teacher.desktop.press("F12")
    teacher.expect(USUAL, slide=LONG_WORD)


def test_a_run_with_bookmarks_uses_both_outputs(tmp_path):
    with open_raftviz("split-vote", tmp_path) as teacher:
        teacher.expect(is_maximized=True)
        teacher.desktop.press("F11")
        teacher.expect(USUAL, has_notes=True)


def test_a_run_without_bookmarks_fills_the_laptop_and_keeps_its_menus(tmp_path):
    (tmp_path / "plain.raft").write_text("raft 1\ncluster 5\nuntil any_leader\n", encoding="utf-8")
    with open_raftviz("plain.raft", tmp_path) as teacher:
        press = teacher.desktop.press
        size = teacher.expect(is_maximized=True)["size"]
        press("F11")
        teacher.expect(is_full_screen=True, size=[*teacher.desktop.screenshot(LAPTOP).size])
        press("F11")
        teacher.expect(is_full_screen=False, is_maximized=True, size=size)
        # Weston can refuse a menu that a busy program opens after the release of the key.
        teacher.desktop.hold("alt+f")
        teacher.expect(has_menu=True)
