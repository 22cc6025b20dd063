"""Opens the logs of a cluster, and reads them again while they grow."""

from collections.abc import Sequence
from itertools import islice
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject, QTimer

from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.session.selection import PickedServer
from raftviz.core.session.session import Session
from raftviz.files.scenario_files import UnreadableError
from raftviz.system.input_copy import InputName
from raftviz.ui.base.activities import (
    Activities,
    Activity,
    Occupation,
    Resume,
)
from raftviz.ui.base.files.controller import DocumentController
from raftviz.ui.base.files.session_opener import SessionOpener
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.chunked_task import BackgroundTask

if TYPE_CHECKING:
    from raftviz.extras.report.log_files import LogOpening
    from raftviz.extras.report.log_report import LogReport
    from raftviz.extras.report.patterns.log_pattern import LogPattern

# Imports inside functions make the window open faster.
# ruff: noqa: PLC0415

_LOOK_MS = 1_000
"""The time in ms between two checks whether the files have grown."""


class LogController(QObject):
    """Opens the logs of a cluster. The user can follow files that grow."""

    def __init__(self, context: AppContext) -> None:
        super().__init__(context.window)
        self._context, self._controller = context, context.controller
        self._filing, self._opener = context.get(DocumentController), context.get(SessionOpener)
        self._opener.logs_wanted.connect(self.open)
        context.get(Activities).add_part(self._suspend)
        self._opened: LogOpening | None = None
        self._pattern: LogPattern | None = None
        self._sizes: list[int] = []
        """The sizes of the files when they were last read."""
        self._next: LogOpening | None = None
        self._timer = QTimer(self, interval=_LOOK_MS)
        self._timer.timeout.connect(self._look)
        self._reading = BackgroundTask(
            self, self._controller.clock, self._replace, (UnreadableError,)
        )

    def report_of(self, session: Session) -> "LogReport | None":
        """Return the report about the logs that a session shows. For other sessions, return None."""
        opened = self._opened
        return opened.report if opened is not None and opened.session is session else None

    def open(self, names: Sequence[InputName], pattern: "LogPattern | None" = None) -> None:
        """Open logs as one run. If no pattern fits, let the user write a pattern."""
        from raftviz.extras.report.log_files import LogOpening

        opening = LogOpening(names, pattern)
        sizes = _sizes(names)

        def done() -> None:
            files = frozenset(Path(name).resolve() for name in names)
            occupation = Occupation(Activity.LOGS, opening.title, files)
            with self._context.get(Activities).within(occupation):
                self.follow(follows=False)
                self._opened, self._pattern, self._sizes = opening, pattern, sizes
                self._controller.open(opening.session)
            self._context.show_panel(PanelId.WHAT_HAPPENED)
            self._controller.show_status("")

        def needs_pattern() -> bool:
            return opening.unknown is not None

        def otherwise() -> None:
            if needs_pattern():
                self._controller.show_status("")
                self.ask_for_pattern(names)

        self._opener.read(opening, opening.title, done, otherwise, needs_pattern)

    def _suspend(self) -> Resume:
        shown = self._opened, self._pattern, self._sizes

        def resume() -> None:
            self._opened, self._pattern, self._sizes = shown

        self.follow(follows=False)
        return resume

    def ask_for_pattern(self, names: Sequence[InputName] = ()) -> None:
        """Open the dialog in which the user describes the lines of a log."""
        from raftviz.extras.report.window.import_dialog import ImportDialog

        def go_on(names: Sequence[InputName], pattern: "LogPattern") -> None:
            self._filing.keep_before(lambda: self.open(names, pattern))

        self._controller.pause()
        self._context.open_dialog(ImportDialog(self._context, self._filing.folder, names, go_on))

    def change_pattern(self) -> None:
        """Show which lines of the open logs are recognized, and let the user change the pattern."""
        self.ask_for_pattern(self._opened.names if self._opened else ())

    # Follow growing files

    @property
    def follows(self) -> bool:
        """Whether the files are read again when they grow."""
        return self._timer.isActive()

    def follow(self, *, follows: bool) -> None:
        """Go to the end, and read the files again when they grow. Or stop this."""
        self._reading.stop()
        if follows:
            self._timer.start()
            self._controller.end()
        else:
            self._timer.stop()

    def _look(self) -> None:
        """If the files have changed, read them again."""
        from raftviz.extras.report.log_files import LogOpening

        opened = self._opened
        if opened is None or opened.session is not self._controller.session:
            self._timer.stop()
        elif not self._reading.isActive() and self._sizes != (sizes := _sizes(opened.names)):
            self._sizes = sizes
            self._next = LogOpening(opened.names, self._pattern)
            self._reading.begin(self._next.working())

    def _replace(self, error: Exception | None) -> None:
        """Show the new lines. If the window shows the end, show the new end. Otherwise, stay at the same time."""
        if error is not None or self._next is None:
            self._controller.show_status(f"Can't reload the logs: {error}")
            return
        session, selected = self._controller.session, self._controller.selected
        is_at_end, time_us = session.at_end, session.time_us
        self._opened = self._next
        with self._context.get(Activities).within():
            self._controller.open(self._next.session)
        if is_at_end:
            self._controller.end()
        else:
            self._controller.seek(time_us)
        if isinstance(selected, PickedServer):
            self._controller.select(selected)


def _sizes(names: Sequence[InputName]) -> list[int]:
    """Return the sizes of the files, also of those in folders. If one is missing, return no sizes."""
    from raftviz.extras.report.reading.source_search import MAX_FILES, entries_in

    try:
        return [
            file.lstat().st_size if path.is_dir() else file.stat().st_size
            for path in map(Path, names)
            for file in (islice(entries_in(path), MAX_FILES) if path.is_dir() else [path])
        ]
    except OSError:
        return []
