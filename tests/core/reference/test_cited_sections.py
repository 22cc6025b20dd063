"""Tests that the sections and figures exist which raftviz cites from the Raft paper and the dissertation."""

import re
from collections.abc import Iterator
from pathlib import Path

import pytest

CLONE = Path(__file__).resolve().parents[3]
FILES = [
    path
    for folder, kind in (
        ("raftviz", "*.py"),
        ("lessons", "*.md"),
        ("assets", "*.md"),
        ("docs", "*.md"),
        (".", "*.md"),
    )
    for path in sorted((CLONE / folder).glob(kind if folder == "." else f"**/{kind}"))
]

PAPER = {"": 12, "5": 6, "5.4": 3, "9": 3}
"""The number of sections in the extended version of the paper, and of subsections in each section."""

DISSERTATION = {
    "": 12,
    "2": 3,
    "3": 11,
    "3.6": 3,
    "4": 5,
    "4.2": 4,
    "5": 5,
    "5.1": 3,
    "5.3": 3,
    "5.4": 2,
    "6": 5,
    "6.4": 1,
    "7": 6,
    "7.2": 6,
    "7.3": 5,
    "7.4": 2,
    "8": 4,
    "9": 7,
    "10": 4,
    "10.1": 1,
    "10.2": 2,
    "11": 9,
    "11.1": 2,
    "11.2": 2,
    "11.4": 3,
    "11.7": 3,
    "12": 2,
    "12.1": 3,
}
"""The number of chapters in the dissertation, and of sections in each chapter and section."""

FIGURES = 16
"""The number of figures in the paper."""

_NUMBER = r"\d+(?:\.\d+)*"
_SECTIONS = rf"§{_NUMBER}(?:(?:, | and )§{_NUMBER})*"
_IN_DISSERTATION = re.compile(
    rf"dissertation \(?{_SECTIONS}|{_SECTIONS} of (?:the|Ongaro's) dissertation", re.IGNORECASE
)


def exists(number: str, table: dict[str, int]) -> bool:
    parent, _, last = number.rpartition(".")
    return 1 <= int(last) <= table.get(parent, 0)


def wrong_citations(text: str) -> Iterator[str]:
    """Yield each citation of a section or figure that does not exist."""
    text = re.sub(r'"\n\s*"|\s+', lambda gap: "" if '"' in gap[0] else " ", text)
    for cited in _IN_DISSERTATION.findall(text):
        if not all(exists(number, DISSERTATION) for number in re.findall(_NUMBER, cited)):
            yield cited
    rest = _IN_DISSERTATION.sub("", text)
    yield from (
        f"§{section}"
        for section in re.findall(rf"§({_NUMBER})", rest)
        if not exists(section, PAPER)
    )
    for number in re.findall(rf"\b[Ss]ection ({_NUMBER})", rest):
        if not exists(number, PAPER) and not exists(number, DISSERTATION):
            yield f"section {number}"
    for number in re.findall(r"\bFigures? (\d+)\b(?!\.\d)", rest):
        if not 1 <= int(number) <= FIGURES:
            yield f"Figure {number}"


@pytest.mark.long
def test_each_cited_section_and_figure_exists() -> None:
    wrong = {
        str(path.relative_to(CLONE)): found
        for path in FILES
        if (found := [*wrong_citations(path.read_text(encoding="utf-8"))])
    }
    assert wrong == {}


@pytest.mark.parametrize(
    ("text", "wrong"),
    [
        ("§5.4.3, dissertation §4.2.3, §10.2.2", []),
        ("§4.2.3 of the dissertation; Figure 16", []),
        ("(§4.2.3)", ["§4.2.3"]),
        ('"dissertation "\n    "§6.6"', ["dissertation §6.6"]),
        ("section 5.7 and Figure 17", ["section 5.7", "Figure 17"]),
    ],
)
def test_a_citation_of_a_missing_section_is_found(text: str, wrong: list[str]) -> None:
    assert [*wrong_citations(text)] == wrong
