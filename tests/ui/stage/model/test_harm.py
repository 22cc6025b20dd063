"""What the stage shows of promises and of their harm, and what stays in its place."""

import attrs
import pytest

from raftviz.core.explain.captions.caption import resting_caption
from raftviz.core.explain.event_words.bug_text import title_of
from raftviz.core.explain.events.outcomes import moment_headline
from raftviz.core.explain.harms.conflicts import harm_at
from raftviz.core.explain.harms.violation_notes import NOTES
from raftviz.core.properties.assumptions import BROKEN_ASSUMPTION
from raftviz.core.properties.properties import (
    COMMITTED_ENTRIES_KEPT,
    CURRENT_READS,
    PROPERTIES,
    STATE_MACHINE_SAFETY,
)
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.moves import moves_until
from raftviz.core.session.session import Session
from raftviz.core.sim.secrecy.rules import OPEN_QUESTION
from raftviz.core.sim.staging import (
    Staging,
)
from raftviz.ui.stage.model.state import stage_state
from tests.core.sim.whiteboards import COMMITTED, FIGURE_8_D, board, sentence
from tests.core.sim.worlds import played
from tests.ui.worlds import now, picture

WRITTEN = "timeout S1; at 100ms request x=1 to S1 from C1"
PARTITIONED = f"{WRITTEN}; at 300ms partition S1 | S2 S3"
STALE = (
    f"{PARTITIONED}; timeout S3; at 500ms request x=2 to S3 from C2; at 700ms request get x to S1"
)


def run(statements, options=""):
    lines = f"raft 1; cluster 3 seed=1 {options}; {statements}; at 1s expect answered >= 0; end"
    session = Session.of_scenario(parse_scenario(lines.replace("; ", "\n")))
    session.go_to_end()
    return session


def lost_write():
    return board(f"{FIGURE_8_D} S3", "5\nvariant commit_any_term")


def two_leaders():
    return board("elect S1 with S2; elect S3 with S4", "4\nvariant half_of_votes_wins")


def harm_of(session):
    return harm_at(session.moment, session.violations)


def test_a_client_keeps_its_receipt():
    (client,) = stage_state(run(WRITTEN).moment).clients
    assert (client.receipts, client.is_broken) == (("ok: x=1",), False)


def test_a_lost_write_pairs_its_receipt_with_the_entry_in_its_place():
    harm = harm_of(lost_write())
    assert [receipt.text for receipt in harm.receipts] == ["ok: x=A"]
    assert harm.tiles == {(1, 1), (5, 1)}


def test_a_legal_deletion_is_no_harm():
    assert not harm_of(board(FIGURE_8_D))


def test_two_leaders_of_one_term_are_a_pair():
    notes = (1, "first leader in term 1"), (3, "second leader in term 1")
    assert harm_of(two_leaders()).notes == notes


def test_a_stale_read_is_paired_with_the_confirmed_write():
    harm = harm_of(run(f"{STALE} from C1", "reads=local"))
    assert [receipt.text for receipt in harm.receipts] == ["ok: x=2", "read x: 1"]


def test_a_stale_read_marks_only_the_old_value():
    session = run(f"{STALE} from C1", "reads=local")
    hosts = session.moment.state.hosts
    values = [hosts[server].server.replica.values["x"] for server in harm_of(session).values]
    assert values == ["1"]


def test_a_command_that_is_executed_twice_has_both_entries_marked():
    session = run(f"variant no_sessions; {WRITTEN}; duplicate ClientRequest C1 -> S1")
    assert sorted(index for _, index in harm_of(session).tiles) == [2, 3]


def test_each_property_has_a_note():
    assert {*NOTES} == {*PROPERTIES}


def test_an_open_question_hides_harm_and_receipts():
    session = lost_write()
    state = stage_state(attrs.evolve(session.moment, secrecy=OPEN_QUESTION), session.violations)
    assert not state.harm
    assert not any(client.receipts for client in state.clients)


SOLD = 'elect S1 with S2; request "book Ann" to S1; copy S1 -> S2'


def stale_count():
    moves = f'{SOLD}; elect S2 with S3; request "book Bob" to S2 from C2; copy S2 -> S3'
    return board(f"{moves}; request get to S1 from C1", "3 machine=seats reads=local")


def lost_ticket():
    return board(f"{SOLD}; elect S3; elect S3 with S2", "3 machine=seats\nvariant no_log_check")


def two_seats():
    moves = f'{SOLD}; request "book Bob" to S1 from C2; copy S1 -> S2 but lose result'
    return board(f"{moves}; wake C2 to S1; copy S1 -> S2", "3 machine=seats\nvariant no_sessions")


def unsaved_copy():
    return board(SOLD, "3 machine=seats\nvariant log_not_persisted")


@pytest.mark.parametrize(
    ("play", "told"),
    [
        (stale_count, "Ann read 1 seat sold, but Bob already had seat 2."),
        (lost_ticket, "S3 is leading without Ann's booking, even though Ann already had seat 1."),
        (two_seats, "S1 executed Bob's booking twice, so Bob has one seat too many."),
        (two_leaders, "S1 and S3 both became the leader in term 1."),
        (unsaved_copy, "S2 acknowledged Ann's booking but doesn't have it on disk."),
    ],
)
def test_a_harm_is_told_in_the_words_of_the_application(play, told):
    assert sentence(play()) == told


def test_a_harm_after_a_wiped_disk_names_the_broken_assumption():
    assert BROKEN_ASSUMPTION in sentence(
        board(
            f"{SOLD}; crash S2; wipe S2; restart S2; elect S3; elect S3 with S2", "3 machine=seats"
        )
    )


@pytest.mark.parametrize(("play", "seat"), [(two_seats, "seat 3"), (stale_count, "seat 2")])
def test_the_seats_of_other_passengers_are_not_red(play, seat):
    assert harm_of(play()).key == seat


def test_a_stale_read_does_not_mark_the_missed_write():
    harm = harm_of(stale_count())
    assert (harm.tiles, [it.is_broken for it in harm.receipts]) == (frozenset(), [False, True])


def test_a_stale_response_is_paired_with_the_write_before_it_arrives():
    session = run(f"variant read_unconfirmed; {STALE} from C1", "reads=index")
    sent = [violation for violation in session.violations if violation.property is CURRENT_READS]
    assert [receipt.text for receipt in harm_at(session.moment, sent).receipts] == ["ok: x=2"]


def test_a_false_confirmation_marks_the_follower_and_not_its_leader():
    assert harm_of(unsaved_copy()).servers == {2}


def test_the_server_that_has_kept_an_entry_has_no_red_note():
    assert [server for server, _ in harm_of(lost_ticket()).notes] == [3]


def test_a_harm_has_no_dark_outline():
    assert not resting_caption(stale_count()).subject.is_outlined


def test_the_sentence_keeps_a_hidden_bug_secret():
    session = two_leaders()
    session.history.hidden_variants = frozenset({"half_of_votes_wins"})
    assert title_of("half_of_votes_wins") not in sentence(session)


def test_a_client_keeps_its_place_during_a_partition():
    assert (
        picture(run(PARTITIONED).moment).plan.clients == picture(run(WRITTEN).moment).plan.clients
    )


def test_a_partition_from_before_a_decision_has_a_tear_if_no_server_must_move():
    moment = run(PARTITIONED).moment
    shown = picture(attrs.evolve(moment, staging=Staging(decided_count=moment.count)))
    assert shown.plan.servers == picture(run(WRITTEN).moment).plan.servers
    assert (len(shown.sides), shown.links) == (2, ())


def test_a_partition_from_before_a_decision_has_barriers_if_a_tear_would_move_servers():
    moment = now(played("cluster 4\npartition S1 S3").world)
    shown = picture(attrs.evolve(moment, staging=Staging(decided_count=moment.count)))
    assert [(link.source, link.target) for link in shown.links] == [(1, 2), (1, 4), (2, 3), (3, 4)]


def test_a_partition_after_a_decision_has_sides():
    moment = attrs.evolve(run(PARTITIONED).moment, staging=Staging(decided_count=1))
    assert len(picture(moment).sides) == 2


def test_two_receipts_for_one_seat_are_a_pair():
    sales = 'at 380ms request "book Bob" to S3; at 450ms request "book Ian" to S1'
    split = 'timeout S1; at 100ms request "book Ann"; at 300ms partition S1 | S2 S3; timeout S3'
    session = run(
        f"variant count_next_index; {split}; {sales}", "machine=seats no_op=off pipeline=8"
    )
    applied = [
        violation for violation in session.violations if violation.property is STATE_MACHINE_SAFETY
    ]
    receipts = harm_at(session.moment, applied).receipts
    assert [receipt.text for receipt in receipts] == ["Bob: seat 2", "Ian: seat 2"]


def test_a_note_does_not_name_a_list_of_members_like_servers():
    switched = "elect S3 with S1 S2; request x=1 to S3; copy S3 -> S1 S2; members S1 S2 S3 S4 S5"
    moves = f"{switched}; copy S3 -> S1 S2; copy S3 -> S4 S5; elect S1 with S2"
    session = board(moves, "5 members=3\nvariant direct_switch")
    assert (1, "is leading without the list “S1–S5”") in harm_of(session).notes


def test_the_sentence_about_a_lost_response_has_its_result():
    lines = (
        "raft 1; cluster 3 seed=1 machine=counter; timeout S1; at 100ms request +7 to S1; "
        "until in_flight(ClientResponse) == 1 within 1s; drop ClientResponse S1 -> *; end"
    )
    session = Session.of_scenario(parse_scenario(lines.replace("; ", "\n")))
    session.go_to_end()
    assert sentence(session) == "The response “7” from S1 to C1 was dropped."


def test_the_sentence_of_a_move_with_two_violations_tells_the_red_one():
    moves = f"{COMMITTED}; elect S5; elect S5 with S3 S4; request x=B to S5; copy S5 -> S2 S3 S4"
    session = board(f"{moves}; copy S5 -> S2 S3", "5\nvariant no_log_check")
    for move in moves_until(session.moment):
        if told := moment_headline(move.end, session.violations).violation:
            assert harm_at(move.end, [told]) == harm_at(move.end, session.violations)


def test_a_move_tells_a_deletion_and_not_the_disk_write_after_it():
    moves = f"{COMMITTED}; elect S5; elect S5 with S3 S4; request x=B to S5; copy S5 -> S3"
    session = board(moves, "5\nvariant no_log_check")
    assert resting_caption(session).headline.violation.property is COMMITTED_ENTRIES_KEPT


def test_a_note_stops_calling_an_entry_unsaved_when_it_is_on_disk():
    session = board(f"{SOLD}; elect S2", "3 machine=seats\nvariant log_not_persisted")
    assert harm_of(session).notes == ((2, "acknowledged #1 before saving"),)
