"""Read the numbers and the servers that a lesson's text names, and compare them with an answer."""

import re

from raftviz.teaching.lessons.markup.pointer_marks import without_pointers
from raftviz.teaching.lessons.model.pointing import PointQuestion
from raftviz.teaching.lessons.model.questions import Question

_WORDS = (
    "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve",
)  # fmt: skip
_NUMBER = rf"(?:\d+|{'|'.join(_WORDS)})"
# This pattern finds whole numbers and number words, but not those in S1, x=1, +5 or 1.5.
_ANY = re.compile(rf"(?<![\w=+.,-]){_NUMBER}(?![\w=-]|[.,]\d)", re.IGNORECASE)
_ANSWER = re.compile(rf"{_NUMBER}(?=$|[^\w ])", re.IGNORECASE)
SHARE = re.compile(rf"\b{_NUMBER} of ({_NUMBER})\b", re.IGNORECASE)
TERM = re.compile(rf"\bterms? ({_NUMBER})\b", re.IGNORECASE)
INDEX = re.compile(rf"\b(?:index|entry) ({_NUMBER})\b", re.IGNORECASE)
COMMAND = re.compile(r"\b\w+=\w+")
SERVER = re.compile(r"\bS(\d+)\b")


def numbers_in(pattern: re.Pattern[str], text: str) -> set[int]:
    """Return the numbers that one of this module's patterns finds in a text."""
    found = (match[match.re.groups] for match in pattern.finditer(without_pointers(text)))
    return {_WORDS.index(word.lower()) if word.isalpha() else int(word) for word in found}


def names_answer(question: Question, value: float) -> bool:
    """Return whether the explanation contains the number from the correct answer.

    If the answer or the explanation contains no numbers, return True.
    """
    if question.kind in ("several", "decide"):
        return True
    answer = {int(value)}
    if question.kind == "choose":
        text = question.options[int(value)].text
        answer = numbers_in(_ANY, text) if _ANSWER.match(text) else set()
    said = numbers_in(_ANY, question.because)
    # The word “one” is often not a number, as in “the one that leads”.
    return question.kind == "point" or not answer or not said - {1} or bool(answer & said)


def fits_explanation(question: Question, value: float | None, expected: float | None) -> bool:
    """Return whether the explanation fits the answer ``value``. It was written for ``expected``.

    An explanation fits another server or number only if it does not name the expected one.
    """
    if value is None or value == expected:
        return value is not None
    if isinstance(question, PointQuestion) and not question.asks_for_all:
        names = [option.text for option in question.options]
        if all(map(SERVER.fullmatch, names)):
            return not numbers_in(SERVER, " ".join(names)) & numbers_in(SERVER, question.because)
    if question.kind in ("choose", "several", "decide") or expected is None:
        return not (question.because or any(option.because for option in question.options))
    pattern = SERVER if question.kind == "point" else _ANY
    return expected not in numbers_in(pattern, question.because) and names_answer(question, value)
