"""The event that explains a selected entry, message or vote."""

from raftviz.core.explain.causes.causality_index import causality_indexes
from raftviz.core.explain.causes.selected_event import event_of
from raftviz.core.session.selection import PickedEntry, PickedMessage, PickedVote
from raftviz.core.sim.history import Moment
from raftviz.core.sim.units import ms
from raftviz.raft.cluster import Options
from raftviz.raft.log import Log
from raftviz.raft.server import Persistent
from tests.core.explain.event_ids import event_id
from tests.core.sim.worlds import a_world, do, led_by, run, wait


def explained(world, picked, count=None):
    """Return the id of the event that explains a selection after ``count`` events, or None."""
    count = len(world.branch) if count is None else count
    moment = Moment(world.history, world.branch, count, world.branch.time_at(count))
    number = event_of(causality_indexes(world.history).of(world.branch), moment, picked)
    return None if number is None else event_id(world.branch[number])


def asking():
    """Return a run in which the vote requests of S1 are in flight, and the request to S2."""
    world = a_world(3)
    do(world, "timeout S1")
    wait(world, "messages == 2")
    return world, next(PickedMessage(f.id) for f in world.flights.values() if f.target == 2)


def test_an_entry_leads_to_the_event_that_put_it_into_its_log():
    world = led_by(1, 3)
    do(world, "request x=1 to S1")
    wait(world, "answered == 1 and logs_agree")
    assert explained(world, PickedEntry(1, 2, 1)) == "S1 command_appended"
    assert explained(world, PickedEntry(2, 2, 1)) == "S2 entries_appended"


def test_a_replaced_entry_leads_to_its_deletion_only_after_it():
    world = led_by(1, 3, options=Options(no_op=False))
    do(world, "partition S1 | S2 S3", "request x=1 to S1")
    wait(world, 'copies("x=1") == 1')
    stored = len(world.branch)
    do(world, "timeout S2")
    wait(world, "leader == S2")
    do(world, "request y=2 to S2")
    wait(world, 'committed("y=2")')
    do(world, "heal")
    wait(world, "logs_agree", within_ms=20_000)
    assert explained(world, PickedEntry(1, 1, 1), stored) == "S1 command_appended"
    assert "conflicting_entries_replaced" in explained(world, PickedEntry(1, 1, 1))
    assert explained(world, PickedEntry(1, 9, 1)) is None


def test_an_entry_that_a_crash_deleted_leads_to_the_crash():
    world = led_by(1, 3, disk_us=(ms(40), ms(40)))
    do(world, "request x=1 to S1")
    wait(world, "S1.last_log_index == 2")
    do(world, "crash S1")
    assert explained(world, PickedEntry(1, 2, 1)) == "crash S1"


def test_an_entry_of_the_start_has_no_event():
    world = a_world(3, start={1: Persistent(1, 0, Log.of_terms(1))})
    assert explained(world, PickedEntry(1, 1, 1)) is None


def test_a_message_in_flight_leads_to_the_decision_and_not_to_the_disk_write():
    assert explained(*asking()) == "timeout S1"


def test_a_message_that_has_arrived_leads_to_its_arrival():
    world, request = asking()
    run(world, 60)
    assert explained(world, request) == "S2 higher_term vote_granted"


def test_a_message_that_is_not_sent_yet_does_not_lead_to_its_arrival():
    world, request = asking()
    run(world, 60)
    assert "vote_granted" not in explained(world, request, count=0)


def test_a_message_that_does_not_exist_has_no_event():
    world, _ = asking()
    assert explained(world, PickedMessage(-1)) is None
    assert explained(world, PickedMessage(1 << 60)) is None


def test_a_vote_leads_to_the_election_until_the_voter_has_decided():
    world, _ = asking()
    assert explained(world, PickedVote(1, 2, 1)) == "timeout S1"
    run(world, 60)
    assert explained(world, PickedVote(1, 2, 1)) == "S2 higher_term vote_granted"
    assert explained(world, PickedVote(1, 1, 1)) == "timeout S1"


def test_a_refused_vote_leads_to_the_refusal():
    world = a_world(3)
    do(world, "timeout S1", "timeout S2")
    run(world, 80)
    assert explained(world, PickedVote(1, 2, 1)) == "S2 already_voted"


def test_a_vote_whose_request_was_lost_leads_to_the_loss():
    world = a_world(3)
    do(world, "crash S2", "timeout S1")
    run(world, 60)
    assert "receiver_crashed" in explained(world, PickedVote(1, 2, 1))


def test_a_vote_that_was_not_requested_has_no_event():
    world, _ = asking()
    assert explained(world, PickedVote(1, 2, 7)) is None
