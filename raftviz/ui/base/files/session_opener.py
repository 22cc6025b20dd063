"""Opens sessions from files, from the clipboard and from other features, and starts new clusters."""

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

import attrs
from PySide6.QtCore import QMimeData, QObject, Signal
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QFileDialog
from shiboken6 import isValid

from raftviz.core.session.session import Session
from raftviz.core.sim.actions.action import ActionError
from raftviz.core.sim.actions.settings import SetApply, SetClock
from raftviz.core.sim.history import Moment
from raftviz.core.sim.server_settings import current_settings, settings_of
from raftviz.core.sim.settings import CORRECTIONS, Settings
from raftviz.files import scenario_files as files
from raftviz.files.document_kind import (
    LESSONS,
    DocumentKind,
    is_deck,
    is_pasted_log,
    kind_of_file,
    several_files_fault,
)
from raftviz.files.homework_search import contains_homework
from raftviz.files.scenario_files import UnreadableError
from raftviz.files.startup_document import FIRST_CLUSTER
from raftviz.system.input_copy import InputCopy, InputName
from raftviz.system.input_errors import ScriptError
from raftviz.ui.base.files.controller import DocumentController, Then, nothing
from raftviz.ui.base.files.open_dialog import OpenDialog
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.dialog import ConfirmDialog
from raftviz.ui.base.widgets.plain_text import with_full_stop

if TYPE_CHECKING:
    from raftviz.extras_loader.logs import LogOpening
    from raftviz.files.page_file import PageOpening
    from raftviz.files.session_file import SessionFile, SessionLoader
    from raftviz.files.trace_files import RecordingOpening
    from raftviz.raft.cluster import Options
    from raftviz.tools.search.results import SearchFinding

# Imports inside functions make the window open faster.
# ruff: noqa: PLC0415

PASTED = "pasted text"
"""The name of a log from the clipboard."""

_TABLES = (".csv", ".tsv", ".txt", ".xlsx", ".xls", ".ods")
"""The endings of the files that can be rosters."""

OPEN_FAILED = "raftviz couldn't open that."

# Reasons why a session was not opened
NO_TEXT = "there's no text on the clipboard"
CANCELLED = "you canceled"


def _with_no_op_of(options: "Options", settings: Settings) -> Settings:
    return attrs.evolve(settings, options=attrs.evolve(settings.options, no_op=options.no_op))


def _settings_at(moment: Moment) -> Settings:
    """Return the settings for a new cluster that behaves like the one of a moment."""
    return attrs.evolve(
        current_settings(moment.grown_settings, moment.network),
        members=0,
        start={},
        variants=tuple(bug for bug in moment.network.variants if bug in moment.named_variants),
        requests_us=max((client.every_us for client in moment.state.clients.values()), default=0),
        load=moment.network.load.rate,
        deadline_us=moment.network.load.deadline_us,
        **dict.fromkeys(CORRECTIONS, True),  # type: ignore[arg-type]
    )


class SessionOpener(QObject):
    """Opens sessions in the window. Before this, it keeps the unsaved changes of the open session."""

    rules_wanted = Signal(str)
    """Emitted with the file name when the user opens a Python file. This class never runs its code."""

    position_wanted = Signal(str)
    """Emitted with a pasted text that has the logs of an exercise."""

    settings_wanted = Signal(object, object)
    """Emitted with the settings to offer for a new cluster, and the function that starts it."""
    lesson_wanted = Signal(str)
    """Emitted when the user opens a lesson, with the name of its file."""

    logs_wanted = Signal(object)
    """Emitted when the user opens logs of a Raft cluster, with the names of their files."""

    homework_wanted = Signal(object)
    """Emitted when the user opens homework or a roster, with the names of the files or folders."""

    decks_wanted = Signal(object)
    """Emitted when the user opens PDF files or pictures, with their names."""

    exam_wanted = Signal(str)
    """Emitted when the user opens an exam, with the name of its file."""

    def __init__(self, context: AppContext, filing: DocumentController) -> None:
        super().__init__(context.window)
        self._context = context
        self._window = context.window
        self._controller = context.controller
        self._filing = filing
        self._settings: Settings | None = None
        """The settings of the last cluster that the user created in the dialog."""
        self.class_options: Callable[[], Options | None] = lambda: None
        """Returns the options of the clusters that a class is looking at, or None outside a class."""
        self._failure: ConfirmDialog | None = None
        self._controller.open_failed.connect(self._show_failure)

    def new_cluster(self, *, on_whiteboard: bool = False, then: Then = nothing) -> None:
        """Ask for the settings of a new cluster, and start it. With the clock, then call ``then``."""
        self._controller.pause()
        # The open session can be a lesson, whose settings would surprise the user.
        settings = self._settings or FIRST_CLUSTER
        create = self.new_whiteboard if on_whiteboard else partial(self._create_cluster, then)
        self.settings_wanted.emit(self._as_in_class(settings), create)

    def resize_cluster(self) -> None:
        """Ask for a number of servers, and start over with the settings of the displayed cluster."""
        session = self._controller.session
        if not self._shows_own_run:
            self.new_cluster(on_whiteboard=session.is_on_whiteboard)
            return
        self._controller.pause()
        create = self.new_whiteboard if session.is_on_whiteboard else self._start_own
        self.settings_wanted.emit(_settings_at(session.moment), create)

    def restart_with(self, options: Mapping[str, Any], status: str) -> None:
        """Start over with other values of these options. A run that the user has set up keeps its other settings."""
        session = self._controller.session
        settings = self.own_settings
        settings = attrs.evolve(settings, options=attrs.evolve(settings.options, **options))
        if session.is_on_whiteboard:
            self.new_whiteboard(settings)
        else:
            self.play(self.own_session(settings), status)

    @property
    def _shows_own_run(self) -> bool:
        session = self._controller.session
        return not (session.spoilers.is_prepared or session.is_recording)

    @property
    def own_settings(self) -> Settings:
        """The settings of the displayed cluster if the user has set it up, or else those of a new one."""
        if self._shows_own_run:
            return _settings_at(self._controller.session.moment)
        return self._settings or FIRST_CLUSTER

    def own_session(self, settings: Settings) -> Session:
        """Return a new run. It gets the two settings of the user's displayed run that only actions can set."""
        session = Session.of_settings(settings)
        if not self._shows_own_run:
            return session
        usual = settings_of(settings, self._controller.session.moment.network)
        if usual.apply_us:
            session.dispatch(SetApply(usual.apply_us))
        if usual.clock != 1:
            session.dispatch(SetClock(usual.clock))
        return session

    def _start_own(self, settings: Settings) -> None:
        self.play(self.own_session(settings))

    def open_paused(self, session: Session, then: Then) -> None:
        """Open a session at its displayed time, and call ``then``."""

        def start() -> None:
            self._controller.open(session)
            then()

        self._filing.keep_before(start)

    def _as_in_class(self, settings: Settings) -> Settings:
        """During a class, use no-op entries only if the slides do. Students may not know them."""
        options = self.class_options()
        return _with_no_op_of(options, settings) if options else settings

    def new_whiteboard(self, settings: Settings | None = None) -> None:
        """Open an empty whiteboard."""
        try:
            session = Session.of_whiteboard(settings or self._as_in_class(FIRST_CLUSTER))
        except ActionError as error:
            self._controller.show_status(f"Couldn't set up this whiteboard: {error}.")
            return
        self._filing.keep_before(lambda: self._controller.open(session))

    def _create_cluster(self, then: Then, settings: Settings) -> None:
        own = (self._settings or FIRST_CLUSTER).options
        self._settings = _with_no_op_of(own, settings) if self.class_options() else settings
        self.play(Session.of_settings(settings), then=then)

    def play(self, session: Session, status: str = "", then: Then = nothing) -> None:
        """Open a session, and play it from its displayed time. ``status`` is for the status bar."""

        def start() -> None:
            self._controller.open(session)
            then()
            self._controller.play()
            if status:
                self._controller.show_status(status)

        self._filing.keep_before(start)

    def open(self) -> None:
        """Ask for a file, several files or a folder, and open them."""
        dialog = OpenDialog(self._window, self._filing.folder)
        dialog.filesSelected.connect(self.open_paths)
        self._controller.pause()
        self._context.open_dialog(dialog)

    def open_folder(self) -> None:
        """Ask for a folder, and open the logs in it."""
        dialog = QFileDialog(self._window, "Open a folder of logs", self._filing.folder)
        dialog.setFileMode(QFileDialog.FileMode.Directory)
        dialog.fileSelected.connect(self.open_path)
        self._controller.pause()
        self._context.open_dialog(dialog)

    def open_paths(self, paths: Sequence[InputName]) -> None:
        """Open a file, slides, several logs of one cluster, or the homework or the roster of students."""
        if contains_homework(paths) or any(map(_is_roster, paths)):
            self.homework_wanted.emit(paths)
        elif paths and all(map(is_deck, paths)):
            self.decks_wanted.emit(paths)
        elif len(paths) == 1 and isinstance(paths[0], str):
            self.open_path(paths[0])
        elif fault := several_files_fault(paths):
            self._show_error(fault)
        else:
            self._filing.keep_before(lambda: self.logs_wanted.emit(paths))

    def open_path(self, path: str) -> None:
        """Open a file. Unsaved changes of the previous session are kept in its automatic copy."""
        self._filing.keep_before(lambda: self._open_file(path))

    def _open_file(self, name: str) -> None:
        path = files.path_of(name)
        # Reject everything except regular files and folders, because reading from a named pipe could take
        # forever.
        if files.path_exists(str(path)) and not (path.is_file() or path.is_dir()):
            self._show_error(f"{name} isn't a regular file")
            return
        kind = kind_of_file(path)
        if kind in (DocumentKind.RECORDING, DocumentKind.PAGE):
            self._open_run(name, kind)
            return
        if kind in LESSONS:
            self.lesson_wanted.emit(name)
            return
        if kind is DocumentKind.LOG:
            self.logs_wanted.emit([name])
            return
        if kind in (DocumentKind.RULES, DocumentKind.EXAM):
            (self.rules_wanted if kind is DocumentKind.RULES else self.exam_wanted).emit(str(path))
            return
        try:
            text = files.read_text(name)
        except UnreadableError as error:
            self._show_error(str(error))
            return
        if files.is_bundled(path):
            self._open_text(text, path.name, None, then=self.show_shipped)
        else:
            self._open_text(text, path.name, path.absolute())

    def show_shipped(self) -> None:
        """Show a shipped scenario at its start, or compare its two branches at their ends.

        Unlike slides and exports, this does not go to the scenario's “look” lines.
        """
        self._controller.home()
        self._controller.travel(self._controller.session.go_to_outcomes)
        self._controller.comparing.show_saved()

    def _open_run(self, name: str, kind: DocumentKind) -> None:
        """Open a recording or a shared page. Saving the session never writes to this file."""
        from raftviz.files.page_file import PageOpening
        from raftviz.files.session_file import SessionFile
        from raftviz.files.trace_files import RecordingOpening

        opening = PageOpening(name) if kind is DocumentKind.PAGE else RecordingOpening(name)

        def done() -> None:
            self._filing.take(SessionFile(opening.session))
            if opening.session.notice:
                self._controller.show_status(opening.session.notice)

        self.read(opening, name, done)

    def paste(self) -> None:
        """Open the session, the position or the log that was copied to the clipboard as text."""
        from raftviz.core.analysis.position_text import begins_like_position

        text = QGuiApplication.clipboard().text()
        if not text.strip():
            self._show_error(NO_TEXT)
        elif begins_like_position(text):
            self.position_wanted.emit(text)
        elif not is_pasted_log(text):
            self.open_text(text, "the clipboard")
        else:
            try:
                log = InputCopy(PASTED, [text.encode(errors="replace")])
            except OSError as error:
                self._show_error(f"the text couldn't be stored: {error.strerror or error}")
                return
            self._filing.keep_before(lambda: self.logs_wanted.emit([log]))

    def open_text(self, text: str, name: str, then: Then = nothing, *, tells: bool = False) -> None:
        """Open a session from its text, and then call ``then``. Error messages contain ``name``.

        With ``tells``, say where the unsaved changes of the previous session are kept.
        """
        self._filing.keep_before(lambda: self._open_text(text, name, None, then), tells=tells)

    def open_found(self, finding: "SearchFinding", then: Then = nothing) -> None:
        """Open a counterexample: a simulation in which a search found a violated property.

        The window shows a second branch beside it, which has the same actions but not the bug. Then
        call ``then``.
        """
        self.open_text(finding.session, "the counterexample", then)

    def leave_lesson_to(self, purpose: str, button: str, go_on: Then) -> None:
        """Call ``go_on``, which opens another session. If this would close a lesson, ask the user first."""
        if self._filing.lesson_session is None:
            go_on()
            return
        self._filing.ask(
            f"Close the lesson to {purpose}?",
            "Your progress is saved, so you can continue the lesson later.",
            ("open", button, go_on),
            ("cancel", "Cancel", nothing),
        )

    def _open_text(self, text: str, name: str, path: Path | None, then: Then = nothing) -> None:
        from raftviz.files.session_file import SessionFile, SessionLoader

        opening = SessionLoader(text)

        def done() -> None:
            self.show_opened(opening, SessionFile(opening.session, opening, path))
            then()

        self.read(opening, name, done)

    def read(
        self,
        opening: "SessionLoader | RecordingOpening | LogOpening | PageOpening",
        name: str,
        done: Then,
        otherwise: Then = nothing,
        is_handled: Callable[[], bool] = lambda: False,
    ) -> None:
        """Read a session or a recording in small steps, and then call ``done``.

        If the reading takes long, show a progress dialog. If an error occurs or the user cancels,
        show a message and call ``otherwise``. If ``is_handled`` returns True, ``otherwise`` explains the error.
        """

        def fail(message: str) -> None:
            if not is_handled():
                self._show_error(message)
            otherwise()

        def cancel() -> None:
            self._controller.show_status(_not_opened(CANCELLED))
            otherwise()

        self._controller.pause()
        self._context.run_task(
            f"Opening {name}…",
            opening.working(),
            done=done,
            # An UnreadableError already names the file. A ScriptError only names the line, so add
            # the file.
            failed=lambda error: fail(
                str(error) if isinstance(error, UnreadableError) else f"{name}: {error}"
            ),
            cancelled=cancel,
            failures=(ScriptError, UnreadableError),
            progress=lambda: opening.progress,
        )

    def show_opened(self, opening: "SessionLoader", filed: "SessionFile") -> None:
        """Show a session that was read from text.

        A saved session is shown at the time at which the user saved it. A scenario starts to play.
        """
        self._filing.take(filed)
        if filed.path is not None:
            self._context.preferences.add_recent(str(filed.path))
        if opening.notice:
            self._controller.show_status(opening.notice)
        if not opening.has_cursor:
            self._controller.play()

    def _show_error(self, sentence: str) -> None:
        self._controller.show_open_failure(_not_opened(sentence))

    def _show_failure(self, text: str) -> None:
        """Show a dialog until the user closes it, or until the next attempt to open a file ends."""
        dialog = ConfirmDialog(OPEN_FAILED, text, [("close", "Close", nothing)], self._window)
        self._controller.open_failed.connect(dialog.reject)
        self._controller.session_changed.connect(dialog.reject)
        self._failure = dialog
        dialog.open()

    def after_failure(self, then: Then) -> None:
        """Call ``then`` as soon as no dialog about a file that was not opened is visible."""
        if self._failure is not None and isValid(self._failure) and self._failure.isVisible():
            self._failure.finished.connect(lambda _: then())
        else:
            then()


def _not_opened(reason: str) -> str:
    return with_full_stop(f"Nothing was opened: {reason}")


def _is_roster(name: InputName) -> bool:
    if not isinstance(name, str) or not name.lower().endswith(_TABLES):
        return False
    from raftviz.teaching.homework.roster import is_roster

    return is_roster(Path(name))


def dropped_files(data: QMimeData) -> list[str]:
    """Return the paths of the files that the user drags into the window."""
    return [file for url in data.urls() if (file := url.toLocalFile())]
