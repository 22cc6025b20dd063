"""Read and write the links with which an assignment names a personal test, or rounds of *Practice*."""

from typing import NamedTuple

from raftviz.compat import old_tests
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.model.final_test_numbers import (
    CORE_TOPICS,
    MOST_QUESTIONS,
    QUESTIONS,
    TOPIC_NAMES,
    Selection,
)

TEST, ROUNDS = "test:questions", "test:rounds"
"""The links to a test and to rounds, whose questions differ from student to student."""


class QuizLink(NamedTuple):
    """What a link stands for: the teacher's choice, and the numbers of the tests that fit it."""

    chosen: Selection
    numbers: range


def is_test_link(link: str) -> bool:
    """Return whether a link is meant for a personal test or for rounds."""
    return link.startswith("test:")


def link_of(chosen: Selection) -> str:
    """Return a link such as ``test:rounds?topics=commit&questions=5``."""
    kind = ROUNDS if chosen.is_practice else TEST
    return f"{kind}?topics={','.join(chosen.topics)}&questions={chosen.questions}"


def read_link(link: str, line: int = 0) -> QuizLink:
    """Read a link in this line of an assignment. Raises ScriptError."""
    kind, _, query = link.partition("?")
    pairs = [part.partition("=")[::2] for part in query.split("&") if part]
    settings = dict(pairs)
    edition = old_tests.edition_of_link(link, settings)
    keys = {"topics", "questions", "edition"} if edition else {"topics", "questions"}
    if not (edition or kind in (TEST, ROUNDS)) or len(settings.keys() & keys) < len(pairs):
        example = link_of(Selection(("elections", "commit"), 5))
        raise ScriptError(f"write a test link as “{TEST}” or “{example}”", line, 1)
    names = settings.get("topics", ",".join(CORE_TOPICS)).split(",")
    if unknown := [name for name in names if name not in TOPIC_NAMES]:
        known = ", ".join(TOPIC_NAMES)
        raise ScriptError(f"unknown topic “{unknown[0]}”. Choose from {known}", line, 1)
    if edition and (later := [name for name in names if name not in CORE_TOPICS]):
        current = ROUNDS if kind == old_tests.ROUNDS else TEST
        raise ScriptError(
            f"to use the topic “{later[0]}”, start the link with “{current}”", line, 1
        )
    count = settings.get("questions", str(QUESTIONS))
    if count not in map(str, range(1, MOST_QUESTIONS + 1)):
        raise ScriptError(f"“questions” must be a number from 1 to {MOST_QUESTIONS}", line, 1)
    topics = tuple(name for name in TOPIC_NAMES if name in names)
    chosen = Selection(topics, int(count), kind in (ROUNDS, old_tests.ROUNDS))
    old = old_tests.OldSelection(topics, chosen.questions, chosen.is_practice, edition)
    return QuizLink(chosen, old.numbers_of(link) if edition else chosen.numbers)
