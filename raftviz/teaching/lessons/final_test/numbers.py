"""The numbers of tests, and the names and ids under which students' progress is stored.

A number above ``MAX_NUMBER`` contains the topics and the length that a teacher has chosen, and an edition. So it
determines the questions of every test. Homework depends on this, so the meaning of a number must never change.

The list of lessons imports this module. To open the list quickly, do not import the generator of the
tests here.
"""

import re

from raftviz.system.immutable import value
from raftviz.teaching.lessons.parsing.outline import LessonIds

PERSONAL_TEST = "Personal test"

MAX_NUMBER = 29_999
"""The highest number of a final test. The number determines the questions of the test."""

NEW_TESTS = range(20_000, MAX_NUMBER + 1)
"""The numbers of the final tests from edition 3 on."""

WITH_ROUNDS = range(10_000, NEW_TESTS.start)
"""The numbers of the final tests of edition 1 in which the student makes some decisions as a server."""

WITHOUT_ROUNDS = range(1, WITH_ROUNDS.start)
"""The numbers of the tests of earlier releases. Stored answers and homework depend on their questions."""

QUESTIONS = 10
"""The number of questions in a final test."""

MOST_QUESTIONS = 20

TOPIC_NAMES = ("elections", "terms", "replication", "commit", "persistence")
"""The names of ``rounds.topics.SUBJECTS``. Their order is part of the numbers."""

MINUTES = 20
"""The time in minutes that students need for a final test."""

EDITIONS = (1, 2, 3, 4, 5)
"""In edition 2, the questions on elections that need lessons about the log belong to the topic “replication”.

Edition 3 has the rounds on the whiteboard, and puzzles. Later editions replace some rounds, but none of the final test.
"""

_DRAWS, _SETS_OF_TOPICS = 20_000, 32
_NUMBERS_OF_EDITION = 64 * _SETS_OF_TOPICS * _DRAWS


@value
class Selection:
    """The topics and the length of a test. With ``is_practice``, all questions are rounds or puzzles.

    The default stands for the final test.
    """

    topics: tuple[str, ...] = TOPIC_NAMES
    questions: int = QUESTIONS
    is_practice: bool = False
    edition: int = 1

    @property
    def title(self) -> str:
        """What students and teachers call this kind of homework."""
        return "Rounds" if self.is_practice else "Test"

    @property
    def question_noun(self) -> str:
        """What students and teachers call one of the questions."""
        return "round" if self.is_practice else "question"

    @property
    def is_final_test(self) -> bool:
        """Whether the selection stands for the final test of an edition."""
        return self.numbers.start <= MAX_NUMBER

    @property
    def has_frozen_rounds(self) -> bool:
        """Whether the rounds come from ``rounds.frozen``."""
        return self.edition < 3

    @property
    def numbers(self) -> range:
        """The numbers of the tests with this selection."""
        if self == Selection():
            return WITH_ROUNDS
        if self == Selection(edition=self.edition) and not self.has_frozen_rounds:
            return NEW_TESTS
        topics = sum(1 << TOPIC_NAMES.index(name) for name in self.topics)
        first = ((2 * self.questions + self.is_practice) * _SETS_OF_TOPICS + topics) * _DRAWS
        first += (self.edition - 1) * _NUMBERS_OF_EDITION
        return range(first, first + _DRAWS)


def new_selection(
    topics: tuple[str, ...] = TOPIC_NAMES, questions: int = QUESTIONS, *, is_practice: bool = False
) -> Selection:
    """Return the selection for new homework."""
    chosen = Selection(topics, questions, is_practice, EDITIONS[-1])
    return selection_of(NEW_TESTS.start) if chosen.is_final_test else chosen


def selection_of(number: int) -> Selection:
    """Return the selection that the number of a test contains."""
    if number <= MAX_NUMBER:
        return Selection(edition=3 if number in NEW_TESTS else 1)
    earlier_editions, in_edition = divmod(number, _NUMBERS_OF_EDITION)
    rest, topics = divmod(in_edition // _DRAWS, _SETS_OF_TOPICS)
    names = tuple(name for at, name in enumerate(TOPIC_NAMES) if topics >> at & 1)
    return Selection(names, rest // 2, bool(rest % 2), earlier_editions + 1)


def _is_test_number(number: int) -> bool:
    """Return whether a test has this number."""
    chosen = selection_of(number)
    is_possible = bool(chosen.topics) and 0 < chosen.questions <= MOST_QUESTIONS
    is_possible = is_possible and chosen.edition in EDITIONS
    return number in WITHOUT_ROUNDS or (is_possible and number in chosen.numbers)


def name_of_test(number: int) -> str:
    """Return the name of the test with this number, such as ``final-test-12``."""
    return f"final-test-{number}"


def title_of_test(number: int) -> str:
    """Return the title of the test with this number."""
    if number <= MAX_NUMBER:
        return f"Final test {number}"
    chosen = selection_of(number)
    return chosen.title if chosen.is_practice else PERSONAL_TEST


def number_of_test(name: str) -> int:
    """Return the number of the test with this name. If this is not the name of a final test, return 0."""
    match = re.fullmatch(r"final-test-([1-9]\d{0,8})", name)
    return int(match[1]) if match and _is_test_number(int(match[1])) else 0


def question_id(place: int) -> str:
    """Return the id of a question in the final test. The step that contains the question has the same id.

    ``place`` is the position of the question in the test, from 1.
    """
    return f"question-{place}"


def ids_of_test(number: int) -> LessonIds:
    """Return the ids under which raftviz stores a student's progress in this test."""
    ids = tuple(map(question_id, range(1, selection_of(number).questions + 1)))
    return LessonIds(
        name_of_test(number), steps=ids, questions={id_: (at, 0) for at, id_ in enumerate(ids)}
    )
