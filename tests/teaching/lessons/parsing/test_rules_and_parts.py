"""``{rules}``, ``{part}`` and ``skill`` only change what a lesson shows."""

from pathlib import Path

import attrs
import pytest

from raftviz.core.reference.rulebook import RULES
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.authoring.lesson_length import words_of
from raftviz.teaching.lessons.authoring.lesson_warnings import find_warnings
from raftviz.teaching.lessons.model.paper_text import rules_on_paper
from raftviz.teaching.lessons.parsing.editions import edition_of
from raftviz.teaching.lessons.parsing.outline import lesson_summary
from raftviz.teaching.lessons.parsing.parser import decode_lesson, read_lesson
from raftviz.teaching.lessons.parsing.step_contents import replayed_contents
from raftviz.teaching.lessons.sharing.shared_run import shared_step

TEMPLATE = """---
title: Two parts
{skill}---
# One
Before.
{rules}
After.
```{{until}} Crash S1.
crashed(S1)
```
```{{solution}}
crash S1
```
# Two
{part}
Text.
"""
PLAIN = TEMPLATE.format(skill="", rules="", part="")
FULL = TEMPLATE.format(
    skill="skill: say who\n  wins\n",
    rules="```{rules}\nwin, vote-once\nno-op\n```",
    part="```{part} The rest\n```",
)


def test_the_lesson_has_its_skill_lines_and_parts():
    lesson = read_lesson(FULL, "test")
    assert lesson.skill == "say who wins"
    assert lesson.steps[0].rule_ids == ("win", "vote-once", "no-op")
    assert (lesson.parts, lesson.steps[1].part_title) == ([range(1), range(1, 2)], "The rest")


def test_the_home_page_finds_the_same_parts():
    assert lesson_summary(Path("test.md"), FULL).part_starts == (1,)


def test_the_edition_stays():
    assert edition_of(FULL.encode()) == edition_of(PLAIN.encode())


def test_stored_moves_keep_their_blocks():
    def contents(text):
        lesson = decode_lesson(text.encode(), "test")
        lesson = attrs.evolve(lesson, data=text.encode())
        return [([*map(type, it.blocks)], [*replayed_contents(lesson, it)]) for it in lesson.steps]

    assert contents(FULL) == contents(PLAIN)


def test_the_lines_are_not_counted_as_words():
    assert words_of(read_lesson(FULL, "test").steps[0]) == 2


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("vote-once", "vote-onse", "Did you mean “vote-once”"),
        ("win, vote-once\nno-op\n", "", "needs the IDs of rules"),
        (" The rest", "", "add the part's title"),
        ("The rest\n", "The rest\nText.\n", "leave “{part}” empty"),
        ("Before.", "```{part} Early\n```\nBefore.", "the first part needs no"),
        ("Text.", "```{part} Again\n```\nText.", "already has “{part}”"),
    ],
)
def test_a_mistake_is_named(old, new, message):
    with pytest.raises(ScriptError, match=message):
        read_lesson(FULL.replace(old, new), "test")


def test_on_paper_the_lines_have_their_boxes_and_numbers():
    (prose,) = rules_on_paper(read_lesson(FULL, "test").steps[0])
    places = ("RequestVote RPC", "Step 2: Vote only once", "Candidates", "Beyond Figure 2", "no-op")
    assert sorted(places, key=prose.text.index) == [*places]


def test_a_shared_page_ends_with_the_lines():
    assert RULES["win"].detail in shared_step(read_lesson(FULL, "test"), 0).texts[-1]


@pytest.mark.parametrize(
    ("first_of_second", "warnings"),
    [(7, []), (13, ["part 1 has 13 steps; try to keep it to 12"])],
)
def test_each_part_has_its_own_limit(first_of_second, warnings):
    steps = [f"# Step {number}\nText.\n" for number in range(14)]
    steps[first_of_second] += "```{part} More\n```\n"
    lesson = read_lesson("---\ntitle: Long\n---\n" + "".join(steps), "test")
    assert [warning.sentence for warning in find_warnings(lesson)] == warnings
