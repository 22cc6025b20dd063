"""An author's words keep the details that they quote, and no others."""

import attrs
import pytest

from raftviz.core.sim.details import LEVELS
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.teaching.lessons.model.need_words import needs_of_sentence
from raftviz.ui.stage.model.state import stage_state
from tests.core.sim.worlds import played
from tests.ui.stage.logs.tables import now

SCRIPT = "cluster 3\ncrash S3\ntimeout S1\nrun 100ms\nrequest x=1 to S1\nrun 200ms"
FORGOTTEN = [("members",), ("applied", 1), ("repeat", 7), ("repeat", 8)]
ADDED = [("commit_index",), ("sessions",), ("value", 1, "x")]


def kept_with(secrecy):
    kept = stage_state(attrs.evolve(now(played(SCRIPT).world), secrecy=secrecy)).kept
    return [*filter(kept.has, FORGOTTEN + ADDED)]


@pytest.mark.parametrize(
    ("words", "details"),
    [
        ("S1", [("members",)]),
        ("What is lastApplied?", [("applied", 1)]),
        ("#7", [("repeat", 7)]),
        ("x = 1", [("value", 1, "x")]),
        ("misapplied", []),
    ],
)
def test_words_keep_only_the_details_that_they_refer_to(words, details):
    assert kept_with(Secrecy(needs=needs_of_sentence(f"[this](text:{words})"))) == details


def test_free_play_keeps_nothing():
    assert not kept_with(Secrecy())


def test_the_highest_level_keeps_what_was_forgotten_and_adds_nothing():
    assert kept_with(Secrecy(details=LEVELS[-1])) == FORGOTTEN
