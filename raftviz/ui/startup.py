"""Opens the main window at startup. Without a screen, runs the simulation and saves a screenshot."""

import os
from collections.abc import Sequence
from itertools import count
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtCore import QDeadlineTimer, QEventLoop, QThread, QTimer
from PySide6.QtWidgets import QApplication

from raftviz.core.sim.units import ms
from raftviz.files.document_kind import (
    LESSONS,
    DocumentKind,
    is_deck,
    kind_of_file,
    several_files_fault,
)
from raftviz.files.scenario_files import UnreadableError, is_bundled, path_of, with_pipes_copied
from raftviz.system.input_copy import InputName
from raftviz.system.plurals import counted
from raftviz.system.text_rules import without_control_characters
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.ui.base.preferences import Preferences, saved_settings
from raftviz.ui.base.qt.reader_events import without_reader_events
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.home.page import HomePage
from raftviz.ui.qapplication import application, dead_display_sentence, has_screen
from raftviz.ui.shell.main_window import MainWindow

if TYPE_CHECKING:
    from raftviz.core.session.session import Session
    from raftviz.files.session_file import SessionFile
    from raftviz.ui.base.session.controller import SessionController

# Modules that the home page does not need are imported inside functions, so that it appears sooner.
# ruff: noqa: PLC0415

_EXPOSURE_MS = 500
"""The longest wait in ms for the desktop to show the window. A minimized window is never shown."""

_RECOVERY_MS = 300
"""After a crash, a new window waits this time in ms before it offers to restore sessions."""


def data_folder() -> Path:
    """Return the folder for the progress in lessons and for automatic copies of sessions."""
    from platformdirs import user_data_path

    return user_data_path("raftviz")


def progress_path() -> Path:
    """Return the file with the progress of all students on this computer."""
    return data_folder() / "progress.sqlite"


def show(scenario: str | None, *others: str, in_window: bool = False) -> int:
    """Open the window, wait until it is closed, and return the exit status.

    ``scenario`` is the name of a scenario, or the path of a scenario, recording or lesson. If
    ``in_window`` is True, errors appear in the window instead of the terminal. Only logs can be opened
    together with ``others``.

    Without a screen, run the simulation, print a summary and save a screenshot.

    Raises UnreadableError if the file cannot be read, the display cannot be used or the screenshot
    cannot be saved.
    """
    if scenario is None and has_screen() and _preferences().welcome:
        window = show_home_page()
        start_home_cluster(window)
        build_behind_home_page(window)
        if window.isHidden():  # The user has already closed it.
            return 0
        _show(window)
        return _run(window)
    return _show_document(scenario, others, in_window=in_window)


def show_home_page() -> MainWindow:
    """Return a window that has only the home page, as soon as the page is painted.

    Clicks and keys wait in Qt's queue until the cluster of the page runs.
    """
    window = _window(None)
    HomePage(window.preferences, window.progress, window.theme).cover(window)
    window.show()
    deadline = QDeadlineTimer(_EXPOSURE_MS)
    while not (window.windowHandle().isExposed() or deadline.hasExpired()):
        QThread.msleep(1)
        QApplication.processEvents(QEventLoop.ProcessEventsFlag.ExcludeUserInputEvents)
    QApplication.processEvents(QEventLoop.ProcessEventsFlag.ExcludeUserInputEvents)
    return window


@without_reader_events()
def start_home_cluster(window: MainWindow) -> None:
    """Let the cluster of the home page play."""
    _home_page(window).start_cluster()


def build_behind_home_page(window: MainWindow) -> None:
    """Create the workbench with a new cluster. Meanwhile, the home page reacts to the user."""
    from raftviz.files.startup_document import open_document
    from raftviz.ui.shell.deferred_build import DeferredBuild

    @without_reader_events()
    def build() -> None:
        window.build(_controller(open_document(None)[0], window.preferences))
        window.home.show(_home_page(window))

    DeferredBuild(_home_page(window), build).run()


def _home_page(window: MainWindow) -> HomePage:
    page = window.findChild(HomePage)
    assert page is not None
    return page


def _show_document(scenario: str | None, others: Sequence[str], *, in_window: bool) -> int:
    from raftviz.core.session.session import Session
    from raftviz.files.startup_document import FIRST_CLUSTER, open_document

    if scenario is None:
        return show_session(open_document(None)[0], play=True)
    files = with_pipes_copied([scenario, *others])
    are_slides = all(map(is_deck, files)) and has_screen()
    if others and not are_slides and (fault := several_files_fault(files)):
        raise UnreadableError(fault)
    name, is_file = os.fspath(files[0]), isinstance(files[0], str)
    kind = DocumentKind.LOG if others else kind_of_file(files[0])
    if kind is DocumentKind.LOG and not has_screen():
        return _print_report(files)
    has_dialog = kind in (DocumentKind.HOMEWORK, DocumentKind.EXAM) and has_screen()
    if kind is DocumentKind.LOG or has_dialog or are_slides or (in_window and is_file):
        return show_session(Session.of_settings(FIRST_CLUSTER), play=False, files=files)
    if kind in LESSONS:
        return show_lesson(name)
    session, opening = open_document(name)
    if opening is None:
        return show_session(session, play=True, words=session.notice)
    from raftviz.files.session_file import SessionFile

    path = path_of(name)
    is_saved = is_file and not is_bundled(path)
    filed = SessionFile(opening.session, opening, path.absolute()) if is_saved else None
    if is_bundled(path):
        opening.session.go_to_start()
        if has_screen():
            opening.session.go_to_outcomes()
    waits = opening.has_cursor or is_bundled(path)
    return show_session(opening.session, play=not waits, filed=filed, words=opening.notice)


def show_session(
    session: "Session",
    *,
    play: bool,
    filed: "SessionFile | None" = None,
    words: str = "",
    files: Sequence[InputName] = (),
) -> int:
    """Open the window with a session, wait until it is closed, and return the exit status."""
    if not has_screen():
        return _show_without_screen(session)
    window = _window(session)
    if filed is not None:
        window.filing.adopt(filed)
    _show(window)
    if words:
        window.controller.show_status(words)
    if play:
        window.controller.play()
    if files:
        QTimer.singleShot(0, window, lambda: window.opener.open_paths(files))
    return _run(window)


def show_lesson(name: str) -> int:
    """Open the window with a lesson, given by name or path. ``#`` and the id of a step can follow a name.

    Raises UnreadableError if the lesson cannot be read or no screen is available.
    """
    from raftviz.core.session.session import Session
    from raftviz.files.startup_document import FIRST_CLUSTER
    from raftviz.teaching.lessons.library.catalog import find_lesson
    from raftviz.teaching.lessons.library.source import LessonNotFoundError

    step = ""
    if "#" in name and not name.lower().endswith(".md"):
        name, _, step = name.rpartition("#")  # The path of a file can contain this sign, too.
    try:
        source = find_lesson(name, _preferences().lesson_folders, step)
    except LessonNotFoundError as error:
        raise UnreadableError(str(error)) from error
    if not has_screen():
        raise UnreadableError("Lessons need a display, but none was found.")
    window = _window(Session.of_settings(FIRST_CLUSTER))
    try:
        window.lessons.load(str(source), step, resumes=True)
    except LessonNotFoundError as error:
        window.deleteLater()
        raise UnreadableError(str(error)) from error
    _show(window)
    return _run(window)


def _run(window: MainWindow) -> int:
    """Process events until the window is closed. Return the exit status."""
    from raftviz.ui.shell.panel_preparation import PanelPreparation
    from raftviz.ui.shell.termination_signals import TerminationSignals

    PanelPreparation(window.controller, lambda: window.home.is_playing)
    with TerminationSignals(window):
        return QApplication.exec()


def _show(window: MainWindow) -> None:
    """Show the window, and regularly save copies of changed sessions and lessons.

    After a crash, offer to restore these copies.
    """
    from raftviz.ui.base.files.autosave import AutosaveController
    from raftviz.ui.teaching.lessons.writing.drafts import DraftEditor, LessonDrafts

    def open_editor() -> DraftEditor:
        from raftviz.ui.teaching.lessons.writing.editor import editor_of

        return editor_of(window.context)

    window.stage.motion.source = window.context.controller
    window.show()
    autosave = AutosaveController(
        window.context, window.filing, window.opener, data_folder() / "copies"
    )
    window.class_plans.spare_folder = data_folder() / "class plans"
    window.filing.autosave = autosave
    window.home.offer_unsaved()
    QTimer.singleShot(_RECOVERY_MS, window, autosave.offer)
    drafts = LessonDrafts(window.context, data_folder() / "lesson drafts", open_editor)
    QTimer.singleShot(_RECOVERY_MS, window, drafts.offer)
    QTimer.singleShot(_RECOVERY_MS, window, lambda: _tell_problems(window))


def _tell_problems(window: MainWindow) -> None:
    """Show a message if the settings or the progress in lessons cannot be saved."""
    problems = (window.looks.preferences.check(), window.lessons.progress.store.check())
    if any(problems):
        window.controller.show_status(" ".join(filter(None, problems)))


def _preferences() -> Preferences:
    return Preferences(saved_settings())


def _window(session: "Session | None") -> MainWindow:
    """Return a new main window that uses the saved settings. Without a session, it is not built yet.

    Raises UnreadableError if the display cannot be used.
    """
    dead = dead_display_sentence()
    if dead is not None:
        raise UnreadableError(dead)
    application(screen=True)
    preferences = _preferences()
    progress = ProgressStore(progress_path(), preferences.student)
    controller = None if session is None else _controller(session, preferences)
    return MainWindow(controller, preferences=preferences, progress=progress)


def _controller(session: "Session", preferences: Preferences) -> "SessionController":
    from raftviz.ui.base.session.controller import SessionController

    controller = SessionController(session)
    if preferences.speed is not None:
        controller.set_speed(preferences.speed)
    return controller


def show_run(seed: int, events: int) -> int:
    """Open the window with the random simulation that has this seed.

    If the simulation violates a property, go to the first violation.
    """
    from raftviz.core.session.session import Session
    from raftviz.tools.search.random.campaign import run_seed

    run = run_seed(seed, events)
    session = Session(run.history, run.checker, f"Random search, seed {seed}")
    if run.violations:
        session.switch_to_branch(run.history.branches[run.violations[0].branch])
        session.seek_event(run.violations[0].event)
    return show_session(session, play=False)


def _show_without_screen(session: "Session") -> int:
    from raftviz.files.output_file import OutputFile, OutputKind
    from raftviz.ui.screenshot import HEADLESS_MS, play_until, save, still_window

    names = (f"raftviz-{number}.png" if number > 1 else "raftviz.png" for number in count(1))
    out = next(
        path
        for path in map(Path, names)
        if not path.is_file() or OutputFile(path, OutputKind.PNG).is_writable()
    )
    print(  # noqa: T201 - output for the terminal
        "raftviz: no display found, so the simulation will run without a window."
    )
    try:
        with OutputFile(out, OutputKind.PNG).writing() as path:
            window = still_window(session, LIGHT, (1600, 1000))
            play_until(session, max(session.branch.time_at(len(session.branch)), ms(HEADLESS_MS)))
            window.controller.refresh()
            for line in _summary(session):
                print(line)  # noqa: T201 - output for the terminal
            save(window, path)
    except OSError as error:
        raise UnreadableError(f"Couldn't write {out}: {error.strerror or error}") from error
    print(f"Saved a screenshot to {out.resolve()}")  # noqa: T201 - output for the terminal
    return 1 if session.checker.violations else 0


def _print_report(names: Sequence[InputName]) -> int:
    from raftviz.extras_loader.logs import log_opening

    opening = log_opening(names)
    for _ in opening.working():
        pass
    for line in opening.report.as_text():
        print(without_control_characters(line))  # noqa: T201 - output for the terminal
    return 1 if opening.report.violations else 0


def _summary(session: "Session") -> list[str]:
    from raftviz.core.scenario.report import host_line
    from raftviz.core.scenario.trace_text import server_text

    time_ms = session.time_us / 1000
    lines = [f"Server states after {time_ms:,.0f} ms and {counted(session.count, 'event')}:"]
    hosts = session.moment.state.hosts.values()
    lines += [
        f"  {host_line(h, session.history) if h.unknown else server_text(h.server, session.history.naming)}"
        for h in hosts
    ]
    broken = session.checker.violations
    lines += [f"  VIOLATED: {v.property.title}: {v.explanation}" for v in broken]
    return lines if broken else [*lines, "  No properties were violated."]
