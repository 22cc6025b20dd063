"""The diagram of *Why?* has the events of its sentences, however old they are."""

from functools import cache
from random import Random

import pytest
from PySide6.QtCore import QPointF, Qt

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.explain.pages.answer import WhyStep
from raftviz.raft.reasons import SEND_HEARTBEAT
from raftviz.raft.sentences import as_phrase
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.diagram.drawing.glyphs import sheet_drawing
from raftviz.ui.stage.diagram.drawing.symbols import halo
from raftviz.ui.stage.diagram.drawing.words import sheet_description
from raftviz.ui.stage.diagram.events.answer_draft import AnswerDraft
from raftviz.ui.stage.diagram.layout.folding import columns_of
from raftviz.ui.stage.diagram.widgets.view import DiagramView
from tests.ui.stage.diagram.answers import events_of, scope_for
from tests.ui.stage.diagram.sheets import (
    after_script,
    in_recording,
    labels_of,
    of_correct_raft,
    on_clock,
    on_whiteboard,
    sheet_of,
)
from tests.work_counter import work_of

OLD_CRASH = """raft 1
cluster 3 latency=10ms disk=0ms requests=50ms machine=seats
timeout S1
at 200ms crash S3
run {seconds}s
partition S3
heal
restart S3
timeout S3
run 15ms
"""
"""S3 misses all bookings after its crash, so the others refuse their votes."""


@cache
def refusal(seconds=1):
    end = after_script(OLD_CRASH.format(seconds=seconds)).moment
    compared = frozenset((host.id, host.server.log.last_index) for host in end.state.hosts.values())
    blamed = tuple(events_of(end, Kind.CRASH))
    return scope_for(end, events_of(end, Kind.REFUSAL), compared=compared, blamed=blamed)


def places_of(scope):
    return sheet_of(scope, width=980).panels[0].places


@pytest.mark.long
@pytest.mark.parametrize("run", [on_clock, of_correct_raft, on_whiteboard, in_recording])
@pytest.mark.parametrize("seed", range(5))
def test_any_event_is_drawn_with_the_number_of_its_step(run, seed):
    whole, random = run(seed), Random(seed)
    for _ in range(6):
        events = random.sample(range(whole.end.count), 3)
        steps = tuple(WhyStep(as_phrase("step"), (at,)) for at in events)
        sheet = sheet_of(scope_for(whole.end, events, whole.violations, steps=steps))
        marks = sheet.panels[0].places.marks
        numbered = {
            (at, it.mark.number) for it in marks for note, _ in it.notes for at in note.numbers
        }
        assert numbered == {*enumerate(events, 1)}
        assert "Step 1" in sheet_description(sheet)


def test_a_cited_event_has_its_message():
    ends = {it.arrow.end for it in places_of(refusal()).arrows if not it.arrow.is_response}
    assert ends == {*events_of(refusal().end, Kind.REFUSAL)}


def test_a_blamed_fault_has_its_time_and_only_what_the_lanes_need_joins_it():
    words = {it.mark.words for it in places_of(refusal()).marks if not it.mark.covered}
    assert words - {""} == {"crashes, 200 ms", "restarts", "steps down"}


def test_the_end_of_a_blamed_fault_is_drawn():
    end = refusal().end
    partition = sorted(end.branch.act_numbers(0, end.count))[-4]
    scope = scope_for(end, events_of(end, Kind.REFUSAL), blamed=(partition,))
    assert "partition heals" in {it.mark.words for it in places_of(scope).marks}


def test_each_commit_that_is_not_cited_is_in_a_gap():
    covered = {at for it in places_of(refusal()).marks for at in it.mark.covered}
    assert covered >= {at for at in events_of(refusal().end, Kind.COMMIT) if at > refusal().first}


def test_a_cited_result_has_the_responses_that_it_has_counted():
    end = refusal().end
    places = places_of(scope_for(end, events_of(end, Kind.WIN)))
    ((arrival,),) = (it.mark.counted for it in places.marks if it.mark.is_result)
    assert arrival in {it.arrow.arrival for it in places.arrows}


def is_outlined(sheet, server, index):
    cell = sheet.log_cell(index, sheet.panels[0].places.ys[server])
    return halo(cell, LIGHT.accent, LIGHT) in sheet_drawing(sheet, LIGHT)


def test_compared_entries_are_outlined_even_if_they_are_far_apart():
    sheet = sheet_of(refusal(), width=980)
    assert [is_outlined(sheet, *it) for it in refusal().cited.answer.compared] == [True] * 3


def test_the_entry_that_replaces_a_compared_one_is_not_outlined():
    end = after_script(
        "raft 1\ncluster 3 latency=10ms disk=0ms\ntimeout S1\nrun 60ms\npartition S1\nrequest x=1 to S1\n"
        "run 20ms\ntimeout S2\nrun 60ms\nheal\nrun 200ms\n"
    ).moment
    sheet = sheet_of(
        scope_for(end, events_of(end, Kind.DELETION), compared=frozenset({(1, 2), (2, 2)}))
    )
    assert [is_outlined(sheet, server, 2) for server in (1, 2)] == [False, True]


def test_the_lanes_end_in_the_present_roles_and_terms():
    assert {label.text for label in labels_of(sheet_of(refusal()))} >= {"candidate", "term 2"}


def test_a_narrow_sheet_has_no_words_after_its_lanes():
    sheet = sheet_of(scope_for(refusal().end, events_of(refusal().end, Kind.REFUSAL)), width=440)
    area = sheet.panels[0].places.area
    assert max(label.x for label in labels_of(sheet)) < area.x + area.w
    assert area.x + area.w > sheet.width - sheet.sizes.font


def test_a_column_without_room_has_no_diagram():
    assert not sheet_of(refusal(), width=20).panels


@pytest.mark.long
def test_the_work_does_not_grow_with_the_age_of_the_root():
    def work(scope):
        return work_of(lambda: labels_of(sheet_of(scope)))

    assert work(refusal(30)) < 1.1 * work(refusal(3))


@pytest.fixture
def view(qtbot):
    view = DiagramView(LIGHT)
    qtbot.addWidget(view)
    view.resize(1300, 500)
    view.show_scopes([refusal()])
    return view


def click(qtbot, view, target):
    at = QPointF(*target.box.at(0.5, 0.5)).toPoint()
    qtbot.mouseClick(view, Qt.MouseButton.LeftButton, pos=at)


def test_a_click_and_enter_choose_the_event_of_a_mark(qtbot, view):
    chosen = []
    view.event_chosen.connect(chosen.append)
    click(qtbot, view, view.targets[0])
    qtbot.keyClick(view, Qt.Key.Key_Return)
    assert chosen == [refusal().first] * 2


def test_a_click_on_a_gap_chooses_no_event(qtbot, view):
    with qtbot.assertNotEmitted(view.event_chosen):
        click(qtbot, view, next(target for target in view.targets if target.is_gap))
    assert view.selected.is_gap


def test_only_the_first_of_several_heartbeats_has_a_label():
    end = after_script("raft 1\ncluster 3 latency=10ms\ntimeout S1\nrun 300ms\n").moment
    sent = [at for at in range(end.count) if end.branch[at].has(SEND_HEARTBEAT)][-4:-1]
    endings = [end.branch.ending_of(end.branch[at].flights[0].id) for at in sent]
    arrows = places_of(scope_for(end, endings)).arrows
    assert [bool(it.notes) for it in arrows] == [True, False, False]


def test_a_heartbeat_does_not_share_the_label_of_a_copy_for_another_server():
    end = after_script("raft 1\ncluster 3 latency=10ms\ncrash S3\ntimeout S1\nrun 300ms\n").moment
    sent = [at for at in range(end.count) if end.branch[at].has(SEND_HEARTBEAT)][-2]
    endings = [end.branch.ending_of(flight.id) for flight in end.branch[sent].flights]
    diagram = AnswerDraft(scope_for(end, [sent, *endings])).diagrams()[0]
    origin = columns_of(diagram, (), is_tight=False)[0][0]
    assert {arrow.flight.target for arrow in origin.tokens} == {2, 3}


def test_the_narrowest_diagram_keeps_the_responses_that_a_result_has_counted():
    end = after_script("raft 1\ncluster 5 seed=1\ntimeout S1\nrun 100ms\n").moment
    commit = events_of(end, Kind.COMMIT)[0]
    scope = scope_for(end, [commit], steps=(WhyStep(as_phrase("S1 committed #1"), (commit,)),))
    outline = AnswerDraft(scope).outline()
    responders = {it.flight.source for it in outline.arrows if it.is_response}
    assert len(responders) == 2
    assert responders <= {mark.lane for mark in outline.marks}
