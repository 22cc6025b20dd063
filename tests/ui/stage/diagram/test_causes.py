"""The diagram of *Why?* has the events of its sentences, however old they are."""

from functools import cache
from random import Random

import attrs
import pytest
from PySide6.QtCore import QPointF, Qt

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.detection import changes_of
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.raft.reasons import SEND_HEARTBEAT
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.diagram.drawing.glyphs import sheet_drawing
from raftviz.ui.stage.diagram.drawing.symbols import halo
from raftviz.ui.stage.diagram.drawing.words import sheet_description
from raftviz.ui.stage.diagram.events.answer_draft import AnswerDraft
from raftviz.ui.stage.diagram.events.causes import why_scope
from raftviz.ui.stage.diagram.events.gaps import gap_mark
from raftviz.ui.stage.diagram.layout.folding import columns_of
from raftviz.ui.stage.diagram.widgets.view import DiagramView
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


def events_of(end, kind):
    changes = (change for at in range(end.count) for change in changes_of(end.branch[at], at))
    numbers = [change.number for change in changes if change.kind is kind]
    assert numbers
    return numbers


@cache
def refusal(seconds=1):
    end = after_script(OLD_CRASH.format(seconds=seconds)).moment
    compared = [(host.id, host.server.log.last_index) for host in end.state.hosts.values()]
    return why_scope(end, [events_of(end, Kind.CRASH), events_of(end, Kind.REFUSAL)], compared)


def places_of(scope):
    return sheet_of(scope, width=980).panels[0].places


def words_of(mark):
    return ", ".join(note.text for note in mark.notes)


def numbered_events(sheet):
    marks = sheet.panels[0].places.marks
    return {(at, it.mark.number) for it in marks for note, _ in it.notes for at in note.numbers}


def cited_events(scope):
    return {(at, number) for at, events in enumerate(scope.cited.events, 1) for number in events}


@pytest.mark.long
@pytest.mark.parametrize("run", [on_clock, of_correct_raft, on_whiteboard, in_recording])
@pytest.mark.parametrize("seed", range(5))
def test_any_event_is_drawn_with_the_number_of_its_sentence(run, seed):
    whole, random = run(seed), Random(seed)
    for _ in range(6):
        sentences = [random.sample(range(whole.end.count), 1) for _ in range(3)]
        scope = why_scope(whole.end, sentences, (), whole.violations)
        sheet = sheet_of(scope, width=980)
        assert numbered_events(sheet) == cited_events(scope)
        assert {label.text for label in labels_of(sheet)} >= {"1", "2", "3"}
        assert "Sentence 1" in sheet_description(sheet)


def test_a_cited_event_has_its_message():
    assert {it.arrow.end for it in places_of(refusal()).arrows} == {*refusal().cited.events[1]}


def test_the_faults_and_healings_between_the_sentences_have_words():
    words = {it.mark.words for it in places_of(refusal()).marks}
    assert words >= {"partition: S3", "partition heals", "restarts"}


def test_another_event_has_only_its_signs():
    (timeout,) = (it for it in places_of(refusal()).marks if it.mark.kind is Kind.ELECTION)
    assert timeout.signs
    assert not timeout.notes


def test_each_commit_is_drawn_or_in_a_gap():
    places = places_of(refusal())
    shown = {at for it in places.marks for at in it.mark.covered or [it.mark.number]}
    assert shown >= {at for at in events_of(refusal().end, Kind.COMMIT) if at >= min(shown)}


def test_a_gap_counts_its_terms_and_commits():
    end = refusal().end
    committed = end.state.hosts[1].server.commit_index
    assert words_of(gap_mark(end, range(end.count))).endswith(f", 2 new terms, {committed} commits")


def test_a_gap_names_the_win_of_an_election_that_began_before_it():
    end = refusal().end
    first, second = events_of(end, Kind.ELECTION)
    assert "1 win" in words_of(gap_mark(end, range(first + 1, second)))


def test_a_gap_counts_nothing_that_is_secret(monkeypatch):
    monkeypatch.setattr(Secrecy, "shows_commits", False)
    end = refusal().end
    assert "commit" not in words_of(gap_mark(end, range(end.count)))


def test_a_gap_counts_the_faults_that_have_no_room():
    end = after_script("raft 1\ncluster 3\n" + "crash S1\nrestart S1\n" * 20).moment
    scope = why_scope(end, [events_of(end, Kind.CRASH)[:1], events_of(end, Kind.RESTART)[-1:]])
    assert "38 faults" in words_of(places_of(scope).marks[1].mark)


def test_compared_entries_are_outlined_even_if_they_are_far_apart():
    sheet = sheet_of(refusal(), width=980)
    drawing, ys = [*sheet_drawing(sheet, LIGHT)], sheet.panels[0].places.ys
    for server, index in refusal().cited.outlined:
        assert halo(sheet.log_cell(index, ys[server]), LIGHT.accent, LIGHT) in drawing


def test_the_lanes_end_in_the_present_roles_and_terms():
    assert {label.text for label in labels_of(sheet_of(refusal()))} >= {"candidate", "term 2"}


def test_a_narrow_sheet_has_no_words_after_its_lanes():
    sheet = sheet_of(
        attrs.evolve(
            refusal(), cited=attrs.evolve(refusal().cited, events=refusal().cited.events[1:])
        ),
        width=440,
    )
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


def test_a_heartbeat_does_not_share_the_label_of_a_copy_for_another_server():
    end = after_script("raft 1\ncluster 3 latency=10ms\ncrash S3\ntimeout S1\nrun 300ms\n").moment
    sent = [at for at in range(end.count) if end.branch[at].has(SEND_HEARTBEAT)][-2]
    endings = [end.branch.ending_of(flight.id) for flight in end.branch[sent].flights]
    diagram = next(AnswerDraft(why_scope(end, [[sent], endings])).diagrams())
    origin = columns_of(diagram, (), is_tight=False)[0][0]
    assert {arrow.flight.target for arrow in origin.tokens} == {2, 3}
