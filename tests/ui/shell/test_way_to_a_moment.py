"""Tests that the window shows what newly created views show, however the user has reached a moment."""

from collections.abc import Iterator
from fractions import Fraction
from random import Random

import numpy as np
import pytest
from PySide6.QtCore import QCoreApplication, QEvent
from PySide6.QtWidgets import QAbstractButton, QApplication, QLabel, QPlainTextEdit, QWidget

from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.moves import rests
from raftviz.core.session.selection import PickedClient, PickedEntry, PickedMessage, PickedServer
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Crash
from raftviz.core.sim.details import LEVELS
from raftviz.core.sim.units import ms
from raftviz.ui.panels.plots.data_series import PLOTS
from raftviz.ui.panels.selection.action_row import RARE_IN_FREE_PLAY
from raftviz.ui.panels.selection.panel import SelectionView
from raftviz.ui.shell.main_window import MainWindow
from raftviz.ui.stage.caption.widget import CaptionWidget
from raftviz.ui.stage.ring.ask_again import AskButtons
from raftviz.ui.stage.timeline.widget import TimelineView
from raftviz.ui.stage.widget import Stage
from tests.core.sim.whiteboards import FIGURE_8_C, board, play
from tests.ui.user import Person, SharedWindow, open_window

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shared_plots")]

MOVES = {"state-machines": 8, "clients": 5, "timeline": 5, "plots": 1}
"""The number of moves while each panel of the drawer is open. New plots take long to create."""

FAULTS = ("crash S3", "partition S1", "timeout S2", "heal", "restart S3", "pause S2")

RUNS = {
    "tickets": (
        "3 machine=seats",
        'timeout S1; request "book Ann"; request "book Bob" to S2; crash S1; request "book Eve"',
    ),
    "reads and snapshots": (
        "3 reads=lease snapshot_every=2",
        "timeout S1; crash S3; request x=1; request y=2; request get x; restart S3; request get y",
    ),
    "members": (
        "5 members=3 reads=index",
        "timeout S1; request x=1; members S1 S2 S4 S5; request get x; request x=2; timeout S4",
    ),
    "stale read": (
        "3 reads=local",
        "timeout S1; partition S1; timeout S2; request x=2 to S2; request get x to S1; heal",
    ),
    "figure 8": ("5 no_op=off", f"whiteboard on; {FIGURE_8_C}"),
    "whiteboard with extensions": (
        "4 members=3 reads=index",
        (
            "whiteboard on; elect S1 with S2; request x=1 to S1; copy S1 -> S2; compact S1; "
            "request get x to S1; copy S1 -> S3; members S1 S2 S3 S4; copy S1 -> S2 S4"
        ),
    ),
    "growth": ("3", "timeout S1; request x=1; new-server; members S1 S2 S3 S4; new-server"),
}
"""The cluster and the actions of each run."""


def session_of(cluster: str, actions: str) -> Session:
    session = Session.of_scenario(parse_scenario(f"raft 1\ncluster {cluster} seed=1\n"))
    for action in actions.split(";"):
        play(session, action)
        if not session.is_on_whiteboard:
            session.advance_to(session.time_us + ms(90))
    return session


def move(person: Person, random: Random) -> None:
    """Go to another moment, or change what is selected."""
    controller, session, state = person.window.controller, person.session, person.state
    match random.choice(("play", "play", "back", "step", "jump", "jump", "branch", "select")):
        case "play":
            controller.play()
            for _ in range(random.randint(1, 6)):
                person.wait(0.008, frames=1)
                person.window.stage.repaint()
            controller.pause()
        case "back" | "step" as direction:
            for _ in range(random.randint(1, 3)):
                controller.step(back=direction == "back")
        case "jump" if session.is_on_whiteboard or random.random() < 0.5:
            controller.seek_event(random.randrange(len(session.branch)))
        case "jump":
            controller.seek(random.randint(0, session.branch.time_at(len(session.branch))))
        case "branch" if len(session.history.branches) < 2 or random.random() < 0.2:
            controller.actions.dispatch(act_from_text(random.choice(FAULTS), len(state.hosts)))
            controller.pause()
        case "branch":
            others = [branch for branch in session.history.branches if branch is not session.branch]
            controller.switch(random.choice(others))
        case "select":
            entries = [PickedEntry(1, it.index, it.term) for it in state.hosts[1].server.log]
            things = [*map(PickedServer, state.hosts), *map(PickedClient, state.clients), *entries]
            things += map(PickedMessage, state.flights)
            controller.select(None if controller.selected else random.choice(things))
            controller.set_level(random.choice(LEVELS))


def texts_in(view: QWidget) -> list[str]:
    labels = *view.findChildren(QLabel), *view.findChildren(QAbstractButton)
    fields = view.findChildren(QPlainTextEdit)
    texts = [label.text() for label in labels if label.isVisibleTo(view)]
    return sorted(texts + [field.toPlainText() for field in fields if field.isVisibleTo(view)])


def stage_content(stage: Stage) -> Iterator[object]:
    logs, ring = stage.logs, stage.canvas.picture
    yield logs.table
    yield logs.pieces()
    yield logs.moves.offers.all
    yield ring.servers, ring.clients, ring.sides, ring.links, ring.groups, ring.curves
    yield [(sign.id, sign.face, sign.x, sign.y) for sign in ring.messages]
    yield logs.accessibleDescription(), stage.canvas.accessibleDescription()


def check_stage(window: MainWindow, parent: QWidget) -> None:
    """The cards keep the height that their run has needed, so the new view gets at least that height."""
    growth = window.logs.reserve._growth
    growth.setCurrentTime(growth.duration())
    controller, fresh = window.controller, Stage()
    fresh.setParent(parent)
    fresh.logs.offers_moves = fresh.logs.adds_servers = True
    fresh.logs.set_timer_explained(explained=window.logs.grid.room.explains_timer)
    AskButtons(fresh.canvas, lambda: True)
    fresh.canvas.resize(window.canvas.size())
    fresh.logs.resize(window.logs.size())
    fresh.logs.viewport().resize(window.logs.viewport().size())
    fresh.set_selected(controller.selected)
    fresh.set_subject(controller.caption.subject)
    fresh.set_violations(controller.session.violations)
    fresh.show_moment(controller.session.moment)
    fresh.logs.reserve.keep(round(window.logs.reserve.lines))
    for shown, expected in zip(stage_content(window.stage), stage_content(fresh), strict=True):
        assert shown == expected


def check_caption(window: MainWindow, parent: QWidget) -> None:
    controller, fresh = window.controller, CaptionWidget()
    fresh.setParent(parent)
    fresh.show_caption(controller.caption)
    fresh.show_silence(controller.session.moment)
    fresh.show_time(controller.session.moment)
    assert window.caption_widget.accessibleDescription() == fresh.accessibleDescription()
    assert window.caption_widget.age.text() == fresh.age.text()


def check_selection(window: MainWindow, parent: QWidget) -> None:
    """A question keeps its row while it applies, so the new view starts from the window's rows."""
    shown, fresh = window.panels["inspector"].view, SelectionView(window.context)
    fresh.setParent(parent)
    fresh.page.actions_row.omit(RARE_IN_FREE_PLAY)
    fresh.page.show_questions([*shown.page.questions.questions])
    fresh.show_seen(seen=True)
    while any(view.answers and view.answers._solver.isActive() for view in (shown, fresh)):
        QApplication.processEvents()
    assert texts_in(shown) == texts_in(fresh)


def drawer_content(panel: str, view: QWidget) -> object:
    if panel == "timeline":
        renderer = view._shown()
        return (
            renderer.picture.bands,
            renderer.picture.symbols,
            renderer.pills,
            renderer.event_labels,
        )
    if panel == "clients":
        layout = view.chart._seen()
        return texts_in(view), [(bar.operation.text, bar.x0, bar.x1) for bar in layout.bars]
    if panel == "plots":
        return {
            (at, name): (np.nan_to_num(line, nan=-1).tolist(), plot._lines[name].zValue())
            for at, plot in view.canvas.panels.items()
            for name, line in plot.data.items()
            if plot.cell.isVisible()
        }
    return texts_in(view), repr(view.model.rows)


def check_drawer(window: MainWindow, parent: QWidget, panel: str) -> None:
    """The visible range of time is the user's choice, so the new view gets that of the window."""
    session = window.controller.session
    if panel == "timeline":
        shown, fresh = window.timeline, TimelineView()
        fresh.setParent(parent)
        fresh.viewport().resize(shown.viewport().size())
        fresh.set_violations(
            [(it.time_us, sorted(it.servers), it.property.title) for it in session.violations]
        )
        fresh.show_moment(session.moment)
        fresh._window = shown._window
    else:
        shown = window.panels[panel].view
        fresh = type(shown)()
        fresh.setParent(parent)
        if panel == "plots":
            fresh.choose(shown._chosen)
            fresh.show_selected(window.controller.selected_server or 0)
        fresh.show_session(session)
        if panel == "clients":
            fresh.chart._window = shown.chart._window
    while shown._next_slice.isActive() or fresh._next_slice.isActive():
        QApplication.processEvents()
    assert drawer_content(panel, shown) == drawer_content(panel, fresh)


def check_window(window: MainWindow, panel: str = "") -> None:
    QApplication.processEvents()
    parent = QWidget(window)
    try:
        check_stage(window, parent)
        check_caption(window, parent)
        check_selection(window, parent)
        if panel:
            check_drawer(window, parent, panel)
    finally:
        parent.deleteLater()
        QCoreApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete.value)


def opened(shared_window: SharedWindow, session: Session) -> Person:
    person = shared_window.open(session)
    person.window.context.show_panel("inspector")
    person.window.controller.set_level(LEVELS[1])
    person.window.controller.set_speed(Fraction(1))
    return person


@pytest.mark.long
@pytest.mark.parametrize(("seed", "run"), [*enumerate(RUNS)])
def test_a_random_way_leads_to_what_new_views_show(shared_window, seed: int, run: str) -> None:
    person, random = opened(shared_window, session_of(*RUNS[run])), Random(seed)
    for panel, moves in MOVES.items():
        person.window.context.show_panel(panel)
        for _ in range(moves):
            move(person, random)
            check_window(person.window, panel)


def test_a_ticket_is_shown_only_after_it_has_arrived(shared_window) -> None:
    person = opened(shared_window, session_of("3 machine=seats", 'timeout S1; request "book Ann"'))
    for time_ms in range(180, 90, -5):
        person.window.controller.seek(ms(time_ms))
        (client,) = person.state.clients.values()
        assert bool(person.window.logs.table.receipts) == (client.operation is None)


def test_the_position_follows_a_jump_into_a_move(shared_window) -> None:
    person = opened(shared_window, board(FIGURE_8_C))
    person.window.controller.seek_event(0)
    person.window.controller.seek_event(len(person.session.branch) - 2)
    assert not rests(person.session.moment)
    check_window(person.window)


def test_a_timeline_of_a_long_run_shows_an_action_at_once(shared_window) -> None:
    session = session_of("5", "timeout S1")
    session.advance_to(ms(12_000))
    window = opened(shared_window, session).window
    window.context.show_panel("timeline")
    window.timeline.fit_all()
    check_window(window, "timeline")
    window.controller.actions.dispatch(Crash(2))
    check_window(window, "timeline")


def test_the_plots_show_a_server_that_was_selected_before_they_opened(qtbot) -> None:
    with open_window(qtbot, session_of("3", "timeout S1")) as person:
        person.window.controller.select(PickedServer(2))
        person.window.context.show_panel("plots")
        assert person.window.panels["plots"].view.canvas.panels[PLOTS[0]]._lines[2].zValue() == 1


def test_the_plots_reach_the_displayed_time_between_two_events(shared_window) -> None:
    person = opened(shared_window, session_of("3 heartbeat=140ms", "timeout S1"))
    person.window.context.show_panel("plots")
    person.window.controller.play()
    person.wait(0.005, frames=1)
    person.window.controller.pause()
    check_window(person.window, "plots")


def test_a_violation_of_an_added_server_is_not_applied_to_the_previous_run(shared_window) -> None:
    previous = session_of("3", "timeout S1")
    previous.advance_to(ms(3000))
    window = opened(shared_window, previous).window
    grown = session_of(
        "3",
        "timeout S1; new-server; members S1 S2 S3 S4; variant-on ack_before_commit; "
        "transfer S4; request x=1 to S4",
    )
    assert 4 in grown.violations[-1].servers
    window.controller.open(grown)
    check_window(window)
