"""Tests of which exercises count as solved."""

from functools import partial

import pytest

from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.write_raft.fingerprint import fingerprint
from raftviz.teaching.write_raft.solved import solved_exercises, update_solved

TEXT = """
NOBODY = 0
def is_free(vote): return vote == NOBODY
def may_vote(vote, candidate): return is_free(vote) or vote == candidate
def quorum(voters, configuration): return True
"""


def update(store: ProgressStore, text: str, **survived: bool) -> frozenset[str]:
    update_solved(store, partial(fingerprint, text), survived)
    return solved_exercises(store)


@pytest.fixture
def store() -> ProgressStore:
    store = ProgressStore(student="Ann")
    update(store, TEXT, may_vote=True)
    return store


@pytest.mark.parametrize(
    ("old", "new", "is_solved"),
    [
        ("return True", "return False", True),
        ("== candidate", "==  candidate  # Same.", True),
        ("NOBODY = 0", "import math\nNOBODY = 0", True),
        ("== candidate", "!= candidate", False),
        ("NOBODY = 0", "NOBODY = 1", False),
        ("NOBODY = 0", "NOBODY = 0\nNOBODY += 1", False),
    ],
)
def test_only_code_that_a_rule_uses_can_unsolve_it(
    store: ProgressStore, old: str, new: str, *, is_solved: bool
) -> None:
    assert ("may_vote" in update(store, TEXT.replace(old, new))) == is_solved


def test_undoing_a_bad_change_solves_the_exercise_again(store: ProgressStore) -> None:
    update(store, TEXT.replace("0", "1"), may_vote=False)
    assert update(store, TEXT) == {"may_vote"}


def test_code_that_fails_later_is_no_longer_solved(store: ProgressStore) -> None:
    assert not update(store, TEXT, may_vote=False)


def test_each_student_has_their_own(store: ProgressStore) -> None:
    store.student = "Bob"
    assert not solved_exercises(store)


def test_a_note_is_not_handed_in_as_code(store: ProgressStore) -> None:
    assert store.evidence.code("may_vote") == ""
