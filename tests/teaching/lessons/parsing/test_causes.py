"""The line ``cause:`` of a question."""

import pytest
from attrs import evolve

from raftviz.teaching.lessons.parsing.editions import edition_of
from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.lessons.parsing.step_contents import replayed_contents

QUESTIONS = [
    "{decide}\nmessage: RequestVote S1 -> S2",
    "{point} Who?\nservers: all\nwhere: it == S2",
]
CAUSE = "cause: You skipped entry #2.\n"


def text_with(directive, line=""):
    return f"---\ntitle: A test\nseed: 7\n---\n# A step\nText.\n\n```{directive}\n{line}```\n"


@pytest.mark.parametrize("question", QUESTIONS)
def test_a_question_has_its_authors_cause(question):
    (step,) = read_lesson(text_with(question, CAUSE), "test").steps
    assert step.predictions[0].cause == "You skipped entry #2."


@pytest.mark.parametrize("question", QUESTIONS)
def test_a_cause_keeps_the_edition_and_the_stored_work(question):
    texts = (text_with(question, line) for line in ("", CAUSE))
    plain, with_cause = (evolve(read_lesson(text, "test"), data=text.encode()) for text in texts)
    assert edition_of(plain.data) == edition_of(with_cause.data)
    assert [*replayed_contents(plain, plain.steps[0])] == [
        *replayed_contents(with_cause, with_cause.steps[0])
    ]


def test_such_a_line_in_another_directive_is_part_of_the_edition():
    plain, with_cause = (text_with("{bugfix}", line).encode() for line in ("", CAUSE))
    assert edition_of(plain) != edition_of(with_cause)
