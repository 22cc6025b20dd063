"""The search that chooses the lines of a large log never misses a line."""

import random

import pytest

from raftviz.extras.report.patterns.required_texts import required_texts
from raftviz.extras.report.reading.text_search import TextSearch


def test_each_text_is_found_at_each_place() -> None:
    numbers = random.Random(1)
    for length in range(1, 14):
        text = bytes(numbers.choices(b"abc", k=length))
        search = TextSearch([text, b"another text"], b"sample")
        for start in range(9):
            for end in range(5):
                places = search.places(b"x" * start + text + b"x" * end)
                assert any(start <= place < start + length for place in places)


def test_a_part_of_a_text_is_not_found() -> None:
    assert TextSearch([b"became leader"], b"").places(b"became leaded, secame leader") == []


@pytest.mark.parametrize(
    ("expression", "texts"),
    [
        (r"(?P<server>S\d) becomes (?P<role>\w+)", {" becomes "}),
        (r"\[a\] (?:wins now|loses all)", {"[a] wins now", "[a] loses all"}),
        (r"Node (?:name|ID): x", {"Node name", "Node ID"}),
        (r"Node (?:name|\d+|IDs?)", {"Node "}),
        (r"ab(?: optional text)?", {"ab"}),
        (r"colours? x", {"colour"}),
        (r"(?!long other text)ab[cdefgh]{2}", {"ab"}),
        (r"long text|", {"long text", ""}),
        (r"(?x) two\ words \s x", {"two words"}),
        (r"(?i)any case", {""}),
        (r"(?:roughly this){e<=1}", {""}),
    ],
)
def test_the_texts_that_an_expression_needs(expression: str, texts: set[str]) -> None:
    assert required_texts(expression) == texts
