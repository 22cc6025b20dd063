"""Causes in rare situations: a full disk, a duplicated response, a snapshot, and a server that is added later."""

import pytest

from raftviz.core.explain.causes import entry_facts
from raftviz.core.explain.causes.blames import blame_for_disk
from raftviz.core.explain.causes.fates import Fate, exchanges_between
from raftviz.core.explain.causes.selected_event import event_of
from raftviz.core.session.selection import PickedField
from tests.core.explain.pages.scripted_pasts import last_action, past_of

LED = "cluster 3 seed=1 disk=0ms; timeout S1; run 100ms"
RESPONSE = "AppendEntriesResponse S2 -> S1"


def test_a_write_that_waits_is_blamed_on_the_action_that_filled_this_disk():
    past = past_of(f"{LED}; fill-disk S2; fill-disk S3; request x=1 to S1 wait; run 60ms")
    (blamed,) = blame_for_disk(past, 2)
    assert (past.record(blamed).event.act.word, past.record(blamed).part) == ("fill-disk", 2)


@pytest.mark.parametrize("fault", ["drop", "hold"])
def test_a_duplicated_response_counts_if_one_copy_arrives(fault):
    past = past_of(
        f"{LED}; request x=1 to S1; until S2.last_log_index == 2; duplicate {RESPONSE}; "
        f"{fault} {RESPONSE}; run 30ms"
    )
    (copy,) = (it for it in exchanges_between(past, 1, 2) if it.sent == past.appended_at(1, 2))
    assert copy.fate is Fate.COUNTED


def test_a_committed_entry_of_a_later_term_rules_out_an_entry_with_a_higher_index():
    past = past_of(
        f"{LED}; partition S1; request x=1 to S1 wait from C1; request x=2 to S1 wait from C2; "
        "run 30ms; timeout S2; run 100ms"
    )
    rival = entry_facts.committed_rival(past.moment, entry_facts.find_entry(past, 3, 1))
    assert (rival.index, rival.term) == (2, 2)


def test_a_committed_entry_of_an_earlier_term_does_not_rule_out_the_next_entry():
    past = past_of(f"{LED}; timeout S2; until leader == S2")
    assert entry_facts.committed_rival(past.moment, entry_facts.find_entry(past, 2, 2)) is None


def test_a_snapshot_leads_to_its_compaction_and_not_to_a_later_event():
    past = past_of(f"{LED}; compact S1; request x=1 to S1; run 100ms")
    event = event_of(past.index, past.moment, PickedField(1, "snapshot"))
    assert event == last_action(past, "compact")


def test_no_event_explains_the_timer_of_a_server_that_is_added_later():
    past = past_of(f"{LED}; new-server; run 10ms")
    earlier = past.before(last_action(past, "new-server"))
    assert event_of(past.index, earlier.moment, PickedField(4, "timer")) is None


def test_a_snapshot_from_the_leader_deletes_the_entries_that_conflict_with_it():
    past = past_of(
        f"{LED}; partition S1; request x=1 to S1 wait from C1; request x=2 to S1 wait from C2; run 30ms; "
        "timeout S2; run 100ms; compact S2; heal; run 300ms"
    )
    assert past.host(1).server.log.snapshot_index == 2
    ((_, deleted),) = entry_facts.deletions(past, 1)
    assert [(entry.index, entry.term) for entry in deleted] == [(2, 1), (3, 1)]
