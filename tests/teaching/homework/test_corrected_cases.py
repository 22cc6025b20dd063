"""A case as homework for browsers can be corrected."""

import pytest

from raftviz.teaching.homework.assignment import Assignment
from raftviz.teaching.homework.corrections import correction_of
from raftviz.teaching.homework.item_versions import read_version
from raftviz.teaching.homework.work_matching import version_of
from tests.teaching.homework.graded_class import assignment
from tests.teaching.lessons.sample_cases import LATE_RESPONSE, RULES, case_head, case_step

MORE_RULES = f"{RULES}, commit, win"


def homework_with(step: str) -> Assignment:
    file = "".join(f"  | {line}\n" for line in (case_head() + step).splitlines())
    head = "---\ntitle: Week 3\nid: 5f0c2a91d3b7\nform: page\n---\n\n"
    return assignment(f"{head}- 3 points: [Own](lesson:own)\n\n  ```{{file}} own.md\n{file}  ```\n")


def test_a_version_can_store_all_accusations_of_the_largest_case():
    moves = (*LATE_RESPONSE, *["copy S2 -> S3"] * 6)
    version = version_of(homework_with(case_step(moves, MORE_RULES)))
    assert read_version(version.text) == version


@pytest.mark.parametrize(
    ("corrected", "words"),
    [
        (case_step().replace("confirmed", "had confirmed"), "every answer keeps its points."),
        (case_step(rules=MORE_RULES), "has different steps or actions"),
    ],
    ids=["explanation", "rules"],
)
def test_a_correction_of_a_case_needs_one_sentence(corrected, words):
    correction = correction_of(homework_with(case_step()).data, homework_with(corrected).data)
    (sentence,) = (sentence for sentence in correction.sentences if sentence.startswith("“Own”"))
    assert words in sentence
