"""Work on a test is stored under the first wordings of its questions and answers, which the code writes."""

import json
from collections.abc import Iterator
from contextlib import suppress
from itertools import count, islice
from pathlib import Path
from types import ModuleType

import attrs
import pytest

from raftviz.core.sim.keyed_random import KeyedRandom
from raftviz.teaching.lessons.exercises import puzzles
from raftviz.teaching.lessons.final_test import generator, question
from raftviz.teaching.lessons.final_test.question import (
    RoundQuestion,
    ScenarioBuilder,
    UnsuitableScenarioError,
    lesson_text,
)
from raftviz.teaching.lessons.parsing.editions import edition_of, evenly_spaced
from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.puzzles.kinds import LEVELS, PUZZLES
from raftviz.teaching.puzzles.puzzle import draw_puzzle
from raftviz.tools.search.random.random_user import RandomSource

FIRST_WORDINGS = Path(__file__).with_name("first_wordings.json")
KINDS = (*generator._FUNCTIONS, *PUZZLES)
DRAFTS = {"restarted_server": 12, "entries_of_previous_terms": 2}
"""How many drafts show all texts of a kind, if that isn't 4."""


def drafts(kind: str) -> Iterator:
    for number in count(1):
        if kind in PUZZLES:
            yield RoundQuestion("who-may-lead", draw_puzzle(kind, number, LEVELS[1]))
            continue
        build = ScenarioBuilder(RandomSource(KeyedRandom(number), 0))
        with suppress(UnsuitableScenarioError):
            yield attrs.evolve(generator._FUNCTIONS[kind](build), before=build.statements)


def asked_in(text: str):
    return [step.predictions[0] for step in read_lesson(text, "final-test").steps]


def first_wordings(kind: str) -> list[str]:
    text = lesson_text("Test", [*islice(drafts(kind), DRAFTS.get(kind, 4))])
    return [
        " | ".join([asked.first_question, *(option.first_text for option in asked.options)])
        for asked in asked_in(text)
    ]


def check_first_wordings(kind: str) -> None:
    pinned = json.loads(FIRST_WORDINGS.read_bytes())
    assert kind in pinned, (
        f"add this to {FIRST_WORDINGS.name}: {json.dumps({kind: first_wordings(kind)})}"
    )
    for row, first_row in zip(first_wordings(kind), pinned[kind], strict=True):
        for text, first in zip(row.split(" | "), first_row.split(" | "), strict=True):
            assert text == first, (
                f"students' work is stored under “{first}”; if you reworded this, "
                f'end its string with the first wording: "{text}\\nwas: {first}"'
            )


@pytest.fixture
def reword(monkeypatch):
    """Return a function that runs a copy of the code in which one text is replaced."""

    def replace(module: ModuleType, old: str, new: str) -> None:
        source, copy = Path(module.__file__).read_text(encoding="utf-8"), ModuleType("copy")
        assert old in source
        exec(source.replace(old, new), vars(copy))
        if module is puzzles:
            monkeypatch.setattr(question, "puzzle_step", copy.puzzle_step)
        else:
            monkeypatch.setattr(generator, "_FUNCTIONS", copy._FUNCTIONS)

    return replace


@pytest.mark.slow
@pytest.mark.parametrize("kind", KINDS)
def test_each_text_keeps_its_first_wording(kind):
    check_first_wordings(kind)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("module", "kind", "old", "new"),
    [
        (generator, "repeated_request", '"Never', r'"New words\nwas: Never'),
        (generator, "partition", 'question=f"', r'question=f"New words\nwas: '),
        (generator, "repeated_request", "C3 retries its request.", "New words."),
        (generator, "partition", 'f"Yes, ', r'f"New words {part}\nwas: Yes, '),
        (generator, "remaining_crashes", '"One', r'"New words\nwas: One'),
        (puzzles, "possible-logs", "{yes} ", r"{yes} New words\nwas: "),
        (puzzles, "who-can-win", 'text = f"{_CLICK}', r'text = f"New words\nwas: {_CLICK}'),
    ],
)
def test_a_reworded_text_keeps_the_edition_and_what_a_pages_key_hashes(
    reword, module, kind, old, new
):
    def written():
        text = lesson_text("Test", [next(drafts(kind))])
        (asked,) = asked_in(text)
        frame = edition_of(evenly_spaced(text.encode()), with_questions=False)
        firsts = [option.first_text + option.hashed_suffix for option in asked.options]
        identity = edition_of(text.encode()), frame, asked.first_question, firsts, asked.order()
        return identity, " ".join([asked.question, *(option.text for option in asked.options)])

    before, _ = written()
    reword(module, old, new)
    after, shown = written()
    assert "New words" in shown
    assert after == before


@pytest.mark.slow
def test_a_forgotten_first_wording_is_named(reword):
    reword(generator, '"Never', '"Not at all')
    with pytest.raises(AssertionError, match=r"Not at all\\nwas: Never"):
        check_first_wordings("repeated_request")
