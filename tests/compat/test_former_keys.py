"""Stored lessons that name a key which no longer works."""

import pytest

from raftviz.teaching.lessons.parsing.parser import read_lesson


@pytest.mark.parametrize(
    ("stored", "shown"),
    [
        ("Click it, then *Release* (`G`).", "Click it, then *Release*."),
        ("Fill S2's disk (press `Y`) and wait.", "Fill S2's disk and wait."),
        ("Select S2 and press `Z`.", "Select S2 and choose *Take a snapshot*."),
        ("Press `U` twice.", "Choose *Duplicate* twice."),
        ("Click *Drop* (`D`).", "Click *Drop* (`D`)."),
        ("Write a value (`Y`).", "Write a value (`Y`)."),
        ("Press `B` for a black screen.", "Press `B` for a black screen."),
    ],
)
def test_a_lesson_names_only_keys_that_work(stored: str, shown: str) -> None:
    text = f"---\ntitle: Keys\n---\n# Try it\n\n{stored}\n"
    assert read_lesson(text, "keys").steps[0].blocks[0].text.strip() == shown
