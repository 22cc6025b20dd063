"""What a diagram without sentences omits must read neither as absent nor as an instant."""

import pytest

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.ui.stage.diagram.layout.folding import columns_of
from tests.ui.stage.diagram.drafts import draft_after, words_of


@pytest.mark.parametrize(
    ("script", "settings", "words"),
    [
        ("crash S1\nrun 400ms", "3", "no heartbeat sent for T"),
        ("cut S2 -> S1\nrun 900ms", "3", "heartbeats for T, with messages lost on S2 → S1"),
        ("crash S3\nrequest a=1 to S1\nrun 900ms", "3", "only heartbeats and retries for T"),
        ("crash S1\nrun 400ms", "3", "times out: no heartbeat for T"),
        ("crash S1\ncrash S2\nrun 900ms", "3", "times out: no majority for T"),
        ("partition S1\nrun 900ms", "3 check_quorum=on", "T after the last failure or recovery"),
    ],
)
def test_a_wait_says_what_was_missing(script, settings, words):
    assert words in words_of(draft_after(script, settings))


@pytest.mark.parametrize(
    ("script", "fates"),
    [
        ("drop AppendEntries S1 -> S3\nrun 20ms", ["arrived", "lost"]),
        ("run 20ms\npartition S1\nrun 100ms", ["lost", "lost"]),
    ],
)
def test_a_heartbeat_that_a_fault_stops_is_drawn_with_its_whole_round(script, fates):
    requests = [it for it in draft_after(script).arrows if not it.is_response]
    assert [it.fate for it in requests if it.origin == requests[-1].origin] == fates


def test_a_follower_has_a_tick_for_the_last_commit_of_each_term():
    marks = draft_after("crash S1\ntimeout S2\nrun 200ms").marks
    assert sum(it.lane == 3 and it.kind is Kind.KNOWN_COMMIT for it in marks) == 2


def test_a_comb_keeps_the_response_of_a_count_that_stays_short():
    draft = draft_after("crash S1\ncrash S4\ncrash S5\ntimeout S2\nrun 50ms", "5")
    columns = columns_of(draft.diagram(), (), is_tight=True)
    assert (3, 2) in [it.incoming.lanes for column in columns for it in column if it.incoming]
