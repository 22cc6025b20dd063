"""Tests of ``assets/verdicts.json``. If one fails, run ``python -m tests.tools.search.verdict.stored_verdicts``."""

import pytest

from raftviz.core.reference.catalogue import CHANGES, place_of
from raftviz.raft.variants import VARIANTS
from raftviz.raft.variants.proofs.arguments import written_argument
from raftviz.tools.search.verdict.model import Liveness, Safety
from raftviz.tools.search.verdict.stored import stored_verdict
from raftviz.tools.search.verdict.story import StoryScript, harm_story, open_story
from tests.tools.search.verdict.stored_verdicts import calculated_again, needs_long_search
from tests.tools.search.verdict.test_story import harm_at_end

STORED = {change: stored_verdict((change,)) for change in CHANGES}
WITH_STORY = [change for change, verdict in STORED.items() if verdict and verdict.story]
UNSAFE = [change for change in WITH_STORY if STORED[change].safety is Safety.UNSAFE]


def test_each_alternative_has_its_verdict_at_once() -> None:
    assert [change for change, verdict in STORED.items() if verdict is None] == []


@pytest.mark.slow
@pytest.mark.parametrize("change", [change for change in CHANGES if not needs_long_search(change)])
def test_a_stored_verdict_is_the_same_if_it_is_calculated_again(change: str) -> None:
    assert calculated_again(change, searches=False) == STORED[change]


@pytest.mark.slow
def test_each_story_of_an_unsafe_alternative_opens_with_harm_at_its_end() -> None:
    assert [change for change in UNSAFE if not harm_at_end(open_story(STORED[change].story))] == []


def test_each_story_has_at_most_14_moves() -> None:
    assert [change for change in WITH_STORY if len(STORED[change].story.moves) > 14] == []


def test_each_story_marks_one_move_in_which_raft_decides_otherwise() -> None:
    marks = {
        change: [move for move in STORED[change].story.moves if move.in_raft]
        for change in WITH_STORY
    }
    assert [change for change, marked in marks.items() if len(marked) != 1] == []


def test_each_bug_that_breaks_safety_is_unsafe() -> None:
    breaking = {name for name, bug in VARIANTS.items() if bug.safety or bug.unsafe_if}
    assert breaking == set(UNSAFE) & set(VARIANTS)


def test_each_bug_that_violates_liveness_is_stuck_with_a_story() -> None:
    stuck = {change for change in WITH_STORY if STORED[change].progress is Liveness.STUCK}
    assert {name for name, bug in VARIANTS.items() if bug.violates == "liveness"} <= stuck


def test_each_bug_that_slows_the_cluster_down_is_slower_or_stuck() -> None:
    slowing = {STORED[name].progress for name, bug in VARIANTS.items() if bug.slowdown}
    assert slowing == {Liveness.SLOWER, Liveness.STUCK}


@pytest.mark.slow
def test_an_alternative_with_an_argument_does_no_harm_in_the_stories_of_its_clause() -> None:
    for change in filter(lambda change: written_argument((change,)), CHANGES):
        rivals = (other for other in UNSAFE if place_of(other)[0] is place_of(change)[0])
        for rival in rivals:
            assert not harm_story((change,), StoryScript.of(STORED[rival].story)), (change, rival)
