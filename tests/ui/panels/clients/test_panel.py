"""The clients panel in the window."""

import pytest
from PySide6.QtCore import QPoint, QPointF, Qt
from PySide6.QtGui import QWheelEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from raftviz.core.compare.write_counts import Stall
from raftviz.core.compare.write_words import stall_words
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Crash
from raftviz.core.sim.secrecy.rules import NO_SECRETS
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.raft.variants import variant_rules
from raftviz.tools.search.random.campaign import CampaignRun, run_seed
from raftviz.ui.base.layout_names import LESSON
from raftviz.ui.base.theme.theme import DARK
from raftviz.ui.panels.clients.load_rows import LOAD_ROWS
from raftviz.ui.panels.clients.model import ChartOperation
from raftviz.ui.panels.clients.panel import ClientsChart, ClientsView
from tests.core.sim.whiteboards import play
from tests.ui.user import Person, SharedWindow

LEFT = Qt.MouseButton.LeftButton


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_settings(Settings(seed=4)))


def view(person: Person) -> ClientsView:
    found = person.window.panels["clients"].view
    assert isinstance(found, ClientsView)
    return found


def answered(person: Person) -> None:
    """Send a request and step until the client receives a response."""
    person.elect()
    person.press("C")
    while person.state.clients[-1].operation is not None:
        person.session.step()
    person.window.controller.refresh()


def place(person: Person, operation: ChartOperation) -> QPoint:
    chart = view(person).chart
    bar = next(bar for bar in chart._seen().bars if bar.operation is operation)
    x = (bar.x0 + bar.x1) / 2 + chart._style.gutter
    return QPoint(round(x), round(chart._rows().y(bar.row)))


def only(person: Person) -> ChartOperation:
    operations = view(person).chart._operations
    assert operations is not None
    return operations.all[0]


def turn(person: Person, at: QPoint, notches: int) -> None:
    viewport = view(person).chart.viewport()
    event = QWheelEvent(
        QPointF(at),
        viewport.mapToGlobal(QPointF(at)),
        QPoint(),
        QPoint(0, 120 * notches),
        Qt.MouseButton.NoButton,
        Qt.KeyboardModifier.NoModifier,
        Qt.ScrollPhase.NoScrollPhase,
        False,
    )
    QApplication.sendEvent(viewport, event)


@pytest.mark.slow
def test_an_empty_panel_explains_what_to_do(person: Person) -> None:
    person.press("F5")

    assert view(person)._empty.isVisible()
    assert view(person)._empty.text() == ClientsView.EMPTY


@pytest.mark.slow
def test_a_request_has_a_bar_and_a_verdict(person: Person) -> None:
    person.press("F5")
    answered(person)

    assert view(person).chart.isVisible()
    assert "1 completed operation" in view(person).verdict.text()
    assert only(person).answer is not None


def test_the_tooltip_of_a_bar_describes_the_operation(person: Person) -> None:
    person.press("F5")
    answered(person)
    words = view(person).chart.words_at(QPointF(place(person, only(person))))

    assert words.startswith("C1: ")
    assert view(person).chart.words_at(QPointF(900, 3)) == ""


def test_a_click_selects_a_bar_and_lists_its_events(person: Person) -> None:
    person.press("F5")
    answered(person)
    end = person.session.count
    QTest.mouseClick(view(person).chart.viewport(), LEFT, pos=place(person, only(person)))
    steps = view(person).steps
    told = [steps.item(n).text() for n in range(1, steps.count())]
    named = [*(f"S{attempt.server}" for attempt in only(person).attempts), "“ok”"]
    assert all(name in text for name, text in zip(named, told, strict=True))
    QTest.mouseClick(steps.viewport(), LEFT, pos=steps.visualItemRect(steps.item(1)).center())
    assert person.session.count == only(person).call + 1
    QTest.mouseClick(
        steps.viewport(), LEFT, pos=steps.visualItemRect(steps.item(len(told))).center()
    )
    assert person.session.count == end


def test_keys_select_an_operation_and_go_to_its_events(person: Person) -> None:
    person.press("F5")
    answered(person)
    end = person.session.count
    chart = view(person).chart
    QTest.keyClick(chart, Qt.Key.Key_Up)
    assert chart.chosen is only(person)
    QTest.keyClick(chart, Qt.Key.Key_Return)
    assert person.session.count == only(person).call + 1
    QTest.keyClick(chart, Qt.Key.Key_Return, Qt.KeyboardModifier.ShiftModifier)
    assert person.session.count == end


def test_a_click_next_to_the_bars_moves_the_cursor(person: Person) -> None:
    person.press("F5")
    answered(person)
    chart = view(person).chart
    at = QPoint(round(chart._window.scale.x(100_000) + chart._style.gutter), 5)
    QTest.mouseClick(chart.viewport(), LEFT, pos=at)

    assert person.session.time_us == pytest.approx(100_000, abs=2_000)


def test_the_wheel_zooms_and_a_double_click_shows_the_whole_branch(person: Person) -> None:
    person.press("F5")
    answered(person)
    chart = view(person).chart
    before = chart._window.scale.us_per_px
    turn(person, QPoint(300, 40), 3)
    assert chart._window.scale.us_per_px < before
    QTest.mouseDClick(chart.viewport(), LEFT, pos=QPoint(900, 5))
    assert chart._window.scale.x(0) >= 0
    assert chart._window.scale.x(chart._window.head_us) <= chart._window.scale.width


def test_the_selected_operation_stays_selected_in_a_branch_that_shares_it(person: Person) -> None:
    person.press("F5")
    answered(person)
    QTest.keyClick(view(person).chart, Qt.Key.Key_Up)
    person.press("Alt+Shift+Left")
    person.press("N")

    chosen = view(person).chart.chosen
    assert person.session.branch.number == 1
    assert chosen is not None
    assert chosen.answer is None
    person.press("Home")
    person.press("N")
    assert view(person).chart.chosen is None


def test_the_chart_is_computed_again_only_after_a_change(person: Person) -> None:
    person.press("F5")
    answered(person)
    chart = view(person).chart
    chart.viewport().grab()
    before = chart._seen()
    for _ in range(3):
        person.press("Alt+Shift+Right")
        chart.viewport().grab()

    assert chart._seen() is before


@pytest.fixture(scope="module")
def executed_twice() -> CampaignRun:
    """A run in which the servers executed a request twice."""
    return run_seed(0, 500, variant_rules("no_sessions"))


@pytest.mark.slow
def test_a_response_that_is_not_linearizable_is_red(
    shared_window: SharedWindow, executed_twice: CampaignRun
) -> None:
    person = shared_window.open(Session(executed_twice.history, executed_twice.checker))
    person.press("F5")
    person.press("End")

    assert view(person).verdict.text()
    assert view(person).verdict.property("tone") == "broken"


@pytest.mark.slow
def test_a_long_verdict_hides_no_bars_in_a_small_window(
    shared_window: SharedWindow, executed_twice: CampaignRun
) -> None:
    person = shared_window.open(Session(executed_twice.history, executed_twice.checker))
    person.window.resize(1280, 720)
    person.window.layouts.choose(LESSON)
    person.press("F5")
    person.press("End")
    QApplication.processEvents()

    QTest.keyClick(view(person).chart, Qt.Key.Key_Up)
    QApplication.processEvents()

    bars = view(person).chart.viewport()
    assert bars.visibleRegion().boundingRect() == bars.rect()


@pytest.mark.slow
def test_the_panel_uses_the_dark_theme(person: Person) -> None:
    person.press("F5")
    answered(person)
    before = view(person).chart.viewport().grab().toImage()
    person.window.set_theme(DARK)

    assert view(person).chart.viewport().grab().toImage() != before


@pytest.mark.slow
def test_another_session_resets_the_panel(person: Person) -> None:
    person.press("F5")
    answered(person)
    QTest.keyClick(view(person).chart, Qt.Key.Key_Up)
    person.window.controller.open(Session.of_settings(Settings(seed=5)))

    assert view(person)._empty.isVisible()
    assert view(person).chart.accessibleName()


@pytest.mark.slow
def test_a_narrow_chart_shows_as_much_time_as_a_wider_one(person: Person) -> None:
    chart, spans = ClientsChart(), []
    for width in (300, 500):
        chart._window.resize(width)
        spans.append(chart._window.scale.end_us - chart._window.scale.start_us)
    assert spans[0] == pytest.approx(spans[1])


@pytest.mark.slow
def test_a_resting_lesson_shows_no_later_response(person: Person) -> None:
    person.press("F5")
    answered(person)
    session = person.session
    session.spoilers.of_story = lambda: NO_SECRETS
    session.seek_event(session.count - 2)
    session.come_to_rest()
    view(person).show_seen(seen=True)
    view(person).show_session(session)
    assert only(person).answer is None


@pytest.mark.slow
def test_empty_rows_give_way_to_a_waiting_client(person: Person) -> None:
    person.elect()
    play(person.session, "; ".join(f"request x=1 from C{number}" for number in range(1, 13)))
    while person.session.moment.time_us < 4_000_000:
        person.session.step()
    play(person.session, "request x=2 from C13")
    person.press("F5")

    assert view(person).chart._seen().clients == (-13,)


def without_a_majority(shared_window: SharedWindow, settings: Settings) -> ClientsView:
    session = Session.of_settings(settings)
    session.advance_to(ms(500))
    for server in (1, 2):
        session.dispatch(Crash(server))
    session.advance_to(ms(2_000))
    person = shared_window.open(session)
    person.window.context.actions["clients"].trigger()
    return view(person)


@pytest.mark.slow
def test_a_load_has_three_rows_however_many_clients_it_needs(shared_window: SharedWindow) -> None:
    seen = without_a_majority(shared_window, Settings(servers=3, load=50)).chart._seen()

    assert (seen.clients, seen.load_rows) == ((), LOAD_ROWS)


@pytest.mark.slow
def test_the_stall_of_one_patient_client_leads(shared_window: SharedWindow) -> None:
    panel = without_a_majority(shared_window, Settings(servers=3, requests_us=ms(100)))

    assert stall_words(Stall(ms(500), ms(2_000), is_cut_off=True)) in panel.writes.text()
