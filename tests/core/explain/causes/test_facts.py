"""Tests that explanations do not reveal a hidden bug while a student searches for it."""

import re

import pytest

from raftviz.core.explain.events.outcomes import headline
from raftviz.core.reason_words.table import reason_sentence
from raftviz.raft.addresses import STANDARD_NAMING
from raftviz.raft.reasons import GRANT_VOTE, LEADER_COMMITS, Reason
from tests.core.sim.worlds import a_world, do, run


@pytest.mark.parametrize(
    ("variant", "reason"), [("no_log_check", GRANT_VOTE), ("commit_any_term", LEADER_COMMITS)]
)
def test_the_explanation_of_an_event_does_not_reveal_the_hidden_bug(
    variant: str, reason: Reason
) -> None:
    world = a_world(3, variants=(variant,))
    world.history.is_bug_hunt = True
    do(world, "timeout S1")
    run(world, 200)
    told = [
        record
        for record in world.branch.records()
        for why in record.because
        if why.reason is reason
    ]
    assert told
    for record in told:
        texts = (
            headline(record, STANDARD_NAMING).sentence,
            *(reason_sentence(because) for because in record.because),
        )
        assert not any(re.search("because|, so |even though", text) for text in texts)
