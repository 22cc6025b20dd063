"""Each action has its name, and a booking is drawn to its end."""

import pytest

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.events import ActionPerformed
from raftviz.ui.stage.diagram.events.marks import MarkMaker
from raftviz.ui.stage.diagram.events.silences import TimedDraft
from raftviz.ui.stage.diagram.layout.fitting import lay_out
from raftviz.ui.stage.diagram.layout.sizes import DiagramSizes
from tests.ui.fixed_typeface import FixedTypeface
from tests.ui.stage.diagram.sheets import after_script, labels_of, scope_of
from tests.ui.stage.every_action import CLUSTERS, run_of_all_actions

_HEARTBEAT = "until in_flight(Heartbeat) >= 2"
_NEW_LEADER = "crash S1; timeout S2; run 150ms"


def _draft(script, options="", **fields):
    start = f"raft 1; cluster 3 seed=1 machine=seats disk=0ms {options}; timeout S1; run 110ms"
    return TimedDraft(scope_of(after_script(f"{start}; {script}".replace("; ", "\n")), **fields))


def _sheet(draft):
    return lay_out([draft], 3000, 600, DiagramSizes(FixedTypeface(), 13))


def _notes(draft, lane):
    return [note.text for mark in draft.marks if mark.lane == lane for note in mark.notes]


def test_each_kind_of_action_has_a_name_or_draws_its_own_messages():
    unnamed, named = set(), set()
    for seed in range(len(CLUSTERS)):
        scope = scope_of(run_of_all_actions(seed))
        maker, branch = MarkMaker(scope), scope.end.branch
        for number in branch.act_numbers(0, scope.end.count):
            event = branch[number].event
            if isinstance(event, ActionPerformed) and not event.note:
                mark = maker.mark(number + isinstance(event.act, acts.Drop))
                is_on_board = scope.end.history.network_at(branch, number).is_whiteboard
                if mark and mark.words:
                    named.add(type(event.act))
                elif number and not is_on_board:
                    unnamed.add(type(event.act))
    moves = {acts.Elect, acts.ReachVoters, acts.Copy}
    assert unnamed <= {acts.Request}
    assert {*acts.ACTIONS} - named <= {acts.Request, *moves}


@pytest.mark.parametrize(
    ("script", "name"),
    [
        ("timeout S2", "forced timeout"),
        ("latency 10ms..20ms", "set the one-way latency to 10–20 ms"),
        ("request book Bob to S3 from C1 wait; wake C1 to S2", "Bob retries with S2"),
        ("fill-disk S3", "fill S3's disk"),
        (f"{_HEARTBEAT}; drop Heartbeat S1 -> S2", "dropped"),
        (f"{_HEARTBEAT}; hold Heartbeat S1 -> S2", "hold message S1 → S2"),
        ("request book Ann to S1; drop ClientRequest * -> *", "dropped"),
    ],
)
def test_the_name_of_an_action_is_drawn(script, name):
    assert name in [label.text for label in labels_of(_sheet(_draft(f"{script}; run 20ms")))]


def test_a_long_name_has_a_short_form():
    (note,) = _draft("loss 10% on S1 <-> S2").marks[-1].notes
    assert note.shortened.text == "loss 10% on S1 <-> S2"


def test_a_heartbeat_that_a_forced_timeout_sends_is_drawn():
    draft = _draft("timeout S1; run 30ms")
    assert _notes(draft, 1).count("forced timeout") == 2
    assert draft.arrows[-1].broadcast == max(
        draft.scope.end.branch.act_numbers(0, draft.scope.end.count)
    )


def test_a_duplicated_heartbeat_has_both_arrows():
    draft = _draft(f"{_HEARTBEAT}; duplicate Heartbeat S1 -> S2; run 40ms")
    assert "duplicate" in [arrow.note for arrow in draft.arrows]


def test_the_diagram_of_a_lesson_does_not_name_how_its_run_was_arranged():
    assert _notes(_draft("latency 10ms..20ms", is_staged=True), 0) == []


def test_a_redirect_names_the_leader_at_which_the_request_then_arrives():
    draft = _draft("request book Ann to S3; run 100ms")
    assert "redirects to S1" in _notes(draft, 3)
    assert "book Ann" in _notes(draft, 1)


def test_a_redirected_request_is_drawn_where_it_is_lost():
    draft = _draft("crash S1; request book Ann to S3 wait; run 60ms")
    assert _notes(draft, 1)[-1] == "“book Ann” never arrives"


def test_a_lost_redirect_is_drawn():
    script = "request book Ann to S3 wait; until in_flight(NotLeader) >= 1; drop NotLeader * -> *"
    assert "redirect lost" in _notes(_draft(script), 3)


def test_the_retries_that_a_crashed_server_misses_have_one_cross():
    draft = _draft("crash S1; crash S2; crash S3; request book Ann to S1; run 3000ms")
    assert _notes(draft, 1).count("“book Ann” never arrives") == 1


def test_a_request_that_has_not_arrived_yet_is_drawn():
    assert _notes(_draft("request book Ann to S1; run 1ms"), 1)[-1] == "book Ann, on its way"


def test_a_heartbeat_that_repeats_a_commit_follows_the_one_that_told_it():
    script = f"{_HEARTBEAT}; drop Heartbeat S1 -> S2; run 20ms; request book Ann to S1; run 150ms"
    assert "marks no-op committed" in _notes(_draft(script), 3)


def test_a_tick_for_the_no_op_of_an_earlier_term_has_its_index_and_its_color():
    draft = _draft(f"{_NEW_LEADER}; restart S1; run 200ms")
    (mark,) = (it for it in draft.marks if it.words == "marks no-op (#1) committed")
    assert [sign.term for sign in mark.signs if sign.kind is Kind.KNOWN_COMMIT] == [1]


def test_a_new_leader_does_not_commit_a_booking_that_has_its_ticket():
    draft = _draft(f"request book Ann to S1; until S1.commit_index >= 2; {_NEW_LEADER}")
    commits = [mark.words for mark in draft.marks if mark.kind is Kind.COMMIT]
    assert commits[-1] == "commits no-op: S2, S3"


@pytest.mark.parametrize("is_crowded", [False, True])
def test_no_arrow_ends_in_a_snapshot_that_its_receiver_has_taken(is_crowded):
    script = "request book Ann to S1; run 150ms; request book Bob to S1; run 150ms"
    diagram = _draft(script, "snapshot_every=2").diagram()
    marks = (diagram.crowded if is_crowded else diagram).marks
    own = [it for it in marks if any(sign.text.startswith("own") for sign in it.signs)]
    assert [mark.signs[0].form for mark in own] == ["symbol"] * 3


def test_a_response_in_flight_ends_far_from_a_commit_that_has_not_counted_it():
    sheet = _sheet(_draft("request book Ann to S1; until S1.commit_index >= 2"))
    places = sheet.panels[0].places
    (tip,) = (it.path[-1] for it in places.arrows if it.arrow.fate == "flying")
    assert abs(tip[1] - places.ys[1]) >= abs(places.ys[2] - places.ys[1]) / 2 - 1


def test_the_key_does_not_say_that_an_open_entry_is_uncommitted():
    assert "not known to be committed" in [
        label.text for label in labels_of(_sheet(_draft("run 1ms")))
    ]
