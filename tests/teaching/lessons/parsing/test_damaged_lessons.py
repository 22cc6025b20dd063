"""Tests that a damaged lesson is either rejected with an error message or can still be played.

The seeds are fixed, so all runs of the tests use the same lessons.
"""

import random
import re

import pytest

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.library.catalog import lessons_in, shipped_folder
from raftviz.teaching.lessons.parsing.parser import decode_lesson
from raftviz.teaching.lessons.running.runner import LessonRun

TEXTS = [path.read_bytes() for path in lessons_in(shipped_folder())]
WORDS = sorted({word for text in TEXTS for word in re.findall(rb'[\w().,"=<>:{}`#-]+', text)})


def damaged_lesson(seed: int) -> bytes:
    """Return a shipped lesson with random changes to its bytes, words and lines."""
    dice = random.Random(seed)
    lines = dice.choice(TEXTS).split(b"\n")
    for _ in range(dice.randint(1, 5)):
        line_number, other = dice.randrange(len(lines)), dice.randrange(len(lines))
        match dice.randrange(4):
            case 0:
                lines[line_number], lines[other] = lines[other], lines[line_number]
            case 1:
                words = lines[line_number].split(b" ")
                words[dice.randrange(len(words))] = dice.choice(WORDS)
                lines[line_number] = b" ".join(words)
            case 2 if len(lines) > 1:
                del lines[line_number]
            case _:
                at = dice.randrange(len(lines[line_number]) + 1)
                lines[line_number] = (
                    lines[line_number][:at]
                    + bytes([dice.randrange(256)])
                    + lines[line_number][at + 1 :]
                )
    return b"\n".join(lines)


def play(text: bytes) -> None:
    """Open a lesson, show the solution of its first step, and go to the second step."""
    run = LessonRun(decode_lesson(text, "damaged"))
    run.show_solution()
    run.session.go_to_end()
    run.observe()
    if len(run.lesson.steps) > 1:
        run.go(1)


@pytest.mark.long
@pytest.mark.parametrize("first", range(0, 120, 30))
def test_a_damaged_lesson_is_rejected_or_played(first: int) -> None:
    messages = []
    for seed in range(first, first + 30):
        try:
            play(damaged_lesson(seed))
        except ScriptError as error:
            messages.append(error.message)
    assert messages
    assert all(message and "\n" not in message for message in messages)
