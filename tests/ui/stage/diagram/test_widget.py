"""Tests of selecting the marks and arrows of a diagram, and of their words."""

from functools import cache
from itertools import product
from math import ceil
from pathlib import Path

import attrs
import pytest
from PySide6.QtCore import QEvent, QPoint, QPointF, Qt
from PySide6.QtGui import QColor, QKeyEvent, QMouseEvent, QWheelEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot

from raftviz.cli.run_source import RunSource
from raftviz.core.changes.change import ChangeKind
from raftviz.core.explain.captions.caption import event_caption
from raftviz.core.explain.event_words.copy_tally import why_uncommitted
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.sim.secrecy.rules import OPEN_QUESTION, Secrecy
from raftviz.raft.reasons import COUNT_COPY, GRANT_VOTE
from raftviz.ui.base.theme.geometry import LineSegment
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.diagram.drawing.words import (
    ONLY_IN_OTHER_RUN,
    STILL_SAVING,
    STOPPED_SAVING,
    item_reason,
    sheet_description,
)
from raftviz.ui.stage.diagram.events.comparison import compared
from raftviz.ui.stage.diagram.events.messages import NEVER_SENT, MessageIndex
from raftviz.ui.stage.diagram.events.scope import DiagramScope, OtherRun, StoryOutline
from raftviz.ui.stage.diagram.layout.hits import DiagramTarget
from raftviz.ui.stage.diagram.layout.placement import PlacedArrow, PlacedMark
from raftviz.ui.stage.diagram.widgets import view as widget
from raftviz.ui.stage.diagram.widgets.view import DiagramView
from tests.ui.stage.diagram.sheets import story_scopes
from tests.ui.worlds import now, world

Key, PLAIN, NO_BUTTON = Qt.Key, Qt.KeyboardModifier.NoModifier, Qt.MouseButton.NoButton


@cache
def election() -> DiagramScope:
    end = now(world(until_ms=400, seed=4))
    return DiagramScope(end, story=StoryOutline((0, end.count)))


@pytest.fixture
def view(qtbot: QtBot) -> DiagramView:
    view = DiagramView(LIGHT)
    qtbot.addWidget(view)
    view.resize(1200, 500)
    view.show_scopes([election()])
    return view


def win(view: DiagramView) -> DiagramTarget:
    marks = (target for target in view.targets if isinstance(target.item, PlacedMark))
    return next(target for target in marks if target.item.mark.kind is ChangeKind.WIN)


def first_event(reason: object) -> int:
    end = election().end
    return next(number for number in range(end.count) if end.branch[number].has(reason))


def reasons(view: DiagramView) -> str:
    return " ".join(item_reason(target.item, target.scope, target.now) for target in view.targets)


def click(view: DiagramView, at: tuple[float, float]) -> None:
    QTest.mouseClick(view, Qt.MouseButton.LeftButton, pos=QPointF(*at).toPoint())


def takes(view: DiagramView, key: Qt.Key) -> bool:
    event = QKeyEvent(QEvent.Type.ShortcutOverride, key, PLAIN)
    event.ignore()
    QApplication.sendEvent(view, event)
    return event.isAccepted()


def test_a_click_on_a_mark_shows_the_caption_of_its_event(view: DiagramView) -> None:
    click(view, win(view).box.at(0.5, 0.5))
    after = moment_after(election().end, win(view).item.mark.number + 1)
    assert view.row_text == str(event_caption(after, ()).phrase)


def test_a_click_on_a_token_or_on_words_selects_their_owner(view: DiagramView) -> None:
    for target, box in [(it, place) for it in view.targets for _, place in it.item.notes]:
        click(view, box.at(0.5, 0.5))
        assert view.selected.key == target.key


def test_a_click_on_a_line_selects_an_arrow(view: DiagramView) -> None:
    start, end, *_ = next(
        it.item.path
        for it in view.targets
        if isinstance(it.item, PlacedArrow) and not it.item.notes
    )
    click(view, LineSegment(*start, *end).at(0.6))
    assert isinstance(view.selected.item, PlacedArrow)


def test_a_click_beside_the_events_deselects(view: DiagramView) -> None:
    view.select(win(view))
    click(view, (2, 2))
    assert view.selected is None


def test_a_selection_moves_nothing(view: DiagramView) -> None:
    sheet = view.sheet
    view.select(win(view))
    view.grab()
    assert view.sheet is sheet


def test_the_pointer_and_the_selection_report_their_sentence(view: DiagramView) -> None:
    sections, at = [], QPointF(*win(view).box.at(0.5, 0.5))
    view.section_pointed.connect(sections.append)
    view.event(QMouseEvent(QEvent.Type.MouseMove, at, at, NO_BUTTON, NO_BUTTON, PLAIN))
    view.event(QEvent(QEvent.Type.Leave))
    view.select(win(view))
    QTest.keyClick(view, Key.Key_Escape)
    assert sections == [1, 0, 1, 0]


def test_keys_and_screen_readers_have_the_same_order(view: DiagramView) -> None:
    for thing in view.accessible_things():
        QTest.keyClick(view, Key.Key_Down)
        assert view.selected.key == thing.key


@pytest.mark.parametrize("key", [Key.Key_Right, Key.Key_Escape])
def test_the_window_keeps_its_keys_until_something_is_selected(
    view: DiagramView, key: Qt.Key
) -> None:
    assert not takes(view, key)
    view.select(win(view))
    assert takes(view, key)


def test_a_low_view_scrolls_to_the_selection(view: DiagramView) -> None:
    view.resize(1200, 110)
    view.select(max(view.targets, key=lambda target: target.box.y))
    (box,) = (thing.box for thing in view.accessible_things() if thing.selected)
    assert 0 <= box.y < view.selected.box.y


def test_the_wheel_scrolls_a_low_view(view: DiagramView) -> None:
    view.resize(1200, 110)
    at, phase = QPointF(9, 9), Qt.ScrollPhase.NoScrollPhase
    view.event(QWheelEvent(at, at, QPoint(), QPoint(0, -120), NO_BUTTON, PLAIN, phase, False))
    assert view.accessible_things()[0].box.y < view.targets[0].box.y


@pytest.mark.parametrize("by_keys", [False, True])
def test_only_keyboard_users_see_the_focus_frame(view: DiagramView, monkeypatch, by_keys) -> None:
    monkeypatch.setattr(view, "hasFocus", lambda: True)
    view.setAttribute(Qt.WidgetAttribute.WA_KeyboardFocusChange, by_keys)
    edge = view.grab().toImage().pixelColor(view.width() // 2, 1)
    assert (edge == QColor(LIGHT.accent)) is by_keys


def test_a_key_that_does_not_fit_gives_way_whole(view: DiagramView, monkeypatch) -> None:
    monkeypatch.setattr(view, "hasFocus", lambda: True)  # The row then has a hint.
    view.resize(1200, 50)
    sheet, font = view.sheet, view.sheet.sizes.font
    view.resize(1200, round(sheet.height + 2 * font))
    image = view.grab().toImage()
    key = product(range(1000, 1190), range(ceil(sheet.height - font), int(sheet.height)))
    assert sheet.log_columns
    assert {image.pixelColor(*at).name() for at in key} == {QColor(LIGHT.surface).name()}


def test_the_text_follows_the_text_size(view: DiagramView, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(widget, "word_scale", lambda: 2)
    assert view.sheet.sizes.font == 26


def test_an_empty_diagram_says_what_to_do(view: DiagramView) -> None:
    view.show_scopes([DiagramScope(moment_after(election().end, 0))])
    assert view.row_text == widget.NO_EVENTS


def test_an_arrow_does_not_tell_an_arrival_after_the_present(view: DiagramView) -> None:
    view.select(win(view))
    result = view.row_text
    view.show_scopes([election()], moment_after(election().end, win(view).item.mark.number))
    assert result not in reasons(view) + view.row_text


def test_a_question_hides_the_reasons(view: DiagramView) -> None:
    assert "majority" in reasons(view)
    view.show_scopes([election()], attrs.evolve(election().end, secrecy=OPEN_QUESTION))
    assert "majority" not in reasons(view)


def test_no_words_name_a_hidden_term(view: DiagramView) -> None:
    end = attrs.evolve(election().end, secrecy=Secrecy(untaught=frozenset({"terms"})))
    view.show_scopes([DiagramScope(end)])
    assert "term" not in reasons(view) + sheet_description(view.sheet)


def test_a_stub_says_that_it_waits_for_the_disk(view: DiagramView) -> None:
    end = moment_after(election().end, first_event(GRANT_VOTE) + 1)
    view.show_scopes([DiagramScope(end, focus=end.count - 1, shows_disks=True)])
    assert STILL_SAVING.format(sender=f"S{end.last.part}") in reasons(view)


def test_a_stub_tells_a_crash_only_after_it(view: DiagramView, tmp_path: Path) -> None:
    vote = first_event(GRANT_VOTE)
    record, path = election().end.branch[vote], tmp_path / "crash.raft"
    lines = f"raft 1\ncluster 5 seed=4\nrun {record.time_us / 1_000}ms\ncrash S{record.part}\n"
    path.write_text(lines, encoding="utf-8")
    session = RunSource.of([str(path)]).session()
    scope = DiagramScope(moment_after(session.moment, len(session.branch)), focus=vote)
    stopped = STOPPED_SAVING.format(sender=f"S{record.part}")
    view.show_scopes([scope])
    assert stopped in reasons(view)
    view.show_scopes([scope], moment_after(scope.end, vote + 1))
    assert stopped not in reasons(view)


def test_the_stub_of_a_compared_run_does_not_blame_the_disk() -> None:
    end = election().end
    flight = end.branch[first_event(COUNT_COPY)].event.flight
    arrow = MessageIndex(election(), 0, ()).stub(flight, NEVER_SENT)
    reason = item_reason(
        PlacedArrow(arrow, (), (), is_branch=False, is_pale=False),
        DiagramScope(end, other=OtherRun(unsent=(flight,))),
        end,
    )
    assert ONLY_IN_OTHER_RUN.format(sender=f"S{flight.source}") in reason


def test_a_copy_without_a_commit_says_what_is_missing(view: DiagramView) -> None:
    end = moment_after(election().end, first_event(COUNT_COPY) + 1)
    view.show_scopes([DiagramScope(end, focus=end.count - 1)])
    missing = str(why_uncommitted(end, 1, end.last.after.server.current_term))
    assert missing
    assert missing in reasons(view)


@pytest.mark.slow
def test_endings_that_are_too_wide_scroll_and_keep_their_decision(qtbot):
    qtbot.addWidget(view := DiagramView(LIGHT))
    view.resize(500, 2000)
    view.show_scopes(compared(*story_scopes("commit_any_term")))
    assert view.sheet.is_whole
    assert view.sheet.width > view.width()


def first_request(view: DiagramView) -> DiagramTarget:
    return next(target for target in view.targets if isinstance(target.item, PlacedArrow))


def test_enter_on_an_arrow_chooses_its_message(view: DiagramView) -> None:
    chosen, request = [], first_request(view)
    view.message_chosen.connect(chosen.append)
    view.uses_enter = True
    view.select(request)
    QTest.keyClick(view, Key.Key_Return)
    assert chosen == [request.item.arrow.flight.id]


def test_only_the_sign_of_a_request_chooses_its_response(view: DiagramView) -> None:
    chosen, arrow = [], first_request(view).item.arrow
    view.message_chosen.connect(chosen.append)
    marks = (target for target in view.targets if isinstance(target.item, PlacedMark))
    vote = next(target for target in marks if target.item.mark.spot == arrow.goal)
    for target in (vote, win(view)):
        click(view, target.box.at(0.5, 0.5))
    arrows = view.sheet.panels[0].places.diagram.arrows
    assert chosen == [next(it.flight.id for it in arrows if it.start == arrow.goal)]
