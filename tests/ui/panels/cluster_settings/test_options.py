"""The options in the form with the settings of a cluster, and the dialog *New cluster*."""

import pytest
from PySide6.QtCore import QPoint, QPointF, Qt
from PySide6.QtGui import QWheelEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QWidget
from pytestqt.qtbot import QtBot

from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.session.session import Session
from raftviz.core.sim.server_settings import settings_of
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.files.trace_files import open_recording
from raftviz.raft.cluster import READS
from raftviz.resources import asset_path
from raftviz.ui.base.widgets.number_input import OUT_OF_RANGE
from raftviz.ui.panels.cluster_settings.new_cluster_dialog import NewCluster
from tests.ui.panels.cluster_settings.value_input import type_value
from tests.ui.user import Person, SharedWindow


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    person = shared_window.open(Session.of_settings(Settings(seed=4, members=3)))
    person.click_button("load")
    return person


def controls(person: Person) -> dict[str, QWidget]:
    options = person.window.cluster_settings.popover.form.options
    return {name: option.field for name, option in options.items()}


def click(person: Person, option: str) -> None:
    box = controls(person)[option]
    QTest.mouseClick(box, Qt.MouseButton.LeftButton, pos=QPoint(8, box.height() // 2))


@pytest.mark.slow
@pytest.mark.parametrize("option", ["pre_vote", "check_quorum"])
def test_a_click_switches_an_option_on_and_off(person: Person, option: str) -> None:
    click(person, option)
    assert person.state.network.options[option] is True
    click(person, option)
    assert person.state.network.options[option] is False


@pytest.mark.slow
def test_the_controls_show_the_options_at_the_selected_time(person: Person) -> None:
    box = controls(person)["pre_vote"]
    person.press("Alt+Shift+Right")
    click(person, "pre_vote")
    assert box.isChecked()
    person.press("Home")
    assert not box.isChecked()
    person.press("End")
    assert box.isChecked()
    person.press("Ctrl+Z")
    assert not box.isChecked()


def test_the_option_for_reads_can_be_selected_with_the_keyboard(person: Person) -> None:
    box = controls(person)["reads"]
    box.setFocus()
    for reads in READS[1:]:
        QTest.keyClick(box, Qt.Key.Key_Down)
        assert person.state.network.options["reads"] == reads


@pytest.mark.parametrize("option", ["reads", "sessions"])
def test_the_mouse_wheel_scrolls_the_page_and_changes_no_option(
    person: Person, option: str
) -> None:
    box: QWidget = controls(person)[option]
    middle = QPointF(box.rect().center())
    down = QWheelEvent(
        middle, box.mapToGlobal(middle), QPoint(), QPoint(0, -120), Qt.MouseButton.NoButton,
        Qt.KeyboardModifier.NoModifier, Qt.ScrollPhase.NoScrollPhase, False,
    )  # fmt: skip
    QApplication.sendEvent(box, down)
    assert not person.state.network.options


def test_each_option_has_a_description(person: Person) -> None:
    assert all(field.toolTip() for field in controls(person).values())


def test_an_option_applies_only_to_the_selected_server(person: Person) -> None:
    person.click_server(2)
    click(person, "pre_vote")
    options, network = person.session.history.settings.options, person.state.network
    assert [network.current_options(options, server).pre_vote for server in (1, 2)] == [False, True]


def test_a_setting_of_the_start_is_shown_but_cannot_change(person: Person) -> None:
    members = controls(person)["members"]
    assert (members.value(), members.isEnabled()) == (3, False)


def test_a_refused_option_shows_its_old_value(person: Person) -> None:
    person.click_button("whiteboard")
    click(person, "check_quorum")
    assert not person.state.network.options
    assert not controls(person)["check_quorum"].isChecked()


@pytest.mark.slow
def test_a_new_cluster_starts_with_the_values_of_the_sliders(person: Person) -> None:
    person.window.cluster_settings.popover.new_cluster.click()
    dialog = person.window.findChild(NewCluster)
    dialog.more.click()
    dialog.form.editors["Writes"].chosen.emit((0, 0))
    type_value(dialog.form.editors["Latency"], "40-60")
    settings = person.session.history.settings
    assert (settings.latency_us, settings.requests_us) == ((ms(40), ms(60)), 0)


@pytest.mark.slow
def test_an_invalid_value_starts_no_cluster(person: Person) -> None:
    before = person.session
    person.window.context.actions["new"].trigger()
    dialog = person.window.findChild(NewCluster)
    dialog.more.click()
    QTest.qWaitForWindowActive(dialog)
    type_value(dialog.form.editors["Latency"], "soon")
    assert person.session is before
    assert dialog.error.isVisible()
    assert dialog.error.text().startswith("Latency: ")


@pytest.mark.slow
def test_an_invalid_value_stays_in_its_field_and_blocks_every_click(person: Person) -> None:
    before = person.session
    person.window.context.actions["new"].trigger()
    dialog = person.window.findChildren(NewCluster)[-1]
    dialog.more.click()
    field = dialog.form.editors["Latency"].field
    field.insert("soon")
    typed = field.text()
    for _ in range(2):
        dialog.create_button.click()
    assert (person.session is before, field.text()) == (True, typed)
    dialog.reject()


def test_the_options_of_a_recording_cannot_change(shared_window: SharedWindow) -> None:
    session = open_recording(str(asset_path("traces") / "two-leaders.jsonl"))
    person = shared_window.open(session)
    person.click_button("load")
    assert not any(field.isEnabled() for field in controls(person).values())


def test_the_number_of_sessions_can_change_at_any_time(person: Person) -> None:
    box = controls(person)["sessions"]
    box.setFocus()
    QTest.keyClick(box, Qt.Key.Key_Up)
    QTest.keyClick(box, Qt.Key.Key_Up)
    assert person.state.network.options["sessions"] == 2
    person.press("Ctrl+Z")
    assert box.value() == 1


@pytest.mark.slow
def test_too_many_servers_start_no_cluster_and_the_limit_is_named(
    person: Person, qtbot: QtBot
) -> None:
    before = person.session
    person.window.context.actions["new"].trigger()
    dialog = person.window.findChildren(NewCluster)[-1]
    dialog.more.click()
    dialog.activateWindow()
    qtbot.waitUntil(lambda: QApplication.activeWindow() is dialog)
    type_value(dialog.form.options["servers"], "11")
    QTest.mouseClick(dialog.create_button, Qt.MouseButton.LeftButton)
    assert person.session is before
    assert dialog.error.text().endswith(OUT_OF_RANGE.format(1, 9))
    dialog.reject()


def resized(person: Person, size: int) -> Session:
    """Choose *Number of servers*, and return the new run."""
    person.window.context.actions["cluster-size"].trigger()
    person.window.findChildren(NewCluster)[-1].presets[size].click()
    person.window.controller.pause()
    return person.session


@pytest.mark.slow
def test_another_number_of_servers_keeps_the_settings(shared_window: SharedWindow) -> None:
    def usual(session: Session) -> tuple[object, ...]:
        now = session.moment
        load = max(client.every_us for client in now.state.clients.values())
        return settings_of(now.history.settings, now.network), now.network.quality, load

    session = Session.of_settings(Settings(variants=("hand_over_too_early",), batch_us=ms(9)))
    for line in (
        *("election-timeout 400..900ms", "heartbeat 80ms", "disk 30ms", "apply 20ms", "clock 110%"),
        *("latency 40ms", "loss 5%", "requests every 250ms", "option pre_vote on"),
    ):
        session.dispatch(act_from_text(line, 5))
    before = usual(session)
    person = shared_window.open(session)
    new = resized(person, 3)
    assert (len(new.moment.servers), new.history.settings.batch_us) == (3, ms(9))
    assert usual(new) == before
