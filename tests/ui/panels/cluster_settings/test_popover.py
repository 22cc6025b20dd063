"""The popover with the settings of a cluster, used with the mouse and the keyboard."""

import pytest
from PySide6.QtCore import QPoint, QRect
from PySide6.QtGui import QAccessible
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QComboBox

from raftviz.core.session.selection import PickedLink, PickedServer
from raftviz.core.session.session import RECORDING, Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.server_settings import settings_of
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.resources import asset_path
from raftviz.ui.panels.cluster_settings.effects import Effects
from raftviz.ui.panels.cluster_settings.rows import ROWS
from raftviz.ui.panels.selection.model import inspect_server
from raftviz.ui.shell.context_menu import context_actions
from tests.ui.panels.cluster_settings.value_input import LEFT, Key, type_value
from tests.ui.user import quiet_session
from tests.ui.worlds import notes_in


@pytest.fixture
def person(shared_window):
    user = shared_window.open(quiet_session())
    user.click_button("load")
    QApplication.processEvents()
    return user


@pytest.fixture
def popover(person):
    return person.window.cluster_settings.popover


def performed(person):
    return [record.event.act for record in person.session.branch.acts(0, person.session.count)][
        ::-1
    ]


def drag(slider, start, *numbers, handle=0, releases=True):
    def place(number):
        return QPoint(round(slider.x_of(number, handle)), slider.height() // 2)

    QTest.mousePress(slider, LEFT, pos=place(start))
    for number in numbers:
        QTest.mouseMove(slider, place(number))
    if releases:
        QTest.mouseRelease(slider, LEFT, pos=place((start, *numbers)[-1]))


@pytest.mark.slow
def test_one_drag_in_the_past_is_one_action_one_branch_and_one_undo_step(person, popover):
    person.window.controller.seek(ms(400))
    person.click_server(2)
    drag(popover.editors["Disk"].slider, ms(1), ms(10), ms(100), ms(500))
    assert performed(person) == [acts.SetDisk((ms(500), ms(500)), 2)]
    assert len(person.session.history.visible) == 2
    assert person.window.controller.edits.undo_stack.count() == 1


@pytest.mark.slow
def test_a_handle_follows_the_pointer_after_the_width_has_changed(popover):
    slider = popover.editors["Heartbeat"].slider
    drag(slider, *slider.values, releases=False)
    slider.resize(2 * slider.width(), slider.height())
    QTest.mouseMove(slider, QPoint(round(slider.x_of(ms(100))), slider.height() // 2))
    assert tuple(slider.values) == (ms(100),)
    slider.cancel()
    slider.resize(slider.width() // 2, slider.height())


@pytest.mark.slow
def test_a_held_key_is_one_action(person, popover):
    slider = popover.editors["Heartbeat"].slider
    slider.handles[0].setFocus()
    for _ in range(3):
        QTest.keyClick(slider.handles[0], Key.Key_Right)
    assert performed(person) == []
    assert slider.settling.isActive()
    slider.settling.timeout.emit()
    assert performed(person) == [acts.SetHeartbeat(ms(100))]


@pytest.mark.slow
def test_esc_cancels_a_gesture_before_it_closes_the_popover(person, popover):
    handle = popover.editors["Loss"].slider.handles[0]
    QTest.keyClick(handle, Key.Key_End)
    QTest.keyClick(handle, Key.Key_Escape)
    assert popover.isVisible()
    QTest.keyClick(handle, Key.Key_Escape)
    assert not popover.isVisible()
    assert performed(person) == []


@pytest.mark.slow
def test_an_unfinished_gesture_applies_to_the_server_on_which_it_began(person, popover):
    person.click_server(2)
    QTest.keyClick(popover.editors["Clock"].slider.handles[0], Key.Key_End)
    person.window.controller.select(PickedServer(3))
    assert performed(person) == [acts.SetClock(4.0, 2)]


@pytest.mark.slow
def test_a_handle_of_a_range_pushes_the_other_handle(person, popover):
    drag(popover.editors["Election timeout"].slider, ms(300), ms(20), handle=1)
    assert performed(person) == [acts.SetElectionTimeout((ms(20), ms(20)))]


@pytest.mark.slow
def test_the_warning_appears_during_the_drag_and_the_value_is_allowed(person, popover):
    slider = popover.editors["Heartbeat"].slider
    assert not popover.note.isVisible()
    drag(slider, ms(50), ms(500), releases=False)
    assert "§5.6" in popover.note.text()
    slider.finish()
    assert performed(person) == [acts.SetHeartbeat(ms(500))]


def test_the_sliders_apply_to_the_selected_link_or_with_the_switch_to_all(person, popover):
    assert person.window.command_actions["load"] in context_actions(
        person.window.context, PickedLink(1, 2)
    )
    type_value(popover.editors["Loss"], "30")
    assert not popover.editors["Disk"].slider.isVisible()
    popover.for_all.click()
    type_value(popover.editors["Latency"], "20-30")
    assert performed(person) == [acts.SetLoss(0.3, (1, 2)), acts.SetLatency((ms(20), ms(30)))]


@pytest.mark.slow
def test_the_latency_of_a_server_changes_all_its_links(person, popover):
    person.click_server(2)
    type_value(popover.editors["Latency"], "0.1s")
    network = person.state.network
    assert {network.quality_of(other, 2).latency_us for other in (1, 3, 4, 5)} == {
        (ms(100), ms(100))
    }
    assert network.quality_of(1, 3) == network.quality
    assert len(performed(person)) == 1


@pytest.mark.slow
def test_the_values_follow_the_displayed_time(person, popover):
    editor = popover.editors["Heartbeat"]
    type_value(editor, "80")
    assert editor.slider.values == [ms(80)]
    person.window.controller.seek(ms(100))
    assert editor.slider.values == [ms(50)]


@pytest.mark.slow
def test_reset_gives_a_server_the_value_of_the_others(person, popover):
    person.click_server(2)
    editor = popover.editors["Disk"]
    type_value(editor, "500")
    editor.reset.click()
    settings = person.session.history.settings
    assert settings_of(settings, person.state.network, 2).disk_us == settings.disk_us
    assert not editor.reset.isVisible()


@pytest.mark.parametrize("text", ["0", "-5", "soon", "", "9..3", "5 for S9"])
def test_an_invalid_value_is_explained_and_changes_nothing(person, popover, text):
    editor = popover.editors["Election timeout"]
    type_value(editor, f"{text} ")
    assert popover.note.isVisible()
    assert performed(person) == []


@pytest.mark.parametrize("row", ROWS, ids=lambda row: row.title)
def test_each_stop_of_a_scale_can_be_typed_as_it_is_shown(row):
    for stop in row.scale.stops:
        span = row.dragged(stop, stop)
        assert row.parse(row.text(span)) == pytest.approx(span)


def test_the_regular_requests_can_be_set(person, popover):
    type_value(popover.editors["Writes"], "50")
    assert person.state.clients[-1].every_us == ms(20)


def test_a_new_deadline_keeps_the_load(person, popover):
    type_value(popover.editors["Load"], "50")
    type_value(popover.editors["Deadline"], "400")
    load = person.state.network.load
    assert (load.rate, load.deadline_us) == (50, ms(400))


def test_playback_continues_and_the_response_time_is_shown(person, popover):
    popover.send.click()
    type_value(popover.editors["Loss"], "1")
    assert person.session.playback.playing
    person.session.step_to(lambda record: record.part < 0 and not record.after.operation)
    record = person.session.moment.last
    person.window.controller.refresh()
    assert (
        str(round((record.time_us - record.before.operation.invoked_us) / 1000))
        in popover.took.text()
    )


@pytest.mark.slow
@pytest.mark.parametrize(("size", "scale"), [((1366, 768), 1.0), ((1024, 700), 1.5)])
def test_the_popover_covers_neither_the_stage_nor_the_play_bar(person, popover, size, scale):
    window = person.window
    window.looks.choose_text_scale(scale)
    window.resize(*size)
    for _ in range(5):
        QApplication.processEvents()
    for part in (window.stage, window.play_bar):
        assert not popover.geometry().intersects(QRect(part.mapTo(window, QPoint()), part.size()))
    assert popover.form.width() < popover.width()


def test_a_screen_reader_can_read_and_move_a_handle(person, popover):
    slider = popover.editors["Heartbeat"].slider
    access = QAccessible.queryAccessibleInterface(slider.handles[0])
    assert access.role() == QAccessible.Role.Slider
    assert "50" in access.text(QAccessible.Text.Name)
    slider.handles[0].setValue(slider.scale.stops.index(ms(100)))
    slider.settling.timeout.emit()
    assert performed(person) == [acts.SetHeartbeat(ms(100))]


@pytest.mark.slow
def test_a_challenge_disables_the_sliders_that_it_does_not_allow(person, popover):
    person.window.filing.let_go()
    person.window.lessons.open("leaderless")
    assert not any(editor.slider.isEnabled() for editor in popover.editors.values())
    assert popover.note.text()
    person.window.lessons.active.close()


@pytest.mark.slow
def test_an_option_command_changes_only_the_selected_server(person):
    person.click_server(3)
    person.press("Alt+Shift+T")
    assert performed(person) == [acts.SetOption("campaign", False, 3)]
    assert not person.window.command_actions["campaign"].isChecked()
    person.click_server(2)
    assert person.window.command_actions["campaign"].isChecked()


@pytest.mark.slow
def test_a_disk_can_be_backed_up_wiped_and_restored(person):
    person.click_server(2)
    for command in ("backup", "crash", "wipe", "restore-backup"):
        person.window.command_actions[command].trigger()
    assert performed(person) == [acts.Backup(2), acts.Crash(2), acts.Wipe(2), acts.RestoreBackup(2)]


def test_a_server_that_differs_has_a_badge_and_a_row_in_the_inspector(person):
    person.window.controller.actions.dispatch(acts.SetDisk((ms(500), ms(500)), 2))
    ((server, notes),) = notes_in(person.session.moment).items()
    assert server == 2
    assert any("500" in note for note in notes)
    assert any("500" in str(row.text) for row in inspect_server(person.session.moment, 2).rows)


def test_a_cluster_with_a_short_election_timeout_hardly_has_a_leader(person, popover):
    type_value(popover.editors["Election timeout"], "10-12")
    person.session.advance_to(person.session.time_us + ms(100))
    effects = Effects()
    effects.follow(person.session.moment)
    assert 0 < effects.leader_share(person.session.time_us) < 0.9


def test_the_popover_stays_in_front_of_the_inspector(person, popover):
    person.click_server(2)
    QApplication.processEvents()
    assert popover.isAncestorOf(person.window.childAt(popover.geometry().center()))


@pytest.mark.slow
def test_the_popover_closes_if_the_user_opens_a_panel_behind_it(person, popover):
    person.press("Q")
    QApplication.processEvents()
    assert not popover.isVisible()


def test_a_recording_disables_all_sliders_and_says_why(person, popover):
    person.window.filing.let_go()
    person.window.opener.open_path(str(asset_path("traces", "two-leaders.jsonl")))
    assert not any(editor.slider.isEnabled() for editor in popover.editors.values())
    assert RECORDING in popover.note.text()


def test_a_server_outside_the_cluster_can_become_a_learner(shared_window):
    person = shared_window.open(Session.of_settings(Settings(servers=4, members=3)))
    person.session.advance_to(ms(600))
    person.window.controller.select(PickedServer(4))
    person.window.command_actions["learner"].trigger()
    assert performed(person) == [acts.SetLearners((4,))]


@pytest.mark.slow
@pytest.mark.parametrize(("size", "scale"), [((1366, 768), 1.0), ((1024, 700), 1.5)])
def test_the_response_times_and_the_choices_are_not_cut_off(person, popover, size, scale):
    person.window.looks.choose_text_scale(scale)
    person.window.resize(*size)
    person.window.controller.travel(lambda: person.session.advance_to(ms(1620)))
    for _ in range(5):
        QApplication.processEvents()
    took = popover.took
    assert took.text().count(" ms") == 3
    assert took.height() >= took.heightForWidth(took.width())
    for box in popover.findChildren(QComboBox):
        assert box.width() >= box.sizeHint().width()
    assert popover.form.visibleRegion().boundingRect().width() == popover.form.width()
