"""The diagram of *Why?* has the causes of an event, however old they are."""

import pytest

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.detection import kinds_of
from raftviz.core.explain.causes.fact_index import EventFacts
from raftviz.core.properties.properties import ELECTION_SAFETY, LEADER_COMPLETENESS
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.session import Session
from raftviz.ui.base.theme.primitive_painter import QtTypeface
from raftviz.ui.base.theme.primitives import Label
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.diagram.drawing.glyphs import sheet_drawing
from raftviz.ui.stage.diagram.events.causes import event_scope, violation_scope
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.diagram.layout.fitting import lay_out
from raftviz.ui.stage.diagram.layout.sizes import DiagramSizes
from tests.work_counter import work_of

REPLACED_ENTRY = """cluster 5 no_op=off
whiteboard on
elect S1 with S2 S3
request x=1 to S1
copy S1 -> S2
elect S5
elect S5 with S3 S4
request x=2 to S5
copy S5 -> S1
copy S5 -> S2
"""

TWO_LEADERS = """cluster 3 no_op=off
whiteboard on
elect S1 with S2
crash S2
wipe S2
restart S2
elect S3 with S2
"""

LATE_LOSS = """cluster 3 latency=10ms disk=0ms requests=50ms machine=seats
timeout S1
at {seconds}s crash S3
run 200ms
crash S1
crash S2
wipe S2
restart S2
restart S3
run 20ms
timeout S3
run 30ms
"""
"""However long the run is, the new leader lacks the bookings of the last 200 ms."""


class IndexedRun:
    def __init__(self, text):
        self.session = Session.of_scenario(parse_scenario(f"raft 1\n{text}"))
        self.session.go_to_end()
        self.facts = EventFacts(self.session.history, self.session.branch)
        self.facts.extend()

    def after_last(self, kind):
        numbers = reversed(range(self.session.count))
        number = next(at for at in numbers if kind in kinds_of(self.session.branch[at]))
        return moment_after(self.session.moment, number + 1)

    def of_event(self, kind):
        return event_scope(self.facts, self.after_last(kind))

    def of_violation(self, violated):
        found = next(it for it in self.session.violations if it.property is violated)
        end = moment_after(self.session.moment, found.event + 1)
        return violation_scope(self.facts, end, found)


@pytest.fixture
def sizes(qapp):
    return DiagramSizes(QtTypeface(qapp.font().family()))


def diagram_of(scope):
    return DiagramDraft(scope).diagram()


def fitting_sheet(scope, width, sizes):
    return lay_out([DiagramDraft(scope)], width, 0, sizes)


def marks_of(scope):
    return {(mark.lane, mark.kind) for mark in diagram_of(scope).marks}


@pytest.mark.parametrize(("kind", "counted"), [(Kind.WIN, {3, 4}), (Kind.COMMIT, {1, 2})])
def test_a_result_has_the_responses_of_its_majority(kind, counted):
    arrows = diagram_of(IndexedRun(REPLACED_ENTRY).of_event(kind)).arrows
    assert {arrow.flight.source for arrow in arrows if arrow.flight.target == 5} == counted


def test_a_deletion_has_the_way_of_its_entry_and_the_win_of_the_sender():
    marks = marks_of(IndexedRun(REPLACED_ENTRY).of_event(Kind.DELETION))
    assert marks >= {(1, Kind.APPEND), (2, Kind.COPY), (5, Kind.WIN), (2, Kind.DELETION)}


def test_the_response_of_the_explained_event_is_left_out():
    scope = IndexedRun(REPLACED_ENTRY).of_event(Kind.DELETION)
    assert max(arrow.origin for arrow in diagram_of(scope).arrows) < scope.focus


def test_a_step_down_has_the_win_of_the_new_leader():
    assert (5, Kind.WIN) in marks_of(IndexedRun(REPLACED_ENTRY).of_event(Kind.STEP_DOWN))


def test_a_timeout_has_no_diagram():
    assert not IndexedRun(REPLACED_ENTRY).of_event(Kind.ELECTION)


def test_a_violation_has_the_crash_and_the_restart_between_its_events():
    marks = marks_of(IndexedRun(TWO_LEADERS).of_violation(ELECTION_SAFETY))
    assert marks >= {(2, Kind.CRASH), (2, Kind.RESTART)}


def test_a_violation_has_both_events():
    marks = marks_of(IndexedRun(TWO_LEADERS).of_violation(ELECTION_SAFETY))
    assert marks >= {(1, Kind.WIN), (3, Kind.WIN)}


def test_a_narrow_sheet_has_no_words_after_its_lanes(sizes):
    scope = IndexedRun(REPLACED_ENTRY).of_event(Kind.WIN)
    sheet = fitting_sheet(scope, 380, sizes)
    area = sheet.panels[0].places.area
    labels = [part for part in sheet_drawing(sheet, LIGHT) if isinstance(part, Label)]
    assert max(label.x for label in labels) < area.x + area.w
    assert area.x + area.w > sheet.width - sizes.font


def test_a_column_without_room_has_no_diagram(sizes):
    scope = IndexedRun(REPLACED_ENTRY).of_event(Kind.WIN)
    assert not fitting_sheet(scope, 20, sizes).panels


@pytest.mark.long
def test_the_work_does_not_grow_with_the_run(sizes):
    def draw(scope):
        sheet = fitting_sheet(scope, 2_000, sizes)
        return [*sheet_drawing(sheet, LIGHT)]

    def works(seconds):
        run = IndexedRun(LATE_LOSS.format(seconds=seconds))
        commit = run.after_last(Kind.COMMIT)
        return (
            work_of(lambda: draw(event_scope(run.facts, commit))),
            work_of(lambda: draw(run.of_violation(LEADER_COMPLETENESS))),
        )

    for short, long in zip(works(6), works(30), strict=True):
        assert long < 1.1 * short
