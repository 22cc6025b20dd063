"""What a diagram says about the responses that reach a leader while a read waits."""

import pytest

from raftviz.core.explain.event_words.change_words import IGNORED_LABELS
from raftviz.core.sim.history import Moment
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from tests.core.session.stepped_runs import led
from tests.core.sim.whiteboards import board, play
from tests.ui.stage.diagram.sheets import labels_of, scope_of, sheet_of

READ, WRITE = "request get x to S1 from C1", "request x=1 to S1 from C2"
HOLD = "copy S1 -> S2 but hold response"


@pytest.mark.parametrize(
    ("moves", "is_ignored"),
    [((HOLD, READ), True), ((READ, HOLD), False), ((WRITE, HOLD, READ), False), ((HOLD,), False)],
    ids=["before the read", "after the read", "with a new entry", "without a read"],
)
def test_only_the_response_to_a_heartbeat_from_before_the_read_is_ignored(moves, is_ignored):
    start = "elect S1 with S2 S3", "copy S1 -> S2 S3"
    session = board("; ".join((*start, *moves, "release message S2 -> S1")), "5 reads=index")
    labels = [label.text for label in labels_of(sheet_of(scope_of(session)))]
    assert (IGNORED_LABELS[0] in labels) is is_ignored


@pytest.mark.parametrize(("read", "followers"), [(READ, {2, 3}), ("", set())])
def test_heartbeats_are_drawn_if_a_read_waits_for_them(read, followers):
    session = led("", "reads=index")
    first = session.count
    play(session, read).advance_to(session.time_us + 200_000)
    diagram = DiagramDraft(scope_of(session, first=first)).diagram()
    assert {arrow.flight.source for arrow in diagram.arrows} & {2, 3} == followers


def test_a_follower_is_seen_to_learn_of_the_commit_for_which_its_read_waits():
    session = board(f"elect S1 with S2 S3; {WRITE}; copy S1 -> S2 S3", "5 reads=index")
    first = session.count
    play(session, "request get x to S2 from C1; copy S1 -> S3 S4; copy S1 -> S2")
    diagram = DiagramDraft(scope_of(session, first=first)).diagram()
    (mark,) = (mark for mark in diagram.marks if mark.lane == 2 and mark.is_result)
    assert mark.number in {arrow.end for arrow in diagram.arrows}


@pytest.mark.parametrize("is_secret", [False, True])
def test_the_confirmed_read_of_a_follower_names_the_counted_servers(is_secret, monkeypatch):
    monkeypatch.setattr(Moment, "hides_bug", is_secret)
    session = board(f"elect S1 with S2 S3; {WRITE}; copy S1 -> S2 S3", "5 reads=index")
    first = session.count
    play(session, "request get x to S2 from C1; copy S1 -> S3 S4")
    marks = DiagramDraft(scope_of(session, first=first)).marks
    (mark,) = (mark for mark in marks if mark.lane == 1 and mark.is_result)
    assert mark.words == "confirmations: S1, S3, S4"
    assert {server for _, server in mark.counted} == {3, 4}
