"""What outdated leaders do in correct Raft violates no property."""

import pytest

from raftviz.core.explain.findings.receipts import receipts_at
from raftviz.core.explain.moves.story_text import move_text
from raftviz.core.properties import monotonicity
from raftviz.core.properties.properties import COMMITTED_ENTRIES_KEPT
from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.sim.world import World
from raftviz.raft.log import Log
from raftviz.raft.server import Persistent, Server
from raftviz.teaching.lessons.running.lost_goals import why_impossible
from raftviz.tools.search.exhaustive.invariants import GhostState, update_past
from raftviz.tools.search.exhaustive.server_state import InputOutcome, SearchedServer
from tests.core.properties.forged_records import watched
from tests.core.properties.history_campaign import false_alarms
from tests.core.recordings.recording_builder import (
    lines_of,
    read_bytes,
    recording_file,
    write_recording,
)
from tests.core.sim.whiteboards import board, logs, play, sentence

UNCOUNTED_COPY = (
    "elect S1 with S2 S3; copy S1 -> S2; elect S5 with S3 S4; elect S5 with S3 S4; "
    "copy S1 -> S3; elect S1 with S3 S4; copy S1 -> S3 S4"
)
"""S1 has committed entry 1 in term 3, without the copy of S2. S5 still leads term 2, and lacks the entry."""

OVERWRITE = "copy S5 -> S2"


def after_the_commit(moves):
    session = Session.of_scenario(parse_scenario("raft 1\ncluster 5"))
    return play(session, f"whiteboard on; {UNCOUNTED_COPY}; {moves}")


def test_an_outdated_leader_may_overwrite_an_uncounted_copy():
    session = after_the_commit(OVERWRITE)
    assert logs(session) == "13 2 13 13 2"
    assert not session.violations


def test_the_caption_says_why_the_overwrite_is_harmless():
    assert "committed without this copy" in sentence(after_the_commit(OVERWRITE))


def after_a_ticket():
    """Ann has her ticket, and S2 has an uncounted copy of her booking, which S5 can overwrite."""
    return board(
        "elect S1 with S2 S3; request book Ann to S1; copy S1 -> S2; elect S5; elect S5 with S3 S4; "
        "request book Bob to S5; copy S1 -> S3; elect S1 with S3 S4; request book Dan to S1; "
        "copy S1 -> S3 S4",
        "5 machine=seats",
    )


def test_a_story_does_not_hold_the_overwrite_against_the_ticket():
    session = after_a_ticket()
    before, after = session.moment, play(session, OVERWRITE).moment
    assert "Ann" in [ticket.passenger for ticket in receipts_at(after) if not ticket.is_broken]
    assert "S2 deletes Ann's booking." in str(move_text(before, after, is_decisive=False))


def test_a_lesson_knows_that_a_late_request_can_delete_an_uncounted_copy():
    session = play(after_a_ticket(), f"{OVERWRITE} but hold request; crash S5")
    goal = parse_condition('not has(S2, "book Ann")', 5)
    assert why_impossible([goal], World.aside(session.moment), ()) == ""


def test_a_slow_disk_may_save_the_overwrite_when_its_server_knows_the_commit():
    session = after_the_commit(f"{OVERWRITE} but hold write; copy S1 -> S2; whiteboard off")
    session.advance_to(session.time_us + 100_000)
    assert not session.violations


def test_one_write_may_save_the_overwrite_and_the_term_of_the_commit():
    it, old, new = watched(), Log.of_terms(1), Log.of_terms(2)
    it.forge(2, Persistent(1, log=old), current_term=1, log=old)
    it.forge(1, current_term=3, log=Log.of_terms(1, 3), commit_index=2)
    it.forge(2, current_term=2, log=new)
    it.forge(2, Persistent(3, log=new), current_term=3)
    assert COMMITTED_ENTRIES_KEPT.name not in it.violated


def test_an_uncounted_copy_may_be_overwritten_while_holders_are_removed():
    session = after_the_commit(f"members S1 S2 S5; copy S1 -> S3 S4; {OVERWRITE}")
    assert logs(session) == "133 2 133 133 2"
    assert not session.violations


def test_an_outdated_leader_may_hand_over_to_a_server_whose_log_was_overwritten():
    session = board(
        "elect S1 with S2 S3; request x=A to S1; copy S1 -> S2; elect S5; elect S5 with S3 S4; "
        "request x=B to S5; copy S5 -> S2; transfer S2 from S1"
    )
    assert not session.violations


TERMS = [(2, False), (3, True), (4, True)]


@pytest.mark.parametrize(("term", "is_violated"), TERMS)
def test_a_server_must_keep_an_entry_from_the_term_of_its_commit_on(term, is_violated):
    it = watched()
    it.forge(2, current_term=1, log=Log.of_terms(1))
    it.forge(1, current_term=3, log=Log.of_terms(1, 3), commit_index=2)
    it.forge(2, current_term=term, log=Log.of_terms(2))
    assert (COMMITTED_ENTRIES_KEPT.name in it.violated) is is_violated


@pytest.mark.parametrize(("term", "is_violated"), TERMS)
def test_the_exhaustive_search_draws_the_same_line(term, is_violated):
    def searched(current_term, log):
        return SearchedServer(Server(2, current_term, log=log), Persistent(current_term, log=log))

    log = Log.of_terms(1)
    outcome = InputOutcome(searched(1, log), searched(term, Log.of_terms(2)), ())
    _, violated = update_past(GhostState((), ((3, log[1]),)), outcome)
    assert (COMMITTED_ENTRIES_KEPT.name in violated) is is_violated


def test_a_server_must_keep_what_it_knows_to_be_committed_in_any_term():
    it = watched()
    it.forge(1, current_term=3, log=Log.of_terms(1), commit_index=1)
    it.forge(2, current_term=1, log=Log.of_terms(1), commit_index=1)
    it.forge(2, log=Log(), commit_index=0)
    assert COMMITTED_ENTRIES_KEPT.name in it.violated


def test_a_recording_of_the_overwrite_violates_nothing():
    assert not read_bytes(write_recording(after_the_commit(OVERWRITE).history)).violations


def test_a_commit_in_an_unknown_term_accuses_no_outdated_server():
    header, *lines = lines_of(write_recording(after_the_commit(OVERWRITE).history))
    for line in lines:
        if line.get("server") == "S1" and "state" in line:
            line["state"]["current_term"] = None
    assert not read_bytes(recording_file(*lines, header=header)).violations


def test_a_few_random_histories_raise_no_alarm():
    assert not any(map(false_alarms, range(10, 20)))


@pytest.mark.slow
def test_many_random_histories_raise_no_alarm():
    assert [seed for seed in range(20, 320) if false_alarms(seed)] == []


def test_the_few_histories_refute_that_each_server_keeps_each_committed_entry(monkeypatch):
    monkeypatch.setattr(monotonicity, "must_keep", lambda *_: True)
    assert any(COMMITTED_ENTRIES_KEPT.name in false_alarms(seed) for seed in range(10, 20))
