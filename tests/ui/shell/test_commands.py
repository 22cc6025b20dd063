"""Tests that every command works in a window in which no panel was opened."""

from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from PySide6.QtCore import QCoreApplication, QEvent
from PySide6.QtWidgets import QApplication, QDialog, QFileDialog
from pytestqt.qtbot import QtBot

from raftviz.core.explain.findings.election_start import is_win, leader_at
from raftviz.core.properties.properties import ELECTION_SAFETY, Violation
from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.session.edits import add_bookmark
from raftviz.core.session.selection import PickedClient, PickedMessage, PickedServer
from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import NEVER, ms
from raftviz.raft.cluster import Options
from raftviz.teaching.lessons.library.catalog import plans_in, shipped_folder
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.tools.search.results import SearchFinding
from raftviz.ui.base.preferences import Preferences
from raftviz.ui.base.session.command_type import WindowCommand
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.base.widgets.background_job import BackgroundJob
from raftviz.ui.shell.command_table import COMMANDS
from raftviz.ui.shell.main_window import MainWindow
from raftviz.ui.tools.live.controller import LiveController
from tests.core.session.sample_runs import ELECTED, played
from tests.ui.user import ManualClock, Person

pytestmark = pytest.mark.long

SETTINGS = Settings(servers=9, members=7, seed=4, requests_us=ms(20), options=Options(batch=3))
SITES = "raft 2\ncluster 3\nsite Oslo S1 S2\nsite Rome S3\nround-trip Oslo Rome 30ms\n"
FOUND = SearchFinding(found=True, variant="vote_not_persisted", session="raftviz 1\n")


@pytest.fixture
def fresh(
    qapp: QApplication, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> Iterator[Callable[[], Person]]:
    """Return a function that creates a window without open panels, and closes the previous one.

    The windows are not shown, because Qt would then create the visible panels.
    """
    monkeypatch.setattr(QFileDialog, "getOpenFileName", lambda *_: ("", ""))
    monkeypatch.setattr(BackgroundJob, "begin", lambda *_: None)
    monkeypatch.setattr("raftviz.core.session.event_search.MAX_NEW_EVENTS", 400)
    made: list[MainWindow] = []

    def close() -> None:
        for window in made:
            for dialog in window.findChildren(QDialog):
                dialog.close()
            window.filing.let_go()
            window.close()
            window.deleteLater()
        made.clear()
        QCoreApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete.value)

    def make() -> Person:
        close()  # Otherwise, Qt would also apply each theme and text size to the previous windows.
        clock = ManualClock()
        controller = SessionController(Session.of_settings(SETTINGS), clock=clock)
        progress = ProgressStore(tmp_path / "progress.sqlite")
        window = MainWindow(controller, preferences=Preferences(), progress=progress)
        window.context.preferences.lesson_folder = str(tmp_path / "lessons")
        made.append(window)
        return Person(window, clock)

    yield make
    close()


def is_fresh(person: Person) -> bool:
    window = person.window
    return not window.isVisible() and all(later.view is None for later in window.panels.values())


def run(qtbot: QtBot, person: Person, command: WindowCommand) -> None:
    """Run an enabled command. If it fails, the error names the command."""
    person.window.update_actions()
    action = person.window.command_actions[command.id]
    # Qt ignores triggers of disabled actions.
    assert action.isEnabled(), f"{command.id} is disabled"
    with qtbot.capture_exceptions() as exceptions:
        action.trigger()
    assert not exceptions, f"{command.id}: {exceptions[0][1]!r}"


def test_commands_run_before_any_panel_has_been_opened(
    fresh: Callable[[], Person], qtbot: QtBot
) -> None:
    person = fresh()
    for command in [command for command in COMMANDS if command.can(person.window.context)]:
        # A command with the id of a panel only opens this panel.
        is_ready = command.id in person.window.panels or is_fresh(person)
        if not is_ready or not command.can(person.window.context):
            person = fresh()
        run(qtbot, person, command)


def test_commands_run_as_soon_as_their_conditions_are_met(
    fresh: Callable[[], Person], qtbot: QtBot, tmp_path: Path
) -> None:
    person = fresh()
    left = [command for command in COMMANDS if not command.can(person.window.context)]
    for _ in situations(person, tmp_path):
        for command in list(left):
            if command.can(person.window.context):
                run(qtbot, person, command)
                left.remove(command)
                if command.id == "take-over":  # The simulation would wait for an answer.
                    person.window.context.modes.leave()
    assert [command.id for command in left] == []


def gathers(record: Record) -> bool:
    host = record.after
    return isinstance(host, Host) and host.is_up and host.batch_us < NEVER


def writes(record: Record) -> bool:
    host = record.after
    return isinstance(host, Host) and host.is_up and bool(host.disk.writes)


def applies(record: Record) -> bool:
    host = record.after
    return isinstance(host, Host) and host.is_up and bool(host.applies)


def trigger(person: Person, *commands: str) -> None:
    for command in commands:
        person.window.command_actions[command].trigger()


def situations(person: Person, folder: Path) -> Iterator[None]:
    """Yield after each preparation, such as a selection. Preparations that open panels are last."""
    yield from selections(person)
    yield from edits(person)
    person.window.lessons.choose_folder(str(folder))
    yield
    yield from layouts(person)
    yield from panels(person)
    person.window.controller.open(played(SITES))
    yield
    yield from lessons(person)
    yield from homework(person, folder)
    person.window.filing.let_go()
    person.window.class_plans.open(str(next(plans_in(shipped_folder()))))
    trigger(person, "present")
    yield
    person.window.context.get(LiveController)._cluster = FakeCluster()
    yield


class FakeCluster:
    """A real cluster in which S3 has lost its data."""

    lost = frozenset({3})

    def replace_lost(self) -> None:
        pass

    def close(self) -> None:
        pass


def selections(person: Person) -> Iterator[None]:
    """Select servers, clients and messages.

    Repeat this several times, because a command may remove an object that another one needs.
    """
    controller = person.window.controller
    for wanted in (gathers, gathers, gathers, gathers, writes, writes):
        assert person.session.step_to(wanted)
        last = person.session.moment.last
        assert last is not None
        controller.select(PickedServer(last.part))
        yield
    for line in ("apply 20ms", "request x=1"):
        controller.actions.dispatch(act_from_text(line, len(person.state.hosts)))
    assert person.session.step_to(applies)
    controller.select(PickedServer(person.session.moment.last.part))
    yield
    controller.select(PickedClient(-1))
    yield
    for _ in range(6):
        assert person.session.step_to(lambda record: bool(record.flights))
        controller.select(PickedMessage(max(person.state.flights)))
        yield
    if leader_at(person.session.moment) is None:  # A command may have removed the leader.
        assert person.session.step_to(is_win)
    trigger(person, "select-9")
    yield
    trigger(person, "select-1", "crash")
    yield


def edits(person: Person) -> Iterator[None]:
    session, controller = person.session, person.window.controller
    trigger(person, "select-2", "crash", "undo")
    yield
    trigger(person, "select-3", "isolate")
    yield
    trigger(person, "isolate")
    yield
    controller.actions.dispatch(acts.EnableVariant("vote_not_persisted"))
    yield
    controller.edits.apply(lambda: add_bookmark(session))
    yield
    trigger(person, "home", "crash")  # opens a second branch
    yield
    two = frozenset({1, 2})
    session.checker.violations.append(
        Violation(ELECTION_SAFETY, session.branch.number, 0, 0, "Two lead.", two, 0)
    )
    yield


def layouts(person: Person) -> Iterator[None]:
    trigger(person, "present")
    yield
    trigger(person, "present")
    comparing = person.window.controller.comparing
    comparing.start(person.session.history.root)
    yield
    comparing.stop()


def panels(person: Person) -> Iterator[None]:
    trigger(person, "next")
    yield
    person.window.controller.open(played(ELECTED))
    trigger(person, "why", "why-up")
    yield
    trigger(person, "why-back")
    yield
    trigger(person, "find")
    person.window.panels["rules"].view.searches.finding = FOUND
    yield


def lessons(person: Person) -> Iterator[None]:
    lessons = person.window.lessons
    for _ in range(2):
        lessons.open("a-leader-falls")
        lessons.steps.go(1)
        lessons.steps.go(0)
        yield
    lessons.open(str(next(plans_in(shipped_folder()))))
    yield
    lessons.open("three-of-five")
    trigger(person, "select-4", "crash", "select-5", "crash", "request", "play")
    person.wait(60.0, frames=100)
    yield


def homework(person: Person, folder: Path) -> Iterator[None]:
    path = folder / "week.plan.md"
    path.write_text("- 3 points: [A leader crashes](lesson:a-leader-falls)\n", encoding="utf-8")
    person.window.context.preferences.homework = str(path)
    yield
